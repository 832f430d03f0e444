#include "tools/backends/servers/deployment_parser.hpp"

#include <algorithm>
#include <filesystem>

#include "tools/backends/servers/log_pattern.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kGroupExample = "{name: db, count: 3, command: [server, \"{address}\"]}";

// Each method parses one kind of value. After an error, its result is unspecified.
class GroupReader {
  // Returns a function that parses the value of a key into a field, if `fields` has that key, and
  // then adds the key to `stated`.
  auto key_reader(const Fields& fields, StatedKeySet& stated) {
    return [this, &fields, &stated](const char* key, auto& field, auto parse) {
      const Value* value = fields.find(key);
      if (value == nullptr) return;
      field = (this->*parse)(*value);
      stated.insert(key);
    };
  }

 public:
  // Placeholders need only the names and the nodes of `groups`, which must outlive this object.
  GroupReader(Document& document, const std::vector<NodeGroup>& groups)
      : document_(document), groups_(groups) {}

  void read_group(const Fields& fields, NodeGroup& group) {
    const auto read = key_reader(fields, group.stated);
    read("command", group.command, &GroupReader::command);
    read("setup", group.setup, &GroupReader::command);
    read("env", group.environment, &GroupReader::variables);
    read("files", group.files, &GroupReader::files);
    read("ready", group.ready, &GroupReader::probe);
    read("after", group.after, &GroupReader::text);
    read("roles", group.roles, &GroupReader::roles);
    read("failpoints", group.failpoints, &GroupReader::failpoints);
    read("versions", group.versions, &GroupReader::versions);
    read("restart", group.restart, &GroupReader::delay);
    read("stop_signal", group.stop_signal, &GroupReader::signal);
    read("packages", group.packages, &GroupReader::texts);
    read("recovery", group.recovery, &GroupReader::recovery);
  }

  ClientProgram read_client(const Fields& fields) {
    ClientProgram client;
    const auto read = key_reader(fields, client.stated);
    read("command", client.command, &GroupReader::command);
    read("connect", client.urls, &GroupReader::urls);
    read("isolation", client.isolation, &GroupReader::text);
    read("env", client.environment, &GroupReader::variables);
    return client;
  }

 private:
  std::string text(const Value& value) {
    const bool is_empty = value.is_scalar() && value.is_quoted && value.text.empty();
    if (value.is_map() && value.keys.size() == 1 && value.items[0].kind == Value::Kind::null) {
      document_.error(codes::kWrongShape, value.location,
                      "YAML reads an unquoted placeholder as a map",
                      "write \"{" + value.keys[0].text + "}\"");
    } else if (is_empty || require_scalar(document_, value, "this value")) {
      expanded(value);
    }
    return value.text;
  }

  Arguments command(const Value& value) {
    Arguments arguments = texts(value);
    const auto folder = std::filesystem::path(document_.source().name()).parent_path();
    for (std::string& argument : arguments) {
      // The result does not depend on how the scenario's own path is spelled.
      const std::filesystem::path path = argument;
      std::error_code ignored;
      if (path.is_relative() && std::filesystem::is_regular_file(folder / path, ignored)) {
        argument = relative_file(folder / path, ".");
      }
    }
    return arguments;
  }

  Arguments texts(const Value& value) {
    Arguments items;
    if (!value.is_reported && (!value.is_list() || value.items.empty())) {
      document_.error(codes::kWrongShape, value.location, "expected a list that is not empty",
                      "for example [redis-server, --port, \"6379\"]");
    }
    for (const Value& item : value.items) items.push_back(text(item));
    return items;
  }

  std::string pattern(const Value& value) {
    if (!require_scalar(document_, value, "a regular expression")) return "";
    try {
      const LogPattern compiled(expanded(value));
    } catch (const std::invalid_argument& error) {
      document_.error(codes::kWrongShape, value.location,
                      std::string("invalid regular expression: ") + error.what(),
                      "the syntax is that of grep -E");
    }
    return value.text;
  }

