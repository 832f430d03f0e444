#include "tools/backends/servers/deployment_protocol.hpp"

#include <algorithm>
#include <list>
#include <span>

#include "sim/net/segment.hpp"
#include "tools/backends/servers/assertions.hpp"
#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/servers/line_client.hpp"
#include "tools/backends/servers/member_replacement.hpp"
#include "tools/backends/servers/operator_commands.hpp"
#include "tools/backends/servers/recovery_check.hpp"
#include "tools/backends/servers/replica_check.hpp"
#include "tools/backends/servers/server.hpp"
#include "tools/backends/servers/start_report.hpp"
#include "tools/backends/servers/test_runner.hpp"
#include "tools/backends/servers/twin_check.hpp"
#include "tools/backends/servers/twin_client.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/thread_reports.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kUnusedSetupCode = "EVD043";

std::vector<sim::NodeId> ids_of(std::span<const UnreadyNode> nodes) {
  std::vector<sim::NodeId> ids;
  for (const UnreadyNode& node : nodes) ids.push_back(node.id);
  return ids;
}

class DeploymentProperties final : public PropertyRecorder {
 public:
  explicit DeploymentProperties(const protocols::Cluster& cluster)
      : PropertyRecorder(cluster.world),
        servers_(cluster.nodes),
        state_(DeploymentState::of(cluster)),
        supervised_(world_, state_->supervision,
                    [this](sim::NodeId id) { return unmet_condition(id); }),
        recovery_(cluster, std::bind_front(&DeploymentProperties::on_recovery_result, this)),
        assertions_(*state_, *this) {
    if (state_->deployment().tests) tests_.emplace(world_, *state_, *this);
    if (!tests_ && state_->deployment().client.command.empty())
      contacts_.emplace(world_, state_->deployment());
    if (state_->deployment().twin) twin_.emplace(world_, *state_, *this);
    world_.watch<sim::process::FaultsStopped>([this](const auto& stop, sim::Node&) {
      faults_stopped_until_ = std::max(faults_stopped_until_, world_.now() + stop.length);
      world_.kernel().at(world_.now(), [this] { suspend_faults(); });
    });
    for (const char* name : recovery_.properties())
      declare(name, protocols::PropertyKind::eventually);
    for (const NodeGroup& group : state_->deployment().groups) {
      if (!group.replicas || group.nodes.size() < 2) continue;
      if (replicas_.empty())
        declare(kReplicasAgree, protocols::PropertyKind::eventually,
                protocols::RequiredIn::every_run);
      replicas_.emplace_back(cluster, group,
                             std::bind_front(&DeploymentProperties::on_recovery_result, this));
    }
    serve_operator_commands(world_, *state_);
    state_->report_exit = std::bind_front(&PropertyRecorder::report, this, no_crash_);
  }

  protocols::SetupState advance_setup() override { return tests_->advance_setup(); }

  void before_faults(sim::FaultDriver& faults) override {
    faults_ = &faults;
    suspend_faults();
    if (tests_) tests_->before_faults(faults);
    if (twin_) twin_->before_faults(faults);
    for (ReplicaCheck& check : replicas_) check.before_faults(faults);
  }

  void before_healing() override {
    supervised_.before_healing();
    if (tests_) tests_->before_healing();
    for (ReplicaCheck& check : replicas_) check.before_healing();
  }

  // Recovery does not wait for a replica that the recovery check holds back.
  void check_liveness() override {
    if (!state_->has_started()) return;
    for (const UnreadyNode& node :
         supervised_.unready_nodes().value_or(std::vector<UnreadyNode>())) {
      if (node.is_start_pending && !world_.is_paused(node.id))
        pending(servers_ready_, node.description);
    }
  }

  // The recovery check precedes the wait for the servers, because it restarts them.
  sim::Duration extend_run() override {
    sim::Duration step = tests_ && !have_tests_ended_ ? tests_->extend_run() : sim::Duration();
    have_tests_ended_ = step == sim::Duration::zero();
    if (have_tests_ended_ && !is_comparing_) state_->recheck_readiness();
    if (have_tests_ended_ && state_->replacement) return await_replacement();
    if (have_tests_ended_) step = recovery_.advance();
    if (step != sim::Duration::zero()) return step;
    if (!state_->has_started()) return await_first_start();
    if (!is_comparing_) step = supervised_.extend_run();
    return step != sim::Duration::zero() ? step : compare_replicas();
  }

  void finish() override {
    if (!check_first_starts()) return;
    check_restarts();
    if (contacts_) require_signs_of_life(world_, *state_, *contacts_, supervised_);
    if (tests_) tests_->finish();
    if (twin_) twin_->finish();
    if (state_->has_operation_succeeded || world_.find("c1") == nullptr) return;
    if (state_->has_client_responded) return explain_failed_operations();
    std::vector<std::string> lines = state_->log_tail(world_.find("c1")->id());
    if (lines.empty())
      lines.emplace_back("It is empty. Does the client flush its output after each line?");
    diagnostics_.push_back({"No client answered a request. The log of c1", lines});
  }

