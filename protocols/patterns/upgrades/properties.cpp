#include "protocols/patterns/upgrades/properties.hpp"

#include "protocols/patterns/upgrades/service.hpp"

namespace ordeal::protocols::upgrades {
namespace {

// Returns a hash that is equal for records that every schema decodes with the same kind of anomaly.
std::uint64_t shape_of(Record record) {
  for (EncodedField& field : record.fields) {
    const auto intended = record.intent.find(field.datum.attribute);
    field.datum.value = intended != record.intent.end() && intended->second == field.datum.value;
  }
  for (auto& [attribute, value] : record.intent) value = 1;
  record.writer.clear();
  return sim::hash_of(record);
}

std::string instant_text(sim::Time time) { return sim::seconds_text(time.time_since_epoch()); }

}  // namespace

UpgradeProperties::UpgradeProperties(sim::World& world) : WorldProperties(world) {
  watch(&UpgradeProperties::on_decoded);
  watch<Stored>([this](const Stored& event) {
    held(accepted_);
    on_stored(event);
  });
  watch(&UpgradeProperties::on_backfill);
  watch<Suspected>(
      [this](const Suspected& event, sim::Node& node) { on_suspected(event.peer, node); });
  watch<Refused>([this](const Refused& event, sim::Node& node) {
    expect(accepted_, node.name() + " does not serve: " + event.reason);
  });
}

void UpgradeProperties::on_decoded(const Decoded& event, const sim::Node& reader) {
  const bool is_stored = event.source == Source::store;
  const auto check = [&](std::size_t property, AnomalyKind kind, const char* verb) {
    expect(property, !event.anomaly || event.anomaly->kind != kind, [&] {
      return reader.name() + verb + " the record " + event.key + " that " + event.writer +
             (is_stored ? " stored: " : " sent: ") + event.anomaly->text;
    });
  };
  check(is_stored ? records_decode_ : messages_decode_, AnomalyKind::undecodable, " cannot decode");
  check(keep_meaning_, AnomalyKind::misread, " misreads");
  const bool is_skipped = event.anomaly && event.anomaly->kind == AnomalyKind::skipped;
  check(none_lost_, is_skipped ? AnomalyKind::skipped : AnomalyKind::lost, " lacks data in");
  held(accepted_);
  if (event.has_other_schema) held(schemas_mixed_);
  if (is_stored && !event.anomaly) check_cold_records(reader);
}

void UpgradeProperties::check_cold_records(const sim::Node& reader) {
  const Schema& schema = reader.program<Service>()->options().schema;
  for (auto& [hash, shape] : shapes_) {
    if (!cold_record_error_.empty() || !shape.checked.insert(schema.fingerprint).second) continue;
    const Record& record = shape.example.record;
    if (const std::optional<Anomaly> anomaly = decode_record(schema, record).anomaly) {
      cold_record_error_ = "at " + instant_text(world_.now()) + ", " + reader.name() +
                           " could not have read a record like the " + shape.example.key +
                           " that " + record.writer + " stored at " +
                           instant_text(shape.stored_at) + ": " + anomaly->text;
    }
  }
}

void UpgradeProperties::on_stored(const Stored& event) {
  Shape& shape = shapes_[shape_of(event.record)];
  shape.example = event;
  shape.stored_at = world_.now();
}

void UpgradeProperties::on_backfill(const Backfill& event) {
  if (!event.is_complete) {
    backfill_started_at_ = world_.now();
    return;
  }
  std::erase_if(shapes_,
                [&](const auto& entry) { return entry.second.stored_at < backfill_started_at_; });
}

void UpgradeProperties::on_suspected(sim::NodeId peer, const sim::Node& node) {
  const Service* suspect = world_.node(peer).program<Service>();
  if (suspect == nullptr) return held(heartbeats_);
  const sim::Duration interval = suspect->options().heartbeat;
  const sim::Duration timeout = node.program<Service>()->options().failure_timeout;
  const bool is_silent = interval == sim::Duration::zero();
  expect(heartbeats_, !is_silent && interval < timeout, [&] {
    const std::string& name = world_.node(peer).name();
    return node.name() + " suspects " + name + " after " + sim::duration_text(timeout) + ", but " +
           name + " is running and sends " +
           (is_silent ? "no heartbeats" : "a heartbeat every " + sim::duration_text(interval));
  });
}

void UpgradeProperties::finish() { expect(cold_records_, cold_record_error_); }

}  // namespace ordeal::protocols::upgrades
