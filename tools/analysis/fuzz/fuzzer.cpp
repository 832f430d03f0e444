#include "tools/analysis/fuzz/fuzzer.hpp"

#include <algorithm>
#include <set>

#include "sim/faults/fault_text.hpp"
#include "tools/analysis/fuzz/branch_draw.hpp"
#include "tools/analysis/fuzz/cluster_draw.hpp"
#include "tools/analysis/fuzz/drawn_checks.hpp"
#include "tools/analysis/fuzz/environment_draw.hpp"
#include "tools/analysis/fuzz/workload_draw.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/settings.hpp"

namespace ordeal::tools {
namespace {

using protocols::FuzzSpec;

// A configuration that the protocol rejects is drawn again. After this many attempts, the base
// scenario's own configuration is used.
constexpr std::uint64_t kConfigurationAttempts = 100;

void add_missing(const std::vector<std::string>& names, std::vector<std::string>& list) {
  for (const std::string& name : names)
    if (!contains(list, name)) list.push_back(name);
}

// Draws one scenario, section by section. Each section depends only on earlier ones.
class ScenarioDraw {
 public:
  ScenarioDraw(const FuzzTemplate& base, const FuzzSpec& fuzz, sim::Decisions& decisions)
      : base_(base),
        spec_(*base.spec),
        fuzz_(fuzz),
        choose_(decisions, "fuzz"),
        scenario_(base.scenario),
        is_external_(base.scenario.traits().runs_processes),
        has_episodes_(draws_episodes(base)) {}

  // Draws the cluster, its settings, the kind of workload and the commands. Returns false if the
  // protocol rejects the combination.
  bool draw_configuration() {
    const bool has_faults = !scenario_.faults.empty() || !scenario_.random_faults.empty();
    // Only a protocol without a FuzzSpec needs its scenario to show what else it tolerates.
    keeps_faults_ = base_.is_fixed("faults") ||
                    (has_faults && spec_.fuzz == nullptr && base_.fault_kinds.empty() &&
                     !has_episodes_ && choose_.chance("keeps_faults", 25));
    draw_size_and_time();
    draw_settings();
    draw_upgrade();
    if (!draw_workload_kind()) return false;
    draw_commands();
    reset_ineffective_settings();
    return are_settings_valid();
  }

  // `leave_trunk` is called before the choices that differ among the branches of one trunk.
  Scenario draw_rest(const std::function<void()>& leave_trunk) {
    draw_clients();
    draw_workload(choose_ / "workload", base_, *workload_, is_mix_valid_, scenario_);
    has_episodes_ ? draw_server_environment(choose_, base_, scenario_)
                  : draw_environment(choose_, base_, fuzz_, scenario_);
    draw_client_timeout(choose_ / "clients", base_, scenario_);
    draw_faults(leave_trunk);
    if (!base_.is_fixed("fuzz")) scenario_.fuzz = {};  // A regression repeats the user's `--set`.
    scenario_.fuzz.workloads.erase(scenario_.workload.kind);
    adapt_checks(base_, fuzz_, scenario_);
    remove_unsound_liveness_check(scenario_);
    return std::move(scenario_);
  }

 private:
  bool hold(const protocols::FuzzConditions& conditions) const {
    return conditions_hold(conditions, scenario_, spec_);
  }

  // Returns true if a part of the base scenario that is kept may refer to nodes, clients or times.
  bool keeps_references() const {
    return keeps_faults_ || base_.is_fixed("steps") || !base_.scenario.clocks.empty() ||
           !base_.scenario.placements.empty();
  }

  void draw_size_and_time() {
    if (!keeps_references() && !base_.is_fixed("nodes.count") && !base_.is_fixed("nodes.ids") &&
        scenario_.versions.empty() && !scenario_.server_traits().has_fixed_configuration) {
      draw_nodes(choose_, spec_, fuzz_, scenario_);
    }
    if (!keeps_references()) draw_group_sizes(choose_ / "count", base_, scenario_);
    if (!base_.is_fixed("time.recover")) {
      scenario_.recovery_time = fuzz_.recovery_time;
      scenario_.recovery_time_max = std::max(scenario_.recovery_time_max, kRecoveryTimeMax);
    }
    if (keeps_faults_ || base_.is_fixed("steps") || base_.is_fixed("time.run")) return;
    const sim::Duration longest = fuzz_.run_time;
    // Slow starts would take up much of a short run.
    scenario_.run_time = scenario_.server_traits().starts_slowly
                             ? longest
                             : choose_.duration("time", {longest / 2, longest, longest});
  }

