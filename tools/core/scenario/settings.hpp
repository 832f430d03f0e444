#pragma once
// Combines protocol settings that vary between runs or between nodes.

#include "protocols/api/fuzz_spec.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the scenario's settings, using a non-default value wherever a random choice or a
/// software version can supply one. The result determines which rare messages and failpoints can
/// occur (`ProtocolSpec::vocabulary.conditional_names`).
protocols::Settings settings_with_optional_features(const Scenario& scenario,
                                                    const protocols::ProtocolSpec& spec);

/// Returns the names that `names_under` yields for every value of each randomly chosen setting. A
/// reference to any other name would silently match nothing in some runs.
std::vector<std::string> names_in_every_run(
    const Scenario& scenario,
    const std::function<std::vector<std::string>(const protocols::Settings&)>& names_under);

/// Gives `generator` the message types and the triggers that can occur in `scenario`.
void add_protocol_names(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        sim::RandomFaults& generator);

/// Returns true if, in some run of `scenario`, `key` has one of the `accepted` values. Both are as
/// in protocols::Prerequisite.
bool can_be(const Scenario& scenario, const protocols::ProtocolSpec& spec, const std::string& key,
            std::string accepted);

/// Returns true if the settings and the workload of `scenario` meet all `conditions`.
bool conditions_hold(const protocols::FuzzConditions& conditions, const Scenario& scenario,
                     const protocols::ProtocolSpec& spec);

/// Returns true if, in some run of `scenario`, each prerequisite of `name` holds. `name` is as in
/// protocols::prerequisites_of().
bool are_prerequisites_met(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                           const std::string& name);

/// Returns the history check that suits `workload` with the scenario's settings. The checker's name
/// is empty if there is none. REQUIRES: `workload` is registered.
protocols::DefaultChecker default_checker(const Scenario& scenario,
                                          const protocols::ProtocolSpec& spec,
                                          const std::string& workload);

inline constexpr std::string_view kSettingPrefix = "nodes.settings.";

/// Returns the path of the setting `name`, as `--set` takes it.
inline std::string setting_path(const std::string& name) {
  return std::string(kSettingPrefix) + name;
}

}  // namespace ordeal::tools
