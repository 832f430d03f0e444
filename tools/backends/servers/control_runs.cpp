#include "tools/backends/servers/control_runs.hpp"

#include <algorithm>
#include <utility>

#include "tools/backends/servers/replica_states.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/verdict.hpp"

namespace ordeal::tools {
namespace {

// Records that the property `name`, which lacked evidence, has held.
void supply_evidence(const std::string& name, RunResult& result) {
  for (CheckResult& check : result.checks) {
    const bool lacks_evidence =
        check.code == kNotEvaluatedCode || (check.code.empty() && check.evidence == 0);
    if (check.name != name || !lacks_evidence) continue;
    set_verdict(check, RunVerdict::pass, "", "");
    check.evidence = check.property->checks = 1;
  }
  for (protocols::Property& property : result.protocol.properties) {
    if (property.name == name && property.checks == 0) property.checks = 1;
  }
}

void drop_warning(const std::string& text, RunResult& result) {
  std::erase_if(result.warnings, [&](const auto& warning) { return warning.text == text; });
}

// Returns false if `options` has had all the changes of `facts`.
bool add_edits(const ControlFacts& facts, ControlOptions& options) {
  bool has_grown = false;
  for (const auto& [name, command] : facts.commands) {
    ForcedChecks& forced = options.forced_checks[name];
    const std::size_t count = forced.size();
    forced.add(command.forced);
    has_grown |= forced.size() > count;
  }
  return has_grown;
}

// A script that sees a step succeed may go on to checks that depend on that step. If it has done no
// more than before, it has failed on the same data.
bool has_done_more(const ControlFacts::Command& after, const ControlFacts::Command& before) {
  return std::ranges::any_of(after.actions, [&](const auto& each) {
    return !before.actions.contains(each.first) || before.actions.at(each.first) < each.second;
  });
}

// A script whose known checks pass may go on to further ones, which need another control run.
void settle_scripts(const Scenario& scenario, const ControlFacts& facts,
                    const DeploymentRunner& run, RunResult& result) {
  constexpr int kRunsMax = 3;
  ControlOptions options;
  ControlFacts control = facts;
  bool has_failed = false;
  for (int runs = 0; runs < kRunsMax && add_edits(control, options); ++runs) {
    const RunResult edited = run(scenario, options);
    control = *edited.cluster.control_facts;
    has_failed = has_new_failure(edited);
  }
  for (const auto& [name, own] : facts.commands) {
    const ControlFacts::Command& after = control.commands[name];
    // A step may go on printing its error although the check with its `FAIL:` line passes.
    const bool is_unforced =
        after.has_known_check || (after.has_known_error && !own.has_known_check);
    if (is_unforced || own.forced.size() == 0) continue;
    // A new message may come from the edit, or be a consequence of the known bug.
    const auto is_silent = [&](const std::string& message) {
      return message.empty() || own.lines.contains(message);
    };
    const ForcedChecks& forced = options.forced_checks[name];
    const bool is_exact = forced.is_exact && (forced.steps.empty() || !has_done_more(after, own));
    const bool has_hidden_failure =
        is_exact && !after.has_known_exit && std::ranges::any_of(after.exit_messages, is_silent);
    const bool is_cleared = after.has_passed && !has_failed && after.exit_messages.empty() &&
                            after.doubts.empty() && !after.has_other_doubt && !own.has_other_doubt;
    if (!has_hidden_failure && !is_cleared) continue;
    for (const std::string& text : own.doubts) drop_warning(text, result);
    if (is_cleared) supply_evidence(hidden_steps_property(name), result);
    if (!has_hidden_failure) continue;
    add_inconclusive_reason(kUnconfirmedFailureCode,
                            name +
                                " fails without a `FAIL:` line even if its known checks pass; end "
                                "each failed check with such a line",
                            result);
  }
}

// A fault may also change the output of a command that sees only the health of the cluster.
bool can_see_data(Scenario scenario, const std::string& group, const DeploymentRunner& run) {
  ControlOptions options{.probed_group = group};
  scenario.faults.clear();
  scenario.random_faults.clear();
  scenario.each_fault.reset();
  scenario.thread_pauses.clear();
  scenario.has_random_thread_pauses = false;
  scenario.branch = {};
  // Unlike clients, tests may outlast `time.run`.
  if (scenario.clients.count > 0)
    options.probe_time =
        std::exchange(scenario.run_time, scenario.run_time + std::chrono::hours(1));
  return run(std::move(scenario), options).cluster.control_facts->has_probed_state_changed;
}

bool guards_state_of(const Scenario& scenario, const std::string& group) {
  return scenario.guards && scenario.guards->breaks.subject == group &&
         scenario.guards->breaks.cause.starts_with(kDifferentStateCause);
}

void settle_states(const Scenario& scenario, const ControlFacts& facts, const DeploymentRunner& run,
                   RunResult& result) {
  bool have_all_changed = true;
  for (const auto& [group, warning] : facts.unchanged_states) {
    if (can_see_data(scenario, group, run)) {
      drop_warning(warning, result);
    } else if (guards_state_of(scenario, group)) {
      // The guarded failure shows that the command once saw the data. This prevents FIXED.
      drop_warning(warning, result);
      result.warnings.push_back({kUnrunTestCode, warning});
    } else {
      have_all_changed = false;
    }
  }
  if (!have_all_changed) return;
  for (const std::string& name : facts.state_checks) supply_evidence(name, result);
}

}  // namespace

void ForcedChecks::add(const ForcedChecks& other) {
  is_exact &= other.is_exact;
  steps.insert_range(other.steps);
  for (const ScriptEdit& edit : other.edits) {
    if (!std::ranges::contains(edits, edit)) edits.push_back(edit);
  }
}

void settle_by_control_runs(const Scenario& scenario, const DeploymentRunner& run,
                            RunResult& result) {
  const std::shared_ptr<const ControlFacts> facts = std::exchange(result.cluster.control_facts, {});
  if (!facts || result.verdict > RunVerdict::inconclusive) return;
  if (result.failure && !result.is_failure_known) return;
  settle_scripts(scenario, *facts, run, result);
  settle_states(scenario, *facts, run, result);
  settle_verdict(scenario, result);
}

}  // namespace ordeal::tools
