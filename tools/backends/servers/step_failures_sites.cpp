// Implements the part of StepFailures that locates an exit or a `FAIL:` line within its script.

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <utility>

#include "tools/backends/servers/script_source_patterns.hpp"
#include "tools/backends/servers/step_failures.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kCheckSeparator = ", ";  // In ExitSites::last_step.

}  // namespace

void ExitSites::add(const ExitSites& other) {
  steps.insert_range(other.steps);
  programs.insert_range(other.programs);
  for (const CheckMark& mark : other.marks) {
    if (!std::ranges::contains(marks, mark.name, &CheckMark::name)) marks.push_back(mark);
  }
}

// Returns the last step that may have performed a check, or null.
const StepFailures::RecentStep* StepFailures::last_step(const Process& process, int id) const {
  if (process.recent_steps.empty()) return nullptr;
  const ScriptSource& source = programs_.source_of(*programs_.find(id));
  const auto step = std::ranges::find_last_if(process.recent_steps, [&](const RecentStep& each) {
    return !source.only_cleans_up(each.program);
  });
  return step.empty() ? nullptr : &step.front();
}

SilentChecks StepFailures::silent_checks(const Process& process, int id, int code,
                                         const RecentStep* last) const {
  const CommandPrograms::Process& script = *programs_.find(id);
  ScriptExit exit{.code = code,
                  .failed_filters = process.failed_filters,
                  .script = script.script ? &*script.script : nullptr};
  if (last != nullptr) exit.last_step = last->program;
  for (const RecentStep& each : process.recent_steps)
    exit.step_programs.insert(first_word(step_name(each.program)));
  return programs_.source_of(script).silent_checks(exit);
}

// The output of a script in a pipeline is not visible.
ExitSites StepFailures::sites_of(const Process& process, int id, std::optional<int> code) const {
  ExitSites sites{
      process.recorded,
      failed_marks(process.visible_output.empty() ? process.output : process.visible_output),
      {},
      ""};
  for (const auto& [cause, step] : sites.steps) sites.programs.insert(step.failure.name);
  std::erase_if(sites.marks,
                [&](const CheckMark& mark) { return process.announcements.contains(mark.line); });
  for (const auto& [arguments, inner] : process.inherited) sites.add(inner);
  // A script that marks its checks does so for such a step too, perhaps later.
  if (!sites.marks.empty())
    std::erase_if(sites.steps, [](const auto& each) { return !each.second.is_certain; });
  if (!sites.programs.empty()) return sites;
  const bool stops = programs_.source_of(*programs_.find(id)).stops_at_first_failure();
  const RecentStep* last = stops ? last_step(process, id) : nullptr;
  if (last != nullptr) {
    sites.last_step = last->site;
    sites.suspects = last->suspects;
    sites.programs.insert(request_name(last->program));
  }
  if (!code || !sites.marks.empty() || (last != nullptr && last->has_ended_script)) return sites;
  const auto [check, suspects] = silent_checks(process, id, *code, last);
  if (!check.empty()) sites.last_step += (last != nullptr ? kCheckSeparator : "") + check;
  sites.suspects = suspects;
  return sites;
}

ExitSites StepFailures::exit_sites(std::optional<int> code) const {
  const int id = programs_.first_process();
  if (programs_.find(id) == nullptr) return {};
  return sites_of(running_.contains(id) ? running_.at(id) : Process(), id, code);
}

std::set<std::string> StepFailures::sites_of_check(const std::string& cause) const {
  return check_sites_.contains(cause) ? check_sites_.at(cause) : std::set<std::string>();
}

bool StepFailures::has_failed_at(const std::string& site) const {
  const std::string step = site.substr(0, site.find(kCheckSeparator));
  if (!outcomes_.contains(step)) return false;
  const auto outcomes = outcomes_.at(step) | std::views::values;
  return std::ranges::none_of(outcomes, &Outcome::has_passed) ||
         std::ranges::any_of(outcomes,
                             [](Outcome each) { return each.is_filter && !each.has_passed; });
}

bool StepFailures::has_failed_with(const std::string& cause) const {
  return std::ranges::contains(
      outcomes_ | std::views::values | std::views::join | std::views::values, cause,
      &Outcome::cause);
}

// A `FAIL:` line stands for the step before it, and for those that it names.
void StepFailures::note_check(const std::string& line, int id) {
  Process& writer = running_[id];
  writer.has_failed_check = true;
  for (const auto& [cause, step] : std::exchange(writer.latest, {})) {
    writer.failures.erase(cause);
    writer.recorded.erase(cause);
  }
  std::erase_if(writer.recorded,
                [&](const auto& each) { return has_word(line, each.second.failure.name); });
  const std::string cause = printed_failures(line).front().cause;
  if (!is_anonymous_check(cause) || id == 0) return;
  const sim::process::ExecutedProgram& program = programs_.find(id)->program;
  if (writer.has_failed_child_check || (is_shell_utility(program.name) && !is_shell(program.name)))
    return;  // It may be a copy.
  const std::size_t begin = writer.heading_end <= writer.output.size() ? writer.heading_end : 0;
  writer.heading_end = std::min(writer.output.find(line, begin), writer.output.size());
  if (std::string heading = last_heading(writer.output.substr(begin, writer.heading_end - begin));
      !heading.empty())
    writer.heading = std::move(heading);
  writer.heading_end = std::min(writer.heading_end + line.size(), writer.output.size());
  const RecentStep* step = is_shell(program.name) ? last_step(writer, id) : nullptr;
  std::vector<std::string> names = {writer.heading,
                                    step != nullptr ? request_name(step->program) : ""};
  std::erase(names, "");
  check_sites_[cause].insert(joined(names, ", "));
}

