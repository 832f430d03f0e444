#pragma once
// Lists all fault kinds. Each is declared by a FaultSpec beside its effect; see kinds.hpp.

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

/// Returns all fault kinds, in display order.
std::span<const FaultSpec> fault_table();
/// Returns the entry for `kind`, or null if there is none.
const FaultSpec* find_fault(std::string_view kind);

/// Returns the kinds and aliases that a generator can draw. If `only_default` is true, returns only
/// the kinds that `random: all` includes.
std::vector<std::string> random_fault_kinds(bool only_default);
/// Returns the function that draws the kind or alias `name`, or null if it cannot be drawn.
DrawFault find_fault_draw(std::string_view name);

}  // namespace ordeal::sim
