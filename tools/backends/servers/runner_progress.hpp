#pragma once
// Finds the failures of test runners that have died or hung before their summary. It reads the
// events of their plugins, or else the output of each process separately, because the combined text
// shows neither where a runner ends nor which program has written a line.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/prove_output.hpp"
#include "tools/backends/servers/pytest_outcomes.hpp"
#include "tools/backends/servers/runner_events.hpp"
#include "tools/backends/servers/runner_specs.hpp"
#include "tools/backends/servers/test_endings.hpp"

namespace ordeal::tools {

class RunnerProgress {
 public:
  /// The stream number for the bytes of Command::on_redirected_output.
  static constexpr int kRedirected = 0;

  /// See sim::process::Host::find_process(). Its folder is relative to that of the FileReader.
  using FindProcess = std::function<sim::process::RunningProcess(int process)>;
  RunnerProgress(FindProcess find_process, FileReader read_file)
      : find_process_(std::move(find_process)), read_file_(std::move(read_file)) {}
  RunnerProgress()
      : RunnerProgress(
            [](int) {
              return sim::process::RunningProcess{"", "."};
            },
            [](const std::string&) { return std::nullopt; }) {}

  /// These receive the callbacks of sim::process::Command that have the same names.
  void on_program_start(const sim::process::ExecutedProgram& program, int process, int parent);
  void on_file_read(const std::string& path, int process);
  void on_file_created(const std::string& path, int process);
  void on_output(int stream, std::string_view bytes, int process);
  void on_child_exit(const sim::process::ChildExit& child);
  void on_main_exit(sim::process::ExitStatus status);
  /// Returns false, and ignores `event`, if a test of another runner has started `process`.
  bool on_event(RunnerEvent event, int process);
  /// Returns true if a test of a runner has started `process`.
  bool is_within_test(int process) const;
  /// Returns true if a plugin has reported a test, or if `process` is a runner or within a test.
  bool have_tests_begun(int process) const {
    return !test_events_.empty() || is_within_test(process) ||
           (running_.contains(process) && running_.at(process).is_runner());
  }
  /// Returns the failed tests of a running process. Returns none if its runner has also had an
  /// error outside its tests, or has stopped at a failure.
  std::vector<ReportedTest> maskable_failures(int process) const;

  /// Returns the events about tests. Their files are absolute, or relative to the FileReader's
  /// folder.
  const std::vector<RunnerEvent>& test_events() const { return test_events_; }
  const std::vector<RunnerEvent>& site_events() const { return site_events_; }

  /// Returns the failures that no summary has accounted for so far, unless the same
  /// command has later succeeded, with the same environment and in the same folder.
  UnsummarizedFailures failures() const;
  /// These return the state of a runner that has ended its run and has exited with a failure or
  /// was masked, or else an empty one: of the command's own process, and of the step that has
  /// exited last.
  const RunnerState& failed_command() const { return failed_command_; }
  const RunnerState& failed_step() const { return failed_step_; }
  /// Returns the failed tests of such steps, if no program has started since. An earlier step may
  /// be one that is meant to fail.
  const std::vector<ReportedTest>& final_failures() const { return final_failures_; }
  /// Returns the failed tests of the runners that have written them to a file, and exited with 0.
  const std::vector<ReportedTest>& ignored_failures() const { return ignored_failures_; }
  /// Returns true if the command of a runner with a plugin has printed its summary, although no
  /// plugin has written anything.
  bool lacks_events() const { return has_due_events_ && !has_events_; }
  /// See RunnerState::has_failed_fast.
  bool has_failed_fast() const { return has_failed_fast_; }

  /// Returns true if the plugin of a running process has reported a dry run.
  bool is_dry_run(int process) const {
    return running_.contains(process) && running_.at(process).state.is_dry;
  }
  /// These describe the runners that have ended or printed a summary; see RunnerState::is_dry.
  bool has_dry_run() const { return has_dry_run_; }
  bool has_only_dry_runs() const { return has_dry_run_ && !has_real_run_; }

  /// Returns the results of the files that have loaded Test2 and have ended.
  const std::vector<ProveResult>& prove_results() const { return prove_results_; }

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

  // Any process of the command. It is a runner if it has `specs`, or if `state` has begun.
  struct Process {
    sim::process::ExecutedProgram program;
    int parent = 0;
    std::set<std::string_view> libraries;  // See RunnerFacts, also for the next four.
    bool is_observed = false;
    std::set<std::string> created_files = {};
    bool has_children = false;
    bool has_concurrent_children = false;
    std::set<std::string> reports;
    std::vector<const RunnerSpec*> specs;
    RunnerState state;
    std::optional<bool> is_within_test;  // Set at its first event.
    std::string folder;
    std::map<int, Stream> streams;
    // The runners that its next summary accounts for: the test files of prove, and those that its
    // tests have started with their output captured.
    std::vector<Invocation> nested;
    // The failures of its children that `go test` may not have printed yet.
    UnsummarizedFailures buffered;
    bool has_redirected_output = false;
    bool has_written_empty_line = false;
    bool has_written_dot = false;
    bool has_summary = false;
    bool has_dry_descendant = false;

    bool is_runner() const { return !specs.empty() || state.has_begun; }
    bool is_mark(std::string_view bytes) const;
    bool has_summary_in(std::string_view text) const;
    bool is_running_test() const;
    bool writes_tap() const;
    UnsummarizedFailures failures() const;
  };

  void identify(int process, const RunnerSpec& spec);
  bool is_dry_run(const Process& runner) const;
  void note_ignored_failures(const Process& runner);
  void count_run(const Process& runner, bool is_at_summary = false);
  void end_summary(Process& runner, std::string_view last_write);
  void add_test_file(const Process& file, const Invocation& invocation);
  using Question = bool (*RunnerSpec::*)(const RunnerFacts&);
  bool holds(Question question, const Process& runner) const;
  bool lacks_summary(const Process& runner) const;
  bool withholds_results(const Process& runner) const;
  bool has_ended_early(const Process& runner, sim::process::ExitStatus status) const;

  FindProcess find_process_;
  FileReader read_file_;
  std::map<int, Process> running_;        // By process id.
  std::set<std::string_view> libraries_;  // The libraries that any process has loaded.
  std::map<Invocation, UnsummarizedFailures> ended_;
  std::vector<ProveResult> prove_results_;
  std::vector<RunnerEvent> test_events_;
  std::vector<RunnerEvent> site_events_;
  std::vector<ReportedTest> ignored_failures_, final_failures_;
  RunnerState failed_command_;
  RunnerState failed_step_;
  bool has_due_events_ = false;
  bool has_events_ = false;
  bool has_failed_fast_ = false;
  bool has_first_ended_early_ = false;
  bool has_dry_run_ = false;
  bool has_real_run_ = false;
};

}  // namespace ordeal::tools
