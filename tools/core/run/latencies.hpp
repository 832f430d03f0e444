#pragma once
// Extracts samples of latency from a run, for the checks `cost` and `latency`.

#include <cstdint>
#include <vector>

#include "checkers/history/history.hpp"
#include "sim/core/time.hpp"
#include "tools/core/run/request_log.hpp"

namespace ordeal::tools {

/// Returns the time from the arrival of each request to its end, in nanoseconds. Omits requests
/// that failed before `timeout`, so that fast errors do not improve the figures. An unfinished
/// request counts with its age at the end of the run.
std::vector<std::int64_t> request_latencies(std::span<const LoggedRequest> requests,
                                            sim::Duration timeout);

/// Returns a percentile by the nearest-rank method, or the mean if `per_mille` is 0.
/// REQUIRES: `latencies` is not empty. It need not be sorted.
std::int64_t latency_figure(std::vector<std::int64_t> latencies, std::size_t per_mille);

/// Returns the stable latency of each element of a set, in nanoseconds and sorted: the time from
/// the first response that shows the element to exist until the invocation of the last read that
/// lacks it, or 0 if there is no such read. Omits elements after which no read was invoked.
/// Source: Jepsen's `set-full` checker, which Maelstrom uses for `broadcast` and `g-set`.
std::vector<std::int64_t> stable_latencies(const checkers::History& history);

}  // namespace ordeal::tools
