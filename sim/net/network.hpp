#pragma once
// Simulates a network whose links can delay, drop, duplicate, reorder and corrupt messages, and can
// be throttled or cut. Each message is named by its link, its type and its sequence number for that
// link and type, e.g. `net/n1>n3/AppendEntries/17`. Every random choice about the message is a
// decision under that name: `/delay`, `/lost`, `/duplicated`, `/copy/delay`, `/reordered` and
// `/order`. An extra heartbeat therefore does not change the decisions for messages on other links
// or of other types.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/decision.hpp"
#include "sim/core/event_queue.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/payload.hpp"
#include "sim/net/gates.hpp"
#include "sim/net/link_rule.hpp"

namespace ordeal::sim {

class Kernel;

/// Specifies what happens to a message that is in flight when its link is cut.
enum class InFlightAtCut : std::uint8_t { lost, arrives };

/// The one-way latency between the machines of two zones, in both directions. The zones may be the
/// same. See Machine::zone.
struct ZoneLatency {
  std::string first;
  std::string second;
  Distribution latency;

  bool operator==(const ZoneLatency&) const = default;
};

/// The baseline behavior of all links, before any faults are injected.
struct NetworkOptions {
  Distribution latency =
      Distribution::uniform(std::chrono::microseconds(500), std::chrono::microseconds(1500));
  std::vector<ZoneLatency> zone_latencies;  ///< Each replaces `latency` for its pair of zones.
  Probability loss;
  Probability duplicate;
  Probability reorder;
  Distribution reorder_by = Distribution::uniform({}, std::chrono::milliseconds(10));
  bool fifo = false;  ///< If true, each link delivers messages in the order they were sent.
  InFlightAtCut in_flight = InFlightAtCut::lost;

  bool operator==(const NetworkOptions&) const = default;
};

/// Identifies the RPC that a request or reply belongs to. `id` is 0 for a one-way message.
struct CallTag {
  static constexpr std::uint64_t kReplyBit = std::uint64_t{1} << 63;
  /// The tag of a Segment, which goes to the node's Transport. No RPC has this tag.
  static constexpr std::uint64_t kSegment = 1;
  std::uint64_t id = 0;
  bool is_reply() const { return (id & kReplyBit) != 0; }
};

/// The reply to a call whose receiver is down and refuses calls (see Machine::refuses_calls).
struct ConnectionRefused {};
BOOST_DESCRIBE_STRUCT(ConnectionRefused, (), ())

/// The points at which message watchers are notified: a message is sent, is held at a gate, or is
/// delivered (before the receiving program sees it).
enum class MessagePhase : std::uint8_t { sent, held, delivered };

/// Carries the messages for nodes that run outside of the World; see sim/real/gateway.hpp.
class ExternalNetwork {
 public:
  /// Sends `message` and returns true, or returns false if the node `to` runs in this World.
  virtual bool send(NodeId from, NodeId to, const Payload& message, CallTag call) = 0;

 protected:
  ~ExternalNetwork() = default;
};

/// The network of one World. Protocol code uses it through Node::send() and Node::call().
class Network {
 public:
  Network(Kernel& kernel, const NetworkOptions& options) : kernel_(kernel), options_(options) {}

  /// Sends a message. Messages from a node to itself have no latency and are never lost by the
  /// network.
  void send(NodeId from, NodeId to, Payload&& message, CallTag call);

  /// Passes each message that no rule drops to `external` first.
  /// REQUIRES: `external` outlives all further calls of send().
  void use_external(ExternalNetwork& external) { external_ = &external; }
  /// Makes a message from outside arrive at `when`, or just after the previous one on its link.
  /// REQUIRES: `when` is not in the past.
  void inject(Time when, NodeId from, NodeId to, Payload&& message, CallTag call);

  /// Installs a rule and returns a handle for remove_rule(). Rules may overlap; each is removed
  /// only by its own handle.
  std::uint32_t add_rule(LinkRule rule);
  void remove_rule(std::uint32_t handle);
  /// Returns true if the rule is still in force and has dropped, delayed, duplicated or corrupted a
  /// message.
  bool rule_has_acted(std::uint32_t handle) const;

  /// Stops the random loss of NetworkOptions::loss for the rest of the run.
  void stop_loss() { has_loss_stopped_ = true; }

  /// Returns true if the link is currently cut. Intended for harnesses.
  bool is_cut(NodeId from, NodeId to) const;