  void draw_settings() {
    std::set<std::string> drawn;
    for (const protocols::FuzzSetting& setting : fuzz_.settings) {
      if (base_.is_fixed(setting_path(setting.name)) || !hold(setting.when)) continue;
      if (!drawn.insert(setting.name).second) continue;
      scenario_.settings[setting.name] = (choose_ / "settings").text(setting.name, setting.values);
    }
    // Conditions need one value for each setting, so draw from a list in the scenario now.
    for (const auto& [name, values] : std::exchange(scenario_.randomized_settings, {})) {
      scenario_.settings[name] = (choose_ / "settings").text(name, values);
    }
  }

  void draw_upgrade() {
    std::vector<const protocols::FuzzUpgrade*> fitting;
    std::vector<std::string> names;
    const auto is_fixed = [&](const auto& setting) {
      return base_.is_fixed(setting_path(setting.first));
    };
    for (const protocols::FuzzUpgrade& upgrade : fuzz_.upgrades) {
      if (!hold(upgrade.when) || std::ranges::any_of(upgrade.from, is_fixed) ||
          std::ranges::any_of(upgrade.to, is_fixed))
        continue;
      fitting.push_back(&upgrade);
      names.push_back(upgrade.name);
    }
    has_drawn_upgrade_ = !fitting.empty() && scenario_.versions.empty();
    if (has_drawn_upgrade_)
      draw_releases(choose_ / "releases", *fitting[choose_.index("upgrade", names)], scenario_);
  }

  void reset_ineffective_settings() {
    for (const protocols::SettingSpec& setting : spec_.settings) {
      if (are_prerequisites_met(scenario_, spec_, setting.name)) continue;
      if (base_.is_fixed(setting_path(setting.name))) continue;
      scenario_.settings[setting.name] = setting.default_value;
    }
  }

  bool are_settings_valid() const {
    if (!spec_.validate_settings) return true;
    const auto is_valid = [&](const NodeVersion& version) {
      protocols::Settings settings = version.settings;
      settings.insert(scenario_.settings.begin(), scenario_.settings.end());
      return spec_.validate_settings(settings, main_nodes(scenario_).size()).empty();
    };
    return is_valid({}) && std::ranges::all_of(scenario_.versions, is_valid);
  }

  // Returns false if no workload fits the settings.
  bool draw_workload_kind() {
    if (scenario_.clients.count == 0) return true;
    const bool is_kind_fixed = base_.is_fixed("workload.kind");
    std::vector<const protocols::FuzzWorkload*> fitting;
    std::vector<std::string> kinds;
    for (const protocols::FuzzWorkload& workload : fuzz_.workloads) {
      if (is_kind_fixed && workload.kind != scenario_.workload.kind) continue;
      if (!hold(workload.when) ||
          !are_prerequisites_met(scenario_, spec_, "workload " + workload.kind))
        continue;
      fitting.push_back(&workload);
      kinds.push_back(workload.kind);
    }
    if (fitting.empty()) {
      return base_.is_fixed("check") &&
             are_prerequisites_met(scenario_, spec_, "workload " + scenario_.workload.kind);
    }
    const protocols::FuzzWorkload& workload = *fitting[choose_.index("workload", kinds)];
    workload_ = &workload;
    if (workload.kind != scenario_.workload.kind) {
      const auto old = std::exchange(scenario_.workload, Workload::with_defaults(workload.kind));
      scenario_.workload.operations_per_minute = old.operations_per_minute;
      scenario_.workload.arrivals = old.arrivals;
      is_mix_valid_ = false;
    }
    const bool is_offered = workload.kind != base_.scenario.workload.kind &&
                            scenario_.fuzz.workloads.contains(workload.kind);
    if (base_.is_fixed("check") && !is_offered) return true;
    remove_checkers();
    if (workload.checker.empty()) return true;
    const Check check(workload.checker, HistoryCheck{workload.model}, {scenario_.location.file});
    scenario_.checks.insert(scenario_.checks.begin(), check);
    // If there is a winning write, every client must see the same one.
    const bool has_winner = workload.model == "process-order" || workload.model == "real-time";
    if (has_winner && !base_.is_fixed("workload.final_reads"))
      scenario_.workload.final_reads = FinalReads::all;
    return true;
  }

  void remove_checkers() {
    std::erase_if(scenario_.checks, [](const Check& check) { return check.is<HistoryCheck>(); });
  }

  const protocols::CommandSpec& spec_of(const protocols::FuzzCommand& command) const {
    return *std::ranges::find(spec_.admin.commands, command.name, &protocols::CommandSpec::name);
  }

