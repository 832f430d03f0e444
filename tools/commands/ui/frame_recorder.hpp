#pragma once
// Records a stretch of a run in the form that the playground animates.

#include <deque>
#include <map>
#include <tuple>
#include <variant>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

class FrameRecorder {
 public:
  /// `spec` must outlive this object. `origin` is the time zero of to_json().
  FrameRecorder(const protocols::ProtocolSpec& spec, sim::Time origin)
      : spec_(spec), origin_(origin) {}

  /// Watches the states of the nodes. Call it before the first event.
  void observe(sim::World& world);
  /// Records the nodes whose state() has changed, with the time `at`.
  void sample_states(sim::World& world, sim::Time at);
  /// Records the next event of the trace.
  void add(std::uint64_t index, const sim::TraceEvent& event);
  /// Records the `through` of the operation that `client` invokes at `at`. Call it before the
  /// invocation is added.
  void choose_server(sim::NodeId client, sim::Time at, const std::string& server);
  /// Returns the beginning of the stretch, which ends with the latest event.
  sim::Time begin() const { return begin_; }
  /// Moves begin() forward to `time`, which may be in the future.
  void forget_before(sim::Time time);

  /// Returns what is needed to draw any instant of the stretch. Times are in microseconds, rounded
  /// up. The last three lists also have a few items from before the stretch.
  /// - "changes": {at, node, key, value}, where the key is "status", "state", "role:COMPONENT" or
  ///   "rows:COMPONENT". Those before the stretch are reduced to the last for each node and key.
  /// - "messages": {decision, from, to, type, text, sent, ended, fate} for those in flight, except
  ///   TCP handshakes and acknowledgments. `fate` is "delivered", the reason for a drop, or empty.
  /// - "events": {at, node, text} for faults, roles and emitted events. `node` is empty if the
  ///   text names it.
  /// - "logs": {at, node, text} for the lines that programs have written, by node.
  /// - "operations": {client, process, operation, invoked, completed, ending, through, contacted}.
  ///   If a server was chosen, `contacted` has {at, node} for the first message to each node.
  Json to_json(sim::NodeNames names) const;

 private:
  using ChangedValue = std::variant<std::string, std::vector<protocols::StateRow>>;
  struct Change {
    sim::Time at;
    sim::NodeId node;
    std::string key;
    ChangedValue value;
  };
  struct Message {
    sim::TraceEvent sent;
    std::uint64_t number = 0;  // among those of its link and type
    std::optional<sim::Time> ended = {};
    std::string fate = {};
  };
  struct ClientOperation {
    sim::TraceEvent invoked;
    std::optional<sim::Time> completed = {};
    std::string ending = {};
    std::string through = {};
    std::map<sim::NodeId, sim::Time> first_sent = {};  // by receiver; only with `through`
  };

  void change(sim::Time at, sim::NodeId node, const std::string& key, ChangedValue value);
  void add_role(const sim::TraceEvent& event);
  void add_loss(const sim::TraceEvent& event);
  void add_message(std::uint64_t index, const sim::TraceEvent& event);
  void end_message(const sim::TraceEvent& event);
  void add_operation(const sim::TraceEvent& event);
  void add_contact(const sim::TraceEvent& send);
  void end_operation(const sim::TraceEvent& event);
  void abandon_operations(const sim::TraceEvent& crash);
  bool is_over(const Message& message) const;
  void trim_lists();

  std::int64_t frame_time(sim::Time time) const;
  Json change_json(const Change& change, sim::NodeNames names) const;
  std::vector<std::string> loss_lines(const sim::TraceEvent& first, sim::NodeNames names) const;
  Json events_json(sim::NodeNames names) const;
  Json message_json(const Message& message, sim::NodeNames names) const;
  Json operation_json(const ClientOperation& operation, sim::NodeNames names) const;

  const protocols::ProtocolSpec& spec_;
  const sim::Time origin_;
  sim::Time begin_{};
  std::map<std::pair<sim::NodeId, std::string>, Change> initial_;
  std::vector<Change> changes_;
  std::map<sim::NodeId, std::string> states_;
  std::map<std::tuple<sim::NodeId, sim::NodeId, std::uint64_t>, std::uint64_t> sent_;
  std::map<std::uint64_t, Message> messages_;  // by the index of the send
  std::deque<sim::TraceEvent> events_;         // has only the first loss of each power cut
  std::map<std::pair<sim::NodeId, sim::Time>, std::vector<sim::Payload>> losses_;
  std::deque<ClientOperation> operations_;
  std::map<std::pair<sim::NodeId, sim::Time>, std::string> chosen_servers_;
  std::map<sim::NodeId, std::deque<sim::TraceEvent>> logs_;
};

}  // namespace ordeal::tools
