#include "protocols/systems/kafka/cleanup_properties.hpp"

#include "protocols/systems/kafka/committed_records.hpp"

namespace ordeal::protocols::kafka {
namespace {

// The time that a cleaner gets after the healing, in addition to two of its intervals.
constexpr sim::Duration kCleanerGrace = std::chrono::seconds(10);

}  // namespace

CleanupProperties::CleanupProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options), partitions_(options.partitions) {
  watch_committed_records(world, [this](Partition number, Offset, const Record& record) {
    if (options_.is_cleaned(number)) add(partitions_[number], record);
  });
  watch(&CleanupProperties::on_appended);
  watch(&CleanupProperties::on_cleaned);
  watch(&CleanupProperties::on_delivered);
  watch<BecameLeader>([this](const BecameLeader& event, const sim::Node& node) {
    if (!options_.is_cleaned(event.partition)) return;
    partitions_[event.partition].readable = 0;  // its high watermark may lag
    check_replica(event.partition, node);
  });
  watch<LogReplaced>([this](const LogReplaced& event, const sim::Node& node) {
    held(follower_reset_);
    check_replica(event.partition, node);
  });
  watch<OutOfRange>([this](const OutOfRange& event, const sim::Node& node) {
    held(consumer_reset_);
    const Observed& partition = partitions_[event.partition];
    const auto next = partition.required.lower_bound(event.position);
    const Offset kept = next == partition.required.end() ? partition.committed.size() : *next;
    expect(missed_, kept > event.position && kept >= event.start, [&] {
      return node.name() + " received an out-of-range error for " + describe(event.partition, kept);
    });
  });
}

void CleanupProperties::add(Observed& partition, const Record& record) {
  std::vector<Entry>& committed = partition.committed;
  while (committed.size() <= record.offset) {  // a broken leader may have left a gap
    partition.required.insert(committed.size());
    committed.emplace_back();
  }
  Entry& entry = committed.back();
  entry = {record, record.kind == RecordKind::transactional};
  if (entry.is_open) partition.open[record.producer.id].push_back(record.offset);
  if (record.is_marker()) entry.transaction = std::exchange(partition.open[record.producer.id], {});
  for (const Offset offset : entry.transaction) {
    committed[offset].is_open = false;
    committed[offset].is_aborted = record.kind == RecordKind::abort;
  }
  for (Offset& next = partition.stable; next < committed.size() && !committed[next].is_open;
       ++next) {
    if (!committed[next].is_aborted && !committed[next].record.is_marker())
      partition.latest[committed[next].record.key] = next;
  }
}

// Returns true if a broker whose clock reads `now` may remove the stable record at `offset`.
bool CleanupProperties::is_obsolete(const Observed& partition, Offset offset,
                                    sim::Duration now) const {
  const CleanupOptions& cleanup = options_.cleanup;
  const Entry& entry = partition.committed[offset];
  const sim::Duration age = std::max(now - entry.record.timestamp, sim::Duration::zero());
  const bool is_excess = partition.stable - offset > cleanup.retention_records;
  if (cleanup.deletes() && (age >= cleanup.retention || is_excess)) return true;
  if (!cleanup.compacts() || age < cleanup.compaction_lag) return false;
  const bool is_past_horizon = now - entry.first_cleaned_at >= cleanup.delete_retention;
  if (entry.record.is_marker()) {
    const auto is_required = [&](Offset record) { return partition.required.contains(record); };
    return is_past_horizon && std::ranges::none_of(entry.transaction, is_required);
  }
  return entry.is_aborted || partition.latest.at(entry.record.key) > offset ||
         (entry.record.is_tombstone && is_past_horizon);
}

// A leader could otherwise make a record expire early.
void CleanupProperties::on_appended(const Appended& event, const sim::Node& node) {
  if (!options_.is_cleaned(event.partition)) return;
  const Record& record = log_of(node, event.partition).at(event.end - 1);
  expect(removed_, record.timestamp >= node.clock().wall().time_since_epoch(),
         [&] { return node.name() + " backdated " + describe(event.partition, record.offset); });
}