  Step draw_command(const Chooser& choose, const protocols::FuzzCommand& command) {
    Step step;
    step.kind = StepKind::operate;
    step.location = scenario_.location;
    step.result.is_any = true;
    step.command.name = command.name;
    std::vector<std::string> nodes =
        main_nodes(scenario_);  // those that the command does not name yet
    for (const protocols::CommandArgSpec& arg : spec_of(command).args) {
      const auto listed = command.args.find(arg.name);
      if (listed == command.args.end() && arg.kind == "text") continue;
      const std::string value = choose.text(arg.name, listed != command.args.end() ? listed->second
                                                      : arg.kind == "node"         ? nodes
                                                                           : choices_of(arg.kind));
      step.command.args[arg.name] = value;
      if (nodes.size() > 1) std::erase(nodes, value);
    }
    // The history lacks the command, so no checker could explain it.
    if (changes_client_data(scenario_, spec_, step.command)) remove_checkers();
    return step;
  }

  void draw_commands() {
    if (base_.is_fixed("steps")) return;
    const Chooser choose = choose_ / "operator";
    if (!scenario_.steps.empty()) return draw_requests(choose, scenario_);
    std::vector<const protocols::FuzzCommand*> commands;
    std::vector<std::string> names;
    for (const protocols::FuzzCommand& command : fuzz_.commands) {
      if (!hold(command.when) || (spec_of(command).changes_data && base_.is_fixed("check")))
        continue;
      if (!choose.chance("uses/" + command.name, 65)) continue;
      commands.push_back(&command);
      names.push_back(command.name);
    }
    if (commands.empty() || !choose.chance("works", 55)) return;
    const sim::Duration scale = fuzz_.run_time;
    const sim::Duration gap = choose.duration("gap", {scale / 200, scale / 50, scale / 10});
    constexpr int kCommandsMax = 50;
    sim::Duration waited{};
    for (int k = 1; k <= kCommandsMax; ++k) {
      const Chooser own = choose / std::to_string(k);
      Step wait;
      wait.location = scenario_.location;
      wait.duration = own.between("wait", {}, k == 1 ? scenario_.run_time / 3 : 2 * gap);
      waited += wait.duration;
      if (waited >= scenario_.run_time) return;
      scenario_.steps.push_back(wait);
      scenario_.steps.push_back(draw_command(own, *commands[own.index("command", names)]));
    }
  }

  void draw_clients() {
    Clients& clients = scenario_.clients;
    if (clients.count == 0) return;
    const Chooser choose = choose_ / "clients";
    if (!keeps_references() && !scenario_.server_traits().has_fixed_configuration &&
        !base_.is_fixed("clients.count") && !base_.is_fixed("clients.per_node")) {
      draw_client_count(choose, base_.scenario, scenario_);
    }
    if (!is_external_ && !base_.is_fixed("clients.retries") && clients.retries) {
      clients.retries = choose.chance("retries", 85);
    }
  }

  // Returns those of the declared `names` that can occur in this run.
  std::vector<std::string> enabled(const std::vector<std::string>& names) const {
    std::vector<std::string> possible = names_enabled_by(spec_, scenario_.settings, names);
    for (const protocols::ConditionalNames& conditional : spec_.vocabulary.conditional_names) {
      if (!conditional.setting.empty() || scenario_.steps.empty()) continue;
      for (const std::string& name : conditional.names) {
        if (contains(names, name)) possible.push_back(name);
      }
    }
    return possible;
  }

  Vocabulary vocabulary() const {
    Vocabulary names = base_.observed;
    if (!spec_.vocabulary.messages.empty()) names.messages = enabled(spec_.vocabulary.messages);
    if (is_external_) return names;  // Most programs reach none of the declared failpoints.
    if (!spec_.vocabulary.failpoints.empty())
      names.failpoints = enabled(spec_.vocabulary.failpoints);
    if (spec_.vocabulary.roles) names.roles = *spec_.vocabulary.roles;
    // An unqualified role may select only the roles of the nodes themselves.
    if (spec_.vocabulary.components && contains(names.roles, "leader")) {
      for (const std::string& component : spec_.vocabulary.components(scenario_.settings)) {
        names.roles.push_back(component + ".leader");
      }
    }
    return names;
  }

