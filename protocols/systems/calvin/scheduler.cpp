#include "protocols/systems/calvin/scheduler.hpp"

#include <algorithm>
#include <utility>

#include "protocols/systems/calvin/events.hpp"

namespace ordeal::protocols::calvin {
namespace {

rsm::RetryPolicy fetch_policy(const Options& options) {
  const sim::Duration attempt = options.poll_timeout() + options.rpc_timeout;
  return {
      .timeout = 10 * attempt, .attempt_timeout = attempt, .backoff = options.consensus.heartbeat};
}

}  // namespace

Scheduler::Scheduler(sim::Node& node, const Options& options, const consensus::Group& sequencers)
    : node_(node),
      options_(options),
      partitions_(options),
      partition_(partitions_.of(node.id())),
      sequencers_(node, sequencers.servers, fetch_policy(options)),
      peers_(node, options, node.id().value / partitions_.count()),
      storage_(node, options.rules),
      fetched_(storage_.checkpointed()),
      changed_(node) {
  node_.emit(ReplayStarted{fetched_ + 1});
}

void Scheduler::start() {
  node_.take_role("scheduler", 0);
  while (true) {
    const auto batch = sequencers_.call(Fetch{fetched_ + 1});
    if (!batch || batch->entries.empty()) continue;
    for (const Entry& entry : batch->entries) admit(++fetched_, entry);
    on_progress();
  }
}

// Starts the local part of a transaction, if it has one. Remote reads do not wait for local locks,
// so a scheduler that catches up needs one round trip per batch rather than one per transaction.
void Scheduler::admit(Index index, const Entry& entry) {
  std::map<std::string, bool> locks = lock_set(entry.transaction);
  std::erase_if(locks, [&](const auto& lock) { return !is_local(lock.first); });
  if (locks.empty()) return;
  Execution& execution = running_[index] = {entry, std::move(locks)};
  for (const auto& [partition, keys] : partitions_.split(shared_reads(entry.transaction))) {
    if (partition == partition_) continue;
    ++execution.blocker_count;
    node_.spawn("remote-read", [this, owner = partition, request = RemoteRead{index, keys}] {
      RemoteValues response = *peers_.call(owner, request);
      running_.at(request.index).values.merge(response.values);
      unblock(request.index);
    });
  }
  if (options_.rules.lock_in_log_order) return request_locks(index);
  node_.spawn("request-locks", [this, index] { request_locks(index); });
}

// Requests all locks of a transaction at once. Deterministic locking does this in log order, so a
// transaction only ever waits for earlier transactions.
void Scheduler::request_locks(Index index) {
  Execution& execution = running_.at(index);
  const auto conflicts = [&](const auto& theirs) {
    const auto ours = execution.locks.find(theirs.first);
    return ours != execution.locks.end() && (ours->second || theirs.second);
  };
  for (auto& [position, other] : running_) {
    if (!other.is_queued || std::ranges::none_of(other.locks, conflicts)) continue;
    ++execution.blocker_count;
    other.waiters.push_back(index);
  }
  execution.is_queued = true;
  unblock(index);
}

void Scheduler::unblock(Index index) {
  if (--running_.at(index).blocker_count == 0)
    node_.spawn("execute", [this, index] { execute(index); });
}

// Runs a transaction that has its locks and remote reads, applies the local writes, and releases
// the locks.
void Scheduler::execute(Index index) {
  Execution execution = std::move(running_.extract(index).mapped());
  for (const auto& [key, is_written] : execution.locks)
    execution.values[key] = storage_.value_at(key, fetched_);
  const Transaction& transaction = execution.entry.transaction;
  Effects effects = evaluate(transaction, std::move(execution.values));
  Change change{{decide(effects), std::move(effects.reads)}, {}};
  for (std::size_t i = 0; i < transaction.parts.size(); ++i) {
    if (!is_local(transaction.parts[i].key)) change.result.reads[i].clear();
  }
  if (change.result.decision == Decision::committed) change.writes = std::move(effects.writes);
  std::erase_if(change.writes, [&](const auto& write) { return !is_local(write.first); });
  storage_.apply(index, change);
  node_.emit(
      Finished{index, execution.entry.id, std::move(change.result), std::move(change.writes)});
  for (const Index waiter : execution.waiters) unblock(waiter);
  on_progress();
}

// Validation comes first: a transaction with a stale prediction may have read the wrong account.
Decision Scheduler::decide(const Effects& effects) const {
  if (effects.is_stale && options_.rules.validate_reconnaissance) return Decision::stale;
  const bool is_overdrawn = std::ranges::any_of(effects.overdrawn, [&](const std::string& key) {
    return options_.rules.abort_everywhere || is_local(key);
  });
  return is_overdrawn ? Decision::overdrawn : Decision::committed;
}

void Scheduler::on_progress() {
  changed_.notify_all();
  if (finished() - storage_.checkpointed() >= options_.checkpoint_every)
    storage_.checkpoint(finished());
}

// Request handlers

// Blocks until no transaction up to `position` can still write one of `keys`, and returns their
// values at that position. Returns nullopt on timeout.
std::optional<Values> Scheduler::read_at(Index position, const std::vector<std::string>& keys) {
  const auto writes_a_key = [&](const auto& running) {
    return std::ranges::any_of(running.second.locks, [&](const auto& lock) {
      return lock.second && std::ranges::count(keys, lock.first) != 0;
    });
  };
  const bool is_final = changed_.wait(options_.poll_timeout(), [&] {
    return fetched_ >= position &&
           std::none_of(running_.begin(), running_.upper_bound(position), writes_a_key);
  });
  if (!is_final) return std::nullopt;
  Values values;
  for (const std::string& key : keys) values[key] = storage_.value_at(key, position);
  return values;
}

std::optional<RemoteValues> Scheduler::on(const RemoteRead& request, sim::NodeId) {
  std::optional<Values> values = read_at(request.index - 1, request.keys);
  if (!values) return std::nullopt;
  return RemoteValues{std::move(*values)};
}

std::optional<Seen> Scheduler::on(const ReadAt& request, sim::NodeId) {
  const Index position = std::max(request.position, request.or_later ? finished() : 0);
  std::optional<Values> values = read_at(position, request.keys);
  if (!values) return std::nullopt;
  return Seen{position, std::move(*values)};
}

std::optional<Executed> Scheduler::on(const Collect& request, sim::NodeId) {
  const auto is_finished = [&] { return storage_.result_of(request.index) != nullptr; };
  if (!changed_.wait(options_.poll_timeout(), is_finished)) return std::nullopt;
  return *storage_.result_of(request.index);
}

}  // namespace ordeal::protocols::calvin
