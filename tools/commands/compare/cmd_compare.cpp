#include <nlohmann/json.hpp>

#include "tools/analysis/html/charts.hpp"
#include "tools/analysis/html/html_page.hpp"
#include "tools/commands/compare/comparison_json.hpp"
#include "tools/commands/compare/measured_run.hpp"
#include "tools/commands/compare/sweep_curves.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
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

// One of the two runs being compared.
struct Side {
  std::string name;  // the reference and `--set` options, for display
  ReferencedRun referenced;

  const Scenario& scenario() const { return referenced.scenario.scenario; }
};

Result<Side> side_of(const std::string& reference, const Args& sets, const Invocation& call) {
  ReferencedRun run = ORDEAL_TRY(referenced_run(reference, call.value(flag::kRunsDir), call.color(),
                                                call.specs, call.env, sets));
  add_control_overrides(run);
  std::string name = shell_quote(reference);
  for (const std::string& set : sets) name += " --set " + shell_quote(set);
  return Side{name, run};
}

using Sides = std::array<Side, 2>;

std::string head_text(const char* letter, const Side& side, const std::string& outcome_text) {
  return hanging(std::string(letter) + "  ", side.name) + outcome_text;
}

std::string verdict_text(const Style& style, const Side& side, const RunRecord& record) {
  const std::string head = header_text(style, side.scenario(), record);
  if (record.title.empty()) return head;
  return head +
         hanging("  " + (record.key.code.empty() ? "" : record.key.code + ": "), record.title);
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
                           "</section>\n" + charts_section(charted));
}

std::string runs_document(const Sides& sides, const std::array<MeasuredRun, 2>& runs, Json json,
                          const std::optional<Divergence>& divergence) {
  json["a"] = {{"name", sides[0].name}, {"run", to_json(runs[0].run.record)}};
  json["b"] = {{"name", sides[1].name}, {"run", to_json(runs[1].run.record)}};
  json["divergence"] = divergence_json(divergence);
  return json_document("sim-compare", json);
}

Result<ExitCode> compare_runs(const Sides& sides, const RunFlags& flags, Environment& env) {
  const auto run = [](const Side& side) {
    sim::StackPool stacks(side.scenario().stack_size);
    return measure(side.referenced.scenario, side.referenced.seed, stacks);
  };
  const std::array<MeasuredRun, 2> runs = {run(sides[0]), run(sides[1])};
  const std::optional<Divergence> divergence =
      find_divergence(sides[0].referenced, runs[0].chain, sides[1].referenced, runs[1].chain);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  for (std::size_t i = 0; i < runs.size(); ++i) {
    warn_if_digest_differs(sides[i].referenced, runs[i].run.result.trace.digest, env);
  }
  const auto differences = differences_of(sides[0].scenario(), sides[1].scenario());
  const auto metrics = compare_metrics({runs[0].run.record.metrics}, {runs[1].run.record.metrics});
  const auto before = [&](const Style& style) {
    return head_text("A", sides[0], verdict_text(style, sides[0], runs[0].run.record)) +
           head_text("B", sides[1], verdict_text(style, sides[1], runs[1].run.record)) +
           differences_text(style, differences);
  };
  const std::string after = describe_divergence(divergence, runs[0].chain.size());
  if (flags.format == Format::json) {
    env.out << runs_document(sides, runs, differences_json(differences, metrics), divergence);
  } else {
    const Style style = style_for(env, flags.color, env.out_is_terminal);
    env.out << for_terminal(style,
                            before(style) + metrics_table("  In numbers:", metrics, 1) + after)
            << std::flush;
  }
  if (!flags.diagram) return ExitCode::ok;
  const Style plain{.color = false, .unicode = true};
  ORDEAL_TRY(write_file_atomically(*flags.diagram, report_of(sides, runs, before(plain), after)));
  return ExitCode::ok;
}

