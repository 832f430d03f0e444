#include "protocols/systems/flink/properties.hpp"

namespace ordeal::protocols::flink {
namespace {

// The time that Kafka may need to elect leaders and to write a transaction's markers.
constexpr sim::Duration kKafkaRecovery = std::chrono::seconds(3);

kafka::Offset offset_in(const Checkpoint& checkpoint, std::uint64_t source) {
  return checkpoint.id == 0 ? 0 : checkpoint.sources.at(source).offset;
}

std::vector<Event> events_in_flight(const Checkpoint& checkpoint) {
  std::vector<Event> events;
  for (const auto& [index, state] : checkpoint.operators) {
    for (const std::vector<Element>& channel : state.in_flight) {
      for (const Element& element : channel) {
        if (element.event) events.push_back(*element.event);
      }
    }
  }
  return events;
}

}  // namespace

JobProperties::JobProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options), inputs_(options.sources) {
  if (options.checkpoints != Checkpoints::at_least_once) {
    consistent_ = declare("checkpoint-is-consistent", PropertyKind::always);
    at_most_once_ = declare("at-most-once", PropertyKind::always);
    if (options.idle_timeout == sim::Duration::zero() &&
        options.timestamps != Timestamps::ingestion)
      only_disorder_ = declare("only-disorder-is-late", PropertyKind::always);
  }
  if (options.window_by != WindowBy::count)
    fires_once_ = declare("window-fires-once", PropertyKind::always);
  kafka::watch_committed_records(
      world, [this](kafka::Partition partition, kafka::Offset, const kafka::Record& record) {
        on_record(partition, record);
      });
  watch<CheckpointCompleted>(
      [this](const CheckpointCompleted& event) { on_checkpoint(event.checkpoint); });
  watch(&JobProperties::on_late);
  watch<AttemptStarted>([this](const AttemptStarted& event) {
    if (event.restored != 0) held(restored_);
  });
  watch<OutputRead>([this](const OutputRead& event) {
    counts_[event.key].second = std::max(counts_[event.key].second, event.count);
  });
}

void JobProperties::on_record(kafka::Partition partition, const kafka::Record& record) {
  if (partition < inputs_.size()) {
    Input& input = inputs_[partition];
    input.values.push_back(record.value);
    if (!only_disorder_) return;
    const Timestamp time = timestamp_of(record, options_.timestamps);
    return input.latest.push_back(
        std::max(time, input.latest.empty() ? time : input.latest.back()));
  }
  if (partition != options_.output()) return;
  if (!record.is_marker())
    return open_[record.producer.id].push_back(kafka::from_content<WindowResult>(record.content));
  const auto ended = open_.extract(record.producer.id);
  if (ended.empty() || record.kind == kafka::RecordKind::abort) return;
  for (const WindowResult& result : ended.mapped()) on_output(result);
}

void JobProperties::on_output(const WindowResult& result) {
  const std::string& key = result.events.front().key;
  const auto twice = [&](Attempt first) {
    return " in attempt " + std::to_string(first) + ", and again in attempt " +
           std::to_string(result.attempt);
  };
  for (const Event& event : result.new_events()) {
    ++counts_[key].first;
    const auto entry = output_by_.try_emplace({event.source, event.offset}, result.attempt);
    if (!at_most_once_) continue;
    expect(*at_most_once_, entry.second, [&] {
      return record_text(entry.first->first) + " was output" + twice(entry.first->second);
    });
  }
  if (!fires_once_ || result.firing != Firing::on_time) return;
  const auto entry = fired_by_.try_emplace({key, result.start}, result.attempt);
  expect(*fires_once_, entry.second, [&] {
    return "the window of " + key + " from " + std::to_string(result.start) + " ms fired" +
           twice(entry.first->second);
  });
}

void JobProperties::on_checkpoint(const Checkpoint& checkpoint) {
  if (checkpoint.id <= checkpoint_.id) return;  // reported late by a deposed leader
  const std::vector<Event> in_flight = events_in_flight(checkpoint);
  if (!in_flight.empty()) held(in_flight_);
  for (std::uint64_t source = 0; source < inputs_.size(); ++source) {
    const kafka::Offset offset = offset_in(checkpoint, source);
    if (offset > offset_in(checkpoint_, source)) progress_at_ = world_.now();
    if (!consistent_) continue;
    auto count = static_cast<std::uint64_t>(std::ranges::count(in_flight, source, &Event::source));
    for (const auto& [index, state] : checkpoint.operators) count += state.processed[source];
    expect(*consistent_, count == offset, [&] {
      return "in checkpoint " + std::to_string(checkpoint.id) + ", source " +
             std::to_string(source) + " is at offset " + std::to_string(offset) +
             ", but the operators have " + std::to_string(count) + " of its records";
    });
  }
  if (checkpoint.attempt != checkpoint_.attempt) recovered_at_ = world_.now();
  checkpoint_ = checkpoint;
}

