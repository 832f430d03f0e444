#include <algorithm>
#include <filesystem>
#include <map>

#include "tools/exec/exec_protocol.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kNodesMax = 1'000;

// Returns true if `name` has the form of a client name: c1, c2, ...
bool is_client_name(const std::string& name) {
  return name.size() > 1 && name[0] == 'c' && name[1] != '0' &&
         std::all_of(name.begin() + 1, name.end(), [](char c) { return c >= '0' && c <= '9'; });
}

bool is_taken_word(const std::string& name) {
  const std::vector<std::string>& roles = role_words();
  return name == "any" || name == "minority" || name == "all" ||
         std::find(roles.begin(), roles.end(), name) != roles.end();
}

void read_ids(ParseContext& reading, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    reading.document.error(value.is_list() ? codes::kNoValue : codes::kWrongShape, value.place,
                           "\"ids\" is a list of names", "for example [a, b, c]");
    return;
  }
  std::vector<std::string> names;
  bool is_good = true;
  for (const Value& item : value.items) {
    const std::optional<std::string> name = read_name(reading.document, item, "the name of a node");
    if (!name) {
      is_good = false;
      continue;
    }
    if (is_client_name(*name) || is_taken_word(*name)) {
      reading.document.error(codes::kBadName, item.place,
                             "\"" + *name + "\" cannot be the name of a node",
                             is_client_name(*name) ? "c1, c2, ... are the clients"
                                                   : "this name is reserved for fault targets");
      is_good = false;
    } else if (std::find(names.begin(), names.end(), *name) != names.end()) {
      reading.document.error(codes::kTwice, item.place, "there is a node " + *name + " already");
      is_good = false;
    } else {
      names.push_back(*name);
    }
  }
  if (!is_good) return;
  reading.scenario.nodes = names;
  reading.nodes_are_known = true;
}

void read_protocol(ParseContext& reading, const Value& value) {
  const std::optional<std::string> text = read_text(reading.document, value, "the protocol");
  if (!text) return;
  const std::string prefix = "builtin:";
  const std::string name = text->starts_with(prefix) ? text->substr(prefix.size()) : *text;
  if (name == kExec) {
    reading.document.error(codes::kNoSuchProtocol, value.place, "\"exec\" is a key, not a protocol",
                           "for example nodes: {count: 3, exec: [python3, echo.py]}");
    return;
  }
  std::vector<std::string> known;
  for (const protocols::ProtocolSpec& spec : reading.specs) {
    known.push_back(spec.name);
    if (spec.name == name) reading.spec = &spec;
  }
  reading.scenario.protocol = name;
  if (reading.spec != nullptr) return;
  report_unknown(reading.document, codes::kNoSuchProtocol, value.place, "there is no protocol",
                 name, known, "built-in protocols: " + listed(known));
}

// Returns the variant's name, or an empty string for the unmodified protocol or on error.
std::string read_variant(ParseContext& reading, const Value& value) {
  const std::optional<std::string> name = read_text(reading.document, value, "the variant");
  if (!name || *name == "none" || reading.spec == nullptr) return "";
  std::vector<std::string> known;
  for (const protocols::VariantSpec& row : reading.spec->variants) known.push_back(row.name);
  if (contains(known, *name)) return *name;
  report_unknown(reading.document, codes::kNoSuchVariant, value.place,
                 reading.spec->name + " has no variant", *name, known,
                 known.empty() ? "it has no variants"
                               : "its variants: " + listed(known) + "; leave it out for none");
  return "";
}

// Resolves one argument of a command line. A file next to the scenario takes precedence over a file
// in the working directory.
std::string word_of_command(const ParseContext& reading, const std::string& word) {
  const std::filesystem::path beside =
      std::filesystem::path(reading.document.source().name()).parent_path() / word;
  std::error_code ignored;
  return std::filesystem::is_regular_file(beside, ignored) ? beside.lexically_normal().string()
                                                           : word;
}

void read_command_line(ParseContext& reading, const Value& value, protocols::Settings& settings) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    reading.document.error(value.is_list() ? codes::kNoValue : codes::kWrongShape, value.place,
                           "\"exec\" is a program and its arguments, as a list",
                           "for example [python3, echo.py]");
    return;
  }
  std::vector<std::string> command;
  for (const Value& item : value.items) {
    const auto word = read_text(reading.document, item, "an argument of the command");
    if (!word) return;
    command.push_back(word_of_command(reading, *word));
  }
  reading.spec = protocols::find_protocol(reading.specs, kExec);
  if (reading.spec == nullptr) {
    reading.document.error(codes::kExecDisabled, value.place,
                           "this scenario starts an external program, which is disabled",
                           "if you trust the command, run it with sim and without --no-exec");
    return;
  }
  reading.scenario.protocol = kExec;
  settings[kCommandSetting] = command_setting(command);
}

void read_first_nodes(ParseContext& reading, const Value& value, NodeVersion& version) {
  const auto nodes = read_machines(reading, value, "\"nodes\" of a version", false);
  for (std::size_t i = 0; nodes && i < nodes->size(); ++i) {
    for (const NodeVersion& other : reading.scenario.versions) {
      if (!contains(other.nodes, (*nodes)[i])) continue;
      reading.document.error(codes::kTwice, value.items[i].place,
                             (*nodes)[i] + " runs version " + other.name + " already");
    }
  }
  if (nodes) version.nodes = *nodes;
}

