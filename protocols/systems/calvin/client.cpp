#include "protocols/systems/calvin/client.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::calvin {
namespace {

bool is_read(const MicroOperation& part) { return part.function == MicroFunction::read; }

std::set<std::string> keys_of(const std::vector<MicroOperation>& parts) {
  std::set<std::string> keys;
  for (const MicroOperation& part : parts) keys.insert(part.key);
  return keys;
}

// Returns `parts` as they apply to the records to which `index` points. The entry x = 3 points to
// the record "x#3". An update moves that to "x#4", which is usually in another partition.
Transaction through_index(const std::vector<MicroOperation>& parts, const Values& index) {
  Transaction transaction{parts, index};
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const std::string& key = parts[i].key;
    const std::int64_t number = index.at(key).empty() ? 0 : index.at(key).front();
    const std::string record = key + '#' + std::to_string(number);
    transaction.parts[i].key = record;
    if (is_read(parts[i]) || transaction.moves.contains(record)) continue;
    transaction.moves[record] = key + '#' + std::to_string(number + 1);
    transaction.parts.push_back({MicroFunction::write, key, number + 1});
  }
  return transaction;
}

Outcome committed(std::vector<Value> reads) {
  Outcome outcome = Outcome::ok();
  outcome.parts = std::move(reads);
  return outcome;
}

rsm::RetryPolicy submit_policy(const consensus::Group& sequencers, const Options& options,
                               const ClientOptions& client) {
  rsm::RetryPolicy policy = sequencers.retry_policy();
  policy.attempt_timeout += options.epoch;
  policy.retries = client.retries;
  return policy;
}

}  // namespace

CalvinClient::CalvinClient(sim::Node& machine, ProcessNumber process, const ClientOptions& client,
                           const Options& options, const consensus::Group& sequencers)
    : ProtocolClient(machine, process, options, client),
      partitions_(options),
      sequencers_(machine, sequencers.servers, submit_policy(sequencers, options, client), process),
      schedulers_(machine, options, static_cast<std::size_t>(process)) {}

Outcome CalvinClient::perform(const Operation& operation) {
  sim::require(operation.function == Function::transaction, "the nodes execute transactions");
  start_timeout();
  sequencers_.pin(operation.through);
  const sim::Node* through = machine_.world().find(operation.through);
  const bool is_scheduler =
      through != nullptr && std::ranges::count(options_.schedulers, through->id()) != 0;
  schedulers_.pin(is_scheduler ? std::optional(through->id()) : std::nullopt);
  const bool only_reads = std::ranges::all_of(operation.parts, is_read);
  Outcome outcome = only_reads && options_.reads_bypass_log ? snapshot_read(operation.parts)
                                                            : run_until_validated(operation.parts);
  if (only_reads && outcome.type == OutcomeType::info) outcome.type = OutcomeType::fail;
  return outcome;
}

// Performs a read-only transaction without the log. The snapshot is consistent, but may be stale.
Outcome CalvinClient::snapshot_read(const Parts& parts) {
  Snapshot snapshot{options_.rules.monotonic_snapshots ? timestamp_ : 0};
  if (!read(keys_of(parts), snapshot)) return Outcome::failed("timeout");
  Transaction transaction{parts};
  if (options_.transactions == Transactions::dependent) {
    transaction = through_index(parts, snapshot.values);
    if (!read(keys_of(transaction.parts), snapshot)) return Outcome::failed("timeout");
  }
  return committed(evaluate(transaction, snapshot.values).reads);
}

// Each attempt is a new transaction. Its reconnaissance is not older than the position of the
// previous attempt, so it sees the write that caused the abort.
Outcome CalvinClient::run_until_validated(const Parts& parts) {
  while (true) {
    Snapshot snapshot{timestamp_};
    const std::optional<Transaction> transaction = prepare(parts, snapshot);
    if (!transaction) return Outcome::failed("timeout");
    std::optional<Executed> result = execute(*transaction);
    if (!result) return Outcome::in_doubt("timeout");
    if (result->decision == Decision::stale) continue;
    if (result->decision == Decision::overdrawn) return Outcome::refused("aborted: overdrawn");
    if (options_.transactions == Transactions::interactive)
      return committed(evaluate({parts}, snapshot.values).reads);
    result->reads.resize(parts.size());  // drops the updates of the index
    return committed(std::move(result->reads));
  }
}

// Returns the transaction to submit for `parts`, or nullopt if its reconnaissance reads time out.
std::optional<Transaction> CalvinClient::prepare(const Parts& parts, Snapshot& snapshot) {
  if (options_.transactions == Transactions::declared) return Transaction{parts};
  if (options_.transactions == Transactions::dependent) {
    if (!read(keys_of(parts), snapshot)) return std::nullopt;
    return through_index(parts, snapshot.values);
  }
  Transaction transaction;
  std::set<std::string> observed;
  for (const MicroOperation& part : parts) {
    if (is_read(part) || part.function == MicroFunction::add) observed.insert(part.key);
    if (!is_read(part)) transaction.parts.push_back(part);
  }
  if (!read(observed, snapshot)) return std::nullopt;
  transaction.expected = snapshot.values;
  return transaction;
}

// Adds `keys` to `snapshot`. The first scheduler picks the position up to which it has executed,
// and the others read at that position. Returns false on timeout.
bool CalvinClient::read(const std::set<std::string>& keys, Snapshot& snapshot) {
  for (const auto& [partition, owned] : partitions_.split(keys)) {
    const ReadAt request{snapshot.position, !snapshot.is_fixed, owned};
    std::optional<Seen> seen = schedulers_.call(partition, request, deadline_);
    if (!seen) return false;
    snapshot.position = seen->position;
    snapshot.is_fixed = true;
    snapshot.values.merge(seen->values);
    timestamp_ = std::max(timestamp_, seen->position);
  }
  return true;
}

// Submits `transaction` and returns its result, or nullopt on timeout. All participants reach the
// same decision, so the client waits only for one of them, and for those that it reads from.
std::optional<Executed> CalvinClient::execute(const Transaction& transaction) {
  const auto ordered = sequencers_.execute(Submit{transaction}, time_left());
  if (!ordered) return std::nullopt;
  timestamp_ = std::max(timestamp_, ordered->index);
  const Parts& parts = transaction.parts;
  std::set<Partition> sources;
  for (const MicroOperation& part : parts) {
    if (is_read(part)) sources.insert(partitions_.of(part.key));
  }
  if (sources.empty()) sources.insert(partitions_.of(lock_set(transaction).begin()->first));
  Executed result{Decision::committed, std::vector<Value>(parts.size())};
  for (const Partition source : sources) {
    std::optional<Executed> partial = schedulers_.call(source, Collect{ordered->index}, deadline_);
    // The sizes differ only if a broken variant has given the position to another transaction.
    if (!partial || partial->reads.size() != parts.size()) return std::nullopt;
    if (partial->decision != Decision::committed) return partial;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      if (partitions_.of(parts[i].key) == source) result.reads[i] = std::move(partial->reads[i]);
    }
  }
  return result;
}

}  // namespace ordeal::protocols::calvin
