#pragma once
// Compares the name that a runner prints for a test with the titles of a test and of its suites.

#include <functional>
#include <string>
#include <vector>

namespace ordeal::tools {

/// The suite of Mocha's tests outside any call of describe().
inline constexpr const char* kRootSuite = "the root suite";

/// Selects tests by the names of ReportedTest.
struct TestScope {
  std::string name;        ///< If `is_nested` is set, an empty name selects every test.
  std::string suite = {};  ///< If it is empty, `name` is a full name, or a title in any suite.
  bool is_nested = false;  ///< It includes the suites inside `suite`, which may also be a file.
};

using TestPredicate = std::function<bool(const TestScope&)>;

/// A test as its source file declares it.
struct TestPath {
  bool is_in(const TestScope& scope) const;

  std::string file;                 ///< An absolute path.
  std::vector<std::string> suites;  ///< The outermost is first.
  std::string title;
};

/// Removes the position from the name of one of Minitest's specs, such as "Cart#test_0002_adds".
std::string without_spec_ordinal(const std::string& name);

/// Removes the numbers from the name of a test. Runners number the rows of a table, and tests with
/// the same name, so that removing one gives its name to the next.
std::string unnumbered_name(const std::string& name);

}  // namespace ordeal::tools
