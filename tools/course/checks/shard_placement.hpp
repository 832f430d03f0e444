#pragma once
// Checks that external programs which implement a sharded store end up with each key at its owner
// and nowhere else. The messages and names are defined in
// tools/course/exercises/21_sharded_store/README.md.

#include <memory>

#include "tools/course/checks/message_properties.hpp"

namespace ordeal::tools {

/// REQUIRES: as for the constructor of MessageProperties.
std::unique_ptr<protocols::Properties> make_shard_placement_properties(
    const protocols::Cluster& cluster, ExecState& state);

}  // namespace ordeal::tools
