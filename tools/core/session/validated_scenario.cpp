#include "tools/core/session/validated_scenario.hpp"

#include <utility>

#include "tools/core/session/fuzzing.hpp"
#include "tools/core/support/usage_error.hpp"

namespace ordeal::tools {

ValidatedScenario ValidatedScenario::for_seed(std::uint64_t seed) const {
  return fuzzer ? ValidatedScenario{file, drawn_scenario(*fuzzer, seed), spec, sets, fuzzer}
                : *this;
}

bool ValidatedScenario::draws_faults() const { return fuzzer && varies_faults(*fuzzer); }

std::optional<UsageError> read_sets(const std::vector<std::string>& sets,
                                    std::vector<SetOption>& options) {
  for (const std::string& set : sets) {
    if (read_set_option(set, options.emplace_back())) continue;
    return UsageError{"CLI006",
                      "--set takes PATH=VALUE such as network.loss=5%, not \"" + set + '"'};
  }
  return std::nullopt;
}

ValidatedScenarios read_scenarios(const std::vector<std::string>& files,
                                  const std::vector<std::string>& sets,
                                  const protocols::ProtocolCatalog& specs, Environment& env,
                                  const std::string& color, const std::string& consequence) {
  ValidatedScenarios validated;
  const Style style = style_for(env, color, env.err_is_terminal);
  std::vector<SetOption> options;
  if (const auto error = read_sets(sets, options)) {
    validated.exit = report_usage_error(*error, "", style, env);
    return validated;
  }
  std::vector<Diagnostic> all;
  std::size_t left_out = 0;
  for (const std::string& file : files) {
    LoadedScenario loaded = load_scenario(file, specs, options, env.shared, load_options(env));
    for (const Diagnostic& diagnostic : loaded.diagnostics) {
      env.err << for_terminal(style, render(diagnostic, style.color));
    }
    all.insert(all.end(), loaded.diagnostics.begin(), loaded.diagnostics.end());
    left_out += loaded.omitted_count;
    if (loaded.scenario) {
      const protocols::ProtocolSpec* spec = &loaded.scenario->backend->spec();
      validated.scenarios.push_back({file, std::move(*loaded.scenario), spec});
    } else if (validated.exit == ExitCode::ok) {
      validated.exit = loaded.is_unreadable ? ExitCode::not_found : ExitCode::invalid_file;
    }
  }
  if (!all.empty()) {
    env.err << summary_text(all, left_out);
    if (validated.exit != ExitCode::ok)
      env.err << style.dash().insert(0, 1, ' ') << ' ' << consequence;
    env.err << '\n';
  }
  if (validated.exit != ExitCode::ok) validated.scenarios.clear();
  return validated;
}

}  // namespace ordeal::tools
