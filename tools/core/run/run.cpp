#include "tools/core/run/run.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>

#include "sim/world.hpp"
#include "tools/core/run/check_cost.hpp"
#include "tools/core/run/check_load.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/collect_result.hpp"
#include "tools/core/run/early_end.hpp"
#include "tools/core/run/event_reader.hpp"
#include "tools/core/run/fault_schedule.hpp"
#include "tools/core/run/healthy_nodes.hpp"
#include "tools/core/run/known_exits.hpp"
#include "tools/core/run/programs.hpp"
#include "tools/core/run/script.hpp"
#include "tools/core/run/storm_detector.hpp"
#include "tools/core/run/streamed_check.hpp"
#include "tools/core/run/trunk.hpp"
#include "tools/core/run/workload.hpp"
#include "tools/core/scenario/cost.hpp"

namespace ordeal::tools {
namespace {

bool has_abandoned_run = false;
constexpr sim::Duration kPrefixMax = std::chrono::minutes(10);  // see RunPart::beginning

}  // namespace

// Owns all components of a run. Members are declared in the order in which they must be
// constructed; they must be destroyed in reverse order.
class OngoingRun::Run {
 public:
  Run(const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options)
      : scenario_(scenario),
        options_(options),
        role_number_(spec.vocabulary.role_number),
        world_(world_options(scenario, options)),
        events_(world_, options),
        storm_detector_(world_, scenario),
        known_exits_(world_, scenario, options.known_crashes),
        cluster_{world_, {}, scenario.variant, {}} {
    if (options.list_decisions) world_.decisions().start_recording();
    versions_ = add_nodes(scenario, spec, cluster_);
    nodes_needed_ = nodes_needed_by(spec, cluster_);
    if (spec.availability.leader_condition)
      leader_condition_ = spec.availability.leader_condition(cluster_.settings);
    if (spec.add_auxiliary_nodes) spec.add_auxiliary_nodes(cluster_);
    if (measures_cost(scenario)) events_.meter_nodes();
    if (spec.properties) properties_ = spec.properties(cluster_);
    if (spec.client) workload_ = std::make_unique<WorkloadDriver>(cluster_, spec, scenario);
    if (workload_ && options.list_decisions) workload_->record_requests();
    if (!options.has_timed_phases) {
      next_phase_ = Phase{sim::kEndOfTime, &Run::extend};
    } else if (workload_) {
      streamed_ = StreamedCheck::start(scenario, workload_->history());
    }
    watch_amplification(world_, scenario, message_counts_);
    set_clocks(scenario, world_);
    place_machines(scenario, world_);
    faults_.emplace(world_, cluster_.all_nodes(), scenario, options);
    known_exits_.follow(faults_->driver().records());
    scenario.backend->use_known_exits(cluster_, known_exits_);
    trunk_.emplace(scenario, options, cluster_, events_, *faults_);
    if (!scenario.steps.empty()) {
      script_ =
          std::make_unique<Script>(cluster_, spec, scenario, workload_.get(), faults_->driver());
    }
    watch_cluster(world_, scenario, observed_);
    if (!options.list_decisions) return;
    world_.watch<sim::process::ThreadPause>(
        [this](const auto& pause, sim::Node&) { thread_pauses_.push_back(pause); });
  }

  Run(const Run&) = delete;
  Run& operator=(const Run&) = delete;
  ~Run() { world_.end(); }

  void start() {
    events_.start();
    const bool has_setup = scenario_.server_traits().has_setup_phase;
    if (has_setup) next_phase_ = Phase{sim::Time{}, &Run::set_up};
    if (!has_setup) arm_faults();
    trunk_->extend();
    for (const sim::NodeId node : cluster_.all_nodes()) world_.start(node);
    if (workload_) workload_->start([this] { return trunk_->is_starting_up(); });
    if (script_ && !has_setup) script_->start();
  }

  // Advances up to and including `instant`. Returns false if the run has ended.
  bool advance_to(sim::Time instant) {
    while (next_phase_) {
      const auto [at, take] = *next_phase_;
      const bool continues =
          pass_checkpoints(std::min(at, instant)) && trunk_->run_until(std::min(at, instant));
      if (continues && instant < at) return true;
      next_phase_ = continues ? (this->*take)() : std::nullopt;
    }
    return false;
  }

  bool advance_to_branch_point() {
    return trunk_->advance_to_branch_point(
        [this](sim::Time instant) { return advance_to(instant); });
  }

