#include "protocols/patterns/upgrades/service.hpp"

#include <utility>

namespace ordeal::protocols::upgrades {
namespace {

// The limit on renegotiations of a call, and on conflicts of an update.
constexpr int kAttemptsMax = 5;

Failure no_response(const std::string& machine) { return {machine + " did not respond", true}; }

}  // namespace

void Service::start() {
  if (role_ != Role::server || options_.heartbeat == sim::Duration::zero()) return;
  std::vector<sim::NodeId> peers = options_.servers;
  std::erase(peers, node_.id());
  for (const sim::NodeId peer : peers) expect_heartbeat(peer);
  while (true) {
    for (const sim::NodeId peer : peers) node_.send(peer, Heartbeat{});
    node_.sleep(options_.heartbeat);
  }
}

void Service::on(const Heartbeat&, sim::NodeId from) {
  if (options_.heartbeat != sim::Duration::zero()) expect_heartbeat(from);
}

void Service::expect_heartbeat(sim::NodeId peer) {
  if (failure_timers_.contains(peer)) node_.cancel(failure_timers_.at(peer));
  failure_timers_[peer] =
      node_.after(options_.failure_timeout, [this, peer] { node_.emit(Suspected{peer}); });
}

Response Service::on(const Request& request, sim::NodeId) {
  Context context{request.key, request.id};
  std::optional<Entity> patch;
  if (request.action == Action::write) patch = make_entity(options_.schema, request.value);
  if (request.action == Action::rewrite) patch.emplace();
  const std::optional<Entity> entity =
      role_ == Role::caller ? forward(context, patch) : execute(context, patch);
  if (context.failure || !entity) return {std::nullopt, context.failure};
  const auto first = entity->attributes.find(options_.schema.fields.front().attribute);
  if (first == entity->attributes.end()) return {};
  return {first->second.value, std::nullopt};
}

// The caller encoded its patch for the release that it last saw here. This process may have been
// rolled back since, and the envelope is the only part of the call that it is sure to understand.
CallResult Service::on(const Call& call, sim::NodeId) {
  if (!call.assumed ||
      (*call.assumed != options_.release && options_.rules.server_checks_assumed_release))
    return {std::nullopt, std::nullopt, options_.release};
  Context context{call.key, call.id};
  std::optional<Entity> entity;
  if (call.patch) entity = deserialize(context, *call.patch, Source::message);
  if (!context.failure) entity = execute(context, entity);
  if (context.failure || !entity) return {std::nullopt, context.failure, std::nullopt};
  Record record = encode_message(context, *entity, call.caller);
  if (context.failure) return {std::nullopt, context.failure, std::nullopt};
  return {std::move(record), std::nullopt, std::nullopt};
}

// Like execute(), through the next server in turn.
std::optional<Entity> Service::forward(Context& context, const std::optional<Entity>& patch) {
  const sim::NodeId server = options_.servers[calls_++ % options_.servers.size()];
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    Call call{context.key, std::nullopt, context.id, options_.release, std::nullopt};
    if (server_releases_.contains(server)) call.assumed = server_releases_.at(server);
    if (patch && call.assumed) call.patch = encode_message(context, *patch, *call.assumed);
    if (context.failure) return std::nullopt;
    std::optional<CallResult> result = node_.call(server, call, options_.call_timeout());
    if (!result) break;
    if (result->renegotiate) {
      server_releases_[server] = *result->renegotiate;
      continue;
    }
    context.failure = result->failure;
    if (!result->record) return std::nullopt;
    return deserialize(context, std::move(*result->record), Source::message);
  }
  context.failure = no_response(node_.kernel().name_of(server));
  return std::nullopt;
}

