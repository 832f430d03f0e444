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

/// A process of a client. Those of c2 are named c2, c2', c2'' and so on.
struct ClientProcess {
  std::string client;
  std::int64_t predecessors = 0;
};

/// Reads a name from a history or a command line: the inverse of checkers::extra_process_name().
/// Any other name is that of a client's first process.
ClientProcess read_process_name(const std::string& name);

/// Returns the name of the client node that ran `operation`.
std::string client_of(const checkers::History& history, const checkers::Operation& operation);

}  // namespace ordeal::tools
