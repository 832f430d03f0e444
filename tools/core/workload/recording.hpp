#pragma once
// Converts protocol operations to history entries. A transaction is recorded as one "txn"
// operation. Its input is the list of micro-operations (["r" key nil], ["w" key value], ["append"
// key value], ["add" key value]), and its output is the same list with the read results filled in.
// Workloads that use a different encoding document it in their own files.

#include <string>

#include "checkers/history/history.hpp"
#include "protocols/api/operation.hpp"

namespace ordeal::tools {

/// Returns the invocation for `operation` with function, key, input and expected value set. The
/// caller sets the time and the process.
checkers::Invocation recorded_invocation(checkers::HistoryBuilder& history,
                                         const protocols::Operation& operation);

/// Whether a read result is recorded as a single value or always as a list, however short.
enum class Reads : std::uint8_t { values, lists };

/// Returns the output to record for an operation. For a read this is an integer, a list if it saw
/// several values, or nil if it saw none. For a transaction it is the list of micro-operations.
/// Outcome::result takes precedence. Returns nil if the operation has no result or did not end with
/// ok.
checkers::Value recorded_output(checkers::HistoryBuilder& history,
                                const protocols::Operation& operation,
                                const protocols::Outcome& outcome, Reads reads = Reads::values);

/// Converts `value` to a history value. Histories have no booleans, so those become the strings
/// "true" and "false", as they do when a history file is read.
checkers::Value recorded_value(checkers::HistoryBuilder& history, const protocols::Value& value);

/// Returns `numbers` as a history list value, such as [1 2 3].
checkers::Value list_of_integers(checkers::HistoryBuilder& history,
                                 const std::vector<std::int64_t>& numbers);

checkers::Completion recorded_completion(protocols::OutcomeType type);

/// Formats a request, e.g. "read x", "write x = 1203", "txn [r x, append y 1203]".
std::string format_request(const protocols::Operation& operation);

/// Formats an outcome, e.g. "ok", "ok -> 1203", "ok -> [[1, 2], nil]", "fail: not the expected
/// value", "info: timeout".
std::string outcome_text(const protocols::Outcome& outcome);

}  // namespace ordeal::tools