void read_versions(ParseContext& reading, const Value& value) {
  Document& document = reading.document;
  if (!value.is_map() && !value.is_reported) {
    document.error(codes::kWrongShape, value.place, "\"versions\" is a map of names",
                   "for example {new: {settings: {heartbeat: 1s}, nodes: [n3]}}");
  }
  const bool is_exec = reading.scenario.protocol == kExec;
  for (std::size_t i = 0; i < value.keys.size(); ++i) {
    const std::size_t errors = document.error_count();
    Value name;
    name.kind = Value::Kind::scalar;
    name.text = value.keys[i].text;
    name.place = value.keys[i].place;
    NodeVersion version;
    version.name = read_name(document, name, "the name of a version").value_or(name.text);
    const Fields fields(document, value.items[i], "a version",
                        {is_exec ? "exec" : "variant", "settings", "nodes"});
    if (const Value* command = fields.find("exec"); command != nullptr && is_exec) {
      read_command_line(reading, *command, version.settings);
    }
    if (const Value* variant = fields.find("variant"); variant != nullptr && !is_exec) {
      version.variant = read_variant(reading, *variant);
    }
    if (const Value* settings = fields.find("settings")) {
      read_settings(reading, *settings, version.settings, nullptr);
    }
    if (const Value* nodes = fields.find("nodes")) read_first_nodes(reading, *nodes, version);
    if (document.error_count() == errors) accept_settings(reading, version.settings, name.place);
    reading.scenario.versions.push_back(std::move(version));
  }
}

void read_program(ParseContext& reading, const Fields& fields) {
  Scenario& scenario = reading.scenario;
  if (const Value* command = fields.find("exec")) {
    const bool is_alone = !fields.exclude("exec", "run") && !fields.exclude("exec", "variant");
    if (is_alone) read_command_line(reading, *command, scenario.settings);
  } else if (const Value* run = fields.need("run", "nodes: {count: 5, run: raft}")) {
    read_protocol(reading, *run);
  }
  if (const Value* variant = fields.find("variant")) {
    scenario.variant = read_variant(reading, *variant);
  }
  if (reading.spec == nullptr) return;
  for (const protocols::SettingSpec& row : reading.spec->settings) {
    scenario.settings[row.name] = row.default_value;
  }
  const Value* settings = fields.find("settings");
  const std::size_t errors = reading.document.error_count();
  if (settings != nullptr) {
    read_settings(reading, *settings, scenario.settings, &scenario.drawn_settings);
  }
  const Place place = fields.place_of(settings != nullptr ? "settings" : "run");
  if (reading.document.error_count() == errors && !accept_settings(reading, {}, place)) {
    reading.nodes_are_known = false;  // the protocol rejects this configuration
  }
  if (const Value* versions = fields.find("versions")) read_versions(reading, *versions);
}

}  // namespace

std::optional<std::string> read_version_name(ParseContext& reading, const Value& value) {
  const auto name = read_text(reading.document, value, "a version");
  std::vector<std::string> known;
  for (const NodeVersion& version : reading.scenario.versions) known.push_back(version.name);
  if (!name || reading.spec == nullptr || contains(known, *name)) return name;
  report_unknown(
      reading.document, codes::kNoSuchVersion, value.place, "there is no version", *name, known,
      known.empty() ? "define it under \"nodes\": versions: {" + *name + ": {settings: ...}}"
                    : "versions: " + listed(known));
  return std::nullopt;
}

void read_nodes(ParseContext& reading, const Value& value) {
  const Fields fields(reading.document, value, "\"nodes\"",
                      {"count", "ids", "run", "exec", "variant", "settings", "versions"});
  if (!fields.is_map()) return;
  const bool are_both = fields.exclude("count", "ids");
  if (const Value* ids = fields.find("ids"); ids != nullptr && !are_both) {
    read_ids(reading, *ids);
  } else if (!are_both) {
    if (const Value* count_value = fields.need("count", "nodes: {count: 5, run: raft}")) {
      const auto count =
          read_count(reading.document, *count_value, "the number of nodes", 1, kNodesMax);
      for (std::uint64_t i = 1; count && i <= *count; ++i) {
        reading.scenario.nodes.push_back("n" + std::to_string(i));
      }
      reading.nodes_are_known = count.has_value();
    }
  }
  read_program(reading, fields);
}

void read_clocks(ParseContext& reading, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list()) {
    reading.document.error(codes::kWrongShape, value.place, "\"clocks\" is a list",
                           "for example [{node: n1, drift: 100ppm}]");
    return;
  }
  std::vector<std::string> seen;
  for (const Value& item : value.items) {
    const Fields fields(reading.document, item, "a clock", {"node", "drift", "offset"});
    if (!fields.is_map()) continue;
    Scenario::ClockSetting setting;
    const Value* node = fields.need("node", "{node: n1, drift: 100ppm}");
    std::optional<std::string> name;
    if (node != nullptr) name = read_machine(reading, *node, true);
    if (const Value* drift = fields.find("drift")) {
      setting.drift_ppm = read_drift(reading.document, *drift).value_or(0);
    }
    if (const Value* offset = fields.find("offset")) {
      setting.wall_offset =
          read_duration(reading.document, *offset, -kLongest).value_or(sim::Duration{});
    }
    if (!name) continue;
    if (std::find(seen.begin(), seen.end(), *name) != seen.end()) {
      reading.document.error(codes::kTwice, node->place,
                             "the clock of " + *name + " is set already");
      continue;
    }
    seen.push_back(*name);
    setting.node = *name;
    reading.scenario.clocks.push_back(setting);
  }
}

}  // namespace ordeal::tools
