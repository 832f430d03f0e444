// Parses the parameters of a fault according to the types that its FaultSpec declares.
#include <algorithm>
#include <memory>

#include "sim/faults/partition.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Names = std::vector<std::string>;

// Groups of nodes

// Reports an error for a node in two groups and a warning for nodes in no group. Returns false on
// error.
bool validate_groups(ParseContext& context, const Value& value, const std::vector<Names>& groups) {
  Names seen;
  bool is_valid = true;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    for (std::size_t j = 0; j < groups[i].size(); ++j) {
      if (std::find(seen.begin(), seen.end(), groups[i][j]) != seen.end()) {
        context.document.error(codes::kDuplicateItem,
                               location_of_name(value.items[i], groups[i][j]),
                               groups[i][j] + " is in two groups");
        is_valid = false;
      }
      seen.push_back(groups[i][j]);
    }
  }
  Names missing;
  for (const std::string& node : context.scenario.nodes) {
    if (std::find(seen.begin(), seen.end(), node) == seen.end()) missing.push_back(node);
  }
  // A partition of the brokers need not mention the controllers.
  for (const ProtocolGroup& group : context.scenario.groups) {
    const Names same_kind = nodes_of_kind(context.scenario, group.kind);
    if (std::ranges::find_first_of(same_kind, seen) != same_kind.end()) continue;
    std::erase_if(missing, [&](const std::string& node) { return contains(same_kind, node); });
  }
  if (is_valid && !missing.empty() && context.nodes_are_known) {
    context.document.warning(
        codes::kNodeInNoGroup, value.location,
        "not in any group, so still connected to all nodes: " + comma_list(missing));
  }
  return is_valid;
}

std::optional<sim::NodeGroups> read_groups(ParseContext& context, const Value& value) {
  Document& document = context.document;
  const std::string help = "for example [[n1, n2], [n3, n4, n5]]";
  if (value.is_reported) return std::nullopt;
  if (!value.is_list()) {
    document.error(codes::kWrongShape, value.location, "a partition is a list of groups", help);
    return std::nullopt;
  }
  if (!value.items.empty() && value.items[0].is_scalar()) {
    document.error(codes::kWrongShape, value.items[0].location,
                   "a partition is a list of groups, and a group is a list of nodes", help);
    return std::nullopt;
  }
  std::vector<Names> groups;
  bool is_valid = true;
  for (const Value& item : value.items) {
    auto group = read_node_names(context, item, "a group", true);
    is_valid = is_valid && group.has_value();
    groups.push_back(group.value_or(Names{}));
  }
  if (!is_valid || !validate_groups(context, value, groups)) return std::nullopt;
  if (groups.size() < 2) {
    document.error(codes::kIneffectivePartition, value.location,
                   "a partition needs at least two groups", help);
    return std::nullopt;
  }
  if (groups.size() > sim::Partition::kGroupsMax) {
    document.error(
        codes::kOutOfBounds, value.location,
        "a partition has at most " + std::to_string(sim::Partition::kGroupsMax) + " groups",
        "to cut nodes off one by one, use isolate");
    return std::nullopt;
  }
  return groups;
}

std::optional<sim::NodeGroups> read_from_to(ParseContext& context, const Value& value) {
  const Fields fields(context.document, value, "a one-way cut", ScenarioKeys::one_way_cut());
  if (!fields.is_map()) return std::nullopt;
  const std::string example = "{from: [n1], to: [n2, n3]}";
  const Value* from_value = fields.require("from", example);
  const Value* to_value = fields.require("to", example);
  std::optional<Names> from;
  std::optional<Names> to;
  if (from_value != nullptr) from = read_node_names(context, *from_value, "\"from\"", true);
  if (to_value != nullptr) to = read_node_names(context, *to_value, "\"to\"", true);
  if (!from || !to) return std::nullopt;
  for (std::size_t i = 0; i < to->size(); ++i) {
    if (std::find(from->begin(), from->end(), (*to)[i]) == from->end()) continue;
    context.document.error(codes::kDuplicateItem, location_of_name(*to_value, (*to)[i]),
                           (*to)[i] + " is on both sides of the cut");
    return std::nullopt;
  }
  return sim::NodeGroups{*from, *to};
}

