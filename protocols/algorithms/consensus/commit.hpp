#pragma once
// Implements two-phase commit over consensus groups. Coordinator and participants are replicated,
// so a transaction blocks only while one of its groups has no majority. Sources: J. Gray and
// L. Lamport, "Consensus on Transaction Commit", 2006; J. Corbett et al., "Spanner", 2012, section
// 4.2.1. Locks, data and the prepare request belong to the system that uses this file:
//
//   struct Shard {                                     // the state machine of each group
//     using Commands = sim::Handles<Lock, commit::Decide, commit::Finish>;
//     Locked apply(const Lock&);                       // calls Record::prepare() if it votes yes
//     commit::Decision apply(const commit::Decide&);   // returns Record::decide()
//     commit::Finished apply(const commit::Finish&);   // if Record::finish(): write and unlock
//     const commit::Record& transactions() const;      // a member of `state`
//   };
//
// Each server has a commit::Committer<Shard> beside its replica. The handler of the client's
// request calls Committer::commit(), and the task of Replica::on_leadership() calls
// resolve_in_doubt(). The coordinator's group is usually a participant too, and is prepared and
// notified like the others.
//
// Not implemented: garbage collection of decisions.

#include <algorithm>
#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "protocols/algorithms/consensus/group.hpp"

/// Two-phase commit over consensus groups.
namespace ordeal::protocols::commit {

/// The position of a group in the list that all Committers of a system share.
using GroupIndex = std::size_t;
/// A prepare or commit timestamp, in a unit that the system chooses; 0 if it has none.
using Timestamp = std::int64_t;

/// Identifies one attempt at a transaction. All requests for it must name the same coordinator and
/// participants. After an abort, the client needs a new id.
struct TransactionId {
  std::uint64_t session = 0;  ///< Unique per client.
  std::uint64_t number = 0;   ///< Increases with each attempt of the session.
  auto operator<=>(const TransactionId&) const = default;
};
BOOST_DESCRIBE_STRUCT(TransactionId, (), (session, number))

struct Decision {
  bool committed = false;
  Timestamp timestamp = 0;  ///< The commit timestamp; 0 after an abort.
  bool operator==(const Decision&) const = default;
};
BOOST_DESCRIBE_STRUCT(Decision, (), (committed, timestamp))

/// A command of the coordinator's group that proposes a decision. The reply is the one that won.
struct Decide {
  using Reply = Decision;
  TransactionId transaction;
  Decision decision;
};
BOOST_DESCRIBE_STRUCT(Decide, (), (transaction, decision))

struct Finished {};
BOOST_DESCRIBE_STRUCT(Finished, (), ())

/// Phase 2: a request and command that makes a participant carry out the decision.
struct Finish {
  using Reply = Finished;
  TransactionId transaction;
  Decision decision;
};
BOOST_DESCRIBE_STRUCT(Finish, (), (transaction, decision))

/// Asks the coordinator's group for the decision. Aborts a transaction that has no decision and
/// that the group's leader is not coordinating.
struct Inquire {
  using Reply = Decision;
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Inquire, (), (transaction))

/// The replicated state of one group, as coordinator and as participant.
struct Record {
  /// Records that this group votes yes. Returns false if the transaction is already decided: the
  /// request is then a delayed copy, and must take no locks.
  bool prepare(const TransactionId& transaction, GroupIndex coordinator) {
    if (decisions.contains(transaction)) return false;
    in_doubt.emplace(transaction, coordinator);
    return true;
  }
  /// Records the proposed decision unless there is one, and returns the recorded one.
  Decision decide(const Decide& proposal) {
    return decisions.emplace(proposal.transaction, proposal.decision).first->second;
  }
  /// Records the decision. Returns true if the transaction was in doubt until now.
  bool finish(const Finish& request) {
    decisions.emplace(request.transaction, request.decision);
    return in_doubt.erase(request.transaction) != 0;
  }
  std::optional<Decision> decision(const TransactionId& transaction) const {
    const auto found = decisions.find(transaction);
    return found == decisions.end() ? std::nullopt : std::optional(found->second);
  }

