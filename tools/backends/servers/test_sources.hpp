#pragma once
// Finds the declaration of a test in the source files that a command has read. If the runner does
// not list its tests, only these show whether a test that no longer fails still exists.

#include <set>
#include <string>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

class TestSources {
 public:
  /// Records `path` if it is a file of Python, Ruby or JavaScript outside the installed libraries.
  void on_file_read(const std::string& path);

  /// Returns true if there are such files, and none declares `test`, of which only the name and the
  /// suite are used. Code that may generate a test with that name counts as its declaration.
  bool lacks_test(const ReportedTest& test, const FileReader& read_file) const;

 private:
  std::set<std::string> paths_;
};

}  // namespace ordeal::tools
