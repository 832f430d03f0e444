#pragma once
// Applies a scenario's known failures to the reports on a recording.

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {

class KnownAnomalies {
 public:
  /// Returns whether the failure recurs in a recording without faults of these kinds.
  using Control = std::function<Recurrence(const FailureKey&, const std::set<std::string>& kinds)>;

  /// Without `control`, the presence of a fault satisfies KnownFailure::needs.
  /// REQUIRES: `scenario` outlives this object.
  explicit KnownAnomalies(const Scenario& scenario, Control control = {})
      : scenario_(scenario), control_(std::move(control)) {}

  /// Returns the anomalies of `check` that are not known. If there are none, returns one report,
  /// which is valid, or unknown if the list is incomplete.
  std::vector<checkers::Report> set_aside(const std::string& check, const AnomalyList& anomalies);
  /// Returns a line for each known failure that has occurred, and for each entry that has not.
  std::vector<std::string> warnings() const;
  /// Returns the keys of all anomalies so far, known or not.
  const std::set<FailureKey>& keys() const { return keys_; }
  bool has_known() const { return has_known_; }

 private:
  const Scenario& scenario_;
  const Control control_;
  std::set<FailureKey> keys_;
  std::set<const KnownFailure*> matched_;  // Including those that another bug may have hidden.
  bool has_known_ = false;
  std::vector<std::string> occurred_;
};

}  // namespace ordeal::tools
