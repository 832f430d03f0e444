#include "tools/analysis/html/explanation.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "tools/analysis/html/explanation_candidates.hpp"
#include "tools/core/run/failure_sections.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kSequenceRowsMax = 22;  // These fit below the heading in 800 pixels.
constexpr std::size_t kSequenceLanesMax = 9;
constexpr std::size_t kSnapshotLinesMax = 12;

// Returns the most important rows that fit. The two rows of an interval have the same rank and are
// adjacent, so both are kept or neither. Inserts their lanes into `lanes`.
std::vector<RowCandidate> rows_that_fit(std::vector<RowCandidate> all,
                                        std::set<sim::NodeId>& lanes) {
  std::ranges::stable_sort(all, {}, &RowCandidate::rank);
  std::vector<RowCandidate> kept;
  for (std::size_t first = 0, next = 0; first < all.size(); first = next) {
    const std::size_t interval = all[first].row.interval;
    next = first + 1;
    if (interval != 0 && next < all.size() && all[next].row.interval == interval) ++next;
    std::set<sim::NodeId> needed = lanes;
    for (std::size_t i = first; i < next; ++i) needed.insert({all[i].row.from, all[i].row.to});
    if (all[first].row.interval_lanes.size() == 1) needed.insert(all[first].row.interval_lanes[0]);
    needed.erase(sim::kNoNode);
    const bool fits =
        kept.size() + next - first <= kSequenceRowsMax && needed.size() <= kSequenceLanesMax;
    if (all[first].needs_lane && needed != lanes) continue;
    if (!fits || all[first].rank > kRowRankMax) continue;
    lanes = std::move(needed);
    for (std::size_t i = first; i < next; ++i) kept.push_back(std::move(all[i]));
  }
  return kept;
}

// Keeps the sentences of the rows that become steps, and clears the others. Faults, operations and
// roles come first; state changes and messages complete a short list.
// REQUIRES: `rows` is sorted by rank.
void choose_steps(std::vector<RowCandidate>& rows) {
  using enum SequenceRow::Kind;
  constexpr std::size_t kStepsMax = 6, kStepsMin = 3;
  std::set<const RowCandidate*> steps;
  const auto choose = [&](std::size_t most, std::size_t total, auto is_wanted) {
    for (const RowCandidate& each : rows) {
      if (most == 0 || steps.size() >= total) return;
      if (!each.sentence.empty() && is_wanted(each.row) && steps.insert(&each).second) --most;
    }
  };
  choose(kStepsMax, kStepsMax, [](const SequenceRow& row) {
    return row.kind == violation || row.kind == fault || row.kind == operation || row.kind == role;
  });
  choose(1, kStepsMax, [](const SequenceRow& row) { return row.is_lost; });
  // The operations of a checker's witness are an explanation by themselves.
  if (std::ranges::none_of(rows, [](const RowCandidate& each) { return each.row.is_culprit; })) {
    choose(kStepsMax, kStepsMax, [](const SequenceRow& row) { return row.kind == state; });
  }
  choose(kStepsMin, kStepsMin, [](const SequenceRow&) { return true; });
  for (RowCandidate& each : rows) {
    if (!steps.contains(&each)) each.sentence.clear();
  }
}

// Puts the clients first, as the interactive diagram does.
void set_lanes(const std::set<sim::NodeId>& lanes, const std::vector<std::string>& names,
               std::size_t nodes, Explanation& out) {
  out.lanes.assign(lanes.begin(), lanes.end());
  std::stable_partition(out.lanes.begin(), out.lanes.end(),
                        [&](sim::NodeId lane) { return lane.value >= nodes; });
  for (const sim::NodeId lane : out.lanes) out.lane_names.push_back(names[lane.value]);
}

