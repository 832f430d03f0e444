#pragma once
// Decides from the files that a command has used whether it has run a test that its runner does not
// list. A test that no longer fails may have been fixed, or removed.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backends/servers/declared_tests.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Returns true for the path of the file in which pytest lists the tests that it has collected.
bool is_pytest_list(const std::string& path);

/// The files that one execution of a command has used.
struct UsedFiles {
  /// Records `path` if it is a file of Python, Ruby or JavaScript outside the installed libraries,
  /// or a test file of Go.
  void on_file_read(const std::string& path, int process);

  std::map<std::string, std::set<int>> sources = {};  ///< The processes that have read each.
  /// The written files that satisfy is_pytest_list(), each with the current folder of its writer,
  /// in the terms of the FileReader. pytest adds to these lists, and never removes a test.
  std::map<std::string, std::string> pytest_lists = {};
  std::size_t pytest_sessions = 0;  ///< The number of times that it has written one.
  bool are_lists_shared = false;    ///< Another command may have added to them.
};

class TestSources {
 public:
  /// `lines` is the visible output of the command. It and `files` must outlive this object.
  TestSources(const UsedFiles& files, const std::vector<std::string>& lines, FileReader read_file);

  /// Returns true if a source file declares a test of `scope`; see declared_tests().
  bool declares(const TestScope& scope) const;

  /// Returns true if the test may be declared to fail, which Jest and Vitest report as a pass.
  bool expects_failure(const TestScope& scope) const;

  /// Returns the contents of the source files with this name, in any folder, or else of the file
  /// in the working folder. A file that cannot be read is empty.
  std::vector<std::string> read_all(const std::string& name) const;

  /// Returns true if pytest has collected a test of `scope`, and the output accounts for all that
  /// it has collected. Otherwise, such a test must be declared, and the summaries must count all
  /// declared tests.
  bool has_selected(const TestScope& scope) const;

  /// Returns the number of collected, or else declared, tests of `scope`. Unless one is declared,
  /// its name is generated, and the numbers in it are ignored.
  std::size_t count_namesakes(const TestScope& scope) const;

 private:
  const DeclaredTests& declared() const;
  bool counts_all_tests() const;

  const UsedFiles& files_;
  const std::vector<std::string>& lines_;
  FileReader read_file_;
  std::vector<std::string> collected_;             // The tests in the lists of pytest.
  mutable std::optional<DeclaredTests> declared_;  // Read on demand.
};

}  // namespace ordeal::tools
