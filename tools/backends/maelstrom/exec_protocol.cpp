#include "tools/backends/maelstrom/exec_protocol.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>

#include "protocols/api/settings.hpp"
#include "tools/backends/maelstrom/exec_client.hpp"
#include "tools/backends/maelstrom/operator_request.hpp"
#include "tools/backends/maelstrom/program_properties.hpp"
#include "tools/backends/maelstrom/services.hpp"
#include "tools/backends/maelstrom/stale_program.hpp"
#include "tools/backends/maelstrom/topology.hpp"
#include "tools/backends/maelstrom/traced_program.hpp"
#include "tools/backends/maelstrom/untraced_program.hpp"
#include "tools/backends/supervisor/thread_reports.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/support/comma_list.hpp"

namespace ordeal::tools {
namespace {

struct ExecSettings {
  ExecOptions::TimeMode time_mode = ExecOptions::TimeMode::traced;
  std::string_view topology = "grid";
  std::string_view services = "all";
  std::string_view properties = kNoProperties;
};

std::vector<protocols::Setting> exec_settings(ExecSettings& settings) {
  using enum ExecOptions::TimeMode;
  std::vector<protocols::Alternative<std::string_view>> topologies;
  for (const std::string_view shape : kTopologies) topologies.push_back({shape, shape});
  std::vector<protocols::Alternative<std::string_view>> services = {{"all", "all"},
                                                                    {"none", "none"}};
  for (const std::string_view name : service_names()) services.push_back({name, name});
  return {
      protocols::Setting::choice(
          kTimeSetting, settings.time_mode,
          {{"traced", traced},
           {"watched", watched},
           {"lockstep", lockstep},
           {"simulated", simulated},
           {"real", real}},
          "traced: clocks, threads, random numbers and files are simulated. Without the tracer: "
          "watched: simulated until a program has a timer; lockstep: simulated, timers are an "
          "error; simulated: always simulated; real: wall-clock time"),
      protocols::Setting::choice("topology", settings.topology, topologies,
                                 "the neighbor topology sent to broadcast nodes")
          .needs_workload("broadcast"),
      protocols::Setting::choice("services", settings.services, services,
                                 "the Maelstrom services that the nodes can use"),
      protocols::Setting::choice(
          kPropertiesSetting, settings.properties,
          {{kNoProperties, kNoProperties},
           {"raft_election", "raft_election"},
           {"raft", "raft"},
           {"paxos", "paxos"},
           {"shards", "shards"}},
          "the properties that are checked on the nodes' messages and reported state"),
  };
}

// An uncaught exception ends only its thread in Python, Java and Ruby, which a program may
// tolerate.
bool reports_dead_thread(std::string_view log) {
  return log.contains("Exception in thread ") || log.contains("> terminated with exception");
}

// Collects the programs' logs and warnings. Tracks whether untraced programs stay in lockstep with
// simulated time, and forwards pauses to them.
class ExecProperties final : public protocols::Properties {
 public:
  explicit ExecProperties(const protocols::Cluster& cluster)
      : cluster_(cluster),
        supervised_(cluster.world, ExecState::of(cluster)->supervision,
                    [](sim::NodeId) { return "it has not answered init"; }) {
    if (is_traced(cluster.settings)) determinism_ = protocols::Determinism::same_machine;
    const auto name = protocols::parse_settings(exec_settings, cluster.settings).properties;
    selected_ = name == kNoProperties
                    ? std::make_unique<Properties>()
                    : find_program_properties(name)(cluster, *ExecState::of(cluster));
    cluster.world.watch<BackgroundActivity>([this](const BackgroundActivity&, sim::Node&) {
      determinism_ = protocols::Determinism::nondeterministic;
    });
    cluster.world.watch_lifecycle([this](sim::NodeId id) {
      const auto* program = cluster_.world.node(id).program<UntracedProgram>();
      if (program != nullptr) program->follow_pause(cluster_.world.is_paused(id));
    });
  }

  void before_healing() override {
    selected_->before_healing();
    supervised_.before_healing();
  }

  sim::Duration extend_run() override {
    return std::max(selected_->extend_run(), supervised_.extend_run());
  }

  // A program that is late has not exceeded the time for `init`, or the run would have failed.
  void finish() override {
    selected_->finish();
    for (const UnreadyNode& node :
         supervised_.unready_nodes().value_or(std::vector<UnreadyNode>())) {
      if (node.is_overdue) {
        return cluster_.world.kernel().fail(
            sim::FailureKind::program,
            node_error_text(NodeError::no_init_response, node.description, {}, {}));
      }
      supervised_.warn_of(node);
    }
  }

  const std::vector<protocols::Property>& all() const override { return selected_->all(); }

  std::vector<protocols::Diagnostic> diagnostics() const override {
    protocols::Diagnostic unhandled{"Unhandled messages", {}, SectionKind::unhandled_messages};
    for (const auto& [text, nodes] : ExecState::of(cluster_)->unsupported) {
      unhandled.lines.push_back(comma_list({nodes.begin(), nodes.end()}) + ": " + text);
    }
    std::vector<protocols::Diagnostic> diagnostics;
    if (!unhandled.lines.empty()) diagnostics.push_back(unhandled);
    supervised_.add_diagnostics(diagnostics);
    if (const auto& launcher = ExecState::of(cluster_)->launcher)
      launcher->add_executables(cluster_.world, diagnostics);
    return diagnostics;
  }

  protocols::Determinism determinism() const override { return determinism_; }

