#pragma once
// Implements Maelstrom's built-in services as simulated nodes: linearizable (lin-kv), sequentially
// consistent (seq-kv) and eventually consistent (lww-kv) key-value stores, and a timestamp oracle
// (lin-tso). They never crash and are never partitioned.

#include <span>
#include <string_view>

#include "sim/world.hpp"

namespace ordeal::tools {

/// Returns the node names of the services.
std::span<const std::string_view> service_names();

/// Adds the service called `name` to `world` and starts it. `name` may also be "all" or "none".
void add_services(sim::World& world, std::string_view name);

}  // namespace ordeal::tools
