#include "protocols/systems/kafka/transaction_properties.hpp"

#include "protocols/systems/kafka/committed_records.hpp"

namespace ordeal::protocols::kafka {
namespace {

// The time for elections and markers, in addition to the timeouts.
constexpr sim::Duration kMarkerTimeout = std::chrono::seconds(3);

std::string transaction_text(const ProducerId& producer) {
  return "the transaction of producer " + std::to_string(producer.id) + " in epoch " +
         std::to_string(producer.epoch);
}

std::string position_text(Partition partition, Offset offset) {
  return "offset " + std::to_string(offset) + " of partition " + std::to_string(partition);
}

std::string marker_text(RecordKind marker) {
  return marker == RecordKind::commit ? "committed" : "aborted";
}

}  // namespace

TransactionProperties::TransactionProperties(sim::World& world, const Options& options)
    : WorldProperties(world),
      time_to_end_(options.session + options.transaction_timeout + kMarkerTimeout) {
  watch_committed_records(world, [this](Partition partition, Offset offset, const Record& record) {
    if (record.is_marker()) on_marker(partition, record);
    if (record.kind != RecordKind::transactional) return;
    records_[{partition, offset}] = {record.producer};
    open_[{partition, record.producer.id}].push_back(offset);
  });
  watch(&TransactionProperties::on_consumed);
  held_on<TransactionTimedOut>(timed_out_);
  held_on<ProducerFenced>(fenced_);
}

void TransactionProperties::on_marker(Partition partition, const Record& marker) {
  if (marker.kind == RecordKind::abort) held(aborted_);
  const ProducerId ended{marker.producer.id, marker.producer.epoch - 1};
  const auto first = first_markers_.try_emplace(ended, partition, marker.kind).first->second;
  expect(atomic_, first.second == marker.kind, [&] {
    return transaction_text(ended) + " was " + marker_text(first.second) + " in partition " +
           std::to_string(first.first) + " and " + marker_text(marker.kind) + " in partition " +
           std::to_string(partition);
  });
  for (const Offset offset : std::exchange(open_[{partition, ended.id}], {})) {
    Transactional& record = records_.at({partition, offset});
    record.marker = marker.kind;
    expect(atomic_, record.producer == ended, [&] {
      return position_text(partition, offset) + " belongs to " + transaction_text(record.producer) +
             ", and was " + marker_text(marker.kind) + " with that of epoch " +
             std::to_string(ended.epoch);
    });
  }
}

void TransactionProperties::on_consumed(const Consumed& event, const sim::Node& node) {
  for (const Offset offset : event.transactional) {
    const auto found = records_.find({event.partition, offset});
    const auto marker = found == records_.end() ? std::nullopt : found->second.marker;
    expect(invisible_, marker == RecordKind::commit, [&] {
      return node.name() + " read " + position_text(event.partition, offset) +
             " with read_committed, and its transaction " +
             (marker ? "was aborted" : "is still open");
    });
  }
}

void TransactionProperties::before_healing() {
  healed_at_ = world_.now();
  for (const auto& [writer, offsets] : open_) {
    if (!offsets.empty()) open_when_healed_.emplace_back(writer.first, offsets.front());
  }
}

void TransactionProperties::check_liveness() {
  const bool is_overdue = world_.now() - healed_at_ >= time_to_end_;
  if (!records_.empty()) held(end_);
  for (const RecordId& id : open_when_healed_) {
    const Transactional& record = records_.at(id);
    expect_eventually(end_, record.marker.has_value(), is_overdue, [&] {
      return transaction_text(record.producer) + " is still open, and blocks consumers at " +
             position_text(id.first, id.second);
    });
  }
}

}  // namespace ordeal::protocols::kafka
