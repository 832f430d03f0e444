// Implements the backend of scenarios whose `nodes` are groups of unmodified servers.

#include "sim/process/snapshot.hpp"
#include "tools/backends/servers/control_runs.hpp"
#include "tools/backends/servers/deployment_parser.hpp"
#include "tools/backends/servers/deployment_protocol.hpp"
#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/servers/program_files.hpp"
#include "tools/backends/servers/server_settings.hpp"
#include "tools/backends/servers/server_timeline.hpp"
#include "tools/backends/servers/twin_check.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools {
namespace {

void add_new_name(std::vector<std::string>& names, const std::string& name) {
  if (!contains(names, name)) names.push_back(name);
}

// Tests end after the faults have been healed, so a run with tests always has a recovery phase.
void allow_tests_to_end(ParseContext& context, const Fields& fields) {
  Scenario& scenario = context.scenario;
  if (scenario.recovery_time != sim::Duration::zero()) return;
  scenario.recovery_time = scenario.recovery_time_max = std::chrono::milliseconds(1);
  if (fields.find("faults") == nullptr) return;
  context.document.warning(codes::kUnmetPrerequisite, fields.location_of("time"),
                           "`recover: 0s` has no effect with tests",
                           "the faults are healed, so that the tests can end");
}

// These measure from the start of the run, which would include the set-up.
void reject_timed_checks(ParseContext& context, const Fields& fields) {
  const Scenario& scenario = context.scenario;
  const auto is_timed = [](const Check& check) {
    return check.is<AvailabilityCheck>() || check.load() != nullptr;
  };
  if (!scenario.workload.arrivals && std::ranges::none_of(scenario.checks, is_timed)) return;
  context.document.error(codes::kExclusiveKeys, fields.location_of("tests"),
                         "tests cannot be combined with `arrivals`, or with checks of availability "
                         "or load",
                         "measure those in a scenario without `tests`");
}

class ServerSnapshot final : public ProcessSnapshot {
 public:
  explicit ServerSnapshot(sim::World& world) : snapshot_(world) {}
  void restore_files() override { snapshot_.restore_files(); }
  void restore_processes() override { snapshot_.restore_processes(); }

 private:
  sim::process::Snapshot snapshot_;
};

class ServerBackend final : public NodeBackend {
 public:
  ServerBackend() {
    static const protocols::ProtocolSpec shared_spec = deployment_protocol();
    spec_ = &shared_spec;
    traits_ = {.runs_processes = true,
               .rewinding = Rewinding::replay,
               .diagnostic_lines_max = kTimelineLinesMax,
               .simulation_only_reason = kExternalProgramsReason};
    server_traits_ = {.has_slow_runs = true,
                      .starts_slowly = true,
                      .has_fixed_configuration = true,
                      .is_traced = true,
                      .has_dynamic_properties = true,
                      .stall_seconds_min = 100,  // The tracer's watchdog names the thread.
                      .has_default_clients = false,
                      .kills_clients = true,
                      .checks_all_properties = true,
                      .has_transport_events = true,
                      .hashes_binaries = true,
                      .has_link_safe_paths = true,
                      .version_example = "command: [...]"};
  }

  const ServerTraits& server_traits() const override { return server_traits_; }
  KeySet node_keys() const override { return server_group_keys(defaults<NodeGroup>()); }
  KeySet version_program_keys(NodeVersion&) override { return {}; }

  KeySet client_keys(Scenario& scenario) override {
    KeySet keys = {client_timeout_key(scenario.clients)};
    keys.add_all(client_program_keys(deployment_.client));
    keys.add(twin_key(deployment_.twin));
    return keys;
  }

  void read_nodes(ParseContext& context, const Fields& fields) override {
    if (const Value* settings = fields.find("settings")) read_server_settings(context, *settings);
    if (!read_deployment(context, fields, deployment_)) return;
    server_traits_.has_process_snapshots =
        deployment_.project.empty() &&
        std::ranges::all_of(deployment_.groups, [](const auto& group) {
          return !group.unpacked_image && group.volumes.empty();
        });
    server_traits_.is_application = !deployment_.project.empty();
    server_traits_.has_setup_phase = deployment_.tests.has_value();
    server_traits_.has_untargeted_peer = deployment_.tests && !deployment_.groups.empty();
    if (deployment_.tests) {
      context.scenario.run_time = std::chrono::seconds(10);
      context.scenario.recovery_time = std::chrono::seconds(1);
    }
    context.scenario.protocol = kDeployment;
    context.nodes_are_known = true;
    declare_names(context);
  }

  void read_clients(ParseContext& context, const Fields& fields) override {
    if (context.spec == nullptr) return;
    server_traits_.has_twin = fields.find("twin") != nullptr;
    if (server_traits_.has_twin && fields.value().keys_among({"count", "per_node"}).empty())
      context.scenario.clients.count = 1;
    read_client_program(context, fields, deployment_.client);
  }

