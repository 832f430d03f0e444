#include "tools/backends/servers/passed_runners.hpp"

#include <algorithm>
#include <utility>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

void append(PassedRunners::Output& sum, const PassedRunners::Output& more) {
  append_output(sum.text, '\n' + more.text);
  sum.reports.insert(more.reports.begin(), more.reports.end());
}

std::multiset<std::string> lines_of(const std::string& text) {
  const std::vector<std::string> lines = split_at(text, '\n');
  return {lines.begin(), lines.end()};
}

}  // namespace

bool PassedRunners::Runner::is_set_aside() const {
  return state.is_running ||
         (spec != nullptr &&
          ends_with_passing_summary(*spec, output.text.empty() ? redirected : output.text));
}

PassedRunners::Output& PassedRunners::output_of(int process) {
  const auto owner = owners_.find(process);
  return owner != owners_.end() ? runners_[owner->second].output : other_;
}

void PassedRunners::on_program_start(const sim::process::ExecutedProgram& program, int process,
                                     int parent) {
  if (const auto owner = owners_.find(parent); owner != owners_.end()) {
    owners_[process] = owner->second;
  } else if (const RunnerSpec* spec = runner_of_command(program)) {
    runners_[process].spec = spec;
    owners_[process] = process;
  }
}

void PassedRunners::on_file_created(const std::string& path, int process) {
  if (is_report_name(path)) output_of(process).reports.insert(path);
}

void PassedRunners::on_output(std::string_view bytes, int process) {
  append_output(output_of(process).text, bytes);
}

// The process of a file also writes binary events, which do not end with a line break.
void PassedRunners::on_redirected_output(std::string_view bytes, int process) {
  if (!owners_.contains(process)) return;
  Runner& runner = runners_[owners_[process]];
  const bool is_file = runner.running_files.contains(process);
  if (is_file || owners_[process] == process)
    append_output(runner.redirected, std::string(bytes) + (is_file ? "\n" : ""));
}

void PassedRunners::on_event(const RunnerEvent& event, int process) {
  if (event.kind == RunnerEvent::Kind::begin) owners_.emplace(process, process);
  const auto entry = owners_.find(process);
  if (entry == owners_.end()) return;
  const int owner = entry->second;
  Runner& runner = runners_[owner];
  // `node --test` also reports the files that have sent no events, and outlives those that die.
  if (runner.spec == &node_spec() && process != owner) {
    if (event.kind == RunnerEvent::Kind::begin) runner.running_files.insert(process);
    if (event.kind == RunnerEvent::Kind::end) runner.running_files.erase(process);
    return;
  }
  runner.state.add(event);
  if (event.kind != RunnerEvent::Kind::end || runner.spec != nullptr) return;
  end(owner, !runner.state.has_failed() && !runner.state.is_aborted);
}

void PassedRunners::end(int runner, bool has_passed) {
  if (has_passed) {
    append_output(redirected_, '\n' + runners_[runner].redirected);
  } else {
    append(other_, runners_[runner].output);
    append_output(failed_text_, '\n' + runners_[runner].output.text);
  }
  runners_.erase(runner);
  std::erase_if(owners_, [&](const auto& each) { return each.second == runner; });
}

void PassedRunners::on_child_exit(const sim::process::ChildExit& child) {
  owners_.erase(child.id);
  const auto runner = runners_.find(child.id);
  if (runner == runners_.end() || runner->second.state.is_running) return;
  end(child.id, child.status.is_success() && runner->second.is_set_aside());
}

bool PassedRunners::has_unended_run() const {
  return std::ranges::any_of(runners_, [](const auto& each) {
    return each.second.state.is_running || !each.second.running_files.empty();
  });
}

PassedRunners::Output PassedRunners::other_output() const {
  Output sum = other_;
  std::string redirected = redirected_, failed_text = failed_text_;
  for (const auto& [id, runner] : runners_) {
    const bool is_set_aside = runner.is_set_aside();
    if (!is_set_aside) append(sum, runner.output);
    if (!is_set_aside && runner.running_files.empty()) failed_text += '\n' + runner.output.text;
    if (is_set_aside || !runner.running_files.empty()) redirected += '\n' + runner.redirected;
  }
  std::multiset<std::string> copied = lines_of(redirected), own = lines_of(failed_text);
  std::vector<std::string> kept;
  for (std::string& line : split_at(sum.text, '\n')) {
    if (line.empty() || own.extract(line) || !copied.extract(line)) kept.push_back(std::move(line));
  }
  sum.text = joined(kept, "\n");
  return sum;
}

}  // namespace ordeal::tools
