#include "tools/backends/servers/deployment_parser.hpp"

#include <algorithm>

#include "tools/core/scenario/codes.hpp"

namespace ordeal::tools {
namespace {

// Parses the name and the size of `group`, and adds its nodes to the scenario.
void read_group_members(ParseContext& context, const Fields& fields, NodeGroup& group) {
  Document& document = context.document;
  if (!fields.read(context, "name")) return;
  const std::string& name = group.name;
  const Value* name_value = fields.find("name");
  const Strings& members = group.nodes = {name};
  fields.read(context, "count");
  const auto is_taken = [&](const std::string& node) {
    return is_reserved_node_name(node) || contains(context.scenario.nodes, node) ||
           context.groups.contains(node);
  };
  if (name.find('.') != std::string::npos) {
    document.error(codes::kBadName, name_value->location,
                   "the name of a group cannot contain a dot");
  } else if (context.groups.contains(name) || contains(context.scenario.nodes, name) ||
             std::ranges::any_of(members, is_taken)) {
    document.error(codes::kBadName, name_value->location,
                   '"' + name + "\" gives a node a name that is taken",
                   "the nodes of a group db are db1, db2, ...; c1, c2, ... are the clients, and "
                   "roles such as primary are reserved");
  }
  const Value* after = fields.find("after");
  if (after != nullptr && !context.groups.contains(after->text)) {
    document.error(codes::kNoSuchNode, after->location, "\"after\" must name an earlier group");
  }
  context.groups[name] = members;
  read_placements(context, fields, {members});
  context.scenario.nodes.insert(context.scenario.nodes.end(), members.begin(), members.end());
}

}  // namespace

std::vector<NodeGroup> read_node_groups(ParseContext& context, const Value& nodes) {
  Document& document = context.document;
  const std::size_t errors = document.error_count();
  std::vector<Fields> maps;
  std::vector<NodeGroup> groups(nodes.items.size());
  for (std::size_t i = 0; i < groups.size(); ++i) {
    groups[i].stated = stated_keys(nodes.items[i]);
    const Fields& fields =
        maps.emplace_back(document, nodes.items[i], "a node group", server_group_keys(groups[i]));
    read_group_members(context, fields, groups[i]);
    fields.require("command", fields.keys().find("command")->example);
  }
  if (document.error_count() != errors) return {};
  for (const Fields& fields : maps) fields.read(context);  // Placeholders may name any group.
  if (document.error_count() != errors) return {};
  return groups;
}

void read_client_program(ParseContext& context, const Fields& clients, ClientProgram& client) {
  const bool has_clients = context.scenario.clients.count > 0;
  if (clients.reject_both("command", "connect") || clients.reject_both("command", "isolation"))
    return;
  if (has_clients && clients.find("connect") == nullptr) {
    clients.require("command",
                    "command: [python3, client.py, \"{db.address}\"], or for a built-in driver, "
                    "connect: \"redis://{db.address}\"");
  }
  clients.read(context);
  client.stated = stated_keys(clients.value());
  if (!has_clients) client = {};
}

}  // namespace ordeal::tools
