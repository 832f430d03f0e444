#pragma once

#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// Parses a history with one transaction per line: PROCESS FROM TO [fail|info]: MICRO-OPERATIONS.
// Times are in seconds and must be distinct. TO is "-" for a transaction that never completes.
// Micro-operations are separated by commas:
//   1 0 2: append x 1, r y [1 2]       lists; [] is the empty list
//   2 1 3 fail: w x 3, r y 4, r z nil  registers
// Values are integers and keys are names.
History transactions_of(const std::string& text);

}  // namespace ordeal::checkers::testing
