#include "tools/backends/servers/lost_checks.hpp"

#include <algorithm>

#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kFailedTest = "not ok";

}  // namespace

void LostChecks::on_output(std::string_view bytes, int process, bool is_visible) {
  static const LogPattern harmless(
      "FAIL(ED)?: *(0|\\[]|[Nn]one)($|,| +([A-Za-z]+:|[(/|]|of |tests|checks))|\\((as "
      ")?expected\\)$");
  if (!bytes.contains("FAIL") && !bytes.contains(kFailedTest)) return;
  const int owner = programs_.owner_of(process);
  for (const std::string& line : split_at(bytes, '\n')) {
    if (owner != 0 &&
        (line.starts_with(kFailedTest) || (is_failed_check(line) && !harmless.match(line))))
      add_line(line, owner, is_visible);
  }
}

// A program that prints the line of another has only copied it. A script that searches the
// redirected line of its step expects it.
void LostChecks::add_line(const std::string& line, int owner, bool is_visible) {
  constexpr std::size_t kChecksMax = 32;  // Each takes a search of the source.
  const std::string name =
      line.starts_with(kFailedTest) ? line : printed_failures(line).front().cause;
  std::map<std::string, Check>& checks = printers_[owner].checks;
  if (!checks.contains(name)) {
    if (checks.size() == kChecksMax) return;
    const std::string program = step_name(programs_.find(owner)->program);
    const bool is_first = first_printers_.try_emplace(name, program).first->second == program;
    const CommandPrograms::Process* caller = programs_.find(programs_.find(owner)->parent);
    const bool is_expected =
        !is_visible && caller != nullptr && programs_.source_of(*caller).searches_for(line);
    checks[name].tolerance = is_first && !is_expected ? tolerance_of(line, owner) : std::nullopt;
  }
  ++checks[name].count;
}

// A program without such a message in its own text shows data, such as the response of a server.
std::optional<std::size_t> LostChecks::tolerance_of(const std::string& line, int owner) {
  static const LogPattern retries(
      "[Rr]etrying|will retry|retry [0-9]|[Tt]rying again|[Aa]ttempt [0-9]+ ?(/|of)");
  const CommandPrograms::Process& printer = *programs_.find(owner);
  if (runs_scripts(printer.program.name)) {
    std::optional<ScriptSource>& source = printers_[owner].source;
    if (!source) source = programs_.source_of(printer);
    return source->tolerance_of(line);
  }
  const auto may_print = [&](const std::string& text) { return has_failure_message(text, line); };
  if (!is_failed_check(line) || std::ranges::none_of(programs_.own_texts(owner), may_print))
    return std::nullopt;
  return retries.match(line) ? SIZE_MAX : 0;
}

// The status of a program that fails reports its lines; see RetriedSteps::lost_checks().
void LostChecks::on_child_exit(const sim::process::ChildExit& child) {
  if (!child.status.is_success()) printers_.erase(child.id);
  if (printers_.contains(child.id)) printers_.at(child.id).source.reset();
}

std::set<std::string> LostChecks::causes() const {
  std::set<std::string> causes;
  for (const auto& [owner, printer] : printers_) {
    for (const auto& [name, check] : printer.checks) {
      if (check.is_lost() && !name.starts_with(kFailedTest)) causes.insert(name);
    }
  }
  return causes;
}

std::string LostChecks::without_recovered_tests(std::string_view output) const {
  std::map<std::string, bool> is_recovered;
  for (const auto& [owner, printer] : printers_) {
    for (const auto& [name, check] : printer.checks) {
      if (name.starts_with(kFailedTest) && check.tolerance)
        is_recovered.try_emplace(name, true).first->second &= !check.is_lost();
    }
  }
  if (is_recovered.empty()) return std::string(output);
  std::vector<std::string> lines = split_at(output, '\n');
  std::erase_if(lines, [&](const std::string& line) { return is_recovered[line]; });
  return joined(lines, "\n") + '\n';
}

}  // namespace ordeal::tools
