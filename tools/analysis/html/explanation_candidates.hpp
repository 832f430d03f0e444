#pragma once
// Finds the events of a failed run that may explain it, and ranks them. explanation.cpp keeps as
// many as fit on a screen.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/analysis/html/event_labels.hpp"
#include "tools/analysis/html/explanation.hpp"

namespace ordeal::tools {

/// A row of a higher rank is never shown.
inline constexpr std::size_t kRowRankMax = 13;

/// A row that the diagram may show.
struct RowCandidate {
  SequenceRow row;
  std::size_t position = 0;   ///< Index into `SpaceTime::events()`; orders rows of equal time.
  std::size_t rank = 0;       ///< Lower ranks are more important.
  std::string sentence = {};  ///< The text if the row becomes a step; empty if it cannot.
  bool needs_lane = false;    ///< It is shown only if a more important row is on its lane.
};

struct RowCandidates {
  std::vector<RowCandidate> rows;
  std::map<sim::NodeId, NodeSnapshot>
      snapshots;  ///< Lines are ordered by last change, newest first.
  std::vector<CycleMember> cycle;
  std::size_t messages = 0;  ///< Number of messages delivered or lost up to the failure.
  std::size_t faults = 0;    ///< Number of faults up to the failure.
};

/// The part of a run that concerns its failure.
struct EventScope {
  EventLabels labels;
  sim::Time begin;               ///< The time of the first cause.
  sim::Time witness_begin = {};  ///< The first invocation of the witness; zero without one.
  /// The victims of faults, the nodes that the title names, and the parties of shown operations.
  std::set<sim::NodeId> involved = {};
};

/// The ranks of arrivals and emitted events.
struct EventRanks {
  /// Ranks the event at `position`, unless it has a better rank.
  void add(std::size_t position, std::size_t rank) {
    if (rank > kRowRankMax) return;
    std::size_t& known = by_position.try_emplace(position, rank).first->second;
    known = std::min(known, rank);
  }
  /// Ranks a chain of deliveries, latest first, from `rank` on.
  void add_chain(const FailedRun& run, const EventScope& scope,
                 const std::vector<std::size_t>& chain, std::size_t rank);

  std::map<std::size_t, std::size_t> by_position;
};

/// Adds the changes of leadership and state and the snapshots to `out`, and ranks the messages that
/// caused the changes. REQUIRES: `is_explainable(run)`.
void add_node_rows(const FailedRun& run, const EventScope& scope, RowCandidates& out,
                   EventRanks& ranks);

/// Ranks lost and late messages, the values of the witness, rare events and log lines.
/// REQUIRES: `is_explainable(run)`.
EventRanks notable_events(const FailedRun& run, const EventScope& scope);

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
