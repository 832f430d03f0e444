#include "tools/exec/exec_protocol.hpp"

#include <filesystem>
#include <memory>

#include "protocols/api/settings.hpp"
#include "tools/exec/exec_client.hpp"
#include "tools/exec/exec_program.hpp"
#include "tools/exec/services.hpp"
#include "tools/exec/topology.hpp"

namespace ordeal::tools {
namespace {

// Tracks whether the programs stay in lockstep with simulated time, forwards pauses to them, and
// collects their logs.
class ExecProperties final : public protocols::Properties {
 public:
  explicit ExecProperties(const protocols::Cluster& cluster) : cluster_(cluster) {
    cluster.world.watch<BackgroundActivity>([this](const BackgroundActivity&, sim::Node&) {
      determinism_ = protocols::Determinism::nondeterministic;
    });
    cluster.world.watch_lifecycle([this](sim::NodeId id) {
      const auto* program = cluster_.world.node(id).program<ExecProgram>();
      if (program != nullptr) program->follow_pause(cluster_.world.is_paused(id));
    });
  }

  protocols::Determinism determinism() const override { return determinism_; }

  std::vector<protocols::NodeLog> logs() const override {
    std::vector<protocols::NodeLog> logs;
    for (const sim::NodeId id : cluster_.nodes) {
      const sim::Node& node = cluster_.world.node(id);
      const auto* program = node.program<ExecProgram>();
      if (program != nullptr) logs.push_back({node.name(), program->log()});
    }
    return logs;
  }

 private:
  const protocols::Cluster& cluster_;
  protocols::Determinism determinism_ = protocols::Determinism::unchecked;
};

// Makes file arguments absolute, because each program starts in its own directory.
std::vector<std::string> absolute_paths(std::vector<std::string> command) {
  std::error_code ignored;
  for (std::string& word : command) {
    if (std::filesystem::is_regular_file(word, ignored)) word = std::filesystem::absolute(word);
  }
  return command;
}

struct ExecSettings {
  ExecOptions::TimeMode time_mode = ExecOptions::TimeMode::watched;
  std::string_view topology = "grid";
};

std::vector<protocols::Setting> exec_settings(ExecSettings& settings) {
  using enum ExecOptions::TimeMode;
  std::vector<protocols::Alternative<std::string_view>> topologies;
  for (const std::string_view shape : kTopologies) topologies.push_back({shape, shape});
  return {
      protocols::Setting::choice(
          "time", settings.time_mode,
          {{"watched", watched}, {"lockstep", lockstep}, {"simulated", simulated}, {"real", real}},
          "watched: simulated until a program has a timer; lockstep: simulated, timers are an "
          "error; simulated: always simulated; real: wall-clock time"),
      protocols::Setting::choice("topology", settings.topology, topologies,
                                 "the neighbor topology sent to broadcast nodes"),
  };
}

ExecOptions options_of(const protocols::Cluster& cluster, sim::NodeId node) {
  const ExecSettings settings = protocols::parse_settings(exec_settings, cluster.settings);
  std::shared_ptr<const void>& folder = cluster.shared_by_versions[node];
  if (!folder) folder = std::make_shared<const NodeFolder>();
  ExecOptions options{absolute_paths(command_of(cluster.settings)), cluster.nodes, "",
                      settings.time_mode, std::static_pointer_cast<const NodeFolder>(folder)};
  if (cluster.settings.at(kWorkloadSetting) == "broadcast") options.topology = settings.topology;
  return options;
}

}  // namespace

std::string command_setting(const std::vector<std::string>& command) {
  return compact_json(Json(command));
}

std::vector<std::string> command_of(const protocols::Settings& settings) {
  return Json::parse(settings.at(kCommandSetting)).get<std::vector<std::string>>();
}

protocols::ProtocolSpec exec_protocol() {
  protocols::ProtocolSpec spec;
  spec.name = kExec;
  spec.about = "external programs that implement the Maelstrom protocol: nodes: {exec: [COMMAND]}";
  for (const ExecWorkload& workload : exec_workloads()) {
    const bool is_known =
        // one workload can have two Maelstrom names
        find_exec_workload(workload.name) != &workload;
    if (!is_known) spec.workloads.emplace_back(workload.name);
  }
  spec.unsupported_functions = {"delete"};
  spec.roles.emplace();  // no roles
  spec.settings = protocols::setting_specs(exec_settings);
  spec.prerequisites = {{{"topology"}, protocols::kNeedsWorkload, "broadcast"}};
  spec.boot = [](const protocols::Cluster& cluster, sim::NodeId node) {
    return sim::runs<ExecProgram>(options_of(cluster, node));
  };
  spec.add_auxiliary_nodes = [](const protocols::Cluster& cluster) { add_services(cluster.world); };
  spec.client = [](const protocols::Cluster& cluster, sim::Node& machine, int process,
                   const protocols::ClientOptions& client) -> std::unique_ptr<protocols::Client> {
    return std::make_unique<ExecClient>(cluster, machine, process, client);
  };
  spec.properties =
      [](const protocols::Cluster& cluster) -> std::unique_ptr<protocols::Properties> {
    return std::make_unique<ExecProperties>(cluster);
  };
  return spec;
}

}  // namespace ordeal::tools
