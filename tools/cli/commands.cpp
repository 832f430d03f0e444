#include "tools/cli/commands.hpp"

#include <array>

namespace ordeal::tools {
namespace {

constexpr std::array kCommands = {
    CommandSpec{"run", "one simulation or many: faults, checks, verdict", &cmd_run, &run_help},
    CommandSpec{"replay", "a run again, compared event by event", &cmd_replay, &replay_help},
    CommandSpec{"shrink", "the smallest run that fails in the same way", &cmd_shrink, &shrink_help},
    CommandSpec{"explain", "why a run fails, and since when it had to", &cmd_explain,
                &explain_help},
    CommandSpec{"open", "a run as a picture, in the browser: who sent what to whom", &cmd_open,
                &open_help},
    CommandSpec{"compare", "two runs side by side: settings, numbers, where they part",
                &cmd_compare, &compare_help},
    CommandSpec{"trace", "what happened in a run, and what could have influenced what", &cmd_trace,
                &trace_help},
    CommandSpec{"keep", "a failure as a scenario that is committed, and fails by itself", &cmd_keep,
                &keep_help},
    CommandSpec{"learn", "exercises that grade themselves", &cmd_learn, &learn_help},
    CommandSpec{"teach", "a course of them: handouts, due dates, the grades of a class", &cmd_teach,
                &teach_help},
    CommandSpec{"new", "make a project for a protocol of your own", &cmd_new, &new_help},
    CommandSpec{"export", "a run in the format of another tool: Perfetto, ShiViz, Jaeger, Jepsen",
                &cmd_export, &export_help},
    CommandSpec{"lint", "read scenarios without running them", &cmd_lint, &lint_help},
    CommandSpec{"record", "what a real system does under load and faults, judged", &cmd_record,
                &record_help},
    CommandSpec{"check", "judge recorded histories", &cmd_check, &check_help},
    CommandSpec{"list", "scenarios, protocols, faults, checkers, models, formats", &cmd_list,
                &list_help},
    CommandSpec{"maelstrom", "test programs written for Maelstrom, with its own flags",
                &cmd_maelstrom, &maelstrom_help},
    CommandSpec{"version", "what this sim is", &cmd_version, &version_help},
};

}  // namespace

std::span<const CommandSpec> commands() { return kCommands; }

std::string_view exit_codes_text() {
  return "0 all pass, or every violation was expected; 1 a violation; 2 inconclusive; 3 broken; "
         "64 bad command line; 65 a file that is invalid; 66 no such file; 70 a bug in sim; 74 the "
         "output could not be written; 130 ended by Ctrl-C, 143 by SIGTERM, 141 because nobody "
         "read its output any more, and nothing that had finished was a violation. Of several, 70 "
         "> 1 > 130, 141 and 143 > 3 > 2 > 0.";
}

std::string reference_page() {
  terminal() = {};  // make the text independent of the caller's terminal
  std::string page =
      "# The command `sim`\n\nWritten by `sim --reference`; a test compares the two.\n";
  for (const CommandSpec& command : kCommands) {
    page += "\n## sim " + std::string(command.verb) + "\n\n```text\n" + command.help() + "```\n";
  }
  return page + "\n## Exit codes\n\n```text\n" + hanging("", exit_codes_text()) + "```\n";
}

}  // namespace ordeal::tools
