#include "protocols/systems/kafka/processor_properties.hpp"

#include <algorithm>

#include "protocols/systems/kafka/committed_records.hpp"

namespace ordeal::protocols::kafka {

ProcessorProperties::ProcessorProperties(sim::World& world, const ProcessorOptions& options)
    : WorldProperties(world), options_(options), inputs_(options.inputs) {
  if (options.commit != CommitPoint::after)
    at_most_once_ = declare("at-most-once", PropertyKind::always);
  if (options.commit != CommitPoint::before)
    at_least_once_ = declare("at-least-once", PropertyKind::eventually);
  watch_committed_records(world, [this](Partition partition, Offset offset, const Record& record) {
    on_record(partition, offset, record);
  });
  watch(&ProcessorProperties::on_ownership_changed);
  watch<OutputRead>([this](const OutputRead& event) {
    const auto end = unread_.find(event.key);
    if (end != unread_.end() && end->second <= event.end) unread_.erase(end);
  });
  held_on<Fenced>(fenced_);
  watch<Expelled>([this](const Expelled& event) {
    held(expelled_);
    expelled_in_[event.member] = std::max(expelled_in_[event.member], event.generation);
    owned_.erase(event.member);
  });
}

void ProcessorProperties::on_ownership_changed(const OwnershipChanged& event) {
  const Membership& owner = event.owner;
  owned_.erase(owner.member);
  if (owner.generation <= expelled_in_[owner.member]) return;  // already expelled
  for (const auto& entry : owned_) {
    const OwnershipChanged& other = entry.second;
    for (const Partition partition : event.partitions) {
      expect(one_owner_, std::ranges::count(other.partitions, partition) == 0, [&] {
        return world_.node(owner.member.node).name() + " takes partition " +
               std::to_string(partition) + " in generation " + std::to_string(owner.generation) +
               ", while " + world_.node(other.owner.member.node).name() +
               ", a member, has it from generation " + std::to_string(other.owner.generation);
      });
    }
  }
  owned_[owner.member] = event;
}

void ProcessorProperties::on_record(Partition partition, Offset offset, const Record& record) {
  if (partition < inputs_.size()) return inputs_[partition].values.push_back(record.value);
  if (partition == options_.output()) {
    output_end_ = offset + 1;
  } else if (partition != options_.kafka.offsets_partition()) {
    return;
  }
  if (record.kind == RecordKind::plain) return take_effect(partition, record);
  if (!record.is_marker()) return open_[{partition, record.producer.id}].push_back(record);
  const auto ended = open_.extract({partition, record.producer.id});
  if (ended.empty() || record.kind == RecordKind::abort) return;
  for (const Record& earlier : ended.mapped()) take_effect(partition, earlier);
}

void ProcessorProperties::take_effect(Partition partition, const Record& record) {
  if (partition != options_.output()) {
    for (const auto& [input, offset] : from_content<GroupRecord>(record.content).offsets) {
      if (offset <= inputs_[input].committed) continue;
      inputs_[input].committed = offset;
      progress_at_ = world_.now();
    }
    return;
  }
  unread_[record.key] = output_end_;
  const auto origin = from_content<Origin>(record.content);
  const RecordId id{origin.partition, origin.offset};
  const bool is_first = processed_by_.emplace(id, origin.processor).second;
  if (!is_first) held(repeated_);
  if (!at_most_once_) return;
  expect(*at_most_once_, is_first, [&] {
    return record_text(id) + " was processed by " + world_.node(processed_by_.at(id)).name() +
           ", and again by " + world_.node(origin.processor).name();
  });
}

void ProcessorProperties::before_healing() {
  progress_at_ = world_.now();
  for (Input& input : inputs_) input.end_when_healed = input.values.size();
}

// The next commit may have to wait for elections, a transaction's timeout, a few rebalances and the
// processing of a batch.
bool ProcessorProperties::has_stalled() const {
  const Options& kafka = options_.kafka;
  const sim::Duration batch = options_.work * static_cast<std::int64_t>(options_.batch_max);
  return world_.now() - progress_at_ >= std::chrono::seconds(2) + kafka.session +
                                            kafka.transaction_timeout + 5 * kafka.group.session +
                                            options_.poll + batch;
}

bool ProcessorProperties::is_output_open() const {
  return !open_.empty() && open_.begin()->first.first == options_.output();
}

bool ProcessorProperties::had_time_to_converge() const {
  const auto is_done = [](const Input& input) { return input.committed == input.values.size(); };
  const bool is_idle = std::ranges::all_of(inputs_, is_done) && !is_output_open();
  return is_idle ? !has_final_reads_ || unread_.empty() : has_stalled();
}

void ProcessorProperties::check_liveness() {
  for (Partition i = 0; i < inputs_.size(); ++i) {
    const Input& input = inputs_[i];
    expect_eventually(catches_up_, input.committed >= input.end_when_healed, has_stalled(), [&] {
      return "the group has not committed past " + record_text({i, input.committed}) +
             ", which was produced before the faults ended";
    });
  }
}

void ProcessorProperties::finish() {
  for (Partition i = 0; i < inputs_.size(); ++i) {
    const Input& input = inputs_[i];
    // The coordinator may write the marker for the offsets before that for the output.
    if (is_output_open()) continue;
    for (Offset offset = 0; offset < std::min(input.committed, input.end_when_healed); ++offset) {
      const bool is_done = processed_by_.contains({i, offset});
      if (!is_done) held(skipped_);
      if (!at_least_once_) continue;
      expect(*at_least_once_, is_done, [&] {
        return "no consumer has processed " + record_text({i, offset}) + ", and offset " +
               std::to_string(input.committed) + " is committed";
      });
    }
  }
}

std::vector<Diagnostic> ProcessorProperties::diagnostics() const {
  return {{"Record processing",
           {std::to_string(processed_by_.size()) + " processed, " +
            std::to_string(all()[repeated_].checks) + " repeated, " +
            std::to_string(all()[skipped_].checks) + " skipped"}}};
}

std::string ProcessorProperties::record_text(const RecordId& id) const {
  return "record " + std::to_string(inputs_.at(id.first).values.at(id.second)) + " (partition " +
         std::to_string(id.first) + ", offset " + std::to_string(id.second) + ")";
}

}  // namespace ordeal::protocols::kafka
