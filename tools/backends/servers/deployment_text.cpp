#include "tools/backends/servers/deployment_text.hpp"

#include <nlohmann/json.hpp>

#include "tools/core/support/json.hpp"

namespace ordeal::tools {
namespace {

Json only_stated(const Json& all, const StatedKeySet& stated) {
  Json object = Json::object();
  for (const auto& [key, value] : all.items()) {
    if (stated.contains(key)) object[key] = value;
  }
  return object;
}

template <class T, class Convert>
Json listed_json(const ListedMap<T>& map, Convert convert) {
  Json object = Json::object();
  for (const std::string& key : map.order) object[key] = convert(map.at(key));
  return object;
}

Json variables_json(const ListedMap<std::string>& map) {
  return listed_json(map, [](const std::string& text) { return Json(text); });
}

Json command_json(const Arguments& command) { return {{"command", command}}; }

Json probe_json(const Probe& probe) {
  if (probe.port != 0) return {{"port", probe.port}};
  if (!probe.log.empty()) return {{"log", probe.log}};
  return command_json(probe.command);
}

Json recovery_json(const RecoveryOptions& recovery) {
  return only_stated({{"state", recovery.state},
                      {"after", sim::duration_text(recovery.after)},
                      {"within", sim::duration_text(recovery.within)},
                      {"hold_back", recovery.hold_back},
                      {"restart", recovery.restarts}},
                     recovery.stated);
}

std::string stated_keys_text(const Json& all, const StatedKeySet& stated,
                             const std::string& separator) {
  const Json object = only_stated(all, stated);
  std::string text;
  for (const auto& [key, value] : object.items()) {
    text += (text.empty() ? "" : separator) + key + ": " + compact_json(value);
  }
  return text;
}

}  // namespace

std::string node_group_text(const NodeGroup& group, const std::string& separator) {
  const Json all = {{"name", group.name},
                    {"count", group.nodes.size()},
                    {"command", group.command},
                    {"setup", group.setup},
                    {"env", variables_json(group.environment)},
                    {"files", variables_json(group.files)},
                    {"ready", probe_json(group.ready.value_or(Probe{}))},
                    {"after", group.after},
                    {"roles", listed_json(group.roles, probe_json)},
                    {"failpoints", variables_json(group.failpoints)},
                    {"versions", listed_json(group.versions, command_json)},
                    {"restart", sim::duration_text(group.restart.value_or(sim::Duration{}))},
                    {"stop_signal", group.stop_signal},
                    {"packages", group.packages},
                    {"recovery", recovery_json(group.recovery.value_or(RecoveryOptions{}))}};
  return stated_keys_text(all, group.stated, separator);
}

std::string client_program_text(const ClientProgram& client) {
  const Json all = {{"command", client.command},
                    {"connect", client.urls},
                    {"isolation", client.isolation},
                    {"env", variables_json(client.environment)}};
  return stated_keys_text(all, client.stated, ", ");
}

}  // namespace ordeal::tools
