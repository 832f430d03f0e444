#include <algorithm>

#include "tools/learn/kinds.hpp"
#include "tools/learn/submission.hpp"
#include "tools/support/copied_folder.hpp"
#include "tools/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Adds the starter code in the student's language, and copies of the scenarios to experiment with.
std::string begin_program(FolderDraft& draft, const Exercise& exercise,
                          const CourseContext& course_context) {
  const auto language =
      std::ranges::find(course_languages(), course_context.language, &CourseLanguage::name);
  std::string command;
  for (const std::string& word : language->command) command += (command.empty() ? "" : ", ") + word;
  const std::string name(language->name), library(language->library);
  copy_into(draft, exercise.folder / "start" / name, "", {});
  copy_into(draft, exercise.folder.parent_path().parent_path() / "templates" / name / library,
            library, {});
  for (const ExerciseCheck& check : exercise.checks) {
    copy_into(draft, exercise.folder / check.file, check.file,
              {{"exec: [python3, server.py]", "exec: [" + command + ']'}});
  }
  return std::string(language->file);
}

SubmissionChecker open_program(const Exercise& exercise, const fs::path& folder,
                               const CourseContext& course_context) {
  auto submission = find_submission(folder);
  if (!submission) {
    std::string files;
    for (const CourseLanguage& language : course_languages()) {
      files += (files.empty() ? "" : " or ") + std::string(language.file);
    }
    return fail_every_check("there is no " + files, "");
  }
  submission->sandbox = course_context.sandbox;
  const std::string error_message = build(*submission);
  if (!error_message.empty()) return fail_every_check("it does not compile", error_message);
  return [&exercise, &course_context, submission = *submission](const ExerciseCheck& check) {
    // In lockstep mode a program cannot use real time, so machine load cannot affect the result.
    const std::vector<std::string> sets = {"nodes.exec=" + submission.exec(),
                                           "nodes.settings.time=lockstep"};
    ExerciseCheckResult part = run_check(read_check(exercise, check, sets, course_context), check);
    if (!part.failed_seed) return part;
    const std::string scenario = shell_quote((submission.folder / check.file).string());
    const std::string seed = std::to_string(*part.failed_seed);
    part.next = {{"see it", sim_command("open " + scenario + '@' + seed)},
                 {"again", sim_command("run " + scenario + " --seed " + seed)}};
    return part;
  };
}

}  // namespace

ExerciseKind program_kind() { return {"program", &begin_program, &open_program}; }

}  // namespace ordeal::tools
