#pragma once
// Reads the verbose progress of unittest, in which the output of a test may separate the outcome
// from the name, or precede the outcome on its line.

#include <string>
#include <vector>

#include "tools/backends/servers/test_endings.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

struct UnittestProgress {
  /// The passed tests of the runs that have reached their summary. In another run, a test may have
  /// printed "ok" itself and then ended the process.
  std::vector<ReportedTest> passed;
  UnsummarizedFailures unsummarized;
};

/// `lines` must be those of visible_lines(), and may hold several runs.
UnittestProgress read_unittest_progress(const std::vector<std::string>& lines);

}  // namespace ordeal::tools
