#pragma once

#include <span>

#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers::testing {

// Returns true if the history of a single register is linearizable. Tries every order that respects
// real time, with every subset of the indeterminate operations. Shares only the history type with
// the checkers and is meant to be obviously correct. Takes exponential time, so use it for at most
// a dozen operations.
bool brute_force_register(std::span<const Operation> operations, const Semantics& semantics);

}  // namespace ordeal::checkers::testing
