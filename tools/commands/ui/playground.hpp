#pragma once
// Implements the playground of `sim ui`, in which a user drives a cluster by hand. The browser
// records each action as a fault, step or override of a scenario, and every frame shows a run of
// that scenario, so the saved scenario is the one that was shown. The latest run is continued if
// possible. A new action or a long rewind repeats it from the start.
//
// A request is a JSON object:
//   protocol, variant, count   the cluster, unless `sim ui` was given a scenario
//   seed, workload             the seed as a string; true if clients also issue random operations
//   faults, steps, override    as in a scenario, up to the time `now`
//   now                        the present, in microseconds
//   begin, until               the stretch that a frame covers; it begins at `now` by default

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

class LiveRun;

/// The methods throw std::runtime_error with the diagnostics if a request does not describe a valid
/// scenario.
class Playground {
 public:
  /// If `base` is set, it supplies the nodes, clients, network and checks, but not its faults or
  /// steps.
  Playground(protocols::ProtocolCatalog specs, std::optional<ValidatedScenario> base)
      : specs_(std::move(specs)), base_(std::move(base)) {}

  /// Returns the name of the base scenario, or else the names of the protocols.
  Json catalog() const;
  /// Returns a protocol's description, default size and variants, or nullopt if it is unknown.
  std::optional<Json> describe(const std::string& protocol) const;
  /// Returns the state at `now`, the checks up to then, and everything that happens until `until`.
  /// See LiveRun::frame(). Also has "examples" of operations, and "features", which lists the
  /// controls that apply to these nodes.
  Json frame(const Json& request);
  /// Writes the scenario to a new file in `folder`, with the `expect` that it meets. Returns its
  /// path.
  std::filesystem::path save(const Json& request, const std::filesystem::path& folder) const;

 private:
  ValidatedScenario load(const Json& request, const std::vector<SetOption>& more) const;
  bool has_clients(const Json& request) const;
  std::string base_text(const Json& request) const;

  protocols::ProtocolCatalog specs_;
  std::optional<ValidatedScenario> base_;
  std::shared_ptr<LiveRun> run_;
  std::string run_request_;  // the request of `run_`, without its times
};

}  // namespace ordeal::tools
