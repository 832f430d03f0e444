#pragma once
// Collects the data for the space-time diagram of a run: lanes, messages, roles and faults. The
// JavaScript in script/ draws the diagram and makes it interactive.
// Source: L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978,
// figure 1.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/analysis/html/packet_labels.hpp"
#include "tools/core/run/node_states.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// The focus point of a diagram: the instant at which it opens, usually that of the failure.
struct FocusPoint {
  sim::Time time;
  std::uint64_t event = 0;          ///< Trace index; 0 means the last event up to `time`.
  sim::NodeId node = sim::kNoNode;  ///< Node of the event; `kNoNode` means any node.
};

/// One row of a node's state; see `protocols::StateRow`. Cells are separated by spaces.
struct StateLine {
  std::string name, settled, unsettled;
  bool operator==(const StateLine&) const = default;
};

/// Consumes the events of one run in order and keeps those around the focus point. A long run is
/// cut to 50,000 events, of which at most 40,000 precede the focus point.
class SpaceTime {
 public:
  /// If `is_sparse`, events that are not drawn and bare TCP acknowledgments are neither kept nor
  /// counted. They are most of the events of unmodified servers.
  explicit SpaceTime(const FocusPoint& focus, bool is_sparse = false)
      : focus_(focus), is_sparse_(is_sparse) {}

  /// Adds the next event of the trace.
  void add(std::uint64_t index, const sim::TraceEvent& event);
  /// Records the state of a node or component as of the event `index`.
  void add_state(std::uint64_t index, const sim::Node& node,
                 const std::vector<protocols::StateRow>& rows);
  /// Records the reading and drift of the node's clock, which apply from `now` on.
  void add_clock(sim::Time now, const sim::Node& node);
  /// Records that the event `index` belongs to the cut named `cut`. See `protocols::CutCallback`.
  void add_cut(std::uint64_t index, const std::string& cut, const std::string& cut_label);
  /// Labels the packets, after the last event has been added.
  void decode_packets() { packets_.decode(); }
  const PacketLabels& packets() const { return packets_; }
  /// A message shown in the static diagram.
  struct Arrow {
    sim::Time ended;
    sim::NodeId from, to;
    std::string type;
    bool is_lost;
  };
  /// Returns up to `most` messages that precede the focus point, ordered by end time. They are the
  /// last messages on its causal chain, together with other messages between the nodes on that
  /// chain, up to half of `most`. If there are no such messages, returns the first messages kept.
  std::vector<Arrow> last_arrows(std::size_t most) const;
  /// Returns the event at the focus point, or null if there are no events.
  const sim::TraceEvent* focus_event() const;
  /// Return the number of events kept and the total number of events.
  std::uint64_t kept() const { return events_.size(); }
  std::uint64_t all() const { return all_; }

  struct Kept {
    std::uint64_t index;
    sim::TraceEvent event;
  };
  /// The state of a node from the event `index` on.
  struct State {
    std::uint64_t index;
    std::vector<StateLine> lines;
  };
  const std::deque<Kept>& events() const { return events_; }
  /// Returns the successive states of each node, indexed by node.
  const std::vector<std::deque<State>>& states() const { return states_; }
  /// Returns the position in `events()` of the event with this trace index, if it is kept.
  std::optional<std::size_t> position_of(std::uint64_t index) const;

  /// Returns the data as JSON with '<' escaped, so that it can be embedded in a script element.
  /// REQUIRES: `result` belongs to the run whose events were added.
  std::string data(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                   const RunResult& result) const;

 private:
  /// The role and status of a node just before the first kept event.
  struct Before {
    ByComponent roles;
    std::string up;  ///< "down", "paused", or empty.
  };

  struct ClockReading {
    sim::NodeId node;
    sim::Time at;
    sim::Duration shown;
    std::int64_t drift_ppm;  // -1,000,000 for a frozen clock.
  };
  struct CutPart {
    std::uint64_t index;
    std::string cut;
    std::string cut_label;
  };

  bool is_full() const;
  std::size_t focus_event_index() const;
  std::optional<Arrow> arrow_to(std::size_t position) const;
  void drop_oldest();

  FocusPoint focus_;
  bool is_sparse_;
  // If sparse: for each trace index, the event itself or, if it was skipped, its nearest other
  // cause.
  std::vector<std::uint64_t> stand_ins_ = {0};
  std::deque<Kept> events_;
  PacketLabels packets_;
  std::uint64_t all_ = 0;
  bool is_over_ = false;        // The focus point has passed.
  std::vector<Before> before_;  // Indexed by node.
  // Indexed by node: the last state before the first kept event, and all later states.
  std::vector<std::deque<State>> states_;
  // By node and component.
  std::map<sim::NodeId, std::map<std::string, std::vector<StateLine>>> latest_states_;
  std::vector<ClockReading> clocks_;  // In time order.
  std::deque<CutPart> cuts_;          // In event order.
};

}  // namespace ordeal::tools
