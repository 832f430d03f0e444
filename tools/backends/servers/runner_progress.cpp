#include "tools/backends/servers/runner_progress.hpp"

#include <algorithm>
#include <iterator>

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
  bool writes_tap = false;              // Its parent reports its failures, unless it is killed.
};

namespace {

bool runs_node_tests(const sim::process::RunningProcess& process) {
  return process.name == "node" && std::ranges::any_of(process.arguments, [](const auto& each) {
           return each == "--test" || each.starts_with("--test-reporter");
         });
}

// Returns true if `bytes` are the mark of `prove -v` for a file whose TAP names each failure. That
// file is the last in `text`.
bool is_explained_by_tap(std::string_view bytes, std::string_view text) {
  static const LogPattern file("^[^ ]+ \\.\\.+( |$)"), todo("# *[Tt][Oo][Dd][Oo]"),
      count("^(Dubious, test returned|Failed) ([0-9]+)");
  const std::vector<std::string> mark = count.groups(without_colors(std::string(bytes)));
  if (mark.empty()) return false;
  const std::vector<std::string> lines = visible_lines(text);
  int failures = 0;
  for (auto line = lines.rbegin(); line != lines.rend() && !file.match(*line); ++line)
    failures += line->starts_with("not ok ") && !todo.match(*line);
  return mark[2] == std::to_string(failures);
}

void add(UnsummarizedFailures& sum, const UnsummarizedFailures& more) {
  sum.tests.insert(sum.tests.end(), more.tests.begin(), more.tests.end());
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
       LogPattern("^Test Summary Report$|^Result: ")},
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
  append_output(stream.text, bytes);
  const std::string_view text = stream.text;
  const bool is_mark =
      runner.is_mark(bytes) && (number == kRedirected || !is_explained_by_tap(bytes, text));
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
  for (const Invocation& child : std::exchange(runner.captured, {})) ended_.erase(child);
}

void RunnerProgress::on_child_exit(const sim::process::ChildExit& child) {
  const auto entry = running_.extract(child.id);
  if (!entry) return;
  Runner& runner = entry.mapped();
  // CTest interprets the output of its children itself.
  if (child.parent_name == "ctest") runner.streams.erase(kRedirected);
  if (runner.writes_tap() && child.status.signal == 0) return;
  // The quietest format of pytest ends with its progress.
  const auto is_complete = [](const auto& each) { return each.second.text.ends_with("[100%]\n"); };
  const Invocation invocation{child.program.arguments, child.program.environment, runner.folder};
  if (runner.has_summary && child.status.is_success()) {
    ended_.erase(invocation);
  } else if (child.status.code != 1 || std::ranges::none_of(runner.streams, is_complete)) {
    add(ended_[invocation], runner.failures());
    const auto parent = running_.find(child.parent);
    if (parent != running_.end() && runner.streams.size() == runner.streams.count(kRedirected))
      parent->second.captured.push_back(invocation);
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
  UnsummarizedFailures sum;
  for (const auto& [number, stream] : streams) {
    const std::vector<std::string> lines = visible_lines(stream.text);
    UnsummarizedFailures own = unsummarized_failures(lines);
    add(own, {separated_pytest_failures(lines)});
    own.has_unnamed = stream.marks > 0;
    TestReport tap;
    if (writes_tap()) read_tap(lines, tap);
    std::ranges::copy_if(tap.cases, std::back_inserter(own.tests), [](const ReportedTest& test) {
      return test.result == ReportedTest::Result::failed;
    });
    add(sum, own);
  }
  return sum;
}

}  // namespace ordeal::tools
