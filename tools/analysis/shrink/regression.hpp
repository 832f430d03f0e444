#pragma once
// Replays a regression scenario after the code has changed. A single passing run proves little,
// because an unrelated edit can shift messages and elections so that the run misses the bug. A pass
// is therefore followed by variations of the run, until one fails or enough of them have reached
// the trigger and passed for the bug to count as fixed. If the programs of a regression are
// unchanged, its run has merely failed to replay, so the search is longer and never ends in
// "fixed".

#include <cstdint>

#include "tools/core/sweep/regression_replay.hpp"

namespace ordeal::tools {

/// Returns true if the result indicates a bug in the protocol. A deviation from the script does not
/// count.
bool has_failed(const RunResult& result);

/// Returns the k-th variation of `regression`; k = 0 is `regression` itself. A variation has
/// another seed, may run at half or double speed, and may have extra clients before and after the
/// active ones. This compensates for edits that change server timeouts or which server a client
/// contacts. Every other variation replaces listed thread pauses by random ones.
Scenario regression_variation(const Scenario& regression, std::uint64_t k);

}  // namespace ordeal::tools
