// Declares and parses the parameters of a fault, according to the types that its FaultSpec
// declares.
#include <algorithm>
#include <memory>

#include "sim/faults/kinds.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

// Groups of nodes

// Reports an error for a node in two groups and a warning for nodes in no group. Returns false on
// error.
bool validate_groups(ParseContext& context, const Value& value,
                     const std::vector<Strings>& groups) {
  Strings seen;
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
  Strings missing;
  for (const std::string& node : context.scenario.nodes) {
    if (std::find(seen.begin(), seen.end(), node) == seen.end()) missing.push_back(node);
  }
  // A partition of the brokers need not mention the controllers.
  for (const ProtocolGroup& group : context.scenario.groups) {
    const Strings same_kind = nodes_of_kind(context.scenario, group.kind);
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
  std::vector<Strings> groups;
  bool is_valid = true;
  for (const Value& item : value.items) {
    auto group = read_node_names(context, item, "a group", true);
    is_valid = is_valid && group.has_value();
    groups.push_back(group.value_or(Strings{}));
  }
  if (!is_valid || !validate_groups(context, value, groups)) return std::nullopt;
  if (groups.size() < 2) {
    document.error(codes::kIneffectivePartition, value.location,
                   "a partition needs at least two groups", help);
    return std::nullopt;
  }
  if (groups.size() > sim::kPartitionGroupsMax) {
    document.error(
        codes::kOutOfBounds, value.location,
        "a partition has at most " + std::to_string(sim::kPartitionGroupsMax) + " groups",
        "to cut nodes off one by one, use isolate");
    return std::nullopt;
  }
  return groups;
}

KeySet one_way_cut_keys(Field<Strings> from, Field<Strings> to) {
  const char* example = "{from: [n1], to: [n2, n3]}";
  return {
      key("from", as::nodes(from, true), "the senders whose messages are lost").required(example),
      key("to", as::nodes(to, true), "the receivers of those messages").required(example)};
}

Codec one_way_cut_type() {
  return as::map([] { return one_way_cut_keys({}, {}); });
}

std::optional<sim::NodeGroups> read_from_to(ParseContext& context, const Value& value) {
  Strings from, to;
  const Fields fields(context.document, value, "a one-way cut", one_way_cut_keys(from, to));
  if (!fields.read(context)) return std::nullopt;
  const auto both = std::ranges::find_first_of(to, from);
  if (both == to.end()) return sim::NodeGroups{from, to};
  context.document.error(codes::kDuplicateItem, location_of_name(*fields.find("to"), *both),
                         *both + " is on both sides of the cut");
  return std::nullopt;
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

KeySet link_keys(sim::Links& links) {
  const auto read_touching = [&links](const Input& in) {
    if (const auto target = read_target(in.context, in.value))
      links = sim::Links::touching(*target);
  };
  const auto read_link = [&links](const Input& in) {
    links = read_one_link(in.context, in.value).value_or(links);
  };
  return {key("links", as::choice({}, {"all"}), "affects all links, which is the default"),
          key("touching", {Form::target, read_touching}, "affects all links of this target"),
          key("link", {Form::link, read_link}, "affects one direction")};
}

bool read_links(ParseContext& context, const Fields& fields) {
  return !fields.reject_both("links", "touching") && !fields.reject_both("links", "link") &&
         !fields.reject_both("touching", "link") && fields.read(context, "links") &&
         fields.read(context, "touching") && fields.read(context, "link");
}

// Parameters

using Argument = std::optional<sim::FaultArguments::Value>;

template <class T>
Codec argument_codec(Codec type, Argument& argument,
                     std::optional<T> (*parse)(ParseContext&, const Value&)) {
  return std::move(type).with([&argument, parse](const Input& in) {
    if (const std::optional<T> value = parse(in.context, in.value)) argument = *value;
  });
}

std::optional<std::string> read_command_name(ParseContext& context, const Value& value) {
  const auto name = read_text(context.document, value, "a command");
  const Strings known = spec_names(context.backend->declared_names().commands);
  if (!name || context.spec == nullptr || contains(known, *name)) return name;
  report_unknown(context.document, codes::kNoSuchCommand, value.location, "there is no command",
                 *name, known,
                 known.empty() ? "a group of unmodified servers declares it: commands: {" + *name +
                                     ": [PROGRAM, ...]}; for a protocol, use the step `operator`"
                               : "commands: " + comma_list(known));
  return std::nullopt;
}

Codec parameter_codec(const sim::FaultParameter& parameter, Argument& argument) {
  using enum sim::ParameterType;
  switch (parameter.type) {
    case target:
      return argument_codec(Form::target, argument, read_target);
    case groups:
      return argument_codec(as::list(Form::node_list, 2), argument, read_groups);
    case from_to:
      return argument_codec(one_way_cut_type(), argument, read_from_to);
    case ring:
      return argument_codec(Form::node_list, argument, read_ring);
    case choice:
      return as::enumerator(argument, parameter.choices);
    case boolean:
      return as::boolean(argument);
    case text:
      return as::text(argument);
    case name:
      return as::name(argument);
    case version:
      return as::reference(argument, read_version_name);
    case command:
      return as::reference(argument, read_command_name);
    case duration:
      return as::duration(argument, sim::Duration(1));
    case message_type:
      return as::reference(argument, read_message_type);
    case position:
      return as::position(argument, true);
    case probability:
      return as::probability(argument);
    case distribution:
      return as::distribution(argument);
    case offset:
      return as::duration(argument, -kDurationMax);
    case drift:
      return as::drift(argument);
    case bandwidth:
      return as::bandwidth(argument);
    case factor:
      break;
  }
  return as::hundredths(argument, 1, 1000);
}

// Rejects a delay that is always zero, and a version for a client.
void validate_argument(const Input& in, const sim::FaultParameter& parameter,
                       const FaultDraft& draft) {
  const auto* delay = std::get_if<sim::Distribution>(&*draft.argument);
  const auto* target = std::get_if<sim::Target>(&draft.arguments.own_value);
  if (delay != nullptr && delay->low + delay->high <= sim::Duration::zero()) {
    in.error(codes::kNoChange, "a delay of 0s has no effect",
             "give a longer one, such as 1ms..5ms, or remove the fault");
  } else if (parameter.key == "stagger" && !in.context.backend->server_traits().is_traced) {
    in.document.warning(codes::kUnmetPrerequisite, in.value.location,
                        in.subject + " affects only TCP connections, which few protocols have");
  } else if (parameter.type == sim::ParameterType::version && target != nullptr &&
             contains(in.context.client_names(), target->name)) {
    in.error(codes::kNoSuchVersion, "clients have no versions");
  }
}

KeySpec parameter_key(const sim::FaultParameter& parameter, const std::string& about,
                      FaultDraft& draft) {
  return key(parameter.key, parameter_codec(parameter, draft.argument), about)
      .called(parameter.description)
      .required(parameter.required_as_in, !parameter.required_as_in.empty())
      .then([&draft, parameter](const Input& in) {
        if (draft.argument) validate_argument(in, parameter, draft);
      });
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

KeySet fault_parameter_keys(const sim::FaultSpec& spec, FaultDraft& draft) {
  const std::string kind(spec.kind);
  const std::string example = "; for example {" + std::string(spec.example) + '}';
  KeySet keys;
  keys.add(parameter_key({kind, spec.value_type}, std::string(spec.about) + example, draft));
  for (const sim::FaultParameter& option : spec.options) {
    keys.add(parameter_key(option, "an option of `" + kind + '`' + example, draft));
  }
  if (spec.selects_links) keys.add_all(link_keys(draft.arguments.links));
  return keys;
}

sim::FaultPointer read_fault(ParseContext& context, const sim::FaultSpec& spec,
                             const Fields& fields, FaultDraft& draft) {
  if (!accept_fault(context, std::string(spec.kind), fields)) return nullptr;
  sim::FaultArguments& arguments = draft.arguments;
  arguments.has_duration = fields.find("for") != nullptr;
  arguments.links = sim::Links::all();
  const bool has_links = !spec.selects_links || read_links(context, fields);
  const bool has_value = fields.read(context, spec.kind) && draft.argument;
  if (has_value) arguments.own_value = *draft.argument;
  bool is_valid = has_links && has_value;
  for (const sim::FaultParameter& option : spec.options) {
    if (!is_valid && option.skipped_after_error) return nullptr;
    draft.argument.reset();
    if (!fields.read(context, option.key)) {
      if (!fields.find(option.key) || !continues_after_error(option.type)) return nullptr;
      is_valid = false;
    } else if (draft.argument) {
      arguments.options.emplace(option.key, *draft.argument);
    }
  }
  if (!validate_arguments(context.document, spec, fields, arguments) || !is_valid) return nullptr;
  return spec.make(arguments);
}

}  // namespace ordeal::tools
