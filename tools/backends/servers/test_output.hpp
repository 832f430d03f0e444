#pragma once
// Reads the output of test runners: pytest, unittest, `node --test` and other TAP producers, Jest,
// Vitest, Mocha, `go test` and `cargo test`. The exit status decides whether a test has failed; the
// output only names it, and shows whether any test ran.

#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

struct TestOutput {
  std::vector<std::string> failed;  ///< The names of the failed tests, without repetitions.
  bool has_run_nothing = false;     ///< The runner found no test, or skipped or cached all.
  /// At most about 60 lines: those from the first failure on, and the last ones. Colors are
  /// removed, and each omission is stated.
  std::vector<std::string> excerpt;
};

TestOutput read_test_output(std::string_view text);

}  // namespace ordeal::tools
