#pragma once
// Draws a small history as text, with one lane per process and time running from left to right.

#include <string>

#include "checkers/history/history.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

/// Returns one line per process, each prefixed with `margin`. An operation is drawn to the right of
/// all operations that completed before it was invoked.
/// REQUIRES: the history contains only completed reads, writes, and transactions of reads and
/// writes.
std::string lanes_text(const Style& style, const std::string& margin,
                       const checkers::History& history);

}  // namespace ordeal::tools
