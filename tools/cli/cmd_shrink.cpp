#include "tools/app/counterexample_file.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/reference_flags.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/report/counterexample_text.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/support/numbers.hpp"
#include "tools/support/shell_word.hpp"

namespace ordeal::tools {
namespace {

struct ShrinkArgs : ReferenceArgs {
  std::optional<std::string> output;
};

CommandLine shrink_command_line(ShrinkArgs& words) {
  CommandLine line("shrink", "shrink REF [flags]",
                   "finds a minimal counterexample that violates the same property in the same "
                   "way, and writes it as a scenario without randomness.",
                   {{"shrink @last", "the most recent run, into its folder"},
                    {"shrink FILE@17 --output small.yaml", "a scenario and a seed"}});
  line.add({"--output", "FILE", "output file; default: small.yaml in the run's folder"},
           words.output);
  add_reference(line, words);
  return line;
}

std::string text_of(const SmallFile& found, const std::string& reference) {
  std::string text = small_run_text(found.small.scenario, found.small.is_minimal) + '\n';
  text += command_lines("  smaller  ", as_typed("run " + shell_word(found.file)));
  text += command_lines("  why      ", as_typed("explain " + shell_word(reference)));
  return text + "the smallest of " + counted(found.small.runs, "run") + " that were tried\n";
}

}  // namespace

ExitCode cmd_shrink(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  ShrinkArgs words;
  CommandLine line = shrink_command_line(words);
  ExitCode exit = ExitCode::ok;
  const auto run = read_reference(line, words, arguments, specs, env, exit);
  if (!run) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  const std::string& reference = words.reference();
  const auto found = find_small_file(*run, reference, words.output.value_or(""), env, exit);
  const Style style = style_for(env, words.color.value_or("auto"), env.out_is_terminal);
  if (found) env.out << for_terminal(style, text_of(*found, reference));
  return exit;
}

std::string shrink_help() {
  ShrinkArgs words;
  return shrink_command_line(words).help();
}

}  // namespace ordeal::tools
