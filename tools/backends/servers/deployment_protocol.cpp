#include "tools/backends/servers/deployment_protocol.hpp"

#include <algorithm>

#include "sim/net/segment.hpp"
#include "tools/backends/servers/assertions.hpp"
#include "tools/backends/servers/client_contacts.hpp"
#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/servers/line_client.hpp"
#include "tools/backends/servers/phase_list.hpp"
#include "tools/backends/servers/server.hpp"
#include "tools/backends/servers/test_commands.hpp"
#include "tools/backends/servers/twin_check.hpp"
#include "tools/backends/servers/twin_client.hpp"
#include "tools/backends/supervisor/thread_reports.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

class DeploymentProperties final : public PropertyRecorder {
 public:
  explicit DeploymentProperties(const protocols::Cluster& cluster)
      : PropertyRecorder(cluster.world),
        servers_(cluster.nodes),
        state_(DeploymentState::of(cluster)),
        assertions_(*state_, *this),
        phases_(*state_) {
    if (state_->deployment().twin) twin_.emplace(world_, *state_, *this);
    // The commands of a template may run on the servers themselves.
    if (const Deployment& deployment = state_->deployment();
        deployment.tests ? deployment.tests->template_folder.empty()
                         : !deployment.client.command.empty())
      contacts_.emplace(world_, deployment);
    world_.watch<sim::process::FaultsStopped>([this](const auto& stop, sim::Node&) {
      faults_stopped_until_ = std::max(faults_stopped_until_, world_.now() + stop.length);
      world_.kernel().at(world_.now(), [this] { suspend_faults(); });
    });
    for (PhaseFactory* make : kDeploymentPhases)
      phases_.add(make({world_, *state_, *this, phases_, servers_}));
    state_->attach(*this, phases_);
  }

  protocols::SetupState advance_setup() override { return phases_.advance_setup(); }

  void before_faults(sim::FaultDriver& faults) override {
    faults_ = &faults;
    suspend_faults();
    state_->end_setup(world_.now());
    if (twin_) twin_->before_faults(faults);
    phases_.notify(&DeploymentPhase::before_faults, faults);
  }

  void before_healing() override { phases_.notify(&DeploymentPhase::before_healing); }
  void check_liveness() override { phases_.notify(&DeploymentPhase::check_liveness); }
  sim::Duration extend_run() override { return phases_.advance(); }

  void finish() override {
    phases_.notify(&DeploymentPhase::check_final_state);
    if (world_.failure() && !state_->has_started()) return;
    if (twin_) twin_->finish();
    if (contacts_) require_contact();
    if (state_->clients.has_succeeded || world_.find("c1") == nullptr) return;
    if (state_->clients.has_responded) return explain_failed_operations();
    std::vector<std::string> lines = state_->log_tail(world_.find("c1")->id());
    if (lines.empty())
      lines.emplace_back("It is empty. Does the client flush its output after each line?");
    diagnostics_.push_back({"No client answered a request. The log of c1", lines});
  }

  std::vector<protocols::Diagnostic> diagnostics() const override {
    std::vector<protocols::Diagnostic> diagnostics = failure_sections_;
    std::ranges::copy(diagnostics_, std::back_inserter(diagnostics));
    std::ranges::copy(state_->start_failure, std::back_inserter(diagnostics));
    phases_.notify(&DeploymentPhase::add_diagnostics, diagnostics);
    if (!state_->settings().empty()) {
      const auto text = [](const auto& each) { return each.first + ": " + each.second; };
      diagnostics.push_back({"Settings", {joined(state_->settings(), ", ", text)}});
    }
    add_thread_pauses(world_, diagnostics);
    state_->launcher().add_executables(world_, diagnostics);
    return diagnostics;
  }

  protocols::Determinism determinism() const override {
    return protocols::Determinism::same_machine;
  }
  std::vector<protocols::Warning> warnings() const override {
    std::vector<protocols::Warning> warnings = unsupported_feature_warnings(world_);
    add_thread_warnings(world_, warnings);
    std::ranges::move(check_warnings(), std::back_inserter(warnings));
    return warnings;
  }

  std::vector<protocols::NodeLog> logs() const override {
    std::vector<protocols::NodeLog> logs;
    for (const auto& [node, text] : state_->logs())
      logs.push_back({world_.node(node).name(), text});
    return logs;
  }

 private:
  std::vector<protocols::Warning> check_warnings() const {
    std::vector<protocols::Warning> warnings;
    assertions_.add_warnings(warnings);
    phases_.notify(&DeploymentPhase::add_warnings, warnings);
    if (twin_) twin_->add_warnings(warnings);
    if (state_->guarded_assertions()) state_->guarded_assertions()->add_warnings(warnings);
    warn_of_unused_setup(warnings);
    if (missing_contact_) warnings.push_back({kTestCaveatCode, *missing_contact_});
    if (!unused_groups_.empty() && !world_.failure() &&
        std::ranges::none_of(all(), &protocols::Property::is_violated)) {
      warnings.push_back({kUnusedSetupCode, "no test or client exchanged data with " +
                                                joined(unused_groups_, ", ") +
                                                ", not even through another server"});
    }
    return warnings;
  }