// A comparison has the site of the step before it too.
void StepFailures::note_outcome(const sim::process::ChildExit& child, const Process& step,
                                int script) {
  const sim::process::ExecutedProgram& called = programs_.find(child.id)->first_program;
  const std::vector<RecentStep>& steps = running_[script].recent_steps;
  const bool has_passed = child.status.is_success();
  if (auto& filters = running_[script].failed_filters; compares(called)) {
    std::erase_if(filters, [&](const auto& each) { return each.arguments == called.arguments; });
    if (!has_passed) filters.push_back(called);
  }
  if (!has_passed && programs_.source_of(*programs_.find(script)).expects_failure_of(called)) {
    expected_output_ = step.visible_output;
    return;
  }
  const ExitCause exit = exit_cause(child.status, step.output);
  outcomes_[request_name(called)][called.arguments] = {
      .has_passed = has_passed,
      .cause = exit.site.empty() || exit.suffix.empty() ? "" : exit.cause};
  if (!compares(called) || steps.empty()) return;
  const auto is_operand = [&](const std::filesystem::path& path) {
    return std::ranges::any_of(
        called.arguments | std::views::drop(1),
        [&](const std::filesystem::path& each) { return each.filename() == path.filename(); });
  };
  outcomes_[site_after(steps.back().program)][called.arguments] = {
      has_passed, std::ranges::none_of(programs_.find(child.id)->paths_read, is_operand)};
}

// Updates the recent steps of `script`, and notes a test whose status it loses. Passes the sites of
// a failed child on, unless its script has recorded it or tolerates its failure. Automake's exit
// code 77 stands for a skipped test.
void StepFailures::note_sites(const sim::process::ChildExit& child, const Process& step,
                              int script) {
  constexpr int kSkipped = 77;
  static const LogPattern suite("^(run|smoke|e2e|integration|all|tests?|[-_])+(\\.[a-z]+)?( |$)");
  const sim::process::ExecutedProgram& called = programs_.find(child.id)->first_program;
  const CommandPrograms::Process& caller = *programs_.find(script);
  Process& parent = running_[script];
  const std::string name = request_name(called);
  const auto is_own = [&](const RecentStep& each) {
    return each.program.arguments == called.arguments;
  };
  if (child.status.is_success()) {
    parent.inherited.erase(called.arguments);
    // Such a step may only show the details of a failure.
    if (!step.visible_output.empty() && !parent.has_stopped)
      std::erase_if(parent.recent_steps, is_own);
    return;
  }
  const std::string cause = exit_cause(child.status, "").cause + " of " + name;
  if (is_make(caller.program.name) || parent.recorded.contains(cause) ||
      child.status.code == kSkipped)
    return;
  const ScriptSource& source = programs_.source_of(caller);
  const bool ends = source.ends_at(called);
  ExitSites sites = sites_of(step, child.id, child.status.code);
  if (const auto own = std::ranges::find_last_if(parent.recent_steps, is_own); !own.empty()) {
    own.front() = {own.front().program, sites.last_step.empty() ? name : sites.last_step,
                   sites.suspects, ends || source.exits_with(called)};
  }
  parent.has_stopped |= ends;
  if (source.expects_failure_of(called) || (!ends && source.discards_status_of(called))) return;
  FailedStep failure = step_named(cause, child.status, step.output);
  failure.name = name;
  const bool is_test = !step.has_failed_check && !compares(called) && is_test_step(called);
  // A further operand of `find` would make the step a condition.
  if (is_test && ((caller.program.name == "find" && caller.program.arguments.back() == ";") ||
                  (called.ignores_interrupt && source.discards_status_of_jobs())))
    parent.lost.emplace(cause, failure);
  if (sites.steps.empty() && sites.marks.empty()) {
    if (!is_test || suite.match(name)) return;
    sites.steps.emplace(cause,
                        RecordedStep{.failure = failure,
                                     .arguments = child.program.arguments,
                                     .has_no_other_effect =
                                         !ends && !source.count_records_of(called).has_other_effect,
                                     .is_certain = false});
  }
  if (!is_standard_utility(called) || runs_scripts(called.name)) sites.programs.insert(name);
  for (CheckMark& mark : sites.marks) {
    if (mark.step.empty()) mark.step = name;
  }
  parent.inherited[called.arguments] = sites;
}

}  // namespace ordeal::tools
