#include "tools/course/learn/kinds.hpp"

#include <algorithm>
#include <array>
#include <sstream>
#include <stdexcept>

#include "tools/analysis/fuzz/fuzz_target.hpp"
#include "tools/core/support/copied_folder.hpp"

namespace ordeal::tools {

const ExerciseKind* find_exercise_kind(std::string_view name) {
  static const std::array kinds = {program_kind(), scenario_kind(), rule_kind(), operation_kind()};
  const auto found = std::ranges::find(kinds, name, &ExerciseKind::name);
  return found == kinds.end() ? nullptr : &*found;
}

ExerciseCheckResult failed_check(const ExerciseCheck& check, std::string title,
                                 std::string details) {
  return {.check = &check, .title = std::move(title), .details = std::move(details)};
}

SubmissionChecker fail_every_check(const std::string& title, const std::string& details) {
  return [=](const ExerciseCheck& check) { return failed_check(check, title, details); };
}

std::string add_handout(FolderDraft& draft, const Exercise& exercise,
                        const CourseContext& course_context) {
  copy_into(draft, exercise.folder / "README.md", "README.md", {});
  return find_exercise_kind(exercise.kind)->begin(draft, exercise, course_context);
}

ValidatedScenario read_check(const Exercise& exercise, const ExerciseCheck& check,
                             const std::vector<std::string>& sets,
                             const CourseContext& course_context) {
  std::vector<std::string> all = sets;
  if (course_context.seeds) all.push_back("seeds=" + *course_context.seeds);
  RunFlags flags;
  flags.files = {(exercise.folder / check.file).string()};
  flags.sets = sets;
  // Without the tracer, the caller expects some scenarios to be invalid.
  std::ostringstream unshown;
  const Environment& outer = course_context.env;
  Environment env{outer.in,
                  outer.out,
                  course_context.is_traced ? outer.err : unshown,
                  outer.out_is_terminal,
                  outer.err_is_terminal,
                  outer.variable,
                  outer.shared,
                  outer.terminal,
                  outer.no_exec};
  const auto required = [&](auto loaded) {
    if (loaded.ok()) return *std::move(loaded);
    env.err << error_text(loaded.error(), Style{});
    throw std::logic_error("the exercise " + exercise.name());
  };
  const auto plain = [&] {
    return required(read_scenarios(flags.files, all, course_context.specs, env, "auto",
                                   "the exercise is at fault, not the submission"))
        .front();
  };
  ValidatedScenario scenario =
      check.fuzz_seeds == 0
          ? plain()
          : required(read_fuzz_target(flags, check.fault_kinds, course_context.specs, env));
  if (check.fuzz_seeds != 0) {
    // A plain load parses the range of `--seeds`, which `sim fuzz` does not accept as a key.
    scenario.scenario.seeds =
        course_context.seeds ? plain().scenario.seeds : SeedRange{1, check.fuzz_seeds};
  }
  const auto offset = course_context.seed_offsets.find(check.name);
  if (offset == course_context.seed_offsets.end()) return scenario;
  scenario.scenario.seeds.first += offset->second;
  scenario.scenario.seeds.last += offset->second;
  return scenario;
}

}  // namespace ordeal::tools
