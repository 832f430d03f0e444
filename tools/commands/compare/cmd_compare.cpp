#include <nlohmann/json.hpp>

#include "tools/analysis/html/charts.hpp"
#include "tools/analysis/html/history_report.hpp"
#include "tools/commands/compare/comparison_text.hpp"
#include "tools/commands/compare/measured_run.hpp"
#include "tools/commands/compare/sweep_curves.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

struct CompareArgs : RunArgs {
  std::optional<std::string> vary;
};

CommandLine compare_command_line(CompareArgs& args) {
  CommandLine line(
      "compare", "compare A [B] [flags]",
      "compares two runs: the differences in their scenarios, their metrics, and "
      "the event at which they diverge. With --vary, compares several values of one key.",
      {{"compare FILE --set network.loss=5%", "a run, and the same with one key changed"},
       {"compare FILE --set network.loss=5% --seeds 50", "the effect over many seeds"},
       {"compare FILE --vary network.loss=0%,1%,5%", "a table with one row for each value"},
       {"compare FILE@1 FILE@2", "two seeds"},
       {"compare @last OTHER.yaml --output a.html", "an HTML report with charts"}});
  line.add_positionals("REF", args.files, 1, 2);
  line.add({"--set", "PATH=VALUE",
            "set a key in B's scenario (without B: in a copy of A's); repeatable"},
           args.sets);
  line.add({"--seeds", "A..B", "compare medians over seeds A to B; a single number N means 1..N"},
           args.seeds);
  line.add({"--vary", "PATH=A,B,C",
            "run each value with --seeds (default: 10); print means and 95% confidence intervals"},
           args.vary);
  line.add({"--json", "", "with --vary: print all metrics as one JSON document"}, args.json);
  line.add({"-j,--jobs", "N", "number of worker processes; default: one per processor"}, args.jobs);
  line.add({"--output", "OUT.html", "also write an HTML report with charts"}, args.diagram);
  line.add_no_exec();
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, args.runs_dir);
  line.add({"--progress", "HOW", "progress on stderr: auto, bar, plain, json or none"},
           args.progress);
  line.add({"--color", "WHEN", "auto, always or never"}, args.color);
  return line;
}

// One of the two runs being compared.
struct Side {
  std::string name;  // the reference and `--set` options, for display
  ReferencedRun referenced;

  const Scenario& scenario() const { return referenced.scenario.scenario; }
};

std::optional<Side> side_of(const std::string& reference, const Args& sets, const RunFlags& flags,
                            const protocols::ProtocolCatalog& specs, Environment& env,
                            ExitCode& exit) {
  const auto run = referenced_run(reference, flags.runs_dir, flags.color, specs, env, exit, sets);
  if (!run) return std::nullopt;
  std::string name = shell_quote(reference);
  for (const std::string& set : sets) name += " --set " + shell_quote(set);
  return Side{name, *run};
}

using Sides = std::array<Side, 2>;

std::string head_text(const char* letter, const Side& side, const std::string& outcome_text) {
  return hanging(std::string(letter) + "  ", side.name) + outcome_text;
}

std::string verdict_text(const Style& style, const Side& side, const RunRecord& record) {
  const std::string head = header_text(style, side.scenario(), record);
  if (record.title.empty()) return head;
  return head + hanging("  " + (record.code.empty() ? "" : record.code + ": "), record.title);
}

// Returns the HTML report. It has the same text as the terminal output, with charts in place of the
// table.
std::string report_of(const Sides& sides, const std::array<MeasuredRun, 2>& runs,
                      const std::string& before, const std::string& after) {
  const auto args = [](const std::string& text) { return "<pre>" + escaped(text) + "</pre>\n"; };
  std::vector<ChartedRun> charted;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const std::string letter = i == 0 ? "A" : "B";
    charted.push_back({letter, sides[i].scenario(), runs[i].run.result, runs[i].counts});
  }
  return html_document(sides[0].name + " and " + sides[1].name,
                       "<section><h1>Two runs compared</h1>\n" + args(before) + args(after) +
                           "</section>\n" + charts_section(charted),
                       "", "");
}

