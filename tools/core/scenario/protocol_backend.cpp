#include "tools/core/scenario/protocol_backend.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/value_types.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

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

// Quotes the value of a setting if it is free text that YAML could misread.
std::string setting_text(const std::string& value) {
  const bool is_plain = value.find_first_of(" \t\r\n,:#[]{}\"'&*!|>%@`") == std::string::npos;
  return is_plain ? value : compact_json(value);
}

std::string group_keys_text(const Scenario& scenario, const ProtocolGroup& group,
                            const std::string& separator) {
  return "name: " + group.name + separator + "ids: " + sim::names_text(group.nodes) + separator +
         "run: " + scenario.protocol + (group.kind.empty() ? "" : '.' + group.kind) +
         placement_keys(scenario, group.nodes, separator);
}

}  // namespace

std::shared_ptr<const NodeBackend> default_backend() {
  static const std::shared_ptr<const NodeBackend> backend = std::make_shared<ProtocolBackend>();
  return backend;
}

KeySet ProtocolBackend::keys(KeyScope scope) const {
  if (scope == KeyScope::version) return ScenarioKeys::program().only({"variant"});
  if (scope != KeyScope::clients) return {};
  return {{"retries", types::boolean(), "whether a client retries within its timeout"}};
}

void ProtocolBackend::read_nodes(ParseContext& context, const Fields& fields) {
  const Value* nodes = fields.require("nodes", "nodes: {count: 5, run: raft}");
  if (nodes == nullptr) return;
  if (has_protocol_groups(*nodes)) {
    read_protocol_groups(context, *nodes);
    if (context.spec == nullptr) return;
    const Value program = program_of(*nodes);
    read_options(context, Fields(context.document, program, "\"nodes\"", ScenarioKeys::program()));
  } else {
    read_node_map(context, *nodes);
  }
  spec_ = context.spec;
}

void ProtocolBackend::read_node_map(ParseContext& context, const Value& value) {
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
  if (context.spec != nullptr) complete_groups(context, fields.location_of("run"));
  std::vector<std::vector<std::string>> groups;
  for (const ProtocolGroup& group : context.scenario.groups) groups.push_back(group.nodes);
  if (groups.empty()) groups.push_back(context.scenario.nodes);
  read_placements(context, fields, groups);
  read_options(context, fields);
}

void ProtocolBackend::read_program(ParseContext& context, const Fields& nodes) {
  const Value* run = nodes.require("run", "nodes: {count: 5, run: raft}");
  if (run != nullptr) read_protocol(context, *run);
}

void ProtocolBackend::read_options(ParseContext& context, const Fields& fields) {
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

void ProtocolBackend::read_versions(ParseContext& context, const Value& value) {
  Document& document = context.document;
  if (!value.is_map() && !value.is_reported) {
    document.error(codes::kWrongShape, value.location, "\"versions\" is a map of names",
                   "for example {new: {settings: {heartbeat: 1s}, nodes: [n3]}}");
  }
  for (std::size_t i = 0; i < value.keys.size(); ++i) {
    const std::size_t errors = document.error_count();
    Value name;
    name.kind = Value::Kind::scalar;
    name.text = value.keys[i].text;
    name.location = value.keys[i].location;
    NodeVersion version;
    version.name = read_name(document, name, "the name of a version").value_or(name.text);
    const Fields fields(document, value.items[i], "a version", ScenarioKeys::version(*this));
    read_version_program(context, fields, version);
    if (const Value* settings = fields.find("settings")) {
      read_settings(context, *settings, version.settings, nullptr);
    }
    if (const Value* nodes = fields.find("nodes")) read_first_nodes(context, *nodes, version);
    if (document.error_count() == errors) accept_settings(context, version.settings, name.location);
    context.scenario.versions.push_back(std::move(version));
  }
}

void ProtocolBackend::read_version_program(ParseContext& context, const Fields& fields,
                                           NodeVersion& version) {
  if (const Value* variant = fields.find("variant")) {
    version.variant = read_variant(context, *variant);
  }
}

void ProtocolBackend::read_clients(ParseContext& context, const Fields& fields) {
  const Value* value = fields.find("retries");
  if (value == nullptr) return;
  bool& retries = context.scenario.clients.retries;
  retries = read_bool(context.document, *value, "\"retries\"").value_or(retries);
}

std::string ProtocolBackend::nodes_text(const Scenario& scenario) const {
  if (scenario.groups.empty()) {
    return "nodes:\n  ids: " + sim::names_text(scenario.nodes) + "\n  " + program_text(scenario) +
           placement_keys(scenario, scenario.nodes, "\n  ") + '\n' + option_lines(scenario, "  ");
  }
  std::string text = "nodes:\n  - " + group_keys_text(scenario, scenario.groups.front(), "\n    ") +
                     '\n' + option_lines(scenario, "    ");
  for (std::size_t i = 1; i < scenario.groups.size(); ++i) {
    if (scenario.groups[i].nodes.empty()) continue;  // a default size of 0
    text += "  - {" + group_keys_text(scenario, scenario.groups[i], ", ") + "}\n";
  }
  return text;
}

std::string ProtocolBackend::program_text(const Scenario& scenario) const {
  return "run: " + scenario.protocol;
}

// Returns the lines for `variant`, `settings` and `versions`, each after `indent`.
std::string ProtocolBackend::option_lines(const Scenario& scenario,
                                          const std::string& indent) const {
  std::string text;
  if (!scenario.variant.empty()) text += indent + "variant: " + scenario.variant + "\n";
  if (!scenario.settings.empty()) text += indent + "settings:\n";
  for (const auto& [name, value] : scenario.settings) {
    const auto drawn = scenario.randomized_settings.find(name);
    const bool is_drawn = drawn != scenario.randomized_settings.end();
    std::vector<std::string> values = is_drawn ? drawn->second : std::vector{value};
    std::ranges::transform(values, values.begin(), setting_text);
    text += indent + "  " + name + ": " + (is_drawn ? sim::names_text(values) : values[0]) + "\n";
  }
  if (!scenario.versions.empty()) text += indent + "versions:\n";
  for (const NodeVersion& version : scenario.versions) {
    text += indent + "  " + version_text(version) + "\n";
  }
  return text;
}

std::string ProtocolBackend::version_text(const NodeVersion& version) const {
  std::vector<std::string> parts = {version_program_text(version)};
  if (parts.front().empty()) parts.clear();
  std::vector<std::string> settings;
  for (const auto& [name, value] : version.settings) {
    settings.push_back(name + ": " + setting_text(value));
  }
  if (!settings.empty()) parts.push_back("settings: {" + comma_list(settings) + "}");
  if (!version.nodes.empty()) parts.push_back("nodes: " + sim::names_text(version.nodes));
  return version.name + ": {" + comma_list(parts) + "}";
}

std::string ProtocolBackend::version_program_text(const NodeVersion& version) const {
  if (!version.variant) return "";
  return "variant: " + (version.variant->empty() ? "none" : *version.variant);
}

std::string ProtocolBackend::clients_text(const Scenario& scenario) const {
  return ", timeout: " + sim::duration_text(scenario.clients.timeout) +
         ", retries: " + (scenario.clients.retries ? "true" : "false");
}

}  // namespace ordeal::tools
