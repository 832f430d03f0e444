#include "protocols/systems/calvin/scheduler.hpp"

#include <algorithm>

#include "protocols/lib/micro_operation.hpp"
#include "protocols/systems/calvin/events.hpp"

namespace ordeal::protocols::calvin {

Scheduler::Scheduler(sim::Node& node, const Options& options)
    : node_(node), options_(options), changed_(node) {
  node_.emit(ReplayStarted{1});
}

void Scheduler::start() {
  node_.take_role("scheduler", 0);
  fetch_loop();
}

void Scheduler::fetch_loop() {
  while (true) {
    const auto batch = node_.call(options_.sequencer, Fetch{log_.size() + 1}, options_.rpc_timeout);
    if (!batch) continue;
    for (const Entry& entry : batch->entries) {
      append(entry);
      if (log_.back().keys.empty()) continue;  // no local keys
      const Index index = log_.size();
      if (options_.rules.lock_in_log_order) {
        request_locks(index);
      } else {
        node_.spawn("request-locks", [this, index] { request_locks(index); });
      }
    }
    changed_.notify_all();
  }
}

void Scheduler::append(const Entry& entry) {
  Execution& execution = log_.emplace_back();
  execution.entry = entry;
  for (const MicroOperation& part : entry.parts) {
    if (options_.owner_of(part.key) != node_.id()) continue;
    bool& changes = execution.keys[part.key];
    changes = changes || part.function != MicroFunction::read;
  }
}

// Requests all locks of a transaction, and starts it if there is no conflict. Deterministic locking
// requests locks in log order, so a transaction only ever waits for earlier transactions.
void Scheduler::request_locks(Index index) {
  Execution& execution = log_[index - 1];  // stays valid when the deque grows
  for (const Index other : in_progress_) {
    const bool conflict = std::ranges::any_of(log_[other - 1].keys, [&](const auto& theirs) {
      const auto ours = execution.keys.find(theirs.first);
      return ours != execution.keys.end() && (ours->second || theirs.second);
    });
    if (!conflict) continue;
    ++execution.blocker_count;
    log_[other - 1].waiters.push_back(index);
  }
  in_progress_.insert(index);
  if (execution.blocker_count == 0) begin(index);
}

void Scheduler::begin(Index index) {
  node_.spawn("execute", [this, index] { execute(index); });
}

void Scheduler::execute(Index index) {
  Execution& execution = log_[index - 1];
  const std::map<std::string, Value> changes = evaluate(execution);
  execution.is_evaluated = true;
  changed_.notify_all();
  execution.result.is_committed = execution.can_commit && others_can_commit(index);
  Finished event{
      index, execution.entry.session, execution.entry.serial, execution.result.is_committed, {}};
  for (const auto& [key, value] : changes) {
    event.keys.push_back(key);
    if (execution.result.is_committed) store_[key].emplace_back(index, value);
  }
  execution.is_finished = true;
  in_progress_.erase(index);
  node_.emit(event);
  changed_.notify_all();
  for (const Index next : execution.waiters) {
    if (--log_[next - 1].blocker_count == 0) begin(next);
  }
}

// Executes the local part of a transaction without modifying the store. Records the reads and
// `can_commit` in `execution`, and returns the new values of the written keys.
std::map<std::string, Value> Scheduler::evaluate(Execution& execution) const {
  std::map<std::string, Value> changes;
  for (const MicroOperation& part : execution.entry.parts) {
    Value& read_value = execution.result.reads.emplace_back();
    if (options_.owner_of(part.key) != node_.id()) continue;
    const auto changed = changes.find(part.key);
    Value value = changed != changes.end() ? changed->second : value_at(part.key, log_.size());
    if (part.function == MicroFunction::read) {
      read_value = std::move(value);
      continue;
    }
    execution.can_commit = apply_micro_operation(part, value) && execution.can_commit;
    changes[part.key] = std::move(value);
  }
  return changes;
}

// Returns true if no other participant aborts the transaction. The only cause of an abort is an
// overdrawn account, which only the account's owner can detect. Unlike a vote in two-phase commit,
// the response is determined by the log: a node can never change it or be in doubt.
bool Scheduler::others_can_commit(Index index) {
  std::set<sim::NodeId> others;
  for (const MicroOperation& part : log_[index - 1].entry.parts) {
    if (part.function == MicroFunction::add) others.insert(options_.owner_of(part.key));
  }
  others.erase(node_.id());
  if (!options_.rules.abort_everywhere) others.clear();
  for (const sim::NodeId other : others) {
    std::optional<Consent> consent;
    while (!consent) consent = node_.call(other, AskConsent{index}, options_.rpc_timeout);
    if (!consent->yes) return false;
  }
  return true;
}

// Request handlers

// Sends no response on timeout; the caller retries.
std::optional<Consent> Scheduler::on(const AskConsent& request, sim::NodeId) {
  const Index index = request.index;
  const bool is_known = changed_.wait(
      options_.rpc_timeout, [&] { return log_.size() >= index && log_[index - 1].is_evaluated; });
  if (!is_known) return std::nullopt;
  return Consent{log_[index - 1].can_commit};
}

std::optional<Executed> Scheduler::on(const Collect& request, sim::NodeId) {
  const Index index = request.index;
  const bool is_known = changed_.wait(
      options_.rpc_timeout, [&] { return log_.size() >= index && log_[index - 1].is_finished; });
  if (!is_known) return std::nullopt;
  return log_[index - 1].result;
}

std::optional<Seen> Scheduler::on(const ReadAt& request, sim::NodeId) {
  if (!changed_.wait(options_.rpc_timeout, [&] { return finished() >= request.position; })) {
    return std::nullopt;
  }
  const Index position = request.or_later ? finished() : request.position;
  return Seen{position, value_at(request.key, position)};
}

Index Scheduler::finished() const {
  return in_progress_.empty() ? log_.size() : *in_progress_.begin() - 1;
}

Value Scheduler::value_at(const std::string& key, Index position) const {
  const auto found = store_.find(key);
  if (found == store_.end()) return {};
  const auto& versions = found->second;
  const auto last = std::find_if(versions.rbegin(), versions.rend(),
                                 [&](const auto& version) { return version.first <= position; });
  return last == versions.rend() ? Value{} : last->second;
}

}  // namespace ordeal::protocols::calvin
