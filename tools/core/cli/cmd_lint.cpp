#include <nlohmann/json.hpp>

#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {
namespace {

struct LintArgs {
  Args files;
  Args sets;
  std::optional<std::string> runs_dir;
  std::optional<std::string> color;
  bool json = false;
};

CommandLine lint_command_line(LintArgs& args) {
  CommandLine line("lint", "lint FILE... [flags]",
                   "validates scenarios without running them and reports all errors.",
                   {{"lint scenarios/raft", "all scenarios in a folder"},
                    {"lint FILE --set network.loss=5%", "with one key changed"}});
  line.add_positionals("FILE", args.files, 1, 0);
  line.add({"--set", "PATH=VALUE", "set a key before validating; repeatable"}, args.sets);
  line.add_no_exec();
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, args.runs_dir);
  line.add({"--json", "", "print one JSON document"}, args.json);
  line.add({"--color", "WHEN", "auto, always or never"}, args.color);
  return line;
}

Json diagnostic_json(const Diagnostic& diagnostic) {
  Json json = {{"severity", diagnostic.severity == Severity::error ? "error" : "warning"},
               {"code", diagnostic.code},
               {"message", diagnostic.message},
               {"file", diagnostic.location.file},
               {"line", diagnostic.location.line},
               {"column", diagnostic.location.column}};
  if (!diagnostic.suggestion.empty()) json["suggestion"] = diagnostic.suggestion;
  if (!diagnostic.help.empty()) json["help"] = diagnostic.help;
  return json;
}

struct LintCount {
  std::uint64_t good = 0;
  std::uint64_t bad = 0;
  std::vector<Diagnostic> all;
  std::size_t omitted_count = 0;
  ExitCode exit = ExitCode::ok;
};

void take(const LoadedScenario& loaded, LintCount& count) {
  ++(loaded.scenario ? count.good : count.bad);
  count.all.insert(count.all.end(), loaded.diagnostics.begin(), loaded.diagnostics.end());
  count.omitted_count += loaded.omitted_count;
  if (!loaded.scenario && count.exit == ExitCode::ok) {
    count.exit = loaded.is_unreadable ? ExitCode::not_found : ExitCode::invalid_file;
  }
}

LintCount lint_all(const NamedScenarios& named, const std::vector<SetOption>& sets,
                   const protocols::ProtocolCatalog& specs, Environment& env) {
  LintCount count;
  for (const NamedFile& each : named.files) {
    take(load_scenario(each.file, specs, sets, env.shared, load_options(env)), count);
  }
  for (const std::string& folder : named.empty_folders) {
    env.err << list_item_line("warning: ", empty_folder_text(folder));
    count.exit = worse(count.exit, ExitCode::inconclusive);
  }
  return count;
}

}  // namespace

ExitCode cmd_lint(const Args& arguments, const protocols::ProtocolCatalog& specs,
                  Environment& env) {
  LintArgs args;
  CommandLine line = lint_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const Style plain = style_for(env, "auto", env.err_is_terminal);
  const std::string color = args.color.value_or("auto");
  if (const auto error = check_color(color)) {
    return report_usage_error(*error, line.usage(), plain, env);
  }
  std::vector<SetOption> sets;
  if (const auto error = read_sets(args.sets, sets)) {
    return report_usage_error(*error, line.usage(), plain, env);
  }
  const auto named = named_scenarios(args.files, runs_folder(args.runs_dir, env), env);
  if (!named) return ExitCode::not_found;
  const LintCount count = lint_all(*named, sets, specs, env);
  if (args.json) {
    Json document = {{"format", "sim-lint"}, {"version", 1}, {"diagnostics", Json::array()}};
    for (const Diagnostic& each : count.all)
      document["diagnostics"].push_back(diagnostic_json(each));
    document["passed"] = count.good;
    document["failed"] = count.bad;
    env.out << document.dump(2, ' ', false, Json::error_handler_t::replace) << '\n';
    return count.exit;
  }
  const Style style = style_for(env, color, env.out_is_terminal);
  for (const Diagnostic& each : count.all) {
    env.out << for_terminal(style, render(each, style.color)) << '\n';
  }
  if (!count.all.empty()) env.out << summary_text(count.all, count.omitted_count) << '\n';
  env.out << counts_line(count.good, count.bad, 0) << std::flush;
  return count.exit;
}

std::string lint_help() {
  LintArgs args;
  return lint_command_line(args).help();
}

}  // namespace ordeal::tools
