#pragma once
// Groups the kinds of fault that count as one cause of a failure.

#include <algorithm>
#include <string>

#include "sim/faults/registry.hpp"

namespace ordeal::tools {

/// Returns a name that is common to the kinds of fault with the same sim::Substitute, such as
/// `loss` and `drop`. `kind` may be an alias.
inline std::string fault_family(const std::string& kind) {
  const auto& table = sim::fault_table();
  const auto spec = std::ranges::find_if(
      table, [&](const sim::FaultSpec& each) { return each.kind == kind || each.alias == kind; });
  if (spec == table.end() || spec->substitute == sim::Substitute::none) return kind;
  return std::string(std::ranges::find(table, spec->substitute, &sim::FaultSpec::substitute)->kind);
}

}  // namespace ordeal::tools
