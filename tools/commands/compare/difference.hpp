#pragma once
// Compares two scenarios key by key.

#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// A key whose value differs between scenarios `a` and `b`.
struct ScenarioDifference {
  std::string path;  ///< in --set syntax: "nodes.settings.heartbeat", "faults.2.at"
  std::string a;     ///< e.g. "50ms"; empty if the key is absent
  std::string b;
};

/// Returns the differences in the key order of `a`, with all defaults filled in. The name, the
/// description, the seeds and the limits are ignored.
/// REQUIRES: both scenarios are resolved.
std::vector<ScenarioDifference> differences_of(const Scenario& a, const Scenario& b);

}  // namespace ordeal::tools
