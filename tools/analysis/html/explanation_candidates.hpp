#pragma once
// Finds the events of a failed run that may explain it, and ranks them. explanation.cpp keeps as
// many as fit on a screen.

#include <map>
#include <string>
#include <vector>

#include "tools/analysis/html/explanation.hpp"

namespace ordeal::tools {

/// A row that the diagram may show.
struct RowCandidate {
  SequenceRow row;
  std::size_t position = 0;   ///< Index into `SpaceTime::events()`; orders rows of equal time.
  std::size_t rank = 0;       ///< Lower ranks are more important.
  std::string sentence = {};  ///< The text if the row becomes a step; empty if it cannot.
};

struct RowCandidates {
  std::vector<RowCandidate> rows;
  std::map<sim::NodeId, NodeSnapshot>
      snapshots;  ///< Lines are ordered by last change, newest first.
  std::vector<CycleMember> cycle;
  std::size_t messages = 0;  ///< Number of messages delivered or lost up to the failure.
};

/// Returns the candidates, in no particular order.
/// REQUIRES: `is_explainable(run)`.
RowCandidates row_candidates(const FailedRun& run);

/// Returns the rows for the clocks that are wrong from the start and for the operator's commands,
/// with ranks from `rank` on. REQUIRES: `is_explainable(run)`.
std::vector<RowCandidate> clock_and_command_rows(const FailedRun& run, std::size_t rank);

/// Returns the rows for the last changes that power cuts undid, except those that are known not to
/// matter. REQUIRES: `is_explainable(run)`.
std::vector<RowCandidate> disk_loss_rows(const FailedRun& run, std::size_t rank);

}  // namespace ordeal::tools
