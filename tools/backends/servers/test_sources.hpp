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

/// REQUIRES: the queries follow the end of the command, and all get the same output and reader.
class TestSources {
 public:
  /// Records `path` if it is a file of Python, Ruby or JavaScript outside the installed libraries.
  void on_file_read(const std::string& path);
  /// Records `path` if it is the list of collected tests that pytest writes. `folder` is the
  /// current folder of that process, in the terms of the FileReader. REQUIRES: the node had no such
  /// list when it started; see hidden_paths().
  void on_file_created(const std::string& path, const std::string& folder);

  /// Returns true if a recorded file declares a test of `scope`; see declared_tests(). `lines` is
  /// the visible output of the command.
  bool declares(const TestScope& scope, const std::vector<std::string>& lines,
                const FileReader& read_file) const;

  /// Returns true if pytest has collected a test of `scope`. Without its list, such a test must be
  /// declared, and the summaries in `lines` must count all declared tests.
  bool has_selected(const TestScope& scope, const std::vector<std::string>& lines,
                    const FileReader& read_file) const;

  /// Returns the number of collected, or else declared, tests of `scope`, if numbers in names are
  /// ignored.
  std::size_t count_namesakes(const TestScope& scope, const std::vector<std::string>& lines,
                              const FileReader& read_file) const;

 private:
  const DeclaredTests& read_tests(const std::vector<std::string>& lines,
                                  const FileReader& read_file) const;
  std::vector<std::string> collected_tests(const FileReader& read_file) const;

  std::set<std::string> paths_;
  std::map<std::string, std::string> pytest_lists_;  // The folder of the writer, by path.
  mutable std::optional<DeclaredTests> tests_;       // The result of read_tests().
};

}  // namespace ordeal::tools
