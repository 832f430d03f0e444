#include "tools/core/scenario/protocol_backend.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the variant's name, or an empty string for the unmodified protocol or on error.
std::string read_variant(ParseContext& context, const Value& value) {
  const std::optional<std::string> name = read_text(context.document, value, "the variant");
  if (!name || *name == "none" || context.spec == nullptr) return "";
  const Strings known = spec_names(context.spec->variants);
  if (contains(known, *name)) return *name;
  if (const auto successor = successor_of_variant(context, *name)) {
    report_successor(context, "variant", {*name, value.location}, *successor);
    return successor->name.value_or("");
  }
  report_unknown(context.document, codes::kNoSuchVariant, value.location,
                 context.spec->name + " has no variant", *name, known,
                 known.empty() ? "it has no variants"
                               : "its variants: " + comma_list(known) + "; leave it out for none");
  return "";
}

// Reports the nodes of `version` that an earlier version has.
void check_first_nodes(const Input& in, const NodeVersion& version) {
  for (const std::string& node : version.nodes) {
    for (const NodeVersion& other : in.context.scenario.versions) {
      if (!contains(other.nodes, node)) continue;
      in.document.error(codes::kDuplicateItem, location_of_name(in.value, node),
                        node + " runs version " + other.name + " already");
    }
  }
}

KeySpec variant_key(Codec::Reader read = {}, Codec::Printer print = {}) {
  return key("variant", {Form::text, std::move(read), std::move(print)},
             "a deliberately broken variant of the protocol");
}

KeySpec settings_key(Codec::Reader read = {}, Codec::Printer print = {}) {
  return key("settings", as::dictionary(Form::any).with(std::move(read), std::move(print)),
             "the protocol's settings");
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

KeySet node_map_keys(Strings& names, std::uint64_t& count) {
  KeySet keys = {key("count", as::count(count, 1, kNodesMax),
                     "the number of nodes, which are named n1, n2, ...")
                     .called("the number of nodes"),
                 node_ids_key(names), key("run", Form::text, "the protocol"),
                 key("exec", as::list(Form::text),
                     "an external program and its arguments, which runs instead of a protocol")};
  keys.add_all(program_keys());
  keys.add_all(domain_list_keys());
  return keys;
}

KeySet program_keys() {
  return {variant_key(), settings_key(),
          key("versions", as::dictionary(Form::version),
              "named alternative configurations that nodes can run")};
}

KeySet version_keys(NodeVersion& version, NodeBackend& backend) {
  KeySet keys = backend.version_program_keys(version);
  keys.add(settings_key(
      [&](const Input& in) { read_settings(in.context, in.value, version.settings, nullptr); },
      [&] {
        Strings parts;
        for (const auto& [name, value] : version.settings)
          parts.push_back(name + ": " + setting_text(value));
        return parts.empty() ? "" : '{' + comma_list(parts) + '}';
      }));
  keys.add(key("nodes", as::nodes(version.nodes, false),
               "the nodes that run this version from the start")
               .called("\"nodes\" of a version")
               .then([&](const Input& in) { check_first_nodes(in, version); }));
  return keys;
}

KeySet ProtocolBackend::node_keys() const { return {}; }

KeySet ProtocolBackend::version_program_keys(NodeVersion& version) {
  return {
      variant_key([&](const Input& in) { version.variant = read_variant(in.context, in.value); },
                  [&] { return version.variant == "" ? "none" : version.variant.value_or(""); })};
}

KeySet ProtocolBackend::client_keys(Scenario& scenario) {
  return {client_timeout_key(scenario.clients),
          key("retries", as::boolean(scenario.clients.retries),
              "whether a client retries within its timeout")};
}

void ProtocolBackend::read_nodes(ParseContext& context, const Fields& fields) {
  const Value* nodes = fields.require("nodes", "nodes: {count: 5, run: raft}");
  if (nodes == nullptr) return;
  if (has_protocol_groups(*nodes)) {
    read_protocol_groups(context, *nodes);
    if (context.spec == nullptr) return;
    const Value program = program_of(*nodes);
    read_options(context, Fields(context.document, program, "\"nodes\"", program_keys()));
  } else {
    read_node_map(context, *nodes);
  }
  spec_ = context.spec;
}

void ProtocolBackend::read_node_map(ParseContext& context, const Value& value) {
  Strings& nodes = context.scenario.nodes;
  std::uint64_t count = 0;
  const Fields fields(context.document, value, "\"nodes\"", node_map_keys(nodes, count));
  if (!fields.is_map()) return;
  if (fields.find("ids") == nullptr) fields.require("count", "nodes: {count: 5, run: raft}");
  if (!fields.reject_both("count", "ids")) fields.read(context);
  for (std::uint64_t i = 1; i <= count; ++i) nodes.push_back("n" + std::to_string(i));
  context.nodes_are_known = !nodes.empty();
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
    protocols::Settings stated;
    read_settings(context, *settings, stated, &scenario.randomized_settings);
    for (const auto& [name, value] : stated) {
      scenario.settings[name] = value;
      scenario.stated_settings.push_back(name);
    }
  }
  const YamlLocation location = fields.location_of(settings != nullptr ? "settings" : "run");
  if (context.document.error_count() == errors && !accept_settings(context, {}, location)) {
    context.nodes_are_known = false;  // the protocol rejects this configuration
  }
  if (const Value* versions = fields.find("versions")) read_versions(context, *versions);
}

void ProtocolBackend::read_versions(ParseContext& context, const Value& value) {
  Document& document = context.document;
  for (const auto& [name, options] :
       map_entries(document, value, "\"versions\" is a map of names",
                   "for example {new: {settings: {heartbeat: 1s}, nodes: [n3]}}")) {
    const std::size_t errors = document.error_count();
    read_name(document, name, "the name of a version");
    NodeVersion version;
    version.name = name.text;
    Fields(document, *options, "a version", version_keys(version, *this)).read(context);
    if (document.error_count() == errors) accept_settings(context, version.settings, name.location);
    context.scenario.versions.push_back(std::move(version));
  }
}

void ProtocolBackend::read_clients(ParseContext& context, const Fields& fields) {
  fields.read(context);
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
    text += indent + "  " + version.name + ": " +
            version_keys(for_printing(version), for_printing(*this)).flow() + "\n";
  }
  return text;
}

}  // namespace ordeal::tools
