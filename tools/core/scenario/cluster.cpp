#include <algorithm>
#include <filesystem>
#include <map>

#include "tools/backends/maelstrom/exec_protocol.hpp"
#include "tools/backends/servers/deployment_protocol.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

// Returns true if `name` has the form of a client name: c1, c2, ...
bool is_client_name(const std::string& name) {
  return name.size() > 1 && name[0] == 'c' && name[1] != '0' &&
         std::all_of(name.begin() + 1, name.end(), [](char c) { return c >= '0' && c <= '9'; });
}

bool is_reserved_name(const std::string& name) {
  const std::vector<std::string>& roles = common_role_names();
  return name == "any" || name == "minority" || name == "all" ||
         std::find(roles.begin(), roles.end(), name) != roles.end();
}

// Returns the variant's name, or an empty string for the unmodified protocol or on error.
std::string read_variant(ParseContext& context, const Value& value) {
  const std::optional<std::string> name = read_text(context.document, value, "the variant");
  if (!name || *name == "none" || context.spec == nullptr) return "";
  std::vector<std::string> known;
  for (const protocols::VariantSpec& row : context.spec->variants) known.push_back(row.name);
  if (contains(known, *name)) return *name;
  report_unknown(context.document, codes::kNoSuchVariant, value.location,
                 context.spec->name + " has no variant", *name, known,
                 known.empty() ? "it has no variants"
                               : "its variants: " + comma_list(known) + "; leave it out for none");
  return "";
}

void read_command_line(ParseContext& context, const Value& value, protocols::Settings& settings) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    context.document.error(value.is_list() ? codes::kNoValue : codes::kWrongShape, value.location,
                           "\"exec\" is a program and its arguments, as a list",
                           "for example [python3, echo.py]");
    return;
  }
  std::vector<std::string> command;
  for (const Value& item : value.items) {
    const auto token = read_text(context.document, item, "an argument of the command");
    if (!token) return;
    command.push_back(resolve_argument(context, *token));
  }
  context.spec = protocols::find_protocol(context.specs, kExec);
  if (context.spec == nullptr) {
    context.document.error(codes::kExecDisabled, value.location,
                           "this scenario starts an external program, which is disabled",
                           "if you trust the command, run it with sim and without --no-exec");
    return;
  }
  context.scenario.protocol = kExec;
  settings[kCommandSetting] = command_setting(command);
}

void read_first_nodes(ParseContext& context, const Value& value, NodeVersion& version) {
  const auto nodes = read_node_names(context, value, "\"nodes\" of a version", false);
  for (std::size_t i = 0; nodes && i < nodes->size(); ++i) {
    for (const NodeVersion& other : context.scenario.versions) {
      if (!contains(other.nodes, (*nodes)[i])) continue;
      context.document.error(codes::kDuplicateItem, location_of_name(value, (*nodes)[i]),
                             (*nodes)[i] + " runs version " + other.name + " already");
    }
  }
  if (nodes) version.nodes = *nodes;
}

void read_versions(ParseContext& context, const Value& value) {
  Document& document = context.document;
  if (!value.is_map() && !value.is_reported) {
    document.error(codes::kWrongShape, value.location, "\"versions\" is a map of names",
                   "for example {new: {settings: {heartbeat: 1s}, nodes: [n3]}}");
  }
  const bool is_exec = context.scenario.protocol == kExec;
  for (std::size_t i = 0; i < value.keys.size(); ++i) {
    const std::size_t errors = document.error_count();
    Value name;
    name.kind = Value::Kind::scalar;
    name.text = value.keys[i].text;
    name.location = value.keys[i].location;
    NodeVersion version;
    version.name = read_name(document, name, "the name of a version").value_or(name.text);
    const Fields fields(document, value.items[i], "a version", ScenarioKeys::version(is_exec));
    if (const Value* command = fields.find("exec"); command != nullptr && is_exec) {
      read_command_line(context, *command, version.settings);
    }
    if (const Value* variant = fields.find("variant"); variant != nullptr && !is_exec) {
      version.variant = read_variant(context, *variant);
    }
    if (const Value* settings = fields.find("settings")) {
      read_settings(context, *settings, version.settings, nullptr);
    }
    if (const Value* nodes = fields.find("nodes")) read_first_nodes(context, *nodes, version);
    if (document.error_count() == errors) accept_settings(context, version.settings, name.location);
    context.scenario.versions.push_back(std::move(version));
  }
}