  void finish_environment(ParseContext& context, const Fields& fields) override {
    if (deployment_.twin && context.document.error_count() == 0)
      prepare_twin_run(context, fields, deployment_);
    const auto has_setup = [](const NodeGroup& group) { return !group.setup.empty(); };
    server_traits_.has_start_up =
        server_traits_.has_process_snapshots &&
        (context.scenario.clients.count > 0 || std::ranges::any_of(deployment_.groups, has_setup));
    locate_program_files(deployment_,
                         std::filesystem::path(context.document.source().name()).parent_path());
  }

  void finish_script(ParseContext& context, const Fields& fields) override {
    if (deployment_.tests) allow_tests_to_end(context, fields);
    if (context.document.error_count() == 0) check_deployment(context, fields, deployment_);
  }

  // A server's crash must fail the run even if the scenario lists only checkers.
  void finish_checks(ParseContext& context, const Fields& fields) override {
    Scenario& scenario = context.scenario;
    if (fields.find("settings") != nullptr && context.document.error_count() == 0)
      reject_unused_settings(context, *fields.find("settings"));
    if (deployment_.tests) reject_timed_checks(context, fields);
    if (has_check<AllPropertiesCheck>(scenario)) return;
    std::erase_if(scenario.checks, [](const Check& check) { return check.is<PropertyCheck>(); });
    scenario.checks.emplace_back().kind = AllPropertiesCheck{};
  }

  std::string nodes_text(const Scenario& scenario) const override {
    std::string text = server_settings_text(scenario);
    if (!deployment_.project.empty()) text += "project: " + yaml_quoted(deployment_.project) + '\n';
    if (!deployment_.source_root.empty())
      text += "source_root: " + yaml_quoted(deployment_.source_root) + '\n';
    if (!deployment_.compose.empty()) text += "compose: " + yaml_quoted(deployment_.compose) + '\n';
    const std::vector<NodeGroup>& overrides = deployment_.service_overrides;
    std::string items;
    for (std::size_t i = 0; i < deployment_.groups.size(); ++i) {
      const NodeGroup& group = i < overrides.size() ? overrides[i] : deployment_.groups[i];
      items += "  - " + server_group_keys(for_printing(group)).text("\n    ") +
               placement_keys(scenario, deployment_.groups[i].nodes, "\n    ") + '\n';
    }
    if (!items.empty()) text += "nodes:\n" + items;
    if (!deployment_.tests) return text;
    return text + "tests:" + test_keys(for_printing(*deployment_.tests)).block() + '\n';
  }

  std::shared_ptr<const NodeBackend> relocated(const std::filesystem::path& folder) const override {
    const auto copy = std::make_shared<ServerBackend>(*this);
    relocate_program_files(copy->deployment_, folder);
    return copy;
  }

  void prepare_run(const Scenario& scenario, protocols::Cluster& cluster) const override {
    cluster.shared_by_versions[sim::kNoNode] = std::make_shared<DeploymentState>(
        deployment_, scenario, Variables(cluster.settings.begin(), cluster.settings.end()));
  }

  void finish_run(const protocols::Cluster& cluster, RunResult& result) const override {
    result.cluster.guarded_test = DeploymentState::of(cluster)->guarded_test();
    if (const auto& assertions = DeploymentState::of(cluster)->guarded_assertions())
      result.cluster.failed_assertions = assertions->failed();
    result.cluster.control_facts =
        std::make_shared<ControlFacts>(DeploymentState::of(cluster)->control_facts());
    for (const auto& [id, node] : DeploymentState::of(cluster)->supervision().nodes) {
      const sim::Time end{node.unready_since ? result.simulated : sim::Duration{}};
      result.cluster.startup =
          std::max(result.cluster.startup, node.earliest_ready.value_or(end).time_since_epoch());
    }
    result.have_servers_recovered = std::ranges::none_of(
        DeploymentState::of(cluster)->supervision().nodes, [&](const auto& entry) {
          const SupervisedNode& node = entry.second;
          return node.has_failed || node.unready_since || node.lost_child ||
                 node.unreplaced_child || node.failed_at >= result.clients.recovery.workload_end;
        });
  }

  void settle_evidence(const Scenario& scenario, const ControlRunner& run,
                       RunResult& result) const override {
    const auto run_with = [&](Scenario changed, const ControlOptions& options) {
      const auto copy = std::make_shared<ServerBackend>(*this);
      copy->deployment_.control = options;
      if (!options.probed_group.empty()) {  // The workload must wait for the initial states.
        copy->server_traits_.has_setup_phase = true;
        copy->server_traits_.has_start_up = copy->server_traits_.has_process_snapshots = false;
      }
      changed.backend = copy;
      return run(changed);
    };
    settle_by_control_runs(scenario, run_with, result);
  }

  void prepare_command(const protocols::Cluster& cluster, sim::Node& node,
                       sim::process::Command& command) const override {
    const auto state = DeploymentState::of(cluster);
    state->host(node);
    for (std::string& argument : command.arguments)
      argument = escape_other_braces(argument, [&](auto& text) { state->expand(node, text); });
    command = state->command(node, command.arguments);
  }

