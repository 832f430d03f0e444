#include "tools/run/run.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "sim/faults/random_plan.hpp"
#include "sim/world.hpp"
#include "tools/run/check_run.hpp"
#include "tools/run/crash_codes.hpp"
#include "tools/run/programs.hpp"
#include "tools/run/script.hpp"
#include "tools/run/workload.hpp"

namespace ordeal::tools {
namespace {

bool has_abandoned_run = false;

sim::WorldOptions world_options(const Scenario& scenario, const RunOptions& options) {
  sim::WorldOptions world;
  world.seed = options.seed;
  world.overrides = options.overrides;
  world.overrides.insert(scenario.overrides.begin(), scenario.overrides.end());
  world.randomness = scenario.randomness;
  world.input_bytes = options.input_bytes;
  world.network = scenario.network;
  world.disk = scenario.disk;
  world.limits = scenario.limits;
  world.keep_events = options.keep_events || options.on_event;
  world.stacks = options.stacks;
  world.stack_size = scenario.stack_size;
  return world;
}

void set_clocks(const Scenario& scenario, sim::World& world) {
  for (const Scenario::ClockSetting& setting : scenario.clocks) {
    sim::Clock& clock = world.find(setting.node)->clock();
    clock.set_drift(setting.drift_ppm);
    clock.step_wall(setting.wall_offset);
  }
}

std::vector<sim::PlannedFault> plan_faults(const Scenario& scenario, sim::World& world,
                                           std::uint64_t seed,
                                           std::vector<sim::SkippedFault>& skipped) {
  std::vector<sim::PlannedFault> plan = scenario.faults;
  std::vector<sim::PlannedFault> drawn = sim::draw_faults(
      world.decisions(), scenario.nodes, scenario.random_faults, scenario.run_time, &skipped);
  std::move(drawn.begin(), drawn.end(), std::back_inserter(plan));
  if (scenario.each_fault) {
    std::ranges::move(sim::combination(*scenario.each_fault, seed), std::back_inserter(plan));
  }
  return plan;
}

// Ends the fault phase: heals all faults, resumes paused nodes and restarts crashed nodes.
void heal_all_faults(sim::World& world, sim::FaultDriver& faults,
                     const std::vector<sim::NodeId>& nodes) {
  faults.end_all();
  world.disable_buggify();
  for (const sim::NodeId node : nodes) {
    world.resume(node);
    world.start(node);
  }
}

}  // namespace

// Owns all components of a run. Members are declared in the order in which they must be
// constructed; they must be destroyed in reverse order.
class OngoingRun::Run {
 public:
  Run(const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options)
      : scenario_(scenario),
        options_(options),
        role_number_(spec.role_number),
        world_(world_options(scenario, options)),
        cluster_{world_, {}, scenario.variant, {}} {
    if (options.list_decisions) world_.decisions().start_recording();
    versions_ = add_nodes(scenario, spec, cluster_);
    const std::size_t nodes = scenario.nodes.size();
    nodes_needed_ =
        spec.min_healthy_nodes ? spec.min_healthy_nodes(cluster_.settings, nodes) : nodes;
    if (spec.leader_condition) leader_condition_ = spec.leader_condition(cluster_.settings);
    if (spec.add_auxiliary_nodes) spec.add_auxiliary_nodes(cluster_);
    if (spec.properties) properties_ = spec.properties(cluster_);
    if (spec.client) workload_ = std::make_unique<WorkloadDriver>(cluster_, spec, scenario);
    if (workload_ && options.list_decisions) workload_->record_requests();
    set_clocks(scenario, world_);
    std::vector<sim::PlannedFault> plan = plan_faults(scenario, world_, options.seed, skipped_);
    if (options.list_decisions) plan_ = plan;
    faults_ = std::make_unique<sim::FaultDriver>(world_, cluster_.nodes, std::move(plan));
    if (!scenario.steps.empty()) {
      script_ = std::make_unique<Script>(cluster_, spec, scenario, workload_.get(), *faults_);
    }
    world_.watch_roles([this](sim::Node& node) {
      roles_.push_back(
          {world_.now(), node.name(), node.role(), node.role_number(), world_.trace().count()});
    });
  }

  Run(const Run&) = delete;
  Run& operator=(const Run&) = delete;
  ~Run() { world_.end(); }

  void start() {
    for (std::size_t i = 0; i < world_.node_count(); ++i) {
      node_names_.push_back(world_.node({static_cast<std::uint32_t>(i)}).name());
    }
    faults_->arm();
    for (const sim::NodeId node : cluster_.nodes) world_.start(node);
    if (workload_) workload_->start();
    if (script_) script_->start();
  }

