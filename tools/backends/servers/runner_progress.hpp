#pragma once
// Finds the failures of test runners that have died or hung before their summary. It reads the
// output of each process of a test command separately, because the combined text shows neither
// where a runner ends nor which program has written a line.

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/pytest_outcomes.hpp"
#include "tools/backends/servers/runner_specs.hpp"
#include "tools/backends/servers/test_endings.hpp"

namespace ordeal::tools {

class RunnerProgress {
 public:
  /// The stream number for the bytes of Command::on_redirected_output.
  static constexpr int kRedirected = 0;

  using FindProcess = std::function<sim::process::RunningProcess(int)>;
  explicit RunnerProgress(FindProcess find_process) : find_process_(std::move(find_process)) {}
  RunnerProgress() : RunnerProgress([](int) { return sim::process::RunningProcess{}; }) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_file_read(const std::string& path, int process);
  void on_output(int stream, std::string_view bytes, int process);
  void on_child_exit(const sim::process::ChildExit& child);

  /// Returns the failures that no summary has accounted for so far, unless the same
  /// command has later succeeded, with the same environment and in the same folder.
  UnsummarizedFailures failures() const;

  /// Returns the unlisted_prove_results() of the files that have loaded Test2 and have ended.
  const std::vector<ReportedTest>& prove_results() const { return prove_results_; }

 private:
  using Invocation = std::tuple<std::vector<std::string>, std::vector<std::string>, std::string>;

  // The output since the last summary.
  struct Stream {
    std::string text;
    PytestOutcomes outcomes;
    int marks = 0;                   // The writes that mark a failure.
    bool has_written_space = false;  // The last write was a single space.
    bool may_be_printing = false;    // The last write was a mark, or an argument of print().
  };

  struct Runner {
    std::vector<const RunnerSpec*> specs;
    std::string folder;
    std::map<int, Stream> streams;
    // The runners that its next summary accounts for: the test files of prove, and those that its
    // tests have started with their output captured.
    std::vector<Invocation> nested;
    bool has_written_empty_line = false;
    bool has_summary = false;

    bool is_mark(std::string_view bytes) const;
    bool has_summary_in(std::string_view text) const;
    bool writes_tap() const;
    UnsummarizedFailures failures() const;
  };

  void identify(int process, const RunnerSpec& spec);
  void add_test_file(const Runner& file, const Invocation& invocation);

  FindProcess find_process_;
  std::map<int, Runner> running_;  // By process id.
  std::map<Invocation, UnsummarizedFailures> ended_;
  std::vector<ReportedTest> prove_results_;
};

}  // namespace ordeal::tools
