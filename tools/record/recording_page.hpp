#pragma once
// Formats the summary of a recording that accompanies its verdict: the load, the injected faults,
// and the lost writes and stale reads.

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/formats/read_history.hpp"
#include "tools/record/working_clients.hpp"

namespace ordeal::tools {

/// Returns the summary lines printed above the `sim check` report.
/// REQUIRES: `file.history` is set.
std::string recording_text(const checkers::HistoryFile& file, const Silence& silence);

/// One recording in a sweep over fault durations.
struct HeldFault {
  std::string hold;  ///< fault duration, e.g. "3s"
  std::string verdict;  ///< e.g. "invalid  SET001 lost element"
  std::uint64_t operations = 0;
  Silence silence;
  /// One summary per client timeout, e.g. "1,204 of 3,010 lost" or "none lost".
  std::vector<std::string> harms;
};

/// Summarizes lost writes or stale reads for each group of clients that share a timeout. `clients`
/// is the total number of clients and `patiences` is the number of timeouts.
std::vector<std::string> harms_by_patience(const checkers::History& history, std::size_t clients,
                                           std::size_t patiences);

/// Formats a sweep as a table with one row per recording. `patiences` holds the timeouts as text,
/// e.g. "1s" and "10s".
std::string sweep_table(const std::vector<HeldFault>& rows,
                        const std::vector<std::string>& patiences);

}  // namespace ordeal::tools
