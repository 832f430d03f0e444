#pragma once
// Decides from the files that a command has read whether it has run a test that neither its runner
// nor a plugin lists. A test that no longer fails may have been fixed, or removed.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backends/servers/declared_tests.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Returns true for a file of JavaScript or TypeScript outside the installed libraries.
bool is_javascript_source(const std::string& path);

class TestSources {
 public:
  /// `paths` has the files of JavaScript, and the test files of Go, that the command has read.
  /// `lines` is its visible output. Both must outlive this object.
  TestSources(const std::set<std::string>& paths, const std::vector<std::string>& lines,
              FileReader read_file);

  /// Returns true if a source file declares a test of `scope`; see declared_tests().
  bool declares(const TestScope& scope) const { return count_namesakes(scope) > 0; }
  /// Returns the number of those tests.
  std::size_t count_namesakes(const TestScope& scope) const;

  /// Returns true if the test may be declared to fail, which Jest and Vitest report as a pass.
  bool expects_failure(const TestScope& scope) const;

  /// Returns the contents of the source files with this name, in any folder, or else of the file
  /// in the working folder. A file that cannot be read is empty. An empty name selects all of Go.
  std::vector<std::string> read_all(const std::string& name) const;

  /// Returns true if a test of `scope` is declared, and Vitest has counted all declared tests.
  bool has_selected(const TestScope& scope) const;

 private:
  const DeclaredTests& declared() const;

  const std::set<std::string>& paths_;
  const std::vector<std::string>& lines_;
  FileReader read_file_;
  mutable std::optional<DeclaredTests> declared_;  // Read on demand.
};

}  // namespace ordeal::tools
