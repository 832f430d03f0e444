#pragma once
// Formats the fields of an operation. Tables and diagrams share this code so that their wording
// matches.

#include <array>
#include <string>

#include "checkers/history/history.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

/// The columns are client, invoked, returned, operation, result and served by.
using OperationCells = std::array<std::string, 6>;

/// Returns the column headings.
OperationCells operation_headings();
/// Returns the table row for `operation`.
OperationCells operation_cells(const Style& style, const checkers::History& history,
                               const checkers::Operation& operation);

/// Returns true for a transaction. Its micro-operations do not fit in a cell; use
/// `micro_operations_text()` to format them.
bool is_transaction(const checkers::Operation& operation);

/// Formats the micro-operations of a transaction, with the values read if they are known: "r x → [1
/// 2], append y 3".
std::string micro_operations_text(const Style& style, const checkers::History& history,
                                  const checkers::Operation& operation);

/// Returns the name of the client node that ran `operation`. The processes of the client c2 are
/// named c2, c2', c2'' and so on; see checkers::extra_process_name().
std::string client_of(const checkers::History& history, const checkers::Operation& operation);

}  // namespace ordeal::tools
