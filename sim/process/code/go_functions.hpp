#pragma once
// Reads the table of functions that every Go program has, even if it is stripped.
// Source: runtime/symtab.go of Go 1.18 and later.

#include <string_view>
#include <vector>

#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

struct GoFunction {
  Address begin;
  Address end;
  std::string_view name;
};

/// Returns the functions, in the order of their addresses, of the table that is somewhere in
/// `section`. `text` is the section .text, which is at `text_address`. The names point into
/// `section`. Returns nothing if there is no valid table.
std::vector<GoFunction> read_go_functions(std::string_view section, std::string_view text,
                                          Address text_address);

}  // namespace ordeal::sim::process
