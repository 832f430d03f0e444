// Implements the part of TestSteps for the runners whose results are masked before they exit,
// and for the failures that no test of a compiled runner explains.

#include <algorithm>

#include "tools/backends/servers/fail_fast.hpp"
#include "tools/backends/servers/runner_specs.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_steps.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using sim::process::ChildExit;
using sim::process::ExitStatus;
using sim::process::MaskedResult;

void TestSteps::on_main_exit(int id, ExitStatus status, RunnerState run) {
  if (!run.is_masked) return;
  processes_[id].run = std::move(run);
  end_masked_run({.id = id, .status = status, .program = command_}, processes_[id]);
}

// Handles the exit of a runner that has masked its result itself.
std::optional<int> TestSteps::end_masked_run(const ChildExit& child, const Process& process) {
  TestOutput own = read_(process.output + process.redirected_output, process.reports);
  own.add_omitted(process.run);
  stops_at_failure_ |= is_fail_fast(child.program, process.paths_read, read_file_);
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

// If TestMain returns, the generated main() of Go exits with a copy of the result.
std::vector<MaskedResult> TestSteps::compiled_results() {
  return {{"testing.(*M).Run"},
          {"main.main", "os.Exit"},
          {"_ZN7testing8UnitTest3RunEv"},
          {"_ZN5Catch7Session3runEv"},
          {"_ZN7doctest7Context3runEv"}};
}

bool TestSteps::masks_result(const MaskedResult& result, int id) {
  Process& process = processes_[id];
  if (!result.callee.empty()) return process.epilogue.has_value();
  const TestOutput own = read_(process.output + process.redirected_output, process.reports);
  process.epilogue.reset();
  if (own.explains_exit(1) && are_known(own)) process.epilogue.emplace();
  return process.epilogue.has_value();
}

ExitStatus TestSteps::unmasked_status(int id, ExitStatus status) {
  const auto entry = processes_.find(id);
  if (entry == processes_.end() || !entry->second.epilogue) return status;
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
  std::ranges::copy(process.final_causes,
                    std::back_inserter(processes_[child.parent].final_causes));
}

}  // namespace ordeal::tools
