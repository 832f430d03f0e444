// Declares the keys of a group of unmodified servers, and of their client program. Only the keys
// that the scenario states are printed. Their values are printed as JSON, which is valid YAML.
// For names and durations, as::quoted() yields the same text.

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "tools/backends/servers/deployment_parser.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {
namespace {

// Returns the value with its placeholders expanded. Reports an unknown placeholder.
std::string expanded_value(const Input& in) {
  std::vector<NodeGroup> groups;
  for (const std::string& node : in.context.scenario.nodes) {
    for (const auto& [name, nodes] : in.context.groups) {
      if (nodes.front() != node) continue;
      groups.emplace_back().name = name;
      groups.back().nodes = nodes;
    }
  }
  try {
    return expand_placeholders(in.value.text, groups,
                               {"node", 0, 1, &in.context.scenario.settings});
  } catch (const std::invalid_argument& error) {
    const std::string& group = groups.front().name;
    in.error(codes::kBadName, std::string("unknown placeholder ") + error.what(),
             "there are {name}, {address}, {index}, {settings.NAME}, {" + group + ".addresses}, {" +
                 group + ".names}, {" + group + ".address}, {" + group + ".each:TEXT} and {" +
                 group + ".lines:TEXT}; for literal braces, write {" + error.what() + '}');
    return "text";
  }
}

std::string read_template(const Input& in) {
  const Value& value = in.value;
  const bool is_empty = value.is_scalar() && value.is_quoted && value.text.empty();
  if (value.is_map() && value.keys.size() == 1 && value.items[0].kind == Value::Kind::null) {
    in.error(codes::kWrongShape, "YAML reads an unquoted placeholder as a map",
             "write \"{" + value.keys[0].text + "}\"");
  } else if (is_empty || require_scalar(in.document, value, "this value")) {
    expanded_value(in);
  }
  return value.text;
}

Arguments read_one_or_more(const Input& in) {
  return in.value.is_list() ? read_templates(in) : Arguments{read_template(in)};
}

std::string read_log_pattern(const Input& in) {
  if (!require_scalar(in.document, in.value, "a regular expression")) return "";
  try {
    const LogPattern compiled(expanded_value(in));
  } catch (const std::invalid_argument& error) {
    in.error(codes::kWrongShape, std::string("invalid regular expression: ") + error.what(),
             "the syntax is that of grep -E");
  }
  return in.value.text;
}

template <class T>
Codec json_codec(Codec type, T& field, T (*parse)(const Input&)) {
  return std::move(type).with([&field, parse](const Input& in) { field = parse(in); },
                              [&field] { return compact_json(Json(field)); });
}

Codec arguments_type() { return as::list(Form::scalar).named("arguments"); }
Codec command_codec(Arguments& arguments) {
  return json_codec(arguments_type(), arguments, read_templates);
}
Codec template_codec(std::string& text) { return json_codec(Form::scalar, text, read_template); }
Codec pattern_codec(std::string& text) { return json_codec(Form::text, text, read_log_pattern); }

Codec delay_codec(Field<sim::Duration> delay) {
  return as::quoted(as::duration(delay, std::chrono::milliseconds(1)));
}

std::string json_member(const std::string& object, const std::string& name,
                        const std::string& value) {
  return (object.empty() ? "" : ",") + compact_json(Json(name)) + ':' + value;
}

// Like as::map(), but prints a JSON object. `subject` names the map in messages.
template <class T>
Codec object_codec(T& object, KeySet (*keys)(T&), const char* subject,
                   as::MapReader read = nullptr) {
  Codec codec = as::map(object, keys, read);
  codec.read = [read_map = codec.read, subject](const Input& in) {
    read_map({in.context, in.document, in.value, subject});
  };
  codec.print = [&object, keys] {
    std::string text;
    for (const auto& [name, value] : keys(object).entries()) text += json_member(text, name, value);
    return '{' + text + '}';
  };
  return codec;
}

// `check_key` validates each key of the dictionary.
template <class T>
Codec listed_codec(ListedMap<T>& map, Codec (*item)(T&), void (*check_key)(const Input&)) {
  const auto read = [=, &map](const Input& in) {
    for (const auto& [name, value] :
         map_entries(in.document, in.value, "expected a map", "for example {KEY: VALUE}")) {
      check_key(in.of_part(name));
      map.set(name.text, {});
      item(map[name.text]).read(in.of_part(*value));
    }
  };
  return as::dictionary(item(defaults<T>())).with(read, [=, &map] {
    std::string text;
    for (const std::string& name : map.order)
      text += json_member(text, name, item(map.at(name)).print());
    return '{' + text + '}';
  });
}

void check_key_name(const Input& in) { read_name(in.document, in.value, "this key"); }
void accept_any_key(const Input&) {}

void check_file_path(const Input& in) {
  const std::filesystem::path path = std::filesystem::path(in.value.text).lexically_normal();
  if (!path.is_relative() || !path.has_filename() || *path.begin() == ".." || path == ".") {
    in.error(codes::kBadName, "a file's path must stay in the node's folder",
             "for example conf/server.conf");
  }
  expanded_value(in);
}

KeySet probe_keys(Probe& probe) {
  return {key("log", pattern_codec(probe.log),
              "the node logs a line that matches this regular expression")
              .printed_if(!probe.log.empty()),
          key("port", as::count(probe.port, 1, 65535), "the node listens on this port")
              .called("a port")
              .printed_if(probe.port != 0),
          key("command", command_codec(probe.command), "this command succeeds on the node")
              .printed_if(!probe.command.empty())};
}

void read_probe(ParseContext& context, const Fields& fields) {
  fields.read(context);
  const std::size_t count = fields.value().keys.size();
  if (count == 1 || (count == 2 && fields.find("log") == nullptr)) return;
  context.document.error(codes::kExclusiveKeys, fields.location(),
                         "a condition has one key, or both port and command",
                         "{log: PATTERN}, {port: 6379} or {command: [PROGRAM, ...]}");
}

Codec probe_codec(Probe& probe) {
  return object_codec(probe, probe_keys, "a condition", read_probe);
}

Codec role_codec(Probe& probe) {
  Codec codec = probe_codec(probe);
  codec.form = Form::single_key;
  codec.keys = [&probe] { return probe_keys(probe).only({"log", "command"}); };
  codec.read = [&probe](const Input& in) {
    if (const Value* port = in.value.find("port")) {
      in.of_part(*port).error(codes::kUnknownKey, "a port cannot show a role",
                              "use {log: PATTERN} or {command: [PROGRAM, ...]}");
    }
    probe_codec(probe).read(in);
  };
  return codec;
}

KeySet server_version_keys(Arguments& command) {
  return {key("command", command_codec(command), "the program and arguments of this version")
              .required("{command: [new/server]}")};
}

Codec server_version_codec(Arguments& command) {
  return object_codec(command, server_version_keys, "a version");
}

// Makes `codec` store the keys of the map that it reads in `stated`.
Codec recording_keys(Codec codec, StatedKeySet& stated) {
  codec.read = [&stated, read = codec.read](const Input& in) {
    stated = stated_keys(in.value);
    read(in);
  };
  return codec;
}

KeySet replica_keys(ReplicaOptions& options) {
  return only_stated(
      {key("state", command_codec(options.state), "a command that prints one replica's own state")
           .required("replicas: {state: [PROGRAM, ...]}"),
       key("every", delay_codec(options.every), "the time between comparisons during the run")
           .by_default("only at the end"),
       key("after", delay_codec(options.after),
           "the length of a pause before the last comparison, which makes it a recovery check"),
       key("within", delay_codec(options.within), "the time that the replicas get to converge"),
       key("hold_back", template_codec(options.hold_back),
           "a node that is paused until `after` has passed"),
       key("restart", as::boolean(options.restarts),
           "whether the recovery check includes a clean restart")
           .called("this value")},
      options.stated);
}

Codec replicas_codec(ReplicaOptions& options) {
  return recording_keys(object_codec(options, replica_keys, "\"replicas\""), options.stated);
}

// Under its former name `recovery`, the key has a default for `after`. It is printed under the name
// that the scenario uses, so that the scenario keeps its hash.
KeySet group_replica_keys(NodeGroup& group) {
  const Codec codec = as::optional(group.replicas, replicas_codec);
  KeySet keys = {key(
      "replicas", codec,
      "checks that all replicas have the same state, and optionally that it survives a restart")};
  keys.add_alias("recovery", "replicas");
  if (!group.stated.contains("recovery")) return keys;
  Codec& current = keys.keys().front().codec;
  keys.keys().back().codec.print = std::exchange(current.print, {});
  current.read = [&group, read = codec.read](const Input& in) {
    read(in);
    if (group.replicas && !group.replicas->after) group.replicas->after = std::chrono::hours(3);
  };
  return keys;
}

KeySpec variables_key(ListedMap<std::string>& variables) {
  return key("env", listed_codec(variables, template_codec, accept_any_key),
             "the program's environment variables");
}

KeySet rejoin_keys(RejoinOptions& options) {
  return only_stated({key("add", command_codec(options.add),
                          "a command that adds the node, before its server starts"),
                      variables_key(options.environment),
                      key("promote", command_codec(options.promote),
                          "a command that runs once the new member is ready")},
                     options.stated);
}

Codec rejoin_codec(RejoinOptions& options) {
  return recording_keys(object_codec(options, rejoin_keys, "\"rejoin\""), options.stated);
}

KeySet operator_command_keys(OperatorCommand& options) {
  return {key("command", command_codec(options.command), "the program and its arguments")
              .required("{command: [PROGRAM, ...], restart: true}"),
          key("restart", as::boolean(options.restarts),
              "whether the server is restarted after the command has succeeded"),
          key("rejoin", as::optional(options.rejoin, rejoin_codec),
              "if the command removes its node from the cluster: how the node returns with an "
              "empty disk")};
}

// A list stands for a map with only `command`.
Codec operator_command_codec(OperatorCommand& options) {
  const Codec list = command_codec(options.command);
  const Codec map = object_codec(options, operator_command_keys, "a command");
  const auto read = [=, &options](const Input& in) {
    (in.value.is_map() ? map : list).read(in);
    if (options.restarts && options.rejoin)
      in.error(codes::kExclusiveKeys, "\"rejoin\" excludes \"restart\"",
               "a node that rejoins restarts anyway");
  };
  return as::any_of({list, map}).with(read, [=, &options] {
    return (options.restarts || options.rejoin ? map : list).print();
  });
}

// An empty list replaces the image's entry point by none.
Codec entrypoint_codec(Arguments& arguments) {
  return json_codec<Arguments>(as::list(Form::scalar, 0), arguments, [](const Input& in) {
    return in.value.is_list() && in.value.items.empty() ? Arguments() : read_templates(in);
  });
}

// Accepts one name or a list of names.
Codec names_codec(Arguments& names) {
  return as::any_of({Form::text, as::list(Form::text)})
      .with([&names](const Input& in) { names = read_one_or_more(in); },
            [&names] { return compact_json(names.size() == 1 ? Json(names[0]) : Json(names)); });
}

// REQUIRES: it is parsed after the name of the group.
Codec group_size_codec(NodeGroup& group) {
  const auto read = [&group](const Input& in) {
    group.set_size(
        read_count(in.document, in.value, "the number of nodes", 1, kGroupSizeMax).value_or(1));
  };
  return as::count({}, 1, kGroupSizeMax).with(read, [&group] {
    return std::to_string(group.nodes.size());
  });
}

void check_pattern_key(const Input& in) { read_log_pattern(in); }

KeySet twin_keys(TwinOptions& twin) {
  KeySet keys = {
      key("nodes", names_codec(twin.groups), "the node groups of the twin")
          .required("twin: {nodes: db2, command: [PROGRAM, \"{db2.address}\"]}"),
      key("mask", listed_codec(twin.masks, pattern_codec, check_pattern_key),
          "the pattern of the response parts that may differ, for each pattern of commands"),
      key("tick", delay_codec(twin.tick), "commands are sent only at multiples of this time")};
  keys.add_all(client_program_keys(twin.client));
  return only_stated(std::move(keys), twin.client.stated);
}

Codec twin_codec(TwinOptions& twin) {
  return recording_keys(object_codec(twin, twin_keys, "\"twin\""), twin.client.stated);
}

}  // namespace

