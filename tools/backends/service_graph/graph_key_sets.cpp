#include "tools/backends/service_graph/graph_key_sets.hpp"

#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/value_types.hpp"

namespace ordeal::tools {
namespace {

using protocols::services::GraphKey;

ValueType graph_value_type(const GraphKey& key) {
  using enum GraphKey::Type;
  switch (key.type) {
    case count:
      return types::count(static_cast<std::uint64_t>(key.minimum),
                          static_cast<std::uint64_t>(key.maximum));
    case fraction:
    case percent:
      return types::fraction();
    case factor:
      return types::decimal(static_cast<double>(key.minimum), static_cast<double>(key.maximum));
    case rate:
      return types::rate();
    case duration:
      return types::duration();
    case distribution:
      return ScenarioKeys::distribution_type();
    case flag:
      return types::boolean();
    case choice:
      return types::choice(key.choices);
    case service:
      return types::name();
    case classes:
      return types::list(types::name());
    case section:
      return types::any_of(
          {types::map(graph_key_set(key.keys, false)), types::choice({"on", "off"})});
    case dictionary:
      break;
  }
  return types::dictionary(types::any_of(
      {types::map(graph_key_set(key.add_item(""), key.name == "services")), types::null()}));
}

}  // namespace

KeySet graph_key_set(const std::vector<GraphKey>& keys, bool is_service) {
  KeySet set;
  if (is_service) {
    set.add({"replicas", types::count(1, kNodesMax), "the number of its nodes; default: 1"});
    set.add_all(ScenarioKeys::protocol_group().only({"ids", "zones", "racks"}).keys());
  }
  for (const GraphKey& key : keys) {
    const std::string initial(key.default_value);
    const ValueType type = graph_value_type(key);
    set.add({std::string(key.name),
             initial == "unlimited" ? types::any_of({type, types::choice({initial})}) : type,
             std::string(key.about) + (initial.empty() ? "" : "; default: " + initial)});
  }
  return set;
}

}  // namespace ordeal::tools