  std::map<TransactionId, Decision> decisions;   ///< An entry never changes.
  std::map<TransactionId, GroupIndex> in_doubt;  ///< Prepared and not finished; the coordinator.
};
BOOST_DESCRIBE_STRUCT(Record, (), (decisions, in_doubt))

/// The configuration of a Committer. Each hook is optional and may block.
struct Options {
  /// For a request to another group, with its retries. A missing vote aborts the transaction.
  sim::Duration request_timeout = std::chrono::milliseconds(500);
  /// A participant inquires after it has been in doubt for between one and two of these periods.
  sim::Duration in_doubt_timeout = std::chrono::milliseconds(300);
  /// Runs after all participants have voted yes, and returns the decision to propose. Its argument
  /// is a commit at the greatest prepare timestamp.
  std::function<Decision(const TransactionId&, Decision)> before_deciding = {};
  /// Runs each time before a server reveals a recorded decision to a client or participant, also
  /// on a later leader. Spanner's commit wait belongs here.
  std::function<void(const TransactionId&, const Decision&)> before_announcing = {};
  /// Runs on a participant's leader after its Finish command has been applied, possibly more than
  /// once and even if it never prepared. Locks that only the leader keeps are released here.
  std::function<void(const TransactionId&, const Decision&)> after_finishing = {};
};

/// The result of Committer::commit().
template <class Vote>
struct Outcome {
  Decision decision;
  /// The votes that this call received. Some or all are missing if another call decided first.
  std::map<GroupIndex, Vote> votes;
};

/// Adds the messages and failpoints of this file to `spec`. The coordinator reaches
/// `votes_collected` before it proposes a decision, and `decision_logged` before it announces one.
inline void add_to_spec(ProtocolSpec& spec) {
  spec.vocabulary.add_messages(messages_of<Finish, Inquire>());
  spec.vocabulary.failpoints.insert(spec.vocabulary.failpoints.end(),
                                    {"votes_collected", "decision_logged"});
}

/// One server's part in two-phase commit. It serves Inquire and Finish.
template <class Machine>
class Committer {
 public:
  /// `groups` lists every group that can coordinate or participate, including that of `replica`.
  /// REQUIRES: `replica` has not been started, and will have epochs (Replica::on_leadership()).
  Committer(rsm::Replica<Machine>& replica, const std::vector<consensus::Group>& groups,
            Options options)
      : replica_(replica), node_(replica.node()), options_(std::move(options)), ended_(node_) {
    for (const consensus::Group& group : groups) clients_.push_back(group.client(node_));
    replica.template serve<Inquire>([this](const Inquire& request, const rsm::Caller&) {
      wait_for_coordinator(request.transaction);
      return decide(replica_.epoch(), request.transaction, {});
    });
    replica.template serve<Finish>(
        [this](const Finish& request, const rsm::Caller&) { return finish(request); });
  }
  Committer(const Committer&) = delete;
  Committer& operator=(const Committer&) = delete;

  /// Coordinates a transaction as the leader of `epoch`: sends each participant its request in
  /// `prepares`, replicates the decision, and begins to notify the participants. Blocks until the
  /// decision may be announced, and returns it; or returns `not_leader` or `unknown`. It may be
  /// called again for the same transaction on any server, and then returns the same decision.
  /// REQUIRES: M is idempotent. M::Reply has `bool yes`, and may have a `Timestamp timestamp`.
  template <sim::RpcRequest M>
  rsm::Result<Outcome<typename M::Reply>> commit(rsm::Epoch epoch, TransactionId transaction,
                                                 const std::map<GroupIndex, M>& prepares) {
    wait_for_coordinator(transaction);
    if (!replica_.leads(epoch)) return rsm::Status::not_leader;
    coordinating_.insert(transaction);
    std::map<GroupIndex, typename M::Reply> votes;
    Decision proposal;
    if (!record().decision(transaction)) {
      votes = call_all(prepares);
      node_.reached("votes_collected");
      if (votes.size() == prepares.size()) proposal = tally(transaction, votes);
    }
    const rsm::Result<Decision> decision = decide(epoch, transaction, proposal);
    coordinating_.erase(transaction);
    ended_.notify_all();
    if (!decision) return rsm::Status::unknown;  // Participants may have prepared.
    for (const auto& prepare : prepares) {
      node_.spawn("notify",
                  [this, group = prepare.first, request = Finish{transaction, *decision}] {
                    client(group).call(request, options_.request_timeout);
                  });
    }
    return Outcome<typename M::Reply>{*decision, std::move(votes)};
  }

