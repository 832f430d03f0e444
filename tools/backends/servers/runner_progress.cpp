#include "tools/backends/servers/runner_progress.hpp"

#include <algorithm>
#include <filesystem>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"

namespace ordeal::tools {

namespace {

// Runners give these variables to their tests.
bool is_started_by_test(const sim::process::ExecutedProgram& program) {
  static const LogPattern variable("^(PYTEST_CURRENT_TEST|TEST2_ACTIVE|(JEST|VITEST)_WORKER_ID)=");
  return std::ranges::any_of(program.environment,
                             [](const std::string& each) { return !!variable.match(each); });
}

bool is_node_test_file(const sim::process::ExecutedProgram& program) {
  static const LogPattern variable("^NODE_TEST_CONTEXT=");
  return has_match(program.environment, variable);
}

// `node --test` reports the early end of a file only by its status, and only if no test has failed.
bool is_misreported_by_node(const sim::process::ChildExit& child, const RunnerState& state) {
  return (child.status.is_success() || !state.failed.empty()) && is_node_test_file(child.program);
}

// Buffered output of tests may precede a mark.
bool is_dot(std::string_view bytes) {
  const std::string mark = without_colors(std::string(bytes.substr(bytes.rfind('\n') + 1)));
  return mark == "." || mark == "*";
}

void add(UnsummarizedFailures& sum, const UnsummarizedFailures& more) {
  sum.tests.insert(sum.tests.end(), more.tests.begin(), more.tests.end());
  sum.tap.insert(sum.tap.end(), more.tap.begin(), more.tap.end());
  sum.has_unnamed |= more.has_unnamed;
  sum.has_died |= more.has_died;
  sum.may_withhold_failure |= more.may_withhold_failure;
}

}  // namespace

void RunnerProgress::identify(int process, const RunnerSpec& spec) {
  Process& runner = running_[process];
  if (runner.specs.empty()) runner.folder = find_process_(process).folder;
  if (!std::ranges::contains(runner.specs, &spec)) runner.specs.push_back(&spec);
}

void RunnerProgress::on_program_start(const sim::process::ExecutedProgram& program, int process,
                                      int parent) {
  const auto is_sibling = [&](const auto& each) {
    return each.first != process && each.second.parent == parent;
  };
  static const LogPattern launcher("^((ba|da)?sh|g?make|timeout)$"),
      output_sync("^MAKEFLAGS=.*( -O|--output-sync)");
  bool is_observed = parent == 0;
  if (const auto entry = running_.find(parent); entry != running_.end()) {
    entry->second.has_children = true;
    entry->second.has_concurrent_children |= std::ranges::any_of(running_, is_sibling);
    is_observed = entry->second.is_observed && launcher.match(entry->second.program.name) &&
                  !has_match(program.environment, output_sync);
  }
  final_failures_.clear();
  // A test that replaces the program of its runner leaves the run without an end.
  if (RunnerState& state = running_[process].state; !state.is_running && !state.is_masked)
    state = {};
  running_[process].is_observed = is_observed;
  running_[process].program = program;
  running_[process].parent = parent;
  if (const RunnerSpec* spec = builtin_runner(program)) identify(process, *spec);
}

void RunnerProgress::on_file_read(const std::string& path, int process) {
  for (const std::string_view library : runner_libraries()) {
    if (!path.contains(library) || !running_[process].libraries.insert(library).second) continue;
    libraries_.insert(library);
    for (const RunnerSpec* spec : runner_specs()) {
      if (std::ranges::contains(spec->libraries, library)) identify(process, *spec);
    }
  }
}

void RunnerProgress::on_file_created(const std::string& path, int process) {
  if (!path.starts_with("/dev/null")) running_[process].created_files.insert(path);
  if (is_report_name(path)) running_[process].reports.insert(path);
}

void RunnerProgress::on_output(int number, std::string_view bytes, int process) {
  const auto entry = running_.find(process);
  if (entry == running_.end() || !entry->second.is_runner()) return;
  Process& runner = entry->second;
  runner.has_redirected_output |= number == kRedirected;
  if (runner.state.is_masked) append_output(runner.state.epilogue, bytes);
  if (runner.specs.empty()) return;
  Stream& stream = runner.streams[number];
  runner.has_written_empty_line |= bytes == "\n";
  runner.has_written_dot = runner.has_written_dot || is_dot(bytes);
  // Without buffering, print("F") and print(name, "F") write each argument separately.
  stream.marks -= stream.may_be_printing && (bytes == "\n" || bytes == " ");
  const bool is_mark = runner.is_mark(bytes) && !is_explained_by_tap(bytes, stream.text);
  append_output(stream.text, bytes);
  stream.outcomes.on_write(bytes);
  const std::string_view text = stream.text;
  stream.marks += is_mark;
  const bool is_alone =
      stream.has_written_space || text.size() < 2 || text[text.size() - 2] == '\n';
  stream.may_be_printing =
      is_mark && (bytes.size() == 1 ? is_alone : bytes.ends_with('F') || bytes.ends_with('E'));
  stream.has_written_space = bytes == " ";

  if (!bytes.contains('\n')) return;
  const std::size_t begin = text.substr(0, text.size() - bytes.size()).rfind('\n') + 1;
  if (runner.has_summary_in(text.substr(begin, text.rfind('\n') - begin)) ||
      (begin + bytes.size() < text.size() && runner.has_summary_in(bytes)))
    end_summary(runner, bytes);
}

// The workers of a runner are within its tests too. CTest reports the results of its children.
bool RunnerProgress::is_within_test(int process) const {
  const auto own = running_.find(process);
  if (own != running_.end() && is_started_by_test(own->second.program)) return true;
  for (int id = find_process_(process).parent; id != 0;) {
    const sim::process::RunningProcess ancestor = find_process_(id);
    const auto entry = running_.find(id);
    if (ancestor.name == "ctest") return true;
    if (entry != running_.end() && entry->second.is_running_test()) return true;
    id = ancestor.parent;
  }
  return false;
}

bool RunnerProgress::on_event(RunnerEvent event, int process) {
  has_events_ |= !event.is_query();
  Process& runner = running_[process];
  if (event.is_query() && event.origin == "worker") return !is_within_test(runner.parent);
  if (!runner.is_within_test) runner.is_within_test = is_within_test(process);
  if (*runner.is_within_test) return false;
  if (runner.folder.empty()) runner.folder = find_process_(process).folder;
  runner.state.add(event);
  has_failed_fast_ |= runner.state.has_failed_fast;
  if (event.kind == RunnerEvent::Kind::site || event.kind == RunnerEvent::Kind::hook_stack)
    site_events_.push_back(event);
  if (!event.is_about_test()) return true;
  if (!event.file.empty())
    event.file = (std::filesystem::path(runner.folder) / event.file).lexically_normal();
  test_events_.push_back(std::move(event));
  return true;
}

std::vector<ReportedTest> RunnerProgress::maskable_failures(int process) const {
  if (!running_.contains(process)) return {};
  const RunnerState& state = running_.at(process).state;
  if (state.has_unnamed_error || state.has_failed_fast) return {};
  return state.failed;
}

bool RunnerProgress::is_dry_run(const Process& runner) const {
  return runner.state.has_begun ? runner.state.is_dry : holds(&RunnerSpec::is_dry_run, runner);
}

// The launcher and the workers of a dry run are runners too, but lack its options.
void RunnerProgress::count_run(const Process& runner, bool is_at_summary) {
  if (!runner.is_runner() || runner.has_summary || is_started_by_test(runner.program)) return;
  const auto parent = running_.find(runner.parent);
  const bool has_parent = parent != running_.end();
  if (is_dry_run(runner)) {
    has_dry_run_ = true;
    for (auto each = parent; each != running_.end() && !each->second.has_dry_descendant;
         each = running_.find(each->second.parent))
      each->second.has_dry_descendant = true;
  } else if ((is_at_summary || !runner.has_dry_descendant) &&
             !(has_parent && is_dry_run(parent->second))) {
    has_real_run_ = true;
  }
}

// A child of a buffering parent that hangs holds back the output of the later ones.
void RunnerProgress::end_summary(Process& runner, std::string_view last_write) {
  const auto parent = running_.find(runner.parent);
  const auto is_buffered_failure = [&](const RunnerSpec* spec) {
    return !spec->final_failure.empty() && spec->buffering_parent == parent->second.program.name &&
           last_write.ends_with(std::string(spec->final_failure) + '\n');
  };
  if (parent != running_.end() && std::ranges::any_of(runner.specs, is_buffered_failure))
    add(parent->second.buffered, {runner.failures().tests});
  count_run(runner, true);
  const RunnerSpec* own = runner_of_command(runner.program);
  has_due_events_ |= own != nullptr && (!own->command.empty() || own == &node_spec());
  runner.has_summary = true;
  runner.streams.clear();
  for (const Invocation& each : std::exchange(runner.nested, {})) ended_.erase(each);
}

void RunnerProgress::on_child_exit(const sim::process::ChildExit& child) {
  failed_step_ = {};
  const auto entry = running_.extract(child.id);
  if (!entry) return;
  Process& runner = entry.mapped();
  const Invocation invocation{child.program.arguments, child.program.environment, runner.folder};
  if (child.status.signal != 0 && !runner.buffered.tests.empty())
    add(ended_[invocation], runner.buffered);
  if (!runner.is_runner()) return;
  // CTest interprets the output of its children itself, and so does a test.
  if (child.parent_name == "ctest" || is_started_by_test(child.program))
    runner.streams.erase(kRedirected);
  // The quietest format of pytest ends with its progress.
  const auto is_complete = [](const auto& each) { return each.second.text.ends_with("[100%]\n"); };
  if (runner.writes_tap() && !runner.has_summary) add_test_file(runner, invocation);
  count_run(runner);
  const bool has_died = has_ended_early(runner, child.status);
  const bool is_step = runs_steps(child.parent_name) || !runner.has_redirected_output;
  const bool is_masked = runner.state.is_masked;
  // `node --test` counts the failed tests of its files itself.
  if (child.status.is_success() ? is_masked && !is_node_test_file(child.program)
                                : is_masked || (is_step && !has_died))
    failed_step_ = runner.state;
  if (child.status.is_success() && runs_steps(child.parent_name)) note_ignored_failures(runner);
  std::ranges::copy(failed_step_.failed, std::back_inserter(final_failures_));
  const bool has_passed = is_masked || (runner.state.has_begun && !runner.state.has_failed());
  if ((has_passed || runner.has_summary || runner.writes_tap()) && child.status.is_success() &&
      !has_died) {
    ended_.erase(invocation);
  } else if (child.status.code != 1 || std::ranges::none_of(runner.streams, is_complete)) {
    add(ended_[invocation], runner.failures());
    ended_[invocation].has_died |= has_died;
    ended_[invocation].may_withhold_failure |=
        !child.status.is_success() && withholds_results(runner);
    if (has_died && is_misreported_by_node(child, runner.state)) return;
    // A parent that has shown no progress may be a script that only imports a runner.
    const auto parent = running_.find(child.parent);
    if (parent != running_.end() &&
        (!parent->second.streams.empty() || runner_of_command(parent->second.program) != nullptr) &&
        runner.streams.size() == runner.streams.count(kRedirected))
      parent->second.nested.push_back(invocation);
  }
}

// A script that keeps the results in memory may expect the failures.
void RunnerProgress::note_ignored_failures(const Process& runner) {
  if (runner.state.is_masked) return;
  for (const ReportedTest& test : runner.state.failed) {
    const auto names_test = [&](const std::string& path) {
      return !path.contains("cache") && read_file_(path).value_or("").contains(test.name);
    };
    if ((runner.has_redirected_output && runner.has_summary) ||
        std::ranges::any_of(runner.created_files, names_test))
      ignored_failures_.push_back(test);
  }
}

void RunnerProgress::on_main_exit(sim::process::ExitStatus status) {
  for (auto& [id, process] : running_) {
    if (process.parent == 0 && status.signal == 0) process.buffered = {};
    if (process.parent != 0 || !process.is_observed) continue;  // A fork has no known parent.
    count_run(process);
    has_first_ended_early_ = has_ended_early(process, status);
    if (status.is_success()) note_ignored_failures(process);
    const bool has_failed = !status.is_success() && !has_first_ended_early_;
    if (!process.state.is_masked && !(has_failed && process.state.has_failed())) continue;
    final_failures_.clear();
    failed_command_ = process.state;
  }
}

// A wrapper may stand between prove and the file, so the parent does not identify prove.
void RunnerProgress::add_test_file(const Process& file, const Invocation& invocation) {
  for (auto& [id, runner] : running_) {
    if (runner.writes_tap()) runner.nested.push_back(invocation);
  }
  if (const auto stream = file.streams.find(kRedirected); stream != file.streams.end()) {
    std::ranges::copy(read_prove_file(std::get<0>(invocation), stream->second.text),
                      std::back_inserter(prove_results_));
  }
}

UnsummarizedFailures RunnerProgress::failures() const {
  UnsummarizedFailures sum{.tests = {}, .has_died = has_first_ended_early_};
  for (const auto& [invocation, failures] : ended_) add(sum, failures);
  for (const auto& [id, process] : running_) {
    UnsummarizedFailures own = process.failures();
    const auto is_verbose = [&environment = process.program.environment](const RunnerSpec* spec) {
      return !spec->verbose_variable.empty() &&
             std::ranges::contains(environment, spec->verbose_variable);
    };
    if (std::ranges::any_of(process.specs, is_verbose)) add(own, {std::exchange(own.tap, {})});
    own.may_withhold_failure = withholds_results(process);
    add(sum, own);
    add(sum, process.buffered);
  }
  return sum;
}

// Returns true if any spec of `runner` affirms `question`.
bool RunnerProgress::holds(Question question, const Process& runner) const {
  const auto can_answer = [&](const RunnerSpec* spec) { return spec->*question != nullptr; };
  if (std::ranges::none_of(runner.specs, can_answer)) return false;
  const auto read_file = [&](const std::string& path) {
    return read_file_(path.starts_with('/') ? path : runner.folder + '/' + path);
  };
  RunnerFacts facts{.program = runner.program,
                    .has_written_dot = runner.has_written_dot,
                    .has_written_empty_line = runner.has_written_empty_line,
                    .has_created_file = !runner.created_files.empty(),
                    .has_children = runner.has_children,
                    .has_concurrent_children = runner.has_concurrent_children,
                    .is_observed = runner.is_observed,
                    .libraries = runner.libraries,
                    .command_libraries = libraries_,
                    .read_file = read_file};
  if (const auto parent = running_.find(runner.parent); parent != running_.end()) {
    if (parent->second.program.name == "ctest") return false;  // The runner is one of its tests.
    facts.is_nested = std::ranges::contains(parent->second.specs, runner.specs.front());
  }
  for (const auto& [number, stream] : runner.streams) facts.output += stream.text;
  return std::ranges::any_of(runner.specs, [&](const RunnerSpec* spec) {
    return can_answer(spec) && (spec->*question)(facts);
  });
}

bool RunnerProgress::lacks_summary(const Process& runner) const {
  const auto is_written = [this](const std::string& report) {
    return read_file_(report).value_or("").find("</testsuite") != std::string::npos;
  };
  return !runner.specs.empty() && !runner.has_summary && !is_started_by_test(runner.program) &&
         std::ranges::none_of(runner.reports, is_written);
}

bool RunnerProgress::withholds_results(const Process& runner) const {
  const RunnerState& state = runner.state;
  if (state.is_running) return state.is_buffering;
  if (state.has_begun) return state.has_failed() && lacks_summary(runner);
  return lacks_summary(runner) && holds(&RunnerSpec::withholds_results, runner);
}

bool RunnerProgress::has_ended_early(const Process& runner, sim::process::ExitStatus status) const {
  // A failed test may hide the failure of a hook that ends the process before the summary.
  const bool has_finished =
      runner.state.is_done && (runner.has_summary || !runner.state.has_failed());
  if (runner.state.has_crashed || (runner.state.is_running && !has_finished)) return true;
  if (!status.is_success()) return false;
  if (runner.state.has_begun) return runner.state.is_aborted;
  return lacks_summary(runner) && holds(&RunnerSpec::has_begun_run, runner);
}

bool RunnerProgress::Process::is_mark(std::string_view bytes) const {
  constexpr std::size_t kBytesMax = 4096;
  const std::string end =
      without_colors(std::string(bytes.substr(bytes.size() - std::min(bytes.size(), kBytesMax))));
  return !end.empty() && std::ranges::any_of(specs, [&](const RunnerSpec* spec) {
    return (has_written_empty_line || !spec->begins_with_empty_line) && spec->mark.match(end);
  });
}

bool RunnerProgress::Process::has_summary_in(std::string_view text) const {
  return std::ranges::any_of(visible_lines(text), [&](const std::string& line) {
    return std::ranges::any_of(
        specs, [&](const RunnerSpec* spec) { return spec->summary.match(line).has_value(); });
  });
}

// Among the runners without events, only a test binary of Go runs its tests in its own process.
bool RunnerProgress::Process::is_running_test() const {
  return state.is_running || std::ranges::contains(specs, "go", &RunnerSpec::buffering_parent);
}

bool RunnerProgress::Process::writes_tap() const {
  return std::ranges::any_of(specs, &RunnerSpec::writes_tap);
}

UnsummarizedFailures RunnerProgress::Process::failures() const {
  if (state.is_running) return {state.failed, state.has_unnamed_error};
  if (state.has_begun && !state.has_failed()) return {};
  if (state.is_masked) return {};
  UnsummarizedFailures sum;
  TestReport report;
  std::vector<std::vector<std::string>> outputs;
  for (const auto& [number, stream] : streams) {
    const std::vector<std::string> lines = visible_lines(stream.text);
    UnsummarizedFailures own = unsummarized_failures(lines);
    add(own, {stream.outcomes.failures()});
    own.has_unnamed = stream.marks > 0;
    add(sum, own);
    for (const RunnerSpec* spec : specs) {
      if (spec->read != nullptr && !has_summary) spec->read(lines, report);
    }
    outputs.push_back(lines);
  }
  std::ranges::copy_if(report.cases, std::back_inserter(sum.tests), [](const ReportedTest& test) {
    return test.result == ReportedTest::Result::failed;
  });
  if (writes_tap()) sum.tap = failed_perl_tests(outputs);
  return sum;
}

}  // namespace ordeal::tools
