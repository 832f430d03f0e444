#pragma once

#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// Returns true if a register history with unique values satisfies `model` ("causal", "pram",
// "monotonic-reads", ...). Applies the definition directly, trying every order and examining every
// pair and triple of operations. Shares only the history type with the checkers. Use it for at most
// a dozen operations.
bool oracle_of_sessions(const History& history, const std::string& model);

}  // namespace ordeal::checkers::testing
