#include "tools/backends/servers/test_steps.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/fail_fast.hpp"
#include "tools/backends/servers/result_search.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using sim::process::ChildExit;
using sim::process::ExitStatus;

namespace {

// `node --test` does not report the death of a file's process after one of its tests has failed.
// That process sends `events` to its parent, the last of which is a summary.
bool is_lost_worker(const ChildExit& child, const std::string& events) {
  const auto has = [&](const char* text) { return events.contains(text); };
  return child.program.name == "node" && child.parent_name == "node" && has("test:fail") &&
         (!has("duration_ms ") || child.status.code > 1 || child.status.signal != 0);
}

}  // namespace

TestSteps::TestSteps(Reader read, FileReader read_file,
                     std::function<bool(const protocols::ViolationKey&)> is_known,
                     std::function<bool(const std::string&)> is_listed, FolderLister list_folder)
    : read_(std::move(read)),
      read_file_(std::move(read_file)),
      list_folder_(std::move(list_folder)),
      is_known_(std::move(is_known)),
      is_listed_(std::move(is_listed)) {}

void TestSteps::on_program_start(const sim::process::ExecutedProgram& program, int process, int) {
  if (first_process_ == 0) first_process_ = process;
  if (process == first_process_) command_ = program;
  processes_[process].program = program;
}

void TestSteps::on_output(std::string_view bytes, int process) {
  append_output(processes_[process].output, bytes);
  if (auto& epilogue = processes_[process].epilogue) append_output(*epilogue, bytes);
  last_writer_ = process;
  youngest_writer_ = std::max(youngest_writer_, process);
  failed_step_.reset();
  if (!add_output(bytes)) return;
  ++failed_check_count_;
  has_failed_after_check_ = false;
}

void TestSteps::on_error_output(std::string_view bytes, int process) {
  append_output(processes_[process].error_output, bytes);
}

void TestSteps::on_redirected_output(std::string_view bytes, int process) {
  append_output(processes_[process].redirected_output, bytes);
  if (auto& epilogue = processes_[process].epilogue) append_output(*epilogue, bytes);
  add_output(bytes);
}

// Returns true if `bytes` has a `FAIL:` line.
bool TestSteps::add_output(std::string_view bytes) {
  append_output(recipe_output_, bytes);
  if (!bytes.contains("FAIL")) return false;
  std::vector<std::string> lines = split_at(bytes, '\n');
  std::erase_if(lines, std::not_fn(is_failed_check));
  failed_checks_.insert(lines.begin(), lines.end());
  return !lines.empty();
}

void TestSteps::on_piped_input(std::string_view bytes, int process) {
  append_output(processes_[process].piped_input, bytes);
}

void TestSteps::on_file_created(const std::string& path, int process) {
  created_files_.insert(path);
  if (is_report_name(path)) processes_[process].reports.insert(path);
}

void TestSteps::on_file_read(const std::string& path, int process) {
  processes_[process].paths_read.insert(path);
}

bool TestSteps::are_known(const TestOutput& output) const {
  return !output.failed.empty() && std::ranges::all_of(output.failed, is_known_, key_of_test);
}

bool TestSteps::are_known(const std::vector<ExitCause>& causes) const {
  return std::ranges::all_of(causes, [this](auto& exit) {
    return is_known_({"", exit.cause, exit.site});
  });
}

// Returns true if `text` reports only known failures, or is an excerpt of such a report.
bool TestSteps::is_result(const std::string& text) const {
  std::vector<std::string> lines = split_at(text, '\n');
  std::erase(lines, "");
  const auto is_quoted = [this](const std::string& line) { return result_lines_.contains(line); };
  return !lines.empty() && (std::ranges::all_of(lines, is_quoted) || are_known(read_(text, {})));
}

// Returns the results with known tests that `process` has read from pipes and from the files that
// the command has created. Returns an empty string if a process other than a script has also read
// such a file with other contents.
std::string TestSteps::results_read_by(const Process& process) const {
  std::string results = is_result(process.piped_input) ? process.piped_input : "";
  for (const std::string& path : process.paths_read) {
    if (!created_files_.contains(path) || path.ends_with(".pyc")) continue;
    const std::string text = read_file_(path).value_or("");
    if (is_result(text)) {
      results += '\n' + text;
    } else if (const TestOutput other = read_(text, {});
               !process.is_script && (other.cases.empty() || !other.failed.empty())) {
      return "";
    }
  }
  return results;
}

