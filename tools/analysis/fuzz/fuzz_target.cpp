#include "tools/analysis/fuzz/fuzz_target.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <set>
#include <sstream>

#include "sim/faults/operate.hpp"
#include "tools/analysis/fuzz/fuzz_trial.hpp"
#include "tools/analysis/fuzz/fuzzer.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/session/fuzzing.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

// The number of scenarios that are drawn in advance to find flags that have no effect.
constexpr std::uint64_t kSampledDraws = 200;

class FuzzTargetReader {
 public:
  FuzzTargetReader(RunFlags& flags, const protocols::ProtocolCatalog& specs, Environment& env)
      : flags_(flags),
        specs_(specs),
        env_(env),
        style_(style_for(env, flags.color, env.err_is_terminal)),
        argument_(flags.files.front()) {}

  Result<ValidatedScenario> read(const std::vector<std::string>& fault_kinds) {
    ORDEAL_TRY(read_set_options());
    ORDEAL_TRY(find_source());
    Scenario scenario = ORDEAL_TRY(load());
    ORDEAL_TRY(check_fault_kinds(scenario, fault_kinds));
    const protocols::ProtocolSpec& spec = scenario.backend->spec();
    FuzzTemplate base{std::move(scenario), &spec, {}, fault_kinds};
    if (const auto mismatch = find_mismatch(fuzz_spec_of(base), *base.spec)) {
      return Error{ExitCode::invalid_file,
                   "the FuzzSpec of " + base.spec->name + " is invalid: " + *mismatch};
    }
    for (const std::string& note : prepare_for_fuzzing(base, stated_keys())) warn(note);
    ORDEAL_TRY(check_workload(base.scenario));
    base.observed = ORDEAL_TRY(observe_vocabulary(base, flags_));
    warn_of_power_cuts(base);
    const auto fuzzer = std::make_shared<Fuzzer>(std::move(base), take_fuzz_overrides());
    ORDEAL_TRY(check_flag_effects(*fuzzer));
    ORDEAL_TRY(check_offers(*fuzzer));
    ValidatedScenario validated{
        argument_, fuzzer->base().scenario, fuzzer->base().spec, {}, fuzzer};
    validated.scenario.hash = fuzzer->hash();
    validated.scenario.each_fault.reset();
    return validated;
  }

 private:
  static Error flag_error(const char* code, const std::string& message) {
    return {ExitCode::usage, message, code};
  }

  void warn(const std::string& text) {
    env_.err << list_item_line(style_.painted(Tint::doubt, "warning:") + ' ', text);
  }

  LoadedScenario parse(const std::string& text, const std::vector<SetOption>& sets) const {
    return load_scenario_text(source_, text, specs_, sets, load_options(env_));
  }

  Status read_set_options() {
    sets_ = ORDEAL_TRY(read_sets(flags_.sets));
    for (const SetOption& set : sets_) {
      const std::string key = set.path.substr(0, set.path.find('.'));
      const bool expects_failure = key == "expect" && set.value != "pass";
      if (!expects_failure && key != "seeds" && key != "guards" && key != "randomness") continue;
      return flag_error("CLI007", "--set " + set.path +
                                      " has no effect: fuzzing expects every seed to pass. Use "
                                      "--seeds or --max-failures");
    }
    return {};
  }

  // Sets `text_` to the smallest scenario that `spec` accepts with the `--set` options.
  void write_scenario_for(const protocols::ProtocolSpec& spec) {
    protocols::FuzzSpec fuzz;
    fuzz.nodes = {3, 5, 4, 1, 2};
    if (spec.fuzz != nullptr) fuzz = spec.fuzz();
    const std::vector<std::string> kinds = spec.client && !spec.clients.workloads.empty()
                                               ? spec.clients.workloads
                                               : std::vector<std::string>{""};
    source_ = "(drawn for " + spec.name + ')';
    for (const std::size_t count : fuzz.nodes) {
      for (const std::string& kind : kinds) {
        const std::string text =
            "sim: 1\nscenario: " + spec.name + "\nnodes: {count: " + std::to_string(count) +
            ", run: " + spec.name + "}\ntime: {run: " + sim::duration_text(fuzz.run_time) +
            ", recover: " + sim::duration_text(fuzz.recovery_time) + "}\n" +
            (kind.empty() ? "" : "workload: {kind: " + kind + "}\n");
        const bool is_valid = parse(text, sets_).scenario.has_value();
        if (is_valid || text_.empty()) text_ = text;
        if (is_valid) return;
      }
    }
  }

