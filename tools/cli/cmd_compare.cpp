#include "tools/app/measured_run.hpp"
#include "tools/app/referenced_run.hpp"
#include "tools/cli/commands.hpp"
#include "tools/cli/run_flags.hpp"
#include "tools/cli/usage.hpp"
#include "tools/report/comparison_text.hpp"
#include "tools/report/html/charts.hpp"
#include "tools/report/html/page.hpp"
#include "tools/report/run_page.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/support/atomic_file.hpp"
#include "tools/support/markup.hpp"
#include "tools/support/shell_word.hpp"

namespace ordeal::tools {
namespace {

CommandLine compare_command_line(RunArgs& words) {
  CommandLine line(
      "compare", "compare A [B] [flags]",
      "compares two runs: the differences in their scenarios, their metrics, and "
      "the event at which they diverge.",
      {{"compare FILE --set network.loss=5%", "a run, and the same with one key changed"},
       {"compare FILE --set network.loss=5% --seeds 50", "the effect over many seeds"},
       {"compare FILE@1 FILE@2", "two seeds"},
       {"compare @last OTHER.yaml --output a.html", "an HTML report with charts"}});
  line.add_positionals("REF", words.files, 1, 2);
  line.add({"--set", "PATH=VALUE",
            "set a key in B's scenario (without B: in a copy of A's); repeatable"},
           words.sets);
  line.add({"--seeds", "A..B", "compare medians over seeds A to B; a single number N means 1..N"},
           words.seeds);
  line.add({"-j,--jobs", "N", "number of worker processes; default: one per processor"},
           words.jobs);
  line.add({"--output", "OUT.html", "also write an HTML report with charts"}, words.picture);
  line.add_no_exec();
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, words.runs_dir);
  line.add({"--progress", "HOW", "progress on stderr: auto, bar, plain, json or none"},
           words.progress);
  line.add({"--color", "WHEN", "auto, always or never"}, words.color);
  return line;
}

// One of the two runs being compared.
struct Side {
  std::string name;  // the reference and `--set` options, for display
  ReferencedRun asked;

  const Scenario& scenario() const { return asked.scenario.scenario; }
};

std::optional<Side> side_of(const std::string& reference, const Args& sets, const RunFlags& flags,
                            const ProtocolSpecs& specs, Environment& env, ExitCode& exit) {
  const auto run = referenced_run(reference, flags.runs_dir, flags.color, specs, env, exit, sets);
  if (!run) return std::nullopt;
  std::string name = shell_word(reference);
  for (const std::string& set : sets) name += " --set " + shell_word(set);
  return Side{name, *run};
}

using Sides = std::array<Side, 2>;

std::string head_text(const char* letter, const Side& side, const std::string& came_of_it) {
  return hanging(std::string(letter) + "  ", side.name) + came_of_it;
}

std::string verdict_text(const Style& style, const Side& side, const RunRecord& record) {
  const std::string head = header_text(style, side.scenario(), record);
  if (record.title.empty()) return head;
  return head + hanging("  " + (record.code.empty() ? "" : record.code + ": "), record.title);
}

// Returns the HTML report. It has the same text as the terminal output, with charts in place of the
// table.
std::string page_of(const Sides& sides, const std::array<MeasuredRun, 2>& runs,
                    const std::string& before, const std::string& after) {
  const auto words = [](const std::string& text) { return "<pre>" + escaped(text) + "</pre>\n"; };
  std::vector<ChartedRun> charted;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const std::string letter = i == 0 ? "A" : "B";
    charted.push_back({letter, sides[i].scenario(), runs[i].run.result, runs[i].counts});
  }
  return html_page(sides[0].name + " and " + sides[1].name,
                   "<section><h1>Two runs compared</h1>\n" + words(before) + words(after) +
                       "</section>\n" + charts_section(charted),
                   "", "");
}