std::vector<ReportedTest> TestSteps::failures_of(int id) const {
  if (!processes_.contains(id)) return {};
  const Process& process = processes_.at(id);
  const auto has_failure = [this](const std::string& text) {
    return !read_(text, {}).failed.empty();
  };
  const auto is_input = [&](const std::string& path) {
    return created_files_.contains(path) && has_failure(read_file_(path).value_or(""));
  };
  if (has_failure(process.piped_input) || std::ranges::any_of(process.paths_read, is_input))
    return {};
  return read_(process.output + process.redirected_output, process.reports).failed;
}

void TestSteps::add_results(const std::string& text) {
  if (text.empty()) return;
  for (std::string& line : split_at(text, '\n')) result_lines_.insert(std::move(line));
}

std::optional<int> TestSteps::on_exit(const ChildExit& child, const std::optional<Recipe>& recipe,
                                      RunnerState run) {
  Process process = std::move(processes_[child.id]);
  process.run = std::move(run);
  processes_.erase(child.id);
  processes_[child.parent].has_children = true;
  processes_[child.parent].is_script = runs_scripts(child.parent_name);
  if (is_lost_worker(child, process.redirected_output)) lost_worker_ = child.status;
  if (child.status.is_success()) known_steps_.erase(child.program.arguments);
  pass_on_final_causes(child, process);
  const std::optional<int> code = mask_step(child, process);
  if (!recipe) return code;
  const std::string output = std::exchange(recipe_output_, {});
  const bool has_failed = !code && !child.status.is_success();
  Target& target = targets_[recipe->target.cause];
  target.has_failed |= has_failed;
  target.has_failed_prerequisite |= std::ranges::any_of(recipe->prerequisites, [this](auto& each) {
    return has_target_failed(each) || has_failed_prerequisite(each);
  });
  if (!has_failed) return code;
  Recipe failed = *recipe;
  if (!failed.line.is_test && target.known_line) failed.line = *target.known_line;
  const std::optional<int> masked_code = mask_recipe(failed, output);
  if (masked_code) note_failed_line(failed, child, target);
  return masked_code;
}

std::optional<int> TestSteps::mask_step(const ChildExit& child, const Process& process) {
  if (process.run.is_masked) return end_masked_run(child, process);
  if (const std::optional<int> code = mask_result_check(child, process)) return code;
  if (child.status.is_success()) return std::nullopt;
  has_script_read_results_ |= process.is_script && !results_read_by(process).empty();
  note_fail_fast(child.program, process);
  has_make_failed_ |= is_make(child.program.name);
  has_make_stopped_ |=
      tools::has_make_stopped(child.program, process.output + process.redirected_output);
  if (const std::optional<int> code = mask_script(child, process)) return code;
  const std::optional<int> code = mask_runner(child, process);
  if (code) processes_[child.parent].silent_failures.erase(step_name(child.program));
  return code;
}

std::optional<int> TestSteps::mask_script(const ChildExit& child, const Process& process) {
  std::vector<std::string> lines = split_at(process.output, '\n');
  std::erase(lines, "");
  if (std::ranges::none_of(lines, is_failed_check)) {
    processes_[child.parent].silent_failures[step_name(child.program)] = {child.program,
                                                                          failed_check_count_};
    has_failed_after_check_ |= failed_check_count_ != 0 && !lines.empty() &&
                               !process.has_children && child.id == last_writer_;
    note_known_step(child, process);
    return std::nullopt;
  }
  note_unmarked_failure(process, child.status);
  const std::vector<ExitCause> causes = script_failures(child.status, process.output, true);
  if (child.status.signal != 0 || child.id != last_writer_ || has_unmarked_failure() ||
      !read_(process.output, process.reports).cases.empty() || !are_known(causes))
    return std::nullopt;
  std::ranges::copy(printed_failures(process.output), std::back_inserter(masked_causes_));
  std::ranges::copy_if(lines, std::inserter(masked_lines_, masked_lines_.end()), is_failed_check);
  return 0;
}

