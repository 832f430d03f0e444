#include "tools/backends/servers/runner_progress.hpp"

#include <algorithm>

#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

// A runner is identified by its files, because a script may call it as a library.
struct RunnerProgress::RunnerSpec {
  std::string_view library;  // A part of the path of a file that it loads.
  // Matches a write that marks a failure. Runners flush each mark, so it ends a write even amid the
  // output of tests.
  LogPattern mark;
  LogPattern summary;                   // Matches a line.
  bool begins_with_empty_line = false;  // Its other formats show no progress.
  bool writes_tap = false;              // It is prove, or a test file of Perl.
};

namespace {

bool runs_node_tests(const sim::process::RunningProcess& process) {
  return process.name == "node" && std::ranges::any_of(process.arguments, [](const auto& each) {
           return each == "--test" || each.starts_with("--test-reporter");
         });
}

// Runners give these variables to their tests.
bool is_started_by_test(const sim::process::ExecutedProgram& program) {
  static const LogPattern variable("^(PYTEST_CURRENT_TEST|TEST2_ACTIVE|(JEST|VITEST)_WORKER_ID)=");
  return std::ranges::any_of(program.environment,
                             [](const std::string& each) { return !!variable.match(each); });
}

// Returns true if `bytes` are the mark of `prove -v` for a file whose TAP names each failure. That
// file is the last in `earlier_text`.
bool is_explained_by_tap(std::string_view bytes, std::string_view earlier_text) {
  static const LogPattern todo("# *[Tt][Oo][Dd][Oo]"),
      end_of_file("^Failed [0-9]+/[0-9]+ subtests"),
      count("^(Dubious, test returned|Failed) ([0-9]+)");
  const std::vector<std::string> mark = count.groups(without_colors(std::string(bytes)));
  if (mark.empty()) return false;
  const std::vector<std::string> lines = visible_lines(earlier_text);
  int failures = 0;
  for (auto line = lines.rbegin(); line != lines.rend() && !end_of_file.match(*line); ++line)
    failures += line->starts_with("not ok ") && !todo.match(*line);
  return mark[2] == std::to_string(failures);
}

void add(UnsummarizedFailures& sum, const UnsummarizedFailures& more) {
  sum.tests.insert(sum.tests.end(), more.tests.begin(), more.tests.end());
  sum.tap.insert(sum.tap.end(), more.tap.begin(), more.tap.end());
  sum.has_unnamed |= more.has_unnamed;
  sum.has_died |= more.has_died;
}

}  // namespace

void RunnerProgress::identify(int process, const RunnerSpec& spec) {
  const auto [entry, is_new] = running_.try_emplace(process);
  Runner& runner = entry->second;
  if (is_new) runner.folder = find_process_(process).folder;
  if (std::ranges::count(runner.specs, &spec) == 0) runner.specs.push_back(&spec);
}

void RunnerProgress::on_file_read(const std::string& path, int process) {
  static const RunnerSpec specs[] = {
      {"/_pytest/",
       LogPattern("(^|[]a-z0-9 .,:)\n])[FE]((" + std::string(kPytestPosition) + ")\n?)?$"),
       LogPattern("^=+ (FAILURES|ERRORS|short test summary)|^(=+ )?[0-9]+ "
                  "x?(passed|failed|errors?|skipped)(, [0-9]+ [a-z ]+)* in [0-9.]+ ?s")},
      {"/unittest/__", LogPattern("^[FE]$"), LogPattern("^Ran [0-9]+ tests? in ")},
      {"/rspec/core/", LogPattern("^F$| \\(FAILED - [0-9]+\\)\n?$"),
       LogPattern("^[0-9]+ examples?, [0-9]+ failure")},
      {"/lib/minitest", LogPattern("(^|\n)[FE]$"),
       LogPattern("^[0-9]+ (runs|tests), [0-9]+ assertions")},
      {"/TAP/Harness.pm", LogPattern("^Dubious, test returned |^Failed [0-9]+/[0-9]+ subtests"),
       LogPattern("^Test Summary Report$|^Result: "), false, true},
      // A Perl test file has neither marks nor a summary; its TAP lists the failures.
      {"/Test2/API.pm", LogPattern("^$"), LogPattern("^$"), false, true},
      // The reporters `default`, `verbose` and `dot`.
      {"/vitest/dist/", LogPattern("^ ❯ .*\\([0-9]+ tests?[ )]|^ +× [^\n]+ > |^[·*-]*x[·*x-]*$"),
       LogPattern("^ *Test Files ")},
      // The reporters `spec` and `list` number the failures, and `dot` prints `!`.
      {"/mocha/lib/reporters/", LogPattern("^  +[0-9]+\\) [^\n]*\n$|^!$"),
       LogPattern("^  [0-9]+ passing( \\(|$)|^  \"stats\": [{]|^<testsuite |^# tests "), true},
      // Its parent reports the results.
      {"/mocha/lib/nodejs/worker", LogPattern("^$"), LogPattern("^")}};
  for (const RunnerSpec& spec : specs) {
    if (path.find(spec.library) != path.npos) identify(process, spec);
  }
}

