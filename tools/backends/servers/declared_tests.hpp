#pragma once
// Lists the tests that files of JavaScript or TypeScript declare. A test counts only if its title
// and those of its suites are constants, and no condition, loop or function encloses it.

#include <map>
#include <string>
#include <vector>

#include "tools/backends/servers/test_scope.hpp"

namespace ordeal::tools {

struct DeclaredTests {
  std::vector<TestPath> tests = {};
  /// The titles in the calls of test.failing() and test.fails(). An empty one stands for a title
  /// that is computed.
  std::vector<std::string> expected_failures = {};
};

/// Returns the tests of `sources`, which maps absolute paths to contents.
DeclaredTests declared_tests(const std::map<std::string, std::string>& sources);

}  // namespace ordeal::tools