// As in script_failures(), a target counts only if no check, test or other target explains its
// failure, and an uncaught exception or a crash is a failure of its own.
std::optional<int> TestSteps::mask_recipe(const Recipe& recipe, const std::string& output) {
  constexpr ExitStatus kStatusOfMake{2};
  std::vector<ExitCause> causes = {recipe.target};
  causes.front().site = recipe.line.name;
  if (ExitCause exit = exit_cause(kStatusOfMake, output); !exit.site.empty())
    causes.push_back(std::move(exit));
  FailedSteps steps = recipe.steps;
  if (!masked_tests_.empty())  // The other steps may be their runners.
    std::erase_if(steps, [](const auto& each) { return each.second.status.signal == 0; });
  if (!are_known({recipe.target}))
    prefer_sites(
        recipe.target, [this](const ExitCause& each) { return are_known({each}); }, steps);
  add_steps(causes, steps);
  const auto is_masked = [this](const std::string& check) {  // It may be only a part of a line.
    const auto has_check = [&](const std::string& line) { return line.ends_with(check); };
    return std::ranges::any_of(masked_lines_, has_check) || result_lines_.contains(check);
  };
  if (!std::ranges::all_of(failed_checks_, is_masked) || has_make_failed_ ||
      !unmasked_tests_.empty() || !are_known(causes))
    return std::nullopt;
  masked_causes_.insert(masked_causes_.end(), causes.begin(), causes.end());
  for (std::string& line : split_at(output, '\n')) {
    if (printed_failures(line).empty()) masked_lines_.insert(std::move(line));
  }
  return 0;
}

std::string TestSteps::without_masked_lines(std::string_view output) const {
  std::multiset<std::string> masked = masked_lines_;
  std::string rest;
  for (const std::string& line : split_at(output, '\n')) {
    if (masked.extract(line).empty() && !result_lines_.contains(line)) rest += line + '\n';
  }
  return rest;
}

// Handles a `grep` for the outcome, a formatter in a runner's pipeline, and a checker of its
// report.
std::optional<int> TestSteps::mask_result_check(const ChildExit& child, const Process& process) {
  const bool is_grep = child.program.name == "grep";
  if ((!masked_status_ && !is_grep) || child.status.signal != 0 || child.status.code > 1 ||
      process.has_children || !process.reports.empty())
    return std::nullopt;
  const std::string results = results_read_by(process);
  if (results.empty()) return std::nullopt;
  const std::string output = process.output + process.redirected_output;
  // A quotation of a known failure may lack its site.
  const auto is_covered = [this](const ReportedTest& test) {
    return is_known_(key_of_test(test)) || (test.site.empty() && has_test(masked_tests_, test));
  };
  if (!std::ranges::all_of(read_(output, {}).failed, is_covered)) return std::nullopt;
  const std::optional<int> code = is_grep ? mask_grep(child, results) : std::nullopt;
  add_results(process.redirected_output);
  // A `grep` that prints may be only a filter, so the exit code 1 may itself fail the script.
  has_script_read_results_ |= code == 1 && !output.empty();
  if (is_grep || child.status.is_success()) return code;
  has_unexplained_check_ |= std::ranges::none_of(split_at(output, '\n'), [this](const auto& line) {
    return is_about_failures(line, masked_tests_);
  });
  return 0;
}

std::optional<int> TestSteps::mask_grep(const ChildExit& grep, const std::string& results) {
  const std::vector<std::string>& arguments = grep.program.arguments;
  // The runner may still be running, or may have exited with 0.
  const std::vector<ReportedTest> tests =
      masked_status_ ? masked_tests_ : read_(results, {}).failed;
  const bool has_matched = grep.status.is_success();
  const std::vector<std::string> lines = split_at(results, '\n');
  // The lines of a runner that has not been masked are not recorded.
  const auto is_recorded_failure = [&](const std::string& line) {
    return result_lines_.contains(line) && is_about_failures(line, tests);
  };
  const bool is_recorded = masked_status_ && std::ranges::any_of(lines, is_recorded_failure);
  const auto is_from_runner = [&](const std::string& line) {
    return !is_recorded || result_lines_.contains(line);
  };
  const auto is_due = [&](const std::string& line) {
    return is_from_runner(line) && is_about_failures(line, tests);
  };
  if (has_matched ? !finds_only_known_failures(arguments, lines, is_due)
                  : !searches_for_success(arguments))
    return std::nullopt;
  has_unexplained_check_ |=
      !has_matched && std::ranges::any_of(lines, [&](const std::string& line) {
        return !is_from_runner(line) && is_about_failures(line, {});
      });
  masked_tests_ = tests;
  if (!masked_status_) masked_status_ = ExitStatus{1};
  return has_matched ? 1 : 0;
}

