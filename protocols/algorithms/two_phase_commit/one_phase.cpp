// Implements the one-phase optimization (X/Open XA, 1991; `TMONEPHASE`). The only
// participant of a transaction decides its outcome with one forced record, and is never in doubt.
// The coordinator logs nothing.
#include "protocols/algorithms/two_phase_commit/site.hpp"

namespace ordeal::protocols::two_phase_commit {

// Pitfall: a single writer is not enough. Only the vote of a read-only participant confirms that it
// still held its locks at the lock point.
bool Site::can_delegate(const Attempt& attempt) const {
  return options_.uses_one_phase && attempt.writers.size() == 1 &&
         (attempt.participants.size() == 1 || !options_.rules.one_phase_counts_readers);
}

// Leaves the decision to the participant, and blocks until it reports the outcome.
Executed Site::delegate(const Attempt& attempt) {
  const sim::NodeId participant = attempt.writers.front();
  const CommitOnePhase request{attempt.transaction, attempt.branches.at(participant)};
  node_.emit(Delegated{attempt.transaction});
  std::optional<OnePhaseOutcome> outcome;
  do {  // Pitfall: unlike a missing vote, a missing reply may hide a commit.
    outcome = node_.call(participant, request, options_.rpc_timeout);
  } while (!outcome && options_.rules.one_phase_awaits_outcome);
  if (!outcome || !outcome->committed) {
    decide_abort(attempt);
    return {ExecutionStatus::refused, {}};
  }
  active_.erase(attempt.transaction);
  return {ExecutionStatus::committed, attempt.read_results};
}

OnePhaseOutcome Site::on(const CommitOnePhase& request, sim::NodeId) {
  const TransactionId& transaction = request.transaction;
  const bool is_logged =
      outcomes_.contains(transaction) && options_.rules.one_phase_repeats_outcome;
  if (!is_logged && !log_one_phase_commit(request)) return {false};
  // Sync even for a duplicate, because the handler of the first copy may still be syncing.
  if (options_.rules.one_phase_is_synced) wal_.sync();
  if (const Branch* branch = find(transaction); branch != nullptr && branch->is_committing) {
    node_.emit(CommittedInOnePhase{transaction});
    branches_.erase(transaction);
    unlock(transaction);
    node_.reached("committed");
  }
  return {true};
}

// Appends the commit record, without syncing, and applies the writes, which the locks still hide.
// Returns false if the branch can never commit, because it has ended or the log is full.
bool Site::log_one_phase_commit(const CommitOnePhase& request) {
  if (!is_executing(request.transaction, request.branch)) return false;
  if (!wal_.reserve(1)) {
    resolve(request.transaction, false, OutcomeSource::unilateral);
    return false;
  }
  Branch& branch = branches_.at(request.transaction);
  branch.is_committing = true;
  const Record record{
      RecordKind::committed_in_one_phase, request.transaction, 0, {}, branch.writes};
  wal_.append(record);
  recover(record);
  return true;
}

void Site::emit_recovered_commits() {
  CommitsRecovered event;
  for (const auto& [transaction, committed] : outcomes_) {
    if (committed) event.transactions.push_back(transaction);
  }
  node_.emit(event);
}

}  // namespace ordeal::protocols::two_phase_commit