  // Gates (see gates.hpp), for faults and harnesses
  /// Adds a gate that holds or drops the nth matching message from now on, or all of them if `nth`
  /// is 0. Returns a handle for open_gate(), which removes the gate and releases the messages it
  /// holds.
  std::uint32_t close_gate(MessagePattern pattern, GateAction act, std::uint64_t nth);
  void open_gate(std::uint32_t gate);
  /// See Gates::has_acted().
  bool gate_has_acted(std::uint32_t gate) const { return gates_ && gates_->has_acted(gate); }
  /// Returns the number of held messages that match.
  std::uint64_t held_count(const MessagePattern& pattern, HeldSelection which) const;
  /// Releases the nth matching message among those that can be released, or all of them if `nth` is
  /// 0. They arrive now, before any randomly ordered events due at the same time.
  void release_held(const MessagePattern& pattern, std::uint64_t nth);
  /// Drops the nth matching held message, or all of them if `nth` is 0.
  void drop_held(const MessagePattern& pattern, std::uint64_t nth);
  /// Returns a description of each held message, e.g. "Keep n1>n3", in arrival order.
  std::vector<std::string> held_texts() const;
  /// A callback for watch_messages(), invoked during the event that sends, holds or delivers a
  /// message. It must not modify the world.
  using MessageWatch =
      std::function<void(MessagePhase, std::string_view type, NodeId from, NodeId to)>;
  void watch_messages(MessageWatch watch) { watches_.push_back(std::move(watch)); }
  /// Declares that a fault will be triggered by a send. External programs, which run concurrently
  /// with the simulator, must then be stopped after each message they send.
  void interrupt_senders() { interrupts_senders_ = true; }
  bool interrupts_senders() const { return interrupts_senders_; }

  // Callbacks for message events (see network.cpp)
  void arrive(Event& event);
  /// Returns true if the message reaches its receiver. Otherwise consumes the message and returns
  /// false: a gate held or dropped it, the receiver is down, or the link is cut at the time of
  /// arrival.
  bool reaches_node(Event& event);
  std::uint64_t rank(const Event& event);

 private:
  struct Channel {  // State per link and message type.
    Name name;
    std::uint64_t sent = 0;
    const Distribution* latency = nullptr;
  };
  struct RuleEffects {           // The combined effect of the rules on one message.
    const char* lost = nullptr;  // The reason for the drop, or null.
    Duration held{};             // Reordering delay; not applied to a duplicate.
    Duration slowed{};           // Extra delay, also applied to a duplicate.
    bool is_duplicated = false;
  };
  struct ActiveRule {
    std::uint32_t handle;
    LinkRule rule;
    bool has_acted = false;
    // For throttling: when each sender's queue will be empty.
    std::map<NodeId, Time> busy_until = {};
  };
  struct Identity {  // The keys are already hashed.
    using is_avalanching = void;
    std::size_t operator()(std::uint64_t key) const { return key; }
  };

  Time fifo_arrival_time(NodeId from, NodeId to, Time when);
  Channel& channel(NodeId from, NodeId to, const PayloadType& type);
  bool stays_at_gate(Event& event);
  void arrive_now(const std::vector<Event>& events);
  std::string message_text(NodeId from, NodeId to, std::string_view type, std::uint64_t k) const;
  RuleEffects apply_rules(Name root, NodeId from, NodeId to, Payload& message, std::uint64_t k);
  void throttle(ActiveRule& active, NodeId from, const Payload& message, RuleEffects& effects);
  bool corrupt(const Corruption& corruption, const std::string& decision, Payload& message,
               RuleEffects& effects);
  void refuse(const Event& event);
  void deliver_at(Time when, NodeId from, NodeId to, std::uint64_t number, Payload&& message,
                  CallTag call, std::uint64_t cause);
  void drop(NodeId from, NodeId to, const Payload& message, std::uint64_t cause,
            std::string_view why);

  Kernel& kernel_;
  const NetworkOptions& options_;
  ExternalNetwork* external_ = nullptr;
  std::vector<ActiveRule> rules_;
  std::uint32_t last_handle_ = 0;
  boost::unordered_flat_map<std::uint64_t, Channel, Identity> channels_;  // Never iterated.
  // Latest delivery time per link, for FIFO. Never iterated.
  boost::unordered_flat_map<std::uint64_t, Time, Identity> latest_;
  std::unique_ptr<Gates> gates_;      // Null until the first close_gate().
  std::uint32_t released_count_ = 0;  // Number of messages released so far; orders their arrival.
  std::vector<MessageWatch> watches_;
  bool interrupts_senders_ = false;
  bool has_loss_stopped_ = false;
};

}  // namespace ordeal::sim