std::optional<int> TestSteps::mask_runner(const ChildExit& child, const Process& process) {
  // Cargo stops at the first test program that fails, and does not read its output.
  const bool is_step = runs_steps(child.parent_name) || child.parent_name == "cargo";
  const std::string text = process.output + (is_step ? process.redirected_output : "");
  // The status of a pipeline may be that of another of its processes.
  sim::Duration& last_failure = processes_[child.parent].last_failure_of_child;
  const bool is_in_failed_pipeline = std::exchange(last_failure, child.ended) > child.started &&
                                     !process.piped_input.empty() && !process.has_children;
  if (text.empty() && process.reports.empty() && !process.run.has_failed()) return std::nullopt;
  TestOutput own = read_(text, process.reports);
  own.add_omitted(process.run);
  // A wrapper such as make or npm reports the runner's failure last, but is older than the runner.
  if (own.cases.empty() && child.id == youngest_writer_ && child.id == last_writer_ &&
      !is_shell_utility(child.program.name) && !is_in_failed_pipeline)
    failed_step_ = {child, text};
  const bool quotes_results = masked_status_ && process.is_script && is_result(process.piped_input);
  if (child.status.signal != 0 || is_in_failed_pipeline || quotes_results ||
      !process.final_causes.empty() || !own.explains_exit(child.status.code) || !are_known(own)) {
    unmasked_tests_.insert(unmasked_tests_.end(), own.failed.begin(), own.failed.end());
    return std::nullopt;
  }
  last_failure = {};
  add_masked_run(own, process, child.status);
  return 0;
}

// `own` is the output of the runner in `process`, which would have exited with `status`.
void TestSteps::add_masked_run(const TestOutput& own, const Process& process, ExitStatus status) {
  stops_at_failure_ |= own.has_failed_fast;
  masked_status_ = status;
  masked_tests_.insert(masked_tests_.end(), own.failed.begin(), own.failed.end());
  add_results(own.text);
  for (const std::string& path : process.reports) add_results(read_file_(path).value_or(""));
}

void TestSteps::complete(TestOutput& output) const {
  output.has_failed_fast |= stops_at_failure_;
  std::vector<ReportedTest> may_lack_site = unmasked_tests_;
  std::ranges::copy_if(masked_tests_, std::back_inserter(may_lack_site),
                       [](const ReportedTest& test) { return test.site.empty(); });
  for (const ReportedTest& test : masked_tests_) {
    for (ReportedTest& quoted : output.failed) {
      if (quoted.site.empty() && has_test({quoted}, test) && !has_test(may_lack_site, test))
        quoted.site = test.site;
    }
    // If the runner has given a site for the test, a failure without one is a further exception.
    const bool has_site = std::ranges::any_of(masked_tests_, [&](const ReportedTest& each) {
      return has_test({each}, test) && !each.site.empty();
    });
    const auto is_same = [&](const ReportedTest& each) {
      return has_test({each}, test) && (each.site == test.site || (test.site.empty() && !has_site));
    };
    if (std::ranges::any_of(output.failed, is_same)) continue;
    output.failed.push_back(test);
    output.cases.push_back(test);
  }
}

bool TestSteps::has_make_stopped() const {
  return has_make_stopped_ || std::ranges::any_of(processes_, [this](const auto& each) {
           return tools::has_make_stopped(command_, each.second.output);
         });
}

bool TestSteps::is_undecided(ExitStatus status) const {
  const auto has_read = [this](const auto& each) {
    return each.second.is_script && !results_read_by(each.second).empty();
  };
  if (has_unexplained_exit_) return true;
  if (status.is_success()) return has_unexplained_check_;
  return masked_status_ && (has_script_read_results_ || std::ranges::any_of(processes_, has_read));
}

std::vector<ExitCause> TestSteps::other_failures(ExitStatus status,
                                                 const TestOutput& output) const {
  if (!are_known(output)) return {};
  const auto is_file = [](const ReportedTest& test) { return test.name.ends_with("js"); };
  if (lost_worker_ && std::ranges::none_of(output.failed, is_file))
    return {{exit_cause(*lost_worker_, "").cause + " of a test process", ""}};
  if (status.is_success()) return {};
  for (const auto& [id, process] : processes_) {
    if (!process.final_causes.empty()) return process.final_causes;
  }
  const auto is_masked = [this](const ReportedTest& test) { return has_test(masked_tests_, test); };
  const bool is_decided = std::ranges::all_of(output.failed, is_masked) && !is_undecided(status);
  // A failed check or target has the key that it has without the known tests.
  if (is_decided && std::ranges::any_of(output.script_causes, &ExitCause::is_step))
    return output.script_causes;
  // If a test is only in a JUnit report, which gives it `details`, the step may be its runner.
  const auto is_printed = [](const ReportedTest& test) { return test.details.empty(); };
  if ((masked_status_ || std::ranges::all_of(output.failed, is_printed)) && failed_step_ &&
      failed_step_->exit.status.code == status.code)
    return {exit_cause(status, failed_step_->output)};
  if (is_decided) return {exit_cause(status, "")};
  return {};
}

}  // namespace ordeal::tools