ExitCode compare_seeds(const Sides& sides, const RunFlags& flags, Environment& env) {
  const SeedRange seeds = flags.seeds->range;
  const Style style = style_for(env, flags.color, env.out_is_terminal);
  std::string text;
  Json json = {{"seeds", {{"first", seeds.first}, {"last", seeds.last}}}};
  std::array<std::vector<std::vector<Metric>>, 2> numbers;
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const auto begin = std::chrono::steady_clock::now();
    auto measured = measure_seeds(sides[i].referenced.scenario, seeds, flags, env);
    if (!measured) return interrupted_by(Watchdog::interrupted());
    const std::chrono::nanoseconds wall = std::chrono::steady_clock::now() - begin;
    text +=
        head_text(i == 0 ? "A" : "B", sides[i], measured->summary.text(style, wall.count(), false));
    json[i == 0 ? "a" : "b"] = {{"name", sides[i].name},
                                {"verdicts", verdicts_json(verdict_counts(measured->summary))}};
    numbers[i] = std::move(measured->numbers);
  }
  const auto differences = differences_of(sides[0].scenario(), sides[1].scenario());
  const auto metrics = compare_metrics(numbers[0], numbers[1]);
  text += differences_text(style, differences) +
          metrics_table("  Medians:", metrics, numbers[0].size());
  json.update(differences_json(differences, metrics));
  env.out << (flags.format == Format::json ? json_document("sim-compare", json)
                                           : for_terminal(style, text))
          << std::flush;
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
Result<ExitCode> compare_values(const Invocation& call, const RunFlags& flags) {
  Environment& env = call.env;
  if (call.positionals.size() != 1)
    return usage_error("CLI007", "--vary compares one scenario with itself");
  SetOption varied;
  const bool is_set = read_set_option(*call.value(flag::kVary), varied);
  const std::vector<std::string> values = varied_values(varied.value);
  if (!is_set || values.size() < 2 || std::ranges::contains(values, "")) {
    return usage_error("CLI006",
                       "--vary needs a key and at least two values, such as network.loss=0%,5%");
  }
  std::vector<Side> sides;
  for (const std::string& value : values) {
    Args sets = call.values(flag::kSet);
    sets.push_back(varied.path + '=' + value);
    Side side = ORDEAL_TRY(side_of(call.positionals.front(), sets, call));
    sides.push_back(std::move(side));
  }
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  const SeedRange seeds = call.has(flag::kSeeds) ? flags.seeds->range : SeedRange{1, 10};
  ParameterSweep sweep{sides.front().scenario().name, varied.path, seeds, {}, {}};
  for (std::size_t i = 0; i < sides.size(); ++i) {
    const auto measured = measure_seeds(sides[i].referenced.scenario, seeds, flags, env,
                                        !measures_load(sides[i].scenario()));
    if (!measured) return interrupted_by(Watchdog::interrupted());
    sweep.add({values[i], verdict_counts(measured->summary), estimates_of(measured->numbers)},
              sides[i].scenario());
  }
  const Style style = style_for(env, flags.color, env.out_is_terminal);
  env.out << (call.has(flag::kJson)
                  ? json_document("sim-parameter-sweep", parameter_sweep_json(sweep))
                  : for_terminal(style, parameter_sweep_text(sweep)))
          << std::flush;
  if (!flags.diagram) return ExitCode::ok;
  ORDEAL_TRY(write_file_atomically(*flags.diagram, parameter_sweep_html(sweep)));
  return ExitCode::ok;
}

Status check_compare_flags(const Invocation& call) {
  if (call.positionals.size() == 1 && !call.has(flag::kSet)) {
    return usage_error("CLI008",
                       "nothing to compare it with: name another run, or change a key with --set");
  }
  if (call.has(flag::kSeeds) && call.has(flag::kOutput)) {
    return usage_error("CLI007", "--output shows two runs, and --seeds asks for many");
  }
  return {};
}

}  // namespace

Result<ExitCode> cmd_compare(const Invocation& call) {
  Environment& env = call.env;
  RunFlags flags;
  flags.diagram = call.value(flag::kOutput);
  if (call.has(flag::kJson)) flags.format = Format::json;
  ORDEAL_TRY(read_seeds(call, std::nullopt, flags));
  ORDEAL_TRY(read_search_flags(call, flags));
  if (call.has(flag::kVary)) return compare_values(call, flags);
  ORDEAL_TRY(check_compare_flags(call));
  const Side a = ORDEAL_TRY(side_of(call.positionals.front(), {}, call));
  const Side b = ORDEAL_TRY(side_of(call.positionals.back(), call.values(flag::kSet), call));
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  if (call.has(flag::kSeeds)) return compare_seeds({a, b}, flags, env);
  return compare_runs({a, b}, flags, env);
}

}  // namespace ordeal::tools
