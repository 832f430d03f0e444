#pragma once
// Explains why a checker reached no verdict: which budget ran out, how far the search got, and
// which setting to raise.

#include <string>

#include "checkers/core/verdict.hpp"

namespace ordeal::tools {

/// Returns the name of the exhausted budget, such as "the budget of 1,000 steps" or "the time".
std::string exhausted_budget(const checkers::BudgetReport& budget);

/// Returns the full explanation, without a final period. The setting to raise is spelled as a flag
/// of `sim check`.
std::string exhaustion_text(const checkers::BudgetReport& budget);

}  // namespace ordeal::tools