  // Advances up to and including `instant`, or to the end of the run if that comes first.
  void advance_to(sim::Time instant) {
    const std::array<Phase, 4> phases = {
        {{scenario_.run_time / 4, &Run::end_prefix},
         {scenario_.run_time, &Run::end_faults},
         {scenario_.run_time + scenario_.recovery_time / 2, &Run::start_final_reads},
         {scenario_.run_time + scenario_.recovery_time, &Run::end}}};
    while (phases_done_ < phases.size()) {
      const Phase& next = phases[phases_done_];
      const sim::Time at = sim::Time{} + next.at;
      const bool continues = run_until(std::min(at, instant));
      if (continues && instant < at) return;
      ++phases_done_;
      if (!continues || !(this->*next.take)()) phases_done_ = phases.size();
    }
  }

  void change_seed(std::uint64_t seed) {
    faults_->redraw(sim::redraw_faults(world_.decisions(), scenario_.nodes, scenario_.random_faults,
                                       scenario_.run_time, world_.now(), seed));
  }

  RunResult result() {
    process_new_events();
    RunResult result;
    result.seed = options_.seed;
    result.digest = world_.trace().digest();
    result.prefix_digest = prefix_digest_.value_or(result.digest);
    result.event_count = world_.trace().count();
    result.simulated = world_.now().time_since_epoch();
    if (workload_) {
      result.operations = workload_->operation_count();
      result.operations_ok = workload_->ok_count();
      result.has_requests = workload_->has_requests();
      result.has_final_reads = workload_->has_final_reads();
      result.waits = workload_->waits();
      result.requests = workload_->requests();
      result.history = workload_->take_history();
    }
    if (script_) result.operations_as_scripted = script_->stated_count();
    add_faults(result);
    result.roles = std::move(roles_);
    result.failpoints.insert(world_.failpoints().begin(), world_.failpoints().end());
    result.role_number = role_number_;
    result.nodes_needed = nodes_needed_;
    result.leader_condition = leader_condition_;
    if (properties_) finish_properties(result);
    result.failure = world_.failure();
    result.node_names = node_names_;
    warn_of_unhandled(result);
    result.events = std::move(events_);
    result.decisions = world_.decisions().records();
    result.plan = std::move(plan_);
    result.unused_overrides = world_.decisions().unused();
    result.bad_overrides = world_.decisions().bad();
    return result;
  }

  // Copies the properties into `result`. End-of-run checks are skipped if the run was cut short.
  void finish_properties(RunResult& result) {
    if (!world_.failure()) properties_->finish();
    result.had_time_to_converge = properties_->had_time_to_converge();
    result.properties = properties_->all();
    result.findings = properties_->diagnostics();
    result.determinism = properties_->determinism();
    result.logs = properties_->logs();
    result.warnings = properties_->warnings();
  }

  void add_faults(RunResult& result) {
    faults_->update_effects();
    result.faults = faults_->records();
    result.fault_effects = fault_effects(scenario_, *faults_, skipped_);
  }

  // Adds a warning for each message type that a node received but has no handler for.
  void warn_of_unhandled(RunResult& result) const {
    for (const sim::World::UnhandledMessage& one : world_.unhandled()) {
      result.warnings.push_back("EVD007: " + node_names_[one.node.value] + " got " +
                                std::string(one.message) +
                                ", but its program has no handler for it: add it to sim::Handles");
    }
  }

  bool is_violated(std::string_view name) const {
    return properties_ && std::ranges::any_of(properties_->all(), [name](const auto& property) {
             return property.name == name && property.kind == protocols::PropertyKind::always &&
                    property.is_violated();
           });
  }

  sim::World& world() { return world_; }

 private:
  // A phase transition at a fixed time. `take` returns false to end the run.
  struct Phase {
    sim::Duration at;
    bool (Run::*take)();
  };
  bool end_prefix() {
    prefix_digest_ = world_.trace().digest();
    return options_.part != RunPart::beginning;
  }
  bool end_faults() {
    if (script_) script_->finish();
    if (properties_ && !world_.failure()) properties_->before_healing();
    if (world_.failure() || scenario_.recovery_time == sim::Duration::zero()) return false;
    heal_all_faults(world_, *faults_, cluster_.nodes);
    if (workload_) workload_->stop_new_operations();
    return true;
  }
  bool start_final_reads() {
    if (workload_) workload_->start_final_reads();
    return true;
  }
  bool end() {
    while (properties_) {
      const sim::Duration extension = properties_->extend_run();
      if (extension == sim::Duration::zero() || !run_until(world_.now() + extension)) break;
    }
    return false;
  }

  // Like World::run_until(). If events are being observed, advances in short time slices so that
  // few events are buffered. Observers are not called when an event is emitted, because that
  // happens on a fiber's small stack.
  bool run_until(sim::Time end) {
    if (!world_.trace().keeps_events()) return world_.run_until(end);
    constexpr std::size_t kFew = 1'000;
    constexpr std::size_t kMany = 10'000;
    while (true) {
      const sim::Time now = world_.now();
      const bool is_last = end - now <= batch_span_;
      if (!world_.run_until(is_last ? end : now + batch_span_)) return false;
      const std::size_t seen = process_new_events();
      if (is_last) return true;
      if (seen < kFew) batch_span_ *= 2;
      if (seen > kMany) batch_span_ = std::max(batch_span_ / 2, sim::Duration(1));
    }
  }

