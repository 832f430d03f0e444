#pragma once

#include <span>
#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// A minimal history that exhibits an anomaly, with the code that the checker must report. The
// tables below cover every anomaly code except those of transactions, which are in
// canonical_transactions.hpp.
struct Canonical {
  const char* checker;
  const char* model;  // empty for the checker's default
  const char* code;
  const char* history;
  // session models only: a stronger model that the history satisfies
  const char* has_still = nullptr;
};

// Return the canonical histories of objects and of workloads, in the notation of one_by_one().
std::span<const Canonical> canonical_objects();
std::span<const Canonical> canonical_workloads();
// Returns the canonical histories of registers, including those for session models, in the notation
// of history_of().
std::span<const Canonical> canonical_in_time();

}  // namespace ordeal::checkers::testing
