#include <algorithm>

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/support/copied_folder.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"
#include "tools/course/learn/kinds.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kStudentScenarioFile = "scenario.yaml";

std::string begin_scenario_exercise(FolderDraft& draft, const Exercise& exercise,
                                    const CourseContext&) {
  copy_into(draft, exercise.folder / "start", "", {});
  return kStudentScenarioFile;
}

// Copies only the environment, workload and faults from the student's scenario. The protocol,
// checks and expected result stay those of the exercise, so that a submission cannot grade itself.
void copy_environment(const Scenario& from, Scenario& to) {
  to.nodes = from.nodes;
  to.clients = from.clients;
  to.network = from.network;
  to.disk = from.disk;
  to.clocks = from.clocks;
  to.workload = from.workload;
  to.run_time = from.run_time;
  to.recovery_time = from.recovery_time;
  to.recovery_time_max = from.recovery_time_max;
  to.faults = from.faults;
  to.random_faults = from.random_faults;
  to.steps = from.steps;
  to.randomness = from.randomness;
  to.overrides = from.overrides;
}

class ScenarioChecker {
 public:
  ScenarioChecker(const Exercise& exercise, const fs::path& folder,
                  const CourseContext& course_context)
      : exercise_(exercise),
        course_context_(course_context),
        file_((folder / kStudentScenarioFile).string()),
        submitted_(
            load_scenario(file_, course_context.specs, {}, {}, load_options(course_context.env))) {}

  ExerciseCheckResult operator()(const ExerciseCheck& check) {
    if (!submitted_.scenario) {
      return failed_check(check,
                          submitted_.is_unreadable ? "there is no scenario.yaml"
                                                   : "scenario.yaml is not a valid scenario",
                          joined(submitted_.diagnostics, "",
                                 [](const Diagnostic& each) { return render(each, false); }));
    }
    if (check.variant.empty()) return check_correct_protocol(check);
    if (!passes_correct_protocol_)
      passes_correct_protocol_ = check_correct_protocol(exercise_.checks.front()).is_passed;
    if (*passes_correct_protocol_) return check_variant(check);
    return failed_check(check, "this check counts only if the correct protocol passes");
  }

 private:
  // Returns the exercise's scenario combined with the student's environment. Fails if their
  // protocols or workload kinds differ.
  Result<ValidatedScenario> scenario_of(const ExerciseCheck& check) {
    std::vector<std::string> sets;
    if (!check.variant.empty()) sets.push_back("nodes.variant=" + check.variant);
    ValidatedScenario ready = read_check(exercise_, check, sets, course_context_);
    const Scenario& ours = ready.scenario;
    const Scenario& submitted = *submitted_.scenario;
    if (submitted.protocol != ours.protocol || submitted.workload.kind != ours.workload.kind) {
      return Error{ExitCode::violation, "it has to run " + ours.protocol +
                                            ", with a workload of the kind " + ours.workload.kind};
    }
    copy_environment(submitted, ready.scenario);
    copy_settings(submitted, ready.scenario);
    return ready;
  }

  // Copies the protocol settings that the student changed from their defaults. The others keep the
  // exercise's values.
  void copy_settings(const Scenario& submitted, Scenario& ours) const {
    for (const protocols::SettingSpec& setting : ours.backend->spec().settings) {
      const std::string& value = submitted.settings.at(setting.name);
      if (value != setting.default_value) ours.settings[setting.name] = value;
    }
  }

  ExerciseCheckResult check_correct_protocol(const ExerciseCheck& check) {
    const auto ready = scenario_of(check);
    if (!ready.ok()) return failed_check(check, ready.error().message);
    ExerciseCheckResult part = run_check(*ready, check);
    if (part.failed_seed) {
      part.next = {{"again", again("--seed " + std::to_string(*part.failed_seed))}};
    }
    return part;
  }

  ExerciseCheckResult check_variant(const ExerciseCheck& check) {
    ExerciseCheckResult part{&check};
    const auto ready = scenario_of(check);
    if (!ready.ok()) return failed_check(check, ready.error().message);
    sim::StackPool stacks(ready->scenario.stack_size);
    const SeedRange seeds = ready->scenario.seeds;
    while (part.runs < seed_count(seeds) && !part.is_passed) {
      const FinishedRun run =
          execute_run(*ready, {seeds.first + part.runs, {}, false, false}, stacks);
      if (Watchdog::interrupted()) return part;
      ++part.runs;
      part.is_passed = run.record.verdict == RunVerdict::violation;
    }
    if (part.is_passed) return part;
    part.title = "no violation in " + std::to_string(part.runs) +
                 (part.runs == 1 ? " run" : " runs") + " although that rule is missing";
    part.next = {{"again", again("--set nodes.variant=" + check.variant)}};
    return part;
  }

  std::string again(const std::string& flags) const {
    return sim_command("run " + shell_quote(file_) + ' ' + flags);
  }

  const Exercise& exercise_;
  const CourseContext& course_context_;
  const std::string file_;
  const LoadedScenario submitted_;
  std::optional<bool> passes_correct_protocol_;  // computed when first needed
};

SubmissionChecker open_scenario_exercise(const Exercise& exercise, const fs::path& folder,
                                         const CourseContext& course_context) {
  return ScenarioChecker(exercise, folder, course_context);
}

}  // namespace

ExerciseKind scenario_kind() {
  return {"scenario", {kStudentScenarioFile}, &begin_scenario_exercise, &open_scenario_exercise};
}

}  // namespace ordeal::tools
