#include "protocols/patterns/data_sync/spec.hpp"

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/patterns/data_sync/application.hpp"
#include "protocols/patterns/data_sync/broker.hpp"
#include "protocols/patterns/data_sync/client.hpp"
#include "protocols/patterns/data_sync/database_server.hpp"
#include "protocols/patterns/data_sync/properties.hpp"
#include "protocols/patterns/data_sync/relay.hpp"
#include "protocols/patterns/data_sync/view.hpp"

namespace ordeal::protocols::data_sync {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("no_idempotency_key", options.rules.retry_applies_once,
              "a retried write is committed again, and may undo a later write"),
      Variant("outbox_cursor", options.rules.outbox_deletes_by_id,
              "the relay reads the outbox above the last id that it published: it skips a "
              "transaction that commits late")
          .needs(options.sync, Sync::outbox),
      Variant("capture_before_flush", options.rules.capture_awaits_flush,
              "CDC streams log records that are not durable: the views keep a change that a crash "
              "undoes")
          .needs(options.sync, Sync::cdc),
      Variant("confirm_before_publish", options.rules.confirm_awaits_publish,
              "the relay confirms changes before it publishes them: its crash loses them")
          .needs(options.sync, {Sync::outbox, Sync::cdc}),
      Variant("ack_before_flush", options.rules.ack_awaits_flush,
              "the broker acknowledges events that are not durable: its crash loses them"),
      Variant("no_version_check", options.rules.view_checks_version,
              "views apply every event: a late duplicate restores an old value"),
      Variant("forget_tombstones", options.rules.view_keeps_tombstones,
              "views forget the version of a deleted row: a late duplicate brings the row back"),
      Variant("offset_before_rows", options.rules.offset_stored_with_rows,
              "a view stores its offset after each fetch, and its rows later: a restart skips "
              "events"),
      Variant("return_dangling_hit", options.rules.search_discards_dangling,
              "a search returns a hit whose row the database does not have")
          .needs(options.reads, Reads::search),
  };
}

std::vector<Setting> design_settings(Options& options) {
  return {
      Setting::choice("sync", options.sync,
                      "changes reach the views from the application, an outbox table or the "
                      "database's log, or are appended to the broker in the first place"),
      Setting::choice("second_write", options.second_write,
                      "after its commit, a dual write overwrites the views, updates them if its "
                      "version is newer, or publishes an event")
          .needs(options.sync, Sync::dual_write),
      Setting::choice("capture", options.captures_visible, {{"visible", true}, {"flushed", false}},
                      "CDC sends a change once the database shows it, or once it is durable "
                      "(PostgreSQL without synchronized_standby_slots)")
          .needs(options.sync, Sync::cdc),
      Setting::on_off("conditional_append", options.conditional_append,
                      "the broker refuses a cas that was checked against an old version (an event "
                      "store's expected version; Kafka has none)")
          .needs(options.sync, Sync::event_sourcing),
      Setting::choice("reads", options.reads,
                      "the store that serves reads; a search loads the index's hit from the "
                      "database"),
      Setting::on_off("session_tokens", options.session_tokens,
                      "a read falls back to the database if the view is behind a version that the "
                      "client has read or written"),
      Setting::choice("cache", options.cache_invalidates, {{"invalidate", true}, {"update", false}},
                      "a change removes the cached value, or replaces it")
          .needs(options.reads, Reads::cache),
      Setting::choice("cache_fill", options.cache_fill,
                      "after a miss, the cache accepts a row unless it knows a newer version, "
                      "unless the key has changed since the miss (memcache's leases), or always")
          .needs(options.reads, Reads::cache),
  };
}

std::vector<Setting> settings(Options& options) {
  std::vector<Setting> all = design_settings(options);
  all.insert(
      all.end(),
      {
          Setting::duration("cache_ttl", options.cache_ttl,
                            "lifetime of a cached value; 0s for unlimited")
              .needs(options.reads, Reads::cache),
          Setting::duration("staleness_max", options.staleness_max,
                            "a read of a row that was overwritten longer ago violates "
                            "staleness-is-bounded; 0s for no limit"),
          Setting::duration_range("transaction_time", options.transaction_time,
                                  "time from locking the row and taking an outbox id to the commit")
              .needs_other_than(options.sync, Sync::event_sourcing),
          Setting::duration_range("standby_delay", options.standby_delay,
                                  "time for which a durable commit stays invisible, as it waits "
                                  "for a synchronous standby")
              .needs_other_than(options.sync, Sync::event_sourcing),
          Setting::timeout("poll_interval", options.poll_interval,
                           "pause between queries of the outbox")
              .needs(options.sync, Sync::outbox),
          Setting::timeout("checkpoint_interval", options.checkpoint_interval,
                           "interval at which the replication slot's position becomes durable")
              .needs(options.sync, Sync::cdc),
          Setting::count("batch_max", options.batch_max,
                         "most changes in a response to the relay or to a view"),
          Setting::count("snapshot_every", options.snapshot_every,
                         "events between a view's snapshots"),
          Setting::timeout("request_timeout", options.request_timeout,
                           "timeout of a call between servers; a client waits four times as long"),
      });
  return all;
}

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.applications = cluster.nodes;
  options.database = cluster.group("database").front();
  options.broker = cluster.group("broker").front();
  options.index = cluster.group("index").front();
  options.cache = cluster.group("cache").front();
  return options;
}

