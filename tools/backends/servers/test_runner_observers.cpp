// Implements the part of TestRunner that follows the processes of a running command.

#include <algorithm>

#include "tools/backends/servers/fail_fast.hpp"
#include "tools/backends/servers/runner_plugins.hpp"
#include "tools/backends/servers/script_source.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/backends/supervisor/command_callbacks.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Passes the callbacks of `command` to the member functions of `observer` that have their names.
// `host` may be null.
template <class Observer>
void observe(sim::process::Command& command, [[maybe_unused]] sim::process::Host* host,
             Observer& observer) {
  if constexpr (requires { &Observer::on_output; }) {
    prepend(command.on_output, [&observer, host](int, std::string_view bytes) {
      observer.on_output(bytes, host != nullptr ? host->last_writer() : 0);
    });
    prepend(command.on_redirected_output,
            std::bind_front(&Observer::on_redirected_output, &observer));
  }
  prepend(command.on_program_start, std::bind_front(&Observer::on_program_start, &observer));
  if constexpr (requires { &Observer::on_file_read; })
    prepend(command.on_file_read, std::bind_front(&Observer::on_file_read, &observer));
  if constexpr (requires { &Observer::on_file_created; })
    prepend(command.on_file_created, std::bind_front(&Observer::on_file_created, &observer));
  if constexpr (requires { &Observer::on_child_exit; })
    prepend(command.on_child_exit, std::bind_front(&Observer::on_child_exit, &observer));
}

sim::process::RunningProcess running_process(sim::process::Host& host, int process) {
  return host.find_process(process).value_or(sim::process::RunningProcess{});
}

// Returns true if a program around `process` decides on the `exitcode` of `multiprocessing`.
bool tests_exit_code(const CommandPrograms& programs, int process) {
  static const LogPattern decision("(assert|if |exit\\(|return )[^\n]*\\.exitcode");
  for (auto* each = programs.find(programs.owner_of(process)); each != nullptr;
       each = programs.find(each->parent)) {
    if (decision.match(programs.source_of(*each).text())) return true;
  }
  return false;
}

// Returns true if `process` is named like a wait, or its script repeats it until it succeeds.
bool waits(const CommandPrograms& programs, int process) {
  const CommandPrograms::Process* step = programs.find(programs.owner_of(process));
  const CommandPrograms::Process* script = step != nullptr ? programs.find(step->parent) : nullptr;
  return script != nullptr && (step_name(step->program).starts_with("wait") ||
                               programs.source_of(*script).may_retry(step->first_program));
}

bool is_named_like_test(const sim::process::ExecutedProgram& program) {
  static const LogPattern test(
      "^[^ ]*([Tt]est|spec|check|verify|smoke|e2e|integration|acceptance|mocha)"),
      probe("^wait[^ ]*|(health|ready|readiness)[-_]?check|check[-_]?(health|ready)");
  return test.match(probe.replace_all(step_name(program), "")).has_value();
}

}  // namespace

std::function<sim::process::RunningProcess(int)> TestRunner::process_finder(const Test& test) {
  return [host = sim::process::Host::of(*test.node)](int process) {
    return running_process(*host, process);
  };
}

// Records the failed tests of a process that has used only healthy servers. A process without any
// contact may merely print the results of an earlier step.
void TestRunner::note_unaffected_step(Execution& execution, int process, sim::Time began) {
  const Test& test = *execution.test;
  if (outages_.empty() || !contacts_.is_active(test.node->id(), began) ||
      outages_.explain(property_failure(test.name, {}), test.node->id(), began))
    return;
  std::ranges::copy_if(
      execution.steps->failures_of(process), std::back_inserter(execution.unaffected),
      [&](const ReportedTest& failed) { return !has_test(execution.failed_before_exec, failed); });
}

void TestRunner::note_missing_events(const Execution& execution) {
  if (!execution.progress.lacks_events()) return;
  caveats_.insert(execution.test->name +
                  " has a runner whose plugin did not work, so only its output counts; let it list "
                  "each test, as with -v");
}

