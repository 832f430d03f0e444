#pragma once
// Links the numbered reasons of a verdict to the diagram elements they mention: operations, their
// invocations and completions, and ordering constraints.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tools/analysis/html/selection.hpp"

namespace ordeal::tools {

/// A reference from a reason to an operation, or to its invocation or completion.
struct OperationReference {
  enum class At : std::uint8_t { operation, begin, end };
  std::size_t reason = 0;  ///< 1-based number of the reason.
  checkers::OperationId id = 0;
  At at = At::operation;
};

/// An ordering constraint between two operations, drawn as an arrow.
struct Precedence {
  checkers::OperationId from = 0;
  checkers::OperationId to = 0;
  checkers::Dependency kind = checkers::Dependency::realtime;
  std::string key;         ///< The key involved; empty if none is given.
  std::size_t reason = 0;  ///< 1-based number of the reason that states it.
  bool is_in_cycle = false;
};

/// All diagram elements that the reasons of one verdict refer to.
struct ReasonReferences {
  std::map<checkers::OperationId, std::string> names;     ///< Transaction names, such as "T1".
  std::vector<OperationReference> operations_referenced;  ///< Into the witness, ordered by reason.
  std::vector<Precedence> precedences;                    ///< Ordered by reason.
};

/// Returns the elements that the reasons refer to. For a dependency cycle, they come from the
/// report's structured steps. Otherwise the text of the reasons is searched, and only unambiguous
/// matches are used: a timestamp shared by two operations of the witness is ignored.
ReasonReferences find_references(const CheckedHistory& evaluated);

/// Returns the label of an edge, such as "rw x" or "process".
std::string kind_text(const Precedence& precedence);

}  // namespace ordeal::tools
