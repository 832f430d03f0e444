#pragma once
// How the cluster is set up, how many make a quorum, and the rules that broken variants leave out.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "protocols/common/owner.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::atomic_commit {

/// All true: the protocols.
struct Rules {
  // votes
  bool silence_is_no = true;    ///< a participant that does not answer has not voted yes
  bool no_is_kept = true;       ///< who says that it aborts never votes yes later
  bool state_is_synced = true;  ///< what a participant says of itself is on its disk
  // three-phase commit
  bool all_prepare_first = true;  ///< nobody commits while somebody else could abort by rule
  bool survivors_decide = true;   ///< who was down does not know what the others did meanwhile
  // quorum commit
  bool quorums_meet = true;       ///< a commit quorum and an abort quorum have a member in common
  bool side_is_kept = true;       ///< who is prepared to commit does not prepare to abort
  bool abort_is_prepared = true;  ///< an abort needs a quorum that is prepared for it
  // Paxos
  bool promise_is_kept = true;     ///< an acceptor accepts nothing below its promise
  bool ballot_is_unique = true;    ///< an acceptor promises each ballot once
  bool accepted_is_taken = true;   ///< a new leader goes on with what was accepted
  bool free_vote_is_no = true;     ///< a vote of which it hears nothing becomes a no
  bool acceptor_is_synced = true;  ///< what an acceptor says is on its disk
};

enum class Protocol : std::uint8_t {
  three_phase,   ///< participants tell each other how far they are, and trust in silence
  quorum,        ///< the same, and enough of them have to be as far
  consensus,     ///< the coordinator's decision is a value that acceptors choose
  paxos_commit,  ///< each participant's vote is one
};

struct Options {
  std::vector<sim::NodeId> nodes;      ///< each keeps keys
  std::vector<sim::NodeId> acceptors;  ///< the last of them
  Protocol protocol = Protocol::paxos_commit;
  /// What a commit quorum is: "majority", "one" or "all" participants.
  std::string commit_quorum = "majority";
  /// A machine that does not answer within this time counts as down. It must be longer than two
  /// round trips and two syncs.
  sim::Duration answer_timeout = std::chrono::milliseconds(50);
  /// The first participant in doubt takes over after this time without news, the second after twice
  /// this time, and so on. It must be longer than three times answer_timeout, in which the
  /// coordinator may still decide. A client's pauses between attempts follow from it, too.
  sim::Duration patience = std::chrono::milliseconds(200);
  Rules rules;

  sim::NodeId owner_of(const std::string& key) const { return owner_among(nodes, key); }
  bool uses_acceptors() const {
    return protocol == Protocol::consensus || protocol == Protocol::paxos_commit;
  }
  std::size_t acceptor_majority() const { return acceptors.size() / 2 + 1; }
  /// The number of a transaction's participants that must be prepared before any of them commits.
  std::size_t to_commit(std::size_t participants) const {
    if (protocol == Protocol::three_phase || commit_quorum == "one") return 1;
    return commit_quorum == "all" ? participants : participants / 2 + 1;
  }
  /// The same before any of them aborts: the smallest number that meets every commit quorum.
  std::size_t to_abort(std::size_t participants) const {
    const std::size_t meets = participants + 1 - to_commit(participants);
    return rules.quorums_meet || meets == 1 ? meets : meets - 1;
  }
};

}  // namespace ordeal::protocols::atomic_commit
