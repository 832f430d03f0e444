// Implements the part of TestSteps for the runners whose results are masked before they exit,
// and for the failures that no test of a compiled runner explains.

#include <algorithm>
#include <span>
#include <utility>

#include "tools/backends/servers/check_marks.hpp"
#include "tools/backends/servers/fail_fast.hpp"
#include "tools/backends/servers/printed_errors.hpp"
#include "tools/backends/servers/runner_specs.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/test_steps.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using sim::process::ChildExit;
using sim::process::ExitStatus;
using sim::process::MaskedResult;

namespace {

struct CompiledResult {
  enum class Scope : std::uint8_t {
    run,                // The result of all tests.
    after_run,          // A copy of that, or a later question about it.
    subtest,            // The result of a Go subtest.
    go_test,            // Whether a test of Go has failed so far.
    before_benchmarks,  // Go omits its benchmarks and fuzzing after a failed test.
    google_test         // Whether a test or a suite of GoogleTest has failed so far.
  };

  Scope scope;
  MaskedResult result;
};

// If TestMain returns, the generated main() of Go exits with a copy of the result.
const std::vector<CompiledResult>& compiled_result_specs() {
  using enum CompiledResult::Scope;
  using enum MaskedResult::Success;
  static const std::vector<CompiledResult> results = {
      {run, {"testing.(*M).Run"}},
      {after_run, {"main.main", zero, "os.Exit"}},
      {subtest, {"testing.(*T).Run", is_true}},
      {go_test, {"testing.(*common).Failed", is_false}},
      {before_benchmarks, {"testing.runTests", is_true, "", true}},
      {run, {"_ZN7testing8UnitTest3RunEv"}},
      {after_run, {"_ZNK7testing8UnitTest6PassedEv", is_true}},
      {after_run, {"_ZNK7testing8UnitTest6FailedEv", is_false}},
      {after_run, {"_ZNK7testing8UnitTest17failed_test_countEv"}},
      {google_test, {"_ZNK7testing10TestResult15HasFatalFailureEv", is_false}},
      {google_test, {"_ZNK7testing10TestResult18HasNonfatalFailureEv", is_false}},
      {google_test, {"_ZN7testing4Test15HasFatalFailureEv", is_false}},
      {google_test, {"_ZN7testing4Test18HasNonfatalFailureEv", is_false}},
      {google_test, {"_ZNK7testing10TestResult6FailedEv", is_false}},
      {google_test, {"_ZNK7testing9TestSuite17failed_test_countEv"}},
      {run, {"_ZN5Catch7Session3runEv"}},
      {run, {"_ZN7doctest7Context3runEv"}}};
  return results;
}

// A test itself may check for a failure in order to return before it crashes, so only tear-downs
// see it pass. Without optimization, the inline functions of GoogleTest are the receivers.
bool is_tear_down(const std::string& receiver, const std::string& caller) {
  static const LogPattern own("^testing[.:]"),
      inlined("HasFailure|Test(Result|Suite)::(Passed|Failed)");
  if (own.match(receiver))
    return inlined.match(receiver) && !own.match(caller) && caller.contains("TearDown");
  return receiver.contains("TearDown") || caller.starts_with("testing.(*common).Cleanup");
}

}  // namespace

// A script that has masked a runner only passes its options on.
void TestSteps::on_main_exit(ExitStatus status, RunnerState run) {
  Process& process = processes_[first_process_];
  process.run = std::move(run);
  if (!status.is_success() && failed_check_count_ != 0) note_unmarked_failure(process, status);
  if (!status.is_success() && failed_check_count_ == 0) note_known_messages(process, status);
  if (!status.is_success()) note_checks_beside_tap(process, status);
  if (process.run.is_masked) {
    end_masked_run({.id = first_process_, .status = status, .program = command_}, process);
  } else if (!masked_status_ || !(status.is_success() || runs_steps(command_.name))) {
    note_fail_fast(command_, process);
  }
}

