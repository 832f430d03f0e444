#pragma once
// Formats the position of a history in the lattice of consistency models.

#include <string>

#include "checkers/core/verdict.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns up to three lines: "  weakest models violated: ...", "  strongest models satisfied: ..."
/// and "  not decided: ...". A line is omitted if its list is empty, so the result is empty for a
/// report that is not about a consistency model.
std::string lattice_text(const checkers::Report& report);

/// Adds the members `models_violated`, `models_satisfied` and `models_undecided` to `json`.
void add_lattice(Json& json, const checkers::Report& report);

}  // namespace ordeal::tools
