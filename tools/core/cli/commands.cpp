#include "tools/core/cli/commands.hpp"

#include <array>

namespace ordeal::tools {
namespace {

constexpr std::array kCommands = {
    CommandSpec{"run", "simulate scenarios with one or many seeds and check the results", &cmd_run,
                &run_help},
    CommandSpec{"fuzz", "search for bugs with random configurations, workloads and faults",
                &cmd_fuzz, &fuzz_help},
    CommandSpec{"replay", "repeat a run and compare it event by event", &cmd_replay, &replay_help},
    CommandSpec{"shrink", "reduce a failing run to a minimal counterexample", &cmd_shrink,
                &shrink_help},
    CommandSpec{"explain", "explain why a run fails and when the failure became likely",
                &cmd_explain, &explain_help},
    CommandSpec{"open", "open a diagram of a run in the browser", &cmd_open, &open_help},
    CommandSpec{"ui", "browse past sweeps, and drive a cluster by hand in the browser", &cmd_ui,
                &ui_help},
    CommandSpec{"compare", "compare the settings, metrics and traces of two runs", &cmd_compare,
                &compare_help},
    CommandSpec{"trace", "print the events of a run and their causal order", &cmd_trace,
                &trace_help},
    CommandSpec{"keep", "save a failure as a regression test", &cmd_keep, &keep_help},
    CommandSpec{"learn", "work through automatically graded exercises", &cmd_learn, &learn_help},
    CommandSpec{"teach", "create a course from the exercises and grade submissions", &cmd_teach,
                &teach_help},
    CommandSpec{"new", "create a project for your own protocol", &cmd_new, &new_help},
    CommandSpec{"export", "export a run for Perfetto, ShiViz, Jaeger or Jepsen", &cmd_export,
                &export_help},
    CommandSpec{"lint", "validate scenarios without running them", &cmd_lint, &lint_help},
    CommandSpec{"schema", "print the JSON Schema of scenario files, for editors", &cmd_schema,
                &schema_help},
    CommandSpec{"cluster", "run a scenario on real processes, sockets and files", &cmd_cluster,
                &cluster_help},
    CommandSpec{"serve", "run one node of a scenario as a real server", &cmd_serve, &serve_help},
    CommandSpec{"client", "send requests to such servers", &cmd_client, &client_help},
    CommandSpec{"record", "run a workload against a real system, record the history and check it",
                &cmd_record, &record_help},
    CommandSpec{"check", "check recorded histories", &cmd_check, &check_help},
    CommandSpec{"list", "list scenarios, protocols, faults, checkers, models, formats", &cmd_list,
                &list_help},
    CommandSpec{"maelstrom", "test programs written for Maelstrom, using Maelstrom's flags",
                &cmd_maelstrom, &maelstrom_help},
    CommandSpec{"version", "print version information", &cmd_version, &version_help},
};

}  // namespace

std::span<const CommandSpec> commands() { return kCommands; }

std::string_view exit_codes_text() {
  return "0 all pass, or every violation was expected; 1 a violation; 2 inconclusive; 3 broken; "
         "64 bad command line; 65 invalid file; 66 no such file; 70 a bug in sim; 74 the "
         "output could not be written; 130 interrupted by Ctrl-C, 143 by SIGTERM, 141 by SIGPIPE, "
         "if no finished run was a violation. Precedence: 70 "
         "> 1 > 130, 141 and 143 > 3 > 2 > 0.";
}

std::string reference_markdown() {
  terminal() = {};  // make the text independent of the caller's terminal
  std::string page =
      "# The command `sim`\n\nWritten by `sim --reference`; a test compares the two.\n";
  for (const CommandSpec& command : kCommands) {
    page += "\n## sim " + std::string(command.verb) + "\n\n```text\n" + command.help() + "```\n";
  }
  return page + "\n## Exit codes\n\n```text\n" + hanging("", exit_codes_text()) + "```\n";
}

}  // namespace ordeal::tools
