// Parses zones and racks: the assignment of machines to them, references to them, and the latency
// between zones.
#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

// Parses the value of `zones` or `racks`. Returns an empty list after reporting an error.
std::vector<std::string> read_domain_list(Document& document, const Value& value,
                                          const DomainSpec& domain) {
  if (value.is_reported) return {};
  if (!value.is_list() || value.items.empty()) {
    document.error(value.is_list() ? codes::kNoValue : codes::kWrongShape, value.location,
                   '"' + std::string(domain.plural) + "\" is a list of names",
                   "for example [a, b, c]; the machines are assigned to them in turn");
    return {};
  }
  std::vector<std::string> names;
  for (const Value& item : value.items) {
    const auto name = read_name(document, item, std::string("the name of a ") + domain.key);
    if (!name) return {};
    if (*name == sim::kAnyDomain) {
      document.error(codes::kBadName, item.location,
                     std::string("\"any\" cannot be the name of a ") + domain.key,
                     "this name is reserved for fault targets");
      return {};
    }
    names.push_back(*name);
  }
  return names;
}

// Parses the name of a zone or rack that contains a node or, if `allow_client` is true, a client.
std::optional<std::string> read_domain_name(ParseContext& context, const Value& value,
                                            const DomainSpec& domain, bool allow_client) {
  const auto name = read_text(context.document, value, std::string("a ") + domain.key);
  if (!name || !context.nodes_are_known) return name;
  std::vector<std::string> known;
  for (const auto& entry : domain_members(context.scenario, domain, allow_client)) {
    known.push_back(entry.first);
  }
  if (contains(known, *name)) return name;
  report_unknown(context.document, codes::kNoSuchDomain, value.location,
                 std::string(allow_client ? "no machine" : "no node") + " is in the " + domain.key,
                 *name, known,
                 known.empty() ? "add `" + std::string(domain.plural) + ": [a, b, c]` to `nodes`"
                               : domain.plural + (": " + comma_list(known)));
  return std::nullopt;
}

void read_zone_pair(ParseContext& context, const Value& item) {
  Document& document = context.document;
  const std::string example = "{zones: [a, b], latency: 30ms..40ms}";
  const Fields fields(document, item, "the latency between two zones", ScenarioKeys::zone_pair());
  if (!fields.is_map()) return;
  const Value* zones = fields.require("zones", example);
  const Value* latency_value = fields.require("latency", example);
  if (zones == nullptr || latency_value == nullptr || zones->is_reported) return;
  if (!zones->is_list() || zones->items.size() != 2) {
    document.error(codes::kWrongShape, zones->location, "\"zones\" is a list of two zones",
                   "for example " + example);
    return;
  }
  const auto first = read_domain_name(context, zones->items[0], kZone, true);
  const auto second = read_domain_name(context, zones->items[1], kZone, true);
  const auto latency = read_distribution(document, *latency_value);
  if (!first || !second || !latency) return;
  std::vector<sim::ZoneLatency>& pairs = context.scenario.network.zone_latencies;
  const auto is_same = [&](const sim::ZoneLatency& pair) {
    return std::minmax(pair.first, pair.second) == std::minmax(*first, *second);
  };
  if (std::ranges::any_of(pairs, is_same)) {
    document.error(codes::kDuplicateItem, zones->location,
                   "the latency between " + *first + " and " + *second + " is set already",
                   "it applies in both directions");
  }
  pairs.push_back({*first, *second, *latency});
}

}  // namespace

void read_placements(ParseContext& context, const Fields& fields,
                     const std::vector<std::vector<std::string>>& groups) {
  for (const DomainSpec& domain : kDomainSpecs) {
    const Value* value = fields.find(domain.plural);
    if (value == nullptr) continue;
    const std::vector<std::string> names = read_domain_list(context.document, *value, domain);
    if (names.empty()) continue;
    std::size_t largest = 0;
    for (const std::vector<std::string>& machines : groups) {
      largest = std::max(largest, machines.size());
      for (std::size_t i = 0; i < machines.size(); ++i) {
        context.scenario.placements[machines[i]].*domain.of_machine = names[i % names.size()];
      }
    }
    if (largest >= names.size() || context.document.error_count() != 0) continue;
    context.document.warning(codes::kUnmetPrerequisite, value->items[largest].location,
                             "this item has no effect: the list is longer than the number of "
                             "machines, which is " +
                                 std::to_string(largest),
                             "shorten the list, or raise the count");
  }
}

bool require_domains(ParseContext& context, const DomainSpec& domain,
                     const YamlLocation& location) {
  if (!context.nodes_are_known || !domain_members(context.scenario, domain, false).empty()) {
    return true;
  }
  context.document.error(codes::kNoSuchDomain, location,
                         std::string("no node is in a ") + domain.key,
                         "add `" + std::string(domain.plural) + ": [a, b, c]` to `nodes`");
  return false;
}

std::optional<sim::Target> read_domain_target(ParseContext& context, const Value& value,
                                              const DomainSpec& domain) {
  const bool is_valid = value.is_scalar() && value.text == sim::kAnyDomain
                            ? require_domains(context, domain, value.location)
                            : read_domain_name(context, value, domain, false).has_value();
  if (!is_valid) return std::nullopt;
  sim::Target target{sim::Target::Kind::all, ""};
  target.*domain.of_target = value.text;
  return target;
}

std::optional<std::vector<std::string>> read_domain_machines(ParseContext& context,
                                                             const Value& value,
                                                             bool allow_client) {
  const Fields fields(context.document, value, "a zone or rack", ScenarioKeys::domain());
  if (!fields.is_map() || fields.reject_both("zone", "rack")) return std::nullopt;
  const DomainSpec& domain = fields.find("rack") != nullptr ? kRack : kZone;
  const Value* given = fields.require(domain.key, "{zone: a} or {rack: r1}");
  const auto name =
      given != nullptr ? read_domain_name(context, *given, domain, allow_client) : std::nullopt;
  if (!name) return std::nullopt;
  return domain_members(context.scenario, domain, allow_client)[*name];
}

void read_zone_latencies(ParseContext& context, const Value& value) {
  if (value.is_list() && !value.items.empty()) {
    for (const Value& item : value.items) read_zone_pair(context, item);
    return;
  }
  const auto latency = read_distribution(context.document, value);
  if (!latency || !context.nodes_are_known) return;
  const auto zones = domain_members(context.scenario, kZone, true);
  if (zones.size() < 2) {
    context.document.error(codes::kNoSuchDomain, value.location,
                           "\"between_zones\" has no effect with fewer than two zones",
                           "add `zones: [a, b, c]` to `nodes`");
  }
  for (auto a = zones.begin(); a != zones.end(); ++a) {
    for (auto b = std::next(a); b != zones.end(); ++b) {
      context.scenario.network.zone_latencies.push_back({a->first, b->first, *latency});
    }
  }
}

}  // namespace ordeal::tools
