#include "tools/deploy/deployment_protocol.hpp"

#include <algorithm>

#include "sim/net/segment.hpp"
#include "sim/net/transport.hpp"
#include "tools/deploy/deployment_state.hpp"
#include "tools/deploy/line_client.hpp"
#include "tools/deploy/recovery_check.hpp"
#include "tools/deploy/server.hpp"
#include "tools/exec/exec_protocol.hpp"

namespace ordeal::tools {
namespace {

// Returns e.g. "TCP port 2379, 2380 (only on loopback)" or "no TCP port".
std::string listening_ports_text(sim::Node& node) {
  std::string text;
  for (std::uint16_t port = 1; port != 0; ++port) {
    if (!node.transport().is_listening(port)) continue;
    text += (text.empty() ? "TCP port " : ", ") + std::to_string(port);
    if (!node.transport().is_listening(port, sim::Interfaces::external))
      text += " (only on loopback)";
  }
  return text.empty() ? "no TCP port" : text;
}

class DeploymentProperties final : public protocols::Properties {
 public:
  explicit DeploymentProperties(const protocols::Cluster& cluster)
      : world_(cluster.world),
        servers_(cluster.nodes),
        state_(DeploymentState::of(cluster)),
        recovery_(cluster, std::bind_front(&DeploymentProperties::on_recovery_result, this)) {
    for (const char* name : recovery_.properties())
      declare(name, protocols::PropertyKind::eventually);
    world_.watch<ServerFailed>([this](const ServerFailed& event, sim::Node& node) {
      violated(no_crash_, node.name() + ' ' + event.reason, world_.now(), world_.trace().count());
      if (!diagnostics_.empty()) return;
      diagnostics_.push_back(
          {"The log of " + node.name() + " before that", state_->log_tail(node.id())});
    });
  }

  sim::Duration extend_run() override { return recovery_.advance(); }

  void finish() override {
    held(no_crash_);
    for (const sim::NodeId id : servers_) {
      sim::Node& node = world_.node(id);
      const std::string& after = state_->deployment().group_of(id.value).after;
      if (state_->started_nodes.contains(node.name()) || all()[no_crash_].is_violated()) continue;
      if (after.empty() || state_->has_started(after)) {
        return state_->fail_to_start(node,
                                     node.name() + " never became ready" + unmet_condition(id));
      }
    }
    if (state_->has_operation_succeeded || world_.find("c1") == nullptr) return;
    if (state_->has_client_responded) return explain_failed_operations();
    std::vector<std::string> lines = state_->log_tail(world_.find("c1")->id());
    if (lines.empty())
      lines.emplace_back("It is empty. Does the client flush its output after each line?");
    diagnostics_.push_back({"No client answered a request. The log of c1", lines});
  }

  std::vector<protocols::Diagnostic> diagnostics() const override { return diagnostics_; }
  protocols::Determinism determinism() const override {
    return protocols::Determinism::same_machine;
  }
  std::vector<std::string> warnings() const override {
    std::vector<std::string> warnings = unsupported_feature_warnings(world_);
    for (const auto& [name, error] : state_->command_errors) {
      if (error) warnings.push_back("EVD027: no " + name + " command succeeded: " + *error);
    }
    return warnings;
  }

  std::vector<protocols::NodeLog> logs() const override {
    std::vector<protocols::NodeLog> logs;
    for (const auto& [node, text] : state_->logs())
      logs.push_back({world_.node(node).name(), text});
    return logs;
  }

 private:
  void explain_failed_operations() {
    std::vector<std::string> lines = {"the last error was: " + state_->last_error};
    for (const sim::NodeId id : servers_) {
      lines.push_back(world_.node(id).name() + " listens on " +
                      listening_ports_text(world_.node(id)));
    }
    diagnostics_.push_back({"No operation succeeded", lines});
  }

  std::string unmet_condition(sim::NodeId node) const {
    const std::optional<Probe>& ready = state_->deployment().group_of(node.value).ready;
    if (!ready) return "";
    if (ready->port != 0) {
      return ": it does not listen on port " + std::to_string(ready->port) + ", but on " +
             listening_ports_text(world_.node(node));
    }
    if (!ready->log.empty()) return ": no line of its log matches \"" + ready->log + '"';
    return ": the command under \"ready\" never succeeded";
  }

  void on_recovery_result(const char* name,
                          const std::optional<RecoveryCheck::Violation>& violation) {
    const auto property = static_cast<std::size_t>(
        std::ranges::find(all(), name, &protocols::Property::name) - all().begin());
    if (!violation) return held(property);
    violated(property, violation->description, world_.now(), world_.trace().count());
    diagnostics_.push_back(violation->details);
  }

  sim::World& world_;
  std::vector<sim::NodeId> servers_;
  std::shared_ptr<DeploymentState> state_;
  const std::size_t no_crash_ = declare("no-crash", protocols::PropertyKind::always);
  std::vector<protocols::Diagnostic> diagnostics_;
  RecoveryCheck recovery_;
};

}  // namespace

protocols::ProtocolSpec deployment_protocol() {
  protocols::ProtocolSpec spec;
  spec.name = kDeployment;
  spec.needs_node_per_client = true;
  spec.about = "unmodified Linux servers: nodes: [{name: db, count: 3, command: [COMMAND]}]";
  spec.workloads = {"register", "set",  "counter",     "queue",       "log",     "unique-ids",
                    "lock",     "bank", "list-append", "rw-register", "commands"};
  spec.accepts_text_values = true;
  spec.messages = sim::segment_type_names();
  spec.failpoints = {std::string(sim::process::kBeforeSync.text),
                     std::string(sim::process::kAfterSync.text)};
  spec.roles.emplace();
  spec.needs_fifo = true;
  spec.boot = [](const protocols::Cluster& cluster, sim::NodeId) {
    const auto version = cluster.settings.find(kVersionSetting);
    return sim::runs<Server>(DeploymentState::of(cluster),
                             version != cluster.settings.end() ? version->second : "");
  };
  spec.add_auxiliary_nodes = [](const protocols::Cluster& cluster) {
    const Deployment& deployment = DeploymentState::of(cluster)->deployment();
    for (const sim::NodeId node : cluster.nodes) {
      cluster.world.kernel().machine(node).group = deployment.group_of(node.value).name;
    }
  };
  spec.client = make_line_client;
  spec.properties =
      [](const protocols::Cluster& cluster) -> std::unique_ptr<protocols::Properties> {
    return std::make_unique<DeploymentProperties>(cluster);
  };
  return spec;
}

bool runs_external_programs(const std::string& protocol) {
  return protocol == kExec || protocol == kDeployment;
}

}  // namespace ordeal::tools
