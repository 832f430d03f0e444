#include "tools/analysis/shrink/regression_edits.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Keys = std::vector<std::string>;

constexpr const char* kEditsCode = "EVD063";

// Removes each of `removable` from `keys` if the remaining keys suffice. One key may be valid only
// together with another, so this repeats until no key can be removed.
Keys fewest_keys(Keys keys, const Keys& removable,
                 const std::function<bool(const Keys&)>& suffice) {
  for (std::size_t count = 0; std::exchange(count, keys.size()) != keys.size();) {
    for (const std::string& key : removable) {
      Keys fewer = keys;
      if (std::erase(fewer, key) != 0 && Watchdog::interrupted() == 0 && suffice(fewer))
        keys = fewer;
    }
  }
  return keys;
}

// The outcome of the saved run and the original scenario without their faults.
struct ControlRuns {
  // Known failures count too, because they may come before the bug.
  std::set<FailureKey> failures;
  bool has_evidence = true;

  bool are_as_good_as(const ControlRuns& other) const {
    return std::ranges::includes(other.failures, failures) && (has_evidence || !other.has_evidence);
  }
};

bool has_warning(const RegressionResult& result, const char* code) {
  return std::ranges::count(result.warnings, code, &protocols::Warning::code) != 0;
}

bool has_recurred(const RegressionResult& result) {
  return result.regression_status == RegressionStatus::fails &&
         !has_warning(result, kOtherFailureCode);
}

// Returns true if the replay fails CI without having shown the guarded failure.
bool is_obstructed(const RegressionResult& result) {
  return result.regression_status == RegressionStatus::stale ||
         has_warning(result, kOtherFailureCode);
}

// Returns true for the keys of a node group that say how to observe or operate it. A run without
// faults does not fully exercise them.
bool is_operator_key(const std::string& key) {
  const std::size_t field = key.find('.', key.find('.') + 1) + 1;
  return key.starts_with("nodes.") &&
         contains(Keys{"name", "ready", "versions", "commands", "roles", "failpoints"},
                  key.substr(field, key.find('.', field) - field));
}

// Returns the edited keys that fit the regression. A smaller `count`, for example, may remove the
// target of a fault.
Keys valid_keys(const SourceEdits& edits) {
  if (edits.apply(edits.keys())) return edits.keys();
  Keys keys;
  for (const std::string& key : edits.keys()) {
    keys.push_back(key);
    if (!edits.apply(keys)) keys.pop_back();
  }
  return keys;
}

// Returns a text that is equal for two regressions if their original scenarios run alike.
std::string comparable_text(const Scenario& regression) {
  if (!regression.guards->original) return "";
  Scenario original = *regression.guards->original;
  original.name.clear();
  original.about.clear();
  original.seeds = {};
  return resolved_text(original);
}

class EditedReplay {
 public:
  EditedReplay(const Scenario& regression, const SourceEdits& edits, const ReplayEdited& replay,
               RegressionResult unedited)
      : regression_(regression), edits_(edits), replay_(replay), result_(std::move(unedited)) {}

  RegressionResult run() {
    const bool has_same_programs =
        !regression_.guards->binaries.empty() && !has_warning(result_, kChangedProgramCode);
    if (result_.regression_status != RegressionStatus::fixed &&
        !(has_same_programs && has_recurred(result_))) {
      take_keys_to_work();
      if (is_obstructed(result_)) take_operator_keys();
      if (is_red()) replace_unusable_copy();
    }
    if (!edits_.keys().empty() && !uses_whole_source_) search_with_all_edits();
    list_edits();
    return result_;
  }

 private:
  bool fails() const { return result_.regression_status == RegressionStatus::fails; }
  bool is_red() const { return fails() || is_obstructed(result_); }

  // new_regression() removes the faults if the failure does not need them. Otherwise a control run
  // with the guarded key does not show the bug: a server may reject an old flag with that exit
  // code.
  ControlRuns run_controls(const Scenario& edited, std::uint64_t seed_offset) const {
    std::vector<Scenario> runs = {without_faults(edited)};
    if (edited.guards->original) runs.push_back(without_faults(in_original(edited, 0)));
    ControlRuns controls;
    for (Scenario& run : runs) {
      run.seeds.first += seed_offset;
      const RunResult result = run_first_seed(run);
      if (!has_faults(regression_) && has_guarded_failure(edited, result)) continue;
      for (const RunFailure& failure : result.failures()) controls.failures.insert(failure.key);
      controls.has_evidence &=
          !result.failure &&
          std::ranges::count(result.checks, RunVerdict::inconclusive, &CheckResult::verdict) == 0;
    }
    return controls;
  }

