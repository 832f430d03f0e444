// Implements distributed deadlock detection and the termination protocol, by which a participant
// learns an outcome that it missed (Bernstein, Hadzilacos and Goodman 1987, sections 3.11 and 7.4).
#include <algorithm>

#include "protocols/algorithms/two_phase_commit/site.hpp"

namespace ordeal::protocols::two_phase_commit {

// Termination protocol

void Site::inquiry_loop() {
  while (true) {
    node_.sleep(options_.inquiry_interval);
    for (auto& [transaction, branch] : branches_) {
      const sim::Duration silent = node_.clock().monotonic() - branch.last_contact;
      if (branch.is_inquiring || silent < options_.inquiry_interval) continue;
      branch.is_inquiring = true;
      node_.spawn("inquiry", [this, inquiry = transaction] {
        inquire(inquiry);
        if (Branch* mine = find(inquiry)) mine->is_inquiring = false;
      });
    }
  }
}

// Asks the coordinator for the outcome. If there is no reply, a participant that has not voted
// aborts unilaterally; one that voted yes must stay in doubt.
void Site::inquire(const TransactionId& transaction) {
  const auto response =
      node_.call(transaction.coordinator, Inquire{transaction}, options_.rpc_timeout);
  Branch* branch = find(transaction);
  if (branch == nullptr) return;
  if (response && response->outcome == TransactionOutcome::undecided) {
    branch->last_contact = node_.clock().monotonic();
  } else if (response) {
    resolve(transaction, response->outcome == TransactionOutcome::committed,
            OutcomeSource::inquiry);
  } else if (!branch->is_prepared || !options_.rules.no_unilateral_abort) {
    resolve(transaction, false, OutcomeSource::unilateral);
  } else if (options_.uses_cooperative_termination) {
    inquire_of_peers(transaction);
  }
}

// Runs the cooperative termination protocol: another writer may know the outcome, or may not have
// voted yet and can therefore abort.
void Site::inquire_of_peers(const TransactionId& transaction) {
  std::vector<sim::NodeId> peers = branches_.at(transaction).writers;
  std::erase(peers, node_.id());
  const auto round = call_all(node_, peers, Inquire{transaction}, options_.rpc_timeout);
  round->wait_for_all();
  // Pitfall: the outcome may have arrived during the wait. The coordinator may then have forgotten
  // the commit, so a late reply of `aborted` must be ignored.
  if (find(transaction) == nullptr) return;
  for (const auto& response : round->responses()) {
    if (response.reply.outcome == TransactionOutcome::undecided) continue;
    return resolve(transaction, response.reply.outcome == TransactionOutcome::committed,
                   OutcomeSource::peer);
  }
  // Pitfall: every peer that replied is also in doubt, but aborting is unsafe. The coordinator may
  // have logged a commit, and a silent peer may have received it.
  if (!options_.rules.blocks_if_peers_in_doubt && !round->responses().empty()) {
    resolve(transaction, false, OutcomeSource::guess);
  }
}

// Answers an inquiry. The coordinator's reply is authoritative; a participant reports only its
// local state.
Known Site::on(const Inquire& inquire, sim::NodeId) {
  const TransactionId& transaction = inquire.transaction;
  return {transaction.coordinator == node_.id() ? outcome_as_coordinator(transaction)
                                                : outcome_as_participant(transaction)};
}

TransactionOutcome Site::outcome_as_coordinator(const TransactionId& transaction) const {
  if (active_.contains(transaction)) return TransactionOutcome::undecided;
  if (decided_.contains(transaction)) return TransactionOutcome::committed;
  return options_.rules.presumes_abort ? TransactionOutcome::aborted
                                       : TransactionOutcome::committed;
}

// Answers a peer's inquiry. If this writer has not voted, it aborts its branch so that it can never
// vote yes, and reports `aborted`.
TransactionOutcome Site::outcome_as_participant(const TransactionId& transaction) {
  const Branch* branch = find(transaction);
  if (branch != nullptr && branch->is_prepared) return TransactionOutcome::undecided;
  const auto outcome = outcomes_.find(transaction);
  if (outcome != outcomes_.end())
    return outcome->second ? TransactionOutcome::committed : TransactionOutcome::aborted;
  resolve(transaction, false, OutcomeSource::unilateral);
  return TransactionOutcome::aborted;
}

Forced Site::on(const Force& force, sim::NodeId) {
  for (const TransactionId& transaction : in_doubt()) {
    resolve(transaction, force.commit, OutcomeSource::heuristic);
  }
  wal_.sync();
  return {};
}

// Deadlock detection

Waits Site::on(const WhoWaits&, sim::NodeId) { return {locks_.edges()}; }

// Periodically builds the global wait-for graph and aborts each local waiter that is the youngest
// in a cycle. Every transaction in a cycle waits at some node, so that node finds the victim. Edges
// collected at different times may show a phantom deadlock, which only causes an unnecessary abort.
void Site::deadlock_detection_loop() {
  std::vector<sim::NodeId> others = options_.participants;
  std::erase(others, node_.id());
  while (true) {
    node_.sleep(options_.deadlock_interval);
    if (locks_.edges().empty()) continue;
    const auto round = call_all(node_, others, WhoWaits{node_.id()}, options_.rpc_timeout);
    round->wait_for_all();
    const Edges mine = locks_.edges();
    Edges all = mine;
    for (const auto& response : round->responses()) {
      all.insert(all.end(), response.reply.edges.begin(), response.reply.edges.end());
    }
    for (const auto& [waiter, holder] : mine) {
      if (find(waiter) == nullptr || !is_deadlock_victim(all, waiter)) continue;
      node_.emit(DeadlockVictim{waiter});
      resolve(waiter, false, OutcomeSource::unilateral);
    }
  }
}

}  // namespace ordeal::protocols::two_phase_commit
