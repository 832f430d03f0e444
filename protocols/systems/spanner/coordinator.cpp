// Implements the coordinator's side of two-phase commit with commit timestamps (Corbett et al.
// 2012, section 4.2.1). The coordinator is the participant that owns the transaction's first key.
#include <algorithm>

#include "protocols/lib/round.hpp"
#include "protocols/systems/spanner/events.hpp"
#include "protocols/systems/spanner/shard.hpp"

namespace ordeal::protocols::spanner {

// A commit request retried after a coordinator crash must not restart two-phase commit. The new
// incarnation has no record of the transaction, and may already have reported it to participants as
// aborted.
Known Shard::on(const Commit& request, sim::NodeId) {
  const TransactionId& transaction = request.transaction;
  changed_.wait([&] { return !deciding_.contains(transaction); });
  const auto found = outcomes_.find(transaction);
  if (found != outcomes_.end()) return found->second;
  if (request.incarnation != incarnation_) return {Status::aborted, 0};
  last_timestamp_ = std::max(last_timestamp_, request.max_seen);
  deciding_.insert(transaction);
  const Known outcome = decide(transaction, request.accesses);
  emit_outcome({transaction, outcome}, OutcomeSource::own_decision);
  apply_outcome(transaction, outcome);
  deciding_.erase(transaction);
  changed_.notify_all();
  return outcome;
}

Known Shard::decide(const TransactionId& transaction, const Accesses& accesses) {
  node_.emit(CommitStarted{transaction});
  const Accesses local = local_accesses(accesses);
  if (!prepare(transaction, local, node_.id())) return {Status::aborted, 0};
  std::set<sim::NodeId> others;
  for (const auto& [key, access] : accesses) others.insert(options_.owner_of(key));
  others.erase(node_.id());
  const std::vector<sim::NodeId> participants(others.begin(), others.end());
  const auto votes =
      call_all(node_, participants, Prepare{transaction, accesses}, options_.rpc_timeout);
  votes->wait_for_all();
  Known outcome{Status::committed, prepared_[transaction].timestamp};
  if (!votes->unresponsive().empty()) outcome.status = Status::aborted;
  for (const auto& vote : votes->responses()) {
    if (!vote.reply.yes) outcome.status = Status::aborted;
    outcome.timestamp = std::max(outcome.timestamp, vote.reply.timestamp);
  }
  if (outcome.status == Status::committed) {
    log_.append({RecordKind::committed, transaction, outcome.timestamp, {}, local});
    log_.sync();
    if (options_.rules.commit_wait) wait_until_past(outcome.timestamp);
  }
  node_.emit(Decided{transaction, outcome});
  for (const sim::NodeId participant : participants) {
    node_.send(participant, Decide{transaction, outcome});
  }
  return outcome;
}

// Commit wait: blocks until TT.after(stamp) is true. Any transaction that starts after the commit
// is acknowledged then gets a greater timestamp, whichever node's clock it uses. Hybrid logical
// clocks have no error bound, so they do not wait.
void Shard::wait_until_past(Timestamp timestamp) {
  if (options_.uncertainty == sim::Duration::zero()) return;
  while (true) {
    const Timestamp left = timestamp - true_time(node_, options_.uncertainty).earliest;
    if (left < 0) return;
    node_.sleep(sim::Duration(left + 1));
  }
}

// Presumed abort: an unknown transaction must have aborted, because a commit decision is durable
// before it is announced.
Known Shard::on(const Inquire& request, sim::NodeId) {
  if (deciding_.contains(request.transaction)) return {Status::undecided, 0};
  const auto found = outcomes_.find(request.transaction);
  return found == outcomes_.end() ? Known{Status::aborted, 0} : found->second;
}

}  // namespace ordeal::protocols::spanner
