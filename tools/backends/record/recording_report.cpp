#include "tools/backends/record/recording_report.hpp"

#include <algorithm>
#include <optional>
#include <span>

#include "tools/backends/record/anomaly_counts.hpp"
#include "tools/backends/record/recording_quality.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

using checkers::History;
using checkers::OperationId;
using checkers::RecordedFault;

std::string quality_text(const RecordingQuality& quality, const Outage& outage) {
  std::string text = "recorded " + counted(quality.operations, "operation") + " in " +
                     simulated_text(quality.length_ns) + ": " +
                     rate_text(quality.operations, quality.length_ns) + " per second, " +
                     grouped(quality.max_concurrency) + " concurrent";
  if (quality.indeterminate > 0)
    text += ", " + grouped(quality.indeterminate) + " without a response";
  return text + "; unavailable for at most " + wall_text(outage.length().count()) + ", from " +
         simulated_text(outage.began.time_since_epoch().count());
}

// Describes the time span of the operations `ids`, e.g. "from 2.4 s to 9.1 s, the first 0.4 s after
// the fault". `time_field` selects the invocation or completion time.
std::string when_text(const checkers::HistoryFile& file, std::span<const OperationId> ids,
                      std::int64_t checkers::Operation::*time_field) {
  const auto time_of = [&](OperationId id) { return file.history->operation(id).*time_field; };
  const auto [first, last] = std::ranges::minmax(ids, {}, time_of);
  std::string text =
      "from " + simulated_text(time_of(first)) + " to " + simulated_text(time_of(last));
  const RecordedFault* before = nullptr;
  for (const RecordedFault& fault : file.faults) {
    if (!fault.heals && fault.time_ns <= time_of(first)) before = &fault;
  }
  if (before == nullptr) return text;
  return text + ", the first " + wall_text(time_of(first) - before->time_ns) + " after the fault";
}

}  // namespace

std::string recording_text(const checkers::HistoryFile& file, const Outage& outage,
                           bool has_final_reads) {
  const History& history = *file.history;
  std::string text = hanging("", quality_text(measure_quality(history), outage));
  for (const RecordedFault& fault : file.faults) {
    text += hanging(fault.heals ? "  healed  " : "  fault   ",
                    simulated_text(fault.time_ns) + "  " + fault.text);
  }
  const LostWrites lost_writes = count_lost_writes(history);
  if (has_final_reads && !lost_writes.lost.empty()) {
    text += hanging("  lost    ",
                    grouped(lost_writes.lost.size()) + " of " +
                        grouped(lost_writes.acknowledged.size()) + " acknowledged writes, " +
                        when_text(file, lost_writes.lost, &checkers::Operation::completed_ns));
  }
  if (!lost_writes.stale.empty()) {
    text += hanging("  stale   ",
                    counted(lost_writes.stale.size(), "read") + " of values that were up to " +
                        wall_text(lost_writes.stale_for_ns) + " old, " +
                        when_text(file, lost_writes.stale, &checkers::Operation::invoked_ns));
  }
  return text;
}

std::vector<std::string> lost_writes_by_timeout(const History& history, std::size_t clients,
                                                std::size_t timeout_count) {
  const LostWrites lost_writes = count_lost_writes(history);
  std::vector<std::string> texts;
  for (std::size_t client_timeout = 0; client_timeout < timeout_count; ++client_timeout) {
    const auto count = [&](const std::vector<OperationId>& ids) {
      return static_cast<std::uint64_t>(std::ranges::count_if(ids, [&](OperationId id) {
        const auto client =
            (std::stoul(client_of(history, history.operation(id)).substr(1)) - 1) % clients;
        return client % timeout_count == client_timeout;
      }));
    };
    const std::uint64_t lost = count(lost_writes.lost);
    const std::uint64_t stale = count(lost_writes.stale);
    texts.push_back(lost > 0 ? grouped(lost) + " of " + grouped(count(lost_writes.acknowledged)) +
                                   " lost"
                    : stale > 0 ? counted(stale, "stale read")
                                : "none lost");
  }
  return texts;
}

std::string sweep_table(const std::vector<FaultSweepRow>& rows,
                        const std::vector<sim::Duration>& timeouts) {
  std::vector<std::vector<std::string>> table = {{"held"}};
  for (const sim::Duration timeout : timeouts)
    table[0].push_back("timeout " + sim::duration_text(timeout));
  for (const char* title : {"operations", "unavailable", "verdict"}) table[0].emplace_back(title);
  for (const FaultSweepRow& row : rows) {
    std::vector<std::string>& cells = table.emplace_back(std::vector<std::string>{row.hold});
    cells.insert(cells.end(), row.lost_write_summaries.begin(), row.lost_write_summaries.end());
    cells.push_back(grouped(row.operations));
    cells.push_back(wall_text(row.outage.length().count()));
    cells.push_back(row.verdict);
  }
  std::vector<std::size_t> widths(table[0].size());
  for (const auto& cells : table) {
    for (std::size_t i = 0; i < cells.size(); ++i) {
      widths[i] = std::max(widths[i], columns_of(cells[i]));
    }
  }
  std::string text;
  for (const auto& cells : table) {
    for (std::size_t i = 0; i + 1 < cells.size(); ++i) text += padded(cells[i], widths[i] + 3);
    text += cells.back() + '\n';
  }
  return text;
}

}  // namespace ordeal::tools
