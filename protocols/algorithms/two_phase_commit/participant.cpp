// Implements the participant: execution, voting and outcomes, and recovery from the log (Mohan,
// Lindsay and Obermarck 1986).
#include <algorithm>
#include <utility>

#include "protocols/algorithms/two_phase_commit/site.hpp"
#include "protocols/lib/micro_operation.hpp"

namespace ordeal::protocols::two_phase_commit {

Site::Site(sim::Node& node, const Options& options)
    : node_(node), options_(options), wal_(node, options.log_max), released_(node) {
  wal_.recover([this](const Record& record) { recover(record); },
               [this](const Checkpoint& checkpoint) { load(checkpoint); });
  Recovered event{wal_.incarnation(), in_doubt(), {}};
  for (const auto& [transaction, writers] : decided_) event.unfinished.push_back(transaction);
  node_.emit(event);
  if (options_.uses_one_phase) emit_recovered_commits();
  wal_.force_reserve(event.in_doubt.size() + event.unfinished.size());
  if (!options_.rules.restart_keeps_locks) return;
  for (const auto& [transaction, branch] : branches_) {
    for (const auto& [key, value] : branch.writes) {
      locks_.acquire(transaction, key, true);
      node_.emit(Locked{transaction, key, true});
    }
  }
}

void Site::recover(const Record& record) {
  const TransactionId& transaction = record.transaction;
  switch (record.kind) {
    case RecordKind::incarnation:
    case RecordKind::checkpoint:
      break;
    case RecordKind::committed_in_one_phase:
      for (const auto& [key, value] : record.writes) store_[key] = value;
      outcomes_[transaction] = true;
      break;
    case RecordKind::prepared: {
      Branch& branch = branches_[transaction];
      branch.number = record.branch;
      branch.writes = record.writes;
      branch.writers = record.writers;
      branch.is_prepared = true;
      break;
    }
    case RecordKind::committed:
      for (const auto& [key, value] : branches_[transaction].writes) store_[key] = value;
      [[fallthrough]];
    case RecordKind::aborted:
      outcomes_[transaction] = record.kind == RecordKind::committed;
      branches_.erase(transaction);
      break;
    case RecordKind::decided:
      decided_[transaction] = {record.writers.begin(), record.writers.end()};
      break;
    case RecordKind::ended:
      decided_.erase(transaction);
      break;
  }
}

void Site::start() {
  const bool coordinates = std::find(options_.coordinators.begin(), options_.coordinators.end(),
                                     node_.id()) != options_.coordinators.end();
  node_.take_role(coordinates ? "coordinator" : "participant", wal_.incarnation());
  for (const auto& [transaction, writers] : decided_) {
    announce_commit(transaction, {writers.begin(), writers.end()});
  }
  node_.spawn("inquiries", [this] { inquiry_loop(); });
  if (options_.deadlocks == Deadlocks::detection && options_.rules.deadlocks_are_broken) {
    node_.spawn("deadlocks", [this] { deadlock_detection_loop(); });
  }
  if (options_.takes_checkpoints()) node_.spawn("checkpoints", [this] { checkpoint_loop(); });
}

// Execution

Worked Site::on(const Work& work, sim::NodeId) {
  const std::uint64_t branch = work.branch != 0 ? work.branch : begin_branch(work.transaction);
  const auto is_gone = [&] { return !is_executing(work.transaction, branch); };
  const bool is_granted =
      released_.wait(options_.lock_poll_timeout, [&] { return is_gone() || lock(work); });
  if (is_gone()) return {WorkStatus::refused, branch, {}};
  Branch& current = branches_.at(work.transaction);
  current.last_contact = node_.clock().monotonic();
  if (!is_granted) return {WorkStatus::waiting, branch, {}};
  if (work.step > current.last_step) {  // otherwise a duplicate
    current.last_step = work.step;
    current.last_reply = perform(work);
  }
  Worked response = current.last_reply;
  if (response.progress != WorkStatus::done)
    resolve(work.transaction, false, OutcomeSource::unilateral);
  return response;
}

// Returns the number of the transaction's branch, creating the branch if needed.
//
// Pitfall: the request may be a delayed duplicate for a branch that has ended. The new branch is
// then an orphan: it is never asked to vote, and it is discarded once the coordinator reports an
// outcome.
std::uint64_t Site::begin_branch(const TransactionId& transaction) {
  Branch& branch = branches_[transaction];
  if (branch.number == 0) {
    branch.number = (wal_.incarnation() << 32U) + ++branch_count_;
    branch.last_contact = node_.clock().monotonic();
  }
  return branch.number;
}

bool Site::is_executing(const TransactionId& transaction, std::uint64_t branch) const {
  const auto found = branches_.find(transaction);
  return found != branches_.end() && found->second.number == branch && found->second.is_executing();
}

// Tries to acquire the lock for `work` and returns true on success. Called again whenever locks are
// released. Under wound-wait, aborts younger holders that have not prepared.
bool Site::lock(const Work& work) {
  const bool exclusive = work.exclusive || work.part.function != MicroFunction::read;
  if (!exclusive && !options_.rules.reads_are_locked) return true;
  const std::string& key = work.part.key;
  if (!locks_.acquire(work.transaction, key, exclusive)) {
    const std::vector<TransactionId> holders = locks_.blockers_of(work.transaction);
    std::vector<TransactionId>& reported = branches_.at(work.transaction).blocked_by;
    if (holders != reported) node_.emit(Blocked{work.transaction, key, holders});
    reported = holders;
    if (options_.deadlocks != Deadlocks::wound_wait) return false;
    for (const TransactionId& holder : holders) {
      if (work.transaction < holder && branches_.at(holder).is_executing()) {
        node_.emit(DeadlockVictim{holder});
        resolve(holder, false, OutcomeSource::unilateral);
      }
    }
    if (!locks_.acquire(work.transaction, key, exclusive)) return false;
  }
  node_.emit(Locked{work.transaction, key, exclusive});
  return true;
}

Worked Site::perform(const Work& work) {
  Branch& branch = branches_.at(work.transaction);
  const std::string& key = work.part.key;
  const auto written = branch.writes.find(key);
  const auto stored = store_.find(key);
  Value value = written != branch.writes.end() ? written->second
                : stored != store_.end()       ? stored->second
                                               : Value{};
  if (work.part.function == MicroFunction::read)
    return {WorkStatus::done, branch.number, std::move(value)};
  const bool can_be_done = apply_micro_operation(work.part, value);
  branch.writes[key] = std::move(value);
  return {can_be_done ? WorkStatus::done : WorkStatus::overdrawn, branch.number, {}};
}

// Commit protocol

Vote Site::on(const Prepare& request, sim::NodeId) {
  const TransactionId& transaction = request.transaction;
  Branch* branch = find(transaction);
  const bool is_known =
      branch != nullptr && (branch->number == request.branch || !options_.rules.branch_is_numbered);
  bool yes = is_known && (branch->is_prepared || prepare(*branch, request));
  const bool is_writer = is_known && !branch->writes.empty();
  if (yes && is_writer) {
    if (options_.rules.vote_is_synced) wal_.sync();
    yes = find(transaction) != nullptr;  // it may have aborted during the sync
  } else if (is_known) {
    resolve(transaction, false, OutcomeSource::unilateral);  // read-only, or the log is full
  }
  node_.emit(Voted{transaction, yes, is_writer});
  if (yes && is_writer) node_.reached("voted_yes");
  return {yes};
}

// Appends the prepare record, without syncing, and releases the read locks, which is safe because
// the transaction is past its lock point. Returns false if the log is full.
bool Site::prepare(Branch& branch, const Prepare& request) {
  if (branch.writes.empty()) return true;
  // Reserve space for the outcome too: a participant that votes yes must be able to commit.
  if (!wal_.reserve(options_.rules.space_is_reserved ? 2 : 1)) return false;
  branch.is_prepared = true;
  branch.writers = request.writers;
  wal_.append(
      {RecordKind::prepared, request.transaction, branch.number, branch.writers, branch.writes});
  if (options_.rules.in_doubt_keeps_locks) {
    locks_.release_reads(request.transaction);
  } else {
    locks_.release(request.transaction);
  }
  node_.emit(Unlocked{request.transaction, options_.rules.in_doubt_keeps_locks});
  released_.notify_all();
  return true;
}

Acknowledged Site::on(const Commit& commit, sim::NodeId) {
  resolve(commit.transaction, true, OutcomeSource::coordinator);
  // Sync even for a duplicate, because the handler of the first copy may still be syncing.
  if (options_.rules.commit_is_synced) wal_.sync();
  node_.emit(CommitAcknowledged{commit.transaction});
  return {commit.transaction};
}

void Site::on(const Abort& abort, sim::NodeId) {
  resolve(abort.transaction, false, OutcomeSource::coordinator);
}

void Site::resolve(const TransactionId& transaction, bool commit, OutcomeSource source) {
  const auto found = branches_.find(transaction);
  if (found == branches_.end()) {
    const auto outcome = outcomes_.find(transaction);
    if (outcome != outcomes_.end() && outcome->second != commit) {
      node_.emit(HeuristicDamage{transaction});
    }
    return;
  }
  if (found->second.is_committing) return;
  // Pitfall: in a committed transaction, an unprepared branch is an orphan created by a duplicate
  // message. Its writes must not be applied.
  const Branch branch = std::move(found->second);
  branches_.erase(found);
  if (branch.is_prepared) {
    const bool has_space = options_.rules.space_is_reserved || wal_.reserve(1);
    commit = commit && has_space;
    if (has_space) {
      wal_.append({commit ? RecordKind::committed : RecordKind::aborted, transaction, 0, {}, {}});
    }
    outcomes_[transaction] = commit;
    if (commit) {
      for (const auto& [key, value] : branch.writes) store_[key] = value;
    }
    node_.emit(Resolved{transaction, commit, source});
  }
  unlock(transaction);
  if (branch.is_prepared && commit) node_.reached("committed");
}

void Site::unlock(const TransactionId& transaction) {
  locks_.release(transaction);
  node_.emit(Unlocked{transaction, false});
  released_.notify_all();
}

Site::Branch* Site::find(const TransactionId& transaction) {
  const auto found = branches_.find(transaction);
  return found == branches_.end() ? nullptr : &found->second;
}

std::vector<TransactionId> Site::in_doubt() const {
  std::vector<TransactionId> transactions;
  for (const auto& [transaction, branch] : branches_) {
    if (branch.is_prepared) transactions.push_back(transaction);
  }
  return transactions;
}

// Each in-doubt transaction needs space for its outcome, and each commit decision for its end
// record.
bool Site::reservations_are_exact() const {
  return !active_.empty() || wal_.reserved() == in_doubt().size() + decided_.size();
}

}  // namespace ordeal::protocols::two_phase_commit
