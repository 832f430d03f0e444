#include "protocols/algorithms/atomic_commit/acceptor.hpp"

#include <algorithm>

namespace ordeal::protocols::atomic_commit {

Acceptor::Acceptor(sim::Node& node, const Options& options)
    : node_(node), options_(options), file_(node, "acceptor") {
  file_.recover([this](AcceptorState state) { states_[state.transaction] = std::move(state); });
}

// Pitfall: leaders do not persist their ballots, and two leaders may pick the same one. An acceptor
// promises each ballot only once, so at most one of them gets a majority.
Phase1b Acceptor::on(const Phase1a& request, sim::NodeId) {
  AcceptorState& state = states_[request.transaction];
  state.transaction = request.transaction;
  const bool is_ours = request.ballot == state.promised && !options_.rules.ballot_is_unique;
  if (request.ballot <= state.promised && !is_ours) return {false, state.promised, 0, {}};
  state.promised = request.ballot;
  Phase1b promise{true, state.promised, state.accepted, state.yes};  // copy before persist() blocks
  persist(state);
  return promise;
}

Phase2b Acceptor::on(const Phase2a& request, sim::NodeId) {
  AcceptorState& state = states_[request.transaction];
  state.transaction = request.transaction;
  if (request.ballot < state.promised && options_.rules.promise_is_kept) {
    return {request.transaction, false};
  }
  if (request.ballot > 0) state.yes.clear();  // a leader proposes all votes at once
  state.promised = state.accepted = request.ballot;
  for (const sim::NodeId participant : request.yes) {
    const auto position = std::ranges::lower_bound(state.yes, participant);
    if (position == state.yes.end() || *position != participant)
      state.yes.insert(position, participant);
  }
  // In ballot 0, wait until every vote has arrived, so that one disk write covers all of them.
  const bool lacks_votes = request.ballot == 0 && state.yes.size() < request.participants.size();
  if (lacks_votes) return {request.transaction, false};
  persist(state);
  if (request.ballot == 0) {
    node_.send(request.transaction.coordinator, Phase2b{request.transaction, true});
    for (const sim::NodeId participant : request.participants) {
      node_.send(participant, Phase2b{request.transaction, true});
    }
  }
  return {request.transaction, true};
}

// Writes `state` and blocks until it is durable. Other fibers may change or move `state` meanwhile.
void Acceptor::persist(const AcceptorState& state) {
  file_.append(state);
  if (options_.rules.acceptor_is_synced) file_.sync();
}

}  // namespace ordeal::protocols::atomic_commit
