#pragma once
// Runs seeds that share a trunk from a snapshot of it, each in a fork of this process. See
// docs/design/snapshots.md.

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Holds at most one snapshot. Its processes end with this object, or with this process.
class BranchRunner {
 public:
  /// Called in the fork, with the result of its run.
  using Summarize = std::function<RunRecord(RunResult& result)>;

  /// If `measures_coverage` is set, each record lists the functions of the servers that no earlier
  /// one has listed.
  explicit BranchRunner(bool measures_coverage = false);
  ~BranchRunner();

  /// Returns the record of the run, which is the same as without a snapshot unless that is
  /// imperfect. Returns nothing if the run cannot start from a snapshot; see obstacle().
  std::optional<RunRecord> run(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                               const RunOptions& options, const Summarize& summarize);
  /// Returns why the last snapshot could not be taken or restored, or an empty string.
  const std::string& obstacle() const { return obstacle_; }
  /// Takes no more snapshots.
  void disable();

 private:
  class SavedTrunk;
  std::unique_ptr<SavedTrunk> trunk_;
  std::string trunk_text_;  // Identifies the last trunk, even if it has no snapshot.
  std::string obstacle_;
  const bool measures_coverage_;
  bool is_disabled_ = false;
};

}  // namespace ordeal::tools
