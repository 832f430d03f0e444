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

// A program that prints the line of another has only copied it.
void LostChecks::add_line(const std::string& line, int owner, bool is_visible) {
  const std::string name =
      line.starts_with(kFailedTest) ? line : printed_failures(line).front().cause;
  const auto [entry, is_new] = printers_[owner].try_emplace(name);
  ++entry->second.count;
  if (!is_new) return;
  const std::string program = step_name(programs_.find(owner)->program);
  if (first_printers_.try_emplace(name, program).first->second == program &&
      (is_visible || !is_expected(line, owner)))
    entry->second.tolerance = tolerance_of(line, owner);
}

// A script may load further files while it runs.
const LostChecks::Code& LostChecks::code_of(int owner) {
  const CommandPrograms::Process& process = *programs_.find(owner);
  const auto found = codes_.find(owner);
  if (found != codes_.end() && found->second.paths_read == process.paths_read &&
      found->second.arguments == process.program.arguments)
    return found->second;
  Code code{process.program.arguments, process.paths_read, programs_.source_of(process), {}};
  code.texts = runs_scripts(process.program.name) ? std::vector{code.source.text()}
                                                  : programs_.own_texts(owner);
  return codes_.insert_or_assign(owner, std::move(code)).first->second;
}

// A script expects the redirected line of its step if it checks for a part of that line. The step
// may also print the name of its check after a success, so such a part does not count.
bool LostChecks::is_expected(const std::string& line, int owner) {
  const int caller = programs_.find(owner)->parent;
  if (programs_.find(caller) == nullptr) return false;
  const Code& step = code_of(owner);
  return std::ranges::any_of(code_of(caller).source.checked_parts_of(line), [&](const auto& part) {
    const std::string text = joined(step.texts, "\n") + '\n' + joined(step.arguments, "\n");
    return part.contains("FAIL") || !has_other_message(text, part);
  });
}

// A program without such a message in its own text shows data, such as the response of a server.
std::optional<std::size_t> LostChecks::tolerance_of(const std::string& line, int owner) {
  static const LogPattern retries(
      "[Rr]etrying|will retry|retry [0-9]|[Tt]rying again|[Aa]ttempt [0-9]+ ?(/|of)");
  const Code& code = code_of(owner);
  if (runs_scripts(programs_.find(owner)->program.name)) return code.source.tolerance_of(line);
  const auto may_print = [&](const std::string& text) { return has_failure_message(text, line); };
  if (!is_failed_check(line) || std::ranges::none_of(code.texts, may_print)) return std::nullopt;
  return retries.match(line) ? SIZE_MAX : 0;
}

// The status of a program that fails reports its lines; see RetriedSteps::lost_checks().
void LostChecks::on_child_exit(const sim::process::ChildExit& child) {
  if (!child.status.is_success()) printers_.erase(child.id);
  codes_.erase(child.id);
}

std::set<std::string> LostChecks::causes() const {
  std::set<std::string> causes;
  for (const auto& [owner, checks] : printers_) {
    for (const auto& [name, check] : checks) {
      if (check.is_lost() && !name.starts_with(kFailedTest)) causes.insert(name);
    }
  }
  return causes;
}

std::string LostChecks::without_recovered_tests(std::string_view output) const {
  std::map<std::string, bool> is_recovered;
  for (const auto& [owner, checks] : printers_) {
    for (const auto& [name, check] : checks) {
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
