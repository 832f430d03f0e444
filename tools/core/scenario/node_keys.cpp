// Declares the keys of `nodes`, in all its forms, and of `clients`.
#include "protocols/api/protocol_spec.hpp"
#include "tools/backends/servers/deployment.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/scenario/value_types.hpp"

namespace ordeal::tools {
namespace {

std::vector<KeySpec> placement_key_specs() {
  std::vector<KeySpec> keys;
  for (const DomainSpec& domain : kDomainSpecs) {
    keys.push_back(
        {domain.plural, types::list(types::name()),
         std::string("the ") + domain.plural + " to which machines are assigned in turn"});
  }
  return keys;
}

KeySpec node_ids_key() { return {"ids", types::list(types::name()), "the names of the nodes"}; }

KeySpec exec_key() {
  return {"exec", types::list(types::text()),
          "an external program and its arguments, which runs instead of a protocol"};
}

KeySpec variant_key() {
  return {"variant", types::text(), "a deliberately broken variant of the protocol"};
}

KeySpec settings_key() { return {"settings", types::dictionary({}), "the protocol's settings"}; }

// The arguments of a server's command, or other texts with placeholders.
ValueType arguments_type() {
  return types::named("arguments", [] { return types::list(types::scalar()); });
}

KeySpec variables_key() {
  return {"env", types::dictionary(types::scalar()), "the program's environment variables"};
}

ValueType setting_type(const protocols::SettingSpec& setting, bool allow_list) {
  using protocols::SettingKind;
  const auto of_time = [&](const char* list_id, const ValueType& type) {
    const auto listed = [=] { return types::time_or(type, types::list(type)); };
    return allow_list ? types::named(list_id, listed) : type;
  };
  const auto of = [&](const ValueType& type) {
    return allow_list ? types::one_or_list(type) : type;
  };
  switch (setting.kind) {
    case SettingKind::duration:
    case SettingKind::timeout:
      return of_time("durations", types::duration());
    case SettingKind::duration_range:
    case SettingKind::timeout_range:
      return of_time("duration_ranges", types::duration_range());
    case SettingKind::count:
      return of(types::named("positive_integer", [] { return types::count(1); }));
    case SettingKind::percent:
      return of(types::fraction());
    case SettingKind::flag:
      return of(types::boolean());
    case SettingKind::text:
      return of(types::scalar());
    case SettingKind::choice:
      break;
  }
  return of(types::choice(setting.choices));
}

}  // namespace

ValueType ScenarioKeys::nodes_type() {
  const ValueType of_protocol =
      types::named("protocol_group", [] { return types::map(protocol_group()); });
  const ValueType group = types::by_key(
      {{"run", of_protocol}, {"protocol", of_protocol}, {"command", types::map(server_group())}},
      KeySet::merged({protocol_group(), server_group()}));
  return types::any_of({types::all_of({types::map(nodes()), types::having_one({"count", "ids"}),
                                       types::having_one({"run", "exec"})}),
                        types::list(group)});
}

KeySet ScenarioKeys::nodes() {
  KeySet keys = {
      {"count", types::count(1, kNodesMax), "the number of nodes, which are named n1, n2, ..."},
      node_ids_key(),
      {"run", types::text(), "the protocol"},
      exec_key()};
  keys.add_all(program().keys());
  keys.add_all(placement_key_specs());
  return keys;
}

KeySet ScenarioKeys::protocol_group() {
  KeySet keys = {{"name", types::name(), "the name of the group"},
                 {"count", types::count(1, kNodesMax), "the number of nodes in the group"},
                 node_ids_key(),
                 {"run", types::text(), "the protocol, or PROTOCOL.KIND for a kind of machine"},
                 {"protocol", types::text(), "the same as `run`"}};
  keys.add_all(placement_key_specs());
  keys.add_all(program().keys());
  return keys;
}

KeySet ScenarioKeys::program() {
  const auto any_version = [] {
    return types::map(KeySet::merged({version(false), version(true)}));
  };
  return {variant_key(),
          settings_key(),
          {"versions", types::dictionary(types::named("version", any_version)),
           "named alternative configurations that nodes can run"}};
}

KeySet ScenarioKeys::version(bool is_exec) {
  return {is_exec ? exec_key() : variant_key(),
          settings_key(),
          {"nodes", node_list_type(), "the nodes that run this version from the start"}};
}

KeySet ScenarioKeys::settings(const protocols::ProtocolSpec& spec, bool allow_lists) {
  KeySet keys;
  for (const protocols::SettingSpec& setting : spec.settings) {
    keys.add({setting.name, setting_type(setting, allow_lists),
              setting.about + "; default: " + setting.default_value});
  }
  return keys;
}

KeySet ScenarioKeys::server_group() {
  std::vector<std::string> signals;
  for (const auto& entry : stop_signals()) signals.push_back(entry.first);
  KeySet keys = {
      {"name", types::name(), "the name of the group", kRequiredKey},
      {"count", types::count(1, 100), "the number of nodes in the group"},
      {"command", arguments_type(), "the server's program and arguments", kRequiredKey},
      {"setup", arguments_type(), "a command that runs before the first start on an empty disk"},
      variables_key(),
      {"files", types::dictionary(types::scalar()), "the contents of files, by their path"},
      {"ready", types::single_key(server_condition()),
       "the condition under which the server counts as started"},
      {"after", types::text(), "an earlier group that must be ready before this one starts"},
      {"roles", types::dictionary(types::single_key(server_condition().only({"log", "command"}))),
       "the condition under which a node has each role"},
      {"failpoints", types::dictionary(types::text()), "the log pattern of each failpoint"},
      {"versions", types::dictionary(types::map(server_version())),
       "other commands, for `restart_as`"},
      {"restart", types::duration(), "allows the server to exit, and restarts it after this delay"},
      {"stop_signal", types::choice(signals), "the signal of the fault `shutdown`"},
      {"packages", arguments_type(), "the Debian packages that the scenario needs"},
      {"recovery", types::map(recovery()), "checks that replicas agree and survive a restart"}};
  keys.add_all(placement_key_specs());
  return keys;
}

KeySet ScenarioKeys::server_condition() {
  return {{"log", types::text(), "the node logs a line that matches this regular expression"},
          {"port", types::count(1, 65535), "the node listens on this port"},
          {"command", arguments_type(), "this command succeeds on the node"}};
}

KeySet ScenarioKeys::server_version() {
  return {{"command", arguments_type(), "the program and arguments of this version", kRequiredKey}};
}

KeySet ScenarioKeys::recovery() {
  return {{"state", arguments_type(), "a command that prints the server's state", kRequiredKey},
          {"after", types::duration(), "the time between the end of the run and the comparison"},
          {"within", types::duration(), "the time that the nodes get to converge and to recover"},
          {"hold_back", types::scalar(), "a node that is paused until `after` has passed"},
          {"restart", types::boolean(), "whether the check includes a clean restart"}};
}

KeySet ScenarioKeys::clients(bool has_servers) {
  KeySet keys = {
      {"count", types::count(0, kClientsMax), "the number of clients, which are named c1, c2, ..."},
      {"per_node", types::count(0, kClientsMax), "the number of clients for each node"},
      {"timeout", types::duration(), "the time after which an operation's outcome is unknown"}};
  if (has_servers) {
    keys.add_all({{"command", arguments_type(), "for unmodified servers: the client program"},
                  {"connect", types::one_or_list(types::scalar()),
                   "for unmodified servers: the URLs for a built-in driver"},
                  {"isolation", types::scalar(), "the isolation level of a built-in SQL driver"},
                  variables_key()});
  } else {
    keys.add({"retries", types::boolean(), "whether a client retries within its timeout"});
  }
  keys.add_all(placement_key_specs());
  return keys;
}

}  // namespace ordeal::tools
