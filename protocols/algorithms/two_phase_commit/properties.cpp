#include "protocols/algorithms/two_phase_commit/properties.hpp"

#include <algorithm>

#include "protocols/algorithms/two_phase_commit/site.hpp"
#include "protocols/lib/lock_table.hpp"
#include "protocols/lib/micro_operation.hpp"

namespace ordeal::protocols::two_phase_commit {
namespace {

const char* outcome_text(bool commit) { return commit ? "committed" : "aborted"; }

std::string text(const Value& value) {
  std::string joined = "[";
  for (const std::int64_t number : value) {
    joined += (joined.size() > 1 ? " " : "") + std::to_string(number);
  }
  return joined + "]";
}

}  // namespace

CommitProperties::CommitProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options), blocking_(world) {
  watch_commitment();
  watch_locks();
  held_on<CheckpointTaken>(declare("checkpoint-taken", PropertyKind::sometimes));
  held_on<CheckpointLoaded>(declare("recovered-from-checkpoint", PropertyKind::sometimes));
}

void CommitProperties::watch_commitment() {
  watch(&CommitProperties::on_voted);
  watch(&CommitProperties::on_decided);
  watch(&CommitProperties::on_resolved);
  watch(&CommitProperties::on_recovered);
  watch<Delegated>(
      [this](const Delegated& event) { transactions_[event.transaction].is_delegated = true; });
  watch(&CommitProperties::on_one_phase_commit);
  watch(&CommitProperties::on_commits_recovered);
  watch<CommitAcknowledged>([this](const CommitAcknowledged& event, sim::Node& node) {
    const TransactionState& state = transactions_[event.transaction];
    const auto outcome = state.outcomes.find(node.id());
    expect(ack_implies_commit_, outcome != state.outcomes.end() && outcome->second, [&] {
      return node.name() + " says that " + name(event.transaction) +
             " is committed there, but never committed it";
    });
  });
  watch<HeuristicDamage>([this](const HeuristicDamage& event, sim::Node& node) {
    held(heuristic_damage_);
    expect(damage_needs_heuristic_decision_,
           transactions_[event.transaction].forced.contains(node.id()), [&] {
             return node.name() + " has ended " + name(event.transaction) +
                    " differently from its coordinator, without an operator command";
           });
  });
}

void CommitProperties::watch_locks() {
  watch(&CommitProperties::on_lock_point);
  watch(&CommitProperties::on_locked);
  watch(&CommitProperties::on_unlocked);
  watch<Blocked>([this](const Blocked& event, sim::Node& node) {
    for (const TransactionId& holder : event.holders) {
      if (transactions_[holder].in_doubt.contains(node.id())) held(blocked_by_in_doubt_);
    }
  });
  held_on<DeadlockVictim>(deadlock_was_broken_);
}

std::vector<Diagnostic> CommitProperties::diagnostics() const {
  std::vector<std::string> lines = blocking_.lines();
  if (lines.empty()) return {};
  return {{"Blocked while in doubt", std::move(lines)}};
}

std::string CommitProperties::name(const TransactionId& transaction) const {
  return "transaction " + transaction_name(world_, transaction);
}

// Atomic commitment

void CommitProperties::on_voted(const Voted& event, const sim::Node& node) {
  TransactionState& state = transactions_[event.transaction];
  // Keep the first vote: a duplicate Prepare may find no branch and get a no.
  state.votes.emplace(node.id(), event.yes);
  if (event.yes && event.is_writer && !state.outcomes.contains(node.id())) {
    state.in_doubt.insert(node.id());
  }
}

void CommitProperties::on_decided(const Decided& event, const sim::Node& node) {
  TransactionState& state = transactions_[event.transaction];
  if (!event.commit) {
    if (state.decision == true) {
      expect(agreement_, node.name() + " aborts " + name(event.transaction) +
                             ", which its participant has committed");
    }
    state.decision = false;
    // AC4. A late vote counts as a failure, so only the votes received in time are considered.
    const bool all_said_yes =
        !event.participants.empty() && event.yes.size() == event.participants.size();
    expect(all_yes_commits_, !all_said_yes, [&] {
      return node.name() + " aborts " + name(event.transaction) +
             ", although every participant voted yes";
    });
    if (std::any_of(state.votes.begin(), state.votes.end(),
                    [](const auto& v) { return !v.second; })) {
      held(aborted_by_no_vote_);
    }
    return;
  }
  for (const sim::NodeId participant : event.participants) {
    const auto vote = state.votes.find(participant);
    expect(commit_needs_every_yes_, vote != state.votes.end() && vote->second, [&] {
      return node.name() + " commits " + name(event.transaction) + " without a yes vote from " +
             world_.node(participant).name();
    });
  }
  commit(event.transaction);
  if (event.writers.size() > 1) held(multi_node_commit_);
}

