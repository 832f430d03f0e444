#pragma once
// Estimates how far a failure was already determined at a given instant. The run is stopped at that
// instant and resumed many times with new seeds, and the continuations that still violate the same
// property are counted.
//
// The new seed affects every later decision: delays, losses, event order, timeouts, client
// requests, and random faults that have not begun. The scenario's explicit faults, steps and
// overrides are unchanged.

#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/core/time.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The results of the continuations from the instant `from`.
struct ContinuationRate {
  sim::Time from{};
  /// The number of continuations started. It is lower than requested after a timeout or an
  /// interrupt.
  int continued = 0;
  int failed = 0;  ///< continuations that violated the property
  int broken = 0;  ///< continuations that crashed or timed out
};

/// Options for measure_failure_rates().
struct ContinuationOptions {
  int tries = 100;    ///< continuations per instant
  int processes = 1;  ///< parallelism; does not affect the result
  /// CPU time limit per continuation. A continuation that exceeds it counts as broken, and no
  /// further ones are started, because they would take as long.
  int seconds_max = 10;
};

/// Returns the continuation results for each of `instants`. The result depends only on the
/// arguments. All work is done in child processes, whose output (including that of the code under
/// test) is discarded. Throws std::system_error if no process can be created.
/// A continuation counts as failed if it has a failure that matches `failure`.
/// REQUIRES: `instants` is sorted, and the run does not crash at or before the last of them.
std::vector<ContinuationRate> measure_failure_rates(
    const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options,
    const FailurePattern& failure, const std::vector<sim::Time>& instants,
    const ContinuationOptions& continuation_options);

}  // namespace ordeal::tools