  /// Finishes the transactions that are in doubt in this group by asking their coordinators: at
  /// once for those of earlier leaders, and otherwise after a timeout. Blocks until `epoch` ends.
  void resolve_in_doubt(rsm::Epoch epoch) {
    std::map<TransactionId, GroupIndex> overdue = record().in_doubt;
    while (replica_.leads(epoch)) {
      for (const auto& entry : overdue) {
        if (!record().in_doubt.contains(entry.first)) continue;
        node_.spawn("resolve", [this, entry] { resolve(entry.first, entry.second); });
      }
      replica_.changed().wait([&] { return !replica_.leads(epoch) || !record().in_doubt.empty(); });
      overdue = record().in_doubt;
      node_.sleep(options_.in_doubt_timeout);
    }
  }

  /// Sends each group its request, in parallel. Blocks until all have replied or timed out, and
  /// returns the replies.
  template <sim::RpcRequest M>
  std::map<GroupIndex, typename M::Reply> call_all(const std::map<GroupIndex, M>& requests) {
    std::map<GroupIndex, typename M::Reply> replies;
    std::size_t pending = requests.size();
    for (const auto& request : requests) {
      node_.spawn("call_group", [&, entry = &request] {
        auto reply = client(entry->first).call(entry->second, options_.request_timeout);
        if (reply) replies.emplace(entry->first, std::move(*reply));
        if (--pending == 0) ended_.notify_all();
      });
    }
    ended_.wait([&] { return pending == 0; });
    return replies;
  }

  /// Returns this server's client of a group, which remembers the group's leader.
  rsm::ServiceClient& client(GroupIndex group) { return clients_.at(group); }

 private:
  const Record& record() const { return replica_.machine().transactions(); }

  void wait_for_coordinator(const TransactionId& transaction) {
    ended_.wait([&] { return !coordinating_.contains(transaction); });
  }

  template <class Vote>
  Decision tally(const TransactionId& transaction, const std::map<GroupIndex, Vote>& votes) {
    Decision decision{.committed = true};
    for (const auto& [group, vote] : votes) {
      if (!vote.yes) return {};
      if constexpr (requires { vote.timestamp; })
        decision.timestamp = std::max(decision.timestamp, vote.timestamp);
    }
    return options_.before_deciding ? options_.before_deciding(transaction, decision) : decision;
  }

  // Returns the recorded decision, which is `proposal` if there was none. An abort is replicated
  // too: otherwise a delayed copy of the client's request could still commit the transaction.
  rsm::Result<Decision> decide(rsm::Epoch epoch, TransactionId transaction, Decision proposal) {
    std::optional<Decision> decision = record().decision(transaction);
    if (!decision) {
      const rsm::Result<Decision> winner = replica_.propose(epoch, Decide{transaction, proposal});
      if (!winner) return winner;
      decision = *winner;
      node_.reached("decision_logged");
    }
    if (options_.before_announcing) options_.before_announcing(transaction, *decision);
    return *decision;
  }

  void resolve(TransactionId transaction, GroupIndex coordinator) {
    const auto decision = client(coordinator).call(Inquire{transaction}, options_.request_timeout);
    if (decision && record().in_doubt.contains(transaction)) finish({transaction, *decision});
  }

  rsm::Result<Finished> finish(const Finish& request) {
    const rsm::Result<Finished> result = replica_.propose(replica_.epoch(), request);
    if (result && options_.after_finishing)
      options_.after_finishing(request.transaction, request.decision);
    return result;
  }

  rsm::Replica<Machine>& replica_;
  sim::Node& node_;
  const Options options_;
  std::vector<rsm::ServiceClient> clients_;  // by GroupIndex
  std::set<TransactionId> coordinating_;     // transactions with a running commit()
  sim::Condition ended_;                     // notified when a commit() or call_all() ends
};

}  // namespace ordeal::protocols::commit
