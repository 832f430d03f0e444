#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// One occurrence of an anomaly: operations that demonstrate it on their own, with an explanation.
struct Occurrence {
  std::string_view code;
  std::vector<OperationId> operations;  ///< the culprit comes first; may contain duplicates
  std::vector<std::string> reasons = {};
  std::vector<ReasonStep> steps = {};   ///< for a cycle, the steps that the reasons describe
  std::vector<OperationId> named = {};  ///< the operations called T1, T2, ... in the reasons
  std::optional<std::string> key = {};  ///< defaults to the key of the first operation
};

/// Marks `report` invalid and fills in its explanation from `occurrence`.
void report_occurrence(const History& history, const Occurrence& occurrence, Report& report);

/// Returns `ids` sorted and without duplicates.
std::vector<OperationId> ascending(std::vector<OperationId> ids);

/// Formats an operation for the start of a sentence: "The read of x by c1", "write x = 3 by c2".
std::string opening_text(const History& history, const Operation& operation);

}  // namespace ordeal::checkers
