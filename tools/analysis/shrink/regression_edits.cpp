#include "tools/analysis/shrink/regression_edits.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/own_values.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Keys = std::vector<std::string>;

constexpr const char* kEditsCode = "EVD063";

// The outcome of the saved run and the original scenario without their faults.
struct ControlRuns {
  // Known failures count too, because they may come before the bug.
  std::set<FailureKey> failures;
  bool has_evidence = true;

  bool are_as_good_as(const ControlRuns& other) const {
    return std::ranges::includes(other.failures, failures) && (has_evidence || !other.has_evidence);
  }
};

bool has_other_failure(const RegressionResult& result) {
  return std::ranges::contains(result.warnings, kOtherFailureCode, &protocols::Warning::code);
}

bool has_recurred(const RegressionResult& result) {
  return result.regression_status == RegressionStatus::fails && !has_other_failure(result);
}

// Returns true if the replay fails CI without having shown the guarded failure.
bool is_obstructed(const RegressionResult& result) {
  return result.regression_status == RegressionStatus::stale || has_other_failure(result);
}

bool fails_ci(const RegressionResult& result) {
  return has_recurred(result) || is_obstructed(result);
}

// Returns true for the keys that say how, and how long, to observe or operate the servers. A run
// without faults does not fully exercise them.
bool is_operator_key(const std::string& key) {
  if (contains(Keys{"tests.first", "tests.once", "tests.parallel", "tests.finally",
                    "clients.command", kRunTimeKey, kRecoveryTimeKey},
               key))
    return true;
  const std::size_t field = key.find('.', key.find('.') + 1) + 1;
  return key.starts_with("nodes.") &&
         contains(Keys{"name", "after", "ready", "versions", "commands", "roles", "failpoints"},
                  key.substr(field, key.find('.', field) - field));
}

// Returns the edited keys that fit the regression. A smaller `count`, for example, may remove the
// target of a fault.
Keys applicable_keys(const SourceEdits& edits, const Keys& edited) {
  if (edits.apply(edited)) return edited;
  Keys keys;
  for (const std::string& key : edited) {
    keys.push_back(key);
    if (!edits.apply(keys)) keys.pop_back();
  }
  return keys;
}

void withdraw_fixed(std::string reason, RegressionResult& result) {
  if (result.regression_status == RegressionStatus::fixed)
    result.regression_status = RegressionStatus::not_reproduced;
  result.warnings.push_back({kEditsCode, std::move(reason)});
}

class EditedReplay {
 public:
  EditedReplay(const Scenario& regression, const SourceEdits& edits, const ReplayEdited& replay,
               RegressionResult unedited)
      : regression_(regression), edits_(edits), replay_(replay), result_(std::move(unedited)) {}

  RegressionResult run() {
    if (may_be_unsuitable()) {
      take_required_keys();
      if (is_obstructed(result_)) take_operator_keys();
      if (fails_ci(result_) && may_be_unsuitable()) replace_unusable_copy();
    }
    if (edits_.is_edited() && !uses_whole_source_) search_with_all_edits();
    warn_of_own_values();
    list_edits();
    return result_;
  }

 private:
  bool fails() const { return result_.regression_status == RegressionStatus::fails; }

  // Runs `edited` without faults. A failure that only some seeds have is a bug, and no sign of an
  // unsuitable scenario, so it is left out. So is the guarded failure if it needs no faults.
  ControlRuns run_controls(const Scenario& edited) const {
    constexpr int kSeedsMax = 6;
    std::vector<Scenario> runs = {without_faults(edited)};
    if (edited.guards->original) runs.push_back(without_faults(in_original(edited, 0)));
    ControlRuns controls;
    for (Scenario& run : runs) {
      std::set<FailureKey> persistent;
      bool has_evidence = false;
      for (int k = 0; k < kSeedsMax && (!persistent.empty() || !has_evidence);
           ++k, ++run.seeds.first) {
        const RunResult result = run_and_confirm(run);
        const bool shows_bug = !has_faults(regression_) && has_guarded_failure(edited, result);
        std::set<FailureKey> repeated;
        for (const RunFailure& failure : result.failures()) {
          if (!shows_bug && (k == 0 || persistent.contains(failure.key)))
            repeated.insert(failure.key);
        }
        persistent = repeated;
        has_evidence |=
            shows_bug ||
            (!result.failure && !std::ranges::contains(result.checks, RunVerdict::inconclusive,
                                                       &CheckResult::verdict));
      }
      controls.failures.merge(persistent);
      controls.has_evidence &= has_evidence;
    }
    return controls;
  }

  // REQUIRES: `keys` fit the regression.
  const ControlRuns& controls_with(const Keys& keys) const {
    if (!controls_.contains(keys)) controls_[keys] = run_controls(*edits_.apply(keys));
    return controls_.at(keys);
  }