  bool has_started_up(const protocols::Cluster& cluster) const override {
    return DeploymentState::of(cluster)->has_started_up();
  }

  void end_start_up(const protocols::Cluster& cluster) const override {
    DeploymentState::of(cluster)->end_start_up();
    for (const sim::NodeId node : cluster.nodes) {
      if (auto* host = sim::process::Host::of(cluster.world.node(node))) host->redraw_pauses();
    }
  }

  std::unique_ptr<ProcessSnapshot> take_snapshot(sim::World& world) const override {
    return std::make_unique<ServerSnapshot>(world);
  }

  std::shared_ptr<const NodeBackend> resized(const std::map<std::string, std::size_t>& sizes,
                                             std::vector<std::string>& nodes) const override {
    const auto copy = std::make_shared<ServerBackend>(*this);
    nodes.clear();
    for (auto* groups : {&copy->deployment_.groups, &copy->deployment_.service_overrides}) {
      for (NodeGroup& group : *groups) {
        if (!sizes.contains(group.name)) continue;
        group.set_size(sizes.at(group.name));
        group.stated.insert("count");
        if (!group.replicas || group.nodes.size() > 1) continue;
        group.replicas->every.reset();
        group.replicas->stated.erase("every");
        if (!group.has_recovery_check()) group.replicas.reset();
      }
    }
    for (const NodeGroup& group : copy->deployment_.groups)
      nodes.insert(nodes.end(), group.nodes.begin(), group.nodes.end());
    return copy;
  }

  protocols::Determinism determinism(const Scenario&) const override {
    return protocols::Determinism::same_machine;
  }

  BinaryHashes binary_hashes() const override { return hash_program_files(deployment_); }
  BinaryHashes code_hashes() const override {
    return hash_program_files(deployment_, ProjectFiles::code);
  }
  BinaryHashes hashes_of_run(const std::function<void()>& run,
                             const BinaryHashes& earlier) const override {
    return hash_files_of_run(deployment_, run, earlier);
  }

  std::string system_name() const override {
    return deployment_.tests ? "tests" : deployment_.groups.front().name;
  }

  DeclaredNames declared_names() const override {
    DeclaredNames names;
    for (const NodeGroup& group : deployment_.groups) {
      for (const auto& role : group.roles) add_new_name(names.roles, role.first);
      for (const auto& failpoint : group.failpoints)
        add_new_name(names.failpoints, failpoint.first);
      for (const std::string& name : group.commands.order)
        names.commands.push_back({name, group.nodes});
    }
    if (server_traits_.is_application)
      names.failpoints.emplace_back(sim::process::kDiskChange.text);
    return names;
  }

  std::vector<std::string> idle_nodes() const override {
    std::vector<std::string> nodes;
    for (const NodeGroup& group : deployment_.groups) {
      const bool is_original = deployment_.twin && !contains(deployment_.twin->groups, group.name);
      if (group.runs_once || is_original)
        nodes.insert(nodes.end(), group.nodes.begin(), group.nodes.end());
    }
    return nodes.size() < deployment_.server_count() ? nodes : std::vector<std::string>();
  }

  std::vector<std::vector<std::string>> interchangeable_nodes() const override {
    std::vector<std::vector<std::string>> sets;
    for (const NodeGroup& group : deployment_.groups) sets.push_back(group.nodes);
    return sets;
  }

  std::optional<std::vector<protocols::Diagnostic>> timeline(
      const RunResult& result, const ReplayEvents& replay) const override {
    // The report of a twin run has its own list of the commands and faults.
    if (result.verdict != RunVerdict::violation || result.leading_check()->name == kTwinsAgree)
      return std::vector<protocols::Diagnostic>();
    std::vector<std::string> servers;
    for (const NodeGroup& group : deployment_.groups)
      servers.insert(servers.end(), group.nodes.begin(), group.nodes.end());
    ServerTimeline events(result, *result.leading_check(), servers);
    replay([&](const sim::TraceEvent& event) { events.add(event); });
    return events.diagnostics();
  }

 private:
  // Makes the roles, failpoints and versions of the groups known to the other parsers.
  void declare_names(ParseContext& context) {
    const DeclaredNames names = declared_names();
    parsed_spec_ = *spec_;
    parsed_spec_.vocabulary.roles = names.roles;
    for (const std::string& name : names.failpoints)
      add_new_name(parsed_spec_.vocabulary.failpoints, name);
    context.spec = &parsed_spec_;
    std::vector<std::string> versions;
    for (const NodeGroup& group : deployment_.groups) {
      for (const auto& version : group.versions) add_new_name(versions, version.first);
    }
    for (const std::string& name : versions)
      context.scenario.versions.push_back({name, {}, {}, {}});
  }

  ServerTraits server_traits_;
  Deployment deployment_;
  protocols::ProtocolSpec parsed_spec_;  // spec() with declared_names(), for the other parsers
};

}  // namespace

std::shared_ptr<NodeBackend> make_server_backend() { return std::make_shared<ServerBackend>(); }

}  // namespace ordeal::tools