std::shared_ptr<const sim::ProgramFactory> boot(const Cluster& cluster, sim::NodeId node) {
  const Options options = options_of(cluster);
  if (cluster.is_in("application", node)) return sim::runs<Application>(options);
  if (cluster.is_in("relay", node)) return sim::runs<Relay>(options);
  if (node == options.broker) return sim::runs<Broker>(options);
  if (node == options.database && options.sync != Sync::event_sourcing)
    return sim::runs<Database>(options);
  return sim::runs<View>(options);
}

std::vector<NodeGroupSpec> groups() {
  const auto never = [](const Settings&, std::size_t) -> std::size_t { return 0; };
  const auto if_written_directly = [](const Settings& values, std::size_t) -> std::size_t {
    return parse_settings(settings, values).has_log() ? 0 : 1;
  };
  const auto if_on_write_path = [](const Settings& values, std::size_t) -> std::size_t {
    const Options options = parse_settings(settings, values);
    return options.has_log() && !options.has_relay() ? 1 : 0;
  };
  return {
      {"application", "a stateless server that the clients call"},
      {"database", "the source of truth; in event sourcing, a view", 1, 1},
      {"relay", "publishes the outbox or the captured changes; otherwise idle", 1, 1, never},
      {"broker", "the event log; idle if dual writes update the views", 1, 1, if_on_write_path},
      {"index", "a view with a disk, such as a search index", 1, 1, if_written_directly},
      {"cache", "a view in memory, which is filled after a miss", 1, 1, if_written_directly},
  };
}

// Shows the latest change that each node has logged or applied.
void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto cell = [](const Row& row) {
    return row.key + '=' + (row.value ? std::to_string(*row.value) : "nil");
  };
  const auto show = [=](const Row& row, sim::Node& node) {
    const View* view = node.program<View>();
    const bool is_miss = view != nullptr && !view->lookup(row.key);
    report_state(node, {{is_miss ? "invalidated" : "stored", {is_miss ? row.key : cell(row)}}});
  };
  world.watch<Applied>([=](const Applied& event, sim::Node& node) { show(event.row, node); });
  world.watch<Filled>([=](const Filled& event, sim::Node& node) {
    if (event.is_accepted) show(event.row, node);
  });
  world.watch<Logged>([=](const Logged& record, sim::Node& node) {
    if (record.row) report_state(node, {{"logged", {cell(*record.row)}}});
  });
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "data_sync";
  spec.paper = "M. Kleppmann: Designing Data-Intensive Applications, 2017, chapter 11";
  spec.groups = groups();
  declare_options(spec, settings, variants);
  spec.clients.workloads.emplace_back("register");
  spec.clients.checkers = {{"register", ""}};  // the settings decide which consistency model holds
  spec.vocabulary.messages =
      messages_of<Write, Written, Append, Put, Read, Fill, Poll, Publish, Confirm, Fetch, Ack,
                  Application, Database, Broker, View>();
  spec.vocabulary.failpoints = {"commit_unsynced", "committed", "published", "event_unsynced",
                                "snapshot_unsynced"};
  spec.vocabulary.conditional_names = {{type_names<Append>(), "sync", "event_sourcing"},
                                       {type_names<Put>(), "sync", "dual_write"}};
  spec.vocabulary.roles.emplace();
  spec.availability.min_healthy_nodes = [](const Settings&, std::size_t) -> std::size_t {
    return 1;
  };
  spec.fuzz = fuzz_spec;
  spec.boot = boot;
  spec.client = client_factory<ApplicationClient>(options_of);
  spec.properties = properties_factory<SyncProperties>(options_of);
  spec.diagrams.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::data_sync
