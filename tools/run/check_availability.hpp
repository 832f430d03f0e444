#pragma once
// The check `available` demands two things. Clients are served for a share of the time, whatever
// faults there were. And they are served soon while as many nodes are whole as the protocol needs
// (ProtocolSpec::serves_with): an outage with fewer nodes is no violation, and neither is one that
// the protocol's LeaderCondition excludes.

#include "tools/run/run.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

inline constexpr const char* kNothingCode = "EVD003";  ///< the run is vacuous
inline constexpr const char* kOutageCode = "AVL001";   ///< too much downtime
inline constexpr const char* kPromiseCode = "AVL002";  ///< liveness violation

/// Evaluates `check` on a finished run. The result is inconclusive if no client issued a request.
/// REQUIRES: `check` has kind `available`, and `result` comes from a run of `scenario`.
CheckResult check_availability(const Scenario& scenario, const Check& check,
                               const RunResult& result);

}  // namespace ordeal::tools
