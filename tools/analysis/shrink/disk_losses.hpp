#pragma once
// Finds which of the unsynced changes that power cuts undid are needed for a violation of traced
// programs, and describes them. See "Losses that matter" in docs/design/durability.md.

#include <functional>
#include <string>
#include <vector>

#include "sim/process/lost_change.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

struct DiskLoss {
  std::string node;
  sim::Time cut_at;
  std::uint64_t event = 0;  ///< Index into the trace.
  sim::process::LostChange change;
};

/// The losses of a run up to its violation, in trace order.
struct DiskLosses {
  std::vector<DiskLoss> listed;      ///< These suffice for the violation.
  std::size_t total = 0;             ///< Their number before any reduction.
  bool is_minimal = false;           ///< Each of `listed` is needed.
  bool has_complete_budget = false;  ///< The reduction was given kLossRunsMax runs.

  /// Processes the next trace event.
  void add(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names);
  /// Must follow the last event. Drops the losses that do not precede a violation in `result`.
  void end_at_violation(const RunResult& result);
};

/// The number of runs that `sim shrink` and `sim explain` may spend on reduce_disk_losses().
inline constexpr std::uint64_t kLossRunsMax = 256;

/// Removes the losses that the violation `failure` does not need, by repeating its run, which had
/// `overrides`, at most `runs_max` times. Stops at an interrupt. Calls `on_run` after each run.
void reduce_disk_losses(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        const sim::Overrides& overrides, const RunRecord& failure,
                        std::uint64_t runs_max, DiskLosses& losses,
                        const std::function<void()>& on_run = {});

/// Describes the losses of one file at one power cut, or one lost change to a folder.
struct LossSummary {
  DiskLoss first;
  std::string loss;          ///< E.g. "db lost bytes 0 to 2 of state.json".
  std::string missing_sync;  ///< E.g. "no sync of state.json had completed".
};
std::vector<LossSummary> loss_summaries(const DiskLosses& losses);

/// Returns the section of a report, which says how far the list is reduced. It has no lines if
/// nothing was lost.
protocols::Diagnostic losses_diagnostic(const DiskLosses& losses);

}  // namespace ordeal::tools
