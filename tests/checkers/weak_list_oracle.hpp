#pragma once

#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// Returns true if a small list-append history satisfies `level`, which is `read-committed`,
// `monotonic-atomic-view`, `read-atomic` or `causal`. Following the definition, searches for an
// order of the transactions in which:
// - every list read is a prefix of the appends to that list;
// - every transaction follows the transactions visible to it;
// - no transaction misses an append that is visible to it.
//
// Reading a list makes the writers of all its elements visible. A transaction always sees its own
// appends. Only the last two levels forbid non-repeatable reads of a list.
bool weak_list_oracle_accepts(const History& history, const std::string& level);

}  // namespace ordeal::checkers::testing
