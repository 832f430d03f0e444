#pragma once
// Formats a witness, a few operations that suffice to show a violation, as a table followed by the
// reasons why they are impossible. Shared by the run report and `sim check`.

#include <string>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

/// Returns the heading, the table and the numbered reasons. Every line ends in a newline, and
/// non-blank lines are indented by at least two spaces. Returns an empty string if the report has
/// no witness.
/// REQUIRES: `report` was computed from `history`.
std::string witness_text(const Style& style, const checkers::History& history,
                         const checkers::Report& report);

}  // namespace ordeal::tools
