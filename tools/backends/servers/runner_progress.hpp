#pragma once
// Finds the failures of test runners that have died or hung before their summary. It reads the
// output of each process of a test command separately, because the combined text shows neither
// where a runner ends nor which program has written a line.

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/test_endings.hpp"

namespace ordeal::tools {

class RunnerProgress {
 public:
  /// The stream number for the bytes of Command::on_redirected_output.
  static constexpr int kRedirected = 0;

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_output(int stream, std::string_view bytes, int process);
  void on_file_read(const std::string& path, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns the failures of the runners that have printed no summary so far, unless the same
  /// command line has later succeeded.
  UnsummarizedFailures failures() const;

 private:
  struct Stream {
    std::string text;
    int marks = 0;  // The writes that are only a mark of a failure.
    bool ends_with_mark = false;
  };

  struct Runner {
    std::set<std::string_view> libraries;  // See RunnerSpec.
    std::map<int, Stream> streams;
    bool has_written_empty_line = false;

    bool has_summary() const;
    void add_failures_to(UnsummarizedFailures& failures) const;
  };

  std::map<int, Runner> running_;                                   // By process id.
  std::map<std::vector<std::string>, UnsummarizedFailures> ended_;  // By command line.
};

}  // namespace ordeal::tools
