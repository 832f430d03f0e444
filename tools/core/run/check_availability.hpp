#pragma once
// Implements the check `available`, which has two requirements:
// - Uptime: clients are served for a given share of the time, regardless of faults.
// - Liveness: clients are served within a time bound while as many nodes are healthy as the
//   protocol needs of each kind of machine (see `min_healthy_nodes`). An outage does not violate
//   liveness if fewer nodes were healthy, or if the leader had a gray failure (see
//   LeaderCondition).

#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

inline constexpr const char* kNoEvidenceCode = "EVD003";  ///< the run is vacuous
inline constexpr const char* kOutageCode = "AVL001";      ///< too much downtime
inline constexpr const char* kLivenessCode = "AVL002";    ///< liveness violation
inline constexpr const char* kNoProgressCode = "AVL003";  ///< no service after the healing

/// How long the check `progress` lets a client wait after all faults are healed.
inline constexpr sim::Duration kProgressTimeout = std::chrono::seconds(20);

/// Evaluates the check `progress`: once all faults are healed, the final reads and then two updates
/// must be served, and so must the probes. The result is inconclusive if the run ended before
/// kProgressTimeout had passed.
///
/// REQUIRES: `check` has kind `progress`, and the run was not cut short.
CheckResult check_progress(const Scenario& scenario, const Check& check, const RunResult& result);

/// Evaluates `check` on a finished run. The result is inconclusive if no client issued a request.
/// REQUIRES: `check` has kind `available`, and `result` comes from a run of `scenario`.
CheckResult check_availability(const Scenario& scenario, const Check& check,
                               const RunResult& result);

}  // namespace ordeal::tools