  // Processes the events emitted since the last call and returns their number.
  std::size_t process_new_events() {
    world_.trace().take_events(new_events_);
    for (sim::TraceEvent& event : new_events_) {
      ++seen_;
      if (options_.on_event) options_.on_event(seen_, event, {&node_names_});
      if (options_.keep_events) events_.push_back(std::move(event));
    }
    return new_events_.size();
  }

  const Scenario& scenario_;
  const RunOptions& options_;
  const std::string role_number_;
  std::size_t nodes_needed_ = 0;
  protocols::LeaderCondition leader_condition_;
  sim::World world_;
  protocols::Cluster cluster_;
  std::deque<protocols::Cluster> versions_;
  std::unique_ptr<protocols::Properties> properties_;
  std::unique_ptr<WorkloadDriver> workload_;
  std::unique_ptr<sim::FaultDriver> faults_;
  std::unique_ptr<Script> script_;
  std::vector<sim::PlannedFault> plan_;
  std::vector<sim::SkippedFault> skipped_;
  std::vector<RoleChange> roles_;
  std::vector<std::string> node_names_;
  std::optional<std::uint64_t> prefix_digest_;
  std::size_t phases_done_ = 0;

  sim::Duration batch_span_ = std::chrono::milliseconds(1);
  std::vector<sim::TraceEvent> new_events_;  // the batch of events being processed
  std::uint64_t seen_ = 0;
  std::vector<sim::TraceEvent> events_;
};

const char* run_verdict_text(RunVerdict verdict) {
  switch (verdict) {
    case RunVerdict::pass:
      return "pass";
    case RunVerdict::inconclusive:
      return "inconclusive";
    case RunVerdict::broken:
      return "broken";
    case RunVerdict::violation:
      return "violation";
  }
  return "?";
}

std::vector<std::string> rarest_roles_first(const std::vector<RoleChange>& roles) {
  std::map<std::string, std::size_t> taken;
  for (const RoleChange& change : roles) ++taken[change.role];
  std::vector<std::string> names;
  for (const auto& [role, times] : taken) names.push_back(role);
  std::ranges::stable_sort(names, {}, [&](const std::string& role) { return taken[role]; });
  return names;
}

const char* regression_status_text(RegressionStatus regression_status) {
  switch (regression_status) {
    case RegressionStatus::none:
      return "";
    case RegressionStatus::fails:
      return "fails";
    case RegressionStatus::fixed:
      return "fixed";
    case RegressionStatus::stale:
      return "stale";
  }
  return "?";
}

const CheckResult* RunResult::leading_check() const {
  for (const RunVerdict wanted :
       {RunVerdict::violation, RunVerdict::broken, RunVerdict::inconclusive}) {
    for (const CheckResult& check : checks) {
      if (check.verdict == wanted) return &check;
    }
  }
  return nullptr;
}

bool RunResult::has_crashed() const {
  return verdict == RunVerdict::broken && failure && !crash_code(*failure).empty();
}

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

void OngoingRun::change_seed(std::uint64_t seed) { run_->change_seed(seed); }

bool OngoingRun::is_violated(std::string_view property) const {
  return run_->is_violated(property);
}

RunResult OngoingRun::finish() {
  run_->advance_to(sim::kEndOfTime);
  if (options_.on_world) options_.on_world(nullptr);
  RunResult result = run_->result();
  if (options_.part != RunPart::all) return result;
  check_run(scenario_, result);
  const bool passed = result.verdict == RunVerdict::pass;
  std::ranges::move(no_effect_warnings(scenario_, result.fault_effects, passed),
                    std::back_inserter(result.warnings));
  if (result.has_crashed()) result.warnings.clear();  // They would only note that the run is short.
  return result;
}

RunResult run_scenario(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const RunOptions& options) {
  return OngoingRun(scenario, spec, options).finish();
}

bool meets_expectation(const Expectation& expectation, const RunResult& result) {
  if (expectation.inconclusive) return result.verdict == RunVerdict::inconclusive;
  if (!expectation.violation) return result.verdict == RunVerdict::pass;
  if (result.verdict != RunVerdict::violation) return false;
  if (expectation.violation_name.empty()) return true;
  return std::any_of(result.checks.begin(), result.checks.end(), [&](const CheckResult& check) {
    return check.verdict == RunVerdict::violation &&
           (check.code == expectation.violation_name || check.name == expectation.violation_name);
  });
}

}  // namespace ordeal::tools
