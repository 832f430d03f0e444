#include "tools/analysis/export/causality.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

// Returns true if the event belongs to the process `event.node`.
bool is_of_process(const sim::TraceEvent& event) {
  return event.node != sim::kNoNode && event.kind != sim::EventKind::drop;
}

void learn(LogicalClocks::Timestamp& mine, const LogicalClocks::Timestamp& other) {
  mine.lamport = std::max(mine.lamport, other.lamport);
  for (std::size_t i = 0; i < mine.clock.size(); ++i) {
    mine.clock[i] = std::max(mine.clock[i], other.clock[i]);
  }
}

}  // namespace

LogicalClocks::LogicalClocks(std::size_t processes)
    : now_(processes, {0, std::vector<std::uint32_t>(processes, 0)}) {}

const LogicalClocks::Timestamp* LogicalClocks::pass(std::uint64_t index,
                                                    const sim::TraceEvent& event, bool counts) {
  if (!is_of_process(event)) return nullptr;
  Timestamp& mine = now_[event.node.value];
  if (event.kind == sim::EventKind::deliver) {
    const auto message = sent_.find(event.cause);
    if (message != sent_.end()) learn(mine, message->second);
  }
  if (counts) {
    ++mine.lamport;
    ++mine.clock[event.node.value];
  }
  if (event.kind == sim::EventKind::send) sent_.emplace(index, mine);
  return &mine;
}

Causality::Causality(const std::vector<sim::TraceEvent>& events, std::size_t processes,
                     const EventFilter& counts)
    : events_(events),
      processes_(processes),
      row_(events.size() + 1, 0),
      lamport_(1, 0),
      clocks_(processes, 0) {
  LogicalClocks running(processes);
  for (std::uint64_t index = 1; index <= events.size(); ++index) {
    const sim::TraceEvent& event = events[index - 1];
    const bool is_counted = is_of_process(event) && counts(event);
    const LogicalClocks::Timestamp* known = running.pass(index, event, is_counted);
    if (!is_counted) continue;
    row_[index] = static_cast<std::uint32_t>(lamport_.size());
    lamport_.push_back(known->lamport);
    clocks_.insert(clocks_.end(), known->clock.begin(), known->clock.end());
  }
}

bool Causality::happened_before(std::uint64_t first, std::uint64_t second) const {
  const std::uint32_t process = events_[first - 1].node.value;
  return first != second && clock(first)[process] <= clock(second)[process];
}

std::vector<std::uint64_t> Causality::history(std::uint64_t event) const {
  std::vector<std::uint64_t> before;
  for (std::uint64_t other = 1; other < event; ++other) {
    if (is_counted(other) && happened_before(other, event)) before.push_back(other);
  }
  return before;
}

std::vector<std::uint64_t> Causality::causal_path(std::uint64_t first, std::uint64_t second) const {
  // Scan forward from `first`. from[i] is the predecessor of event i on the path, or 0 if i is
  // unreachable. A reached event of the same process is preferred over the send of a message.
  std::vector<std::uint64_t> from(second + 1, 0);
  std::vector<std::uint64_t> last(processes_, 0);  // Latest reached event of each process.
  from[first] = first;
  last[events_[first - 1].node.value] = first;
  for (std::uint64_t index = first + 1; index <= second; ++index) {
    const sim::TraceEvent& event = events_[index - 1];
    if (!is_of_process(event)) continue;
    const bool is_delivery = event.kind == sim::EventKind::deliver && event.cause != 0;
    std::uint64_t& before = last[event.node.value];
    from[index] = before != 0 ? before : is_delivery && from[event.cause] != 0 ? event.cause : 0;
    if (from[index] != 0) before = index;
  }
  std::vector<std::uint64_t> steps;
  if (from[second] == 0) return steps;
  for (std::uint64_t at = second; at != first; at = from[at]) steps.push_back(at);
  steps.push_back(first);
  std::reverse(steps.begin(), steps.end());
  return steps;
}

}  // namespace ordeal::tools
