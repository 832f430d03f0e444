#include "tools/backends/servers/runner_progress.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/shell_utilities.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

namespace {

constexpr std::string_view kMocha = "/mocha/lib/reporters/";
constexpr std::string_view kMochaWorker = "/mocha/lib/nodejs/worker";

// A runner is identified by its files, because a script may call it as a library.
struct RunnerSpec {
  std::string_view library;  // A part of the path of a file that it loads.
  LogPattern summary;
};

const auto& runner_specs() {
  static const RunnerSpec specs[] = {
      {"/_pytest/", LogPattern("^=+ (FAILURES|ERRORS|short test summary)|"
                               "^(=+ )?[0-9]+ [a-z]+(, [0-9]+ [a-z ]+)* in [0-9.]+ ?s")},
      {"/unittest/__", LogPattern("^Ran [0-9]+ tests? in ")},
      {"/rspec/core/", LogPattern("^[0-9]+ examples?, [0-9]+ failure")},
      {"/lib/minitest", LogPattern("^[0-9]+ (runs|tests), [0-9]+ assertions")},
      {kMocha, LogPattern("^  [0-9]+ passing( \\(|$)|^  \"stats\": [{]|^<testsuite |^# tests ")},
      {kMochaWorker, LogPattern("^")}};  // Its parent reports the results.
  return specs;
}

// The reporters `spec` and `list` number the failures, and `dot` prints `!`.
bool has_mocha_mark(const std::string& line) {
  static const LogPattern mark("(^|\r)  +[0-9]+\\) |^  [.,]*![.,!]*$");
  return mark.match(line).has_value();
}

// The other runners flush each mark, so it is a write of its own even amid the output of tests.
bool is_failure_mark(std::string_view bytes) {
  constexpr std::size_t kBytesMax = 512;
  static const LogPattern mark("^[FE]((" + std::string(kPytestPosition) + ")\n?)?$");
  return bytes.size() <= kBytesMax && mark.match(without_colors(std::string(bytes)));
}

void add(UnsummarizedFailures& sum, const UnsummarizedFailures& more) {
  sum.tests.insert(sum.tests.end(), more.tests.begin(), more.tests.end());
  sum.has_unnamed |= more.has_unnamed;
  sum.has_died |= more.has_died;
}

}  // namespace

void RunnerProgress::on_output(int number, std::string_view bytes, int process) {
  const auto runner = running_.find(process);
  if (runner == running_.end()) return;
  Stream& stream = runner->second.streams[number];
  if (bytes == "\n") {
    runner->second.has_written_empty_line = true;
    // Without buffering, print("F") makes two writes.
    const bool is_line =
        stream.text.size() == 1 || stream.text.ends_with("\nF") || stream.text.ends_with("\nE");
    stream.marks -= stream.ends_with_mark && is_line;
  }
  stream.ends_with_mark = is_failure_mark(bytes);
  stream.marks += stream.ends_with_mark;
  append_output(stream.text, bytes);
}

void RunnerProgress::on_file_read(const std::string& path, int process) {
  for (const RunnerSpec& spec : runner_specs()) {
    if (path.find(spec.library) != path.npos) running_[process].libraries.insert(spec.library);
  }
}

void RunnerProgress::on_child_exit(const sim::process::ChildExit& child) {
  const auto entry = running_.extract(child.id);
  if (!entry) return;
  Runner& runner = entry.mapped();
  // The quietest format of pytest ends with its progress.
  const auto is_complete = [](const auto& each) { return each.second.text.ends_with("[100%]\n"); };
  if (runner.has_summary() ||
      (child.status.code == 1 && std::ranges::any_of(runner.streams, is_complete))) {
    if (child.status.is_success()) ended_.erase(child.program.arguments);
    return;
  }
  // Mocha may run below its own launcher, or below a coverage tool.
  if (!runs_steps(child.parent_name) && child.parent_name != "node")
    runner.streams.erase(kRedirected);
  runner.add_failures_to(ended_[child.program.arguments]);
}

UnsummarizedFailures RunnerProgress::failures() const {
  UnsummarizedFailures sum;
  for (const auto& [arguments, failures] : ended_) add(sum, failures);
  for (const auto& [id, runner] : running_) {
    if (!runner.has_summary()) runner.add_failures_to(sum);
  }
  return sum;
}

bool RunnerProgress::Runner::has_summary() const {
  for (const auto& [number, stream] : streams) {
    for (const std::string& line : visible_lines(stream.text)) {
      const auto is_summary_of = [&](const RunnerSpec& spec) {
        return libraries.contains(spec.library) && spec.summary.match(line);
      };
      if (std::ranges::any_of(runner_specs(), is_summary_of)) return true;
    }
  }
  return false;
}

void RunnerProgress::Runner::add_failures_to(UnsummarizedFailures& failures) const {
  // Mocha's text reporters begin with an empty line. The others show no progress.
  const bool is_mocha = libraries.contains(kMocha) && has_written_empty_line;
  for (const auto& [number, stream] : streams) {
    const std::vector<std::string> lines = visible_lines(stream.text);
    UnsummarizedFailures own = unsummarized_failures(lines);
    own.has_unnamed = is_mocha ? std::ranges::any_of(lines, has_mocha_mark) : stream.marks > 0;
    add(failures, own);
  }
}

}  // namespace ordeal::tools
