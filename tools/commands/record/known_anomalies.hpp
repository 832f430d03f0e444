#pragma once
// Applies a scenario's known failures to the reports on a recording.

#include <set>
#include <string>
#include <vector>

#include "tools/core/run/further_anomalies.hpp"

namespace ordeal::tools {

class KnownAnomalies {
 public:
  /// REQUIRES: `scenario` outlives this object.
  explicit KnownAnomalies(const Scenario& scenario) : scenario_(scenario) {}

  /// Returns the first of the anomalies of `check` that is not known. If there is none, returns a
  /// valid report, or an unknown one if the list is incomplete.
  checkers::Report set_aside(const std::string& check, const AnomalyList& anomalies);
  /// Returns a line for each known failure that has occurred, and for each entry that has not.
  std::vector<std::string> warnings() const;

 private:
  const Scenario& scenario_;
  std::set<const KnownFailure*> matched_;
  std::vector<std::string> occurred_;
};

}  // namespace ordeal::tools
