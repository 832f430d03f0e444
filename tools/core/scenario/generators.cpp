// Parses the items of `faults` that generate many faults, either at random (`random`) or
// exhaustively (`each`).
#include <algorithm>
#include <tuple>

#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Strings = std::vector<std::string>;

// The values allowed in a list of fault kinds, and the wording for error messages.
struct KindWords {
  std::string key;   // "random"
  std::string each;  // "a random fault"
  Strings known;
  Strings all;  // the expansion of "all"
};

std::optional<Strings> read_kinds(ParseContext& context, const Value& value,
                                  const KindWords& tokens) {
  Document& document = context.document;
  if (value.is_reported) return std::nullopt;
  if (value.is_scalar() && value.text == "all") return tokens.all;
  if (!value.is_list() || value.items.empty()) {
    document.error(value.is_scalar() || value.is_map() ? codes::kWrongShape : codes::kNoValue,
                   value.location, '"' + tokens.key + "\" is a list of kinds of faults, or all",
                   "kinds: " + comma_list(tokens.known));
    return std::nullopt;
  }
  Strings kinds;
  bool is_valid = true;
  for (const Value& item : value.items) {
    const auto kind = read_choice(document, item, tokens.each, tokens.known);
    if (!kind) {
      is_valid = false;
    } else if (std::find(kinds.begin(), kinds.end(), *kind) != kinds.end()) {
      document.error(codes::kDuplicateItem, item.location, *kind + " appears twice in this list");
      is_valid = false;
    } else {
      kinds.push_back(*kind);
    }
  }
  if (!is_valid) return std::nullopt;
  return kinds;
}

// Parses `among`: a list of machines, node groups, zones and racks, or "clients". Returns an empty
// list after reporting an error.
Strings read_among(ParseContext& context, const Value& value) {
  if (value.is_scalar() && value.text == "clients") {
    const Strings clients = context.client_names();
    if (clients.empty()) {
      context.document.error(codes::kNoSuchNode, value.location, "this scenario has no clients",
                             "clients: {count: 1}");
    }
    return clients;
  }
  if (value.is_reported) return {};
  if (!value.is_list() || value.items.empty()) {
    context.document.error(codes::kWrongShape, value.location,
                           "\"among\" selects the targets of random faults",
                           "among: clients, zones or racks, or a list: among: [n1, c2]");
    return {};
  }
  Strings names = read_node_names(context, value, "\"among\"", true).value_or(Strings{});
  // As in a target, a zone or rack stands for its nodes only.
  const Strings clients = context.client_names();
  const auto is_implied_client = [&](const std::string& name) {
    return contains(clients, name) && std::ranges::count(value.items, name, &Value::text) == 0;
  };
  if (std::erase_if(names, is_implied_client) != 0 && names.empty()) {
    context.document.error(codes::kNoSuchDomain, value.location,
                           "these zones or racks contain only clients", "list the clients by name");
  }
  return names;
}