  std::vector<protocols::Diagnostic> diagnostics() const override {
    std::vector<protocols::Diagnostic> diagnostics = failure_sections_;
    std::ranges::copy(diagnostics_, std::back_inserter(diagnostics));
    std::ranges::copy(state_->start_failure, std::back_inserter(diagnostics));
    supervised_.add_diagnostics(diagnostics);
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
    std::ranges::move(supervised_.warnings(), std::back_inserter(warnings));
    for (const auto& [name, error] : state_->command_errors) {
      if (error)
        warnings.push_back({kFailingCommandCode, "no " + name + " command succeeded: " + *error});
    }
    assertions_.add_warnings(warnings);
    if (tests_) tests_->add_warnings(warnings);
    if (twin_) twin_->add_warnings(warnings);
    warn_of_unused_setup(warnings);
    return warnings;
  }

  std::vector<protocols::NodeLog> logs() const override {
    std::vector<protocols::NodeLog> logs;
    for (const auto& [node, text] : state_->logs())
      logs.push_back({world_.node(node).name(), text});
    return logs;
  }

 private:
  // Returns the time by which to extend a regression whose servers have not started yet, or zero.
  // Shrinking has fitted its run to the former start-up time.
  sim::Duration await_first_start() const {
    const bool waits =
        !state_->guarded_failure.check.empty() ||
        (!state_->guarded_failure.name.empty() && state_->guarded_failure.name != kBrokenRun);
    const bool is_over = state_->supervision.has_any_failed() ||
                         world_.now() >= sim::Time{SupervisionCheck::kReadyTimeout};
    return std::chrono::milliseconds(waits && !is_over ? 100 : 0);
  }

  // A failed server violates another property, and may be the reason.
  sim::Duration await_replacement() {
    if (!replacement_deadline_)
      replacement_deadline_ = world_.now() + SupervisionCheck::kReadyTimeout;
    if (state_->supervision.has_any_failed()) return {};
    if (world_.now() < *replacement_deadline_) return std::chrono::milliseconds(20);
    const sim::NodeId node = state_->replacement->node;
    report(servers_ready_, {state_->deployment().group_of(node.value).name, "not replaced", ""},
           pending_replacement_text(world_, *state_),
           state_->explain_start({node}, world_, DeploymentState::kStartLogLines));
    return {};
  }

  bool are_all_ready() const {
    return !state_->supervision.has_any_failed() && supervised_.unready_nodes()->empty();
  }

  // A server that has failed or is not ready violates another property.
  sim::Duration compare_replicas() {
    if (replicas_.empty()) return {};
    if (!is_comparing_ && state_->running_commands > 0) return std::chrono::milliseconds(20);
    is_comparing_ = is_comparing_ || are_all_ready();
    for (ReplicaCheck& check : replicas_) {
      const sim::Duration step = is_comparing_ ? check.advance() : sim::Duration();
      if (step != sim::Duration::zero()) return step;
    }
    return {};
  }

  void suspend_faults() {
    if (faults_ != nullptr && faults_stopped_until_ > world_.now())
      faults_->suspend(faults_stopped_until_ - world_.now());
  }