void CommitProperties::commit(const TransactionId& transaction) {
  TransactionState& state = transactions_[transaction];
  state.decision = true;
  expect(serial_at_lock_point_, state.read_error.empty(),
         [&] { return name(transaction) + state.read_error; });
  for (const MicroOperation& part : state.parts) {
    if (part.function != MicroFunction::read) apply_micro_operation(part, store_[part.key]);
  }
}

// Checks AC1 (agreement, including with the coordinator's decision) and AC2 (no reversal).
void CommitProperties::on_resolved(const Resolved& event, const sim::Node& node) {
  TransactionState& state = transactions_[event.transaction];
  state.in_doubt.erase(node.id());
  const bool earlier = state.outcomes.emplace(node.id(), event.commit).first->second;
  expect(no_reversal_, earlier == event.commit, [&] {
    return node.name() + " has " + outcome_text(event.commit) + " " + name(event.transaction) +
           ", which it had " + outcome_text(earlier) + " before";
  });
  for (const auto& [other, outcome] : state.outcomes) {
    expect(agreement_, outcome == event.commit, [&, subject = other] {
      return node.name() + " has " + outcome_text(event.commit) + " " + name(event.transaction) +
             ", and " + world_.node(subject).name() + " has " + outcome_text(!event.commit) + " it";
    });
  }
  expect(agreement_, !event.commit || state.decision == true, [&] {
    return node.name() + " has committed " + name(event.transaction) +
           ", and its coordinator did not decide so";
  });
  expect(agreement_, event.commit || state.decision != true, [&] {
    return node.name() + " has aborted " + name(event.transaction) +
           ", and its coordinator decided to commit";
  });
  if (event.source == OutcomeSource::heuristic) state.forced.insert(node.id());
  if (event.source == OutcomeSource::inquiry) held(learned_by_inquiry_);
  if (event.source == OutcomeSource::peer) held(learned_from_a_peer_);
}

void CommitProperties::on_recovered(const Recovered& event, const sim::Node& node) {
  locks_.erase(node.id());
  // A branch of an earlier incarnation could otherwise be taken for a new one with its number.
  const std::uint64_t before = std::exchange(incarnations_[node.id()], event.incarnation);
  if (event.incarnation <= before && event.incarnation > 1) {  // 1 also follows a wipe
    expect(no_reversal_,
           node.name() + " reuses the incarnation number " + std::to_string(event.incarnation));
  }
  for (const TransactionId& transaction : event.in_doubt) {
    // The prepare record may have reached the disk before the vote was sent.
    TransactionState& state = transactions_[transaction];
    state.in_doubt.insert(node.id());
    held(in_doubt_across_restart_);
  }
  for (const TransactionId& transaction : event.unfinished) {
    held(coordinator_resumed_);
    // The commit record reached the disk before the crash, but was never announced.
    if (!transactions_[transaction].decision) commit(transaction);
  }
}

// One-phase commit

void CommitProperties::on_one_phase_commit(const CommittedInOnePhase& event,
                                           const sim::Node& node) {
  const TransactionState& state = transactions_[event.transaction];
  expect(agreement_, state.is_delegated && !state.decision.has_value(), [&] {
    return node.name() + " has committed " + name(event.transaction) + " in one phase, although " +
           (state.decision ? "it was already " + std::string(outcome_text(*state.decision))
                           : "its coordinator did not request that");
  });
  for (const MicroOperation& part : state.parts) {
    const sim::NodeId owner = options_.owner_of(part.key);
    expect(commit_needs_every_yes_, owner == node.id(), [&] {
      return node.name() + " commits " + name(event.transaction) + " without a yes vote from " +
             world_.node(owner).name();
    });
  }
  commit(event.transaction);
  one_phase_commits_[node.id()].push_back(event.transaction);
  held(one_phase_commit_);
}

void CommitProperties::on_commits_recovered(const CommitsRecovered& event, const sim::Node& node) {
  for (const TransactionId& transaction : one_phase_commits_[node.id()]) {
    expect(no_reversal_, std::ranges::binary_search(event.transactions, transaction), [&] {
      return node.name() + " has restarted without " + name(transaction) +
             ", which it had committed in one phase";
    });
  }
  for (const TransactionId& transaction : event.transactions) {
    // The commit record may have reached the disk although the crash interrupted its sync.
    const TransactionState& state = transactions_[transaction];
    if (state.is_delegated && state.decision != true) on_one_phase_commit({transaction}, node);
  }
}

// Locks and reads

void CommitProperties::on_locked(const Locked& event, const sim::Node& node) {
  std::map<TransactionId, bool>& holders = locks_[node.id()][event.key];
  for (const auto& [other, exclusive] : holders) {
    expect(locks_exclude_, other == event.transaction || !(exclusive || event.exclusive),
           [&, subject = other] {
             return node.name() + " locks " + event.key + " for " + name(event.transaction) +
                    " and " + name(subject) + " at the same time";
           });
  }
  holders[event.transaction] = holders[event.transaction] || event.exclusive;
}

