#include "tools/backends/servers/passed_runners.hpp"

namespace ordeal::tools {
namespace {

void append(PassedRunners::Output& sum, const PassedRunners::Output& more) {
  append_output(sum.text, '\n' + more.text);
  sum.reports.insert(more.reports.begin(), more.reports.end());
}

}  // namespace

PassedRunners::Output& PassedRunners::output_of(int process) {
  const auto runner = runners_.find(process);
  return outputs_[runner != runners_.end() ? runner->second : 0];
}

void PassedRunners::on_program_start(const sim::process::ExecutedProgram& program, int process,
                                     int parent) {
  if (const auto runner = runners_.find(parent); runner != runners_.end()) {
    runners_[process] = runner->second;
  } else if (const RunnerSpec* spec = runner_of_command(program)) {
    specs_[process] = spec;
    runners_[process] = process;
  }
}

void PassedRunners::on_file_created(const std::string& path, int process) {
  if (is_report_name(path)) output_of(process).reports.insert(path);
}

void PassedRunners::on_output(std::string_view bytes, int process) {
  append_output(output_of(process).text, bytes);
}

void PassedRunners::on_child_exit(const sim::process::ChildExit& child) {
  runners_.erase(child.id);
  if (!outputs_.contains(child.id)) return;
  if (!child.status.is_success() || !has_passed(child.id)) append(outputs_[0], outputs_[child.id]);
  outputs_.erase(child.id);
}

bool PassedRunners::has_passed(int runner) const {
  return runner != 0 && ends_with_passing_summary(*specs_.at(runner), outputs_.at(runner).text);
}

PassedRunners::Output PassedRunners::other_output() const {
  Output sum;
  for (const auto& [runner, output] : outputs_) {
    if (!has_passed(runner)) append(sum, output);
  }
  return sum;
}

}  // namespace ordeal::tools
