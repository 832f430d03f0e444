#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/reference_flags.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

struct ShrinkArgs : SearchArgs {
  std::optional<std::string> output;
};

CommandLine shrink_command_line(ShrinkArgs& args) {
  CommandLine line("shrink", "shrink REF [flags]",
                   "finds a minimal counterexample that violates the same property in the same "
                   "way, and writes it as a scenario. Ctrl-C keeps the best result so far.",
                   {{"shrink @last", "the most recent run, into its folder"},
                    {"shrink FILE@17 --output minimal.yaml", "a scenario and a seed"}});
  line.add({"--output", "FILE", "output file; default: minimal.yaml in the run's folder"},
           args.output);
  add_search_flags(line, args);
  return line;
}

std::string text_of(const CounterexampleFile& found, const std::string& reference) {
  std::string text = counterexample_text(found.counterexample) + '\n';
  text += command_lines("  smaller  ", sim_command("run " + shell_quote(found.file)));
  text += command_lines("  why      ", sim_command("explain " + shell_quote(reference)));
  if (!found.counterexample.is_minimal) {
    text += Watchdog::interrupted() != 0 ? "the search was interrupted" : "the budget ran out";
    text += "; run the command again to continue from this result\n";
  }
  return text + "the smallest of " + counted(found.counterexample.runs, "run") +
         " that were tried\n";
}

}  // namespace

ExitCode cmd_shrink(const Args& arguments, const protocols::ProtocolCatalog& specs,
                    Environment& env) {
  ShrinkArgs args;
  CommandLine line = shrink_command_line(args);
  ExitCode exit = ExitCode::ok;
  RunFlags flags;
  const auto run = read_reference(line, args, arguments, specs, env, exit,
                                  [&] { return read_search_flags(args, env, flags); });
  if (!run) return exit;
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  const std::string& reference = args.reference();
  const auto found = shrink_to_file(*run, reference, args.output.value_or(""), flags, env, exit);
  const Style style = style_for(env, args.color.value_or("auto"), env.out_is_terminal);
  if (found) env.out << for_terminal(style, text_of(*found, reference));
  return exit;
}

std::string shrink_help() {
  ShrinkArgs args;
  return shrink_command_line(args).help();
}

}  // namespace ordeal::tools