// Returns true if `line` names one of `tests`, or is a runner's summary of its failures.
bool TestSteps::is_about_failures(const std::string& line, const std::vector<ReportedTest>& tests) {
  static const LogPattern summary(
      "^FAIL(ED)?($|\t| \\()|^ *FAIL +[^ ]+$|^=+ FAILURES|^Failures:|^Failed examples|<failure|"
      "[1-9][0-9]* (tests?(\\(s\\))? )?[Ff]ail($|[^a-z]|ed|ure|ing)|"
      "[Ff]ail(ed|ures)?[ :=\"]+[1-9]");
  return summary.match(line) || std::ranges::any_of(tests, [&](const ReportedTest& test) {
           const std::size_t file_end = test.name.rfind("::");
           return has_word(line, test.name.substr(file_end == line.npos ? 0 : file_end + 2));
         });
}

// A script that prints TAP itself may have further checks, which its tests do not explain.
void TestSteps::note_checks_beside_tap(Process& process, ExitStatus status) const {
  if (masked_status_ || process.run.has_begun || !process.output.contains("not ok") ||
      !runs_scripts(process.program.name))
    return;
  const std::vector<ReportedTest> tests = read_(process.output, {}).failed;
  if (tests.empty()) return;
  for (const std::string& line : split_at(process.output, '\n')) {
    if (is_failed_check(line) && !is_about_failures(line, tests))
      process.final_causes.append_range(printed_failures(line));
  }
  const ScriptSource source(process.program, process.paths_read, read_file_);
  const auto ends_script = [&](const auto& each) { return source.exits_with(each.second.program); };
  if (const std::optional<std::string> message = source.exit_message(process.output)) {
    process.final_causes.push_back(exit_cause(status, *message, {}, true));
  } else if (is_shell_utility(process.program.name) &&
             std::ranges::any_of(process.silent_failures, ends_script)) {
    process.final_causes.push_back(exit_cause(status, ""));
  }
}

void TestSteps::on_timeout() {
  has_timed_out_ = true;
  for (const auto& [id, process] : processes_) note_unmarked_failure(process, std::nullopt);
}

// `status` is unset if the process still runs. Returns nothing if it is a runner: any program other
// than a shell that prints results.
std::optional<FailedProgram> TestSteps::failed_program(const Process& process,
                                                       std::optional<ExitStatus> status) const {
  if (!is_shell_utility(process.program.name) &&
      !read_(process.output, process.reports).cases.empty())
    return std::nullopt;
  FailedProgram failed{process.program, process.paths_read, process.output, status, {}};
  for (const auto& [name, step] : process.silent_failures)
    failed.failed_steps.push_back(
        {step.program, status && step.earlier_checks == failed_check_count_});
  return failed;
}

void TestSteps::note_unmarked_failure(const Process& script, std::optional<ExitStatus> status) {
  const std::optional<FailedProgram> failed = failed_program(script, status);
  if (!failed) return;
  std::set<std::string> known_lines = failed_checks_;
  std::erase_if(known_lines,
                [this](const auto& line) { return !are_known(printed_failures(line)); });
  has_known_check_ |= !known_lines.empty();
  hidden_.add(checks_hidden_by_lines(*failed, known_lines, read_file_, list_folder_));
}

