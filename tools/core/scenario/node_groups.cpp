// Parses node groups of unmodified servers and their client program into JSON; see
// tools/backends/servers/deployment.hpp.

#include <filesystem>
#include <functional>
#include <nlohmann/json.hpp>

#include "tools/backends/servers/deployment.hpp"
#include "tools/backends/servers/deployment_protocol.hpp"
#include "tools/backends/servers/log_pattern.hpp"
#include "tools/backends/servers/program_files.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kGroupExample = "{name: db, count: 3, command: [server, \"{address}\"]}";

// Each method parses one kind of value and returns it as JSON. After an error, the result is
// unspecified.
class GroupReader {
 public:
  using Parser = Json (GroupReader::*)(const Value&);
  struct KeyParser {
    const char* key;
    Parser parse;
  };

  GroupReader(ParseContext& context, std::vector<NodeGroup> groups)
      : document_(context.document), groups_(std::move(groups)) {}

  // Adds the keys of `fields` that are among `specs` to `object`.
  void add_keys(const Fields& fields, const std::vector<KeyParser>& specs, Json& object) {
    for (const KeyParser& spec : specs) {
      if (const Value* value = fields.find(spec.key))
        object[spec.key] = (this->*spec.parse)(*value);
    }
  }

  Json text(const Value& value) {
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

  Json command(const Value& value) {
    Json arguments = texts(value);
    const auto folder = std::filesystem::path(document_.source().name()).parent_path();
    for (Json& argument : arguments) {
      // The result does not depend on how the scenario's own path is spelled.
      const std::filesystem::path path = argument.get<std::string>();
      std::error_code ignored;
      if (path.is_relative() && std::filesystem::is_regular_file(folder / path, ignored)) {
        argument = relative_file(folder / path, ".");
      }
    }
    return arguments;
  }

  Json texts(const Value& value) {
    Json items = Json::array();
    if (!value.is_reported && (!value.is_list() || value.items.empty())) {
      document_.error(codes::kWrongShape, value.location, "expected a list that is not empty",
                      "for example [redis-server, --port, \"6379\"]");
    }
    for (const Value& item : value.items) items.push_back(text(item));
    return items;
  }

  Json pattern(const Value& value) {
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

  Json probe(const Value& value) {
    const Fields fields(document_, value, "a condition", ScenarioKeys::server_condition());
    Json object = Json::object();
    add_keys(fields,
             {{"log", &GroupReader::pattern},
              {"port", &GroupReader::port},
              {"command", &GroupReader::command}},
             object);
    if (fields.is_map() && value.keys.size() != 1) {
      document_.error(codes::kExclusiveKeys, value.location, "a condition has exactly one key",
                      "{log: PATTERN}, {port: 6379} or {command: [PROGRAM, ...]}");
    }
    return object;
  }

  Json role(const Value& value) {
    if (const Value* port_value = value.find("port")) {
      document_.error(codes::kUnknownKey, port_value->location, "a port cannot show a role",
                      "use {log: PATTERN} or {command: [PROGRAM, ...]}");
    }
    return probe(value);
  }

  Json version(const Value& value) {
    const Fields fields(document_, value, "a version", ScenarioKeys::server_version());
    const Value* arguments = fields.require("command", "{command: [new/server]}");
    return arguments == nullptr ? Json() : Json{{"command", command(*arguments)}};
  }

  Json recovery(const Value& value) {
    const Fields fields(document_, value, "\"recovery\"", ScenarioKeys::recovery());
    fields.require("state", "recovery: {state: [PROGRAM, ...]}");
    Json object = Json::object();
    add_keys(fields,
             {{"state", &GroupReader::command},
              {"after", &GroupReader::delay},
              {"within", &GroupReader::delay},
              {"hold_back", &GroupReader::text},
              {"restart", &GroupReader::flag}},
             object);
    return object;
  }

  Json urls(const Value& value) {
    return value.is_list() ? texts(value) : Json::array({text(value)});
  }
  Json flag(const Value& value) { return read_bool(document_, value, "this value").value_or(true); }

  Json port(const Value& value) {
    return read_count(document_, value, "a port", 1, 65535).value_or(1);
  }
  Json delay(const Value& value) {
    const auto span = read_duration(document_, value, std::chrono::milliseconds(1));
    return sim::duration_text(span.value_or(sim::Duration{}));
  }

  Json signal(const Value& value) {
    std::vector<std::string> names;
    for (const auto& entry : stop_signals()) names.push_back(entry.first);
    return read_choice(document_, value, "\"stop_signal\"", names).value_or("");
  }

  Json variables(const Value& value) { return map_of(value, &GroupReader::text, false); }
  Json roles(const Value& value) { return map_of(value, &GroupReader::role, true); }
  Json failpoints(const Value& value) { return map_of(value, &GroupReader::pattern, true); }
  Json versions(const Value& value) { return map_of(value, &GroupReader::version, true); }

  Json files(const Value& value) {
    for (const Key& key : value.keys) {
      const std::filesystem::path path = std::filesystem::path(key.text).lexically_normal();
      if (path.is_relative() && path.has_filename() && *path.begin() != ".." && path != ".")
        continue;
      document_.error(codes::kBadName, key.location, "a file's path must stay in the node's folder",
                      "for example conf/server.conf");
    }
    return variables(value);
  }

 private:
  Json map_of(const Value& value, Parser parse, bool has_names) {
    Json object = Json::object();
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
      object[key.text] = (this->*parse)(value.items[i]);
    }
    return object;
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
  std::vector<NodeGroup> groups_;  // Only the names.
};

const std::vector<GroupReader::KeyParser>& group_keys() {
  static const std::vector<GroupReader::KeyParser> keys = {
      {"command", &GroupReader::command},    {"setup", &GroupReader::command},
      {"env", &GroupReader::variables},      {"files", &GroupReader::files},
      {"ready", &GroupReader::probe},        {"after", &GroupReader::text},
      {"roles", &GroupReader::roles},        {"failpoints", &GroupReader::failpoints},
      {"versions", &GroupReader::versions},  {"restart", &GroupReader::delay},
      {"stop_signal", &GroupReader::signal}, {"packages", &GroupReader::texts},
      {"recovery", &GroupReader::recovery}};
  return keys;
}

// Adds the group's nodes to the scenario, and returns its name and count.
Json read_group_members(ParseContext& context, const Fields& fields) {
  Document& document = context.document;
  const Value* name_value = fields.require("name", kGroupExample);
  const auto name =
      name_value ? read_name(document, *name_value, "the name of a group") : std::nullopt;
  if (!name) return {};
  Json group = {{"name", *name}};
  std::vector<std::string> members = {*name};
  if (fields.find("count") != nullptr) {
    const auto count = fields.count("count", "the number of nodes").value_or(1);
    group["count"] = count;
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

// Makes the roles, failpoints and versions of the groups known to the other parsers.
void declare_group_names(ParseContext& context) {
  protocols::ProtocolSpec& spec = context.declared_spec.emplace(*context.spec);
  const auto add = [](std::vector<std::string>& names, const std::string& name) {
    if (!contains(names, name)) names.push_back(name);
  };
  std::vector<std::string> versions;
  for (const NodeGroup& group : Deployment(context.scenario.settings).groups) {
    for (const auto& role : group.roles) add(*spec.roles, role.first);
    for (const auto& failpoint : group.failpoints) add(spec.failpoints, failpoint.first);
    for (const auto& version : group.versions) add(versions, version.first);
  }
  for (const std::string& name : versions) {
    context.scenario.versions.push_back({name, std::nullopt, {{kVersionSetting, name}}, {}});
  }
  context.spec = &spec;
}

}  // namespace

void read_node_groups(ParseContext& context, const Value& value) {
  Document& document = context.document;
  context.has_servers = true;
  const std::size_t errors = document.error_count();
  const KeySet keys = ScenarioKeys::server_group();
  std::vector<Fields> maps;
  Json groups = Json::array();
  for (const Value& item : value.items) {
    groups.push_back(
        read_group_members(context, maps.emplace_back(document, item, "a node group", keys)));
    maps.back().require("command", kGroupExample);
  }
  if (document.error_count() != errors) return;
  protocols::Settings& settings = context.scenario.settings;
  settings[kGroupsSetting] = compact_json(groups);
  GroupReader reader(context, Deployment(settings).groups);
  for (std::size_t i = 0; i < maps.size(); ++i) reader.add_keys(maps[i], group_keys(), groups[i]);
  if (document.error_count() != errors) return;
  context.spec = protocols::find_protocol(context.specs, kDeployment);
  if (context.spec == nullptr) {
    document.error(codes::kExecDisabled, value.location,
                   "this scenario starts external programs, which is disabled",
                   "if you trust the commands, run it with sim and without --no-exec");
    return;
  }
  settings[kGroupsSetting] = compact_json(groups);
  context.scenario.protocol = kDeployment;
  context.nodes_are_known = true;
  declare_group_names(context);
}

void read_client_program(ParseContext& context, const Fields& fields) {
  if (context.spec == nullptr) return;
  const bool has_clients = context.scenario.clients.count > 0;
  if (fields.reject_both("command", "connect") || fields.reject_both("command", "isolation"))
    return;
  if (has_clients && fields.find("connect") == nullptr) {
    fields.require("command",
                   "command: [python3, client.py, \"{db.address}\"], or for a built-in driver, "
                   "connect: \"redis://{db.address}\"");
  }
  Json program = Json::object();
  GroupReader(context, Deployment(context.scenario.settings).groups)
      .add_keys(fields,
                {{"command", &GroupReader::command},
                 {"connect", &GroupReader::urls},
                 {"isolation", &GroupReader::text},
                 {"env", &GroupReader::variables}},
                program);
  if (has_clients) context.scenario.settings[kClientSetting] = compact_json(program);
}

}  // namespace ordeal::tools
