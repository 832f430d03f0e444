#pragma once
// Reads the verbose progress of pytest, in which the output of a test or its live logs may separate
// the outcome from the name. pytest flushes each outcome, so that ends a write.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

class PytestOutcomes {
 public:
  /// Reads the bytes of one write of a session that has not reached its summary.
  void on_write(std::string_view bytes);

  /// Returns the tests that have failed so far.
  std::vector<ReportedTest> failures() const;

 private:
  enum class State : std::uint8_t {
    running,
    marked,   // The last write ended with FAILED or ERROR.
    printed,  // A line break followed, so the test may have printed the word without buffering.
    failed
  };

  void start(const std::string& test);
  void add_current_failure(std::vector<ReportedTest>& failed) const;

  std::vector<ReportedTest> earlier_failures_;
  std::string test_;  // Empty before the first test, and with pytest-xdist.
  bool is_teardown_ = false;
  bool is_at_line_start_ = true;
  State state_ = State::running;
};

/// Returns the id that begins `text`, such as "a.py::test_parse[list[int]-a b]".
std::string leading_pytest_id(const std::string& text);

/// Returns the id of the test of pytest that begins `line`, if any.
std::optional<std::string> started_pytest_test(const std::string& line);

}  // namespace ordeal::tools
