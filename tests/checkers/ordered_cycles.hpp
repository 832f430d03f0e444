#pragma once

#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// Returns true if the verifier accepts any dependency cycle of two or three edges at the report's
// isolation level, assuming that writers of the same key are ordered as in `order`.
bool any_cycle_where(const std::vector<OperationId>& order, const History& history,
                     const Report& report);

}  // namespace ordeal::checkers::testing
