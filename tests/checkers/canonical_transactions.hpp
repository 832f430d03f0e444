#pragma once

#include <span>
#include <string>
#include <vector>

namespace ordeal::checkers::testing {

// A minimal list-append history that exhibits an anomaly, in the notation of transactions_of().
struct CanonicalLists {
  const char* anomaly;
  const char* history;
  std::vector<std::string> weakest;  // the weakest violated models
};
std::span<const CanonicalLists> canonical_lists();

// A minimal history of register transactions that exhibits an anomaly, in the same notation.
struct CanonicalRegisters {
  const char* anomaly;
  const char* history;
  const char* satisfied;  // strongest satisfied level that we check; null if none
  const char* violated;   // weakest violated level
};
std::span<const CanonicalRegisters> canonical_registers();

}  // namespace ordeal::checkers::testing
