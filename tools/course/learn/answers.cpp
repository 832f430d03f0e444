#include "tools/course/learn/answers.hpp"

#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {

std::string empty_answers(const Exercise& exercise, const std::string& help) {
  std::string text = help;
  for (const ExerciseCheck& check : exercise.checks) text += check.name + ":\n";
  return text;
}

Answers::Answers(const std::filesystem::path& folder)
    : document_(SourceText(kAnswersFile, read_file_or_empty(folder / kAnswersFile)), {}) {}

Result<const Value*> Answers::answer_to(const std::string& check) const {
  if (!document_.diagnostics().empty()) {
    return Error{ExitCode::violation,
                 document_.diagnostics().front().message + " (" + kAnswersFile + ')'};
  }
  const Value* answer = document_.has_tree() ? document_.root().find(check) : nullptr;
  if (answer != nullptr && answer->kind != Value::Kind::null) return answer;
  return Error{ExitCode::violation, "answers.yaml has no answer to \"" + check + "\" yet"};
}

}  // namespace ordeal::tools
