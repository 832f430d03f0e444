#include "sim/core/stack_pool.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

// If `key` is present, parses its value with `read` and stores the result in `out`.
template <class Out, class Read>
void take(const Fields& fields, std::string_view key, Out& out, const Read& read) {
  const Value* value = fields.find(key);
  if (value == nullptr) return;
  if (const auto result = read(*value)) out = static_cast<Out>(*result);
}

void take_fraction(Document& document, const Fields& fields, std::string_view key,
                   sim::Probability& out) {
  const Value* value = fields.find(key);
  if (value == nullptr) return;
  if (const auto parts = read_fraction(document, *value)) {
    out = sim::Probability::per_million(*parts);
  }
}

}  // namespace

void read_clients(ParseContext& context, const Value& value) {
  Document& document = context.document;
  Clients& clients = context.scenario.clients;
  const Fields fields(document, value, "\"clients\"", ScenarioKeys::clients(*context.backend));
  if (!fields.is_map() || fields.reject_both("count", "per_node")) return;
  take(fields, "count", clients.count,
       [&](const Value&) { return fields.count("count", "the number of clients"); });
  take(fields, "per_node", clients.count, [&](const Value& per_node) {
    const std::uint64_t nodes = main_nodes(context.scenario).size();
    const std::uint64_t most = kClientsMax / (nodes == 0 ? 1 : nodes);
    auto count = read_count(document, per_node, "the number of clients for each node", 0, most);
    if (count) *count *= nodes;
    return count;
  });
  take(fields, "timeout", clients.timeout, [&](const Value& timeout) {
    return read_duration(document, timeout, std::chrono::milliseconds(1));
  });
  read_placements(context, fields, {context.client_names()});
  context.backend->read_clients(context, fields);
  if (clients.count > 0 && context.spec != nullptr && !context.spec->client) {
    document.error(codes::kUnsupportedOperation, fields.location_of("count"),
                   context.spec->name + " has no clients",
                   "write count: 0 or leave \"clients\" out");
  }
}

void read_network(ParseContext& context, const Value& value) {
  Document& document = context.document;
  sim::NetworkOptions& network = context.scenario.network;
  const Fields fields(document, value, "\"network\"", ScenarioKeys::network());
  const auto distribution = [&](const Value& given) { return read_distribution(document, given); };
  take(fields, "latency", network.latency, distribution);
  if (const Value* zones = fields.find("between_zones")) read_zone_latencies(context, *zones);
  take_fraction(document, fields, "loss", network.loss);
  take_fraction(document, fields, "duplicate", network.duplicate);
  take_fraction(document, fields, "reorder", network.reorder);
  take(fields, "reorder_by", network.reorder_by, distribution);
  take(fields, "fifo", network.fifo,
       [&](const Value& fifo) { return read_bool(document, fifo, "\"fifo\""); });
  if (const auto token = fields.choice("in_flight")) {
    network.in_flight = *token == "lost" ? sim::InFlightAtCut::lost : sim::InFlightAtCut::arrives;
  }
}

void read_disk(ParseContext& context, const Value& value) {
  const Fields fields(context.document, value, "\"disk\"", ScenarioKeys::disk());
  take(fields, "sync", context.scenario.disk.sync_latency,
       [&](const Value& given) { return read_distribution(context.document, given); });
  if (const auto token = fields.choice("semantics")) {
    context.scenario.disk.semantics =
        *token == "ext4" ? sim::DiskSemantics::ext4 : sim::DiskSemantics::posix;
  }
}

void read_time(ParseContext& context, const Value& value) {
  Document& document = context.document;
  const Fields fields(document, value, "\"time\"", ScenarioKeys::time());
  take(fields, "run", context.scenario.run_time, [&](const Value& run) {
    return read_duration(document, run, std::chrono::milliseconds(1));
  });
  const Value* recover = fields.find("recover");
  const auto range = recover != nullptr ? read_duration_range(document, *recover) : std::nullopt;
  if (!range) return;
  if (range->min == sim::Duration::zero() && range->max != range->min) {
    document.error(codes::kBadRange, recover->location,
                   "a range of recovery times cannot start at 0s",
                   "0s means that the faults are never healed; write for example 1s..60s");
  }
  context.scenario.recovery_time = range->min;
  context.scenario.recovery_time_max = range->max;
}

void read_limits(ParseContext& context, const Value& value) {
  Document& document = context.document;
  sim::Limits& limits = context.scenario.limits;
  const Fields fields(document, value, "\"limits\"", ScenarioKeys::limits());
  limits.events_max = fields.count("events", "the number of events").value_or(limits.events_max);
  limits.events_per_instant_max = fields.count("events_per_instant", "the number of events")
                                      .value_or(limits.events_per_instant_max);
  take(fields, "stack", context.scenario.stack_size,
       [&](const Value& size) { return read_size(document, size, 16 * 1024, 64 * 1024 * 1024); });
}

bool is_decision_name(const std::string& name) {
  return !name.empty() && name.front() != '/' && name.back() != '/' &&
         name.find("//") == std::string::npos && name.find('/') != std::string::npos;
}

void read_override(ParseContext& context, const Value& value) {
  Document& document = context.document;
  if (value.is_reported) return;
  if (!value.is_map()) {
    document.error(codes::kWrongShape, value.location,
                   "\"override\" is a map from decisions to their values",
                   "for example {faults/2/happens: false}");
    return;
  }
  for (std::size_t i = 0; i < value.keys.size(); ++i) {
    const std::string& name = value.keys[i].text;
    const auto text = read_text(document, value.items[i], "the value of a decision");
    if (!text) continue;
    if (!is_decision_name(name)) {
      document.error(codes::kBadName, value.keys[i].location,
                     "\"" + name + "\" is not a decision name",
                     "`sim run --decisions` lists them: faults/2/happens, n1/random/...");
      continue;
    }
    context.scenario.overrides[name] = *text;
  }
}

}  // namespace ordeal::tools
