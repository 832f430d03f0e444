#include "tools/analysis/shrink/regression_edits.hpp"

#include <algorithm>
#include <array>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Keys = std::vector<std::string>;

constexpr const char* kEditsCode = "EVD063";

// Removes each of `optional` from `keys` if the remaining keys suffice. One key may be valid only
// together with another, so this repeats until no key can be removed.
Keys fewest_keys(Keys keys, const Keys& optional, const std::function<bool(const Keys&)>& suffice) {
  for (std::size_t count = 0; std::exchange(count, keys.size()) != keys.size();) {
    for (const std::string& key : optional) {
      Keys fewer = keys;
      if (std::erase(fewer, key) != 0 && Watchdog::interrupted() == 0 && suffice(fewer))
        keys = fewer;
    }
  }
  return keys;
}

// The outcome of the saved run without its faults.
struct ControlRun {
  // Known failures count too, because they may come before the bug.
  std::set<FailureKey> failures;
  bool has_evidence = false;

  bool is_as_good_as(const ControlRun& other) const {
    return std::ranges::includes(other.failures, failures) && (has_evidence || !other.has_evidence);
  }
};

// new_regression() removes faults that the failure does not need. If any remain, a failure with the
// guarded key in the control run is therefore not the bug: a server may reject an old flag with the
// same exit code.
ControlRun run_control(const Scenario& regression, std::uint64_t seed_offset) {
  Scenario scenario = without_faults(regression);
  const bool needs_faults = !regression.faults.empty() || !regression.random_faults.empty() ||
                            regression.each_fault ||
                            scenario.steps.size() < regression.steps.size();
  scenario.seeds.first += seed_offset;
  const RunResult result = run_first_seed(scenario);
  if (!needs_faults && has_guarded_failure(regression, result)) return {{}, true};
  ControlRun control;
  for (const RunFailure& failure : result.failures()) control.failures.insert(failure.key);
  const auto lacks_evidence = [](const CheckResult& check) {
    return check.verdict == RunVerdict::inconclusive;
  };
  control.has_evidence = !result.failure && std::ranges::none_of(result.checks, lacks_evidence);
  return control;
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

// Returns the fewest of `valid` with which the programs work without faults as well as with all.
Keys keys_to_work(const SourceEdits& edits, const Keys& valid) {
  if (valid.empty()) return {};
  const ControlRun best = run_control(*edits.apply(valid), 0);
  // A failure that only some seeds have is a bug, and no sign of an unsuitable scenario.
  const auto suffice = [&](const Keys& keys) {
    const std::optional<Scenario> edited = edits.apply(keys);
    return edited && std::ranges::any_of(std::array{0U, 1U, 2U}, [&](unsigned offset) {
             return run_control(*edited, offset).is_as_good_as(best);
           });
  };
  return suffice({}) ? Keys() : fewest_keys(valid, valid, suffice);
}

// Returns true for the keys of a node group that a run without faults does not fully exercise.
bool is_key_of_faults(const std::string& key) {
  const std::size_t field = key.find('.', key.find('.') + 1) + 1;
  return key.starts_with("nodes.") &&
         contains(Keys{"name", "ready", "versions", "commands", "roles", "failpoints"},
                  key.substr(field, key.find('.', field) - field));
}

// Returns true if the replay fails CI without having shown the guarded failure.
bool is_obstructed(const RegressionResult& result) {
  return result.regression_status == RegressionStatus::stale ||
         std::ranges::count(result.warnings, kOtherFailureCode, &protocols::Warning::code) != 0;
}

// Adds the fewest keys of faults among `valid` that remove the obstruction of `result` to `taken`,
// and updates `result`. Changes nothing if they do not remove it.
void add_keys_of_faults(const SourceEdits& edits, Keys valid, const ReplayEdited& replay,
                        Keys& taken, RegressionResult& result) {
  std::erase_if(valid, [&](const std::string& key) {
    return !is_key_of_faults(key) || contains(taken, key);
  });
  const auto suffice = [&](const Keys& keys) {
    const bool has_recurred =
        result.regression_status == RegressionStatus::fails && !is_obstructed(result);
    const std::optional<Scenario> edited =
        keys == taken || has_recurred ? std::nullopt : edits.apply(keys);
    if (!edited) return false;
    RegressionResult outcome = replay(*edited, true);
    if (is_obstructed(outcome)) return false;
    result = std::move(outcome);
    return true;
  };
  Keys all = taken;
  all.insert(all.end(), valid.begin(), valid.end());
  if (suffice(all)) taken = fewest_keys(all, valid, suffice);
}

}  // namespace

RegressionResult follow_source_edits(const Scenario& regression, RegressionResult unedited,
                                     const ReplayEdited& replay) {
  if (unedited.regression_status == RegressionStatus::fixed || Watchdog::interrupted() != 0)
    return unedited;
  const std::optional<SourceEdits> edits = SourceEdits::load(regression);
  if (!edits) return unedited;
  RegressionResult result = std::move(unedited);
  const Keys valid = valid_keys(*edits);
  Keys taken = keys_to_work(*edits, valid);
  const Scenario edited = *edits->apply(taken);
  const bool takes_known_failures =
      edited.known_failures.size() > regression.known_failures.size() &&
      (is_obstructed(result) || !taken.empty());
  if (!taken.empty() || takes_known_failures) result = replay(edited, !taken.empty());
  if (is_obstructed(result)) add_keys_of_faults(*edits, valid, replay, taken, result);

  Keys ignored = edits->keys();
  std::erase_if(ignored, [&](const std::string& key) { return contains(taken, key); });
  if (takes_known_failures) taken.emplace_back("known_failures");
  if (!taken.empty()) {
    result.warnings.push_back(
        {kEditsCode,
         "the regression's copy of the scenario is out of date; these keys were taken from " +
             edits->file() + ": " + joined(taken, ", ")});
  }
  if (!ignored.empty() && result.regression_status != RegressionStatus::not_reproduced) {
    result.warnings.push_back(
        {"", "these edits of " + edits->file() +
                 " were not applied, because they could hide the bug: " + joined(ignored, ", ") +
                 ". If they are part of the fix, repeat them in this file"});
  }
  return result;
}

}  // namespace ordeal::tools