void JobProperties::on_late(const RecordLate& late) {
  held(late_);
  const Event& event = late.event;
  if (late.is_dropped) dropped_.insert({event.source, event.offset});
  if (!only_disorder_) return;
  const Timestamp latest = inputs_[event.source].latest.at(event.offset);
  expect(*only_disorder_, latest - event.time > to_ms(options_.out_of_orderness), [&] {
    return record_text({event.source, event.offset}) + " is late at watermark " +
           std::to_string(late.watermark) + ", although its partition has only reached " +
           std::to_string(latest) + " ms";
  });
}

void JobProperties::before_healing() {
  progress_at_ = recovered_at_ = world_.now();
  for (Input& input : inputs_) input.end_when_healed = input.values.size();
}

// Returns the records that the latest checkpoint or an open transaction holds.
std::set<JobProperties::RecordId> JobProperties::records_in_progress() const {
  std::set<RecordId> ids;
  const auto add = [&](const std::vector<Event>& events) {
    for (const Event& event : events) ids.insert({event.source, event.offset});
  };
  add(events_in_flight(checkpoint_));
  for (const auto& [index, snapshot] : checkpoint_.operators) {
    for (const auto& [window, events] : snapshot.state.windows) add(events);
  }
  for (const auto& [producer, transaction] : open_) {
    for (const WindowResult& result : transaction) add(result.events);
  }
  return ids;
}

bool JobProperties::has_stalled() const {
  return world_.now() - progress_at_ >= kKafkaRecovery + options_.checkpoint_timeout +
                                            options_.worker_timeout +
                                            2 * options_.checkpoint_interval;
}

// On a network that still loses messages, any attempt may fail, so the job gets several more.
sim::Duration JobProperties::extend_run() {
  constexpr int kExtensionsMax = 4;
  bool is_behind = false;
  for (std::uint64_t source = 0; source < inputs_.size(); ++source)
    is_behind |= offset_in(checkpoint_, source) < inputs_[source].end_when_healed;
  if (!is_behind || !has_stalled() || ++extensions_ > kExtensionsMax) return {};
  return options_.checkpoint_timeout + options_.worker_timeout;
}

void JobProperties::check_liveness() {
  for (std::uint64_t source = 0; source < inputs_.size(); ++source) {
    const kafka::Offset end = offset_in(checkpoint_, source);
    expect_eventually(catches_up_, end >= inputs_[source].end_when_healed, has_stalled(), [&] {
      return "no checkpoint covers " + record_text({source, end}) +
             ", which was produced before the faults ended";
    });
  }
  held(ends_);
  const bool is_overdue = world_.now() - recovered_at_ >= kKafkaRecovery;
  for (const auto& entry : open_) {
    const Attempt attempt = entry.second.front().attempt;
    expect_eventually(ends_, attempt >= checkpoint_.attempt, is_overdue, [&] {
      return "a transaction of attempt " + std::to_string(attempt) + " is still open in attempt " +
             std::to_string(checkpoint_.attempt) + ", and hides all later output from consumers";
    });
  }
}

void JobProperties::finish() {
  const std::set<RecordId> in_progress = records_in_progress();
  for (std::uint64_t source = 0; source < inputs_.size(); ++source) {
    const kafka::Offset end = offset_in(checkpoint_, source);
    for (RecordId id{source, 0}; id.second < end; ++id.second) {
      const bool is_kept = output_by_.contains(id) || in_progress.contains(id);
      expect(at_least_once_, is_kept || dropped_.contains(id), [&] {
        return record_text(id) + " is lost: checkpoint " + std::to_string(checkpoint_.id) +
               " has passed it, and it is neither in a window nor in the output";
      });
    }
  }
}

bool JobProperties::had_time_to_converge() const {
  std::size_t records = 0;
  for (const Input& input : inputs_) records += input.values.size();
  return output_by_.size() == records && std::ranges::all_of(counts_, [](const auto& entry) {
           return entry.second.first == entry.second.second;
         });
}

std::string JobProperties::record_text(const RecordId& id) const {
  const std::string value = std::to_string(inputs_.at(id.first).values.at(id.second));
  return "record " + value + " (source " + std::to_string(id.first) + ", offset " +
         std::to_string(id.second) + ")";
}

}  // namespace ordeal::protocols::flink
