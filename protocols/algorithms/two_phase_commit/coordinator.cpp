// Implements the coordinator: client requests and both phases of the commit protocol (Gray 1978;
// Mohan, Lindsay and Obermarck 1986).
#include <algorithm>

#include "protocols/algorithms/two_phase_commit/site.hpp"

namespace ordeal::protocols::two_phase_commit {

// Issues a single-use transaction id. Without it, a delayed duplicate of Execute, perhaps arriving
// after a restart, would run as a second transaction with the same effects.
TransactionId Site::on(const Begin&, sim::NodeId) {
  const TransactionId transaction{node_.clock().wall().time_since_epoch().count(), node_.id(),
                                  wal_.incarnation(), ++begun_count_};
  begun_.insert(transaction);
  return transaction;
}

std::optional<Executed> Site::on(const Execute& execute, sim::NodeId) {
  Attempt attempt;
  attempt.transaction = execute.transaction;
  if (begun_.erase(execute.transaction) == 0) {
    if (options_.rules.executes_once) return std::nullopt;
    attempt.transaction = on(Begin{}, node_.id());
  }
  attempt.parts = execute.parts;
  attempt.read_results.resize(execute.parts.size());
  active_.insert(attempt.transaction);
  std::optional<ExecutionStatus> failure = work(attempt);
  if (!failure) {
    node_.emit(LockPoint{attempt.transaction, attempt.parts, attempt.read_results});
    if (can_delegate(attempt)) return delegate(attempt);
    failure = gather_votes(attempt);
  }
  if (failure) {
    decide_abort(attempt);
    return Executed{*failure, {}};
  }
  decide_commit(attempt);
  return Executed{ExecutionStatus::committed, attempt.read_results};
}

// Executes all micro-operations. Returns nullopt on success, with all locks held, or else the
// reason to abort.
std::optional<ExecutionStatus> Site::work(Attempt& attempt) {
  std::uint64_t step = 0;
  for (const std::size_t index : order_of(attempt.parts)) {
    if (const auto failure = work(attempt, index, ++step)) return failure;
  }
  return std::nullopt;
}

// Executes the micro-operation at index `index` on the participant that owns its key. Keeps polling
// while the participant reports that it is waiting for the lock.
std::optional<ExecutionStatus> Site::work(Attempt& attempt, std::size_t index, std::uint64_t step) {
  const MicroOperation& part = attempt.parts[index];
  const sim::NodeId owner = options_.owner_of(part.key);
  if (std::find(attempt.participants.begin(), attempt.participants.end(), owner) ==
      attempt.participants.end()) {
    attempt.participants.push_back(owner);
  }
  const bool writes =
      std::any_of(attempt.parts.begin(), attempt.parts.end(), [&](const MicroOperation& other) {
        return other.key == part.key && other.function != MicroFunction::read;
      });
  if (writes &&
      std::find(attempt.writers.begin(), attempt.writers.end(), owner) == attempt.writers.end()) {
    attempt.writers.push_back(owner);
  }
  Work request{attempt.transaction, 0, step, false, part};
  // Pitfall: ordered locking must take each lock in its final mode. Upgrading a read lock could
  // deadlock with another transaction that is upgrading the same lock.
  request.exclusive = writes && options_.deadlocks == Deadlocks::ordered;
  while (true) {
    request.branch = attempt.branches[owner];
    auto response = node_.call(owner, request, options_.rpc_timeout);
    if (!response) return ExecutionStatus::timeout;
    if (response->progress == WorkStatus::overdrawn) return ExecutionStatus::overdrawn;
    if (response->progress == WorkStatus::refused) return ExecutionStatus::refused;
    attempt.branches[owner] = response->branch;
    attempt.read_results[index] = std::move(response->read_results);
    if (response->progress == WorkStatus::done) return std::nullopt;
  }
}

// Returns the indexes of `parts` in execution order. Operations on the same key keep their order.
std::vector<std::size_t> Site::order_of(const std::vector<MicroOperation>& parts) const {
  std::vector<std::size_t> order(parts.size());
  for (std::size_t index = 0; index < order.size(); ++index) order[index] = index;
  if (options_.deadlocks == Deadlocks::ordered) {
    std::stable_sort(order.begin(), order.end(),
                     [&](std::size_t a, std::size_t b) { return parts[a].key < parts[b].key; });
  }
  return order;
}

// Runs phase 1. Returns nullopt if all participants voted yes and log space for the commit is
// reserved, or else the reason to abort.
std::optional<ExecutionStatus> Site::gather_votes(Attempt& attempt) {
  const std::uint64_t records = attempt.writers.empty() ? 0 : 2;  // commit and end records
  if (!wal_.reserve(records)) return ExecutionStatus::refused;
  const std::optional<ExecutionStatus> failure = request_votes(attempt);
  if (failure && options_.rules.abort_releases_log_space) wal_.release(records);
  return failure;
}

std::optional<ExecutionStatus> Site::request_votes(Attempt& attempt) {
  auto round = std::make_shared<Round<Prepare>>(node_);
  for (const sim::NodeId participant : attempt.participants) {
    const std::uint64_t branch = attempt.branches[participant];
    round->call({participant}, Prepare{attempt.transaction, branch, attempt.writers},
                options_.rpc_timeout);
  }
  round->wait_for_all();
  bool is_refused = false;
  for (const auto& response : round->responses()) {
    if (response.reply.yes) {
      attempt.yes.push_back(response.from);
    } else {
      is_refused = true;
    }
  }
  if (is_refused) return ExecutionStatus::refused;
  if (!round->unresponsive().empty() && options_.rules.timeout_is_no)
    return ExecutionStatus::timeout;
  node_.reached("all_voted_yes");
  return std::nullopt;
}

// Runs phase 2 for a commit. Read-only participants have nothing to commit, so they are neither
// logged nor notified.
void Site::decide_commit(const Attempt& attempt) {
  const TransactionId& transaction = attempt.transaction;
  if (!attempt.writers.empty()) {
    wal_.append({RecordKind::decided, transaction, 0, attempt.writers, {}});
    deciding_[transaction] = attempt.writers;
    // Pitfall: the commit point is the sync. Until then, inquiries must be answered with
    // `undecided`.
    if (options_.rules.decision_is_synced) wal_.sync();
    deciding_.erase(transaction);
    if (options_.rules.remembers_until_acked) {
      decided_[transaction] = {attempt.writers.begin(), attempt.writers.end()};
    }
  }
  active_.erase(transaction);
  node_.emit(Decided{transaction, true, attempt.participants, attempt.writers, attempt.yes});
  node_.reached("decided");
  if (options_.rules.remembers_until_acked) {
    announce_commit(transaction, attempt.writers);
  } else {
    for (const sim::NodeId writer : attempt.writers) node_.send(writer, Commit{transaction});
  }
}

// Sends Abort once, without logging it. A participant that misses it will inquire.
void Site::decide_abort(const Attempt& attempt) {
  active_.erase(attempt.transaction);
  node_.emit(
      Decided{attempt.transaction, false, attempt.participants, attempt.writers, attempt.yes});
  for (const sim::NodeId participant : attempt.participants) {
    node_.send(participant, Abort{attempt.transaction});
  }
}

void Site::announce_commit(const TransactionId& transaction, std::vector<sim::NodeId> writers) {
  for (const sim::NodeId writer : writers) {
    node_.spawn("commit", [this, transaction, writer] {
      while (!node_.call(writer, Commit{transaction}, options_.rpc_timeout)) {
      }
      forget(transaction, writer);
    });
  }
}

void Site::forget(const TransactionId& transaction, sim::NodeId writer) {
  std::set<sim::NodeId>& waiting = decided_[transaction];
  waiting.erase(writer);
  if (!waiting.empty() || !options_.rules.forgets_when_acked) return;
  decided_.erase(transaction);
  wal_.append({RecordKind::ended, transaction, 0, {}, {}});
}

}  // namespace ordeal::protocols::two_phase_commit
