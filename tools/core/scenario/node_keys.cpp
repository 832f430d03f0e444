// Declares the keys of `nodes`, in all its forms, and of `clients`.
#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/scenario/value_types.hpp"

namespace ordeal::tools {
namespace {

KeySpec node_ids_key() { return {"ids", types::list(types::name()), "the names of the nodes"}; }

KeySpec settings_key() { return {"settings", types::dictionary({}), "the protocol's settings"}; }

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
  std::vector<KeySpec> forms = {{"run", of_protocol}, {"protocol", of_protocol}};
  KeySet group_keys = protocol_group();
  for (const BackendEntry& backend : backend_table()) {
    if (!backend.has_groups) continue;
    const KeySet keys = backend.make()->keys(KeyScope::node_group);
    forms.push_back({std::string(backend.key), types::map(keys)});
    group_keys = KeySet::merged({group_keys, keys});
  }
  return types::any_of({types::all_of({types::map(nodes()), types::having_one({"count", "ids"}),
                                       types::having_one({"run", "exec"})}),
                        types::list(types::by_key(forms, group_keys))});
}

KeySet ScenarioKeys::nodes() {
  KeySet keys = {
      {"count", types::count(1, kNodesMax), "the number of nodes, which are named n1, n2, ..."},
      node_ids_key(),
      {"run", types::text(), "the protocol"},
      {"exec", types::list(types::text()),
       "an external program and its arguments, which runs instead of a protocol"}};
  keys.add_all(program().keys());
  keys.add_all(placement());
  return keys;
}

KeySet ScenarioKeys::protocol_group() {
  KeySet keys = {{"name", types::name(), "the name of the group"},
                 {"count", types::count(1, kNodesMax), "the number of nodes in the group"},
                 node_ids_key(),
                 {"run", types::text(), "the protocol, or PROTOCOL.KIND for a kind of machine"},
                 {"protocol", types::text(), "the same as `run`"}};
  keys.add_all(placement());
  keys.add_all(program().keys());
  return keys;
}

KeySet ScenarioKeys::program() {
  const auto any_version = [] { return types::map(keys_of_all_backends(version)); };
  return {{"variant", types::text(), "a deliberately broken variant of the protocol"},
          settings_key(),
          {"versions", types::dictionary(types::named("version", any_version)),
           "named alternative configurations that nodes can run"}};
}

KeySet ScenarioKeys::version(const NodeBackend& backend) {
  KeySet keys = backend.keys(KeyScope::version);
  keys.add(settings_key());
  keys.add({"nodes", node_list_type(), "the nodes that run this version from the start"});
  return keys;
}

KeySet ScenarioKeys::settings(const protocols::ProtocolSpec& spec, bool allow_lists) {
  KeySet keys;
  for (const protocols::SettingSpec& setting : spec.settings) {
    keys.add({setting.name, setting_type(setting, allow_lists),
              setting.about + "; default: " + setting.default_value});
  }
  return keys;
}

KeySet ScenarioKeys::clients(const NodeBackend& backend) {
  KeySet keys = {
      {"count", types::count(0, kClientsMax), "the number of clients, which are named c1, c2, ..."},
      {"per_node", types::count(0, kClientsMax), "the number of clients for each node"},
      {"timeout", types::duration(), "the time after which an operation's outcome is unknown"}};
  keys.add_all(backend.keys(KeyScope::clients).keys());
  keys.add_all(placement());
  return keys;
}

std::vector<KeySpec> ScenarioKeys::placement() {
  std::vector<KeySpec> keys;
  for (const DomainSpec& domain : kDomainSpecs) {
    keys.push_back(
        {domain.plural, types::list(types::name()),
         std::string("the ") + domain.plural + " to which machines are assigned in turn"});
  }
  return keys;
}

}  // namespace ordeal::tools
