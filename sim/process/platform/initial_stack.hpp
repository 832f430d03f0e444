#pragma once
// Edits the stack of a program that has just been executed. It holds the number of arguments, the
// pointers to the arguments and to the environment, each with a final null, and the auxiliary
// vector. Source: System V ABI for x86-64, "Process Initialization".

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

/// Returns the address of the auxiliary vector.
Address find_auxiliary_vector(Tracee& tracee);

/// Writes `bytes` at `address`, which may be below the part of the stack that is mapped so far.
void write_to_stack(Tracee& tracee, Address address, std::string_view bytes);

/// Adds `variables`, each "NAME=value", to the environment, and removes others with their names.
/// Removes the arguments at the `omitted` positions. Adjusts the stack pointer.
void edit_initial_stack(Tracee& tracee, const std::vector<std::string>& variables,
                        const std::set<std::size_t>& omitted);

}  // namespace ordeal::sim::process
