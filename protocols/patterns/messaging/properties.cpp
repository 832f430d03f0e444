#include "protocols/patterns/messaging/properties.hpp"

#include "protocols/patterns/messaging/broker.hpp"
#include "protocols/patterns/messaging/db.hpp"

namespace ordeal::protocols::messaging {
namespace {

std::string time_text(sim::Time time) { return sim::seconds_text(time.time_since_epoch()); }

}  // namespace

DeliveryProperties::DeliveryProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options), deleted_at_(options.subscriptions) {
  if (options.guarantee != Guarantee::at_least_once) {
    at_most_once_ = declare("processed-at-most-once", PropertyKind::always);
    if (options.dedups_at(Dedup::broker))
      enqueued_once_ = declare("enqueued-at-most-once", PropertyKind::always);
  }
  if (options.guarantee != Guarantee::at_most_once)
    at_least_once_ = declare("processed-at-least-once", PropertyKind::eventually);
  if (options.requires_order) in_order_ = declare("processed-in-order", PropertyKind::always);
  if (!options.is_direct) drains_ = declare("queues-drain", PropertyKind::eventually);
  watch(&DeliveryProperties::on_progress);
  watch<Recovered>([this](const Recovered&, sim::Node& node) { check_new_records(node); });
}

void DeliveryProperties::on_progress(const Progress& progress, const sim::Node& node) {
  const Stage stage = progress.stage;
  ++counts_[stage];
  if (stage == Stage::rejected || stage == Stage::corrected) return;
  if (stage == Stage::sent) {
    by_id_[progress.message.id] = messages_.size();
    messages_.push_back(
        {progress.message, std::vector<Copy>(options_.subscriptions), world_.trace().count()});
    return;
  }
  if (stage == Stage::enqueued || stage == Stage::processed) return check_new_records(node);
  if (stage == Stage::deduplicated) return held(dropped_);
  Tracked& tracked = messages_[index_of(progress.message)];
  if (stage == Stage::confirmed) {
    tracked.confirmed = world_.trace().count();
    for (Copy& copy : tracked.copies) copy.released_at = world_.now();
  }
  // A node's version may have more subscriptions than the properties know.
  if (stage == Stage::confirmed || progress.subscription >= options_.subscriptions) return;
  Copy& copy = tracked.copies[progress.subscription];
  if (stage == Stage::received) {
    if (std::exchange(copy.was_delivered, true)) held(delivered_twice_);
    return;
  }
  copy.deletion = stage;
  copy.released_at = deleted_at_[progress.subscription] = world_.now();
}

// Reads the log instead of relying on events: a record can survive a crash that precedes its event.
void DeliveryProperties::check_new_records(const sim::Node& node) {
  const Broker* broker = node.program<Broker>();
  const Journal& journal = broker ? broker->journal() : node.program<Database>()->journal();
  std::size_t& next = records_checked_[node.id()];
  for (next = std::min(next, journal.durable()); next < journal.durable(); ++next) {
    const Record& record = journal.records()[next];
    if (record.stage == Stage::enqueued) on_enqueued(record);
    if (record.has_effect() && record.subscription < options_.subscriptions) on_processed(record);
  }
}

void DeliveryProperties::on_enqueued(const Record& record) {
  if (!enqueued_once_) return;
  Tracked& tracked = messages_[index_of(record.message)];
  expect(*enqueued_once_, !std::exchange(tracked.is_enqueued, true),
         [&] { return "the broker stored " + tracked.message.text() + " twice"; });
}

void DeliveryProperties::on_processed(const Record& record) {
  const std::size_t index = index_of(record.message);
  Tracked& tracked = messages_[index];
  Copy& copy = tracked.copies[record.subscription];
  const auto subject = [&] { return text(tracked, record.subscription); };
  ++effects_;
  processed_at_ = world_.now();
  expect(intact_, record.message.value == tracked.message.value, [&] {
    return subject() + " was processed with the value " + std::to_string(record.message.value);
  });
  if (at_most_once_) {
    expect(*at_most_once_, !copy.processed, [&] {
      return subject() + " was processed by " + world_.node(copy.processed->first).name() + " at " +
             time_text(copy.processed->second) + ", and again by " +
             world_.node(record.consumer).name();
    });
  }
  if (!copy.processed) copy.processed = {record.consumer, world_.now()};
  if (!in_order_) return;
  std::size_t& newest =
      newest_.try_emplace({record.subscription, record.message.key}, index).first->second;
  expect(*in_order_, !tracked.confirmed || messages_[newest].sent < *tracked.confirmed, [&] {
    return subject() + " was processed after the later message " + messages_[newest].message.text();
  });
  newest = std::max(newest, index);
}

