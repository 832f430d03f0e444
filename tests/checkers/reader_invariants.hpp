#pragma once

#include <string>

#include "checkers/formats/read_history.hpp"

namespace ordeal::checkers::testing {

// These functions check the invariants of the history parsers. Each returns a description of the
// violated invariant, or an empty string. They do not use doctest, because the fuzzers also call
// them.

// Checks the invariants of `History` that a parser could violate.
std::string problem_with(const History& history);

// Checks that `error` has a message and that its location is inside `text` or just past the end of
// a line.
std::string problem_with(const ReadError& error, const std::string& text);

// Checks that `history` survives a round trip through JSON Lines.
std::string problem_with_json_lines(const History& history);

// Runs all of the checks above on `file`, the result of parsing `text`. Also checks that the
// smallest possible read buffer, whose boundaries fall inside every token, yields the same history
// or error.
std::string problem_with_reading(const std::string& text, const HistoryFile& file);

}  // namespace ordeal::checkers::testing
