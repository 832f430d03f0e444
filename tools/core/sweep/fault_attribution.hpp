#pragma once
// Finds the faults that a failure needs, by repeating the run without each of them.

#include <string>
#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Whether a fault is necessary for a failure. `needed` is true if the run without the fault (its
/// decision `faults/<id>/happens` overridden) no longer ends in a violation with the same code, or
/// in a crash with the same cause.
struct FaultAttribution {
  std::string id;
  bool needed = false;
};

/// Repeats the run once per fault in `result`, each time without that fault. Returns an empty list
/// if `result` is neither a violation nor a crash, or if it is a stall, which would take too long.
std::vector<FaultAttribution> blame_faults(const Scenario& scenario,
                                           const protocols::ProtocolSpec& spec,
                                           const RunResult& result, const RunOptions& options);

}  // namespace ordeal::tools
