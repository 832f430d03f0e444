#include <algorithm>

#include "tools/core/scenario/backends.hpp"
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
  if (name == "exec") {
    context.document.error(codes::kNoSuchProtocol, value.location,
                           "\"exec\" is a key, not a protocol",
                           "for example nodes: {count: 3, exec: [python3, echo.py]}");
    return;
  }
  std::vector<std::string> known;
  for (const protocols::ProtocolEntry& entry : context.specs) {
    if (find_backend(entry.name) != nullptr) continue;  // selected by the form of `nodes`
    known.emplace_back(entry.name);
    if (entry.name == name) context.spec = &entry.get();
  }
  context.scenario.protocol = name;
  if (context.spec != nullptr) return;
  report_unknown(context.document, codes::kNoSuchProtocol, value.location, "there is no protocol",
                 name, known, "built-in protocols: " + comma_list(known));
}

bool is_reserved_node_name(const std::string& name) {
  return is_client_name(name) || is_reserved_name(name);
}

std::optional<std::string> read_version_name(ParseContext& context, const Value& value) {
  const auto name = read_text(context.document, value, "a version");
  std::vector<std::string> known;
  for (const NodeVersion& version : context.scenario.versions) known.push_back(version.name);
  if (!name || context.spec == nullptr || contains(known, *name)) return name;
  const std::string example(context.backend->traits().version_example);
  report_unknown(
      context.document, codes::kNoSuchVersion, value.location, "there is no version", *name, known,
      known.empty() ? "define it under \"nodes\": versions: {" + *name + ": {" + example + "}}"
                    : "versions: " + comma_list(known));
  return std::nullopt;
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
