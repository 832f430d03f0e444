#pragma once
// Declares the YAML keys of a call graph. One table binds each key to a field of the Graph. The
// scenario parser's validation, the JSON Schema and read_graph() all follow from that table.
//
// The graph reaches the protocol as flat `Settings`, with one entry for each YAML value:
// "services.api.calls.db.retries" = "2".

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/patterns/services/graph.hpp"

namespace ordeal::protocols::services {

struct GraphKey {
  enum class Type : std::uint8_t {
    count,         ///< An integer from `minimum` to `maximum`.
    fraction,      ///< "10%" or "0.1".
    percent,       ///< A fraction that is an integer percentage.
    factor,        ///< A decimal number from `minimum` to `maximum`.
    rate,          ///< "20/s" or "300/min".
    duration,      ///< At least `minimum` nanoseconds.
    distribution,  ///< A distribution of durations.
    flag,
    choice,      ///< One of `choices`.
    service,     ///< The name of a service.
    classes,     ///< A list of request classes.
    section,     ///< A map of `keys`, or "on" for all their defaults, or "off".
    dictionary,  ///< A map from names to maps; see `add_item`.
  };
  std::string_view name;
  Type type;
  void* variable;  ///< The bound field, whose type follows from `type`. May be null for a section.
  /// The default as YAML. If it is "unlimited", the key also accepts that value.
  std::string_view default_value;
  std::string_view about;
  std::int64_t minimum = 0;
  std::int64_t maximum = 1'000'000;
  std::vector<std::string> choices = {};
  std::vector<GraphKey> keys = {};
  /// Appends an item to the bound list. Returns its keys, which are valid until the next call.
  std::function<std::vector<GraphKey>(const std::string& name)> add_item = {};
};

/// Returns the keys `services` and `requests`, bound to `graph`.
std::vector<GraphKey> graph_keys(Graph& graph);

/// The text of an entry that is a map.
inline constexpr const char* kMapEntry = "{}";

/// Adds the value at `path`, and the maps that contain it. A list is stored as "[a, b]".
void set_entry(Settings& settings, const std::string& path, const std::string& text = kMapEntry);
/// Returns the keys of the map at `path`, in the order in which they were added.
std::vector<std::string> entry_names(const Settings& settings, const std::string& path);
/// Assigns each key's entry below `prefix`, or else its default, to its field.
/// REQUIRES: the entries are valid.
void read_entries(const std::vector<GraphKey>& keys, const Settings& settings,
                  const std::string& prefix = "");

}  // namespace ordeal::protocols::services
