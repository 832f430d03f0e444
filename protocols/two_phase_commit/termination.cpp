// Implements distributed deadlock detection and the termination protocol, by which a participant
// learns an outcome that it missed (Bernstein, Hadzilacos and Goodman 1987, sections 3.11 and 7.4).
#include <algorithm>
#include <utility>

#include "protocols/two_phase_commit/site.hpp"

namespace ordeal::protocols::two_phase_commit {

// Termination protocol

void Site::watch_for_ever() {
  while (true) {
    node_.sleep(options_.inquiry_interval);
    for (auto& [transaction, branch] : branches_) {
      const sim::Duration silent = node_.clock().monotonic() - branch.heard;
      if (branch.is_asking || silent < options_.inquiry_interval) continue;
      branch.is_asking = true;
      node_.spawn("inquiry", [this, asked = transaction] {
        inquire(asked);
        if (Branch* mine = find(asked)) mine->is_asking = false;
      });
    }
  }
}

// Asks the coordinator for the outcome. If there is no reply, a participant that has not voted
// aborts unilaterally; one that voted yes must stay in doubt.
void Site::inquire(const TransactionId& transaction) {
  const auto answer =
      node_.call(transaction.coordinator, Inquire{transaction}, options_.answer_timeout);
  Branch* branch = find(transaction);
  if (branch == nullptr) return;
  if (answer && answer->fate == Fate::undecided) {
    branch->heard = node_.clock().monotonic();
  } else if (answer) {
    conclude(transaction, answer->fate == Fate::committed, By::asked);
  } else if (!branch->is_prepared || !options_.rules.yes_is_kept) {
    conclude(transaction, false, By::alone);
  } else if (options_.asks_peers) {
    ask_peers(transaction);
  }
}

// Runs the cooperative termination protocol: another writer may know the outcome, or may not have
// voted yet and can therefore abort.
void Site::ask_peers(const TransactionId& transaction) {
  std::vector<sim::NodeId> peers = branches_.at(transaction).writers;
  std::erase(peers, node_.id());
  const auto round = ask_all(node_, peers, Inquire{transaction}, options_.answer_timeout);
  round->wait_for_all();
  // Pitfall: the outcome may have arrived during the wait. The coordinator may then have forgotten
  // the commit, so a late reply of `aborted` must be ignored.
  if (find(transaction) == nullptr) return;
  for (const auto& answer : round->answers()) {
    if (answer.reply.fate == Fate::undecided) continue;
    return conclude(transaction, answer.reply.fate == Fate::committed, By::peer);
  }
  // Pitfall: every peer that replied is also in doubt, but aborting is unsafe. The coordinator may
  // have logged a commit, and a silent peer may have received it.
  if (!options_.rules.peers_must_know && !round->answers().empty()) {
    conclude(transaction, false, By::guess);
  }
}

// Answers an inquiry. The coordinator's reply is authoritative; a participant reports only its
// local state.
Known Site::on(const Inquire& inquire, sim::NodeId) {
  const TransactionId& transaction = inquire.transaction;
  return {transaction.coordinator == node_.id() ? known_as_coordinator(transaction)
                                                : known_as_participant(transaction)};
}

Fate Site::known_as_coordinator(const TransactionId& transaction) const {
  if (active_.contains(transaction)) return Fate::undecided;
  if (decided_.contains(transaction)) return Fate::committed;
  return options_.rules.unknown_was_aborted ? Fate::aborted : Fate::committed;
}

// Answers a peer's inquiry. If this writer has not voted, it aborts its branch so that it can never
// vote yes, and reports `aborted`.
Fate Site::known_as_participant(const TransactionId& transaction) {
  const Branch* branch = find(transaction);
  if (branch != nullptr && branch->is_prepared) return Fate::undecided;
  const auto outcome = outcomes_.find(transaction);
  if (outcome != outcomes_.end()) return outcome->second ? Fate::committed : Fate::aborted;
  conclude(transaction, false, By::alone);
  return Fate::aborted;
}

Forced Site::on(const Force& force, sim::NodeId) {
  for (const TransactionId& transaction : in_doubt()) {
    conclude(transaction, force.commit, By::command);
  }
  wal_.sync();
  return {};
}

// Deadlock detection

Waits Site::on(const WhoWaits&, sim::NodeId) { return {locks_.edges()}; }

// Periodically builds the global wait-for graph and aborts each local waiter that is the youngest
// in a cycle. Every transaction in a cycle waits at some node, so that node finds the victim. Edges
// collected at different times may show a phantom deadlock, which only causes an unnecessary abort.
void Site::break_circles_for_ever() {
  std::vector<sim::NodeId> others = options_.participants;
  std::erase(others, node_.id());
  while (true) {
    node_.sleep(options_.deadlock_interval);
    if (locks_.edges().empty()) continue;
    const auto round = ask_all(node_, others, WhoWaits{node_.id()}, options_.answer_timeout);
    round->wait_for_all();
    const Edges mine = locks_.edges();
    Edges all = mine;
    for (const auto& answer : round->answers()) {
      all.insert(all.end(), answer.reply.edges.begin(), answer.reply.edges.end());
    }
    for (const auto& [waiter, holder] : mine) {
      if (find(waiter) == nullptr || !is_youngest_in_a_circle(all, waiter)) continue;
      node_.note(Victim{waiter});
      conclude(waiter, false, By::alone);
    }
  }
}

}  // namespace ordeal::protocols::two_phase_commit