void read_program(ParseContext& context, const Fields& fields) {
  Scenario& scenario = context.scenario;
  if (const Value* command = fields.find("exec")) {
    const bool is_alone =
        !fields.reject_both("exec", "run") && !fields.reject_both("exec", "variant");
    if (is_alone) read_command_line(context, *command, scenario.settings);
  } else if (const Value* run = fields.require("run", "nodes: {count: 5, run: raft}")) {
    read_protocol(context, *run);
  }
  if (context.spec != nullptr) complete_groups(context, fields.location_of("run"));
  std::vector<std::vector<std::string>> groups;
  for (const ProtocolGroup& group : scenario.groups) groups.push_back(group.nodes);
  if (groups.empty()) groups.push_back(scenario.nodes);
  read_placements(context, fields, groups);
  read_program_options(context, fields);
}

}  // namespace

std::optional<std::vector<std::string>> read_node_ids(ParseContext& context, const Value& value,
                                                      const std::string& kind) {
  if (value.is_reported) return std::nullopt;
  if (!value.is_list() || value.items.empty()) {
    context.document.error(value.is_list() ? codes::kNoValue : codes::kWrongShape, value.location,
                           "\"ids\" is a list of names", "for example [a, b, c]");
    return std::nullopt;
  }
  std::vector<std::string> names;
  bool is_valid = true;
  for (const Value& item : value.items) {
    const std::optional<std::string> name = read_name(context.document, item, "the name of a node");
    if (!name) {
      is_valid = false;
      continue;
    }
    if (*name != kind && is_reserved_node_name(*name)) {
      context.document.error(codes::kBadName, item.location,
                             "\"" + *name + "\" cannot be the name of a node",
                             is_client_name(*name) ? "c1, c2, ... are the clients"
                                                   : "this name is reserved for fault targets");
      is_valid = false;
    } else if (std::find(names.begin(), names.end(), *name) != names.end()) {
      context.document.error(codes::kDuplicateItem, item.location,
                             "there is a node " + *name + " already");
      is_valid = false;
    } else {
      names.push_back(*name);
    }
  }
  if (!is_valid) return std::nullopt;
  return names;
}

void read_protocol(ParseContext& context, const Value& value) {
  const std::optional<std::string> text = read_text(context.document, value, "the protocol");
  if (!text) return;
  const std::string prefix = "builtin:";
  const std::string name = text->starts_with(prefix) ? text->substr(prefix.size()) : *text;
  if (name == kExec) {
    context.document.error(codes::kNoSuchProtocol, value.location,
                           "\"exec\" is a key, not a protocol",
                           "for example nodes: {count: 3, exec: [python3, echo.py]}");
    return;
  }
  std::vector<std::string> known;
  for (const protocols::ProtocolEntry& entry : context.specs) {
    if (entry.name == kDeployment) continue;  // selected by node groups
    known.emplace_back(entry.name);
    if (entry.name == name) context.spec = &entry.get();
  }
  context.scenario.protocol = name;
  if (context.spec != nullptr) return;
  report_unknown(context.document, codes::kNoSuchProtocol, value.location, "there is no protocol",
                 name, known, "built-in protocols: " + comma_list(known));
}

