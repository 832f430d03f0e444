#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

// One occurrence of an anomaly: operations that show it by themselves, and why, in sentences.
struct Occurrence {
  std::string_view code;
  std::vector<OperationId> operations;  // the one to mark as impossible first; they may repeat
  std::vector<std::string> reasons = {};
  std::vector<ReasonStep> steps = {};   // of a cycle: the steps that the reasons describe
  std::vector<OperationId> named = {};  // what the reasons call T1, T2, ...
  std::optional<std::string> key = {};  // if it is not the key of the first operation
};

// Makes the report invalid, and explains it by this occurrence.
void report_occurrence(const History& history, const Occurrence& occurrence, Report& report);

// The ids in ascending order, each once.
std::vector<OperationId> ascending(std::vector<OperationId> ids);

// An operation at the beginning of a sentence: "The read of x by c1", "write x = 3 by c2".
std::string opening_text(const History& history, const Operation& operation);

}  // namespace ordeal::checkers