void CommitProperties::on_unlocked(const Unlocked& event, const sim::Node& node) {
  for (auto& [key, holders] : locks_[node.id()]) {
    const auto holder = holders.find(event.transaction);
    if (holder != holders.end() && !(event.only_reads && holder->second)) holders.erase(holder);
  }
}

// Compares the transaction's reads with the committed state. All locks are held at the lock point,
// so the two must match, and cannot change before the decision. The order of lock points is the
// serialization order.
void CommitProperties::on_lock_point(const LockPoint& event) {
  TransactionState& state = transactions_[event.transaction];
  state.parts = event.parts;
  std::map<std::string, Value> own;
  for (std::size_t i = 0; i < event.parts.size(); ++i) {
    const MicroOperation& part = event.parts[i];
    if (part.function != MicroFunction::read) {
      apply_micro_operation(part, own.try_emplace(part.key, now(part.key)).first->second);
      continue;
    }
    const auto written = own.find(part.key);
    const Value& value = written != own.end() ? written->second : now(part.key);
    if (event.read_results[i] != value) {
      state.read_error = " read " + part.key + " = " + text(event.read_results[i]) +
                         " where the order of lock points has " + text(value);
    }
  }
}

const Value& CommitProperties::now(const std::string& key) const {
  static const Value nothing;
  const auto found = store_.find(key);
  return found == store_.end() ? nothing : found->second;
}

// End-of-run checks

// Checks AC5: once all failures are repaired, no participant remains in doubt. Transactions that
// have not prepared may still be running.
void CommitProperties::check_liveness() {
  for (const auto& [transaction, state] : transactions_) {
    for (const sim::NodeId node : state.in_doubt) {
      expect_eventually(
          all_nodes_decide_, false, is_overdue(), [&, subject = node, id = transaction] {
            return world_.node(subject).name() + " is still in doubt about " + name(id);
          });
    }
  }
  if (!transactions_.empty()) held(all_nodes_decide_);
  compare_stores();
  check_no_lasting_deadlock();
  check_sites();
}

bool CommitProperties::is_overdue() const {
  return !healed_at_ || world_.now() - *healed_at_ >= kRecoveryTime;
}

void CommitProperties::before_healing() {
  healed_at_ = world_.now();
  for (const auto& [transaction, state] : transactions_) {
    if (state.decision == true) committed_when_healed_.insert(transaction);
  }
}

// Checks for leaks. Never forgetting a commit, or never releasing reserved log space, is safe but
// eventually exhausts memory or the log.
void CommitProperties::check_sites() {
  for (std::uint32_t i = 0; i < world_.node_count(); ++i) {
    const sim::Node& node = world_.node(sim::NodeId{i});
    const Site* site = node.program<Site>();
    if (site == nullptr) continue;
    for (const TransactionId& transaction : committed_when_healed_) {
      if (transaction.coordinator != node.id()) continue;
      expect_eventually(commits_are_forgotten_, !site->is_announcing(transaction), is_overdue(),
                        [&, id = transaction] {
                          return node.name() + " is still announcing that " + name(id) +
                                 " is committed";
                        });
    }
    if (!options_.rules.space_is_reserved) continue;
    expect_eventually(log_space_is_released_, site->reservations_are_exact(), is_overdue(), [&] {
      return node.name() +
             " has reserved a different amount of log space than its pending records need";
    });
  }
}

void CommitProperties::compare_stores() {
  for (const auto& [key, value] : store_) {
    const sim::Node& owner = world_.node(options_.owner_of(key));
    const Site* site = owner.program<Site>();
    if (site == nullptr) continue;
    const auto found = site->store().find(key);
    const Value has = found == site->store().end() ? Value{} : found->second;
    expect_eventually(stores_match_commits_, has == value, is_overdue(),
                      [&, checked_key = key, want = value] {
                        return owner.name() + " has " + checked_key + " = " + text(has) + ", and " +
                               text(want) + " was committed";
                      });
  }
}

void CommitProperties::check_no_lasting_deadlock() {
  Edges edges;
  for (const sim::NodeId node : options_.participants) {
    if (const Site* site = world_.node(node).program<Site>()) {
      const Edges state = site->waits();
      edges.insert(edges.end(), state.begin(), state.end());
    }
  }
  for (const auto& [waiter, holder] : edges) {
    expect_eventually(deadlocks_are_resolved_, !is_deadlock_victim(edges, waiter), is_overdue(),
                      [&, subject = waiter] {
                        return name(subject) +
                               " waits for itself: a deadlock that is never resolved";
                      });
  }
  held(deadlocks_are_resolved_);
}

}  // namespace ordeal::protocols::two_phase_commit