ExitCode write_comparison(const std::string& file, const std::string& html, Environment& env) {
  const std::string problem = write_file_atomically(file, html);
  if (problem.empty()) return ExitCode::ok;
  env.err << list_item_line("error: ", problem);
  return ExitCode::output_lost;
}

ExitCode compare_runs(const Sides& sides, const RunFlags& flags, Environment& env) {
  const auto run = [](const Side& side) {
    sim::StackPool stacks(side.scenario().stack_size);
    return measure(side.referenced.scenario, side.referenced.seed, stacks);
  };
  const std::array<MeasuredRun, 2> runs = {run(sides[0]), run(sides[1])};
  const auto chained = [&](std::size_t i) {
    return ChainedRun{sides[i].scenario(), *sides[i].referenced.scenario.spec,
                      sides[i].referenced.seed, runs[i].chain};
  };
  const std::optional<Divergence> divergence = find_divergence(chained(0), chained(1));
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  for (std::size_t i = 0; i < runs.size(); ++i) {
    warn_if_digest_differs(sides[i].referenced, runs[i].run.result.digest, env);
  }
  const auto before = [&](const Style& style) {
    return head_text("A", sides[0], verdict_text(style, sides[0], runs[0].run.record)) +
           head_text("B", sides[1], verdict_text(style, sides[1], runs[1].run.record)) +
           differences_text(style, differences_of(sides[0].scenario(), sides[1].scenario()));
  };
  const std::string after = describe_divergence(divergence, runs[0].chain.size());
  const Style style = style_for(env, flags.color, env.out_is_terminal);
  const std::string numbers = metrics_table(
      "  In numbers:", compare_metrics({runs[0].run.record.metrics}, {runs[1].run.record.metrics}),
      1);
  env.out << for_terminal(style, before(style) + numbers + after) << std::flush;
  if (!flags.diagram) return ExitCode::ok;
  const Style plain{.color = false, .unicode = true};
  return write_comparison(*flags.diagram, report_of(sides, runs, before(plain), after), env);
}

ExitCode compare_seeds(const Sides& sides, const RunFlags& flags, Environment& env) {
  const SeedRange seeds = flags.seeds->range;
  const Style style = style_for(env, flags.color, env.out_is_terminal);
  std::string text;
  std::array<std::vector<std::vector<Metric>>, 2> numbers;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const auto begin = std::chrono::steady_clock::now();
    auto measured = measure_seeds(sides[i].referenced.scenario, seeds, flags, env);
    if (!measured) return interrupted_by(Watchdog::interrupted());
    const std::chrono::nanoseconds wall = std::chrono::steady_clock::now() - begin;
    text +=
        head_text(i == 0 ? "A" : "B", sides[i], measured->summary.text(style, wall.count(), false));
    numbers[i] = std::move(measured->numbers);
  }
  text += differences_text(style, differences_of(sides[0].scenario(), sides[1].scenario()));
  text += metrics_table("  Medians:", compare_metrics(numbers[0], numbers[1]), numbers[0].size());
  env.out << for_terminal(style, text) << std::flush;
  return ExitCode::ok;
}

// Splits the values of --vary at the commas outside brackets and quotes.
std::vector<std::string> varied_values(const std::string& text) {
  std::vector<std::string> values(1);
  int depth = 0;
  bool is_quoted = false;
  for (const char c : text) {
    if (c == '"') is_quoted = !is_quoted;
    if (!is_quoted) depth += (c == '[' || c == '{') - (c == ']' || c == '}');
    if (c == ',' && depth == 0 && !is_quoted) {
      values.emplace_back();
    } else if (c != ' ' || !values.back().empty()) {
      values.back() += c;
    }
  }
  return values;
}

