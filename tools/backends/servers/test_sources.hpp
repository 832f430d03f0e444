#pragma once
// Reads the source files of a command, for the facts about its tests that no runner reports.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backends/servers/declared_tests.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// The end of the names of the files that declare tests for CTest.
inline constexpr const char* kCTestFile = ".cmake";

/// Returns true for a file of JavaScript or TypeScript outside the installed libraries.
bool is_javascript_source(const std::string& path);

class TestSources {
 public:
  /// `paths` has the files of JavaScript and CTest, and the project's files of Go, that the command
  /// has read. `lines` is its visible output. Both must outlive this object.
  TestSources(const std::set<std::string>& paths, const std::vector<std::string>& lines,
              FileReader read_file);

  /// Returns the number of tests of `scope` that the files declare; see declared_tests().
  std::size_t count_namesakes(const TestScope& scope) const;

  /// Returns true if the test may be declared to fail, which Jest, Vitest and CTest report as a
  /// pass.
  bool expects_failure(const TestScope& scope) const;

  /// Returns true if the command has read a file that may declare tests for CTest.
  bool has_ctest_file() const;

  /// Returns the contents of the source files with this name, in any folder, or else of the file
  /// in the working folder. A file that cannot be read is empty. An empty name selects the tests of
  /// Go.
  std::vector<std::string> read_all(const std::string& name) const;

 private:
  const DeclaredTests& declared() const;

  const std::set<std::string>& paths_;
  const std::vector<std::string>& lines_;
  FileReader read_file_;
  mutable std::optional<DeclaredTests> declared_;  // Read on demand.
};

}  // namespace ordeal::tools