// Returns true if a known entry names `failed`, which is from an event of the command `test`. Its
// site, and its name in the output, are compared once the runner has exited.
bool TestRunner::is_listed(const Test& test, const ReportedTest& failed) const {
  const ExpectedFailures& expected = control_.failures();
  const auto is_listed_as = [&](const ReportedTest& printed) {
    return expected.is_known_at_any_site(test.name, key_of_test(printed));
  };
  return is_listed_as(failed) || std::ranges::any_of(expected.known, [&](const KnownFailure& each) {
           const FailureKey key = each.pattern.literal_key();
           const ReportedTest printed{key.subject, suite_of({"", key.cause})};
           return is_printed_as(failed, printed) && is_listed_as(printed);
         });
}

// Returns false if `event` is a question whose answer is no.
bool TestRunner::accepts(const Execution& execution, const RunnerEvent& event, int process) const {
  using enum RunnerEvent::Kind;
  const auto is_named = std::bind_front(&TestRunner::is_listed, this, std::cref(*execution.test));
  if (event.kind == keep_going) return control_.failures().has_entry_for(execution.test->name);
  if (event.kind == known) return is_named(event.test);
  if (event.kind == known_error)
    return control_.failures().is_known(execution.test->name, key_of_test(event.test));
  if (event.kind != mask) return true;
  const std::vector<ReportedTest> tests = execution.progress.maskable_failures(process);
  return !tests.empty() && std::ranges::all_of(tests, is_named);
}

// Adds `execution.progress` to the receivers of the callbacks of `command`.
void TestRunner::follow_progress(Execution& execution, sim::process::Command& command) {
  sim::process::Host* host = sim::process::Host::of(*execution.test->node);
  if (host != nullptr) {
    execution.progress = {process_finder(*execution.test), file_reader(*execution.test)};
    const bool keeps_going = control_.failures().has_entry_for(execution.test->name);
    command.edit_program = [host, keeps_going, &execution](const auto& program, int process) {
      auto edits = keeps_going && !execution.progress.is_within_test(process)
                       ? turn_off_fail_fast(program)
                       : sim::process::ProgramEdits{};
      std::ranges::copy(load_runner_plugin(*host, program, process),
                        std::back_inserter(edits.variables));
      return edits;
    };
  }
  const auto note_outage = [this, &execution] {
    if (!execution.progress_before_outage && follows_server_failure(execution))
      execution.progress_before_outage = execution.progress.failures();
  };
  const auto add_output = [note_outage, &execution](int stream, std::string_view bytes, int id) {
    note_outage();
    execution.progress.on_output(stream, bytes, id);
  };
  command.on_channel_write = [this, note_outage, &execution](std::string_view bytes, int process) {
    note_outage();
    const std::optional<RunnerEvent> event = RunnerEvent::parse(bytes);
    if (event && event->kind == RunnerEvent::Kind::lost_assertion)
      return execution.has_lost_assertion = true;
    if (!event || !accepts(execution, *event, process) ||
        !execution.progress.on_event(*event, process))
      return false;
    if (!event->is_query()) execution.passed_runners.on_event(*event, process);
    execution.skip_probes.on_event(*event, process);
    return true;
  };
  prepend(command.on_output, [add_output, host](int stream, std::string_view bytes) {
    add_output(stream, bytes, host != nullptr ? host->last_writer() : 0);
  });
  prepend(command.on_redirected_output, std::bind_front(add_output, RunnerProgress::kRedirected));
  prepend(command.on_file_read,
          std::bind_front(&RunnerProgress::on_file_read, &execution.progress));
  prepend(command.on_child_exit, [this, &execution](const sim::process::ChildExit& child) {
    if (execution.progress.is_dry_run(child.id)) execution.dry_run_ended = world_.now();
    execution.progress.on_child_exit(child);
  });
  prepend(command.on_program_start,
          std::bind_front(&RunnerProgress::on_program_start, &execution.progress));
  prepend(command.on_program_start, [&execution](const auto& program, int, int) {
    execution.has_run_only_make &= is_make(program.name);
  });
  prepend(command.on_file_created,
          std::bind_front(&RunnerProgress::on_file_created, &execution.progress));
}