  void warn_of_unused_setup(std::vector<protocols::Warning>& warnings) const {
    const std::optional<TestPlan>& plan = state_->deployment().tests;
    const std::optional<sim::Time> record = state_->setup_record_at;
    const bool has_early_fault = record && faults_ != nullptr && !faults_->records().empty() &&
                                 faults_->records().front().began < *record;
    if (has_early_fault || (state_->tests_began_at && record > state_->tests_began_at)) {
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

  bool has_unknown_exit() const {
    return !std::ranges::all_of(all()[no_crash_].first_violations, [this](const auto& each) {
      return state_->is_known(kNoCrashProperty, each.key);
    });
  }

  // Fails the run and returns false if a server has never been ready.
  bool check_first_starts() {
    if (state_->supervision.has_any_failed() || has_unknown_exit()) return true;
    std::vector<UnreadyNode> failed;
    for (const sim::NodeId id : servers_) {
      const Arguments& after = state_->deployment().group_of(id.value).after;
      const auto has_started = [this](const auto& group) { return state_->has_started(group); };
      if (state_->supervision.has_been_ready(id) || !std::ranges::all_of(after, has_started))
        continue;
      failed.push_back(
          {id, world_.node(id).name() + " never became ready: " + unmet_condition(id)});
    }
    if (failed.empty()) held(no_crash_);
    fail_to_start(failed, {});
    return failed.empty();
  }

  // While faults last, a server may be waiting for its peers, which is not a violation.
  void check_restarts() {
    state_->recheck_readiness(false);
    const std::optional<std::vector<UnreadyNode>> unready = supervised_.unready_nodes();
    if (!unready || !state_->has_started()) return;
    const auto is_up = [this](sim::NodeId id) { return world_.is_up(id); };
    if (are_all_ready() && std::ranges::all_of(servers_, is_up)) held(servers_ready_);
    std::vector<UnreadyNode> overdue, late;
    for (const UnreadyNode& node : *unready) {
      if (node.is_overdue || node.is_late) {
        (node.is_overdue ? overdue : late).push_back(node);
      } else if (state_->supervision.nodes.at(node.id).is_rechecked) {
        pending(servers_ready_, node.description);
      } else if (!all()[servers_ready_].pending) {
        supervised_.warn_of(node);
      }
    }
    sort_by_suspicion(overdue);
    for (auto node = overdue.begin(); node != overdue.end(); ++node) {
      report(servers_ready_, {state_->deployment().group_of(node->id.value).name, node->cause, ""},
             node->description,
             state_->explain_start(ids_of({node, overdue.end()}), world_,
                                   DeploymentState::kStartLogLines));
    }
    fail_to_start(late, {"Set time.recover, so that faults heal and the run waits for it."});
  }

  // Servers often wait for a peer that has failed, so the first that is not ready may be innocent.
  void sort_by_suspicion(std::vector<UnreadyNode>& nodes) {
    std::map<sim::NodeId, Suspicion> suspicions;
    for (const UnreadyNode& node : nodes) {
      const auto* host = sim::process::Host::of(world_.node(node.id));
      const auto log = state_->logs().find(node.id);
      suspicions[node.id] = suspicion_of(log != state_->logs().end() ? log->second : "",
                                         host ? host->diagnose() : sim::process::Diagnosis());
    }
    std::ranges::stable_sort(nodes, std::greater(),
                             [&](const UnreadyNode& node) { return suspicions.at(node.id); });
  }

  // Fails the run unless `nodes` is empty.
  void fail_to_start(std::vector<UnreadyNode> nodes, std::vector<std::string> advice) {
    if (nodes.empty()) return;
    sort_by_suspicion(nodes);
    std::vector<std::string> others;
    for (std::size_t i = 1; i < nodes.size(); ++i)
      others.push_back(world_.node(nodes[i].id).name());
    if (!others.empty()) advice.push_back("Also not ready: " + enumerated(others));
    state_->fail_to_start(world_.node(nodes.front().id), nodes.front().description, advice,
                          ids_of(std::span(nodes).subspan(1)));
  }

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
    const auto state = state_->supervision.nodes.find(node);
    if (state_->deployment().group_of(node.value).runs_once) return "its command has not succeeded";
    if (state == state_->supervision.nodes.end() || !state->second.is_launched)
      return "its command has not started";
    if (state->second.lost_child) return *state->second.lost_child;
    if (!ready) return "it never ran for 100 ms";
    if (ready->port != 0 && !listening_ports(world_.node(node)).contains(ready->port)) {
      return "it does not listen on port " + std::to_string(ready->port) + ", but on " +
             listening_ports_text(world_.node(node));
    }
    if (state->second.is_rechecked) return "the command under \"ready\" fails";
    if (ready->log.empty()) return "the command under \"ready\" never succeeded";
    for (const std::string& line : state_->unfinished_lines(node)) {
      if (LogPattern(state_->expand(world_.node(node), ready->log)).match(line))
        return "the line of its log that matches \"" + ready->log + "\" lacks its newline";
    }
    return std::string(state->second.last_ready ? "no new line" : "no line") +
           " of its log matches \"" + ready->log + '"';
  }

  void on_recovery_result(const char* name,
                          const std::optional<RecoveryCheck::Violation>& violation) {
    const auto property = static_cast<std::size_t>(
        std::ranges::find(all(), name, &protocols::Property::name) - all().begin());
    if (!violation && !std::ranges::all_of(replicas_, &ReplicaCheck::has_evidence)) return;
    if (!violation) return held(property);
    report(property, violation->key, violation->description, {violation->details});
  }

  std::vector<sim::NodeId> servers_;
  std::shared_ptr<DeploymentState> state_;
  const std::size_t no_crash_ = declare(kNoCrashProperty, protocols::PropertyKind::always);
  const std::size_t servers_ready_ = declare("servers-ready", protocols::PropertyKind::eventually);
  std::vector<protocols::Diagnostic> diagnostics_;
  SupervisionCheck supervised_;
  RecoveryCheck recovery_;
  std::list<ReplicaCheck> replicas_;
  Assertions assertions_;
  std::optional<TestRunner> tests_;
  std::optional<ContactGraph> contacts_;  // Set if there are neither tests nor clients.
  std::optional<TwinCheck> twin_;
  bool is_comparing_ = false;  // The last comparison of replicas has begun.
  bool have_tests_ended_ = false;
  std::optional<sim::Time> replacement_deadline_;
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
