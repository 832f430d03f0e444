#include "protocols/patterns/upgrades/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/patterns/upgrades/client.hpp"
#include "protocols/patterns/upgrades/properties.hpp"
#include "protocols/patterns/upgrades/service.hpp"
#include "protocols/patterns/upgrades/storage.hpp"

namespace ordeal::protocols::upgrades {
namespace {

// The values of the settings, before validate_options() has validated them.
struct RawOptions {
  Options options;
  std::string schema = "int64 value = 1";
  std::string release = "1.0.0";
  std::string cluster_release = "0.0.0";
  Encoding encoding = Encoding::protobuf;
  std::optional<UnknownFields> unknown_fields;
};

std::vector<Variant> variants(RawOptions& raw) {
  return {
      Variant("send_without_negotiation", raw.options.rules.messages_are_gated,
              "a message has all fields, regardless of the release of its receiver: an old node "
              "rejects it"),
      Variant("trust_cached_release", raw.options.rules.server_checks_assumed_release,
              "a release is negotiated only once: after a rollback, the server gets fields that it "
              "does not know"),
      Variant("store_before_finalize", raw.options.rules.storage_is_gated,
              "a new field is stored before the upgrade is finalized: a rollback cannot read the "
              "record"),
      Variant("serve_below_cluster_release", raw.options.rules.old_release_stops,
              "an old release serves after the upgrade is finalized: it drops the fields that it "
              "does not know"),
      Variant("publish_rejected_schema", raw.options.rules.rejected_schema_stops_writes,
              "a writer ignores that the registry rejected its schema: readers cannot decode its "
              "records")
          .needs_setting("registry", "!off"),
      Variant("register_without_sync", raw.options.rules.registry_syncs,
              "the registry forgets a schema in a crash: its id is unknown, or refers to another "
              "schema")
          .needs_setting("registry", "!off"),
  };
}

Setting registry_setting(std::optional<Compatibility>& variable) {
  return Setting::choice("registry", variable,
                         {{"off", std::nullopt},
                          {"none", Compatibility{}},
                          {"backward", Compatibility{true, false, false}},
                          {"backward_transitive", Compatibility{true, false, true}},
                          {"forward", Compatibility{false, true, false}},
                          {"forward_transitive", Compatibility{false, true, true}},
                          {"full", Compatibility{true, true, false}},
                          {"full_transitive", Compatibility{true, true, true}}},
                         "the compatibility class that the schema registry enforces");
}

std::vector<Setting> settings(RawOptions& raw) {
  Options& options = raw.options;
  return {
      Setting::text("schema", raw.schema,
                    "the fields of the record, separated by semicolons, e.g. optional "
                    "string email = 2 [since = 2.0]"),
      Setting::text("release", raw.release, "the semantic version of the software"),
      Setting::text("cluster_release", raw.cluster_release,
                    "the earliest release that may use the store, until `finalize` raises it"),
      Setting::choice(
          "encoding", raw.encoding,
          {{"protobuf", Encoding::protobuf}, {"avro", Encoding::avro}, {"json", Encoding::json}},
          "the rules by which a reader matches fields and converts types"),
      Setting::choice("unknown_fields", raw.unknown_fields,
                      {{"default", std::nullopt},
                       {"preserve", UnknownFields::preserve},
                       {"drop", UnknownFields::drop},
                       {"reject", UnknownFields::reject}},
                      "a reader's action on a field that its schema lacks; by default, protobuf "
                      "preserves it and the other encodings drop it"),
      registry_setting(options.compatibility),
      Setting::duration("heartbeat", options.heartbeat,
                        "interval between a server's heartbeats; 0s turns them off"),
      Setting::timeout("failure_timeout", options.failure_timeout,
                       "a server suspects a peer after this long without a heartbeat")
          .needs_nonzero(options.heartbeat),
      Setting::timeout("request_timeout", options.request_timeout,
                       "timeout of a request to the store or the registry; a caller waits twice "
                       "as long for a server, and a client three times")};
}

// Returns the options without the nodes, or nullopt after setting `error`.
std::optional<Options> validate_options(RawOptions raw, std::string& error) {
  Options& options = raw.options;
  const UnknownFields unknown_fields = raw.unknown_fields.value_or(
      raw.encoding == Encoding::protobuf ? UnknownFields::preserve : UnknownFields::drop);
  const auto schema = parse_schema({raw.encoding, unknown_fields, raw.schema}, error);
  const std::optional<Release> release = Release::parse(raw.release);
  const std::optional<Release> cluster_release = Release::parse(raw.cluster_release);
  if (!schema) {
    error = "in the schema, " + error;
  } else if (!release || !cluster_release) {
    error = "a release is a version such as 4.1.2, not " +
            (release ? raw.cluster_release : raw.release);
  } else if (raw.encoding == Encoding::avro && unknown_fields == UnknownFields::preserve) {
    error = "avro cannot preserve unknown fields, because a record has only its writer's fields";
  } else if (options.heartbeat >= options.failure_timeout) {
    error = "failure_timeout must be longer than heartbeat";
  } else {
    options.schema = *schema;
    options.release = *release;
    options.cluster_release = *cluster_release;
    return std::move(options);
  }
  return std::nullopt;
}

std::string validate_settings(const Settings& values, std::size_t) {
  std::string error;
  const std::optional<Options> options = validate_options(parse_settings(settings, values), error);
  if (!options) return error;
  for (const Field& field : options->schema.fields) {
    if (field.since <= options->release) continue;
    return field.name + " exists since " + field.since.text() + ", so `release` cannot be " +
           options->release.text();
  }
  return "";
}

Options options_of(const Cluster& cluster) {
  std::string error;
  Options options = validate_options(parse_options(settings, variants, cluster), error).value();
  options.servers = cluster.group("server");
  options.callers = cluster.group("caller");
  options.producers = cluster.group("producer");
  options.store = cluster.group("store").front();
  options.registry = cluster.group("registry").front();
  return options;
}

std::shared_ptr<const sim::ProgramFactory> boot(const Cluster& cluster, sim::NodeId node) {
  const Options options = options_of(cluster);
  if (node == options.store) return sim::runs<Store>(options);
  if (node == options.registry) return sim::runs<Registry>(options);
  return sim::runs<Service>(options, cluster.is_in("caller", node)     ? Role::caller
                                     : cluster.is_in("producer", node) ? Role::producer
                                                                       : Role::server);
}

// Reports the schema with which each node last decoded, and the record that was stored last.
void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<Decoded>([report_state](const Decoded&, sim::Node& node) {
    StateRow row{"schema", {}};
    for (const Field& field : node.program<Service>()->options().schema.fields) {
      row.cells.push_back(type_text(field.type) + ' ' + field.name);
    }
    report_state(node, {row});
  });
  world.watch<Stored>([report_state](const Stored& event, sim::Node& node) {
    StateRow row{event.key, {}};
    for (const EncodedField& field : event.record.fields) {
      row.cells.push_back(field.name + '=' + std::to_string(field.datum.value));
    }
    report_state(node, {row});
  });
}

std::size_t any_one(const Settings&, std::size_t nodes) { return std::min<std::size_t>(nodes, 1); }

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "upgrades";
  spec.paper = "M. Kleppmann: Designing Data-Intensive Applications, 2017, chapter 4";
  spec.groups = {{"server", "reads and updates the records in the store"},
                 {"caller", "sends the clients' operations to the servers", 0, 1000, any_one},
                 {"producer", "takes the clients' writes, and replaces records", 0, 1000, any_one},
                 {"store", "the database", 1, 1},
                 {"registry", "the schema registry; idle with `registry: off`", 1, 1}};
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register"};
  spec.clients.unsupported_functions = {"cas", "delete"};
  // The register is linearizable only if every version starts with the same attribute.
  spec.clients.checkers = {{"register", ""}};
  spec.admin.commands = command_specs();
  spec.vocabulary.messages = messages_of<Request, Call, Get, Put, Ack, Store, Registry, Service>();
  spec.vocabulary.failpoints = {"record_encoded", "record_unsynced"};
  spec.vocabulary.conditional_names = {{messages_of<Registry>(), "registry"},
                                       {messages_of<Heartbeat>(), "heartbeat"},
                                       {type_names<Finalize, ListKeys, Keys>(), kNeedsAnyCommand}};
  spec.vocabulary.roles.emplace();
  spec.validate_settings = validate_settings;
  spec.availability.min_healthy_nodes = any_one;
  spec.fuzz = fuzz_spec;
  spec.boot = boot;
  spec.client = client_factory(options_of, make_client);
  spec.admin.run_command = [](const Cluster& cluster, sim::Node& admin, const Command& command) {
    return run_command(admin, options_of(cluster), command);
  };
  spec.properties = [](const Cluster& cluster) {
    return std::make_unique<UpgradeProperties>(cluster.world);
  };
  spec.diagrams.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::upgrades