// Resets `execution.probes` once a test may have used the network.
void TestRunner::follow_network(Execution& execution, sim::process::Command& command) {
  sim::process::Host* host = sim::process::Host::of(*execution.test->node);
  std::optional<Probes>& probes = execution.probes;
  command.on_network_use = [this, host, &execution, &probes](int process) {
    execution.last_network_use = world_.now();
    ++execution.actions[""];
    execution.skip_probes.on_network_use(
        process, running_process(*host, process).name.starts_with("python"));
    if (!probes) return;
    probes->output_size = execution.output.size();
    probes->has_later_step = false;
    if (execution.progress.have_tests_begun(process) || running_process(*host, process).parent == 0)
      return probes.reset();
    if (!probes->processes.contains(process))
      probes->have_only_waited &= waits(execution.programs, process);
    while (process != 0 && probes->processes.insert(process).second) {
      const sim::process::RunningProcess step = running_process(*host, process);
      if (step.parent != 0 && is_named_like_test({step.name, step.arguments}))
        return probes.reset();
      process = step.parent;
    }
  };
  command.on_connect = [this, host, &execution, &probes](sim::NodeId peer, int process) {
    if (!probes || !listens_like_server(*execution.test->node)) return;
    const sim::process::RunningProcess step = running_process(*host, process);
    const bool is_copy = peer == execution.test->node->id();
    (is_copy ? probes->copy_steps : probes->remote_steps)
        .insert(request_name({step.name, step.arguments}));
    if (is_copy && !probes->copy_used_at) probes->copy_used_at = world_.now();
  };
  prepend(command.on_file_created, [&probes](const std::string& path, int process) {
    if (probes && !path.starts_with("/dev/")) probes->writers.insert(process);
  });
  prepend(command.on_program_start, [&probes](const auto& program, int, int) {
    if (probes)
      probes->has_later_step |= !is_shell_utility(program.name) || runs_scripts(program.name);
  });
  const auto add_output = [&probes](std::string_view bytes, int process) {
    if (probes && probes->processes.contains(process)) append_output(probes->output, bytes);
  };
  prepend(command.on_redirected_output, add_output);
  prepend(command.on_output, [add_output, host](int, std::string_view bytes) {
    add_output(bytes, host != nullptr ? host->last_writer() : 0);
  });
}

// Attaches the observers that only record what the processes do.
void TestRunner::follow_scripts(Execution& execution, sim::process::Command& command) {
  const Test& test = *execution.test;
  sim::process::Host* host = sim::process::Host::of(*test.node);
  observe(command, host, execution.passed_runners);
  observe(command, host, execution.retried_steps);
  if (is_guarded(test) && control_.failures().guarded.subject.empty()) {
    ScriptChecks* checks = &execution.checks.emplace(execution.programs);
    prepend(command.on_file_read, std::bind_front(&ScriptChecks::on_file_read, checks));
    prepend(command.on_file_created, std::bind_front(&ScriptChecks::on_file_created, checks));
  }
  prepend(command.on_program_start, [&execution](const auto& program, int process, int parent) {
    execution.programs.on_program_start(program, process, parent);
    if (execution.steps) ++execution.actions[step_name(program)];
    execution.failed_steps.on_program_start(program, process);
    if (execution.checks) execution.checks->on_program_start(program, process);
  });
  prepend(command.on_file_read,
          std::bind_front(&CommandPrograms::on_file_read, &execution.programs));
  command.serves_script = std::bind_front(&CommandPrograms::serves_script, &execution.programs);
  command.read_script = std::bind_front(&CommandPrograms::read_script, &execution.programs);
  const auto add_output = [&execution](bool is_visible, std::string_view bytes, int process) {
    execution.failed_steps.on_output(bytes, process, is_visible);
    execution.lost_checks.on_output(bytes, process, is_visible);
    if (bytes.contains("AssertionError"))
      execution.tests_exit_of_process |= tests_exit_code(execution.programs, process);
    if (execution.checks) execution.checks->on_output(bytes, process, is_visible);
  };
  prepend(command.on_redirected_output, std::bind_front(add_output, false));
  prepend(command.on_output, [add_output, host](int, std::string_view bytes) {
    add_output(true, bytes, host != nullptr ? host->last_writer() : 0);
  });
}

