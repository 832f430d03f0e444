#pragma once
// Reads and creates answers.yaml, in which a student answers the questions that need no program,
// one per line.

#include <filesystem>
#include <string>

#include "tools/core/scenario/document.hpp"
#include "tools/core/support/result.hpp"
#include "tools/course/learn/exercise.hpp"

namespace ordeal::tools {

inline constexpr const char* kAnswersFile = "answers.yaml";

/// Returns the initial file: the comment lines in `help`, followed by an empty entry for each
/// check.
std::string empty_answers(const Exercise& exercise, const std::string& help);

class Answers {
 public:
  /// Reads answers.yaml from `folder`. Errors are reported later, by `answer_to()`.
  explicit Answers(const std::filesystem::path& folder);

  /// Returns the answer to `check`. If it is missing or the file is malformed, returns an
  /// error for the student.
  Result<const Value*> answer_to(const std::string& check) const;

 private:
  Document document_;
};

}  // namespace ordeal::tools