void CleanupProperties::on_cleaned(const LogCleaned& event, const sim::Node& node) {
  Observed& partition = partitions_[event.partition];
  const sim::Duration now = node.clock().wall().time_since_epoch();
  const auto end = partition.required.lower_bound(partition.stable);
  for (auto next = partition.required.begin(); next != end;) {
    Entry& entry = partition.committed[*next];
    entry.first_cleaned_at = std::min(entry.first_cleaned_at, now);
    next = is_obsolete(partition, *next, now) ? partition.required.erase(next) : std::next(next);
  }
  check_replica(event.partition, node);
  const Log& log = log_of(node, event.partition);
  const auto size = std::ranges::count(log.view(0, log.end()), false, &Record::is_removed);
  if (log.bounds().start > 0) held(start_advanced_);
  if (log.bounds().start + static_cast<Offset>(size) < log.end()) held(compacted_);
  if (log.bounds().purged > 0 && log.find(log.bounds().purged - 1) == nullptr) held(purged_);
}

void CleanupProperties::check_replica(Partition number, const sim::Node& node) {
  const Observed& partition = partitions_[number];
  const Log& log = log_of(node, number);
  const auto expect_record = [&](Offset offset) {
    expect(removed_, offset >= log.bounds().start && log.find(offset) != nullptr,
           [&] { return node.name() + " has removed " + describe(number, offset); });
  };
  const Offset end = std::max(log.end(), node.program<Broker>()->replica(number)->high_watermark());
  for (const Offset offset : partition.required) {
    if (offset < end) expect_record(offset);
  }
  for (Offset offset = partition.committed.size(); offset < end; ++offset) expect_record(offset);
}

void CleanupProperties::on_delivered(const Delivered& event, const sim::Node& node) {
  Observed& partition = partitions_[event.partition];
  if (event.values.empty())
    partition.drained_at = std::max(partition.drained_at.value_or(0), event.end);
  expect(missed_, event.end <= partition.committed.size(),
         [&] { return node.name() + " passed " + describe(event.partition, event.end - 1); });
  const auto end = partition.required.lower_bound(event.end);
  for (auto next = partition.required.lower_bound(event.from); next != end; ++next) {
    const Entry& entry = partition.committed[*next];
    expect(missed_, event.values.contains(*next) || entry.record.is_marker() || entry.is_aborted,
           [&] { return node.name() + " did not receive " + describe(event.partition, *next); });
  }
  for (const auto& received : event.values) {
    const Offset offset = received.first;
    const bool is_original = offset >= event.from && offset < partition.committed.size() &&
                             partition.committed[offset].record.value == received.second;
    expect(missed_, is_original, [&] {
      return node.name() + " read from offset " + std::to_string(event.from) + " and received " +
             std::to_string(received.second) + " at " + describe(event.partition, offset);
    });
  }
}

void CleanupProperties::before_healing() {
  healed_at_ = world_.now();
  for (Observed& partition : partitions_) {
    partition.stable_when_healed = partition.stable;
    partition.end_when_healed = partition.committed.size();
  }
}

// Returns a record that the replica would not have if it had cleaned its log since the healing.
// Both policies end at the first young record, although timestamps need not be in order.
std::optional<Offset> CleanupProperties::first_overdue(Partition number,
                                                       const sim::Node& node) const {
  const CleanupOptions& cleanup = options_.cleanup;
  const Observed& partition = partitions_[number];
  const sim::Duration healed = node.clock().wall().time_since_epoch() - (world_.now() - healed_at_);
  std::vector<Offset> kept;
  std::map<std::string, Offset> seen;
  bool is_compactable = cleanup.compacts();
  for (const Record& record : log_of(node, number).view(0, partition.stable_when_healed)) {
    const sim::Duration age = std::max(healed - record.timestamp, sim::Duration::zero());
    if (age < cleanup.compaction_lag) is_compactable = false;
    if (record.is_removed) continue;
    const bool is_expired = kept.empty() && age >= cleanup.retention;
    kept.push_back(record.offset);
    if (cleanup.deletes() && (is_expired || kept.size() > cleanup.retention_records))
      return kept.front();
    if (!is_compactable || record.is_marker()) continue;
    const auto horizon =
        record.delete_horizon.value_or(record.timestamp + cleanup.delete_retention);
    const bool is_purgeable = record.is_tombstone && horizon <= healed;
    if (is_purgeable || partition.committed[record.offset].is_aborted) return record.offset;
    if (!seen.emplace(record.key, record.offset).second) return seen.at(record.key);
  }
  return std::nullopt;
}