  bool branch() {
    if (healing_time() <= world_.now() || !faults_->replan(world_.now(), checkpoint_)) return false;
    next_phase_ = Phase{std::max(prefix_phase().at, world_.now()), &Run::end_prefix};
    return true;
  }

  void change_seed(std::uint64_t seed) {
    trunk_->leave();
    known_exits_.cancel_kills();
    world_.decisions().reseed(seed);
    if (checkpoint_ != sim::kEndOfTime)
      faults_->redraw(world_.now() - setup_time_, checkpoint_ - setup_time_);
  }

  RunResult result() {
    RunResult result;
    events_.finish(result);
    result.seed = options_.seed;
    collect_world(world_, result);
    result.trace.prefix_digest = prefix_digest_.value_or(result.trace.digest);
    result.setup_time = setup_time_;
    result.branch_time = trunk_->length();
    result.ended_by = ended_by_;
    if (workload_) add_workload(result);
    if (script_) result.clients.operations_as_scripted = script_->stated_count();
    result.fault_effects = faults_->effects(world_.now() - setup_time_);
    result.faults = faults_->driver().records();
    result.cluster.roles = std::move(observed_.roles);
    result.cluster.log_patterns = std::move(observed_.log_patterns);
    result.cluster.role_number = role_number_;
    result.cluster.nodes_needed = nodes_needed_;
    result.cluster.leader_condition = leader_condition_;
    check_final_state();
    if (properties_) collect_properties(*properties_, *had_time_to_converge_, result);
    result.failure = world_.failure();
    known_exits_.add_to(result);
    scenario_.backend->finish_run(cluster_, result);
    if (result.failure) storm_detector_.explain_livelock(*result.failure);
    warn_of_unhandled(world_, result);
    warn_of_damage(world_, result);
    if (script_) script_->through_check().add_warnings(world_, result.warnings);
    collect_decisions(world_.decisions(), result);
    result.choices.plan = faults_->take_plan();
    result.choices.thread_pauses = std::move(thread_pauses_);
    return result;
  }

  void add_workload(RunResult& result) {
    const bool is_discarded = workload_->history().discards_operations();
    collect_workload(*workload_, result);
    result.cluster.message_counts = message_counts_;
    if (is_discarded) streamed_->finish(result);
  }

  // Runs the properties' end-of-run checks once, unless the run was cut short.
  void check_final_state() {
    if (!properties_ || had_time_to_converge_) return;
    if (!world_.failure() && ended_by_.empty()) {
      if (is_healed_) properties_->check_liveness();
      properties_->finish();
    }
    had_time_to_converge_ = properties_->had_time_to_converge();
  }

  bool is_violated(const FailurePattern& pattern) const {
    const auto matches = [&](const Violation& violation) { return pattern.matches(violation.key); };
    return properties_ &&
           std::ranges::any_of(violated_invariants(scenario_, properties_->all()), matches);
  }

  void freeze() {
    faults_->driver().freeze();
    if (script_) script_->stop();
    if (workload_) workload_->stop_new_operations();
  }

  const protocols::Cluster& cluster() const { return cluster_; }
  const std::vector<sim::FaultRecord>& faults() { return faults_->driver().records(); }
  sim::World& world() { return world_; }
  KnownExits& known_exits() { return known_exits_; }
  WorkloadDriver& workload() { return *workload_; }
  void skip_to_end() { next_phase_ = Phase{world_.now(), &Run::extend}; }