  // Returns true if the result may be due to the copy instead of the programs. That includes the
  // guarded key if it no longer needs the saved faults, as it did in new_regression(): a server may
  // reject an old flag with the exit code of the bug.
  bool may_be_unsuitable() const {
    if (!has_recurred(result_)) return result_.regression_status != RegressionStatus::fixed;
    if (edited_.empty()) return false;
    const Scenario edited = *edits_.apply(taken_);
    return std::ranges::any_of(controls_with(taken_).failures, [&](const FailureKey& key) {
      return edited.guards->breaks.matches(key);
    });
  }

  bool works_like(const Keys& keys, const ControlRuns& reference) const {
    return edits_.apply(keys) && controls_with(keys).are_as_good_as(reference);
  }

  Keys untaken(Keys keys) const {
    std::erase_if(keys, [&](const std::string& key) { return contains(taken_, key); });
    return keys;
  }

  // Takes the new known failures, and the fewest keys with which the programs work without faults
  // as well as with all.
  void take_required_keys() {
    if (!applicable_.empty()) {
      const ControlRuns& best = controls_with(applicable_);
      const auto suffice = [&](const Keys& keys) { return works_like(keys, best); };
      if (!suffice({})) taken_ = fewest_keys(applicable_, applicable_, suffice);
    }
    const Scenario edited = *edits_.apply(taken_);
    const bool has_new_entries = edited.known_failures.size() > regression_.known_failures.size();
    if (!taken_.empty() || (has_new_entries && is_obstructed(result_))) result_ = replay_(edited);
  }

  // Takes the fewest operator keys that remove the obstruction, if any do.
  void take_operator_keys() {
    Keys added = untaken(applicable_);
    std::erase_if(added, std::not_fn(is_operator_key));
    const auto suffice = [&](const Keys& keys) {
      const std::optional<Scenario> edited = edits_.apply(keys);
      if (!edited || keys == taken_ || has_recurred(result_)) return false;
      RegressionResult outcome = replay_(*edited);
      if (is_obstructed(outcome)) return false;
      result_ = std::move(outcome);
      return true;
    };
    Keys all = taken_;
    all.insert(all.end(), added.begin(), added.end());
    if (suffice(all)) taken_ = fewest_keys(all, added, suffice);
  }

  // The programs may need an edit that the saved faults do not allow, such as another `count`.
  void replace_unusable_copy() {
    const std::optional<Scenario> whole =
        applicable_ == edited_ ? std::nullopt : edits_.whole_source();
    if (!whole || works_like(taken_, run_controls(*whole))) return;
    result_ = replay_(*whole);
    uses_whole_source_ = true;
  }

  // Runs the saved faults with all keys, and then the whole source. Another failure
  // counts only under faults that the programs must still tolerate: those of the source, or the
  // saved ones if the source leaves its faults to `sim fuzz`.
  void search_with_all_edits() {
    if (fails()) return;
    const Scenario edited = *edits_.apply(applicable_);
    const bool has_all_keys = applicable_ == edited_;
    const bool has_own_faults = edits_.has_source_faults() || !has_faults(regression_);
    const std::optional<Scenario> whole = edits_.whole_source();
    const bool is_like_source =
        has_all_keys &&
        (!whole || (edited.guards->original && comparable_text(*whole->guards->original) ==
                                                   comparable_text(*edited.guards->original)));
    if (has_all_keys && taken_.size() < applicable_.size() &&
        cross_check(edited, is_like_source || !has_own_faults))
      taken_ = applicable_;
    // The source of a drawn scenario need not show the bug by itself.
    if (edited.guards->original && edited.guards->original->drawn && edited_ != edits_.keys()) {
      const Keys keys = applicable_keys(edits_, edits_.keys());
      if (cross_check(*edits_.apply(keys), false)) taken_ = keys;
    }
    if (whole && !is_like_source && !fails())
      uses_whole_source_ = cross_check(*whole, has_own_faults);
  }

  // Adopts the result of `edited` if it finds a failure, or has the evidence that was lacking.
  // Returns whether it did. A search without a conclusion withdraws FIXED.
  bool cross_check(const Scenario& edited, bool counts_other_failures) {
    RegressionResult outcome = replay_(edited);
    const bool is_better = outcome.regression_status == RegressionStatus::fails
                               ? counts_other_failures || has_recurred(outcome)
                               : is_obstructed(result_) && !is_obstructed(outcome);
    if (is_better) {
      result_ = std::move(outcome);
    } else if (is_obstructed(outcome) && result_.regression_status == RegressionStatus::fixed) {
      withdraw_fixed(
          "the regression's copy of the scenario passes, but the search with the edits of " +
              edits_.file() + " has decided nothing",
          result_);
    }
    return is_better;
  }