ExitCode compare_runs(const Sides& sides, const RunFlags& flags, Environment& env) {
  const auto run = [](const Side& side) {
    sim::StackPool stacks(side.scenario().stack_size);
    return measure(side.asked.scenario, side.asked.seed, stacks);
  };
  const std::array<MeasuredRun, 2> runs = {run(sides[0]), run(sides[1])};
  const auto chained = [&](std::size_t i) {
    return ChainedRun{sides[i].scenario(), *sides[i].asked.scenario.spec, sides[i].asked.seed,
                      runs[i].chain};
  };
  const std::optional<Divergence> found_divergence = find_divergence(chained(0), chained(1));
  if (const int signal = RunWatch::interrupted()) return interrupted_by(signal);
  for (std::size_t i = 0; i < runs.size(); ++i) {
    warn_of_another_trace(sides[i].asked, runs[i].run.result.digest, env);
  }
  const auto before = [&](const Style& style) {
    return head_text("A", sides[0], verdict_text(style, sides[0], runs[0].run.record)) +
           head_text("B", sides[1], verdict_text(style, sides[1], runs[1].run.record)) +
           differences_text(style, differences_of(sides[0].scenario(), sides[1].scenario()));
  };
  const std::string after = describe_divergence(found_divergence, runs[0].chain.size());
  const Style style = style_for(env, flags.color, env.out_is_terminal);
  const std::string numbers = numbers_text(
      "  In numbers:", compared({runs[0].run.record.numbers}, {runs[1].run.record.numbers}), 1);
  env.out << for_terminal(style, before(style) + numbers + after) << std::flush;
  if (!flags.picture) return ExitCode::ok;
  const Style plain{.color = false, .unicode = true};
  const std::string problem =
      write_file_atomically(*flags.picture, page_of(sides, runs, before(plain), after));
  if (problem.empty()) return ExitCode::ok;
  env.err << listed_line("error: ", problem);
  return ExitCode::output_lost;
}

ExitCode compare_seeds(const Sides& sides, const RunFlags& flags, Environment& env) {
  const SeedRange seeds = flags.seeds->range;
  const Style style = style_for(env, flags.color, env.out_is_terminal);
  std::string text;
  std::array<std::vector<std::vector<Number>>, 2> numbers;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const auto begin = std::chrono::steady_clock::now();
    auto measured = measure_seeds(sides[i].asked.scenario, seeds, flags, env);
    if (!measured) return interrupted_by(RunWatch::interrupted());
    const std::chrono::nanoseconds wall = std::chrono::steady_clock::now() - begin;
    text +=
        head_text(i == 0 ? "A" : "B", sides[i], measured->tally.text(style, wall.count(), false));
    numbers[i] = std::move(measured->numbers);
  }
  text += differences_text(style, differences_of(sides[0].scenario(), sides[1].scenario()));
  text += numbers_text("  Medians:", compared(numbers[0], numbers[1]), numbers[0].size());
  env.out << for_terminal(style, text) << std::flush;
  return ExitCode::ok;
}

std::optional<UsageError> contradiction_in(const RunArgs& words) {
  if (words.files.size() == 1 && words.sets.empty()) {
    return UsageError{"CLI008",
                      "nothing to compare it with: name another run, or change a key with --set"};
  }
  if (words.seeds && words.picture) {
    return UsageError{"CLI007", "--output shows two runs, and --seeds asks for many"};
  }
  return std::nullopt;
}

}  // namespace

ExitCode cmd_compare(const Args& arguments, const ProtocolSpecs& specs, Environment& env) {
  RunArgs words;
  CommandLine line = compare_command_line(words);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const auto read = read_run_flags(words, env);
  const auto* wrong = std::get_if<UsageError>(&read);
  const auto error = wrong != nullptr ? std::optional(*wrong) : contradiction_in(words);
  if (error) {
    const Style style = style_for(env, "auto", env.err_is_terminal);
    return report_usage_error(*error, line.usage(), style, env);
  }
  const RunFlags& flags = std::get<RunFlags>(read);
  const auto a = side_of(words.files.front(), {}, flags, specs, env, exit);
  if (!a) return exit;
  const auto b = side_of(words.files.back(), words.sets, flags, specs, env, exit);
  if (!b) return exit;
  RunWatch::forget_interrupt();
  const RunWatch watch(&end_spinning);
  return words.seeds ? compare_seeds({*a, *b}, flags, env) : compare_runs({*a, *b}, flags, env);
}

std::string compare_help() {
  RunArgs words;
  return compare_command_line(words).help();
}

}  // namespace ordeal::tools