bool CleanupProperties::is_next_pass_distant() const {
  const sim::Duration interval = options_.cleanup.interval;
  return interval > kCleanerGrace && world_.now() - healed_at_ < 2 * interval;
}

std::vector<Warning> CleanupProperties::warnings() const {
  if (!is_next_pass_distant()) return {};
  return {
      {"",
       "a dead cleaner would go unnoticed: raise time.recover to three times cleanup_interval"}};
}

void CleanupProperties::check_liveness() {
  if (is_next_pass_distant()) return;
  const bool is_overdue = world_.now() - healed_at_ > 2 * options_.cleanup.interval + kCleanerGrace;
  for (Partition i = 0; i < partitions_.size(); ++i) {
    for (const sim::NodeId id : replicas_of(options_, i)) {
      const sim::Node& node = world_.node(id);
      const Broker* broker = node.program<Broker>();
      // A lagging replica may not know which records are stable.
      if (broker == nullptr ||
          broker->replica(i)->high_watermark() < partitions_[i].end_when_healed)
        continue;
      const std::optional<Offset> offset = first_overdue(i, node);
      if (!offset && partitions_[i].is_complete()) continue;
      expect_eventually(cleaned_, !offset, is_overdue, [&] {
        return node.name() + " still has the obsolete offset " + std::to_string(*offset) +
               " of partition " + std::to_string(i);
      });
    }
  }
}

void CleanupProperties::before_final_reads() {
  for (Partition i = 0; i < partitions_.size(); ++i) {
    Observed& partition = partitions_[i];
    const auto is_lagging_leader = [&](sim::NodeId id) {
      const Broker* broker = world_.node(id).program<Broker>();
      return broker != nullptr && broker->replica(i)->state().leader == id &&
             broker->replica(i)->high_watermark() < partition.committed.size();
    };
    if (std::ranges::none_of(replicas_of(options_, i), is_lagging_leader))
      partition.readable = partition.stable;
    partition.drained_at.reset();
  }
}

void CleanupProperties::finish() {
  for (Partition i = 0; i < partitions_.size(); ++i) {
    const std::optional<Offset> end = partitions_[i].drained_at;
    if (!end) continue;
    expect(missed_, *end >= partitions_[i].readable,
           [&] { return "the final polls ended before " + describe(i, *end); });
  }
}

std::vector<Diagnostic> CleanupProperties::diagnostics() const {
  if (std::ranges::all_of(partitions_, &Observed::is_complete)) return {};
  const CleanupOptions& cleanup = options_.cleanup;
  const std::string model = !cleanup.compacts() ? "delete"
                            : cleanup.deletes() ? "compact-delete"
                                                : "compact";
  Diagnostic advice{
      "The cleanup policy removed records. If the checks do not yet allow for that, use",
      {"logs: `check: [{kafka: {model: " + model + "}}, invariants]`"}};
  advice.lines.emplace_back(
      cleanup.deletes() ? "registers: `check: [{eventual-consistency: {model: weak}}, invariants]`"
                        : "registers: `check: [linearizable, invariants]`");
  return {advice};
}

std::string CleanupProperties::describe(Partition number, Offset offset) const {
  const Observed& partition = partitions_[number];
  const std::string position =
      "offset " + std::to_string(offset) + " of partition " + std::to_string(number);
  if (offset >= partition.committed.size()) return position + ", which is not committed";
  const Record& record = partition.committed[offset].record;
  const std::string content = record.is_marker() ? "a transaction marker"
                              : record.is_tombstone
                                  ? "the tombstone of " + record.key
                                  : record.key + " = " + std::to_string(record.value);
  return position + " (" + content + ")" +
         (partition.required.contains(offset) ? ", which the cleanup policy still retains" : "");
}

}  // namespace ordeal::protocols::kafka
