// Parses the list form of `nodes` for a protocol, in which each item is a group of nodes that are
// one kind of machine.
#include <algorithm>
#include <set>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kProtocolGroupExample = "{name: zk, count: 3, run: zookeeper}";

const Value* find_run(const Value& item) {
  if (!item.is_map()) return nullptr;
  return item.find("run") != nullptr ? item.find("run") : item.find("protocol");
}

// Returns the protocol's part of a value such as "kafka.controller".
Value without_kind(const ParseContext& context, Value run) {
  if (protocols::find_protocol(context.specs, run.text) == nullptr) {
    run.text = run.text.substr(0, run.text.find('.'));
  }
  return run;
}

// Returns the kind of machine that `run` names, or nullopt after reporting an error. A protocol
// without groups has one kind, whose name is empty.
std::optional<protocols::NodeGroupSpec> read_machine_kind(ParseContext& context, const Value& run) {
  if (!require_scalar(context.document, run, "the protocol")) return std::nullopt;
  const protocols::ProtocolSpec& spec = *context.spec;
  const std::string protocol = without_kind(context, run).text;
  if (protocol != spec.name && protocol != "builtin:" + spec.name) {
    context.document.error(codes::kExclusiveKeys, run.location,
                           "this group runs " + protocol + ", but an earlier one runs " + spec.name,
                           "all groups of a scenario belong to one protocol");
    return std::nullopt;
  }
  if (run.text == protocol) {
    return spec.groups.empty() ? protocols::NodeGroupSpec{"", "", 1} : spec.groups.front();
  }
  const std::string name = run.text.substr(protocol.size() + 1);
  const Strings known = spec_names(spec.groups);
  for (const protocols::NodeGroupSpec& kind : spec.groups) {
    if (kind.name == name) return kind;
  }
  report_unknown(context.document, codes::kNoSuchProtocol, run.location,
                 spec.name + " has no node group", name, known,
                 known.empty() ? "all its nodes are alike; write run: " + spec.name
                               : "its groups: " + comma_list(known));
  return std::nullopt;
}

std::optional<ProtocolGroup> read_protocol_group(ParseContext& context, const Value& item,
                                                 std::map<std::string, YamlLocation>& locations) {
  ProtocolGroup group;
  std::uint64_t count = 0;
  const Fields fields(context.document, item, "a node group", protocol_group_keys(group, count));
  if (!fields.is_map() || fields.reject_both("run", "protocol")) return std::nullopt;
  const Value* run = fields.find("protocol") != nullptr
                         ? fields.find("protocol")
                         : fields.require("run", kProtocolGroupExample);
  const auto kind = run != nullptr ? read_machine_kind(context, *run) : std::nullopt;
  if (!kind) return std::nullopt;
  group.name = group.kind = kind->name;
  if (kind->name.empty() && !fields.require("name", kProtocolGroupExample)) return std::nullopt;
  if (!fields.read(context, "name")) return std::nullopt;
  if (group.name.contains('.')) {
    context.document.error(codes::kBadName, fields.location_of("name"),
                           "the name of a group cannot contain a dot");
    return std::nullopt;
  }
  if (fields.reject_both("count", "ids") || !fields.read(context)) return std::nullopt;
  if (count == 1) group.nodes = {group.name + '1'};
  if (group.nodes.empty()) {
    group.nodes = default_node_names(group.name, count != 0 ? count : kind->default_count);
  }
  read_placements(context, fields, {group.nodes});
  locations[group.name] = fields.location_of("name");
  return group;
}

// Returns false after reporting a server among the groups, or a key of the protocol that two of
// them have.
bool check_items_agree(Document& document, const Value& list) {
  const std::size_t errors = document.error_count();
  std::set<std::string> seen;
  for (const Value& item : list.items) {
    for (const Key* key : item.keys_among({"command"})) {
      document.error(codes::kExclusiveKeys, key->location,
                     "a scenario cannot mix unmodified servers with the nodes of a protocol",
                     "give every group `command`, or every group `run`");
    }
    for (const Key* key : item.keys_among(program_keys().names())) {
      if (seen.insert(key->text).second) continue;
      document.error(codes::kDuplicateItem, key->location,
                     "an earlier group has \"" + key->text + "\" already",
                     "it applies to all groups; write it in one of them");
    }
  }
  return document.error_count() == errors;
}

