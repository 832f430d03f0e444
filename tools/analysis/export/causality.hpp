#pragma once
// Computes the happened-before relation, Lamport timestamps and vector clocks for any trace.
//
// Sources: L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM
// 21(7), 1978; vector clocks by C. Fidge and F. Mattern (1988).
//
// Every simulated machine, including each client, is a process. The events of a process are totally
// ordered, and the sending of a message precedes its delivery. Actions of the fault plan and
// message drops belong to no process.

#include <cstdint>
#include <functional>
#include <span>
#include <unordered_map>
#include <vector>

#include "sim/trace/trace.hpp"

namespace ordeal::tools {

/// Maintains logical clocks incrementally, for a run whose trace is not stored. Keeps one vector
/// clock in memory for every message sent.
class LogicalClocks {
 public:
  /// The current clocks of a process, or the clocks attached to a message when it was sent.
  struct Timestamp {
    std::uint64_t lamport = 0;
    std::vector<std::uint32_t> clock;
  };

  explicit LogicalClocks(std::size_t processes);

  /// Processes the event with trace index `index`. The clocks tick only if `counts` is true.
  /// Returns the clocks of the event's process, valid until the next call, or null if the event
  /// belongs to no process.
  /// REQUIRES: events are passed in trace order.
  const Timestamp* pass(std::uint64_t index, const sim::TraceEvent& event, bool counts);

 private:
  std::vector<Timestamp> now_;                         // Indexed by process.
  std::unordered_map<std::uint64_t, Timestamp> sent_;  // Keyed by the send event's index.
};

/// Answers happened-before queries about a stored trace.
class Causality {
 public:
  /// Selects the events at which clocks tick. Other events still propagate clock values.
  using EventFilter = std::function<bool(const sim::TraceEvent&)>;

  /// Computes the clocks of all counted events in O(events * processes) time and memory.
  /// REQUIRES: `events` is the trace of a run with `processes` machines and outlives this object.
  Causality(const std::vector<sim::TraceEvent>& events, std::size_t processes,
            const EventFilter& counts);

  // Events are identified by their 1-based trace index. The queries below require events for which
  // `is_counted()` is true.
  bool is_counted(std::uint64_t event) const { return row_[event] != 0; }
  /// Returns the Lamport timestamp, which exceeds that of every event that happened before `event`.
  std::uint64_t lamport(std::uint64_t event) const { return lamport_[row_[event]]; }
  /// Returns the vector clock: for each process, the number of counted events that happened before
  /// `event` or are `event` itself.
  std::span<const std::uint32_t> clock(std::uint64_t event) const {
    return {&clocks_[row_[event] * processes_], processes_};
  }
  /// Returns true if `first` happened before `second`. This is a strict partial order.
  bool happened_before(std::uint64_t first, std::uint64_t second) const;
  /// Returns the indices of all counted events that happened before `event`, in ascending order.
  std::vector<std::uint64_t> history(std::uint64_t event) const;
  /// Returns a causal path from `first` to `second`, or an empty vector if there is none. Each step
  /// leads to the next event of the same process or from a send to its delivery. The path may
  /// include uncounted events.
  std::vector<std::uint64_t> causal_path(std::uint64_t first, std::uint64_t second) const;

 private:
  const std::vector<sim::TraceEvent>& events_;
  std::size_t processes_;
  std::vector<std::uint32_t> row_;  // Indexed by event; 0 if the event is not counted.
  std::vector<std::uint64_t> lamport_;
  std::vector<std::uint32_t> clocks_;
};

}  // namespace ordeal::tools