void read_program_options(ParseContext& context, const Fields& fields) {
  Scenario& scenario = context.scenario;
  if (const Value* variant = fields.find("variant")) {
    scenario.variant = read_variant(context, *variant);
  }
  if (context.spec == nullptr) return;
  for (const protocols::SettingSpec& row : context.spec->settings) {
    scenario.settings[row.name] = row.default_value;
  }
  const Value* settings = fields.find("settings");
  const std::size_t errors = context.document.error_count();
  if (settings != nullptr) {
    read_settings(context, *settings, scenario.settings, &scenario.randomized_settings);
  }
  const YamlLocation location = fields.location_of(settings != nullptr ? "settings" : "run");
  if (context.document.error_count() == errors && !accept_settings(context, {}, location)) {
    context.nodes_are_known = false;  // the protocol rejects this configuration
  }
  if (const Value* versions = fields.find("versions")) read_versions(context, *versions);
}

std::string resolve_argument(const ParseContext& context, const std::string& token) {
  const std::filesystem::path beside =
      std::filesystem::path(context.document.source().name()).parent_path() / token;
  std::error_code ignored;
  return std::filesystem::is_regular_file(beside, ignored) ? beside.lexically_normal().string()
                                                           : token;
}

bool is_reserved_node_name(const std::string& name) {
  return is_client_name(name) || is_reserved_name(name);
}

std::optional<std::string> read_version_name(ParseContext& context, const Value& value) {
  const auto name = read_text(context.document, value, "a version");
  std::vector<std::string> known;
  for (const NodeVersion& version : context.scenario.versions) known.push_back(version.name);
  if (!name || context.spec == nullptr || contains(known, *name)) return name;
  const std::string example = !context.has_servers ? "settings: ..." : "command: [...]";
  report_unknown(
      context.document, codes::kNoSuchVersion, value.location, "there is no version", *name, known,
      known.empty() ? "define it under \"nodes\": versions: {" + *name + ": {" + example + "}}"
                    : "versions: " + comma_list(known));
  return std::nullopt;
}

void read_nodes(ParseContext& context, const Value& value) {
  if (has_protocol_groups(value)) return read_protocol_groups(context, value);
  if (value.is_list() && !value.items.empty() && value.items.front().is_map())
    return read_node_groups(context, value);
  const Fields fields(context.document, value, "\"nodes\"", ScenarioKeys::nodes());
  if (!fields.is_map()) return;
  const bool are_both = fields.reject_both("count", "ids");
  if (const Value* ids = fields.find("ids"); ids != nullptr && !are_both) {
    const auto names = read_node_ids(context, *ids);
    if (names) context.scenario.nodes = *names;
    context.nodes_are_known = names.has_value();
  } else if (!are_both) {
    if (fields.require("count", "nodes: {count: 5, run: raft}") != nullptr) {
      const auto count = fields.count("count", "the number of nodes");
      for (std::uint64_t i = 1; count && i <= *count; ++i) {
        context.scenario.nodes.push_back("n" + std::to_string(i));
      }
      context.nodes_are_known = count.has_value();
    }
  }
  read_program(context, fields);
}

void read_clocks(ParseContext& context, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list()) {
    context.document.error(codes::kWrongShape, value.location, "\"clocks\" is a list",
                           "for example [{node: n1, drift: 100ppm}]");
    return;
  }
  std::vector<std::string> seen;
  for (const Value& item : value.items) {
    const Fields fields(context.document, item, "a clock", ScenarioKeys::clock());
    if (!fields.is_map()) continue;
    Scenario::ClockSetting setting;
    const Value* node = fields.require("node", "{node: n1, drift: 100ppm}");
    std::optional<std::string> name;
    if (node != nullptr) name = read_node_name(context, *node, true);
    if (const Value* drift = fields.find("drift")) {
      setting.drift_ppm = read_drift(context.document, *drift).value_or(0);
    }
    if (const Value* offset = fields.find("offset")) {
      setting.wall_offset =
          read_duration(context.document, *offset, -kDurationMax).value_or(sim::Duration{});
    }
    if (!name) continue;
    if (std::find(seen.begin(), seen.end(), *name) != seen.end()) {
      context.document.error(codes::kDuplicateItem, node->location,
                             "the clock of " + *name + " is set already");
      continue;
    }
    seen.push_back(*name);
    setting.node = *name;
    context.scenario.clocks.push_back(setting);
  }
}

}  // namespace ordeal::tools
