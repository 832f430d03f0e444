#include "protocols/systems/sharded_store/shard.hpp"

#include <algorithm>

#include "protocols/lib/micro_operation.hpp"
#include "protocols/systems/sharded_store/events.hpp"

namespace ordeal::protocols::sharded_store {

// Transactions

// Runs `steps` without changing the state, and collects their locks and writes in `accesses`.
Executed Shard::evaluate(const std::vector<Step>& steps, Accesses& accesses) const {
  Executed result;
  for (const Step& step : steps) {
    const std::string& key = step.operation.key;
    const bool writes = step.operation.function != MicroFunction::read;
    if (rules_.shard_checks_owner && !owns(key)) return {Verdict::moved};
    if (is_blocked(key, writes)) return {Verdict::aborted};
    std::optional<Elements>& buffered = accesses[key];
    const auto row = state.rows.find(key);
    Elements value = buffered ? *buffered : row != state.rows.end() ? row->second : Elements{};
    if (step.expected && value != Elements{*step.expected}) return {Verdict::refused};
    if (!apply_micro_operation(step.operation, value)) return {Verdict::refused};
    result.reads.push_back(writes ? Elements{} : value);
    if (writes) buffered = step.deletes ? Elements{} : std::move(value);
  }
  return result;
}

bool Shard::is_blocked(const std::string& key, bool writes) const {
  if (!writes && !rules_.reads_respect_locks) return false;
  return std::ranges::any_of(state.prepared, [&](const auto& transaction) {
    const auto lock = transaction.second.find(key);
    return lock != transaction.second.end() && (writes || lock->second);
  });
}

// Stores the buffered values, and returns their keys.
std::vector<std::string> Shard::write_all(const Accesses& accesses) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : accesses) {
    if (!value) continue;
    write(key, *value);
    keys.push_back(key);
  }
  return keys;
}

void Shard::write(const std::string& key, const Elements& value) {
  if (value.empty()) {
    state.rows.erase(key);
  } else {
    state.rows[key] = value;
  }
  if (rules_.move_sends_changes && state.outgoing && state.outgoing->range.contains(key))
    state.changes[key] = value;
}

Executed Shard::query(const Read& read) const {
  Accesses accesses;
  return evaluate(read.steps, accesses);
}

Executed Shard::apply(const Execute& request) {
  Accesses accesses;
  Executed result = evaluate(request.steps, accesses);
  if (result.verdict == Verdict::ok) node_.emit(Ended{std::nullopt, true, write_all(accesses)});
  return result;
}

Locked Shard::apply(const Lock& request) {
  const commit::TransactionId& transaction = request.transaction;
  LastVote& last = state.votes[transaction.session];
  if (transaction.number == last.number) return {true, last.result};
  if (transaction.number < last.number) return {false, {Verdict::aborted}};  // abandoned
  Accesses accesses;
  const Executed result = evaluate(request.steps, accesses);
  if (result.verdict != Verdict::ok) return {false, result};
  if (!state.transactions.prepare(transaction, request.coordinator))
    return {false, {Verdict::aborted}};
  state.prepared[transaction] = std::move(accesses);
  last = {transaction.number, result};
  node_.emit(Prepared{transaction});
  return {true, result};
}

// The range may be frozen by now. It has not left, because the move waits for this transaction.
commit::Finished Shard::apply(const commit::Finish& request) {
  if (!state.transactions.finish(request)) return {};
  const Accesses accesses = std::move(state.prepared.extract(request.transaction).mapped());
  Ended ended{request.transaction, request.decision.committed, {}};
  if (ended.committed) ended.written = write_all(accesses);
  node_.emit(ended);
  return {};
}

// Moves: the source

HandOffStatus Shard::apply(const HandOff& request) {
  if (request.move.number > state.last_move) {
    state.last_move = request.move.number;
    state.outgoing = request.move;
  }
  return {};
}

Done Shard::apply(const Freeze& freeze) {
  const Move& move = *state.outgoing;
  state.ranges.assign(move.range, freeze.is_frozen ? move.to : self_);
  node_.emit(MoveAdvanced{move, freeze.is_frozen ? MoveStep::frozen : MoveStep::thawed});
  return {};
}

Done Shard::apply(const Drop&) {
  const Move move = *std::exchange(state.outgoing, std::nullopt);
  state.changes.clear();
  if (rules_.source_deletes_range)
    std::erase_if(state.rows, [&](const auto& row) { return move.range.contains(row.first); });
  node_.emit(MoveAdvanced{move, MoveStep::dropped});
  return {};
}

bool Shard::has_locks(const Range& range) const {
  return std::ranges::any_of(state.prepared, [&](const auto& transaction) {
    const auto lock = transaction.second.lower_bound(range.first);
    return lock != transaction.second.end() && range.contains(lock->first);
  });
}

Rows Shard::rows_in(const Range& range) const {
  return {state.rows.lower_bound(range.first),
          range.end.empty() ? state.rows.end() : state.rows.lower_bound(range.end)};
}

Keys Shard::query(const ListKeys&) const {
  Keys owned;
  for (const auto& [key, value] : state.rows) {
    if (owns(key)) owned.keys.push_back(key);
  }
  return owned;
}

// Moves: the target

bool Shard::is_stale(const Move& move) const {
  return rules_.install_is_fenced && move.number <= state.last_move;
}

// Successive leaders of the source may send different copies, in any order. They differ only in
// keys that Install overwrites.
Done Shard::apply(const Copy& copy) {
  if (is_stale(copy.move)) return {};
  for (const auto& [key, value] : copy.rows) write(key, value);
  return {};
}

Done Shard::apply(const Install& install) {
  if (is_stale(install.move)) return {};
  for (const auto& [key, value] : install.changes) write(key, value);
  state.last_move = std::max(state.last_move, install.move.number);
  state.ranges.assign(install.move.range, self_);
  node_.emit(MoveAdvanced{install.move, MoveStep::installed});
  return {};
}

}  // namespace ordeal::protocols::sharded_store
