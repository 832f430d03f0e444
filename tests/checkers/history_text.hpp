#pragma once

#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

// Parses a history with one operation per line: PROCESS FUNCTION [VALUES] FROM TO [ok|fail|info].
// Times are in seconds and must be distinct. TO is "-" for an operation that never completes.
// Values are integers or nil:
//   1 write 3  0 2
//   2 read 3   3 4
//   3 cas 3 7  1 5 fail
// The key is "x" unless FUNCTION ends in ":KEY", as in "read:y".
History history_of(const std::string& text);

}  // namespace ordeal::checkers::testing
