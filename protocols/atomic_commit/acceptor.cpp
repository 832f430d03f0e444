#include "protocols/atomic_commit/acceptor.hpp"

#include <algorithm>

namespace ordeal::protocols::atomic_commit {

Acceptor::Acceptor(sim::Node& node, const Options& options)
    : node_(node), options_(options), file_(node, "acceptor") {
  file_.recover([this](Accepted word) { words_[word.transaction] = std::move(word); });
}

// Trap: leaders do not remember which ballots they began, and two may begin the same one. Each
// ballot is promised once, so at most one of them gets a majority.
Phase1b Acceptor::on(const Phase1a& request, sim::NodeId) {
  Accepted& word = words_[request.transaction];
  word.transaction = request.transaction;
  const bool is_ours = request.ballot == word.promised && !options_.rules.ballot_is_unique;
  if (request.ballot <= word.promised && !is_ours) return {false, word.promised, 0, {}};
  word.promised = request.ballot;
  Phase1b promise{true, word.promised, word.accepted, word.yes};  // as it is before the wait
  keep(word);
  return promise;
}

Phase2b Acceptor::on(const Phase2a& request, sim::NodeId) {
  Accepted& word = words_[request.transaction];
  word.transaction = request.transaction;
  if (request.ballot < word.promised && options_.rules.promise_is_kept) {
    return {request.transaction, false};
  }
  if (request.ballot > 0) word.yes.clear();  // a leader speaks for everybody
  word.promised = word.accepted = request.ballot;
  for (const sim::NodeId participant : request.yes) {
    const auto place = std::ranges::lower_bound(word.yes, participant);
    if (place == word.yes.end() || *place != participant) word.yes.insert(place, participant);
  }
  // The acceptor says nothing of ballot 0 before it has every vote, so one write does for all.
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

// Returns when the word is on the disk. Others may have changed or moved it by then.
void Acceptor::keep(const Accepted& word) {
  file_.append(word);
  if (options_.rules.acceptor_is_synced) file_.sync();
}

}  // namespace ordeal::protocols::atomic_commit
