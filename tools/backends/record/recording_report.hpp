#pragma once
// Formats the summary of a recording that accompanies its verdict: the load, the injected faults,
// and the lost writes and stale reads.

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "tools/core/run/availability.hpp"

namespace ordeal::tools {

/// Returns the summary lines printed above the `sim check` report. Without final reads, a write
/// that was never seen does not count as lost. REQUIRES: `file.history` is set.
std::string recording_text(const checkers::HistoryFile& file, const Outage& outage,
                           bool has_final_reads);

/// One recording in a sweep over fault durations.
struct FaultSweepRow {
  std::string hold;     ///< fault duration, e.g. "3s"
  std::string verdict;  ///< e.g. "invalid  SET001 lost element"
  std::uint64_t operations = 0;
  Outage outage;
  /// One summary per client timeout, e.g. "1,204 of 3,010 lost" or "none lost".
  std::vector<std::string> lost_write_summaries;
};

/// Summarizes lost writes or stale reads for each group of clients that share a timeout. `clients`
/// is the total number of clients and `timeout_count` is the number of timeouts.
std::vector<std::string> lost_writes_by_timeout(const checkers::History& history,
                                                std::size_t clients, std::size_t timeout_count);

/// Formats a sweep as a table with one row per recording, and one column per client timeout.
std::string sweep_table(const std::vector<FaultSweepRow>& rows,
                        const std::vector<sim::Duration>& timeouts);

}  // namespace ordeal::tools
