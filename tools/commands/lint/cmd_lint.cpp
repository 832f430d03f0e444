#include <nlohmann/json.hpp>

#include "tools/core/cli/commands.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {
namespace {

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

}  // namespace

Result<ExitCode> cmd_lint(const Invocation& call) {
  Environment& env = call.env;
  const std::vector<SetOption> sets = ORDEAL_TRY(read_sets(call.values(flag::kSet)));
  const NamedScenarios named = ORDEAL_TRY(
      named_scenarios(call.positionals, runs_folder(call.value(flag::kRunsDir), env), env));
  std::uint64_t good = 0, bad = 0;
  std::vector<Diagnostic> all;
  std::size_t omitted_count = 0;
  ExitCode exit = ExitCode::ok;
  for (const NamedFile& each : named.files) {
    const LoadedScenario loaded =
        load_scenario(each.file, call.specs, sets, env.shared, load_options(env, true));
    ++(loaded.scenario ? good : bad);
    all.insert(all.end(), loaded.diagnostics.begin(), loaded.diagnostics.end());
    omitted_count += loaded.omitted_count;
    if (!loaded.scenario && exit == ExitCode::ok)
      exit = loaded.is_unreadable ? ExitCode::not_found : ExitCode::invalid_file;
  }
  for (const std::string& folder : named.empty_folders) {
    env.err << list_item_line("warning: ", empty_folder_text(folder));
    exit = worse(exit, ExitCode::inconclusive);
  }
  if (call.has(flag::kJson)) {
    Json diagnostics = Json::array();
    for (const Diagnostic& each : all) diagnostics.push_back(diagnostic_json(each));
    env.out << json_document("sim-lint",
                             {{"diagnostics", diagnostics}, {"passed", good}, {"failed", bad}});
    return exit;
  }
  const Style style = call.out_style();
  for (const Diagnostic& each : all) {
    env.out << for_terminal(style, render(each, style.color)) << '\n';
  }
  if (!all.empty()) env.out << summary_text(all, omitted_count) << '\n';
  env.out << counts_line(good, bad, 0) << std::flush;
  return exit;
}

}  // namespace ordeal::tools