  std::vector<protocols::Warning> warnings() const override {
    std::vector<protocols::Warning> warnings = unsupported_feature_warnings(cluster_.world);
    if (requests_tracing(cluster_.settings) && !is_traced(cluster_.settings)) {
      warnings.push_back(
          {"EVD013",
           "the programs ran without the tracer, as with `time: watched`, so their own "
           "timers, threads and random numbers are not repeatable: " +
               sim::process::tracing_obstacle()});
    }
    if (auto stale = stale_program_warning(ExecState::of(cluster_)->command_line().front())) {
      warnings.push_back(*std::move(stale));
    }
    add_thread_warnings(cluster_.world, warnings);
    if (std::ranges::any_of(ExecState::of(cluster_)->logs, [](const auto& each) {
          return reports_dead_thread(each.second.text());
        }))
      warnings.push_back({"", "a thread ended with an uncaught exception; see the nodes' logs"});
    std::ranges::move(supervised_.warnings(), std::back_inserter(warnings));
    std::ranges::move(selected_->warnings(), std::back_inserter(warnings));
    return warnings;
  }

  std::vector<protocols::NodeLog> logs() const override {
    std::vector<protocols::NodeLog> logs;
    for (const auto& [id, log] : ExecState::of(cluster_)->logs) {
      logs.push_back({cluster_.world.node(id).name(), log.text()});
    }
    return logs;
  }

 private:
  const protocols::Cluster& cluster_;
  SupervisionCheck supervised_;
  protocols::Determinism determinism_ = protocols::Determinism::unchecked;
  std::unique_ptr<Properties> selected_;
};

void watch_reported_states(sim::World& world, const protocols::StateCallback& show) {
  world.watch<StateReport>([show](const StateReport&, const sim::Node& node) {
    const ExecProgram* program = node.program<TracedProgram>();
    if (program == nullptr) program = node.program<UntracedProgram>();
    if (program != nullptr) show(node, program->reported().rows());
  });
}

// Makes file arguments absolute, because each program starts in its own directory.
std::vector<std::string> absolute_paths(std::vector<std::string> command) {
  std::error_code ignored;
  for (std::string& word : command) {
    if (std::filesystem::is_regular_file(word, ignored)) word = std::filesystem::absolute(word);
  }
  return command;
}

std::shared_ptr<const sim::ProgramFactory> boot_exec(const protocols::Cluster& cluster,
                                                     sim::NodeId /*node*/) {
  const ExecSettings settings = protocols::parse_settings(exec_settings, cluster.settings);
  const std::shared_ptr<ExecState> state = ExecState::of(cluster);
  ExecOptions options{absolute_paths(state->command_line(cluster.version)), cluster.nodes, "",
                      settings.time_mode, state};
  if (state->workload == "broadcast") options.topology = settings.topology;
  if (is_traced(cluster.settings)) {
    state->commands.push_back(options.command);
    return sim::runs<TracedProgram>(options);
  }
  if (requests_tracing(cluster.settings)) options.time_mode = ExecOptions::TimeMode::watched;
  return sim::runs<UntracedProgram>(options);
}

}  // namespace

bool requests_tracing(const protocols::Settings& settings) {
  const auto time = settings.find(kTimeSetting);
  return time == settings.end() || time->second == "traced";
}

bool is_traced(const protocols::Settings& settings) {
  return requests_tracing(settings) && sim::process::tracing_obstacle().empty();
}

bool has_reported_properties(const protocols::Settings& settings) {
  const auto properties = settings.find(kPropertiesSetting);
  return properties != settings.end() && properties->second != kNoProperties;
}

protocols::ProtocolSpec exec_protocol() {
  protocols::ProtocolSpec spec;
  spec.name = kExec;
  spec.clients.needs_node_per_client = true;
  spec.about = find_backend(kExec)->about;
  for (const ExecWorkload& workload : exec_workloads()) {
    const bool is_known =
        // one workload can have two Maelstrom names
        find_exec_workload(workload.name) != &workload;
    if (!is_known) spec.clients.workloads.emplace_back(workload.name);
  }
  spec.clients.unsupported_functions = {"delete"};
  spec.clients.accepts_text_values = true;
  spec.vocabulary.failpoints = {std::string(sim::process::kBeforeSync.text),
                                std::string(sim::process::kAfterSync.text)};
  spec.vocabulary.role_number = "term";
  spec.diagrams.watch_states = watch_reported_states;
  spec.settings = protocols::setting_specs(exec_settings);
  spec.availability.min_healthy_nodes = [](const protocols::Settings& settings, std::size_t nodes) {
    const bool is_consensus =
        has_reported_properties(settings) && settings.at(kPropertiesSetting) != "shards";
    return is_consensus ? nodes / 2 + 1 : nodes;
  };
  spec.availability.leader_condition = [](const protocols::Settings&) {
    return protocols::LeaderCondition{{"leader", "candidate"}};
  };
  spec.admin.commands = {operator_request_spec()};
  spec.admin.run_command = [](const protocols::Cluster& cluster, sim::Node& admin,
                              const protocols::Command& command) {
    return run_operator_request(admin, command, ++ExecState::of(cluster)->operator_requests);
  };
  spec.boot = boot_exec;
  spec.add_auxiliary_nodes = [](const protocols::Cluster& cluster) {
    add_services(cluster.world,
                 protocols::parse_settings(exec_settings, cluster.settings).services);
  };
  spec.client = [](const protocols::Cluster& cluster, sim::Node& machine, int /*process*/,
                   const protocols::ClientOptions& client) -> std::unique_ptr<protocols::Client> {
    return std::make_unique<ExecClient>(cluster, machine, client);
  };
  spec.properties =
      [](const protocols::Cluster& cluster) -> std::unique_ptr<protocols::Properties> {
    return std::make_unique<ExecProperties>(cluster);
  };
  return spec;
}

}  // namespace ordeal::tools