// A witness speaks for itself, and the protocol's diagnostics describe the end of the run, so they
// are shown only for a lack of progress.
std::vector<protocols::Diagnostic> failure_diagnostics(const FailedRun& run) {
  const RunResult& result = run.result;
  if (result.has_crashed() && !result.failure->stack.empty())
    return {{"Stack", result.failure->stack}};
  const CheckResult* check = result.leading_check();
  if (check == nullptr || check->report) return {};
  const bool is_liveness =
      check->outage ||
      (check->property && check->property->kind == protocols::PropertyKind::eventually);
  std::vector<protocols::Diagnostic> shown = reported_sections(result);
  std::erase_if(shown, [&](const protocols::Diagnostic& each) {
    if (shows_failure(each) || each.kind == SectionKind::log) return false;
    return !is_liveness || run.scenario.server_traits().has_transport_events;
  });
  std::stable_partition(shown.begin(), shown.end(), shows_failure);
  shown.resize(std::min<std::size_t>(shown.size(), 2));
  return shown;
}

}  // namespace

Explanation last_messages(const SpaceTime& space_time, const std::vector<std::string>& names,
                          std::size_t nodes) {
  constexpr std::size_t kMessagesMax = 7;
  Explanation out;
  std::set<sim::NodeId> lanes;
  for (const auto& [ended, from, to, type, is_lost] : space_time.last_arrows(kMessagesMax)) {
    out.rows.push_back({SequenceRow::Kind::message, ended, from, to, type, is_lost});
    lanes.insert({from, to});
  }
  if (out.rows.empty()) return out;
  const sim::TraceEvent& focus = *space_time.focus_event();
  out.rows.push_back(
      {SequenceRow::Kind::state, focus.time, focus.node, sim::kNoNode, "point of interest"});
  std::ranges::stable_sort(out.rows, {}, &SequenceRow::time);
  if (focus.node != sim::kNoNode) lanes.insert(focus.node);
  set_lanes(lanes, names, nodes, out);
  return out;
}

bool is_explainable(const FailedRun& run) {
  const bool has_failed = run.result.verdict == RunVerdict::violation || run.result.has_crashed();
  return has_failed && !run.space_time.events().empty();
}

Explanation explanation_of(const FailedRun& run) {
  RowCandidates candidates = row_candidates(run);
  std::set<sim::NodeId> lanes;
  std::vector<RowCandidate> rows = rows_that_fit(std::move(candidates.rows), lanes);
  choose_steps(rows);
  std::ranges::stable_sort(rows, {}, [](const RowCandidate& each) {
    return std::tuple(each.row.time, each.position, each.row.kind);
  });

  Explanation out;
  out.title = run.record.title;
  out.diagnostics = failure_diagnostics(run);
  out.lacks_tshark = run.space_time.packets().lacks_tshark();
  out.cycle = std::move(candidates.cycle);
  out.messages_omitted = candidates.messages;
  out.faults_omitted = candidates.faults;
  for (RowCandidate& each : rows) {
    if (!each.sentence.empty()) {
      out.steps.push_back(std::move(each.sentence));
      each.row.step = out.steps.size();
    }
    if (each.row.to != sim::kNoNode && out.messages_omitted > 0) --out.messages_omitted;
    out.faults_omitted -= each.row.kind == SequenceRow::Kind::fault && each.row.interval != 0;
    out.rows.push_back(std::move(each.row));
  }
  set_lanes(lanes, run.result.node_names, run.scenario.nodes.size(), out);
  for (const sim::NodeId lane : out.lanes) {
    NodeSnapshot& snapshot = candidates.snapshots[lane];
    if (!snapshot.role.empty() || !snapshot.lines.empty()) out.snapshots.push_back(snapshot);
  }
  for (NodeSnapshot& snapshot : out.snapshots) {
    const std::size_t most = std::max<std::size_t>(1, kSnapshotLinesMax / out.snapshots.size());
    const auto is_empty = [](const StateLine& line) {
      return line.settled.empty() && line.unsettled.empty();
    };
    if (!std::ranges::all_of(snapshot.lines, is_empty)) std::erase_if(snapshot.lines, is_empty);
    snapshot.lines.resize(std::min(snapshot.lines.size(), most));
    std::ranges::sort(snapshot.lines, {}, &StateLine::name);
  }
  return out;
}

}  // namespace ordeal::tools
