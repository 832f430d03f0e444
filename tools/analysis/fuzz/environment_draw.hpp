#pragma once
// Draws the network, disks and clocks of a fuzzed scenario, as they are in the absence of faults.

#include "tools/analysis/fuzz/chooser.hpp"
#include "tools/analysis/fuzz/fuzz_template.hpp"

namespace ordeal::tools {

/// Changes the parts of the scenario's environment that `base` does not fix, within the limits of
/// `fuzz`. REQUIRES: the nodes, clients, settings and workload have been drawn.
void draw_environment(const Chooser& choose, const FuzzTemplate& base,
                      const protocols::FuzzSpec& fuzz, Scenario& scenario);

/// Likewise for a trunk of unmodified servers. The network stays as it is, because the length of
/// the start-up was measured with it; faults vary it later.
void draw_server_environment(const Chooser& choose, const FuzzTemplate& base, Scenario& scenario);

/// Draws the clients' timeout, unless `base` fixes it. It is shortened only as far as the delays of
/// `scenario` allow. REQUIRES: the environment has been drawn.
void draw_client_timeout(const Chooser& choose, const FuzzTemplate& base, Scenario& scenario);

}  // namespace ordeal::tools
