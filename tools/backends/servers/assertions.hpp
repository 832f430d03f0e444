#pragma once
// Turns the records of the Antithesis SDKs into properties. docs/reference/applications.md lists
// the records. Source: the SDKs' protocol 1.1.0.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/servers/property_recorder.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// Receives the records of all nodes. A malformed one fails the run.
class Assertions {
 public:
  /// REQUIRES: `state` and `properties` outlive this object.
  Assertions(DeploymentState& state, PropertyRecorder& properties);
  Assertions(const Assertions&) = delete;
  Assertions& operator=(const Assertions&) = delete;

  /// Appends a warning about the assertions that a sweep requires and that this run has not met.
  void add_warnings(std::vector<protocols::Warning>& warnings) const;

 private:
  void receive(sim::Node& node, const std::string& process, const std::string& text);
  void apply(sim::Node& node, const std::string& process, const Json& record);
  void evaluate(sim::Node& node, const std::string& process, const Json& assertion);

  DeploymentState& state_;
  PropertyRecorder& properties_;
  std::map<std::pair<std::string, std::string>, std::size_t> declared_;  // By name and kind.
};

}  // namespace ordeal::tools
