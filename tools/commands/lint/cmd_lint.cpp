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
    take(load_scenario(each.file, specs, sets, env.shared, load_options(env, true)), count);
  }
  for (const std::string& folder : named.empty_folders) {
    env.err << list_item_line("warning: ", empty_folder_text(folder));
    count.exit = worse(count.exit, ExitCode::inconclusive);
  }
  return count;
}

}  // namespace

Result<ExitCode> cmd_lint(const Invocation& call) {
  const protocols::ProtocolCatalog& specs = call.specs;
  Environment& env = call.env;
  const std::vector<SetOption> sets = ORDEAL_TRY(read_sets(call.values(flag::kSet)));
  const NamedScenarios named = ORDEAL_TRY(
      named_scenarios(call.positionals, runs_folder(call.value(flag::kRunsDir), env), env));
  const LintCount count = lint_all(named, sets, specs, env);
  if (call.has(flag::kJson)) {
    Json diagnostics = Json::array();
    for (const Diagnostic& each : count.all) diagnostics.push_back(diagnostic_json(each));
    env.out << json_document(
        "sim-lint", {{"diagnostics", diagnostics}, {"passed", count.good}, {"failed", count.bad}});
    return count.exit;
  }
  const Style style = call.out_style();
  for (const Diagnostic& each : count.all) {
    env.out << for_terminal(style, render(each, style.color)) << '\n';
  }
  if (!count.all.empty()) env.out << summary_text(count.all, count.omitted_count) << '\n';
  env.out << counts_line(count.good, count.bad, 0) << std::flush;
  return count.exit;
}

}  // namespace ordeal::tools
