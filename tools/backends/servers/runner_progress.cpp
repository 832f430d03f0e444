#include "tools/backends/servers/runner_progress.hpp"

#include <algorithm>

#include "tools/backends/servers/prove_output.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

namespace {

// Runners give these variables to their tests.
bool is_started_by_test(const sim::process::ExecutedProgram& program) {
  static const LogPattern variable("^(PYTEST_CURRENT_TEST|TEST2_ACTIVE|(JEST|VITEST)_WORKER_ID)=");
  return std::ranges::any_of(program.environment,
                             [](const std::string& each) { return !!variable.match(each); });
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
  for (const RunnerSpec& spec : runner_specs()) {
    if (path.find(spec.library) != path.npos) identify(process, spec);
  }
}

void RunnerProgress::on_output(int number, std::string_view bytes, int process) {
  if (bytes == "X") {
    const sim::process::RunningProcess writer = find_process_(process);
    if (const RunnerSpec* spec = builtin_runner({writer.name, writer.arguments}))
      identify(process, *spec);
  }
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
  for (auto& [id, runner] : running_) {
    if (runner.writes_tap()) runner.nested.push_back(invocation);
  }
  if (const auto stream = file.streams.find(kRedirected); stream != file.streams.end()) {
    std::ranges::copy(unlisted_prove_results(std::get<0>(invocation), stream->second.text),
                      std::back_inserter(prove_results_));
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
  std::vector<std::vector<std::string>> outputs;
  for (const auto& [number, stream] : streams) {
    const std::vector<std::string> lines = visible_lines(stream.text);
    UnsummarizedFailures own = unsummarized_failures(lines);
    add(own, {stream.outcomes.failures()});
    own.has_unnamed = stream.marks > 0;
    add(sum, own);
    outputs.push_back(lines);
  }
  if (writes_tap()) sum.tap = failed_perl_tests(outputs);
  return sum;
}

}  // namespace ordeal::tools