  Probe probe(const Value& value) {
    const Fields fields(document_, value, "a condition", server_condition_keys());
    Probe condition;
    if (const Value* log = fields.find("log")) condition.log = pattern(*log);
    if (const Value* number = fields.find("port")) condition.port = port(*number);
    if (const Value* arguments = fields.find("command")) condition.command = command(*arguments);
    if (fields.is_map() && value.keys.size() != 1) {
      document_.error(codes::kExclusiveKeys, value.location, "a condition has exactly one key",
                      "{log: PATTERN}, {port: 6379} or {command: [PROGRAM, ...]}");
    }
    return condition;
  }

  Probe role(const Value& value) {
    if (const Value* port_value = value.find("port")) {
      document_.error(codes::kUnknownKey, port_value->location, "a port cannot show a role",
                      "use {log: PATTERN} or {command: [PROGRAM, ...]}");
    }
    return probe(value);
  }

  Arguments version(const Value& value) {
    const Fields fields(document_, value, "a version", server_version_keys());
    const Value* arguments = fields.require("command", "{command: [new/server]}");
    return arguments == nullptr ? Arguments() : command(*arguments);
  }

  RecoveryOptions recovery(const Value& value) {
    const Fields fields(document_, value, "\"recovery\"", server_recovery_keys());
    fields.require("state", "recovery: {state: [PROGRAM, ...]}");
    RecoveryOptions options;
    const auto read = key_reader(fields, options.stated);
    read("state", options.state, &GroupReader::command);
    read("after", options.after, &GroupReader::delay);
    read("within", options.within, &GroupReader::delay);
    read("hold_back", options.hold_back, &GroupReader::text);
    read("restart", options.restarts, &GroupReader::flag);
    return options;
  }

  Arguments urls(const Value& value) {
    return value.is_list() ? texts(value) : Arguments{text(value)};
  }
  bool flag(const Value& value) { return read_bool(document_, value, "this value").value_or(true); }

  std::uint16_t port(const Value& value) {
    return static_cast<std::uint16_t>(read_count(document_, value, "a port", 1, 65535).value_or(1));
  }
  sim::Duration delay(const Value& value) {
    return read_duration(document_, value, std::chrono::milliseconds(1)).value_or(sim::Duration{});
  }

  std::string signal(const Value& value) {
    std::vector<std::string> names;
    for (const auto& entry : stop_signals()) names.push_back(entry.first);
    return read_choice(document_, value, "\"stop_signal\"", names).value_or("");
  }

  ListedMap<std::string> variables(const Value& value) {
    return map_of(value, &GroupReader::text, false);
  }
  ListedMap<Probe> roles(const Value& value) { return map_of(value, &GroupReader::role, true); }
  ListedMap<std::string> failpoints(const Value& value) {
    return map_of(value, &GroupReader::pattern, true);
  }
  ListedMap<Arguments> versions(const Value& value) {
    return map_of(value, &GroupReader::version, true);
  }

  ListedMap<std::string> files(const Value& value) {
    for (const Key& key : value.keys) {
      const std::filesystem::path path = std::filesystem::path(key.text).lexically_normal();
      if (path.is_relative() && path.has_filename() && *path.begin() != ".." && path != ".")
        continue;
      document_.error(codes::kBadName, key.location, "a file's path must stay in the node's folder",
                      "for example conf/server.conf");
    }
    return variables(value);
  }

  template <class T>
  ListedMap<T> map_of(const Value& value, T (GroupReader::*parse)(const Value&), bool has_names) {
    ListedMap<T> map;
    if (!value.is_map() && !value.is_reported) {
      document_.error(codes::kWrongShape, value.location, "expected a map",
                      "for example {KEY: VALUE}");
    }
    for (std::size_t i = 0; i < value.keys.size(); ++i) {
      Value key;
      key.kind = Value::Kind::scalar;
      key.text = value.keys[i].text;
      key.location = value.keys[i].location;
      has_names ? void(read_name(document_, key, "this key")) : void(expanded(key));
      map[key.text] = (this->*parse)(value.items[i]);
      map.order.push_back(key.text);
    }
    return map;
  }

