#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// A reason or a part of one, with the operations that it mentions. It is joined like a string.
/// Each mention allocates, so build a sentence only if it may be reported.
struct Sentence {
  Sentence(std::string words = {}) : text(std::move(words)) {}  // NOLINT: implicit
  Sentence(const char* words) : text(words) {}                  // NOLINT: implicit
  Sentence(std::string words, OperationId id, Mention::At at = Mention::At::operation)
      : text(std::move(words)), mentions{{0, id, at}} {}

  Sentence& operator+=(const Sentence& more);
  friend Sentence operator+(Sentence left, const Sentence& right) {
    left += right;
    return left;
  }
  friend Sentence operator+(Sentence left, char right) {
    left.text += right;
    return left;
  }

  std::string text;
  std::vector<Mention> mentions;
};

/// Appends `sentence` to the reasons of `report`, with its mentions.
void add_reason(Report& report, const Sentence& sentence);

/// One occurrence of an anomaly: operations that demonstrate it on their own, with an explanation.
struct Occurrence {
  std::string_view code;
  std::vector<OperationId> operations;  ///< the culprit comes first; may contain duplicates
  std::vector<Sentence> reasons = {};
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