// Applies `patch` to the stored record and returns nullopt. Without a patch, returns the stored
// entity, or nullopt if there is none.
std::optional<Entity> Service::execute(Context& context, const std::optional<Entity>& patch) {
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    Row row = fetch(context);
    if (context.failure || (!patch && !row.record)) return std::nullopt;
    Entity entity;
    if (row.record && (!patch || role_ != Role::producer))
      entity = deserialize(context, std::move(*row.record), Source::store);
    if (context.failure || !patch) return entity;
    // Any node from the cluster release on may read the record, now or after a rollback.
    const Release readers = options_.rules.storage_is_gated ? row.cluster_release : kLatestRelease;
    entity.apply(without_later_features(options_.schema, *patch, readers));
    Put put{context.key, serialize(context, entity, readers), row.revision, context.id};
    if (context.failure) return std::nullopt;
    node_.reached("record_encoded");
    const std::optional<Ack> ack = node_.call(options_.store, put, options_.request_timeout);
    if (!ack) context.failure = no_response("the store");
    if (!ack || ack->succeeded) return std::nullopt;
  }
  context.failure = {"too many conflicts", true};
  return std::nullopt;
}

// The cluster release arrives with the record, so an old node never decodes a later format. If the
// release rises before the node's Put, either the revision is stale or no later format is lost.
Row Service::fetch(Context& context) {
  std::optional<Row> row = node_.call(options_.store, Get{context.key}, options_.request_timeout);
  if (!row) {
    context.failure = no_response("the store");
    return {};
  }
  if (options_.release < row->cluster_release && options_.rules.old_release_stops) {
    refuse(context, "its release " + options_.release.text() + " is below the cluster release " +
                        row->cluster_release.text());
  }
  return std::move(*row);
}

Record Service::encode_message(Context& context, const Entity& entity, Release receiver) {
  if (!options_.rules.messages_are_gated) receiver = kLatestRelease;
  return serialize(context, without_later_features(options_.schema, entity, receiver), receiver);
}

// Like Confluent's serializers, registers the schema when it is first used for writing.
Record Service::serialize(Context& context, const Entity& entity, Release readers) {
  Record record = encode_record(options_.schema, entity, readers);
  record.writer = node_.name();
  if (!options_.compatibility) return record;
  if (!registration_ || registration_->id == 0) {
    const auto response = node_.call(options_.registry, Register{options_.schema.definition},
                                     options_.request_timeout);
    if (!response) {
      context.failure = no_response("the registry");
      return record;
    }
    registration_ = response;
  }
  record.schema_id = registration_->id;
  if (record.schema_id == 0 && options_.rules.rejected_schema_stops_writes)
    refuse(context, "the registry rejected its schema, because " + registration_->rejection);
  return record;
}

Entity Service::deserialize(Context& context, Record record, Source source) {
  Decoding decoding{{}, resolve_schema_id(context, record)};
  if (context.failure) return {};
  if (!decoding.anomaly) decoding = decode_record(options_.schema, record);
  node_.emit(Decoded{context.key, source, record.writer,
                     record.fingerprint != options_.schema.fingerprint, decoding.anomaly});
  if (decoding.anomaly && decoding.anomaly->kind == AnomalyKind::undecodable)
    context.failure = {node_.name() + " cannot decode the record: " + decoding.anomaly->text};
  return std::move(decoding.entity);
}

// Applies the writer's schema to a record that refers to it. Returns the reason if that is
// impossible.
std::optional<Anomaly> Service::resolve_schema_id(Context& context, Record& record) {
  const std::uint64_t id = record.schema_id;
  if (id == 0) return std::nullopt;
  const auto undecodable = [id](const char* reason) {
    return Anomaly{AnomalyKind::undecodable, reason + std::to_string(id)};
  };
  if (!options_.compatibility) return undecodable("the reader has no registry for schema ");
  if (!writer_schemas_.contains(id)) {
    const auto found = node_.call(options_.registry, Lookup{id}, options_.request_timeout);
    if (!found) context.failure = no_response("the registry");
    if (!found || !found->definition) return undecodable("the registry has no schema ");
    writer_schemas_.emplace(id, schema_of(*found->definition));
  }
  if (label_fields(writer_schemas_.at(id), record)) return std::nullopt;
  return undecodable("it does not match schema ");
}

void Service::refuse(Context& context, const std::string& reason) {
  node_.emit(Refused{reason});
  context.failure = {node_.name() + " does not serve: " + reason, true};
}

}  // namespace ordeal::protocols::upgrades
