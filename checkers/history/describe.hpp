#pragma once

#include <cstdint>
#include <string>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

// Formats operations for display. Explanations, terminal reports and diagrams share these
// functions, so an operation is named the same everywhere. They use neither locales nor floating
// point.

/// Formats a time as seconds with three decimals, truncated as in traces: 12004700000 -> "12.004".
/// REQUIRES: nanoseconds >= 0.
std::string seconds_text(std::int64_t nanoseconds);
/// Returns true if the history has times and they are large enough to be worth displaying at
/// millisecond resolution.
bool has_timestamps(const History& history);

/// Format the time of the invocation or completion: "12.004", or "event 7" if has_timestamps() is
/// false.
/// REQUIRES: for completed_text(), the operation is not pending.
std::string invoked_text(const History& history, const Operation& operation);
std::string completed_text(const History& history, const Operation& operation);

/// Formats an operation: "write x = 3", "read x", "cas x 3 -> 7", "enqueue q 4". A nil key is
/// omitted.
std::string operation_text(const History& history, const Operation& operation);

/// Formats the reads and writes of a transaction, with read results if known: "r 0 -> 99, w 1 2".
/// REQUIRES: the operation's input is a list of micro-operations.
std::string transaction_text(const History& history, const Operation& operation);

/// Formats an operation as the subject of a sentence: "the read of x by c1", "write x = 3 by c2".
std::string subject_text(const History& history, const Operation& operation);

/// Returns true if the operation returned a value. That of a read may be nil.
bool has_returned_value(const Operation& operation);

/// Formats the result: "-> 3" if the operation returned a value, otherwise "ok", "failed", or
/// "unknown" if it is indeterminate.
std::string result_text(const History& history, const Operation& operation);

/// Formats a value. A long list is abbreviated to its first and last elements and its length.
std::string short_text(const History& history, Value value);

/// Formats a count with its noun: "1 read", "3 reads".
std::string count_text(std::uint64_t count, const std::string& noun);

}  // namespace ordeal::checkers
