#pragma once
// Lists the settings in which a counterexample differs from the run that was shrunk.

#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

struct ChangedSetting {
  std::string name;      ///< E.g. "settings.roles" or "network.loss".
  std::string original;  ///< In the syntax of scenarios, as is `value`; "none" if it is unset.
  std::string value;
};

/// Compares the protocol's settings, the cluster, the environment, the workload and the times. A
/// randomized setting has the value that the first seed draws. If a script has replaced the
/// workload, the keys that only determined when operations begin are left out.
std::vector<ChangedSetting> changed_settings(const Scenario& original,
                                             const Scenario& counterexample);

}  // namespace ordeal::tools