  void draw_faults(const std::function<void()>& leave_trunk) {
    if (!keeps_faults_) {
      scenario_.faults.clear();
      scenario_.random_faults.clear();
    }
    for (sim::RandomFaults& generator : scenario_.random_faults) {
      if (!is_external_ && !generator.repeated) add_protocol_names(scenario_, spec_, generator);
    }
    if (base_.is_fixed("faults")) return;
    scenario_.each_fault.reset();
    FaultSpace space{
        {},
        scenario_.nodes,
        client_names(scenario_),
        vocabulary(),
        scenario_.run_time,
        base_.is_fixed("time.run") ? std::min(scenario_.run_time, fuzz_.run_time) : fuzz_.run_time,
        scenario_.server_traits().starts_slowly};
    space.may_target_all = !scenario_.server_traits().has_twin;
    if (space.may_target_all) space.domains = domain_targets(scenario_);
    space.has_untargeted_peer = scenario_.server_traits().has_untargeted_peer;
    for (const std::string& idle : scenario_.backend->idle_nodes()) std::erase(space.nodes, idle);
    for (const protocols::FuzzFault& form : fuzz_.faults) {
      const bool counts_peer = space.has_untargeted_peer && form.kind == "isolate";
      if (hold(form.when) && space.nodes.size() + (counts_peer ? 1 : 0) >= form.nodes_min &&
          !(form.targets_clients && space.clients.empty())) {
        space.faults.push_back(&form);
      }
    }
    space.commands = scenario_.backend->declared_names().commands;
    if (has_episodes_) return draw_branch(choose_, base_, std::move(space), leave_trunk, scenario_);
    std::ranges::move(draw_fault_patterns(choose_ / "faults", std::move(space)),
                      std::back_inserter(scenario_.faults));
    if (has_drawn_upgrade_ && base_.fault_kinds.empty())
      draw_rollout(choose_ / "rollout", scenario_);
  }

  const FuzzTemplate& base_;
  const protocols::ProtocolSpec& spec_;
  const FuzzSpec& fuzz_;
  const Chooser choose_;
  Scenario scenario_;
  const bool is_external_;
  const bool has_episodes_;
  bool keeps_faults_ = false;  // the base scenario's own
  bool is_mix_valid_ = true;   // false if it may contain unsupported operations
  bool has_drawn_upgrade_ = false;
  const protocols::FuzzWorkload undeclared_workload_ = {};
  const protocols::FuzzWorkload* workload_ = &undeclared_workload_;
};

}  // namespace

Fuzzer::Fuzzer(FuzzTemplate base, sim::Overrides overrides)
    : base_(std::move(base)),
      fuzz_(fuzz_spec_of(base_)),
      overrides_(std::move(overrides)),
      varied_settings_(base_.scenario.randomized_settings) {
  base_.scenario.resolved.clear();
  for (const protocols::FuzzSetting& setting : fuzz_.settings) {
    if (base_.is_fixed(setting_path(setting.name))) continue;
    add_missing(setting.values, varied_settings_[setting.name]);
  }
  for (const protocols::FuzzUpgrade& upgrade : fuzz_.upgrades) {
    for (const auto& [name, value] : upgrade.from) {
      if (!base_.is_fixed(setting_path(name))) add_missing({value}, varied_settings_[name]);
    }
  }
}

FuzzDraw Fuzzer::draw(std::uint64_t seed, bool lists_decisions) const {
  const std::uint64_t trunk = draws_episodes(base_) ? fuzz_trunk_seed(seed) : seed;
  for (std::uint64_t attempt = 0;; ++attempt) {
    sim::Decisions decisions(attempt == 0 ? trunk : sim::fold(trunk, attempt), overrides_);
    if (lists_decisions) decisions.start_recording();
    ScenarioDraw draw(base_, fuzz_, decisions);
    const bool is_last = attempt == kConfigurationAttempts;
    if (!is_last && !draw.draw_configuration()) continue;
    FuzzDraw drawn{
        draw.draw_rest([&] { decisions.reseed(seed); }), {}, decisions.bad(), decisions.unused()};
    std::set<std::string> listed;  // A pattern repeats the decisions that its faults share.
    for (const sim::DecisionRecord& decision : decisions.records()) {
      if (listed.insert(decision.name).second) drawn.decisions.push_back(decision);
    }
    if (draws_episodes(base_)) drawn.scenario.branch.from = trunk;
    drawn.scenario.seeds = {seed, seed};
    return drawn;
  }
}

std::uint64_t Fuzzer::hash() const {
  std::string inputs = resolved_text(base_.scenario);
  for (const auto* names : {&base_.fixed, &base_.fault_kinds, &base_.observed.messages,
                            &base_.observed.failpoints, &base_.observed.roles}) {
    inputs += sim::names_text(*names);
  }
  for (const auto& [name, value] : overrides_) inputs += name + '=' + value + '\n';
  return sim::hash_bytes(inputs);
}

}  // namespace ordeal::tools
