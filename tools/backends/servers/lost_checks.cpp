#include "tools/backends/servers/lost_checks.hpp"

#include <algorithm>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kFailedTest = "not ok";

}  // namespace

void LostChecks::on_program_start(const sim::process::ExecutedProgram& program, int process) {
  const int script = programs_.find(process)->parent;
  if (program.name == "sleep") last_steps_.erase(script);
  if (!only_waits(program.name) && !program.ignores_interrupt)
    note_step(script,
              {program.arguments, is_shell_utility(program.name) && !runs_scripts(program.name)});
}

void LostChecks::on_network_use(int process) { note_step(programs_.owner_of(process), {}); }

// A utility often only filters the output of the program before it.
void LostChecks::note_step(int owner, LastStep step) {
  for (Line& line : lines_) line.is_lost &= line.owner != owner || line.retry != step.step;
  if (!step.is_utility || !last_steps_.contains(owner) || last_steps_.at(owner).is_utility)
    last_steps_[owner] = std::move(step);
}

void LostChecks::on_output(std::string_view bytes, int process) {
  if (!bytes.contains("FAIL") && !bytes.contains(kFailedTest)) return;
  for (const std::string& line : split_at(bytes, '\n')) {
    if (is_failed_check(line) || line.starts_with(kFailedTest)) add_line(line, process);
  }
}

// A program that prints the line of another has only copied it, and one without such a message in
// its own text shows data, such as a server's response.
void LostChecks::add_line(const std::string& text, int process) {
  using enum ScriptSource::Recovery;
  constexpr std::size_t kLinesMax = 256;
  static const LogPattern retries("[Rr]etry|RETRY|[Tt]rying again");
  const int owner = programs_.owner_of(process);
  const CommandPrograms::Process* printer = programs_.find(owner);
  if (printer == nullptr) return;
  std::erase_if(lines_, [&](const Line& each) {
    return each.text == text && each.owner == owner && (!each.is_lost || each.retry);
  });
  const std::string name = step_name(printer->program);
  const auto is_same = [&](const Line& each) { return each.text == text && each.owner == owner; };
  if (first_printers_.try_emplace(text, name).first->second != name ||
      std::ranges::any_of(lines_, is_same) ||
      std::cmp_greater_equal(std::ranges::count(lines_, owner, &Line::owner), kLinesMax))
    return;
  std::optional<ScriptSource::Recovery> recovery;
  if (runs_scripts(printer->program.name)) {
    recovery = programs_.source_of(*printer).recovery_from(text);
  } else if (is_failed_check(text) && programs_.has_own_text(owner, "FAIL")) {
    recovery = retries.match(text) ? by_repetition : none;
  }
  if (!recovery) return;
  // Other languages may buffer their output, so its order among their steps is unknown.
  Line line{text, owner, recovery == none};
  if (recovery == by_repetition && is_shell_utility(printer->program.name) &&
      runs_scripts(printer->program.name) && last_steps_.contains(owner)) {
    line.is_lost = true;
    line.retry = last_steps_.at(owner).step;
  }
  lines_.push_back(std::move(line));
}

// The status of a program that fails reports its lines; see RetriedSteps::lost_checks().
void LostChecks::on_child_exit(const sim::process::ChildExit& child) {
  last_steps_.erase(child.id);
  if (!child.status.is_success())
    std::erase_if(lines_, [&](const Line& each) { return each.owner == child.id; });
}

std::set<std::string> LostChecks::causes() const {
  std::set<std::string> causes;
  for (const Line& line : lines_) {
    if (line.is_lost && is_failed_check(line.text))
      causes.insert(printed_failures(line.text).front().cause);
  }
  return causes;
}

std::string LostChecks::without_recovered_tests(std::string_view output) const {
  std::map<std::string, bool> is_recovered;
  for (const Line& line : lines_) {
    if (line.text.starts_with(kFailedTest))
      is_recovered.try_emplace(line.text, true).first->second &= !line.is_lost;
  }
  if (is_recovered.empty()) return std::string(output);
  std::vector<std::string> lines = split_at(output, '\n');
  std::erase_if(lines, [&](const std::string& line) { return is_recovered[line]; });
  return joined(lines, "\n") + '\n';
}

}  // namespace ordeal::tools
