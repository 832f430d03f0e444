// Implements the part of TestRunner that gives each failed step or check of a script its own key.
//
// A failure may have several equivalent keys. Its message, for example, is the cause of the exit
// only if no other message follows. The key that is known is preferred, so that a listed failure
// remains known when a second one occurs.

#include <algorithm>
#include <functional>
#include <utility>

#include "tools/backends/servers/assertion_sites.hpp"
#include "tools/backends/servers/check_marks.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

using sim::process::ExitStatus;

// A `FAIL:` line has its sites only at the end of its command.
bool TestRunner::is_known(const Execution& execution, protocols::ViolationKey key) const {
  const auto is_known_at = [&](const std::string& site) {
    key.site = site;
    return control_.failures().is_known(execution.test->name, key);
  };
  const std::set<std::string> sites = execution.failed_steps.sites_of_check(key.cause);
  return key.site.empty() && !sites.empty() ? std::ranges::all_of(sites, is_known_at)
                                            : is_known_at(std::string(key.site));
}

// Returns true if an entry describes the site of `exit`, and not only its cause.
bool TestRunner::is_known_by_site(const Execution& execution, const ExitCause& exit) const {
  return is_known(execution, {"", exit.cause, exit.site}) && !is_known(execution, {"", exit.cause});
}

// Replaces the cause of each `FAIL:` line by one for each of its sites, or for each of the known
// checks that it lists, as in "FAIL: banner is wrong; money was lost".
void TestRunner::locate_checks(const Execution& execution, std::vector<ExitCause>& causes) const {
  const auto is_known_check = [&](const ExitCause& each) {
    return is_known(execution, {"", each.cause});
  };
  const std::map<std::string, std::vector<ExitCause>> lists = listed_checks(execution.output);
  for (ExitCause& each : std::exchange(causes, {})) {
    const std::set<std::string> sites = execution.failed_steps.sites_of_check(each.cause);
    if (lists.contains(each.cause) && !is_known_check(each) &&
        std::ranges::all_of(lists.at(each.cause), is_known_check)) {
      causes.append_range(lists.at(each.cause));
    } else if (sites.empty()) {
      causes.push_back(each);
    } else {
      for (const std::string& site : sites) causes.push_back({each.cause, site, "", true});
    }
  }
}

void TestRunner::add_script_causes(const Execution& execution, std::optional<ExitStatus> status,
                                   TestOutput& output) const {
  const std::optional<TestSteps>& steps = execution.steps;
  if (steps) output.masked_causes = steps->masked_causes();
  locate_checks(execution, output.masked_causes);
  if (status && status->is_success()) return;
  const std::string text = steps ? steps->without_masked_lines(execution.output) : execution.output;
  output.script_causes =
      status ? script_failures(*status, text, world_.now() <= execution.error_output_until,
                               execution.make_folders)
             : printed_failures(text, execution.make_folders);
  locate_checks(execution, output.script_causes);
  for (ExitCause& each : output.script_causes) {
    if (each.suffix.ends_with("(AssertionError)"))
      each.site = with_row(each.site, split_at(text, '\n'), file_reader(*execution.test));
  }
  if (status) add_failed_steps(execution, *status, output);
}

// REQUIRES: the command has failed with `status`.
void TestRunner::add_failed_steps(const Execution& execution, ExitStatus status,
                                  TestOutput& output) const {
  if (!output.cases.empty() || !execution.progress.test_events().empty()) return;
  std::vector<ExitCause>& causes = output.script_causes;
  if (execution.failed_steps.is_passed_on(status))
    std::erase_if(causes, [](const ExitCause& each) { return !each.is_step && each.site.empty(); });
  FailedSteps steps = execution.failed_steps.fatal(status);
  const ExitSites sites = execution.failed_steps.exit_sites(status.code);
  execution.failed_steps.locate_targets(causes);
  const bool is_located = locate_exit(execution, status, sites, steps, causes);
  for (const auto& [cause, step] : sites.steps) {
    for (ExitCause message : {step.failure.message, step.announcement}) {
      message.cause = exit_cause(status, "").cause + message.suffix;
      if (steps.contains(cause) && !message.suffix.empty() &&
          is_known(execution, {"", message.cause, message.site}))
        steps.at(cause).exit = message;
    }
  }
  for (const ExitCause& target : causes) {
    const auto is_preferred = [&](const ExitCause& each) {
      return causes.size() == 1 || is_known(execution, {"", each.cause, each.site});
    };
    if (is_target_cause(target.cause) && !is_known(execution, {"", target.cause}))
      prefer_sites(target, is_preferred, steps);
  }
  add_steps(causes, steps);
  add_marked_checks(execution, status, sites.marks, is_located, causes);
}

