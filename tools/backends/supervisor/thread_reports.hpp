#pragma once
// Reports the threads of traced programs that were paused, or that wait in busy loops.

#include <optional>
#include <vector>

#include "protocols/api/property.hpp"
#include "sim/world.hpp"

namespace ordeal::tools {

/// Appends the listed pauses with their stacks, or the number of the others, if any occurred.
void add_thread_pauses(sim::World& world, std::vector<protocols::Diagnostic>& diagnostics);

/// Appends warnings about busy loops, and about pauses that could not occur.
void add_thread_warnings(sim::World& world, std::vector<protocols::Warning>& warnings);

/// Returns the stack of Host::take_crash(), if there is one. REQUIRES: the node has a host.
std::optional<protocols::Diagnostic> take_crash_stack(sim::Node& node);

}  // namespace ordeal::tools