std::optional<sim::NodeGroups> read_ring(ParseContext& context, const Value& value) {
  auto order = read_node_names(context, value, "a ring", false);
  if (!order) return std::nullopt;
  if (order->size() < 3) {
    context.document.error(codes::kIneffectivePartition, value.location,
                           "a ring needs at least three nodes");
    return std::nullopt;
  }
  return sim::NodeGroups{*order};
}

// Links

std::optional<sim::Links> read_one_link(ParseContext& context, const Value& value) {
  if (!require_scalar(context.document, value, "a link")) return std::nullopt;
  const std::size_t arrow = value.text.find('>');
  if (arrow == std::string::npos || arrow == 0 || arrow + 1 == value.text.size()) {
    context.document.error(codes::kBadLink, value.location, "\"" + value.text + "\" is not a link",
                           "from one node to another: n1>n3");
    return std::nullopt;
  }
  Value end = value;
  end.text = value.text.substr(0, arrow);
  end.location.length = static_cast<int>(arrow);
  const auto from = read_node_name(context, end, true);
  end.text = value.text.substr(arrow + 1);
  end.location.length = static_cast<int>(end.text.size());
  end.location.column += static_cast<int>(arrow) + (value.is_quoted ? 2 : 1);
  const auto to = read_node_name(context, end, true);
  if (!from || !to) return std::nullopt;
  if (*from == *to) {
    context.document.error(codes::kBadLink, value.location, "a link joins two different nodes");
    return std::nullopt;
  }
  return sim::Links::one(*from, *to);
}

std::optional<sim::Links> read_links(ParseContext& context, const Fields& fields) {
  if (fields.reject_both("links", "touching") || fields.reject_both("links", "link") ||
      fields.reject_both("touching", "link")) {
    return std::nullopt;
  }
  if (const Value* touching = fields.find("touching")) {
    const auto target = read_target(context, *touching);
    return target ? std::optional(sim::Links::touching(*target)) : std::nullopt;
  }
  if (const Value* link = fields.find("link")) return read_one_link(context, *link);
  if (fields.find("links") != nullptr && !fields.choice("links")) return std::nullopt;
  return sim::Links::all();
}

// Parameters

using Argument = sim::FaultArguments::Value;

template <class T>
std::optional<Argument> as_argument(std::optional<T> parsed) {
  if (!parsed) return std::nullopt;
  return Argument(std::in_place_type<T>, std::move(*parsed));
}

std::optional<std::uint64_t> read_choice_index(Document& document, const Value& value,
                                               const std::string& what, const Names& choices) {
  const auto choice = read_choice(document, value, what, choices);
  if (!choice) return std::nullopt;
  return static_cast<std::uint64_t>(std::ranges::find(choices, *choice) - choices.begin());
}

std::optional<sim::Probability> read_probability(Document& document, const Value& value) {
  const auto parts = read_fraction(document, value);
  if (!parts) return std::nullopt;
  return sim::Probability::per_million(*parts);
}

// Parses the delay that a fault adds, which must not always be zero.
std::optional<sim::Distribution> read_fault_delay(Document& document, const Value& value) {
  const auto delay = read_distribution(document, value);
  if (!delay || delay->low + delay->high > sim::Duration::zero()) return delay;
  document.error(codes::kNoChange, value.location, "a delay of 0s has no effect",
                 "give a longer one, such as 1ms..5ms, or remove the fault");
  return std::nullopt;
}

// Parses the version as which `target` restarts. `target` is null if the fault has none.
std::optional<std::string> read_target_version(ParseContext& context, const Value& value,
                                               const sim::Target* target) {
  auto name = read_version_name(context, value);
  if (name && target != nullptr && contains(context.client_names(), target->name)) {
    context.document.error(codes::kNoSuchVersion, value.location, "clients have no versions");
    return std::nullopt;
  }
  return name;
}