// Neither an exit code nor a summary says what has failed, so each failed step becomes a site of
// it, and leaves `steps`. If an entry covers all sites, several steps keep their own causes
// instead. Returns false if the exit has a more specific cause.
bool TestRunner::locate_exit(const Execution& execution, ExitStatus status, const ExitSites& sites,
                             FailedSteps& steps, std::vector<ExitCause>& causes) const {
  const auto general = std::ranges::find_if(causes, [&](const ExitCause& each) {
    return !each.is_step && each.site.empty() &&
           (each.suffix.empty() || is_summary(last_line(execution.output)));
  });
  if (general == causes.end() || status.signal != 0) return false;
  const ExitCause exit = *general;
  const std::size_t count = sites.steps.size() + sites.marks.size();
  if (count == 0) {
    general->site = sites.last_step;
    general->suspects = sites.suspects;
  }
  if (count > 1 && is_known(execution, {"", exit.cause})) {
    for (const auto& [cause, step] : sites.steps) {
      if (exit.suffix.empty()) steps.emplace(cause, step.failure);
    }
    return false;
  }
  if (count != 0) causes.erase(general);
  const auto add_site = [&](const std::string& site) {
    // An exit code that counts the failures would have been 1 for each alone.
    const bool is_count =
        std::cmp_equal(status.code, count) && !is_known(execution, {"", exit.cause, site});
    causes.push_back({is_count ? "exit 1" + exit.suffix : exit.cause, site, exit.suffix});
  };
  for (const auto& [cause, step] : sites.steps) {
    steps.erase(cause);
    add_site(step.failure.name);
  }
  for (const CheckMark& mark : sites.marks) add_site(mark.name);
  return true;
}

// A marked line may be the site of the exit or its message, or its step may be the site.
// `is_located` is from locate_exit().
void TestRunner::add_marked_checks(const Execution& execution, ExitStatus status,
                                   const std::vector<CheckMark>& marks, bool is_located,
                                   std::vector<ExitCause>& causes) const {
  if (std::cmp_equal(status.code, marks.size())) status.code = 1;
  const auto message_of = [&](const CheckMark& mark) {
    return exit_cause(status, mark.line, {}, true);
  };
  const auto find_message = [&](const CheckMark& mark) {
    const std::string suffix = message_of(mark).suffix;
    return suffix.empty() ? causes.end() : std::ranges::find(causes, suffix, &ExitCause::suffix);
  };
  if (!is_located && std::ranges::none_of(marks, [&](const CheckMark& mark) {
        return find_message(mark) != causes.end();
      }))
    return;
  for (const CheckMark& mark : marks) {
    const ExitCause message = message_of(mark);
    const auto located = std::ranges::find(causes, mark.name, &ExitCause::site);
    ExitCause key =
        located != causes.end() ? *located : ExitCause{exit_cause(status, "").cause, mark.name};
    if (!mark.step.empty() && is_known_by_site(execution, {key.cause, mark.step}))
      key.site = mark.step;
    const bool is_message = is_known(execution, {"", message.cause, message.site}) ||
                            (find_message(mark) != causes.end() && !is_located);
    if (is_message && !message.suffix.empty() && !is_known_by_site(execution, key)) key = message;
    std::erase_if(causes, [&](const ExitCause& each) {
      return each.site == mark.name || (each.cause == key.cause && each.site == key.site) ||
             (!message.suffix.empty() && each.suffix == message.suffix &&
              each.site == message.site);
    });
    causes.push_back(key);
  }
}

}  // namespace ordeal::tools
