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
  std::map<checkers::OperationId, std::string> names;  ///< Transaction names, such as "T1".
  std::vector<checkers::Mention> mentions;             ///< Of the witness, sorted and distinct.
  std::vector<Precedence> precedences;                 ///< Ordered by reason.
};

/// Returns the elements that the reasons refer to: the steps of a dependency cycle, the operations
/// that are mentioned, and the real-time order of two operations that one reason states.
ReasonReferences find_references(const CheckedHistory& evaluated);

/// Returns the label of an edge, such as "rw x" or "process".
std::string kind_text(const Precedence& precedence);

}  // namespace ordeal::tools