// Parses `among` into `random`. Returns false after reporting an error.
bool read_generator_targets(ParseContext& context, const Value& value, sim::RandomFaults& random) {
  for (const DomainSpec& domain : kDomainSpecs) {
    if (!value.is_scalar() || value.text != domain.plural) continue;
    random.unit = domain.unit;
    return require_domains(context, domain, value.location);
  }
  random.among = read_among(context, value);
  return !random.among.empty();
}

}  // namespace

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
  Document& document = context.document;
  const Fields fields(document, item, "a generator of random faults",
                      ScenarioKeys::random_faults());
  sim::RandomFaults random;
  random.id = read_fault_id(context, fields, std::to_string(position));
  bool is_valid = !random.id.empty();
  const std::string example = "{every: 5s..15s, random: [crash, partition], for: 1s..5s}";
  const Value* every = fields.require("every", example);
  const Value* lasts = fields.find("for");
  const auto take = [&](const Value* value, sim::Duration minimum, sim::Duration& from,
                        sim::Duration& to) {
    if (value == nullptr) return;
    const auto range = read_duration_range(document, *value, minimum);
    if (range) std::tie(from, to) = std::pair{range->min, range->max};
    is_valid = is_valid && range.has_value();
  };
  random.lasts_min = std::chrono::seconds(1);
  random.lasts_max = std::chrono::seconds(5);
  take(every, std::chrono::milliseconds(1), random.every_min, random.every_max);
  take(lasts, sim::Duration{1}, random.lasts_min, random.lasts_max);
  if (const Value* first = fields.find("first")) {
    random.first = read_duration(document, *first);
    is_valid = is_valid && random.first.has_value();
  }
  const auto kinds = read_kinds(
      context, *fields.find("random"),
      {"random", "a random fault", sim::random_fault_kinds(false), sim::random_fault_kinds(true)});
  if (const Value* among = fields.find("among")) {
    is_valid = read_generator_targets(context, *among, random) && is_valid;
  }
  if (fields.find("max_down") != nullptr) {
    const auto token = fields.choice("max_down");
    random.minority_down = token != "all";
    is_valid = is_valid && token.has_value();
  }
  if (fields.find("timing") != nullptr) {
    const auto token = fields.choice("timing");
    random.uses_triggers = token == "triggers";
    is_valid = is_valid && token.has_value();
  }
  if (context.spec != nullptr) add_protocol_names(context.scenario, *context.spec, random);
  if (every == nullptr || !kinds || !is_valid ||
      !check_fault_id_is_unique(context, fields, random.id))
    return;
  // "all" stands for the kinds that can act; a kind that is named and cannot is an error.
  const Value& given = *fields.find("random");
  for (std::size_t i = 0; i < kinds->size(); ++i) {
    const YamlLocation* location = given.is_list() ? &given.items[i].location : nullptr;
    if (accept_fault_kind(context, (*kinds)[i], random.among, location))
      random.kinds.push_back((*kinds)[i]);
  }
  add_generator(context, *every, std::move(random));
}

// Example: {each: [crash, pause], times: 10, pairs: true, for: 300ms}
void read_each(ParseContext& context, const Value& item, std::size_t position) {
  Document& document = context.document;
  const Fields fields(document, item, "each fault", ScenarioKeys::each_fault());
  const std::string id = read_fault_id(context, fields, std::to_string(position));
  const auto kinds =
      read_kinds(context, *fields.find("each"),
                 {"each", "one of each fault", sim::each_fault_kinds(), sim::each_fault_kinds()});
  std::optional<std::uint64_t> times = 5;
  std::optional<bool> pairs = false;
  std::optional<sim::Duration> lasts = std::chrono::milliseconds(300);
  if (fields.find("times") != nullptr) times = fields.count("times");
  if (const Value* value = fields.find("pairs")) pairs = read_bool(document, *value, "\"pairs\"");
  if (const Value* value = fields.find("for")) {
    lasts = read_duration(document, *value, sim::Duration{1});
  }
  if (id.empty() || !check_fault_id_is_unique(context, fields, id)) return;
  if (!kinds || !times || !pairs || !lasts || context.spec == nullptr) return;
  const Strings failpoints = names_enabled_by(
      *context.spec, settings_with_optional_features(context.scenario, *context.spec),
      context.spec->vocabulary.failpoints);
  if (failpoints.empty()) {
    document.error(codes::kNoSuchFailpoint, item.location,
                   context.spec->name + " has no failpoints",
                   "write {every: 1s..2s, random: [crash]}");
  } else if (context.scenario.each_fault) {
    document.error(codes::kDuplicateItem, item.location, "\"each\" appears twice",
                   "write one list of kinds");
  } else {
    context.scenario.each_fault = {id,     *kinds, context.scenario.nodes, failpoints, *times,
                                   *pairs, *lasts};
  }
}

}  // namespace ordeal::tools
