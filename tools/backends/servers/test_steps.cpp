#include "tools/backends/servers/test_steps.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/shell_utilities.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using sim::process::ExitStatus;

namespace {

void append_output(std::string& output, std::string_view bytes) {
  constexpr std::size_t kBytesMax = 16 << 20;  // The older half is then dropped.
  if (output.size() > kBytesMax) output.erase(0, kBytesMax / 2);
  output += bytes;
}

template <class T>
T take_entry(std::map<int, T>& entries, int process) {
  auto entry = entries.extract(process);
  return entry ? std::move(entry.mapped()) : T();
}

bool has_test(const std::vector<ReportedTest>& tests, const ReportedTest& wanted) {
  return std::ranges::any_of(tests, [&](const ReportedTest& test) {
    return test.name == wanted.name && test.suite == wanted.suite;
  });
}

}  // namespace

TestSteps::TestSteps(const std::vector<std::string>& arguments, Reader read,
                     std::function<bool(const ReportedTest&)> is_known)
    : read_(std::move(read)), is_known_(std::move(is_known)) {
  note_options(arguments);
}

// Few runners report that they have stopped early.
void TestSteps::note_options(const std::vector<std::string>& arguments) {
  static const LogPattern fail_fast(
      " -(-?fail-?fast|-bail|-stop-on-failure|-gtest_fail_fast)(=true|=[1-9][0-9]*)? |"
      "test[^ /]*\\.py ([^;&|\n]* )?-[bcqv]*f[bcqv]* ([-A-Z]|$)|"
      "unittest ([^;&|\n]* )?-[bcqv]*f[bcqv]* |(mocha|jest) ([^;&|\n]* )?-b ");
  const std::string line = joined(arguments, " ") + ' ';
  stops_at_failure_ |= fail_fast.match(line).has_value();
  for (const std::string& argument : arguments) {
    if (argument == "-m" || argument.ends_with("pytest")) break;
    if (argument.ends_with(".py")) scripts_.insert(argument);
  }
  runs_node_tests_ |= line.find(" --test ") != line.npos;
}

void TestSteps::complete(TestOutput& output) const {
  output.has_failed_fast |= stops_at_failure_;
  for (const ReportedTest& test : masked_tests_) {
    if (has_test(output.failed, test)) continue;
    output.failed.push_back(test);
    output.cases.push_back(test);
  }
}

void TestSteps::on_piped_output(int process, std::string_view bytes) {
  append_output(piped_outputs_[process], bytes);
}

void TestSteps::on_output(int process, std::string_view bytes) {
  append_output(outputs_[process], bytes);
  last_writer_ = process;
  youngest_writer_ = std::max(youngest_writer_, process);
  failed_step_.reset();
  // `node --test` does not report the death of a file's process after one of its tests has failed.
  const bool is_summary = bytes.find(" duration_ms ") != bytes.npos;
  if (is_summary && dead_workers_.contains(process)) lost_worker_ = dead_workers_.at(process);
}

// Returns true for a step that fails the script because it has found the known tests in the
// results.
bool TestSteps::is_gate(const sim::process::ChildExit& child) const {
  static const LogPattern failure_mark("^[^A-Za-z]*(FAIL|failed|failure|not ok)"),
      success_mark("^[ ^]*(OK|PASS|PASSED|passed)[ $]?$");
  const std::string line = joined(child.program.arguments, " ");
  // A formatter in the runner's pipeline.
  if (child.program.has_redirected_input && child.started < masked_at_ &&
      child.parent == masked_parent_ && !child.status.is_success())
    return true;
  if (child.program.name == "grep") {
    if (!child.status.is_success() && child.program.has_redirected_input)
      return false;  // E.g. from curl.
    const LogPattern& mark = child.status.is_success() ? failure_mark : success_mark;
    return masked_status_ && std::ranges::any_of(child.program.arguments, [&](const auto& each) {
             return !!mark.match(each);
           });
  }
  return !child.status.is_success() && child.started >= masked_at_ &&
         std::ranges::any_of(masked_reports_, [&](const std::string& path) {
           return line.find(path.substr(path.rfind('/') + 1)) != line.npos;
         });
}

bool TestSteps::on_exit(const sim::process::ChildExit& child) {
  std::string text = take_entry(outputs_, child.id);
  const std::string piped = take_entry(piped_outputs_, child.id);
  // Any other parent, such as a test runner, interprets its child's output itself.
  if (is_shell_utility(child.parent_name) || child.parent_name == "make") text += piped;
  const std::set<std::string> reports = take_entry(reports_, child.id);
  if (reports.empty() && is_gate(child)) {
    gate_ = child.id;
  } else if (gate_ && child.id > *gate_ && !child.status.is_success()) {
    gate_.reset();  // A later step has failed.
  }
  if (child.status.is_success()) return false;
  note_options(child.program.arguments);
  if (child.program.name == "node" && child.status.code != 1 && !child.was_terminated)
    dead_workers_[child.parent] = child.status;
  // The status of a pipeline may be that of another of its processes.
  const bool is_in_failed_pipeline =
      std::exchange(last_failure_of_child_[child.parent], child.ended) > child.started &&
      child.program.has_redirected_input;
  if (text.empty() && reports.empty()) return false;
  const TestOutput own = read_(text, reports);
  // A wrapper such as make or npm reports the runner's failure last, but is older than the runner.
  if (own.cases.empty() && child.id == youngest_writer_ && child.id == last_writer_ &&
      !is_shell_utility(child.program.name) && !is_in_failed_pipeline)
    failed_step_ = {child, text};
  if (child.status.signal != 0 || is_in_failed_pipeline || !own.explains_exit(child.status.code) ||
      !std::ranges::all_of(own.failed, is_known_))
    return false;
  masked_status_ = child.status;
  masked_at_ = child.ended;
  masked_parent_ = child.parent;
  last_failure_of_child_.erase(child.parent);
  masked_reports_.insert(reports.begin(), reports.end());
  masked_tests_.insert(masked_tests_.end(), own.failed.begin(), own.failed.end());
  return true;
}

std::optional<ExitCause> TestSteps::other_failure(ExitStatus status,
                                                  const TestOutput& output) const {
  if (output.failed.empty() || !std::ranges::all_of(output.failed, is_known_)) return std::nullopt;
  const auto is_file = [](const ReportedTest& test) { return test.name.ends_with("js"); };
  if (lost_worker_ && runs_node_tests_ && std::ranges::none_of(output.failed, is_file))
    return ExitCause{exit_cause(*lost_worker_, "").cause + " of a test process", ""};
  if (status.is_success() || gate_) return std::nullopt;
  const auto is_masked = [this](const ReportedTest& test) { return has_test(masked_tests_, test); };
  // If a test is only in a JUnit report, which gives it `details`, the step may be its runner.
  const auto is_printed = [](const ReportedTest& test) { return test.details.empty(); };
  if ((masked_status_ || std::ranges::all_of(output.failed, is_printed)) && failed_step_ &&
      failed_step_->exit.status.code == status.code)
    return exit_cause(status, failed_step_->output);
  if (std::ranges::all_of(output.failed, is_masked)) return exit_cause(status, "");
  return std::nullopt;
}

}  // namespace ordeal::tools
