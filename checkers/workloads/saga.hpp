#pragma once

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

/// Checks that every saga is completed or compensated (Garcia-Molina and Salem 1987). The key
/// identifies the saga. `begin` lists its required steps, `step` and `compensate` name one step and
/// may return the id of their effect, and `end` reports "completed" or "compensated". The verdict
/// is unknown if a saga has not ended, or if its result depends on an indeterminate operation.
/// docs/reference/sagas.md has the details.
Report check_saga(const History& history, const CheckOptions& options);
bool fits_saga(const History& history);

}  // namespace ordeal::checkers
