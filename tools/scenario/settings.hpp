#pragma once
// Combines protocol settings that vary between runs or between nodes.

#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the scenario's settings, using a non-default value wherever a random choice or a
/// software version can supply one. The result determines which rare messages and failpoints can
/// occur (`ProtocolSpec::conditional_names`).
protocols::Settings settings_with_optional_features(const Scenario& scenario,
                                                    const protocols::ProtocolSpec& spec);

}  // namespace ordeal::tools
