// Declares the keys of `clients`, `network`, `disk` and `clocks`.
#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kClientsMax = 1'000;

void read_clients_per_node(const Input& in) {
  Scenario& scenario = in.context.scenario;
  const std::uint64_t nodes = main_nodes(scenario).size();
  const auto count = read_count(in.document, in.value, "the number of clients for each node", 0,
                                kClientsMax / (nodes == 0 ? 1 : nodes));
  if (count) scenario.clients.count = static_cast<int>(*count * nodes);
}

void read_clients(const Input& in) {
  ParseContext& context = in.context;
  const Fields fields(in.document, in.value, in.subject,
                      clients_keys(context.scenario, *context.backend));
  if (!fields.is_map() || fields.reject_both("count", "per_node")) return;
  fields.read(context, "count");
  fields.read(context, "per_node");
  read_placements(context, fields, {context.client_names()});
  context.backend->read_clients(context, fields);
  if (context.scenario.clients.count > 0 && context.spec != nullptr && !context.spec->client) {
    in.document.error(codes::kUnsupportedOperation, fields.location_of("count"),
                      context.spec->name + " has no clients",
                      "write count: 0 or leave \"clients\" out");
  }
}

void read_clocks(const Input& in) {
  std::vector<Scenario::ClockSetting>& clocks = in.context.scenario.clocks;
  for (const Value& item : list_items(in.document, in.value, "\"clocks\" is a list",
                                      "for example [{node: n1, drift: 100ppm}]", true)) {
    Scenario::ClockSetting clock;
    Fields(in.document, item, "a clock", clock_keys(clock)).read(in.context);
    if (std::ranges::contains(clocks, clock.node, &Scenario::ClockSetting::node)) {
      in.document.error(codes::kDuplicateItem, item.find("node")->location,
                        "the clock of " + clock.node + " is set already");
    }
    if (!clock.node.empty()) clocks.push_back(clock);
  }
}

}  // namespace

KeySet clock_keys(Scenario::ClockSetting& clock) {
  return {key("node", as::node(clock.node, true), "a node or client")
              .required("{node: n1, drift: 100ppm}"),
          key("drift", as::drift(clock.drift_ppm), "the error of the clock's rate"),
          key("offset", as::duration(clock.wall_offset, -kDurationMax),
              "the initial error of the wall clock")};
}

KeySet clients_keys(Scenario& scenario, NodeBackend& backend) {
  KeySet keys = {key("count", as::count(scenario.clients.count, 0, kClientsMax),
                     "the number of clients, which are named c1, c2, ...")
                     .called("the number of clients"),
                 key("per_node", as::count({}, 0, kClientsMax).with(read_clients_per_node),
                     "the number of clients for each node")};
  keys.add_all(backend.client_keys(scenario));
  keys.add_all(domain_list_keys());
  return keys;
}

KeySpec client_timeout_key(Clients& clients) {
  return key("timeout", as::duration(clients.timeout, std::chrono::milliseconds(1)),
             "the time after which an operation's outcome is unknown");
}

Codec clients_codec(Scenario& scenario) {
  return {Form::clients, read_clients, [&scenario] {
            return '{' + clients_keys(scenario, for_printing(*scenario.backend)).text() +
                   placement_keys(scenario, client_names(scenario), ", ") + '}';
          }};
}

KeySet network_keys(Scenario& scenario) {
  sim::NetworkOptions& network = scenario.network;
  return {key("latency", as::distribution(network.latency), "the latency of a message"),
          key("loss", as::probability(network.loss), "the fraction of messages that are lost"),
          key("duplicate", as::probability(network.duplicate),
              "the fraction of messages that are duplicated"),
          key("reorder", as::probability(network.reorder),
              "the fraction of messages that are reordered"),
          key("reorder_by", as::distribution(network.reorder_by),
              "the additional delay of a reordered message"),
          key("fifo", as::boolean(network.fifo),
              "whether every link delivers messages in the order of sending"),
          key("in_flight", as::enumerator(network.in_flight, {"lost", "arrives"}),
              "the fate of a message that is in flight when its link is cut"),
          key("between_zones", zone_latencies_codec(scenario),
              "the latency between all zones, or between each listed pair")};
}

KeySet disk_keys(Scenario& scenario) {
  return {key("sync", as::distribution(scenario.disk.sync_latency), "the duration of a sync"),
          key("semantics", as::enumerator(scenario.disk.semantics, {"posix", "ext4"}),
              "the guarantees for unsynced changes at a power cut")};
}

Codec clocks_codec(Scenario& scenario) {
  return as::maps(scenario.clocks, clock_keys, read_clocks, 0);
}

}  // namespace ordeal::tools
