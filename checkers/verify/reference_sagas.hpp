#pragma once

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {

/// The reference implementation of the saga checker. Returns true if `members` exhibits a
/// violation, in the context of the whole history.
/// REQUIRES: the checker accepted the history as input.
bool has_saga_violation(const History& history, const VerdictClaim& claim, const Members& members);

}  // namespace ordeal::checkers
