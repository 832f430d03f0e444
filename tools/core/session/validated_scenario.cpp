#include "tools/core/session/validated_scenario.hpp"

#include <utility>

#include "tools/core/session/fuzzing.hpp"
#include "tools/core/support/result.hpp"
#include "tools/core/sweep/failure_groups.hpp"

namespace ordeal::tools {

ValidatedScenario ValidatedScenario::for_seed(std::uint64_t seed) const {
  return fuzzer ? ValidatedScenario{file, drawn_scenario(*fuzzer, seed), spec, sets, fuzzer}
                : *this;
}

ValidatedScenario ValidatedScenario::for_group(const FailureGroup& group) const {
  ValidatedScenario own = for_seed(group.first_seed);
  std::optional<FailurePattern> focus = group.focus;
  // The seed may have both bugs with this key, so the faults of the other one are left out.
  if (group.has_sibling || is_known(scenario.known_failures, group.key))
    own.overrides = group.without_other_faults;
  own.overrides.insert(group.control_overrides.begin(), group.control_overrides.end());
  for (const auto& [name, value] : own.overrides) own.scenario.overrides[name] = value;
  const bool may_lead_with_other =
      !own.overrides.empty() || (scenario.focus && !scenario.focus->matches(group.key));
  if (!focus && may_lead_with_other) focus = FailurePattern::of(group.key);
  if (!focus || group.verdict < RunVerdict::broken) return own;
  own.scenario.focus = focus;
  own.sets.push_back("focus=" + focus->text());
  return own;
}

bool ValidatedScenario::draws_faults() const { return fuzzer && varies_faults(*fuzzer); }

Result<std::vector<SetOption>> read_sets(const std::vector<std::string>& sets) {
  std::vector<SetOption> options;
  for (const std::string& set : sets) {
    if (read_set_option(set, options.emplace_back())) continue;
    return Error{ExitCode::usage,
                 "--set takes PATH=VALUE such as network.loss=5%, not \"" + set + '"', "CLI006"};
  }
  return options;
}

Result<ValidatedScenarios> read_scenarios(const std::vector<std::string>& files,
                                          const std::vector<std::string>& sets,
                                          const protocols::ProtocolCatalog& specs, Environment& env,
                                          const std::string& color, const std::string& consequence,
                                          bool allows_running_systems) {
  ValidatedScenarios validated;
  const Style style = style_for(env, color, env.err_is_terminal);
  const std::vector<SetOption> options = ORDEAL_TRY(read_sets(sets));
  ExitCode exit = ExitCode::ok;
  std::vector<Diagnostic> all;
  std::size_t left_out = 0;
  for (const std::string& file : files) {
    LoadedScenario loaded =
        load_scenario(file, specs, options, env.shared, load_options(env, allows_running_systems));
    for (const Diagnostic& diagnostic : loaded.diagnostics) {
      env.err << for_terminal(style, render(diagnostic, style.color));
    }
    all.insert(all.end(), loaded.diagnostics.begin(), loaded.diagnostics.end());
    left_out += loaded.omitted_count;
    if (loaded.scenario) {
      const protocols::ProtocolSpec* spec = &loaded.scenario->backend->spec();
      validated.push_back({file, std::move(*loaded.scenario), spec});
    } else if (exit == ExitCode::ok) {
      exit = loaded.is_unreadable ? ExitCode::not_found : ExitCode::invalid_file;
    }
  }
  if (!all.empty()) {
    env.err << summary_text(all, left_out);
    if (exit != ExitCode::ok) env.err << style.dash().insert(0, 1, ' ') << ' ' << consequence;
    env.err << '\n';
  }
  if (exit != ExitCode::ok) return Error{exit};
  return validated;
}

}  // namespace ordeal::tools