// Returns the first name of `group` or its nodes that is reserved or in `taken`, or an empty string
// if there is none. Adds the names to `taken`.
std::string claim_names(const ProtocolGroup& group, std::set<std::string>& taken) {
  if (!taken.insert(group.name).second) return group.name;
  if (group.nodes == std::vector{group.name} &&
      (group.name == group.kind || !is_reserved_node_name(group.name))) {
    return "";
  }
  for (const std::string& node : group.nodes) {
    if (!taken.insert(node).second || (node != group.kind && is_reserved_node_name(node))) {
      return node;
    }
  }
  return "";
}

}  // namespace

KeySet protocol_group_keys(ProtocolGroup& group, std::uint64_t& count) {
  KeySet keys = {
      key("name", as::name(group.name), "the name of the group").called("the name of a group"),
      key("count", as::count(count, 1, kNodesMax), "the number of nodes in the group")
          .called("the number of nodes"),
      node_ids_key(group.nodes, group.kind),
      key("run", Form::text, "the protocol, or PROTOCOL.KIND for a kind of machine"),
      key("protocol", Form::text, "the same as `run`")};
  keys.add_all(domain_list_keys());
  keys.add_all(program_keys());
  return keys;
}

bool has_protocol_groups(const Value& nodes) {
  return nodes.is_list() && std::ranges::any_of(nodes.items, find_run);
}

Value program_of(const Value& nodes) {
  if (!has_protocol_groups(nodes)) return nodes;
  Value program;
  program.kind = Value::Kind::map;
  program.location = nodes.location;
  for (const Value& item : nodes.items) {
    for (const Key* key : item.keys_among(program_keys().names())) {
      program.keys.push_back(*key);
      program.items.push_back(*item.find(key->text));
    }
  }
  return program;
}

void complete_groups(ParseContext& context, const YamlLocation& location,
                     const std::map<std::string, YamlLocation>& group_locations) {
  Scenario& scenario = context.scenario;
  add_default_groups(scenario, *context.spec);
  const auto reject = [&](std::string_view code, const ProtocolGroup& group,
                          const std::string& message, const std::string& help) {
    const auto own = group_locations.find(group.name);
    context.document.error(code, own != group_locations.end() ? own->second : location, message,
                           help);
    context.nodes_are_known = false;
  };
  std::set<std::string> taken;
  for (const ProtocolGroup& group : scenario.groups) {
    context.groups[group.name] = group.nodes;
    if (!context.nodes_are_known) continue;
    const auto kind =
        std::ranges::find(context.spec->groups, group.kind, &protocols::NodeGroupSpec::name);
    const std::size_t most = kind != context.spec->groups.end() ? kind->count_max : kNodesMax;
    const std::size_t count = nodes_of_kind(scenario, group.kind).size();
    const std::string run = scenario.protocol + (group.kind.empty() ? "" : '.' + group.kind);
    if (count > most) {
      reject(codes::kOutOfBounds, group,
             std::to_string(count) + " nodes run " + run + ", but the limit is " +
                 std::to_string(most),
             "lower the count");
    } else if (const std::string name = claim_names(group, taken); !name.empty()) {
      reject(codes::kBadName, group,
             "the group " + group.name + " (" + run + ") needs the name \"" + name +
                 "\", which is taken",
             "groups and nodes need distinct names, including the groups that a protocol adds by "
             "default; c1, c2, ... are the clients, and roles such as primary are reserved");
    }
  }
}

void read_protocol_groups(ParseContext& context, const Value& value) {
  if (!check_items_agree(context.document, value)) return;
  const Value& first_run = *find_run(*std::ranges::find_if(value.items, find_run));
  read_protocol(context, without_kind(context, first_run));
  if (context.spec == nullptr) return;
  Scenario& scenario = context.scenario;
  std::map<std::string, YamlLocation> locations;
  for (const Value& item : value.items) {
    const auto group = read_protocol_group(context, item, locations);
    if (!group) continue;
    scenario.groups.push_back(*group);
    scenario.nodes.insert(scenario.nodes.end(), group->nodes.begin(), group->nodes.end());
  }
  context.nodes_are_known = scenario.groups.size() == value.items.size();
  complete_groups(context, first_run.location, locations);
}

}  // namespace ordeal::tools
