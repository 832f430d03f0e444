#pragma once
// Implements Viewstamped Replication: the primary of a view orders operations, and the replicas
// take turns as the primary. Source: B. Liskov and J. Cowling, "Viewstamped Replication Revisited",
// 2012. Two errors of that paper are corrected: in recovery (E. Michael et al., "Recovering Shared
// Objects Without Stable Storage", 2017) and in state transfer (J. Vanlightly, "VR Revisited: State
// Transfer"). Unlike in the paper, one backup cannot end a view; see view_change.cpp.
//
// Fault model: messages may be lost, delayed, duplicated or reordered, and clocks may be wrong.
// With the log on disk, any number of replicas may crash. With the log in memory, as in the paper,
// the group may stop forever once fewer than a majority have their logs. No disk may be wiped.
//
// Not implemented: reconfiguration (section 7), witnesses and leases (6.1 and 6.3), the transfer of
// partial logs and checkpoints (5.1 and 5.3), and compaction of the file on disk.
//
//   normal.cpp       normal operation, reads and checkpoints
//   view_change.cpp  timeouts and view changes
//   recovery.cpp     restarts, recovery and state transfer
//   storage.cpp      the log and the view number
//
// The paper's client table is the session table of rsm::Replica.

#include <map>
#include <set>

#include "protocols/algorithms/viewstamped/storage.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::viewstamped {

class Replica final : public rsm::ReplicatedLog {
 public:
  using Handles =
      sim::Handles<Prepare, StartViewChange, DoViewChange, StartView, Recovery, GetState, NewState>;

  Replica(sim::Node& node, const Options& options, rsm::StateMachine& machine)
      : node_(node), options_(options), machine_(machine) {}
  void start() override;
  rsm::Result<sim::Payload> propose(sim::Payload command) override;
  rsm::Status read_barrier() override;
  rsm::Leadership leadership() const override;

  PrepareOk on(const Prepare& request, sim::NodeId from);
  void on(const StartViewChange& message, sim::NodeId from);
  void on(const DoViewChange& message, sim::NodeId from);
  void on(const StartView& message, sim::NodeId from);
  RecoveryResponse on(const Recovery& request, sim::NodeId from);
  void on(const GetState& request, sim::NodeId from);
  void on(const NewState& message, sim::NodeId from);

  // Accessors for properties and diagrams
  const Log& log() const { return storage_.log(); }
  OpNumber commit() const { return commit_; }
  bool is_recovering() const { return status_ == Status::recovering; }

 private:
  enum class Status : std::uint8_t { normal, view_change, recovering };
  // The primary's knowledge of one replica, which may be itself.
  struct Progress {
    OpNumber op = 0;          // Acknowledged in this view.
    std::uint64_t round = 0;  // The value of `round_` when its last acknowledged Prepare was sent.
  };

  View view() const { return storage_.view(); }
  sim::NodeId primary() const { return options_.servers[(view() - 1) % options_.servers.size()]; }
  bool leads(View of) const {
    return status_ == Status::normal && view() == of && primary() == node_.id();
  }
  void broadcast(const auto& message) {
    for (const sim::NodeId other : others_) node_.send(other, message);
  }

  // normal.cpp
  void become_primary();
  void replicate_loop(sim::NodeId backup, View of);
  void sync_loop(View of);
  std::uint64_t begin_round();
  std::uint64_t reached_by_quorum(std::uint64_t Progress::*field) const;
  void append(std::span<const sim::Payload> commands);
  void execute_through(OpNumber op);
  void take_checkpoint();

  // view_change.cpp
  void tick();
  void reset_timeout();
  void enter_view(View next);
  void start_view_change(View next);
  void send_log();
  void become_normal();

  // recovery.cpp
  bool try_to_recover();
  void request_state();
  void accept_log(View of, const Log& offered, LogSource source);
  void install(Log next, LogSource source);
  void restore_checkpoint();

  sim::Node& node_;
  const Options options_;
  rsm::StateMachine& machine_;
  std::vector<sim::NodeId> others_;
  Storage storage_{node_, options_, machine_};

  // Volatile state
  Status status_ = Status::recovering;  // If normal, the normal view is the current one.
  OpNumber commit_ = 0;  // The last executed operation; from the checkpoint to the end of the log.
  sim::Duration timeout_{};       // Drawn for each view.
  sim::Duration deadline_{};      // On the monotonic clock.
  std::set<sim::NodeId> votes_;   // The replicas that have asked for the next view.
  bool is_log_promised_ = false;  // DoViewChange was sent, and the view has not started yet.
  std::map<sim::NodeId, DoViewChange> offers_;  // For the current view.

  std::pair<OpNumber, std::string> latest_checkpoint_;  // The log begins at the one before.

  // State of the primary
  sim::Duration keep_log_until_{};  // After a state transfer.
  std::map<sim::NodeId, Progress> progress_;
  OpNumber initial_op_ = 0;          // Earlier views have committed nothing beyond it.
  std::uint64_t round_ = 0;          // Counts the attempts to confirm the view.
  std::uint64_t timeout_round_ = 0;  // A quorum must confirm this round by the deadline.
  std::map<OpNumber, rsm::Result<sim::Payload>*> proposals_;  // Owned by waiting fibers.
  sim::Condition has_work_{node_};      // Signaled for a new operation, round or view.
  sim::Condition acknowledged_{node_};  // Signaled for an acknowledgment or a new view.

  sim::Attachment attachment_{node_, *this};
};

}  // namespace ordeal::protocols::viewstamped
