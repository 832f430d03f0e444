#pragma once
// Decides whether a run stays within the faults and the timing that the user has asked a system to
// tolerate. Shrinking prefers simple faults, so it may turn a short delay into an endless one, and
// a correct fix for a partially synchronous network need not survive that.

#include <map>
#include <optional>
#include <set>
#include <string>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The faults of a scenario, and those that its protocol's FuzzSpec declares.
class FaultModel {
 public:
  /// REQUIRES: `original` outlives the model.
  explicit FaultModel(const Scenario& original) : original_(original) { allow_faults_of(original); }

  /// Adds the faults of `draw`, and allows any value for the conditions in which it differs from
  /// the original scenario. The latency stays bounded by the largest one.
  void allow_draw(const Scenario& draw);

  /// Returns a phrase such as "a longer pause" for the first fault of `run` that is outside the
  /// model, or nullopt if there is none.
  std::optional<std::string> find_harsher_fault(const Scenario& run) const;

  /// Like find_harsher_fault(). Unless a FuzzSpec covers all faults of `run`, any other setting,
  /// latency or message order may be harsher too.
  std::optional<std::string> find_harsher_condition(const Scenario& run) const;

 private:
  void allow_faults_of(const Scenario& scenario);

  const Scenario& original_;
  std::map<std::string, sim::Duration> longest_;  // By the kind of fault.
  std::set<std::string> drawn_keys_;
  sim::Duration latency_max_ = original_.network.latency.middle();
};

/// Returns the kinds of the listed, scripted, random and enumerated faults of `scenario`.
std::set<std::string> listed_fault_kinds(const Scenario& scenario);

}  // namespace ordeal::tools