  // A failure that only some seeds have is a bug, and no sign of an unsuitable scenario.
  bool works_like(const Keys& keys, const ControlRuns& reference) const {
    const std::optional<Scenario> edited = edits_.apply(keys);
    return edited && std::ranges::any_of(std::array{0U, 1U, 2U}, [&](unsigned offset) {
             return run_controls(*edited, offset).are_as_good_as(reference);
           });
  }

  // Takes the new known failures, and the fewest keys with which the programs work without faults
  // as well as with all.
  void take_keys_to_work() {
    if (!valid_.empty()) {
      const ControlRuns best = run_controls(*edits_.apply(valid_), 0);
      const auto suffice = [&](const Keys& keys) { return works_like(keys, best); };
      if (!suffice({})) taken_ = fewest_keys(valid_, valid_, suffice);
    }
    const Scenario edited = *edits_.apply(taken_);
    const bool has_new_entries = edited.known_failures.size() > regression_.known_failures.size();
    if (!taken_.empty() || (has_new_entries && is_obstructed(result_)))
      result_ = replay_(edited, !taken_.empty());
  }

  // Takes the fewest operator keys that remove the obstruction, if any do.
  void take_operator_keys() {
    Keys added = valid_;
    std::erase_if(added, [&](const std::string& key) {
      return !is_operator_key(key) || contains(taken_, key);
    });
    const auto suffice = [&](const Keys& keys) {
      const std::optional<Scenario> edited = edits_.apply(keys);
      if (!edited || keys == taken_ || has_recurred(result_)) return false;
      RegressionResult outcome = replay_(*edited, true);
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
        valid_ == edits_.keys() ? std::nullopt : edits_.whole_source();
    if (!whole || works_like(taken_, run_controls(*whole, 0))) return;
    result_ = replay_(*whole, true);
    uses_whole_source_ = true;
  }

  // Runs the saved faults with all keys, and then the source with its own faults. The source shows
  // which faults the programs must tolerate now, so only there does another failure count.
  void search_with_all_edits() {
    if (fails()) return;
    const Scenario edited = *edits_.apply(valid_);
    const bool has_all_keys = valid_ == edits_.keys();
    const bool has_own_faults = edits_.has_source_faults() || !has_faults(regression_);
    const std::optional<Scenario> whole =
        has_own_faults || !has_all_keys ? edits_.whole_source() : std::nullopt;
    const bool is_like_source =
        has_all_keys && (!whole || comparable_text(*whole) == comparable_text(edited));
    if (has_all_keys && taken_.size() < valid_.size() && improves(edited, is_like_source))
      taken_ = valid_;
    if (whole && !is_like_source && !fails()) uses_whole_source_ = improves(*whole, has_own_faults);
  }

  // Adopts the result of `edited` if it finds a failure, or has the evidence that was lacking.
  bool improves(const Scenario& edited, bool counts_other_failures) {
    RegressionResult outcome = replay_(edited, true);
    const bool is_better = outcome.regression_status == RegressionStatus::fails
                               ? counts_other_failures || has_recurred(outcome)
                               : is_obstructed(result_) && !is_obstructed(outcome) &&
                                     has_warning(result_, kChangedProgramCode);
    if (is_better) result_ = std::move(outcome);
    return is_better;
  }

  void list_edits() {
    const std::string outdated = "the regression's copy of the scenario is out of date; ";
    if (uses_whole_source_)
      return result_.warnings.push_back(
          {kEditsCode, outdated + edits_.file() + " was run instead"});
    Keys ignored = edits_.keys();
    std::erase_if(ignored, [&](const std::string& key) { return contains(taken_, key); });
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
                   ". If they are part of the fix, repeat them in this file"});
    }
  }

  const Scenario& regression_;
  const SourceEdits& edits_;
  const ReplayEdited& replay_;
  const Keys valid_ = valid_keys(edits_);
  RegressionResult result_;
  Keys taken_;  // The keys with which `result_` was obtained.
  bool uses_whole_source_ = false;
};

}  // namespace

RegressionResult follow_source_edits(const Scenario& regression, RegressionResult unedited,
                                     const ReplayEdited& replay) {
  const bool has_programs = !regression.guards->source_keys.empty();
  if (Watchdog::interrupted() != 0 || (!has_programs && !is_obstructed(unedited))) return unedited;
  if (const std::optional<SourceEdits> edits = SourceEdits::load(regression))
    return EditedReplay(regression, *edits, replay, std::move(unedited)).run();
  if (!has_programs || regression.guards->source.empty()) return unedited;
  if (unedited.regression_status == RegressionStatus::fixed)
    unedited.regression_status = RegressionStatus::not_reproduced;
  unedited.warnings.push_back(
      {kEditsCode,
       "the scenario " + regression.guards->source +
           " is missing or invalid, so its edits are unknown; correct or remove guards.source"});
  return unedited;
}

}  // namespace ordeal::tools