 private:
  // A phase transition. `take` returns the next one, or nullopt to end the run.
  struct Phase;
  using NextPhase = std::optional<Phase>;
  struct Phase {
    sim::Time at;
    NextPhase (Run::*take)();
  };
  NextPhase set_up() {
    setup_time_ = world_.now().time_since_epoch();
    const protocols::SetupState state = properties_->advance_setup();
    if (state == protocols::SetupState::failed) return std::nullopt;
    if (state == protocols::SetupState::running)
      return Phase{world_.now() + std::chrono::seconds(1), &Run::set_up};
    arm_faults();
    if (script_) script_->start();
    return prefix_phase();
  }
  Phase prefix_phase() const {
    return {sim::Time{setup_time_} + std::min(scenario_.run_time / 4, kPrefixMax),
            &Run::end_prefix};
  }
  NextPhase end_prefix() {
    prefix_digest_ = world_.trace().digest();
    if (options_.part == RunPart::beginning) return std::nullopt;
    return Phase{healing_time(), &Run::end_faults};
  }
  NextPhase end_faults() {
    trunk_->leave();
    if (script_) script_->finish();
    if (properties_ && !world_.failure()) properties_->before_healing();
    known_exits_.before_healing();
    if (world_.failure() || scenario_.recovery_time == sim::Duration::zero()) return std::nullopt;
    heal_all_faults(world_, faults_->driver(), cluster_.all_nodes());
    is_healed_ = true;
    return end_workload();
  }
  // Faults can be so dense that nothing is served. The healed cluster then supplies the history.
  NextPhase end_workload() {
    const auto later = next_recovery_step(healing_time(), world_.now(),
                                          healing_time() + longest_prolongation(scenario_));
    if (later && workload_ && workload_->needs_more_updates()) {
      workload_->start_backoff();
      return Phase{*later, &Run::end_workload};
    }
    if (workload_) workload_->stop_new_operations();
    workload_end_ = world_.now();
    return Phase{workload_end_ + scenario_.recovery_time / 2, &Run::start_final_reads};
  }
  NextPhase start_final_reads() {
    const auto later = recovery_step(longest_recovery(scenario_) / 2);
    if (later && is_settling(scenario_, service(), properties_.get()))
      return Phase{*later, &Run::start_final_reads};
    if (properties_) properties_->before_final_reads();
    if (workload_) workload_->start_final_reads();
    const sim::Duration second_half = scenario_.recovery_time - scenario_.recovery_time / 2;
    recovery_end_ = world_.now() + second_half;
    return await_final_reads();
  }
  NextPhase await_final_reads() {
    if (!ends_with_final_reads(scenario_)) return Phase{recovery_end_, &Run::end_recovery};
    const RecoveryService now = service();
    if (world_.now() == recovery_end_ || (now.has_final_reads && now.final_readers == 0))
      return end_recovery();
    return Phase{std::min(recovery_end_, world_.now() + std::chrono::milliseconds(100)),
                 &Run::await_final_reads};
  }
  NextPhase end_recovery() {
    const auto later = recovery_step(longest_recovery(scenario_));
    if (later && is_liveness_undecided(scenario_, service(), properties_.get()))
      return Phase{*later, &Run::end_recovery};
    const sim::Time latest = workload_end_ + longest_recovery(scenario_) / 2;
    const bool repeats = world_.now() < latest && workload_ && workload_->retract_final_reads();
    return repeats ? Phase{latest, &Run::start_final_reads} : extend();
  }
  NextPhase extend() {
    const sim::Duration extension = properties_ ? properties_->extend_run() : sim::Duration{};
    if (extension != sim::Duration::zero()) return Phase{world_.now() + extension, &Run::extend};
    if (!workload_ || scenario_.workload.is_script_only()) return std::nullopt;
    check_final_state();
    workload_->add_faults(faults());
    return test_service();
  }
  NextPhase test_service() {
    if (!workload_->test_service([this] { return !final_violation(); })) return std::nullopt;
    return Phase{world_.now() + std::chrono::milliseconds(50), &Run::test_service};
  }
  sim::Time healing_time() const { return sim::Time{setup_time_} + scenario_.run_time; }
  std::optional<sim::Time> recovery_step(sim::Duration limit) const {
    return next_recovery_step(workload_end_, world_.now(), workload_end_ + limit);
  }
  RecoveryService service() const { return workload_ ? workload_->recovery() : RecoveryService{}; }

  // Advances through the checkpoints of the fault phase up to `end`. At each of them, ends the run
  // if a violation calls for that, or draws the random faults up to the next checkpoint. Their
  // times do not depend on how the caller advances the run. Returns false if the run has ended.
  bool pass_checkpoints(sim::Time end) {
    while (checkpoint_ <= end && checkpoint_ < healing_time()) {
      if (!trunk_->run_until(checkpoint_)) return false;
      const std::optional<Violation> violation = final_violation();
      if (violation && violation->at + kGracePeriod <= checkpoint_) {
        ended_by_ = violation->key.check;
        return false;
      }
      checkpoint_ = (violation ? violation->at : checkpoint_) + kGracePeriod;
      faults_->draw(world_.now() - setup_time_, checkpoint_ - setup_time_);
      faults_->release(trunk_->next_test());
      limit_history();
    }
    return true;
  }

