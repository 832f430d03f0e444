#pragma once
// Loads and validates scenario files for the subcommands, and prints their diagnostics.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

class Fuzzer;
struct FailureGroup;

/// A validated scenario together with its protocol.
struct ValidatedScenario {
  std::string file;  ///< path as given by the user
  Scenario scenario;
  const protocols::ProtocolSpec* spec = nullptr;
  std::vector<std::string> sets = {};  ///< extra `--set` options, beyond the command line's
  /// For `sim fuzz`. Then `scenario` is either the fuzzer's base or one that it has drawn.
  std::shared_ptr<const Fuzzer> fuzzer = {};
  sim::Overrides overrides = {};  ///< extra `--override` options, which `scenario` includes

  /// Returns the scenario to run with `seed`: the drawn one if there is a fuzzer, or else a copy.
  ValidatedScenario for_seed(std::uint64_t seed) const;
  /// Returns the scenario of the first seed of `group`, whose report leads with that failure.
  ValidatedScenario for_group(const FailureGroup& group) const;
  /// Returns true if each seed has faults of its own, so that many of them are bound to miss.
  bool draws_faults() const;

  /// Returns the failpoints that the scenario's nodes can reach without an operator command.
  std::vector<std::string> failpoints() const {
    return names_enabled_by(*spec, settings_with_optional_features(scenario, *spec),
                            spec->vocabulary.failpoints);
  }
};

using ValidatedScenarios = std::vector<ValidatedScenario>;

/// Parses the PATH=VALUE argument of each `--set`.
Result<std::vector<SetOption>> read_sets(const std::vector<std::string>& sets);

/// Returns the options for loading a scenario that the user has named. They reflect --no-exec.
inline LoadOptions load_options(const Environment& env, bool allows_running_systems = false) {
  return {!env.no_exec, allows_running_systems};
}

/// Loads all `files` and prints their errors and warnings to `env.err`, followed by a count. If
/// there was an error, the count line ends with `consequence`, e.g. "nothing was run".
Result<ValidatedScenarios> read_scenarios(const std::vector<std::string>& files,
                                          const std::vector<std::string>& sets,
                                          const protocols::ProtocolCatalog& specs, Environment& env,
                                          const std::string& color, const std::string& consequence,
                                          bool allows_running_systems = false);

}  // namespace ordeal::tools
