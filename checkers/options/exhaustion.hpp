#pragma once

#include <cstdint>
#include <string>

#include "checkers/core/verdict.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

/// The budget that a check exhausted, if any.
enum class BudgetKind : std::uint8_t { not_exhausted, steps, memory, time };

/// Builds the explanation of why a key (or the entire history) has no verdict. If a StopWhen ended
/// the check, the exhausted budget is time, whose limit is not known here. `advice` is printed
/// after "raise --budget".
BudgetReport exhaustion_of(BudgetKind kind, const CheckOptions& options, const KeyReport& key,
                           std::string advice);

}  // namespace ordeal::checkers
