// Implements a shard's reads, its participant role in two-phase commit, and crash recovery.
#include "protocols/systems/spanner/shard.hpp"

#include <algorithm>

#include "protocols/systems/spanner/events.hpp"

namespace ordeal::protocols::spanner {

Shard::Shard(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, "log"), changed_(node) {
  log_.recover([this](const Record& record) { recover(record); });
  ++incarnation_;
  log_.append({});
  log_.sync();
  // The crash may have interrupted a commit wait, so finish it before exposing any recovered
  // commit.
  wait_until_past(last_timestamp_);
}

void Shard::recover(const Record& record) {
  last_timestamp_ = std::max(last_timestamp_, record.timestamp);
  switch (record.kind) {
    case RecordKind::incarnation:
      ++incarnation_;
      break;
    case RecordKind::read_bound:
      read_bound_ = record.timestamp;
      break;
    case RecordKind::prepared:
      prepared_[record.transaction] = {record.timestamp, record.accesses, record.coordinator, {}};
      for (const auto& [key, access] : record.accesses) {
        locks_.acquire(record.transaction, key, access.value.has_value());
      }
      break;
    case RecordKind::committed:
    case RecordKind::aborted:
      if (!record.accesses.empty()) prepared_[record.transaction].accesses = record.accesses;
      apply_outcome(record.transaction,
                    {record.kind == RecordKind::committed ? Status::committed : Status::aborted,
                     record.timestamp});
      break;
  }
}

void Shard::start() {
  node_.spawn("inquiries", [this] { inquiry_loop(); });
}

// Reads

// Waits briefly for any prepared write to the key. Reading the version that is about to be replaced
// would force the reader to abort later.
std::optional<Seen> Shard::on(const Read& read, sim::NodeId) {
  changed_.wait(options_.rpc_timeout / 2,
                [&] { return !has_prepared_write(read.key, last_timestamp_); });
  const Version* version = latest_version(read.key);
  return version == nullptr ? Seen{0, {}, incarnation_}
                            : Seen{version->timestamp, version->value, incarnation_};
}

// A commit timestamp can equal the prepare timestamp, so a read at exactly the prepare timestamp
// must also wait for the outcome.
std::optional<Seen> Shard::on(const ReadAt& read, sim::NodeId) {
  if (options_.rules.commit_above_max_read_ts) record_read(read.read_timestamp);
  const bool is_settled = changed_.wait(options_.rpc_timeout, [&] {
    return !options_.rules.reader_waits_for_prepared ||
           !has_prepared_write(read.key, read.read_timestamp);
  });
  if (!is_settled) return std::nullopt;
  node_.emit(SnapshotRead{read.key, read.read_timestamp});
  Seen response{0, {}, incarnation_};
  const auto found = store_.find(read.key);
  if (found == store_.end()) return response;
  for (const Version& version : found->second) {
    if (version.timestamp <= read.read_timestamp)
      response = {version.timestamp, version.value, incarnation_};
  }
  return response;
}

bool Shard::has_prepared_write(const std::string& key, Timestamp read_timestamp) const {
  return std::ranges::any_of(prepared_, [&](const auto& prepared) {
    const auto access = prepared.second.accesses.find(key);
    return prepared.second.timestamp <= read_timestamp &&
           access != prepared.second.accesses.end() && access->second.value.has_value();
  });
}

// Ensures that transactions prepared from now on commit above the read timestamp `read_timestamp`.
// The bound is logged well ahead of `read_timestamp`, so that few reads have to wait for a disk
// write.
void Shard::record_read(Timestamp read_timestamp) {
  constexpr Timestamp kBoundLead = 100'000'000;
  last_timestamp_ = std::max(last_timestamp_, read_timestamp);
  if (read_timestamp > read_bound_ && options_.rules.max_read_ts_is_durable) {
    read_bound_ = read_timestamp + kBoundLead;
    log_.append({RecordKind::read_bound, {}, read_bound_, {}, {}});
  }
  log_.sync();
}

const Version* Shard::latest_version(const std::string& key) const {
  const auto found = store_.find(key);
  return found == store_.end() ? nullptr : &found->second.back();
}

// Two-phase commit

std::optional<Vote> Shard::on(const Prepare& request, sim::NodeId from) {
  const TransactionId& transaction = request.transaction;
  if (outcomes_.contains(transaction)) return std::nullopt;  // stale duplicate
  if (!prepared_.contains(transaction)) {
    const Accesses local = local_accesses(request.accesses);
    if (!prepare(transaction, local, from)) return Vote{false, 0};
    log_.append({RecordKind::prepared, transaction, prepared_[transaction].timestamp, from, local});
  }
  const Timestamp timestamp = prepared_[transaction].timestamp;
  log_.sync();
  return Vote{true, timestamp};
}

// Locks the transaction's keys until its outcome is known, and assigns a prepare timestamp. Returns
// false if another transaction holds a conflicting lock or a version that was read has been
// replaced. Transactions never wait for locks, so deadlock is impossible.
bool Shard::prepare(const TransactionId& transaction, const Accesses& accesses,
                    sim::NodeId coordinator) {
  for (const auto& [key, access] : accesses) {
    const Version* version = latest_version(key);
    const bool is_latest = access.read_version == (version == nullptr ? 0 : version->timestamp);
    if ((options_.rules.reads_are_validated && !is_latest) ||
        !locks_.acquire(transaction, key, access.value.has_value())) {
      locks_.release(transaction);
      return false;
    }
  }
  prepared_[transaction] = {next_timestamp(), accesses, coordinator, node_.clock().monotonic()};
  return true;
}

Accesses Shard::local_accesses(const Accesses& accesses) const {
  Accesses local;
  for (const auto& [key, access] : accesses) {
    if (options_.owner_of(key) == node_.id()) local[key] = access;
  }
  return local;
}

Timestamp Shard::next_timestamp() {
  last_timestamp_ = std::max(last_timestamp_ + 1, true_time(node_, options_.uncertainty).latest);
  return last_timestamp_;
}

void Shard::on(const Decide& decision, sim::NodeId) {
  follow_decision(decision, OutcomeSource::decide_message);
}

void Shard::follow_decision(const Decide& decision, OutcomeSource source) {
  if (!prepared_.contains(decision.transaction)) return;
  emit_outcome(decision, source);
  const bool commits = decision.outcome.status == Status::committed;
  log_.append({commits ? RecordKind::committed : RecordKind::aborted,
               decision.transaction,
               decision.outcome.timestamp,
               {},
               {}});
  apply_outcome(decision.transaction, decision.outcome);
}

void Shard::emit_outcome(const Decide& decision, OutcomeSource source) {
  OutcomeApplied event{decision.transaction, decision.outcome, source, {}};
  for (const auto& [key, access] : prepared_[decision.transaction].accesses) {
    if (access.value) event.written.push_back(key);
  }
  node_.emit(event);
}

// Applies the outcome and releases the locks. No sync is needed, because a participant that loses
// the outcome in a crash asks the coordinator again.
void Shard::apply_outcome(const TransactionId& transaction, const Known& outcome) {
  if (outcome.status == Status::committed) {
    for (auto& [key, access] : prepared_[transaction].accesses) {
      if (access.value) store_[key].push_back({outcome.timestamp, std::move(*access.value)});
    }
    last_timestamp_ = std::max(last_timestamp_, outcome.timestamp);
  }
  prepared_.erase(transaction);
  outcomes_[transaction] = outcome;
  locks_.release(transaction);
  changed_.notify_all();
}

void Shard::inquiry_loop() {
  while (true) {
    node_.sleep(options_.inquiry_interval);
    std::vector<std::pair<TransactionId, sim::NodeId>> overdue;
    const sim::Duration now = node_.clock().monotonic();
    for (const auto& [transaction, prepared] : prepared_) {
      const bool is_coordinator = prepared.coordinator == node_.id();
      if (is_coordinator || now - prepared.since < options_.inquiry_interval) continue;
      overdue.emplace_back(transaction, prepared.coordinator);
    }
    for (const auto& [transaction, coordinator] : overdue) {
      const auto response = node_.call(coordinator, Inquire{transaction}, options_.rpc_timeout);
      if (response && response->status != Status::undecided)
        follow_decision({transaction, *response}, OutcomeSource::inquiry);
    }
  }
}

}  // namespace ordeal::protocols::spanner