  // Only the user knows whether the programs must still accept a value from `--set`.
  void warn_of_own_values() {
    for (const std::string& key : edits_.unclear_keys())
      withdraw_fixed(
          "the regression has its own value of " + key + ", which " + edits_.file() +
              " no longer has; if the key was renamed, adopt the edit and set the value again",
          result_);
    if (!regression_.traits().runs_processes || !is_obstructed(result_) || uses_whole_source_)
      return;
    const Keys own = untaken(keys_with_own_values(regression_, edits_.source()));
    if (own.empty() || controls_with(taken_).failures.empty()) return;
    result_.warnings.push_back(
        {"", "these keys have values from --set or from sim fuzz: " + joined(own, ", ") +
                 ". If the programs need no longer accept them, change them in the regression"});
  }

  void list_edits() {
    for (const std::string& set : edits_.unfit_sets())
      withdraw_fixed("--set " + set + " does not fit " + edits_.file() +
                         ", so it applies only to the regression's copy",
                     result_);
    if (fails_ci(result_)) {
      result_.can_adopt = !uses_whole_source_ && !untaken(edits_.keys()).empty();
    } else if (uses_whole_source_) {
      result_.can_adopt = !edits_.keys().empty();
    } else if (result_.regression_status != RegressionStatus::fixed) {
      for (const char* key : {kCommandsKey, kRunTimeKey, kRecoveryTimeKey})
        result_.can_adopt |= contains(edits_.keys(), key);
    }
    const std::string outdated = "the regression's copy of the scenario is out of date; ";
    if (uses_whole_source_)
      return result_.warnings.push_back(
          {kEditsCode, outdated + edits_.file() + " was run instead"});
    const Keys ignored = untaken(edits_.keys());
    if (result_.scenario.known_failures.size() > regression_.known_failures.size())
      taken_.emplace_back("known_failures");
    if (!taken_.empty()) {
      result_.warnings.push_back({kEditsCode, outdated + "these keys were taken from " +
                                                  edits_.file() + ": " + joined(taken_, ", ")});
    }
    if (!ignored.empty() && fails()) {
      result_.warnings.push_back(
          {"", "these edits of " + edits_.file() +
                   " were not applied, because they could hide the bug: " + joined(ignored, ", ") +
                   ". If they are part of the fix, adopt them"});
    }
  }

  const Scenario& regression_;
  const SourceEdits& edits_;
  const ReplayEdited& replay_;
  // A C++ protocol needs no edit to start, because the loader validates its settings.
  const Keys edited_ = regression_.traits().runs_processes ? edits_.keys() : Keys();
  const Keys applicable_ = applicable_keys(edits_, edited_);
  mutable std::map<Keys, ControlRuns> controls_;
  RegressionResult result_;
  Keys taken_;  // The keys with which `result_` was obtained.
  bool uses_whole_source_ = false;
};

// An old program may still exist and fail, while the fix is in the one that the scenario names now.
RegressionResult replay_with(const Scenario& regression, const SourceEdits& edits, const Keys& sets,
                             const ReplayEdited& replay, RegressionResult unedited) {
  const std::optional<Scenario> moved =
      fails_ci(unedited) && !edits.keys().empty() ? edits.with_moved_programs() : std::nullopt;
  const std::optional<SourceEdits> remaining =
      moved ? SourceEdits::load(*moved, sets) : std::nullopt;
  if (!remaining) return EditedReplay(regression, edits, replay, std::move(unedited)).run();
  RegressionResult result = EditedReplay(*moved, *remaining, replay, replay(*moved)).run();
  result.warnings.push_back(
      {kEditsCode, edits.file() + " now names other programs, which were run instead"});
  return result;
}

}  // namespace

RegressionResult follow_source_edits(const Scenario& regression,
                                     const std::vector<std::string>& sets,
                                     RegressionResult unedited, const ReplayEdited& replay) {
  if (Watchdog::interrupted() != 0) return unedited;
  const std::optional<SourceEdits> edits = SourceEdits::load(regression, sets);
  RegressionResult result = edits
                                ? replay_with(regression, *edits, sets, replay, std::move(unedited))
                                : std::move(unedited);
  const std::string& source = regression.guards->source;
  std::error_code ignored;
  if (edits ? std::filesystem::exists(folder_of_file(regression) / source, ignored)
            : source.empty())
    return result;
  result.can_adopt |= edits.has_value();
  withdraw_fixed("the scenario " + source +
                     (edits ? " seems to have moved to " + edits->file()
                            : " is missing or invalid, so its edits are unknown") +
                     "; correct or remove guards.source",
                 result);
  return result;
}

}  // namespace ordeal::tools
