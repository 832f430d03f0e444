#pragma once
// Summarizes the grades of a class: how many students failed each check, and the likely
// misconceptions.

#include <string>
#include <vector>

#include "tools/course/learn/exercise.hpp"

namespace ordeal::tools {

struct Grade {
  std::string name;  ///< the submission's directory name
  int points = 0;
  std::vector<std::string> failed;  ///< names of the failed checks, in order
  /// If there is no result for the checks, the reason, e.g. that the submission is empty.
  std::string problem;
};

/// Parses the output of `sim learn --grade gradescope`.
Grade read_grade(const std::string& name, const std::string& results);

/// Returns a human-readable summary. A program is counted only under the first check that it fails,
/// because later checks may fail for the same reason. The suggested misconceptions come from the
/// exercise's sample wrong solutions. Submissions with a `problem` are listed separately.
std::string class_report(const Exercise& exercise, const std::vector<Grade>& grades);

/// Returns CSV with the header "name,points,of,failed" and one row per submission.
std::string grade_table(const Exercise& exercise, const std::vector<Grade>& grades);

}  // namespace ordeal::tools