  // Returns the violation after which the run may end. A script is always played to its end.
  std::optional<Violation> final_violation() {
    std::vector<Violation> violations;
    if (properties_) violations = violated_invariants(scenario_, properties_->all());
    if (auto found = streamed_ ? streamed_->catch_up() : std::nullopt) violations.push_back(*found);
    if (has_steps_left()) return std::nullopt;
    return first_awaited(scenario_, std::move(violations));
  }

  bool has_steps_left() const { return script_ && !script_->is_done(); }

  // A step may issue an operation that the streaming check refuses, so the script must be over.
  void limit_history() {
    const bool is_observed = world_.trace().keeps_events() || options_.list_decisions;
    if (streamed_ && !is_observed && !has_steps_left() &&
        workload_->operation_count() > options_.history_max && streamed_->can_replace_history()) {
      workload_->discard_history();
    }
  }

  void arm_faults() {
    checkpoint_ = world_.now() + kGracePeriod;
    faults_->arm(checkpoint_ - setup_time_);
    if (properties_) properties_->before_faults(faults_->driver());
  }

  const Scenario& scenario_;
  const RunOptions& options_;
  const std::string role_number_;
  std::vector<NodesNeeded> nodes_needed_;
  protocols::LeaderCondition leader_condition_;
  sim::World world_;
  EventReader events_;
  StormDetector storm_detector_;
  KnownExits known_exits_;
  protocols::Cluster cluster_;
  std::deque<protocols::Cluster> versions_;
  std::unique_ptr<protocols::Properties> properties_;
  std::unique_ptr<WorkloadDriver> workload_;
  std::unique_ptr<StreamedCheck> streamed_;
  std::optional<FaultSchedule> faults_;
  std::unique_ptr<Script> script_;
  std::vector<sim::process::ThreadPause> thread_pauses_;
  std::optional<Trunk> trunk_;
  sim::Duration setup_time_{};
  sim::Time checkpoint_ = sim::kEndOfTime;  // the next one, once the fault phase has begun
  std::string ended_by_;
  ClusterResult observed_;
  std::vector<std::uint64_t> message_counts_;
  std::optional<std::uint64_t> prefix_digest_;
  NextPhase next_phase_ = prefix_phase();
  bool is_healed_ = false;
  sim::Time workload_end_{};
  sim::Time recovery_end_{};                  // unless it ends early or is prolonged
  std::optional<bool> had_time_to_converge_;  // set by check_final_state()
};

OngoingRun::OngoingRun(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const RunOptions& options)
    : scenario_(scenario), options_(options), run_(std::make_unique<Run>(scenario, spec, options)) {
  if (options.on_world) options.on_world(&run_->world());
  run_->start();
}

OngoingRun::~OngoingRun() {
  const std::optional<sim::Failure>& failure = run_->world().failure();
  if (!failure || failure->crash_slice == 0) return;
  has_abandoned_run = true;
  static_cast<void>(run_.release());
}

bool OngoingRun::was_any_abandoned() { return has_abandoned_run; }

void OngoingRun::advance_to(sim::Time instant) { run_->advance_to(instant); }

bool OngoingRun::advance_to_branch_point() { return run_->advance_to_branch_point(); }
bool OngoingRun::branch() { return run_->branch(); }
void OngoingRun::change_seed(std::uint64_t seed) { run_->change_seed(seed); }

bool OngoingRun::is_violated(const FailurePattern& pattern) const {
  return run_->is_violated(pattern);
}

sim::World& OngoingRun::world() { return run_->world(); }
const protocols::Cluster& OngoingRun::cluster() const { return run_->cluster(); }
const std::vector<sim::FaultRecord>& OngoingRun::faults() const { return run_->faults(); }
KnownExits& OngoingRun::known_exits() { return run_->known_exits(); }
void OngoingRun::freeze() { run_->freeze(); }
WorkloadDriver& OngoingRun::workload() { return run_->workload(); }
void OngoingRun::end_recovery() { run_->skip_to_end(); }

RunResult OngoingRun::finish() {
  run_->advance_to(sim::kEndOfTime);
  if (options_.on_world) options_.on_world(nullptr);
  RunResult result = run_->result();
  if (options_.part != RunPart::all) return result;
  check_run(scenario_, result);
  const bool has_failed = result.verdict > RunVerdict::inconclusive || result.failure;
  std::ranges::move(no_effect_warnings(scenario_, result.fault_effects, has_failed),
                    std::back_inserter(result.warnings));
  if (result.has_crashed()) result.warnings.clear();  // They would only note that the run is short.
  return result;
}

}  // namespace ordeal::tools
