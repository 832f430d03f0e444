// Waits until every server is ready after the faults, and decides the property `servers-ready`. A
// server that has never been ready fails the run instead, because it is probably misconfigured.

#include <span>

#include "tools/backends/servers/phase_list.hpp"
#include "tools/backends/servers/server.hpp"
#include "tools/backends/servers/start_report.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

std::vector<sim::NodeId> ids_of(std::span<const UnreadyNode> nodes) {
  std::vector<sim::NodeId> ids;
  for (const UnreadyNode& node : nodes) ids.push_back(node.id);
  return ids;
}

class ReadinessPhase final : public DeploymentPhase {
 public:
  explicit ReadinessPhase(const PhaseContext& context)
      : world_(context.world),
        control_(context.control),
        properties_(context.properties),
        phases_(context.phases),
        servers_(context.servers),
        supervised_(world_, control_.supervision(),
                    [this](sim::NodeId id) { return control_.unmet_condition(world_.node(id)); }) {
    const Deployment& deployment = control_.deployment();
    if (!deployment.tests && deployment.client.command.empty())
      contacts_.emplace(world_, deployment);
  }

  PhaseStep advance() override {
    if (!control_.has_started()) return await_first_start();
    const sim::Duration delay = supervised_.extend_run();
    if (delay != sim::Duration::zero()) return PhaseStep::wait(delay);
    // An operator's command could restart its server during the comparison.
    if (control_.deployment().has_final_comparison() &&
        phases_.any(&DeploymentPhase::is_changing_cluster))
      return PhaseStep::wait(std::chrono::milliseconds(20));
    return are_all_ready() ? PhaseStep::finished() : PhaseStep::end_run();
  }

  void before_healing() override { supervised_.before_healing(); }

  // Recovery does not wait for a replica that the recovery check holds back.
  void check_liveness() override {
    if (!control_.has_started()) return;
    for (const UnreadyNode& node :
         supervised_.unready_nodes().value_or(std::vector<UnreadyNode>())) {
      if (node.is_start_pending && !world_.is_paused(node.id))
        properties_.pending(properties_.servers_ready, node.description);
    }
  }

  void check_final_state() override {
    if (!check_first_starts()) return;
    check_restarts();
    if (contacts_) require_signs_of_life(world_, control_, *contacts_, supervised_);
  }

  // These come first, because they may explain the others.
  void add_warnings(std::vector<protocols::Warning>& warnings) const override {
    std::ranges::move(supervised_.warnings(), std::inserter(warnings, warnings.begin()));
  }

  void add_diagnostics(std::vector<protocols::Diagnostic>& diagnostics) const override {
    supervised_.add_diagnostics(diagnostics);
  }

 private:
  // Only a regression waits, because shrinking has fitted its run to the former start-up time.
  PhaseStep await_first_start() const {
    const FailurePattern& guarded = control_.failures().guarded;
    const bool waits =
        !guarded.check.empty() || (!guarded.name.empty() && guarded.name != kBrokenRun);
    const bool is_over = control_.supervision().has_any_failed() ||
                         world_.now() >= sim::Time{SupervisionCheck::kReadyTimeout};
    return waits && !is_over ? PhaseStep::wait(std::chrono::milliseconds(100))
                             : PhaseStep::end_run();
  }

  bool are_all_ready() const {
    return !control_.supervision().has_any_failed() && supervised_.unready_nodes()->empty();
  }

  bool has_unknown_exit() const {
    return !std::ranges::all_of(properties_.all()[properties_.no_crash].first_violations,
                                [this](const auto& each) {
                                  return control_.failures().is_known(kNoCrashProperty, each.key);
                                });
  }

  // Fails the run and returns false if a server has never been ready.
  bool check_first_starts() {
    if (control_.supervision().has_any_failed() || has_unknown_exit()) return true;
    std::vector<UnreadyNode> failed;
    for (const sim::NodeId id : servers_) {
      const Arguments& after = control_.deployment().group_of(id.value).after;
      const auto has_started = [this](const auto& group) { return control_.has_started(group); };
      if (control_.supervision().has_been_ready(id) || !std::ranges::all_of(after, has_started))
        continue;
      failed.push_back({id, world_.node(id).name() + " never became ready: " +
                                control_.unmet_condition(world_.node(id))});
    }
    if (failed.empty()) properties_.held(properties_.no_crash);
    fail_to_start(failed, {});
    return failed.empty();
  }

  // While faults last, a server may be waiting for its peers, which is not a violation.
  void check_restarts() {
    control_.recheck_readiness(false);
    const std::optional<std::vector<UnreadyNode>> unready = supervised_.unready_nodes();
    if (!unready || !control_.has_started()) return;
    const auto is_up = [this](sim::NodeId id) { return world_.is_up(id); };
    if (are_all_ready() && std::ranges::all_of(servers_, is_up))
      properties_.held(properties_.servers_ready);
    std::vector<UnreadyNode> overdue, late;
    for (const UnreadyNode& node : *unready) {
      if (node.is_overdue || node.is_late) {
        (node.is_overdue ? overdue : late).push_back(node);
      } else if (control_.supervision().nodes.at(node.id).is_rechecked) {
        properties_.pending(properties_.servers_ready, node.description);
      } else if (!properties_.all()[properties_.servers_ready].pending) {
        supervised_.warn_of(node);
      }
    }
    sort_by_suspicion(overdue);
    for (auto node = overdue.begin(); node != overdue.end(); ++node) {
      properties_.report(
          properties_.servers_ready,
          {control_.deployment().group_of(node->id.value).name, node->cause, ""}, node->description,
          control_.explain_start(ids_of({node, overdue.end()}), world_, kStartLogLines));
    }
    fail_to_start(late, {"Set time.recover, so that faults heal and the run waits for it."});
  }

  // Servers often wait for a peer that has failed, so the first that is not ready may be innocent.
  void sort_by_suspicion(std::vector<UnreadyNode>& nodes) {
    std::map<sim::NodeId, Suspicion> suspicions;
    for (const UnreadyNode& node : nodes) {
      const auto* host = sim::process::Host::of(world_.node(node.id));
      const auto log = control_.logs().find(node.id);
      suspicions[node.id] = suspicion_of(log != control_.logs().end() ? log->second : "",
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
    control_.fail_to_start(world_.node(nodes.front().id), nodes.front().description, advice,
                           ids_of(std::span(nodes).subspan(1)));
  }

  sim::World& world_;
  DeploymentControl& control_;
  PropertyRecorder& properties_;
  const PhaseSequence& phases_;
  const std::vector<sim::NodeId> servers_;
  SupervisionCheck supervised_;
  std::optional<ContactGraph> contacts_;  // Set if there are neither tests nor clients.
};

}  // namespace

std::unique_ptr<DeploymentPhase> make_readiness_phase(const PhaseContext& context) {
  return std::make_unique<ReadinessPhase>(context);
}

}  // namespace ordeal::tools