  std::string expanded(const Value& value) {
    try {
      return expand_placeholders(value.text, groups_, {"node"});
    } catch (const std::invalid_argument& error) {
      const std::string& group = groups_.front().name;
      document_.error(codes::kBadName, value.location,
                      std::string("unknown placeholder ") + error.what(),
                      "there are {name}, {address}, {index}, {" + group + ".addresses}, {" + group +
                          ".names}, {" + group + ".address}, {" + group + ".each:TEXT} and {" +
                          group + ".lines:TEXT}; for literal braces, write {" + error.what() + '}');
      return "text";
    }
  }

  Document& document_;
  const std::vector<NodeGroup>& groups_;
};

// Adds the group's nodes to the scenario, and returns a group that has only its name and nodes.
NodeGroup read_group_members(ParseContext& context, const Fields& fields) {
  Document& document = context.document;
  const Value* name_value = fields.require("name", kGroupExample);
  const auto name =
      name_value ? read_name(document, *name_value, "the name of a group") : std::nullopt;
  if (!name) return {};
  NodeGroup group;
  group.name = *name;
  group.stated = {"name"};
  std::vector<std::string>& members = group.nodes = {*name};
  if (fields.find("count") != nullptr) {
    const auto count = fields.count("count", "the number of nodes").value_or(1);
    group.stated.insert("count");
    members.clear();
    while (members.size() < count) members.push_back(*name + std::to_string(members.size() + 1));
  }
  const auto is_taken = [&](const std::string& node) {
    return is_reserved_node_name(node) || contains(context.scenario.nodes, node) ||
           context.groups.contains(node);
  };
  if (name->find('.') != std::string::npos) {
    document.error(codes::kBadName, name_value->location,
                   "the name of a group cannot contain a dot");
  } else if (context.groups.contains(*name) || contains(context.scenario.nodes, *name) ||
             std::ranges::any_of(members, is_taken)) {
    document.error(codes::kBadName, name_value->location,
                   '"' + *name + "\" gives a node a name that is taken",
                   "the nodes of a group db are db1, db2, ...; c1, c2, ... are the clients, and "
                   "roles such as primary are reserved");
  }
  const Value* after = fields.find("after");
  if (after != nullptr && !context.groups.contains(after->text)) {
    document.error(codes::kNoSuchNode, after->location, "\"after\" must name an earlier group");
  }
  context.groups[*name] = members;
  read_placements(context, fields, {members});
  context.scenario.nodes.insert(context.scenario.nodes.end(), members.begin(), members.end());
  return group;
}

}  // namespace

std::vector<NodeGroup> read_node_groups(ParseContext& context, const Value& nodes) {
  Document& document = context.document;
  const std::size_t errors = document.error_count();
  const KeySet keys = server_group_keys();
  std::vector<Fields> maps;
  std::vector<NodeGroup> groups;
  for (const Value& item : nodes.items) {
    groups.push_back(
        read_group_members(context, maps.emplace_back(document, item, "a node group", keys)));
    maps.back().require("command", kGroupExample);
  }
  if (document.error_count() != errors) return {};
  GroupReader reader(document, groups);
  for (std::size_t i = 0; i < maps.size(); ++i) reader.read_group(maps[i], groups[i]);
  if (document.error_count() != errors) return {};
  return groups;
}

std::optional<ClientProgram> read_client_program(ParseContext& context, const Fields& clients,
                                                 const std::vector<NodeGroup>& groups) {
  const bool has_clients = context.scenario.clients.count > 0;
  if (clients.reject_both("command", "connect") || clients.reject_both("command", "isolation"))
    return std::nullopt;
  if (has_clients && clients.find("connect") == nullptr) {
    clients.require("command",
                    "command: [python3, client.py, \"{db.address}\"], or for a built-in driver, "
                    "connect: \"redis://{db.address}\"");
  }
  const ClientProgram client = GroupReader(context.document, groups).read_client(clients);
  return has_clients ? std::optional(client) : std::nullopt;
}

}  // namespace ordeal::tools
