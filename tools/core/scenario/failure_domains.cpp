// Parses zones and racks: the assignment of machines to them, references to them, and the latency
// between zones.
#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

// Parses the value of `zones` or `racks`. Returns an empty list after reporting an error.
std::vector<std::string> read_domain_list(Document& document, const Value& value,
                                          const DomainSpec& domain) {
  std::vector<std::string> names;
  for (const Value& item :
       list_items(document, value, '"' + std::string(domain.plural) + "\" is a list of names",
                  "for example [a, b, c]; the machines are assigned to them in turn")) {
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

KeySet zone_pair_keys(sim::ZoneLatency& pair) {
  static constexpr const char* kExample = "{zones: [a, b], latency: 30ms..40ms}";
  const auto read = [&pair](const Input& in) {
    if (!in.value.is_list() || in.value.items.size() != 2) {
      return in.error(codes::kWrongShape, "\"zones\" is a list of two zones",
                      std::string("for example ") + kExample);
    }
    pair.first = read_domain_name(in.context, in.value.items[0], kZone, true).value_or("");
    pair.second = read_domain_name(in.context, in.value.items[1], kZone, true).value_or("");
  };
  const auto print = [&pair] { return sim::names_text({pair.first, pair.second}); };
  return {key("zones", as::list(Form::text, 2).with(read, print), "two zones").required(kExample),
          key("latency", as::distribution(pair.latency), "the latency in both directions")
              .required(kExample)};
}

void read_zone_pair(ParseContext& context, const Value& item) {
  sim::ZoneLatency pair;
  const Fields fields(context.document, item, "the latency between two zones",
                      zone_pair_keys(pair));
  if (!fields.read(context)) return;
  std::vector<sim::ZoneLatency>& pairs = context.scenario.network.zone_latencies;
  const auto is_same = [&](const sim::ZoneLatency& other) {
    return std::minmax(pair.first, pair.second) == std::minmax(other.first, other.second);
  };
  if (std::ranges::any_of(pairs, is_same)) {
    context.document.error(
        codes::kDuplicateItem, item.find("zones")->location,
        "the latency between " + pair.first + " and " + pair.second + " is set already",
        "it applies in both directions");
  }
  pairs.push_back(pair);
}

void read_zone_latencies(const Input& in) {
  if (in.value.is_list() && !in.value.items.empty()) {
    for (const Value& item : in.value.items) read_zone_pair(in.context, item);
    return;
  }
  const auto latency = read_distribution(in);
  if (!latency || !in.context.nodes_are_known) return;
  const auto zones = domain_members(in.context.scenario, kZone, true);
  if (zones.size() < 2) {
    in.error(codes::kNoSuchDomain, "\"between_zones\" has no effect with fewer than two zones",
             "add `zones: [a, b, c]` to `nodes`");
  }
  for (auto a = zones.begin(); a != zones.end(); ++a) {
    for (auto b = std::next(a); b != zones.end(); ++b) {
      in.context.scenario.network.zone_latencies.push_back({a->first, b->first, *latency});
    }
  }
}

}  // namespace

KeySet domain_keys() {
  KeySet keys;
  for (const DomainSpec& domain : kDomainSpecs) {
    keys.add(key(domain.key, Form::text, std::string("the machines of this ") + domain.key));
  }
  return keys;
}

KeySet domain_list_keys() {
  KeySet keys;
  for (const DomainSpec& domain : kDomainSpecs) {
    keys.add(key(domain.plural, as::list(Form::name),
                 std::string("the ") + domain.plural + " to which machines are assigned in turn"));
  }
  return keys;
}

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
  const Fields fields(context.document, value, "a zone or rack", domain_keys());
  if (!fields.is_map() || fields.reject_both("zone", "rack")) return std::nullopt;
  const DomainSpec& domain = fields.find("rack") != nullptr ? kRack : kZone;
  const Value* given = fields.require(domain.key, "{zone: a} or {rack: r1}");
  const auto name =
      given != nullptr ? read_domain_name(context, *given, domain, allow_client) : std::nullopt;
  if (!name) return std::nullopt;
  return domain_members(context.scenario, domain, allow_client)[*name];
}

Codec zone_latencies_codec(Scenario& scenario) {
  // Omits the zones that have lost their last machine, for example by shrinking.
  const auto print = [&scenario] {
    const auto zones = domain_members(scenario, kZone, true);
    Strings lines;
    for (sim::ZoneLatency& pair : scenario.network.zone_latencies) {
      if (!zones.contains(pair.first) || !zones.contains(pair.second)) continue;
      lines.push_back(zone_pair_keys(pair).flow());
    }
    return block_list(lines);
  };
  const Codec pairs = as::list(as::map(defaults<sim::ZoneLatency>(), zone_pair_keys));
  return as::any_of({Form::distribution, pairs}).with(read_zone_latencies, print);
}

}  // namespace ordeal::tools
