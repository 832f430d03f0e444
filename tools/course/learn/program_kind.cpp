#include <stdexcept>

#include "tools/core/support/copied_folder.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"
#include "tools/course/learn/kinds.hpp"
#include "tools/course/learn/submission.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Adds the starter code or the student's earlier program, the node library, and copies of the
// scenarios to experiment with.
std::string begin_program(FolderDraft& draft, const Exercise& exercise,
                          const CourseContext& course_context) {
  const CourseLanguage* language = find_course_language(course_context.language);
  if (const auto& earlier = course_context.carried_from) {
    for (const fs::path& file : Submission{*earlier, language}.sources()) {
      copy_into(draft, *earlier / file, file, {});
    }
  } else {
    copy_into(draft, language->starter_of(exercise), "", {});
  }
  copy_into(draft, language->library_of(exercise), language->library, {});
  for (const ExerciseCheck& check : exercise.checks) {
    copy_into(draft, exercise.folder / check.file, check.file,
              {{"exec: [python3, server.py]", "exec: [" + joined(language->command, ", ") + ']'}});
  }
  return language->file;
}

std::vector<NextCommand> next_commands(const fs::path& folder, const ExerciseCheck& check,
                                       std::uint64_t seed) {
  const std::string scenario = shell_quote((folder / check.file).string());
  const std::string number = std::to_string(seed);
  if (check.fuzz_seeds != 0) {
    const std::string kinds =
        (check.fault_kinds.empty() ? "" : " --faults ") + joined(check.fault_kinds, ",");
    return {{"again", sim_command("fuzz " + scenario + " --seed " + number + kinds)},
            {"smaller", sim_command("shrink @last")},
            {"see it", sim_command("open @last")}};
  }
  return {{"see it", sim_command("open " + scenario + '@' + number)},
          {"again", sim_command("run " + scenario + " --seed " + number)}};
}

SubmissionChecker open_program(const Exercise& exercise, const fs::path& folder,
                               const CourseContext& course_context) {
  auto submission = find_submission(folder, course_context.language);
  if (!submission) return fail_every_check("there is no program in " + course_context.language);
  submission->sandbox = course_context.sandbox;
  submission->is_traced = course_context.is_traced;
  const Status built = build(*submission);
  if (!built.ok()) return fail_every_check("it does not compile", built.error().message);
  return [&exercise, &course_context, submission = *submission,
          unmet = std::optional<ExerciseCheck>()](const ExerciseCheck& check) mutable {
    if (unmet) {
      return failed_check(check, "not run: the check \"" + unmet->name + "\" must pass first");
    }
    std::optional<ValidatedScenario> ready;
    try {
      ready = read_check(exercise, check, submission.sets(), course_context);
    } catch (const std::logic_error&) {
      if (submission.is_traced) throw;
      return failed_check(check, "not run: this check needs the tracer");
    }
    ExerciseCheckResult part = run_check(*ready, check);
    if (!part.is_passed && check.is_required) unmet = check;
    if (part.failed_seed) part.next = next_commands(submission.folder, check, *part.failed_seed);
    return part;
  };
}

}  // namespace

ExerciseKind program_kind() {
  std::vector<std::string> files;
  for (const CourseLanguage& language : course_languages()) files.push_back(language.file);
  return {"program", files, &begin_program, &open_program};
}

}  // namespace ordeal::tools
