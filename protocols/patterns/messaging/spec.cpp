#include "protocols/patterns/messaging/spec.hpp"

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"
#include "protocols/patterns/messaging/broker.hpp"
#include "protocols/patterns/messaging/client.hpp"
#include "protocols/patterns/messaging/consumer.hpp"
#include "protocols/patterns/messaging/db.hpp"
#include "protocols/patterns/messaging/properties.hpp"

namespace ordeal::protocols::messaging {
namespace {

constexpr std::uint64_t kDiskCopiesMax = 8;

std::vector<Variant> variants(Options& options) {
  return {
      Variant("new_id_on_retry", options.rules.retry_keeps_id,
              "a producer gives each attempt a new id: no receiver can deduplicate it")
          .needs_other_than(options.dedup, Dedup::off),
      Variant("confirm_before_sync", options.rules.confirm_awaits_sync,
              "the broker confirms a message that is not yet durable: a crash loses it")
          .needs(options.is_direct, false),
      Variant("confirm_duplicate_early", options.rules.duplicate_awaits_original,
              "a duplicate is confirmed before its original is durable: a crash loses both")
          .needs_other_than(options.dedup, Dedup::off),
      Variant("forget_ids_at_restart", options.rules.ids_survive_restart,
              "a restarted broker knows only the ids of the messages in its queues, as NATS 2.9 "
              "did: it stores a retry again")
          .needs(options.dedup, {Dedup::broker, Dedup::both}),
      Variant("deliver_before_sync", options.rules.delivery_awaits_sync,
              "the broker delivers a message before its deletion is durable: a crash brings it "
              "back")
          .needs(options.is_direct, false)
          .needs(options.acks_first),
      Variant("ids_in_memory", options.rules.ids_in_database,
              "each consumer keeps the processed ids in its memory: another consumer repeats the "
              "effect")
          .needs(options.dedup, {Dedup::consumer, Dedup::both}),
      Variant("shared_queue", options.rules.queue_per_subscription,
              "all subscriptions read one queue: each message reaches only one of them")
          .needs_non_default(options.subscriptions),
      Variant("shared_ids", options.rules.ids_per_subscription,
              "all subscriptions use one table of processed ids: only the first processes a "
              "message")
          .needs(options.dedup, {Dedup::consumer, Dedup::both})
          .needs_non_default(options.subscriptions),
  };
}

std::vector<Setting> delivery_settings(Options& options) {
  return {
      Setting::choice("guarantee", options.guarantee,
                      "how often a message must take effect; selects the properties and changes "
                      "no behavior"),
      Setting::on_off("require_order", options.requires_order,
                      "checks that the messages of a key take effect in order"),
      Setting::choice("transport", options.is_direct, {{"queue", false}, {"direct", true}},
                      "a producer sends to the broker (asynchronous), or calls a consumer"),
      Setting::choice("ack", options.acks_first,
                      {{"after_processing", false}, {"before_processing", true}},
                      "when a message is deleted from its queue, or a direct call returns"),
      Setting::duration("work", options.work, "time that a consumer needs for one message"),
      Setting::timeout(
          "request_timeout", options.request_timeout,
          "a producer retries, and a consumer gives up a transaction, after this time"),
      Setting::choice("dedup", options.dedup,
                      "the receivers that drop a message whose id they know"),
      Setting::choice("id_recorded", options.id_recorded,
                      "a consumer stores the id in the effect's transaction, or in a separate one")
          .needs(options.dedup, {Dedup::consumer, Dedup::both}),
      Setting::duration("dedup_window", options.dedup_window,
                        "an id is forgotten after this time; 0s for never")
          .needs_other_than(options.dedup, Dedup::off),
      Setting::count("dedup_ids", options.dedup_ids, "ids that are remembered for each producer")
          .needs_other_than(options.dedup, Dedup::off),
  };
}

std::vector<Setting> queue_settings(Options& options) {
  return {
      Setting::count("subscriptions", options.subscriptions,
                     "queues that each get every message; the consumers are assigned to them in "
                     "turn")
          .needs(options.is_direct, false),
      Setting::choice("ordering", options.orders_by_key, {{"none", false}, {"per_key", true}},
                      "with per_key, a message is delivered only when all older ones of its key "
                      "are deleted")
          .needs(options.is_direct, false)
          .needs(options.acks_first, false),
      Setting::timeout("visibility_timeout", options.visibility_timeout,
                       "a message that is not acknowledged in this time is delivered again")
          .needs(options.is_direct, false)
          .needs(options.acks_first, false),
      Setting::duration("heartbeat", options.heartbeat,
                        "interval at which a busy consumer restarts the visibility timeout; 0s "
                        "for never")
          .needs(options.is_direct, false)
          .needs(options.acks_first, false),
      Setting::choice(
          "requeue", options.requeue,
          "a returned message keeps its position, or precedes or follows all undelivered ones")
          .needs(options.is_direct, false)
          .needs(options.acks_first, false),
      Setting::count("max_deliveries", options.max_deliveries,
                     "a message becomes a dead letter after this many unacknowledged deliveries")
          .needs(options.is_direct, false)
          .needs(options.acks_first, false),
      Setting::count("capacity", options.capacity,
                     "messages in one queue, including those in flight")
          .needs(options.is_direct, false),
      Setting::choice("overflow", options.overflow,
                      "a full queue makes the producer retry, or silently drops a message")
          .needs(options.is_direct, false)
          .needs_non_default(options.capacity),
      Setting::duration("retention", options.retention,
                        "a message is deleted at this age, even if unprocessed; 0s for never")
          .needs(options.is_direct, false),
  };
}

std::vector<Setting> integrity_settings(Options& options) {
  return {
      Setting::choice("checksum", options.checksum,
                      "a message's checksum is computed by the producer, by each sender, or never"),
      Setting::on_off("error_correction", options.corrects_errors,
                      "a receiver corrects one flipped bit of the value with a Hamming code")
          .needs_other_than(options.checksum, Checksum::none),
      Setting::count("disk_copies", options.disk_copies,
                     "copies of the broker's and the database's log: the files log1, log2, ..."),
  };
}

std::vector<Setting> settings(Options& options) {
  std::vector<Setting> all = delivery_settings(options);
  for (Setting& setting : queue_settings(options)) all.push_back(std::move(setting));
  for (Setting& setting : integrity_settings(options)) all.push_back(std::move(setting));
  return all;
}

std::string validate(const Settings& values, std::size_t consumers) {
  const Options options = parse_settings(settings, values);
  if (options.is_direct && options.dedups_at(Dedup::broker))
    return "transport: direct bypasses the broker; set dedup to consumer or off";
  if (options.is_direct && options.subscriptions > 1)
    return "several subscriptions need transport: queue";
  if (options.subscriptions > consumers)
    return "each subscription needs a consumer; raise nodes.count to at least " +
           std::to_string(options.subscriptions);
  if (options.disk_copies > kDiskCopiesMax)
    return "disk_copies must be at most " + std::to_string(kDiskCopiesMax);
  return "";
}

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.consumers = cluster.nodes;
  options.broker = cluster.group("broker").front();
  options.database = cluster.group("database").front();
  return options;
}

CommandStatus flip_bit(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const Options options = options_of(cluster);
  const sim::Node* node = cluster.world.find(command.args.at("at"));
  const bool forwards = node != nullptr && (cluster.is_in("consumer", node->id()) ||
                                            (node->id() == options.broker && !options.is_direct));
  if (!forwards) return "`at` must name a consumer, or the broker if the transport is a queue";
  const sim::Duration deadline = admin.clock().monotonic() + 5 * options.request_timeout;
  while (admin.clock().monotonic() < deadline) {
    if (admin.call(node->id(), FlipBit{}, options.request_timeout)) return {};
    admin.sleep(kBackoff);
  }
  return node->name() + " did not respond";
}

// Returns the oldest messages of each of the broker's queues, or the database's tables.
std::vector<StateRow> state_of(const sim::Node& node) {
  constexpr std::size_t kCellsMax = 20;
  std::vector<StateRow> rows;
  if (const Broker* broker = node.program<Broker>()) {
    for (const Queue& queue : broker->queues()) {
      rows.push_back({"queue " + std::to_string(rows.size()), {}});
      for (const auto& [position, entry] : queue.entries()) {
        if (rows.back().cells.size() == kCellsMax) break;
        rows.back().cells.push_back(entry.message.id);
      }
    }
  } else if (const Database* database = node.program<Database>()) {
    for (const auto& [subscription, table] : database->tables()) {
      rows.push_back({"table " + std::to_string(subscription), {}});
      for (const auto& [key, value] : table) rows.back().cells.push_back(state_cell(key, {value}));
    }
  }
  return rows;
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto report = [report_state](const auto&, sim::Node& node) {
    const std::vector<StateRow> rows = state_of(node);
    if (!rows.empty()) report_state(node, rows);
  };
  world.watch<Progress>(report);
  world.watch<Recovered>(report);
}

// One full queue stops the producers of all subscriptions.
std::size_t consumers_needed(const Settings& values, std::size_t consumers) {
  const Options options = parse_settings(settings, values);
  return options.subscriptions > 1 && options.capacity != kUnlimited ? consumers : 1;
}

std::size_t brokers_needed(const Settings& values, std::size_t) {
  return parse_settings(settings, values).is_direct ? 0 : 1;
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "messaging";
  spec.paper = "J. Saltzer, D. Reed and D. Clark: End-to-End Arguments in System Design, 1984";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"counter", "register"};
  spec.clients.unsupported_functions.emplace_back("cas");
  spec.clients.checkers = {{"counter", ""}, {"register", ""}};  // reads lag behind a queue
  spec.groups = {{"consumer", "processes the messages of one subscription"},
                 {"broker", "stores a queue for each subscription", 1, 1, brokers_needed},
                 {"database", "stores the effects of messages, and the processed ids", 1, 1}};
  spec.admin.commands = {{"flip_bit",
                          "corrupts the next message in the memory of the broker or of a consumer",
                          "{operator: flip_bit, at: broker}",
                          {{"at", "node"}}}};
  spec.vocabulary.messages =
      messages_of<Publish, Receive, Ack, Heartbeat, Database, Broker, Consumer>();
  spec.vocabulary.failpoints = {"enqueued_unsynced", "received", "applied_unsynced",
                                "effect_applied", "id_recorded"};
  spec.vocabulary.conditional_names = {{messages_of<Receive, Ack>(), "transport", "queue"},
                                       {{"enqueued_unsynced"}, "transport", "queue"},
                                       {messages_of<Ack>(), "ack", "after_processing"},
                                       {messages_of<Heartbeat>(), "heartbeat"},
                                       {{"id_recorded"}, "id_recorded"},
                                       {type_names<FlipBit>(), kNeedsAnyCommand}};
  spec.vocabulary.roles.emplace();
  spec.availability.min_healthy_nodes = consumers_needed;
  spec.validate_settings = validate;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    const Options options = options_of(cluster);
    if (node == options.broker) return sim::runs<Broker>(options);
    return node == options.database ? sim::runs<Database>(options) : sim::runs<Consumer>(options);
  };
  spec.client = client_factory<Producer>(options_of);
  spec.admin.run_command = flip_bit;
  spec.properties = properties_factory<DeliveryProperties>(options_of);
  spec.diagrams.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::messaging
