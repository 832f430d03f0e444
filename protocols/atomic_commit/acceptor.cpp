#include "protocols/atomic_commit/acceptor.hpp"

#include <algorithm>

namespace ordeal::protocols::atomic_commit {

Acceptor::Acceptor(sim::Node& node, const Options& options)
    : node_(node), options_(options), file_(node, "acceptor") {
  file_.recover([this](Accepted word) { words_[word.transaction] = std::move(word); });
}

// Pitfall: leaders do not persist their ballots, and two leaders may pick the same one. An acceptor
// promises each ballot only once, so at most one of them gets a majority.
Phase1b Acceptor::on(const Phase1a& request, sim::NodeId) {
  Accepted& word = words_[request.transaction];
  word.transaction = request.transaction;
  const bool is_ours = request.ballot == word.promised && !options_.rules.ballot_is_unique;
  if (request.ballot <= word.promised && !is_ours) return {false, word.promised, 0, {}};
  word.promised = request.ballot;
  Phase1b promise{true, word.promised, word.accepted, word.yes};  // copy before keep() blocks
  keep(word);
  return promise;
}

Phase2b Acceptor::on(const Phase2a& request, sim::NodeId) {
  Accepted& word = words_[request.transaction];
  word.transaction = request.transaction;
  if (request.ballot < word.promised && options_.rules.promise_is_kept) {
    return {request.transaction, false};
  }
  if (request.ballot > 0) word.yes.clear();  // a leader proposes all votes at once
  word.promised = word.accepted = request.ballot;
  for (const sim::NodeId participant : request.yes) {
    const auto place = std::ranges::lower_bound(word.yes, participant);
    if (place == word.yes.end() || *place != participant) word.yes.insert(place, participant);
  }
  // In ballot 0, wait until every vote has arrived, so that one disk write covers all of them.
  const bool lacks_votes = request.ballot == 0 && word.yes.size() < request.participants.size();
  if (lacks_votes) return {request.transaction, false};
  keep(word);
  if (request.ballot == 0) {
    node_.send(request.transaction.coordinator, Phase2b{request.transaction, true});
    for (const sim::NodeId participant : request.participants) {
      node_.send(participant, Phase2b{request.transaction, true});
    }
  }
  return {request.transaction, true};
}

// Writes `word` and blocks until it is durable. Other fibers may change or move `word` meanwhile.
void Acceptor::keep(const Accepted& word) {
  file_.append(word);
  if (options_.rules.acceptor_is_synced) file_.sync();
}

}  // namespace ordeal::protocols::atomic_commit