// Handles a program that has failed without a `FAIL:` line. Returns true if it has a known message.
// An entry for the bare exit code covers all its checks. An exit code that counts the errors would
// have been 1 for each alone.
bool TestSteps::note_known_messages(const Process& process, ExitStatus status) {
  if (status.signal != 0 || process.output.empty() || are_known({exit_cause(status, "")}))
    return false;
  const auto is_known = [&](const std::string& text, bool is_message) {
    return std::ranges::any_of(std::set{1, status.code}, [&](int code) {
      const ExitCause exit = exit_cause(ExitStatus{code}, text, {}, is_message);
      return !exit.suffix.empty() && are_known({exit});
    });
  };
  constexpr std::size_t kLinesMax = 256;
  std::set<std::string> messages;
  const std::set errors(std::from_range, split_at(process.error_output, '\n'));
  const std::vector<ExitCause> printed =
      printed_errors(status, process.output, [](auto&) { return false; });
  const std::vector<std::string> lines = split_at(process.output, '\n');
  for (const std::string& line : std::span(lines).last(std::min(lines.size(), kLinesMax))) {
    const bool is_message =
        errors.contains(line) ||
        (!printed.empty() &&
         std::ranges::contains(printed, exit_cause(status, line, {}, true).suffix,
                               &ExitCause::suffix));
    if (!reports_success(line) && is_known(line, is_message)) messages.insert(line);
  }
  for (const CheckMark& mark : failed_marks(process.output)) {
    const auto is_known_at = [&](const std::string& site) {
      return is_known_({"", "exit 1", site}) || is_known_({"", exit_cause(status, "").cause, site});
    };
    if (is_known_at(mark.name) || is_known_at(request_name(process.program)))
      messages.insert(mark.line);
  }
  if (messages.empty() && !is_known(process.output, true)) return false;
  has_known_message_ = true;
  const std::optional<FailedProgram> failed = failed_program(process, status);
  if (failed && final_traceback(process.output).frames.empty())
    hidden_.add(checks_hidden_by_messages(*failed, messages, read_file_, list_folder_));
  return true;
}

void TestSteps::note_known_step(const ChildExit& child, const Process& process) {
  if (!note_known_messages(process, child.status) || is_make(child.parent_name) ||
      !process.redirected_output.empty())
    return;
  const Process& parent = processes_[child.parent];
  const ScriptSource source(parent.program, parent.paths_read, read_file_);
  if (!source.ends_at(child.program) && !source.count_records_of(child.program).has_other_effect)
    known_steps_.insert(child.program.arguments);
}

// An entry for a target covers one test of its recipe. Without a site it does not say which, so
// each of several has a key of its own. Other lines may fail because make has gone on.
void TestSteps::note_failed_line(const Recipe& recipe, const ChildExit& child, Target& target) {
  const std::string cause = exit_cause(child.status, "").cause + " of " + recipe.line.name;
  if (!target.known_line) target.known_line = RecipeLine{recipe.line.name};
  if (!recipe.line.is_test || !is_known_({"", recipe.target.cause, ""}) ||
      std::ranges::contains(target.failed_lines, cause, &ExitCause::cause))
    return;
  target.failed_lines.push_back({cause, "", "", true});
  if (target.failed_lines.size() > 1) masked_causes_.append_range(target.failed_lines);
}

// A fork that has failed to start a program has the arguments of its parent, but no output.
void TestSteps::note_fail_fast(const sim::process::ExecutedProgram& program,
                               const Process& process) {
  if (process.output.empty() && process.redirected_output.empty() && process.reports.empty() &&
      !process.has_children)
    return;
  stops_at_failure_ |= !process.run.keeps_going && !process.has_begun_benchmarks &&
                       is_fail_fast(program, process.paths_read, read_file_);
}

// Handles the exit of a runner that has masked its result itself.
std::optional<int> TestSteps::end_masked_run(const ChildExit& child, const Process& process) {
  TestOutput own = read_(process.output + process.redirected_output, process.reports);
  own.add_omitted(process.run);
  note_fail_fast(child.program, process);
  add_masked_run(own, process, ExitStatus{1});
  if (child.status.is_success()) return std::nullopt;
  if (failed_step_ && failed_step_->exit.parent == child.id) return std::nullopt;
  std::size_t failed_checks = 0;
  for (const std::string& line : split_at(process.run.epilogue, '\n'))
    failed_checks += is_failed_check(line) ? result_lines_.erase(line) : 0;
  if (failed_checks > 0 || child.status.signal != 0 || process.run.has_crashed ||
      process.run.has_unnamed_error || !own.explains_exit(child.status.code)) {
    failed_step_ = {child, process.run.epilogue};
    return std::nullopt;
  }
  has_unexplained_exit_ = true;
  return 0;
}