  Status find_source() {
    std::vector<std::string> names;
    for (const protocols::ProtocolEntry& entry : specs_) {
      names.emplace_back(entry.name);
      if (entry.name != argument_) continue;
      write_scenario_for(entry.get());
      if (std::error_code ignored; std::filesystem::exists(kKnownFailuresFile, ignored))
        text_ += std::string("known_failures: ") + kKnownFailuresFile + '\n';
      return {};
    }
    const NamedFile named =
        ORDEAL_TRY(named_file(argument_, flags_.runs_dir, "scenario.yaml", env_));
    source_ = find_scenario(named.file, env_.shared).string();
    std::ifstream file(source_, std::ios::binary);
    if (!file || !std::filesystem::is_regular_file(source_)) {
      std::string meant = nearest_or_completion(argument_, names);
      if (meant.empty()) meant = suggest_scenario(argument_, env_.shared);
      env_.err << list_item_line("error: ", '"' + argument_ +
                                                "\" is neither a protocol nor a readable scenario "
                                                "file" +
                                                did_you_mean(meant))
               << hanging("  protocols: ", comma_list(names));
      return Error{ExitCode::not_found};
    }
    std::ostringstream text;
    text << file.rdbuf();
    text_ = text.str();
    is_file_ = true;
    return {};
  }

  Result<Scenario> load() {
    LoadedScenario loaded = parse(text_, sets_);
    for (const Diagnostic& diagnostic : loaded.diagnostics) {
      // Prerequisites depend on the drawn settings; see check_flag_effects().
      if (diagnostic.code == codes::kUnmetPrerequisite) continue;
      env_.err << for_terminal(style_, render(diagnostic, style_.color));
    }
    if (!loaded.scenario) return Error{ExitCode::invalid_file};
    return *std::move(loaded.scenario);
  }

  // Lets the scenario parser decide whether the kinds exist and can act on these nodes.
  Status check_fault_kinds(const Scenario& scenario, const std::vector<std::string>& kinds) {
    if (kinds.empty()) return {};
    if (std::ranges::any_of(sets_,
                            [](const auto& set) { return set.path.starts_with("faults"); })) {
      return flag_error("CLI007", "--faults and --set faults exclude each other");
    }
    std::vector<std::string> listed = kinds;
    if (std::erase(listed, sim::kOperateKind) != 0 &&
        scenario.backend->declared_names().commands.empty())
      return flag_error("CLI006", "--faults: `operate` needs servers that declare `commands`");
    if (listed.empty()) return {};
    std::vector<SetOption> sets = sets_;
    sets.push_back({"faults", "[{every: 1ms, random: [" + comma_list(listed) + "]}]"});
    const std::string place = "--set faults=" + sets.back().value;
    for (const Diagnostic& found : parse(text_, sets).diagnostics) {
      if (found.severity != Severity::error || found.location.file != place) continue;
      return flag_error("CLI006", "--faults: " + found.message + did_you_mean(found.suggestion) +
                                      (found.suggestion.empty() ? "; " + found.help : ""));
    }
    return {};
  }

  StatedKeys stated_keys() const {
    StatedKeys stated;
    for (const SetOption& set : sets_) stated.set_paths.push_back(set.path);
    stated.is_file = is_file_;
    const Document document(SourceText(source_, text_), sets_);
    stated.has_checks = document.root().find("check") != nullptr;
    const Value* nodes = document.root().find("nodes");  // Another section may declare them.
    stated.has_groups = nodes == nullptr || has_protocol_groups(*nodes);
    return stated;
  }

  Status check_workload(const Scenario& scenario) {
    const Workload& workload = scenario.workload;
    const bool lacks_commands = workload.kind == kCommandsWorkload && !workload.is_script_only() &&
                                user_commands(workload).empty();
    if (!lacks_commands || scenario.clients.count == 0) return {};
    return flag_error("CLI007", argument_ +
                                    " has only a script, and fuzzing needs a workload. Add "
                                    "`workload.commands`");
  }

  void warn_of_power_cuts(FuzzTemplate base) {
    const auto has_crashes = [&] {
      return std::ranges::contains(fuzz_spec_of(base).faults, "crash", &protocols::FuzzFault::kind);
    };
    if (base.is_fixed("faults") || !base.observed.writes_files || !has_crashes()) return;
    base.observed.writes_files = false;
    if (has_crashes()) return;
    warn(
        "the servers write files but never sync them, so power cuts may lose data; if that is "
        "intended, write fuzz: {without: [crash, kill]}");
  }

  // Other keys of the scenario may rule out a size or a workload of its section `fuzz`.
  Status check_offers(const Fuzzer& fuzzer) {
    constexpr std::uint64_t kTrunks = 24;
    const FuzzOptions& offers = fuzzer.base().scenario.fuzz;
    if (offers.counts.empty() && offers.workloads.empty()) return {};
    for (std::uint64_t seed = 1; seed < kTrunks * kSeedsPerTrunk; seed += kSeedsPerTrunk) {
      const std::string text = resolved_text(fuzzer.draw(seed).scenario);
      for (const Diagnostic& found :
           load_scenario_text("-", text, specs_, {}, load_options(env_)).diagnostics) {
        if (found.severity != Severity::error) continue;
        return Error{
            ExitCode::invalid_file,
            "a size or a workload under `fuzz` does not fit " + argument_ + ": " + found.message,
            found.code};
      }
    }
    return {};
  }

