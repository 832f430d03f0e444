#include "tools/backends/servers/passed_runners.hpp"

#include "tools/backends/servers/runner_specs.hpp"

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
  } else if (is_runner_command(program)) {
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
  const auto own = outputs_.extract(child.id);
  if (own && !(child.status.is_success() && ends_with_passing_summary(own.mapped().text)))
    append(outputs_[0], own.mapped());
}

PassedRunners::Output PassedRunners::other_output() const {
  Output sum;
  for (const auto& [runner, output] : outputs_) {
    if (runner == 0 || !ends_with_passing_summary(output.text)) append(sum, output);
  }
  return sum;
}

}  // namespace ordeal::tools