KeySet only_stated(KeySet keys, const StatedKeySet& stated) {
  for (KeySpec& spec : keys.keys()) spec.is_printed = stated.contains(spec.name);
  return keys;
}

Arguments read_templates(const Input& in) {
  Arguments items;
  for (const Value& item : list_items(in.document, in.value, "expected a list that is not empty",
                                      "for example [redis-server, --port, \"6379\"]")) {
    items.push_back(read_template(in.of_part(item)));
  }
  return items;
}

StatedKeySet stated_keys(const Value& map) {
  StatedKeySet stated;
  for (const Key& given : map.keys) stated.insert(given.text);
  return stated;
}

KeySet server_group_keys(NodeGroup& group) {
  const char* example = "{name: db, count: 3, command: [server, \"{address}\"]}";
  Strings signals;
  for (const auto& entry : stop_signals()) signals.push_back(entry.first);
  KeySet keys = {
      key("name", as::quoted(as::name(group.name)), "the name of the group")
          .called("the name of a group")
          .required(example),
      key("count", group_size_codec(group), "the number of nodes in the group"),
      key("command", command_codec(group.command),
          "the server's program and arguments; optional with an image or a compose file"),
      key("entrypoint", entrypoint_codec(group.entrypoint), "the arguments that precede `command`")
          .by_default("those of the image"),
      key("setup", command_codec(group.setup),
          "a command that runs before the first start on an empty disk"),
      variables_key(group.environment),
      key("files", listed_codec(group.files, template_codec, check_file_path),
          "the contents of files, by their path"),
      key("ready", as::optional(group.ready, probe_codec),
          "the condition under which the server counts as started"),
      key("after", names_codec(group.after),
          "the groups that must be ready before this one starts"),
      key("once", as::boolean(group.runs_once),
          "whether the command is a job, such as a migration, that must succeed once"),
      key("auxiliary", as::boolean(group.is_auxiliary),
          "whether the group only supports the system under test, as a mock or an exporter does")
          .by_default("inferred from the name"),
      key("roles", listed_codec(group.roles, role_codec, check_key_name),
          "the condition under which a node has each role"),
      key("failpoints", listed_codec(group.failpoints, pattern_codec, check_key_name),
          "the log pattern of each failpoint"),
      key("versions", listed_codec(group.versions, server_version_codec, check_key_name),
          "other commands, for `restart_as`"),
      key("restart", delay_codec(group.restart),
          "allows the server to exit, and restarts it after this delay"),
      key("stop_signal", as::quoted(as::choice(group.stop_signal, signals)),
          "the signal of the fault `shutdown`"),
      key("packages", json_codec(arguments_type(), group.packages, read_templates),
          "the Debian packages that the scenario needs"),
      key("commands", listed_codec(group.commands, operator_command_codec, check_key_name),
          "the commands of an operator, by name, for the fault `operate` and for `sim fuzz`")};
  keys.add_all(group_replica_keys(group));
  keys.add_all(container_keys(group));
  keys.add(ports_key(group));
  keys.add(key("aliases", names_codec(group.aliases), "other host names of the nodes"));
  keys.add_all(domain_list_keys());
  return only_stated(std::move(keys), group.stated);
}

KeySet client_program_keys(ClientProgram& client) {
  return only_stated({key("command", command_codec(client.command),
                          "for servers and running systems: the client program"),
                      key("connect",
                          json_codec(as::any_of({Form::scalar, as::list(Form::scalar)}),
                                     client.urls, read_one_or_more),
                          "for servers and running systems: the URLs for a built-in driver"),
                      key("isolation", template_codec(client.isolation),
                          "the isolation level of a built-in SQL driver"),
                      variables_key(client.environment)},
                     client.stated);
}

KeySpec twin_key(std::optional<TwinOptions>& twin) {
  return key("twin", as::optional(twin, twin_codec),
             "for servers: a second system that gets the same commands and must respond alike");
}

}  // namespace ordeal::tools
