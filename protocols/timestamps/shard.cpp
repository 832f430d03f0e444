// Implements a shard's reads, its participant role in two-phase commit, and crash recovery.
#include "protocols/timestamps/shard.hpp"

#include <algorithm>

#include "protocols/timestamps/facts.hpp"

namespace ordeal::protocols::timestamps {

Shard::Shard(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, "log"), changed_(node) {
  log_.recover([this](const Record& record) { recover(record); });
  ++incarnation_;
  log_.append({});
  log_.sync();
  // The crash may have interrupted a commit wait, so finish it before exposing any recovered
  // commit.
  wait_until_past(last_stamp_);
}

void Shard::recover(const Record& record) {
  last_stamp_ = std::max(last_stamp_, record.stamp);
  switch (record.kind) {
    case RecordKind::life:
      ++incarnation_;
      break;
    case RecordKind::bound:
      bound_ = record.stamp;
      break;
    case RecordKind::prepared:
      prepared_[record.transaction] = {record.stamp, record.accesses, record.coordinator, {}};
      for (const auto& [key, access] : record.accesses) {
        locks_.acquire(record.transaction, key, access.value.has_value());
      }
      break;
    case RecordKind::committed:
    case RecordKind::aborted:
      if (!record.accesses.empty()) prepared_[record.transaction].accesses = record.accesses;
      conclude(
          record.transaction,
          {record.kind == RecordKind::committed ? Fate::committed : Fate::aborted, record.stamp});
      break;
  }
}

void Shard::start() {
  node_.spawn("inquiries", [this] { inquire_for_ever(); });
}

// Reads

// Waits briefly for any prepared write to the key. Reading the version that is about to be replaced
// would force the reader to abort later.
std::optional<Seen> Shard::on(const Read& read, sim::NodeId) {
  changed_.wait(options_.answer_timeout / 2,
                [&] { return !is_written_below(read.key, last_stamp_); });
  const Version* version = last(read.key);
  return version == nullptr ? Seen{0, {}, incarnation_}
                            : Seen{version->stamp, version->value, incarnation_};
}

// A commit timestamp can equal the prepare timestamp, so a read at exactly the prepare timestamp
// must also wait for the outcome.
std::optional<Seen> Shard::on(const ReadAt& read, sim::NodeId) {
  if (options_.rules.reads_bind) bind(read.moment);
  const bool is_settled = changed_.wait(options_.answer_timeout, [&] {
    return !options_.rules.reader_waits_for_prepared || !is_written_below(read.key, read.moment);
  });
  if (!is_settled) return std::nullopt;
  node_.note(ReadBelow{read.key, read.moment});
  Seen answer{0, {}, incarnation_};
  const auto found = store_.find(read.key);
  if (found == store_.end()) return answer;
  for (const Version& version : found->second) {
    if (version.stamp <= read.moment) answer = {version.stamp, version.value, incarnation_};
  }
  return answer;
}

bool Shard::is_written_below(const std::string& key, Stamp moment) const {
  return std::ranges::any_of(prepared_, [&](const auto& prepared) {
    const auto access = prepared.second.accesses.find(key);
    return prepared.second.stamp <= moment && access != prepared.second.accesses.end() &&
           access->second.value.has_value();
  });
}

// Ensures that transactions prepared from now on commit above the read timestamp `moment`. The
// bound is logged well ahead of `moment`, so that few reads have to wait for a disk write.
void Shard::bind(Stamp moment) {
  constexpr Stamp kAhead = 100'000'000;
  last_stamp_ = std::max(last_stamp_, moment);
  if (moment > bound_ && options_.rules.reads_bind_over_crashes) {
    bound_ = moment + kAhead;
    log_.append({RecordKind::bound, {}, bound_, {}, {}});
  }
  log_.sync();
}

const Version* Shard::last(const std::string& key) const {
  const auto found = store_.find(key);
  return found == store_.end() ? nullptr : &found->second.back();
}

// Two-phase commit

std::optional<Vote> Shard::on(const Prepare& request, sim::NodeId from) {
  const TransactionId& transaction = request.transaction;
  if (outcomes_.contains(transaction)) return std::nullopt;  // stale duplicate
  if (!prepared_.contains(transaction)) {
    const Accesses ours = ours_of(request.accesses);
    if (!prepare(transaction, ours, from)) return Vote{false, 0};
    log_.append({RecordKind::prepared, transaction, prepared_[transaction].stamp, from, ours});
  }
  const Stamp stamp = prepared_[transaction].stamp;
  log_.sync();
  return Vote{true, stamp};
}

// Locks the transaction's keys until its outcome is known, and assigns a prepare timestamp. Returns
// false if another transaction holds a conflicting lock or a version that was read has been
// replaced. Transactions never wait for locks, so deadlock is impossible.
bool Shard::prepare(const TransactionId& transaction, const Accesses& accesses,
                    sim::NodeId coordinator) {
  for (const auto& [key, access] : accesses) {
    const Version* version = last(key);
    const bool is_last = access.seen == (version == nullptr ? 0 : version->stamp);
    if ((options_.rules.versions_are_compared && !is_last) ||
        !locks_.acquire(transaction, key, access.value.has_value())) {
      locks_.release(transaction);
      return false;
    }
  }
  prepared_[transaction] = {next_stamp(), accesses, coordinator, node_.clock().monotonic()};
  return true;
}

Accesses Shard::ours_of(const Accesses& accesses) const {
  Accesses ours;
  for (const auto& [key, access] : accesses) {
    if (options_.owner_of(key) == node_.id()) ours[key] = access;
  }
  return ours;
}

Stamp Shard::next_stamp() {
  last_stamp_ = std::max(last_stamp_ + 1, true_time(node_, options_.uncertainty).latest);
  return last_stamp_;
}

void Shard::on(const Decide& decision, sim::NodeId) { obey(decision, By::told); }

void Shard::obey(const Decide& decision, By by) {
  if (!prepared_.contains(decision.transaction)) return;
  note_end(decision, by);
  const bool commits = decision.outcome.fate == Fate::committed;
  log_.append({commits ? RecordKind::committed : RecordKind::aborted,
               decision.transaction,
               decision.outcome.stamp,
               {},
               {}});
  conclude(decision.transaction, decision.outcome);
}

void Shard::note_end(const Decide& decision, By by) {
  Concluded fact{decision.transaction, decision.outcome, by, {}};
  for (const auto& [key, access] : prepared_[decision.transaction].accesses) {
    if (access.value) fact.written.push_back(key);
  }
  node_.note(fact);
}

// Applies the outcome and releases the locks. No sync is needed, because a participant that loses
// the outcome in a crash asks the coordinator again.
void Shard::conclude(const TransactionId& transaction, const Known& outcome) {
  if (outcome.fate == Fate::committed) {
    for (auto& [key, access] : prepared_[transaction].accesses) {
      if (access.value) store_[key].push_back({outcome.stamp, std::move(*access.value)});
    }
    last_stamp_ = std::max(last_stamp_, outcome.stamp);
  }
  prepared_.erase(transaction);
  outcomes_[transaction] = outcome;
  locks_.release(transaction);
  changed_.notify_all();
}

void Shard::inquire_for_ever() {
  while (true) {
    node_.sleep(options_.inquiry_interval);
    std::vector<std::pair<TransactionId, sim::NodeId>> silent;
    const sim::Duration now = node_.clock().monotonic();
    for (const auto& [transaction, prepared] : prepared_) {
      const bool is_ours = prepared.coordinator == node_.id();
      if (is_ours || now - prepared.since < options_.inquiry_interval) continue;
      silent.emplace_back(transaction, prepared.coordinator);
    }
    for (const auto& [transaction, coordinator] : silent) {
      const auto known = node_.call(coordinator, Inquire{transaction}, options_.answer_timeout);
      if (known && known->fate != Fate::undecided) obey({transaction, *known}, By::asked);
    }
  }
}

}  // namespace ordeal::protocols::timestamps