std::vector<MaskedResult> TestSteps::compiled_results() {
  std::vector<MaskedResult> results;
  for (const CompiledResult& each : compiled_result_specs()) results.push_back(each.result);
  return results;
}

// Go prints the outcome of a subtest only at the end of its test, so this returns true if a known
// test or subtest has begun and has no outcome yet. Without verbose output, any may be known.
bool TestSteps::has_known_go_test(const Process& process) const {
  static const LogPattern start("=== RUN +([^ ]+)$"), outcome("--- [A-Z]+: ([^ ]+)");
  const std::string text = process.output + process.redirected_output;
  if (!text.contains("=== RUN ")) return is_listed_("");
  std::set<std::string> pending;
  for (const std::string& line : visible_lines(text)) {
    if (const auto name = start.match(line)) pending.insert(*name);
    if (const auto name = outcome.match(line)) pending.erase(*name);
  }
  return std::ranges::any_of(pending, is_listed_);
}

bool TestSteps::masks_result(std::size_t index, const std::string& receiver,
                             const std::string& caller, int id) {
  using enum CompiledResult::Scope;
  Process& process = processes_[id];
  const CompiledResult::Scope scope = compiled_result_specs()[index].scope;
  const std::string text = process.output + process.redirected_output;
  if (scope == after_run && process.epilogue) return true;
  // GoogleTest checks for a failure after SetUp(), after which TearDown() may be unable to run.
  if (receiver == "testing::Test::Run()") process.failed_set_up = text.rfind("[ RUN ");
  if (scope == google_test && process.failed_set_up == text.rfind("[ RUN ")) return false;
  if (scope == after_run || scope == google_test)
    return is_tear_down(receiver, caller) && are_known(read_(text, {}));
  if (scope == go_test) {
    return process.masked_receivers.contains(receiver) ||
           (is_tear_down(receiver, caller) && has_known_go_test(process));
  }
  if (scope == subtest) {
    if (receiver.starts_with("testing.") || !has_known_go_test(process)) return false;
    process.masked_receivers.insert(receiver);
    return true;
  }
  static const LogPattern benchmarks("^--?test\\.(bench|fuzz)(=|$)");
  if (scope == before_benchmarks && !has_match(process.program.arguments, benchmarks)) return false;
  const TestOutput own = read_(text, process.reports);
  process.epilogue.reset();
  if (own.explains_exit(1) && are_known(own)) process.epilogue.emplace();
  process.has_begun_benchmarks |= scope == before_benchmarks && process.epilogue;
  return process.epilogue.has_value();
}

ExitStatus TestSteps::unmasked_status(int id, ExitStatus status) {
  const auto entry = processes_.find(id);
  if (entry == processes_.end() || !entry->second.epilogue) return status;
  has_masked_result_ |= status.is_success();
  if (status.is_success()) return ExitStatus{1};
  const std::string& epilogue = *entry->second.epilogue;
  if (epilogue.empty() && status.signal == 0) {
    has_unexplained_exit_ = true;
  } else {
    entry->second.final_causes = script_failures(status, epilogue, false);
  }
  return status;
}

// `go test` and `cargo test` give the known tests of one program and the failure of another, which
// names no test, the same exit code.
void TestSteps::pass_on_final_causes(const ChildExit& child, Process& process) {
  if (child.status.is_success()) return;
  const std::vector<std::string>& arguments = child.program.arguments;
  const bool is_test_program =
      (child.parent_name == "go" && builtin_runner(child.program) != nullptr) ||
      (child.parent_name == "cargo" && !arguments.empty() &&
       arguments.front().find("/deps/") != std::string::npos);
  const std::string text = process.output + process.redirected_output;
  if (is_test_program && read_(text, {}).failed.empty())
    process.final_causes = script_failures(child.status, text, false);
  note_checks_beside_tap(process, child.status);
  std::ranges::copy(process.final_causes,
                    std::back_inserter(processes_[child.parent].final_causes));
}

}  // namespace ordeal::tools