void DeliveryProperties::finish() {
  const Broker* broker = world_.node(options_.broker).program<Broker>();
  const Database* database = world_.node(options_.database).program<Database>();
  if (!at_least_once_ || database == nullptr || (broker == nullptr && !options_.is_direct)) return;
  std::set<CopyId> kept;
  for (const Record& record : database->journal().records()) {
    if (record.has_effect()) kept.insert({index_of(record.message), record.subscription});
  }
  if (broker == nullptr) return check_nothing_is_lost(kept);
  for (const Record& record : broker->journal().records()) {
    if (record.stage == Stage::dead_lettered)
      kept.insert({index_of(record.message), record.subscription});
  }
  const std::vector<Queue>& queues = broker->queues();
  for (std::uint64_t subscription = 0; subscription < options_.subscriptions; ++subscription) {
    for (const auto& [position, entry] : queues[subscription % queues.size()].entries())
      kept.insert({index_of(entry.message), subscription});
  }
  check_nothing_is_lost(kept);
}

void DeliveryProperties::check_liveness() {
  const Broker* broker = world_.node(options_.broker).program<Broker>();
  if (!drains_ || broker == nullptr) return;
  // A fault may have cost one attempt, and the network may lose further ones.
  const sim::Duration attempt =
      options_.visibility_timeout + options_.work + kLongPoll + options_.request_timeout;
  for (std::uint64_t index = 0; index < std::min(broker->queues().size(), deleted_at_.size());
       ++index) {
    const auto& entries = broker->queues()[index].entries();
    const sim::Time since = std::max(healed_at_, deleted_at_[index]);
    const bool has_stalled = world_.now() - since >= 4 * attempt;
    expect_eventually(*drains_, entries.empty(), has_stalled, [&] {
      if (!has_stalled) return std::to_string(entries.size()) + " messages are still queued";
      const Queue::Entry& oldest = entries.begin()->second;
      return text(messages_[index_of(oldest.message)], index) + " is still queued after " +
             std::to_string(oldest.deliveries) + " deliveries, and no message has left its queue " +
             "since " + time_text(since);
    });
  }
}

void DeliveryProperties::check_nothing_is_lost(const std::set<CopyId>& kept) {
  // A consumer may still be processing a message that has been acknowledged first.
  const sim::Duration grace =
      options_.acks_first ? options_.work + 4 * options_.request_timeout : sim::Duration::zero();
  for (std::size_t index = 0; index < messages_.size(); ++index) {
    const Tracked& tracked = messages_[index];
    for (std::uint64_t at = 0; tracked.confirmed && at < options_.subscriptions; ++at) {
      const Copy& copy = tracked.copies[at];
      if (world_.now() - std::max(healed_at_, copy.released_at) < grace) continue;
      expect(*at_least_once_, kept.contains({index, at}), [&] {
        return text(tracked, at) + " was confirmed, but is lost: " + cause_of_loss(copy);
      });
    }
  }
}

std::string DeliveryProperties::cause_of_loss(const Copy& copy) const {
  if (copy.processed) return "its effect is missing from the database's log";
  if (options_.is_direct) return "no consumer processed it";
  if (copy.deletion == Stage::acknowledged && copy.was_delivered)
    return "a consumer acknowledged it without an effect";
  if (copy.deletion == Stage::deleted_on_delivery) return "the broker deleted it on delivery";
  if (copy.deletion == Stage::overflowed) return "the broker dropped it from a full queue";
  if (copy.deletion == Stage::expired) return "its retention ended";
  if (copy.was_delivered) return "it is missing from the queue";
  return "it was never delivered, and is missing from the queue";
}

bool DeliveryProperties::had_time_to_converge() const {
  const Broker* broker = world_.node(options_.broker).program<Broker>();
  const auto is_empty = [](const Queue& queue) { return queue.entries().empty(); };
  return processed_at_ < final_reads_at_.value_or(world_.now()) &&
         (options_.is_direct || (broker && std::ranges::all_of(broker->queues(), is_empty)));
}

std::vector<Diagnostic> DeliveryProperties::diagnostics() const {
  using std::to_string;
  Diagnostic counts{
      "Messages",
      {to_string(count(Stage::sent)) + " sent, " + to_string(count(Stage::confirmed)) +
       " confirmed, " + to_string(count(Stage::received)) + " delivered, " + to_string(effects_) +
       " processed"}};
  for (const auto& [stage, label] : {std::pair{Stage::deduplicated, "duplicates dropped"},
                                     {Stage::dead_lettered, "dead letters"},
                                     {Stage::overflowed, "dropped from a full queue"},
                                     {Stage::expired, "expired"},
                                     {Stage::rejected, "rejected as corrupt"},
                                     {Stage::corrected, "errors corrected"}}) {
    if (count(stage) > 0) counts.lines.push_back(label + (": " + to_string(count(stage))));
  }
  return {counts};
}

std::string DeliveryProperties::text(const Tracked& tracked, std::uint64_t subscription) const {
  if (options_.subscriptions == 1) return tracked.message.text();
  return tracked.message.text() + " in subscription " + std::to_string(subscription);
}

// The variant `new_id_on_retry` appends '+' and the number of the attempt to an id.
std::size_t DeliveryProperties::index_of(const Message& message) const {
  return by_id_.at(message.id.substr(0, message.id.find('+')));
}

std::uint64_t DeliveryProperties::count(Stage stage) const {
  const auto found = counts_.find(stage);
  return found == counts_.end() ? 0 : found->second;
}

}  // namespace ordeal::protocols::messaging