  void require_contact() {
    const bool needs_notice =
        state_->required_evidence().faults == RequiredEvidence::Faults::noticed;
    const Deployment& deployment = state_->deployment();
    if (state_->clients.has_succeeded) {
      missing_contact_ =
          missing_client_contact(world_, deployment, *contacts_, needs_notice ? faults_ : nullptr);
    }
    // Under faults, TestRunner requires more. A known crash may have prevented the contact.
    const bool has_crash = std::ranges::any_of(all(), [](const protocols::Property& each) {
      return each.name == kNoCrashProperty && each.is_violated();
    });
    const bool has_faults =
        faults_ == nullptr ||
        std::ranges::any_of(faults_->records(), &sim::FaultRecord::affected_any_node);
    if (deployment.tests && !has_faults && !has_crash && world_.find("c1") == nullptr)
      missing_contact_ = missing_test_contact(world_, deployment, *contacts_);
    if (!missing_contact_)
      missing_contact_ = missing_system_contact(world_, deployment, *contacts_, state_->programs);
    if (missing_contact_) {
      declare("a client that reaches the servers", protocols::PropertyKind::always,
              protocols::RequiredIn::every_run);
    } else if (faults_ != nullptr) {
      unused_groups_ = unused_groups(world_, deployment, *contacts_);
      // Faults and their comparison exercise replicas without any client.
      for (const NodeGroup& group : deployment.groups) {
        if (group.replicas && !faults_->records().empty()) std::erase(unused_groups_, group.name);
      }
    }
  }

  void suspend_faults() {
    if (faults_ != nullptr && faults_stopped_until_ > world_.now())
      faults_->suspend(faults_stopped_until_ - world_.now());
  }

  void warn_of_unused_setup(std::vector<protocols::Warning>& warnings) const {
    const std::optional<TestPlan>& plan = state_->deployment().tests;
    const std::optional<sim::Time> record = state_->setup_record_at();
    const bool has_early_fault = record && faults_ != nullptr && !faults_->records().empty() &&
                                 faults_->records().front().began < *record;
    if (has_early_fault || (plan && state_->setup_end() && record > state_->setup_end())) {
      warnings.push_back(
          {kUnusedSetupCode,
           "the set-up record came at " + instant_text(*record) +
               ", after tests or faults had begun; set tests.wait_for_setup to true"});
    }
    if (plan && !plan->template_folder.empty()) return;
    for (const sim::NodeId id : servers_) {
      const sim::process::Host* host = sim::process::Host::of(world_.node(id));
      if (host == nullptr || host->list_folder(kImageTemplates).empty()) continue;
      return warnings.push_back({kUnusedSetupCode, world_.node(id).name() +
                                                       " has test templates, which did not run; " +
                                                       "set tests.template to " + kImageTemplates});
    }
  }

  void explain_failed_operations() {
    std::vector<std::string> lines = {"the last error was: " + state_->clients.last_error};
    for (const sim::NodeId id : servers_) {
      lines.push_back(world_.node(id).name() + " listens on " +
                      listening_ports_text(world_.node(id)));
    }
    diagnostics_.push_back({"No operation succeeded", lines});
  }

  std::vector<sim::NodeId> servers_;
  std::shared_ptr<DeploymentState> state_;
  std::vector<protocols::Diagnostic> diagnostics_;
  Assertions assertions_;
  std::optional<TwinCheck> twin_;
  std::optional<ContactGraph> contacts_;  // Set if there are clients or tests, but no template.
  std::optional<std::string> missing_contact_;
  std::vector<std::string> unused_groups_;
  PhaseSequence phases_;
  sim::FaultDriver* faults_ = nullptr;
  sim::Time faults_stopped_until_{};
};

std::unique_ptr<protocols::Client> make_deployment_client(const protocols::Cluster& cluster,
                                                          sim::Node& machine,
                                                          protocols::ProcessNumber process,
                                                          const protocols::ClientOptions& options) {
  const Deployment& deployment = DeploymentState::of(cluster)->deployment();
  return deployment.twin ? make_twin_client(cluster, machine, process, options)
                         : make_line_client(cluster, machine, process, options, deployment.client);
}

}  // namespace

protocols::ProtocolSpec deployment_protocol() {
  protocols::ProtocolSpec spec;
  spec.name = kDeployment;
  spec.clients.needs_node_per_client = true;
  spec.about = find_backend(kDeployment)->about;
  spec.clients.workloads = {"register",   "set",   "counter", "queue",       "log",
                            "unique-ids", "lock",  "bank",    "list-append", "rw-register",
                            "watch",      "lease", "commands"};
  spec.clients.accepts_text_values = true;
  spec.vocabulary.messages = sim::segment_type_names();
  spec.vocabulary.failpoints = {std::string(sim::process::kBeforeSync.text),
                                std::string(sim::process::kAfterSync.text)};
  spec.vocabulary.roles.emplace();
  spec.needs_fifo = true;
  spec.boot = [](const protocols::Cluster& cluster, sim::NodeId) {
    return sim::runs<Server>(DeploymentState::of(cluster), cluster.version);
  };
  spec.add_auxiliary_nodes = [](const protocols::Cluster& cluster) {
    const Deployment& deployment = DeploymentState::of(cluster)->deployment();
    for (const sim::NodeId node : cluster.nodes) {
      cluster.world.kernel().machine(node).group = deployment.group_of(node.value).name;
    }
    if (cluster.nodes.size() == deployment.server_count()) return;
    const auto program = sim::runs<Server>(DeploymentState::of(cluster), std::string());
    const sim::NodeId runner = cluster.world.add_node(kTestRunner, program).id();
    cluster.world.kernel().machine(runner).group = kTestRunner;
    cluster.world.start(runner);
  };
  spec.client = make_deployment_client;
  spec.properties =
      [](const protocols::Cluster& cluster) -> std::unique_ptr<protocols::Properties> {
    return std::make_unique<DeploymentProperties>(cluster);
  };
  return spec;
}

}  // namespace ordeal::tools
