#pragma once
// Implements gates, which hold or drop messages at the receiving end of a link, selected by message
// type and link. A harness uses them to force delivery orders that random delays would rarely
// produce. A held message is still in flight: when released, it can be lost to a cut link or a
// crashed receiver like any other. It keeps its name (e.g. `net/n1>n3/Prepare/2`), and its cause
// remains the send event.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/described.hpp"
#include "sim/core/event_queue.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::sim {

/// Returns the sender of a message event. The words of such an event hold the payload, the sender
/// and the call tag.
NodeId sender_of(const Event& event);

/// Selects messages by type, sender and receiver. Never matches a message from a node to itself.
struct MessagePattern {
  std::string type;          ///< E.g. "Prepare"; empty matches any type.
  std::vector<NodeId> from;  ///< Empty matches any sender.
  std::vector<NodeId> to;    ///< Empty matches any receiver.

  bool matches(std::string_view message, NodeId sender, NodeId receiver) const;
};

/// The action that a gate applies to an arriving message.
enum class GateAction : std::uint8_t { pass, hold, drop };

/// Selects all held messages, or only those that could be released now. On a FIFO link, only the
/// oldest held message can be released.
enum class HeldSelection : std::uint8_t { all, releasable };

/// The gates of one network and the message events held at them, which this class owns.
class Gates {
 public:
  /// If `fifo` is true, a held message also blocks later messages on its link, and only the oldest
  /// can be released.
  explicit Gates(bool fifo) : fifo_(fifo) {}
  Gates(const Gates&) = delete;
  Gates& operator=(const Gates&) = delete;
  ~Gates();

  /// Adds a gate that applies `act` to the nth matching message from now on, or to all of them if
  /// `nth` is 0. Returns a handle for open(). Each gate counts its matches independently; if
  /// several gates apply to a message, the newest wins.
  std::uint32_t close(MessagePattern pattern, GateAction act, std::uint64_t nth);
  /// Removes the gate and returns the messages that this releases, in arrival order.
  std::vector<Event> open(std::uint32_t gate);

  /// Returns true if the gate is still closed and has selected a message to hold or drop.
  bool has_acted(std::uint32_t gate) const;

  /// Counts an arriving message at every matching gate and returns the action to apply to it.
  GateAction action_for(std::string_view type, NodeId from, NodeId to);
  /// Takes ownership of the event for which action_for() has just returned GateAction::hold.
  void hold(const Event& event) { held_.push_back({event, matched_gate_}); }

  /// Returns the number of held messages that match.
  std::uint64_t held_count(const MessagePattern& pattern, HeldSelection which) const;
  /// Removes and returns the nth matching held message, or all of them if `nth` is 0.
  std::vector<Event> take(const MessagePattern& pattern, HeldSelection which, std::uint64_t nth);
  /// Removes and returns the messages that were blocked only by earlier messages that are now gone.
  std::vector<Event> take_unblocked();
  /// Returns a description of each held message, e.g. "Keep n1>n3", in arrival order.
  std::vector<std::string> held_texts(NodeNames names) const;

 private:
  struct Gate {
    std::uint32_t handle;
    MessagePattern pattern;
    GateAction act;
    std::uint64_t nth;
    std::uint64_t seen = 0;
    bool has_acted = false;
  };
  struct Held {
    Event event;
    std::uint32_t gate;  // 0 if only blocked by earlier messages.
  };
  bool is_releasable(std::size_t index) const;
  bool is_selected(std::size_t index, const MessagePattern& pattern, HeldSelection which) const;
  template <class Chosen>
  std::vector<Event> take_where(const Chosen& chosen);

  bool fifo_;
  std::uint32_t last_handle_ = 0;
  std::uint32_t matched_gate_ = 0;
  std::vector<Gate> gates_;
  std::vector<Held> held_;  // In arrival order.
};

}  // namespace ordeal::sim
