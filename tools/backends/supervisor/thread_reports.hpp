#pragma once
// Reports the threads of traced programs that were paused, or that wait in busy loops.

#include <vector>

#include "protocols/api/property.hpp"
#include "sim/process/host.hpp"
#include "sim/world.hpp"

namespace ordeal::tools {

/// Appends the listed pauses with their stacks, or the number of the others, if any occurred.
void add_thread_pauses(sim::World& world, std::vector<protocols::Diagnostic>& diagnostics);

/// Appends warnings about busy loops, and about pauses that could not occur.
void add_thread_warnings(sim::World& world, std::vector<protocols::Warning>& warnings);

/// Returns the section for a crash on `node`. REQUIRES: the stack is not empty.
protocols::Diagnostic crash_stack(const sim::Node& node, const sim::process::CrashedThread& crash);

}  // namespace ordeal::tools