// Loads all scenarios before it runs any, so that a wrong value is reported at once.
ExitCode compare_values(const CompareArgs& args, const RunFlags& flags,
                        const protocols::ProtocolCatalog& specs, Environment& env) {
  SetOption varied;
  read_set_option(*args.vary, varied);
  const std::vector<std::string> values = varied_values(varied.value);
  std::vector<Side> sides;
  for (const std::string& value : values) {
    Args sets = args.sets;
    sets.push_back(varied.path + '=' + value);
    ExitCode exit = ExitCode::ok;
    std::optional<Side> side = side_of(args.files.front(), sets, flags, specs, env, exit);
    if (!side) return exit;
    sides.push_back(*std::move(side));
  }
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  const SeedRange seeds = args.seeds ? flags.seeds->range : SeedRange{1, 10};
  ParameterSweep sweep{sides.front().scenario().name, varied.path, seeds, {}, {}};
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const auto measured = measure_seeds(sides[i].referenced.scenario, seeds, flags, env,
                                        !measures_load(sides[i].scenario()));
    if (!measured) return interrupted_by(Watchdog::interrupted());
    ParameterSweep::Row row{values[i], {}, estimates_of(measured->numbers)};
    for (std::size_t verdict = 0; verdict < row.verdicts.size(); ++verdict) {
      row.verdicts[verdict] = measured->summary.with(static_cast<RunVerdict>(verdict));
    }
    sweep.add(std::move(row), sides[i].scenario());
  }
  const Style style = style_for(env, flags.color, env.out_is_terminal);
  env.out << (args.json ? compact_json(parameter_sweep_json(sweep)) + '\n'
                        : for_terminal(style, parameter_sweep_text(sweep)))
          << std::flush;
  if (!flags.diagram) return ExitCode::ok;
  return write_comparison(*flags.diagram, parameter_sweep_html(sweep), env);
}

std::optional<UsageError> contradiction_in_sweep(const CompareArgs& args) {
  if (args.files.size() != 1)
    return UsageError{"CLI007", "--vary compares one scenario with itself"};
  SetOption varied;
  const bool is_set = read_set_option(*args.vary, varied);
  const std::vector<std::string> values = varied_values(varied.value);
  if (is_set && values.size() > 1 && std::ranges::count(values, "") == 0) return std::nullopt;
  return UsageError{"CLI006",
                    "--vary needs a key and at least two values, such as network.loss=0%,5%"};
}

std::optional<UsageError> contradiction_in(const CompareArgs& args) {
  if (args.vary) return contradiction_in_sweep(args);
  if (args.json) return UsageError{"CLI007", "--json needs --vary"};
  if (args.files.size() == 1 && args.sets.empty()) {
    return UsageError{"CLI008",
                      "nothing to compare it with: name another run, or change a key with --set"};
  }
  if (args.seeds && args.diagram) {
    return UsageError{"CLI007", "--output shows two runs, and --seeds asks for many"};
  }
  return std::nullopt;
}

}  // namespace

ExitCode cmd_compare(const Args& arguments, const protocols::ProtocolCatalog& specs,
                     Environment& env) {
  CompareArgs args;
  CommandLine line = compare_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const auto read = read_run_flags(args, env);
  const auto* wrong = std::get_if<UsageError>(&read);
  const auto error = wrong != nullptr ? std::optional(*wrong) : contradiction_in(args);
  if (error) {
    const Style style = style_for(env, "auto", env.err_is_terminal);
    return report_usage_error(*error, line.usage(), style, env);
  }
  const RunFlags& flags = std::get<RunFlags>(read);
  if (args.vary) return compare_values(args, flags, specs, env);
  const auto a = side_of(args.files.front(), {}, flags, specs, env, exit);
  if (!a) return exit;
  const auto b = side_of(args.files.back(), args.sets, flags, specs, env, exit);
  if (!b) return exit;
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  return args.seeds ? compare_seeds({*a, *b}, flags, env) : compare_runs({*a, *b}, flags, env);
}

std::string compare_help() {
  CompareArgs args;
  return compare_command_line(args).help();
}

}  // namespace ordeal::tools