// Parses one parameter. `earlier` holds the parameters that precede it.
std::optional<Argument> read_argument(ParseContext& context, const sim::FaultParameter& parameter,
                                      const Value& value, const sim::FaultArguments& earlier) {
  using Type = sim::ParameterType;
  Document& document = context.document;
  const std::string what =
      parameter.description.empty() ? '"' + parameter.key + '"' : parameter.description;
  switch (parameter.type) {
    case Type::target:
      return as_argument(read_target(context, value));
    case Type::groups:
      return as_argument(read_groups(context, value));
    case Type::from_to:
      return as_argument(read_from_to(context, value));
    case Type::ring:
      return as_argument(read_ring(context, value));
    case Type::choice:
      return as_argument(read_choice_index(document, value, what, parameter.choices));
    case Type::boolean:
      return as_argument(read_bool(document, value, what));
    case Type::text:
      return as_argument(read_text(document, value, what));
    case Type::name:
      return as_argument(read_name(document, value, what));
    case Type::version:
      return as_argument(
          read_target_version(context, value, std::get_if<sim::Target>(&earlier.own_value)));
    case Type::message_type:
      return as_argument(read_message_type(context, value));
    case Type::position:
      return as_argument(read_position(document, value, true));
    case Type::probability:
      return as_argument(read_probability(document, value));
    case Type::distribution:
      return as_argument(read_fault_delay(document, value));
    case Type::offset:
      return as_argument(read_duration(document, value, -kDurationMax));
    case Type::drift:
      return as_argument(read_drift(document, value));
    case Type::bandwidth:
      return as_argument(read_bandwidth(document, value));
    case Type::factor:
      return as_argument(read_hundredths(document, value, what));
  }
  return std::nullopt;
}

// Returns true if the remaining options are still checked after an invalid option of this type.
bool continues_after_error(sim::ParameterType type) {
  return type == sim::ParameterType::target || type == sim::ParameterType::boolean;
}

// Reports the result of FaultSpec::validate. Returns false if it is an error.
bool validate_arguments(Document& document, const sim::FaultSpec& spec, const Fields& fields,
                        const sim::FaultArguments& arguments) {
  if (spec.validate == nullptr) return true;
  const std::optional<sim::FaultDiagnostic> problem = spec.validate(arguments);
  if (!problem) return true;
  if (problem->kind == sim::FaultDiagnostic::Kind::unused_duration) {
    document.warning(codes::kDurationHasNoEffect, fields.location_of("for"), problem->message,
                     problem->help);
    return true;
  }
  document.error(codes::kNoChange, fields.location_of(spec.kind), problem->message, problem->help);
  return false;
}

}  // namespace

sim::FaultPointer read_fault(ParseContext& context, const std::string& kind, const Fields& fields) {
  if (!accept_fault(context, kind, fields)) return nullptr;
  const sim::FaultSpec& spec = *sim::find_fault(kind);
  sim::FaultArguments arguments;
  arguments.has_duration = fields.find("for") != nullptr;
  const auto links = spec.selects_links ? read_links(context, fields) : sim::Links::all();
  const auto own_value =
      read_argument(context, {.key = kind, .type = spec.value_type}, *fields.find(kind), arguments);
  if (links) arguments.links = *links;
  if (own_value) arguments.own_value = *own_value;
  bool is_valid = links && own_value;
  for (const sim::FaultParameter& option : spec.options) {
    if (!is_valid && option.skipped_after_error) return nullptr;
    const bool is_required = !option.required_as_in.empty();
    const Value* value =
        is_required ? fields.require(option.key, option.required_as_in) : fields.find(option.key);
    if (value == nullptr && is_required) return nullptr;
    if (value == nullptr) continue;
    const auto argument = read_argument(context, option, *value, arguments);
    if (!argument && !continues_after_error(option.type)) return nullptr;
    if (argument) arguments.options.emplace(option.key, *argument);
    is_valid = is_valid && argument;
  }
  if (!validate_arguments(context.document, spec, fields, arguments) || !is_valid) return nullptr;
  return spec.make(arguments);
}

}  // namespace ordeal::tools
