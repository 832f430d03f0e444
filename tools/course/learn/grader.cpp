#include "tools/course/learn/grader.hpp"

#include <algorithm>

#include "tools/backends/host/node_folder.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/course/learn/course.hpp"
#include "tools/course/learn/hidden_seeds.hpp"
#include "tools/course/learn/submission.hpp"
#include "tools/course/learn/submitted_files.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

CommandOutput run_all_checks(const Exercise& exercise, const SubmissionChecker& evaluate,
                             GradeFormat form) {
  std::vector<ExerciseCheckResult> parts;
  for (const ExerciseCheck& each : exercise.checks) {
    parts.push_back(evaluate(each));
    if (const int signal = Watchdog::interrupted()) return {interrupted_by(signal), ""};
  }
  const bool is_full = std::ranges::all_of(parts, &ExerciseCheckResult::is_passed);
  return {is_full ? ExitCode::ok : ExitCode::violation, form(exercise, parts)};
}

CommandOutput grade_in_place(const Exercise& exercise, const fs::path& folder, GradeFormat form,
                             const CourseContext& course_context) {
  const ExerciseKind& kind = *find_exercise_kind(exercise.kind);
  return run_all_checks(exercise, kind.open(exercise, folder, course_context), form);
}

// Returns the submitted files as they will appear in `folder`, with the course's node library.
FileContents program_files(const Exercise& exercise, const Submission& submission,
                           const fs::path& folder) {
  FileContents files;
  for (const fs::path& file : submitted_files(submission.folder)) {
    if (*file.begin() == submission.language->library) continue;
    files[folder / file] = read_file_or_empty(submission.folder / file);
  }
  files[folder / submission.language->library] =
      read_file_or_empty(submission.language->library_of(exercise));
  return files;
}

// The confined process gets copies of the program and of the exercise without its solutions.
CommandOutput grade_traced(const Exercise& exercise, const Submission& submission, GradeFormat form,
                           const CourseContext& course_context) {
  FileContents files = program_files(exercise, submission, kSandboxedSubmission);
  Exercise copy = exercise;
  copy.folder = "/run/exercises/" + exercise.name();
  for (const fs::path& file : submitted_files(exercise.folder)) {
    const fs::path top = *file.begin();
    if (top == "solution" || top == "wrong" || top == "start") continue;
    files[copy.folder / file] = read_file_or_empty(exercise.folder / file);
  }
  return run_confined(course_context.sandbox->mounts(), files, [&] {
    return grade_in_place(copy, kSandboxedSubmission, form, course_context);
  });
}

Result<CommandOutput> grade_program(const Exercise& exercise, const Submission& submission,
                                    GradeFormat form, CourseContext course_context,
                                    const std::optional<fs::path>& salt) {
  Environment& env = course_context.env;
  const fs::path tool = ORDEAL_TRY(submission.language->find_tool());
  // The parent directory may contain other students' submissions.
  std::vector<fs::path> hidden = {exercise.folder.parent_path(), salt.value_or(""),
                                  fs::canonical(submission.folder).parent_path()};
  hidden.insert(hidden.end(), env.shared.begin(), env.shared.end());
  Sandbox sandbox(tool, hidden);
  course_context.sandbox = &sandbox;
  try {
    return grade_traced(exercise, submission, form, course_context);
  } catch (const ConfinementError& error) {
    env.err << hanging("warning: ", lockstep_warning(error.what()));
  }
  if (const Status wrapped = sandbox.use_bubblewrap(); !wrapped.ok()) {
    env.err << hanging("warning: ", "submissions run with limits, but without a sandbox: " +
                                        wrapped.error().message);
  }
  course_context.is_traced = false;
  const NodeFolder scratch(fs::temp_directory_path());  // /dev/shm often forbids execution
  fs::permissions(scratch.path(), fs::perms::owner_all);
  write_public_files(scratch.path(), program_files(exercise, submission, "submission"));
  return grade_in_place(exercise, scratch.path() / "submission", form, course_context);
}

}  // namespace

std::optional<std::string> submission_problem(const Exercise& exercise, const fs::path& folder) {
  std::error_code ignored;
  const auto refusal = fs::is_directory(folder, ignored) ? reason_to_refuse(folder) : std::nullopt;
  if (refusal) return "the submission is refused: " + *refusal;
  return misplacement(folder, find_exercise_kind(exercise.kind)->files);
}

std::string lockstep_warning(const std::string& obstacle) {
  return "programs run in lockstep, without the tracer. A program that sleeps or has timers of its "
         "own fails, unseeded random numbers are not repeatable, and checks with disk "
         "faults cannot run. The reason: " +
         obstacle;
}

Result<CommandOutput> grade_submission(const Exercise& exercise, const fs::path& folder,
                                       GradeFormat form, CourseContext course_context,
                                       const std::optional<fs::path>& salt) {
  if (const auto problem = submission_problem(exercise, folder)) {
    return run_all_checks(exercise, fail_every_check(*problem), form);
  }
  for (const ExerciseCheck& check : exercise.checks) {
    if (!salt) break;
    course_context.seed_offsets[check.name] =
        hidden_seed(*salt, exercise.name() + '/' + check.name);
  }
  const auto program =
      exercise.is_program() ? find_submission(folder, course_context.language) : std::nullopt;
  return program ? grade_program(exercise, *program, form, course_context, salt)
                 : grade_in_place(exercise, folder, form, course_context);
}

}  // namespace ordeal::tools
