#include <algorithm>
#include <memory>

#include "tools/app/perform.hpp"
#include "tools/learn/kinds.hpp"
#include "tools/report/tally.hpp"
#include "tools/scenario/load.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/support/copied_folder.hpp"
#include "tools/support/shell_word.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kOrdealFile = "ordeal.yaml";

std::string begin_ordeal(FolderDraft& draft, const Exercise& exercise, const CourseContext&) {
  copy_into(draft, exercise.folder / "start", "", {});
  return kOrdealFile;
}

// Copies only the environment, workload and faults from the student's scenario. The protocol,
// checks and expected result stay those of the exercise, so that a submission cannot grade itself.
void take_world(const Scenario& from, Scenario& to) {
  to.nodes = from.nodes;
  to.clients = from.clients;
  to.network = from.network;
  to.disk = from.disk;
  to.clocks = from.clocks;
  to.workload = from.workload;
  to.run_time = from.run_time;
  to.recovery_time = from.recovery_time;
  to.faults = from.faults;
  to.random_faults = from.random_faults;
  to.steps = from.steps;
  to.randomness = from.randomness;
  to.overrides = from.overrides;
}

class Ordeal {
 public:
  Ordeal(const Exercise& exercise, const fs::path& folder, const CourseContext& course_context)
      : exercise_(exercise),
        classroom_(course_context),
        file_((folder / kOrdealFile).string()),
        theirs_(load_scenario(file_, course_context.specs)) {}

  CheckedPart check(const ExerciseCheck& check) {
    CheckedPart part;
    part.check = &check;
    if (!theirs_.scenario) {
      part.title =
          theirs_.is_unreadable ? "there is no ordeal.yaml" : "ordeal.yaml is not a valid scenario";
      for (const Diagnostic& each : theirs_.diagnostics) part.story += render(each, false);
      return part;
    }
    if (check.variant.empty()) return right_one(check);
    if (!is_fair_) is_fair_ = right_one(exercise_.checks.front()).is_passed;
    if (*is_fair_) return broken_one(check);
    part.title = "this check counts only if the correct protocol passes";
    return part;
  }

 private:
  // Returns the exercise's scenario combined with the student's environment. Returns nullopt and
  // sets `problem` if their protocols or workload kinds differ.
  std::optional<ReadyScenario> scenario_of(const ExerciseCheck& check, std::string& problem) {
    std::vector<std::string> sets;
    if (!check.variant.empty()) sets.push_back("nodes.variant=" + check.variant);
    ReadyScenario ready = read_check(exercise_, check, sets, classroom_);
    const Scenario& ours = ready.scenario;
    const Scenario& theirs = *theirs_.scenario;
    if (theirs.protocol != ours.protocol || theirs.workload.kind != ours.workload.kind) {
      problem =
          "it has to run " + ours.protocol + ", with a workload of the kind " + ours.workload.kind;
      return std::nullopt;
    }
    take_world(theirs, ready.scenario);
    take_settings(theirs, ready.scenario);
    return ready;
  }

  // Copies the protocol settings that the student changed from their defaults. The others keep the
  // exercise's values.
  void take_settings(const Scenario& theirs, Scenario& ours) const {
    const auto spec =
        std::ranges::find(classroom_.specs, ours.protocol, &protocols::ProtocolSpec::name);
    for (const protocols::SettingSpec& row : spec->settings) {
      const std::string& value = theirs.settings.at(row.name);
      if (value != row.default_value) ours.settings[row.name] = value;
    }
  }

  CheckedPart right_one(const ExerciseCheck& check) {
    CheckedPart part;
    part.check = &check;
    const auto ready = scenario_of(check, part.title);
    if (!ready) return part;
    part = run_check(*ready, check);
    if (part.failed_seed) {
      part.next = {{"again", again("--seed " + std::to_string(*part.failed_seed))}};
    }
    return part;
  }

  CheckedPart broken_one(const ExerciseCheck& check) {
    CheckedPart part;
    part.check = &check;
    const auto ready = scenario_of(check, part.title);
    if (!ready) return part;
    sim::StackPool stacks(ready->scenario.stack_size);
    const SeedRange seeds = ready->scenario.seeds;
    while (part.runs < seed_count(seeds) && !part.is_passed) {
      const FinishedRun run = perform(*ready, {seeds.first + part.runs, {}, false, false}, stacks);
      if (RunWatch::interrupted()) return part;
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
    return as_typed("run " + shell_word(file_) + ' ' + flags);
  }

  const Exercise& exercise_;
  const CourseContext& classroom_;
  const std::string file_;
  const LoadedScenario theirs_;
  std::optional<bool> is_fair_;  // whether the correct protocol passes; computed lazily
};

AnswerCheck open_ordeal(const Exercise& exercise, const fs::path& folder,
                        const CourseContext& course_context) {
  const auto ordeal = std::make_shared<Ordeal>(exercise, folder, course_context);
  return [ordeal](const ExerciseCheck& check) { return ordeal->check(check); };
}

}  // namespace

ExerciseKind ordeal_kind() { return {"ordeal", &begin_ordeal, &open_ordeal}; }

}  // namespace ordeal::tools
