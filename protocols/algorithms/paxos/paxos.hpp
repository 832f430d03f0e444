#pragma once
// Implements Multi-Paxos: servers choose one command for each instance and apply the commands in
// order. Source: L. Lamport, "Paxos Made Simple" (2001). Quorums follow H. Howard, D. Malkhi, A.
// Spiegelman, "Flexible Paxos" (2016): phase 1 quorums must intersect phase 2 quorums, but quorums
// of the same phase need not intersect.
//
// Fault model: servers may crash, losing unsynced writes, as long as a quorum for each phase is up.
// Messages may be lost, delayed, duplicated or reordered. Clock errors and pauses are tolerated
// unless leases are enabled (see lease.hpp).
//
// Not implemented: membership changes, log compaction and batching of commands.
//
//   acceptor.cpp  phases 1b and 2b
//   proposer.cpp  phases 1a and 2a
//   leader.cpp    leader election and heartbeats
//   learner.cpp   applying chosen commands in order
//   service.cpp   proposals and reads for the state machine
//   lease.cpp     master lease, for reads without a quorum
//
// A single instance is the Synod algorithm of the paper's section 2. With `proposers: any`,
// every server that a client contacts runs both phases, which leads to dueling proposers.
//
// Other fibers run whenever a fiber blocks. After every wait, code must check that its ballot is
// still current.

#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/algorithms/paxos/acceptor.hpp"
#include "protocols/algorithms/paxos/learner.hpp"
#include "protocols/algorithms/paxos/lease.hpp"
#include "protocols/algorithms/paxos/messages.hpp"
#include "protocols/algorithms/paxos/rules.hpp"
#include "protocols/lib/replicated_log.hpp"
#include "protocols/lib/round.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::paxos {

/// The configuration of a Paxos server.
struct Options {
  std::vector<sim::NodeId> servers;
  /// The quorum sizes for phase 1 and phase 2. Their sum must exceed the number of servers, so that
  /// the two quorums intersect.
  std::size_t prepare_quorum = 0;
  std::size_t accept_quorum = 0;
  bool any_node_proposes = false;  ///< if false, other servers redirect clients to the leader
  /// A server starts phase 1 if it hears from no leader for this long. Should be well above
  /// `heartbeat` plus one round trip.
  sim::Distribution leader_timeout =
      sim::Distribution::uniform(std::chrono::milliseconds(250), std::chrono::milliseconds(500));
  sim::Duration heartbeat = std::chrono::milliseconds(100);     ///< heartbeat interval
  sim::Duration round_timeout = std::chrono::milliseconds(50);  ///< retry a request after this
  sim::Duration response_timeout{};  ///< client's timeout for one server, before it tries another
  /// The random backoff of a preempted proposer before it retries.
  sim::Distribution backoff =
      sim::Distribution::uniform(sim::Duration::zero(), std::chrono::milliseconds(50));
  sim::Duration lease{};  ///< lease duration; zero disables leases
  Rules rules;
};

/// Every server is always an acceptor and a learner. A `proposer` is also running phase 1, and a
/// `leader` has completed it.
enum class Role : std::uint8_t { acceptor, proposer, leader };

/// One Paxos server, which combines the acceptor, proposer and learner roles.
class Paxos final : public rsm::ReplicatedLog {
 public:
  using Handles = sim::Handles<Prepare, Accept, Learn>;

  Paxos(sim::Node& node, const Options& options, rsm::StateMachine& machine);
  void start() override;
  /// If any server may propose, a command may be chosen more than once.
  rsm::Result<sim::Payload> propose(sim::Payload command) override;
  rsm::Status read_barrier() override;
  rsm::Leadership leadership() const override {
    return {role_ == Role::leader ? ballot_.number : highest_number_, leader_,
            role_ == Role::leader};
  }

  Promise on(const Prepare& request, sim::NodeId from);
  Accepted on(const Accept& request, sim::NodeId from);
  Learned on(const Learn& request, sim::NodeId from);

  // Accessors for properties and diagrams
  const Acceptor& acceptor() const { return acceptor_; }
  const Learner& learner() const { return learner_; }

 private:
  // Phases 1 and 2 (proposer.cpp)
  void prepare();
  bool has_promise_quorum(const Ballot& ballot, const Round<Prepare>& promises);
  std::vector<Decree> decrees_to_finish(Instance first, const Round<Prepare>& promises);
  void choose(const Ballot& ballot, const std::vector<Decree>& decrees);
  bool is_accepted(const Ballot& ballot, const std::vector<Decree>& decrees);

  // Leader election (leader.cpp)
  bool leads(const Ballot& ballot) const { return role_ == Role::leader && ballot_ == ballot; }
  bool prepares(const Ballot& ballot) const { return role_ == Role::proposer && ballot_ == ballot; }
  void become_acceptor();
  void become_proposer();
  void become_leader(const std::vector<Decree>& unfinished);
  void observe_ballot(const Ballot& ballot);
  void on_proposer_contact(sim::NodeId proposer);
  void send_chosen_loop(sim::NodeId server, const Ballot& ballot);
  void restart_leader_timer();
  void wait_for_leader(sim::Duration span);
  void on_leader_timeout();

  // Proposals and reads (service.cpp)
  template <class Attempt>
  rsm::Status as_leader(const Attempt& attempt);

  sim::Node& node_;
  const Options options_;
  rsm::StateMachine& machine_;
  std::vector<sim::NodeId> others_;

  Acceptor acceptor_;  // the only state that survives a crash
  Learner learner_;
  Lease lease_;

  Role role_ = Role::acceptor;
  Ballot ballot_;                      // our ballot, as proposer or leader
  std::uint64_t highest_number_ = 0;   // highest ballot number seen
  std::optional<sim::NodeId> leader_;  // the presumed leader
  sim::Duration last_contact_{};       // last message from a leader or proposer
  sim::Duration leader_timeout_{};

  // Leader state
  Instance next_instance_ = 1;  // first instance not yet proposed
  // Earlier leaders cannot have had a value chosen beyond this instance.
  Instance unfinished_through_ = 0;

  sim::Condition progress_;  // signaled when commands are applied or the role changes
  sim::Attachment attachment_{node_, *this};
};

}  // namespace ordeal::protocols::paxos
