#pragma once
// Lists the tests that source files declare for pytest, unittest, RSpec, Minitest, Mocha, Jest and
// Vitest. A test counts only if its title and those of its suites are constants, and no condition,
// loop or function encloses it.

#include <map>
#include <string>
#include <vector>

#include "tools/backends/servers/test_scope.hpp"

namespace ordeal::tools {

struct DeclaredTests {
  std::vector<TestPath> tests = {};
  bool has_focus = false;      ///< A call such as it.only() excludes other tests without notice.
  bool has_generator = false;  ///< There seem to be tests that are not declared.
  /// The titles in the calls of test.failing() and test.fails(). An empty one stands for a title
  /// that is computed.
  std::vector<std::string> expected_failures = {};
};

/// Returns the tests of `sources`, which maps absolute paths to contents. An inherited or shared
/// test is listed for each suite that runs it. `is_pytest` adds Python's tests outside a TestCase.
DeclaredTests declared_tests(const std::map<std::string, std::string>& sources, bool is_pytest);

}  // namespace ordeal::tools
