#pragma once
// Defines a PBFT replica. A handler changes the state without blocking and queues its messages.
// It ends with flush(), which syncs the write-ahead log before it sends them.

#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "protocols/algorithms/pbft/adversary.hpp"
#include "protocols/lib/record_file.hpp"

namespace ordeal::protocols::pbft {

/// A change of a replica's durable state. Exactly one field is set.
struct Record {
  std::optional<Proposal> accepted = {};
  std::optional<Certificate> prepared = {};
  std::optional<StableCheckpoint> stable = {};
  std::optional<std::uint64_t> changing_to = {};
  std::optional<NewView> new_view = {};
  std::optional<std::uint64_t> own_timestamp = {};
};
BOOST_DESCRIBE_STRUCT(Record, (),
                      (accepted, prepared, stable, changing_to, new_view, own_timestamp))

class Replica final : public rsm::ReplicatedLog {
 public:
  using Handles = sim::Handles<Request, PrePrepare, Prepare, Commit, Checkpoint, ViewChange,
                               NewView, Status, Transfer>;

  /// The log entry of one sequence number.
  struct Slot {
    // Durable
    std::optional<Proposal> accepted;     ///< Always of the current view, and never replaced in it.
    std::optional<Certificate> prepared;  ///< Of the latest view in which the slot was prepared.
    // Volatile
    std::optional<Certificate> committed;
    std::optional<Snapshot> snapshot;  ///< This replica's checkpoint, until it is stable.
    std::vector<std::pair<Statement, std::vector<Signature>>> votes;  ///< Signers are distinct.
  };

  /// Recovers the log from the disk of `node`. REQUIRES: `machine` outlives this object.
  Replica(sim::Node& node, Options options, rsm::StateMachine& machine);
  void start() override;
  /// The primary acts as a client, and signs the request with its own key.
  rsm::Result<sim::Payload> propose(sim::Payload command) override;
  rsm::Status read_barrier() override;
  rsm::Leadership leadership() const override;

  template <class Message>
  void on(const Message& message, sim::NodeId from) {
    if constexpr (std::is_same_v<Message, Status>) {
      retransmit(message, from);
    } else {
      receive(message);
    }
    flush();
  }

  // For properties and diagrams
  sim::Node& node() const { return node_; }
  std::uint64_t executed() const { return executed_; }
  std::uint64_t stable() const { return stable_.snapshot.sequence; }
  const std::map<std::uint64_t, Slot>& log() const { return log_; }
  /// Returns the command of `request`, or null if it is empty or malformed.
  sim::Payload decode(const Request& request) const;
  /// Returns how long the oldest pending request has waited, or zero if there is none.
  sim::Duration longest_wait() const;

 private:
  struct Pending {
    Request request;
    sim::Duration since;  // When the client began to wait, on this replica's clock.
  };

  // A request that this replica has made as the primary.
  struct OwnRequest {
    Request request;
    sim::Duration since;
    std::optional<rsm::Result<sim::Payload>> result = {};
  };

  // service.cpp: the interface to the state machine
  std::shared_ptr<OwnRequest> submit(sim::Payload command);
  void finish_own_requests(std::uint64_t timestamp, const rsm::Result<sim::Payload>& result);
  void take_role(const char* role);

  // replica.cpp: the normal case
  void receive(const Request& request);
  void receive(const PrePrepare& message);
  void receive(const Prepare& message) { receive_vote(message.statement(), message.signature); }
  void receive(const Commit& message) { receive_vote(message.statement(), message.signature); }
  void receive(const Checkpoint& message) { receive_vote(message.statement(), message.signature); }
  bool is_authentic(const Request& request) const;
  void receive_vote(const Statement& statement, const Signature& signature);
  void count_vote(const Statement& statement, const Signature& signature);
  const std::vector<Signature>* quorum_for(const Statement& statement) const;
  const Request* next_request();
  void order_requests();
  void vote(const Slot& slot, const std::vector<sim::NodeId>& recipients);
  void advance(std::uint64_t sequence);
  void execute_committed();
  void execute(const Request& request);
  void reply_to(sim::NodeId client);

  // view_change.cpp
  void receive(const ViewChange& message);
  void receive(const NewView& message);
  bool is_valid(const ViewChange& message) const;
  void check_timeout();
  void change_view(std::uint64_t view);
  void count_view_changes();
  void apply_new_view(const NewView& message);
  void enter_view();

  // recovery.cpp: durable state, checkpoints and retransmission
  void run_timer();
  void persist(const Record& record);
  void apply(const Record& record);
  void apply_stable(const StableCheckpoint& checkpoint);
  void flush();
  void retransmit(const Status& peer, sim::NodeId to);
  void receive(const Transfer& message);
  bool is_signed(const Statement& statement, const Signature& signature) const;
  bool is_proven(const Statement& statement, const std::vector<Signature>& signatures) const;
  bool is_proven(const StableCheckpoint& checkpoint) const;

  bool is_primary() const { return options_.primary(view_) == node_.id(); }
  bool is_in_window(std::uint64_t sequence) const {
    return options_.is_in_window(sequence, stable());
  }
  sim::Duration now() const { return node_.clock().monotonic(); }
  void reject(const char* reason) { node_.emit(Rejected{reason}); }
  template <class Message>
  void send(const std::vector<sim::NodeId>& recipients, Message message) {
    const sim::Payload payload = sim::Payload::of(std::move(message));
    for (const sim::NodeId to : recipients) outbox_.push_back({to, payload});
  }

  sim::Node& node_;
  const Options options_;
  rsm::StateMachine& machine_;
  std::vector<sim::NodeId> peers_;
  const PrivateKey key_{node_};
  Adversary adversary_;
  RecordFile<Record> file_{node_, "log"};
  std::vector<Outgoing> outbox_;

  // Durable
  std::uint64_t view_ = 0;
  bool is_active_ = true;  // False from the ViewChange for `view_` until its NewView.
  std::optional<NewView> new_view_;
  StableCheckpoint stable_;
  std::map<std::uint64_t, Slot> log_;  // Holds only sequence numbers between the watermarks.
  std::uint64_t last_accepted_ = 0;    // The highest sequence number accepted in `view_`.
  std::uint64_t own_timestamp_ = 0;    // The timestamp of the latest OwnRequest.

  // Volatile
  std::uint64_t executed_ = 0;                      // Never below stable().
  std::map<sim::NodeId, LastReply> replies_;        // by client
  std::map<sim::NodeId, Pending> pending_;          // The latest request of each waiting client.
  std::map<sim::NodeId, ViewChange> view_changes_;  // The latest valid one of each replica.
  sim::Duration timer_started_{};
  int failed_views_ = 0;  // The view changes since a request was last executed.
  sim::Duration executed_at_{};
  std::optional<sim::NodeId>
      last_proposer_;       // Proposed the last executed request; reset by take_role().
  bool is_leader_ = false;  // The primary of an active view.
  // The unfinished requests, by timestamp, which is also their order in the log. Empty unless
  // `is_leader_`.
  std::map<std::uint64_t, std::shared_ptr<OwnRequest>> own_requests_;
  std::uint64_t own_ordered_ = 0;  // The latest of these timestamps that has a sequence number.
  sim::Condition own_finished_{node_};
  sim::Attachment attachment_{node_, *this};
};

}  // namespace ordeal::protocols::pbft