// REQUIRES: RunnerProgress has seen this exit.
void TestRunner::on_child_exit(Execution& execution, sim::process::ChildExit child) {
  sim::Node& node = *execution.test->node;
  if (const ForcedChecks* forced = forced_checks(*execution.test);
      forced != nullptr && child.status.code != 0 &&
      forced->steps.contains(child.program.arguments)) {
    child.status = {};
    sim::process::Host::of(node)->mask_exit_code(child.id, 0);
  }
  const FailedSteps steps = execution.failed_steps.on_child_exit(child);
  execution.lost_checks.on_child_exit(child);
  if (execution.checks) execution.checks->on_child_exit(child);
  execution.programs.on_child_exit(child);
  if (!execution.steps) return;
  sim::process::Host& host = *sim::process::Host::of(node);
  note_unaffected_step(execution, child.id, world_.now() - (child.ended - child.started));
  std::optional<Recipe> recipe = recipe_of(child, host);
  if (recipe) recipe->steps = steps;
  if (recipe && !child.status.is_success()) recipe->line = execution.failed_steps.last_line();
  const std::optional<int> code =
      execution.steps->on_exit(child, recipe, execution.progress.failed_step());
  if (!code) return;
  host.mask_exit_code(child.id, *code);
  control_.announce(node, child.program.name +
                              " reports only known failures, so its parent sees exit code " +
                              std::to_string(*code));
}

// Sets `execution.sources`. Unless the command is guarded, only Go needs them.
void TestRunner::follow_sources(Execution& execution, sim::process::Command& command) {
  const bool has_guard = is_guarded(*execution.test);
  prepend(command.on_file_read, [has_guard, &execution](const std::string& path, int) {
    if (path.ends_with("_test.go") || (path.ends_with(".go") && path.starts_with(kProjectFolder)) ||
        (has_guard && (is_javascript_source(path) || path.ends_with(kCTestFile))))
      execution.sources.insert(path);
  });
}

// Sets `execution.steps` if the scenario has known failures, or guards a target of make.
void TestRunner::follow_steps(Execution& execution, sim::process::Command& command) {
  const Test& test = *execution.test;
  const ExpectedFailures& expected = control_.failures();
  const bool has_target =
      is_target_cause(expected.guarded.cause) ||
      std::ranges::any_of(expected.known, [](const KnownFailure& known) {
        return is_target_cause(known.pattern.cause) || known.pattern.cause.starts_with('*');
      });
  if (!has_target && expected.known.empty()) return;
  if (has_target) request_target_names(command);
  sim::process::Host& host = *sim::process::Host::of(*test.node);
  TestSteps& steps = execution.steps.emplace(
      std::bind_front(&TestRunner::read_output, this, std::cref(execution)), file_reader(test),
      std::bind_front(&TestRunner::is_known, this, std::cref(execution)),
      [&](const std::string& name) {
        return name.empty() ? expected.has_entry_for(test.name)
                            : expected.is_known_at_any_site(test.name, {name, ""});
      },
      [&host](const std::string& path) { return host.list_folder(path); });
  observe(command, &host, steps);
  prepend(command.on_output, [&](int stream, std::string_view bytes) {
    if (stream == 2) steps.on_error_output(bytes, host.last_writer());
  });
  command.on_exec = [&](const sim::process::ExecutedProgram&) {
    execution.last_exec = world_.now();
    execution.failed_before_exec = read_output(execution, execution.output, {}).failed;
  };
  command.on_piped_input = std::bind_front(&TestSteps::on_piped_input, &steps);
}

// REQUIRES: `command` has all its other callbacks.
void TestRunner::mask_compiled_runners(Execution& execution, sim::process::Command& command) {
  sim::process::Host& host = *sim::process::Host::of(*execution.test->node);
  TestSteps& steps = *execution.steps;
  command.masked_results = TestSteps::compiled_results();
  command.masks_result = std::bind_front(&TestSteps::masks_result, &steps);
  command.on_main_exit = [&, next = command.on_main_exit](sim::process::ExitStatus status) {
    next(steps.unmasked_status(steps.first_process(), status));
  };
  command.on_child_exit = [&, next = command.on_child_exit](sim::process::ChildExit child) {
    const bool has_succeeded = child.status.is_success();
    child.status = steps.unmasked_status(child.id, child.status);
    if (has_succeeded && child.status.code != 0) host.mask_exit_code(child.id, child.status.code);
    next(child);
  };
}

}  // namespace ordeal::tools
