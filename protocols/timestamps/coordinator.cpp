// Implements the coordinator's side of two-phase commit with commit timestamps (Corbett et al.
// 2012, section 4.2.1). The coordinator is the participant that owns the transaction's first key.
#include <algorithm>

#include "protocols/lib/round.hpp"
#include "protocols/timestamps/facts.hpp"
#include "protocols/timestamps/shard.hpp"

namespace ordeal::protocols::timestamps {

// A commit request retried after a coordinator crash must not restart two-phase commit. The new
// incarnation has no record of the transaction, and may already have reported it to participants as
// aborted.
Known Shard::on(const Commit& request, sim::NodeId) {
  const TransactionId& transaction = request.transaction;
  changed_.wait([&] { return !deciding_.contains(transaction); });
  const auto known = outcomes_.find(transaction);
  if (known != outcomes_.end()) return known->second;
  if (request.life != incarnation_) return {Fate::aborted, 0};
  last_stamp_ = std::max(last_stamp_, request.known);
  deciding_.insert(transaction);
  const Known outcome = decide(transaction, request.accesses);
  note_end({transaction, outcome}, By::itself);
  conclude(transaction, outcome);
  deciding_.erase(transaction);
  changed_.notify_all();
  return outcome;
}

Known Shard::decide(const TransactionId& transaction, const Accesses& accesses) {
  node_.note(Asked{transaction});
  const Accesses ours = ours_of(accesses);
  if (!prepare(transaction, ours, node_.id())) return {Fate::aborted, 0};
  std::set<sim::NodeId> others;
  for (const auto& [key, access] : accesses) others.insert(options_.owner_of(key));
  others.erase(node_.id());
  const std::vector<sim::NodeId> participants(others.begin(), others.end());
  const auto votes =
      ask_all(node_, participants, Prepare{transaction, accesses}, options_.answer_timeout);
  votes->wait_for_all();
  Known outcome{Fate::committed, prepared_[transaction].stamp};
  if (!votes->silent().empty()) outcome.fate = Fate::aborted;
  for (const auto& vote : votes->answers()) {
    if (!vote.reply.yes) outcome.fate = Fate::aborted;
    outcome.stamp = std::max(outcome.stamp, vote.reply.stamp);
  }
  if (outcome.fate == Fate::committed) {
    log_.append({RecordKind::committed, transaction, outcome.stamp, {}, ours});
    log_.sync();
    if (options_.rules.uncertainty_is_waited_out) wait_until_past(outcome.stamp);
  }
  node_.note(Decided{transaction, outcome});
  for (const sim::NodeId participant : participants) {
    node_.send(participant, Decide{transaction, outcome});
  }
  return outcome;
}

// Commit wait: blocks until TT.after(stamp) is true. Any transaction that starts after the commit
// is acknowledged then gets a greater timestamp, whichever node's clock it uses. Hybrid logical
// clocks have no error bound, so they do not wait.
void Shard::wait_until_past(Stamp stamp) {
  if (options_.uncertainty == sim::Duration::zero()) return;
  while (true) {
    const Stamp left = stamp - true_time(node_, options_.uncertainty).earliest;
    if (left < 0) return;
    node_.sleep(sim::Duration(left + 1));
  }
}

// Presumed abort: an unknown transaction must have aborted, because a commit decision is durable
// before it is announced.
Known Shard::on(const Inquire& question, sim::NodeId) {
  if (deciding_.contains(question.transaction)) return {Fate::undecided, 0};
  const auto known = outcomes_.find(question.transaction);
  return known == outcomes_.end() ? Known{Fate::aborted, 0} : known->second;
}

}  // namespace ordeal::protocols::timestamps