void RunnerProgress::on_output(int number, std::string_view bytes, int process) {
  // The reporter `dot` of `node --test` is built in, so no file identifies it.
  static const RunnerSpec node{"", LogPattern("^X$"),
                               LogPattern("^Failed tests:$|^(ℹ|#|\t<!--) tests [0-9]")};
  if (bytes == "X" && runs_node_tests(find_process_(process))) identify(process, node);
  const auto entry = running_.find(process);
  if (entry == running_.end()) return;
  Runner& runner = entry->second;
  Stream& stream = runner.streams[number];
  runner.has_written_empty_line |= bytes == "\n";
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

  if (bytes.find('\n') == bytes.npos) return;
  const std::size_t begin = text.substr(0, text.size() - bytes.size()).rfind('\n') + 1;
  if (!runner.has_summary_in(text.substr(begin, text.rfind('\n') - begin))) return;
  runner.has_summary = true;
  runner.streams.clear();
  for (const Invocation& each : std::exchange(runner.nested, {})) ended_.erase(each);
}

void RunnerProgress::on_child_exit(const sim::process::ChildExit& child) {
  const auto entry = running_.extract(child.id);
  if (!entry) return;
  Runner& runner = entry.mapped();
  // CTest interprets the output of its children itself, and so does a test.
  if (child.parent_name == "ctest" || is_started_by_test(child.program))
    runner.streams.erase(kRedirected);
  // The quietest format of pytest ends with its progress.
  const auto is_complete = [](const auto& each) { return each.second.text.ends_with("[100%]\n"); };
  const Invocation invocation{child.program.arguments, child.program.environment, runner.folder};
  if (runner.writes_tap() && !runner.has_summary) add_test_file(runner, invocation);
  if ((runner.has_summary || runner.writes_tap()) && child.status.is_success()) {
    ended_.erase(invocation);
  } else if (child.status.code != 1 || std::ranges::none_of(runner.streams, is_complete)) {
    add(ended_[invocation], runner.failures());
    // A parent that has shown no progress may be a script that only imports a runner.
    const auto parent = running_.find(child.parent);
    if (parent != running_.end() && !parent->second.streams.empty() &&
        runner.streams.size() == runner.streams.count(kRedirected))
      parent->second.nested.push_back(invocation);
  }
}

// A wrapper may stand between prove and the file, so the parent does not identify prove.
void RunnerProgress::add_test_file(const Runner& file, const Invocation& invocation) {
  using enum ReportedTest::Result;
  static const LogPattern result("^(ok|not ok) ([0-9]+)"),
      directive("# *([Ss][Kk][Ii][Pp]|[Tt][Oo][Dd][Oo])");
  for (auto& [id, runner] : running_) {
    if (runner.writes_tap()) runner.nested.push_back(invocation);
  }
  const auto& [arguments, environment, folder] = invocation;
  const auto path =
      std::ranges::find_if(arguments, [](auto& each) { return each.ends_with(".t"); });
  const auto stream = file.streams.find(kRedirected);
  if (path == arguments.end() || stream == file.streams.end()) return;
  prove_results_.push_back({*path, "", skipped});
  for (const std::string& line : visible_lines(stream->second.text)) {
    const std::vector<std::string> parts = result.groups(line);
    if (parts.empty() || (parts[1] != "ok" && !directive.match(line))) continue;
    prove_results_.push_back(
        {"test " + parts[2] + " of " + *path, "", directive.match(line) ? skipped : passed});
  }
}

UnsummarizedFailures RunnerProgress::failures() const {
  UnsummarizedFailures sum;
  for (const auto& [invocation, failures] : ended_) add(sum, failures);
  for (const auto& [id, runner] : running_) add(sum, runner.failures());
  return sum;
}

bool RunnerProgress::Runner::is_mark(std::string_view bytes) const {
  constexpr std::size_t kBytesMax = 4096;
  const std::string end =
      without_colors(std::string(bytes.substr(bytes.size() - std::min(bytes.size(), kBytesMax))));
  return !end.empty() && std::ranges::any_of(specs, [&](const RunnerSpec* spec) {
    return (has_written_empty_line || !spec->begins_with_empty_line) && spec->mark.match(end);
  });
}

bool RunnerProgress::Runner::has_summary_in(std::string_view text) const {
  return std::ranges::any_of(visible_lines(text), [&](const std::string& line) {
    return std::ranges::any_of(
        specs, [&](const RunnerSpec* spec) { return spec->summary.match(line).has_value(); });
  });
}

bool RunnerProgress::Runner::writes_tap() const {
  return std::ranges::any_of(specs, &RunnerSpec::writes_tap);
}

UnsummarizedFailures RunnerProgress::Runner::failures() const {
  static const LogPattern diagnostic("^# +Failed test( '(.*)'$| at )");
  TestReport tap;
  std::vector<ReportedTest> diagnosed;
  UnsummarizedFailures sum;
  for (const auto& [number, stream] : streams) {
    const std::vector<std::string> lines = visible_lines(stream.text);
    UnsummarizedFailures own = unsummarized_failures(lines);
    add(own, {stream.outcomes.failures()});
    own.has_unnamed = stream.marks > 0;
    add(sum, own);
    if (!writes_tap()) continue;
    read_tap(lines, tap);
    for (const std::string& line : lines) {
      if (const auto parts = diagnostic.groups(line); !parts.empty())
        diagnosed.push_back({parts[2]});
    }
  }
  // Test2 writes its TAP through another descriptor, which is not observed if it is a file.
  sum.tap = tap.cases.empty() ? diagnosed : tap.cases;
  std::erase_if(sum.tap,
                [](const auto& test) { return test.result != ReportedTest::Result::failed; });
  return sum;
}

}  // namespace ordeal::tools
