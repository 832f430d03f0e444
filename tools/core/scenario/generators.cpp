// Declares and parses the items of `faults` that generate many faults, either at random (`random`)
// or exhaustively (`each`).
#include <algorithm>
#include <utility>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/operate.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/settings.hpp"

namespace ordeal::tools {
namespace {

// A list of the fault kinds `known`, or "all" for the kinds `all`. `subject` names an item.
Codec fault_kinds_codec(Strings& kinds, const Strings& known, const Strings& all,
                        const char* subject) {
  const auto read = [=, &kinds](const Input& in) {
    if (in.value.is_scalar() && in.value.text == "all") return void(kinds = all);
    for (const Value& item :
         list_items(in.document, in.value, in.subject + " is a list of kinds of faults, or all",
                    "kinds: " + comma_list(known))) {
      if (!read_choice(in.document, item, subject, known)) continue;
      if (contains(kinds, item.text)) {
        in.of_part(item).error(codes::kDuplicateItem, item.text + " appears twice in this list");
      }
      kinds.push_back(item.text);
    }
  };
  return as::any_of({as::choice({}, {"all"}), as::list(as::choice({}, known))})
      .with(read, [&kinds] { return sim::names_text(kinds); });
}

// Parses `among` as a list of machines, node groups, zones and racks, or "clients".
Strings read_among(const Input& in) {
  const Strings clients = in.context.client_names();
  if (in.value.is_scalar() && in.value.text == "clients") {
    if (clients.empty()) {
      in.error(codes::kNoSuchNode, "this scenario has no clients", "clients: {count: 1}");
    }
    return clients;
  }
  const auto items =
      list_items(in.document, in.value, "\"among\" selects the targets of random faults",
                 "among: clients, zones or racks, or a list: among: [n1, c2]");
  if (items.empty()) return {};
  Strings names = read_node_names(in.context, in.value, in.subject, true).value_or(Strings{});
  // As in a target, a zone or rack stands for its nodes only.
  const auto is_implied_client = [&](const std::string& name) {
    return contains(clients, name) && !std::ranges::contains(items, name, &Value::text);
  };
  if (std::erase_if(names, is_implied_client) != 0 && names.empty()) {
    in.error(codes::kNoSuchDomain, "these zones or racks contain only clients",
             "list the clients by name");
  }
  return names;
}

Codec among_codec(sim::RandomFaults& random) {
  const auto read = [&random](const Input& in) {
    for (const DomainSpec& domain : kDomainSpecs) {
      if (!in.value.is_scalar() || in.value.text != domain.plural) continue;
      random.unit = domain.unit;
      return void(require_domains(in.context, domain, in.value.location));
    }
    random.among = read_among(in);
  };
  const auto print = [&random]() -> std::string {
    for (const DomainSpec& domain : kDomainSpecs) {
      if (random.unit == domain.unit) return domain.plural;
    }
    return random.among.empty() ? "" : sim::names_text(random.among);
  };
  return as::any_of({as::choice({}, {"clients", kZone.plural, kRack.plural}), Form::node_list})
      .with(read, print);
}

Codec failpoints_codec(Strings& failpoints) {
  const auto read = [&failpoints](const Input& in) {
    for (const Value& item : list_items(in.document, in.value, "\"failpoints\" is a list of names",
                                        "for example [disk_change]")) {
      if (const auto name = read_failpoint(in.context, item)) failpoints.push_back(*name);
    }
  };
  return as::list(Form::text).with(read, [&failpoints] { return sim::names_text(failpoints); });
}

// Returns the nodes of the scenario that are worth a fault.
Strings busy_nodes(const ParseContext& context) {
  Strings nodes = context.scenario.nodes;
  for (const std::string& idle : context.backend->idle_nodes()) std::erase(nodes, idle);
  return nodes;
}

// A quorum limits the faults of a replicated server. The services of an application have none, and
// neither do one or two servers.
void adapt_to_programs(const ParseContext& context, const Fields& fields,
                       sim::RandomFaults& random) {
  const ServerTraits& traits = context.backend->server_traits();
  if (!traits.has_fixed_configuration || random.unit != sim::RandomFaults::Unit::node) return;
  random.has_untargeted_peer = traits.has_untargeted_peer;
  if (random.among.empty() && !context.backend->idle_nodes().empty())
    random.among = busy_nodes(context);
  const std::size_t count = (random.among.empty() ? context.scenario.nodes : random.among).size();
  if (fields.find("max_down") == nullptr && (traits.is_application || count < 3))
    random.minority_down = false;
}

}  // namespace

sim::RandomFaults default_random_faults() {
  sim::RandomFaults random;
  random.lasts_min = std::chrono::seconds(1);
  random.lasts_max = std::chrono::seconds(5);
  return random;
}

sim::FaultEnumeration default_enumeration() {
  sim::FaultEnumeration each;
  each.times = 5;
  each.lasts = std::chrono::milliseconds(300);
  return each;
}

KeySet random_faults_keys(sim::RandomFaults& random) {
  using namespace std::chrono_literals;
  KeySet keys = {fault_id_key(random.id),
                 key("first", as::duration(random.first), "the time of the first fault"),
                 key("every", as::duration_range(random.every_min, random.every_max, 1ms),
                     "the interval between faults")
                     .required("{every: 5s..15s, random: [crash, partition], for: 1s..5s}"),
                 key("random",
                     fault_kinds_codec(random.kinds, sim::random_fault_kinds(false),
                                       sim::random_fault_kinds(true), "a random fault"),
                     "injects faults that are drawn from these kinds"),
                 key("among", among_codec(random), "the possible targets"),
                 key("for", as::duration_range(random.lasts_min, random.lasts_max, 1ns),
                     "the duration of each fault"),
                 key("max_down", as::flag(random.minority_down, "minority", "all"),
                     "the limit on the nodes that are out of service at once"),
                 key("timing", as::flag(random.uses_triggers, "triggers", "random"),
                     "whether faults start at events of the protocol or at random times")
                     .printed_if(random.uses_triggers)};
  keys.add_alias("lasts", "for");
  keys.set_print_order({"every", "first"});
  return keys;
}

KeySet enumeration_keys(sim::FaultEnumeration& each) {
  const Strings& kinds = sim::each_fault_kinds();
  KeySet keys = {
      fault_id_key(each.id),
      key("each", fault_kinds_codec(each.kinds, kinds, kinds, "one of each fault"),
          "injects each of these kinds into each node at each failpoint"),
      key("failpoints", failpoints_codec(each.failpoints), "the failpoints to use")
          .by_default("all")
          .printed_if(each.has_listed_failpoints),
      key("times", as::count(each.times, 1, 1'000),
          "the number of occurrences of each failpoint to use"),
      key("pairs", as::boolean(each.pairs), "whether to run pairs of these faults too"),
      key("for", as::duration(each.lasts, sim::Duration{1}), "the duration of each fault")};
  keys.add_alias("lasts", "for");
  return keys;
}

void add_protocol_names(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        sim::RandomFaults& generator) {
  const protocols::Settings settings = settings_with_optional_features(scenario, spec);
  generator.messages = names_enabled_by(spec, settings, spec.vocabulary.messages);
  if (generator.uses_triggers) generator.triggers = triggers_of(spec, settings);
}

void add_generator(ParseContext& context, const Value& every, sim::RandomFaults random) {
  if (random.first.value_or(random.every_min) >= context.scenario.run_time) {
    context.document.warning(codes::kAfterTheEnd, every.location,
                             "the first of these faults would start after the run ends (" +
                                 sim::duration_text(context.scenario.run_time) + ")");
  }
  context.scenario.random_faults.push_back(std::move(random));
}

void read_random(ParseContext& context, const Value& item, std::size_t position) {
  sim::RandomFaults random = default_random_faults();
  random.id = std::to_string(position);
  const Fields fields(context.document, item, "a generator of random faults",
                      random_faults_keys(random));
  if (!fields.read(context) || !check_fault_id_is_unique(context, item, random.id)) return;
  if (context.spec != nullptr) add_protocol_names(context.scenario, *context.spec, random);
  adapt_to_programs(context, fields, random);
  // "all" stands for the kinds that can act; a kind that is named and cannot is an error.
  const Value& given = *item.find("random");
  const Strings kinds = std::exchange(random.kinds, {});
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    const YamlLocation* location = given.is_list() ? &given.items[i].location : nullptr;
    if (kinds[i] == sim::kOperateKind) {
      context.document.error(codes::kMissingKey, location != nullptr ? *location : given.location,
                             "`operate` needs a command, so it cannot be listed here",
                             "repeat it instead: {every: 2s..5s, operate: any, command: NAME}");
    } else if (accept_fault_kind(context, kinds[i], random.among, location))
      random.kinds.push_back(kinds[i]);
  }
  add_generator(context, *item.find("every"), std::move(random));
}

void read_each(ParseContext& context, const Value& item, std::size_t position) {
  Document& document = context.document;
  sim::FaultEnumeration each = default_enumeration();
  each.id = std::to_string(position);
  const bool is_valid = Fields(document, item, "each fault", enumeration_keys(each)).read(context);
  if (!check_fault_id_is_unique(context, item, each.id) || !is_valid || context.spec == nullptr)
    return;
  each.nodes = busy_nodes(context);
  each.has_listed_failpoints = !each.failpoints.empty();
  if (!each.has_listed_failpoints) {
    each.failpoints = names_enabled_by(
        *context.spec, settings_with_optional_features(context.scenario, *context.spec),
        context.spec->vocabulary.failpoints);
  }
  if (each.failpoints.empty()) {
    document.error(codes::kNoSuchFailpoint, item.location,
                   context.spec->name + " has no failpoints",
                   "write {every: 1s..2s, random: [crash]}");
  } else if (context.scenario.each_fault) {
    document.error(codes::kDuplicateItem, item.location, "\"each\" appears twice",
                   "write one list of kinds");
  } else {
    context.scenario.each_fault = std::move(each);
  }
}

}  // namespace ordeal::tools