  sim::Overrides take_fuzz_overrides() {
    sim::Overrides own = flags_.overrides;
    const auto is_own = [](const auto& entry) { return entry.first.starts_with(kFuzzDecisions); };
    std::erase_if(own, std::not_fn(is_own));
    std::erase_if(flags_.overrides, is_own);
    return own;
  }

  // Rejects invalid overrides, and warns about overrides, settings and variants without effect.
  Status check_flag_effects(const Fuzzer& fuzzer) {
    const FuzzTemplate& base = fuzzer.base();
    std::set<std::string> unused;
    std::set<std::string> ineffective;
    for (const auto& [name, value] : fuzzer.overrides()) unused.insert(name);
    if (!base.scenario.variant.empty()) ineffective.insert(base.scenario.variant);
    for (const protocols::SettingSpec& setting : base.spec->settings) {
      const bool is_changed = base.scenario.settings.at(setting.name) != setting.default_value;
      if (is_changed) ineffective.insert(setting.name);
    }
    const SeedRange seeds = flags_.seeds ? flags_.seeds->range : SeedRange{1, kSampledDraws};
    const bool is_small = seed_count(seeds) < kSampledDraws;
    for (std::uint64_t i = 0; i < std::min(seed_count(seeds), kSampledDraws); ++i) {
      if (fuzzer.overrides().empty() && ineffective.empty()) break;
      const FuzzDraw drawn = fuzzer.draw(seeds.first + i);
      for (const sim::BadOverride& bad : drawn.bad_overrides) {
        return flag_error("CLI009", "the override " + bad.name + '=' + bad.value +
                                        " cannot be read: expected " + bad.expected);
      }
      std::erase_if(unused, [&](const std::string& name) {
        return !std::ranges::contains(drawn.unused_overrides, name);
      });
      std::erase_if(ineffective, [&](const std::string& name) {
        return are_prerequisites_met(drawn.scenario, *base.spec, name);
      });
    }
    const std::string where =
        is_small ? "these seeds" : "the first " + std::to_string(kSampledDraws) + " seeds";
    for (const std::string& name : unused) {
      warn("the override " + name + " names no decision of " + where + "; see --decisions");
    }
    for (const std::string& name : ineffective) {
      warn(name + " has no effect in " + where + ": they draw no configuration that enables it");
    }
    return {};
  }

  RunFlags& flags_;
  const protocols::ProtocolCatalog& specs_;
  Environment& env_;
  const Style style_;
  const std::string argument_;
  std::vector<SetOption> sets_;
  std::string source_;  // the name of `text_` in messages
  std::string text_;
  bool is_file_ = false;
};

}  // namespace

Result<ValidatedScenario> read_fuzz_target(RunFlags& flags,
                                           const std::vector<std::string>& fault_kinds,
                                           const protocols::ProtocolCatalog& specs,
                                           Environment& env) {
  return FuzzTargetReader(flags, specs, env).read(fault_kinds);
}

std::shared_ptr<const Fuzzer> fuzzer_like(const Scenario& drawn, std::vector<std::string> fixed) {
  if (!drawn.drawn) return nullptr;
  const protocols::ProtocolSpec& spec = drawn.backend->spec();
  FuzzTemplate base{drawn, &spec, std::move(fixed), drawn.drawn->faults};
  for (const auto& [name, values] : drawn.drawn->settings) {
    if (!contains(base.fixed, setting_path(name))) base.scenario.randomized_settings[name] = values;
  }
  base.fixed.insert(base.fixed.end(), drawn.drawn->fixed.begin(), drawn.drawn->fixed.end());
  const protocols::FuzzSpec fuzz = fuzz_spec_of(base);
  if (find_mismatch(fuzz, spec)) return nullptr;
  const Strings varied = spec_names(fuzz.settings);
  for (const protocols::SettingSpec& setting : spec.settings) {
    if (contains(varied, setting.name) && !base.is_fixed(setting_path(setting.name)))
      base.scenario.settings[setting.name] = setting.default_value;
  }
  if (!base.is_fixed("nodes.versions") && !drawn.traits().runs_processes)
    base.scenario.versions.clear();
  base.scenario.stated_settings.clear();  // They include the drawn ones.
  prepare_for_fuzzing(base, {base.fixed});
  if (const auto observed = observe_vocabulary(base, RunFlags()); observed.ok())
    base.observed = *observed;
  return std::make_shared<Fuzzer>(std::move(base));
}

}  // namespace ordeal::tools
