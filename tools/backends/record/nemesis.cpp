#include "tools/backends/record/nemesis.hpp"

#include <algorithm>
#include <thread>

#include "tools/core/run/evidence.hpp"
#include "tools/core/support/stop_signal.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kNoEffect = "the fault did not take effect: ";
constexpr const char* kNotHealed = "the fault was not healed: ";

std::vector<sim::NodeId> node_ids(const Scenario& scenario) {
  std::vector<sim::NodeId> ids;
  for (std::uint32_t id = 0; id < scenario.nodes.size(); ++id) ids.push_back({id});
  return ids;
}

// The victims of `isolate` are the first side of its links.
bool is_victim(const sim::Victims& victims, sim::NodeId node) {
  return victims.links.empty() ? std::ranges::contains(victims.nodes, node)
                               : victims.links.front().side_of(node) == 1;
}

}  // namespace

Nemesis::Nemesis(Context context)
    : context_(std::move(context)),
      generators_(context_.world.decisions(), context_.scenario.nodes,
                  context_.scenario.random_faults, context_.scenario.run_time),
      driver_(context_.world, node_ids(context_.scenario), {}) {}

Nemesis::~Nemesis() {
  context_.wait = [] { std::this_thread::sleep_for(Poller::kWaitMax); };
  heal_all();
}

void Nemesis::run(const std::function<bool(sim::Duration)>& pass) {
  std::vector<sim::PlannedFault> plan = context_.scenario.faults;
  for (const auto& drawn : generators_.draw(sim::Time{}, sim::kEndOfTime))
    plan.insert(plan.end(), drawn.begin(), drawn.end());
  // As in a simulation, the faults that end at an instant come before those that begin.
  std::multimap<std::pair<sim::Time, bool>, const sim::PlannedFault*> steps;
  for (const sim::PlannedFault& planned : plan) {
    steps.emplace(std::pair(*planned.at, true), &planned);
    if (planned.lasts) steps.emplace(std::pair(*planned.at + *planned.lasts, false), &planned);
  }
  const sim::Time end{context_.scenario.run_time};
  sim::Time reached{};
  for (const auto& [step, planned] : steps) {
    const auto [at, begins] = step;
    if (at >= end) break;
    if (!pass(at - std::exchange(reached, at))) return;
    const auto active = std::ranges::find(injections_, planned->id, &Injection::id);
    if (begins) inject(*planned);
    if (!begins && active != injections_.end()) heal(*active, true);
  }
  pass(end - reached);
}

void Nemesis::on_success(const protocols::Operation& operation, const protocols::Outcome& outcome) {
  awaits_success_ = false;
  if (!outcome.served_by.empty() && !is_read_only(operation)) latest_writer_ = outcome.served_by;
}

// A client names a node by its name, its port or "host:port". If none has, the first node that
// listens is taken.
void Nemesis::elect_leader() {
  const std::string port = latest_writer_.substr(latest_writer_.rfind(':') + 1);
  const auto is_up = [this](const RunningNode& node) {
    return context_.world.is_up(context_.world.find(node.name)->id()) &&
           (node.port == 0 || !listening_sockets(node.port).empty());
  };
  auto leader = std::ranges::find_if(nodes_, [&](const RunningNode& node) {
    const bool has_port = port == std::to_string(node.port) || port == std::to_string(node.proxy);
    return (node.name == latest_writer_ || has_port) && is_up(node);
  });
  if (leader == nodes_.end()) leader = std::ranges::find_if(nodes_, is_up);
  if (leader == nodes_.end()) return;
  context_.world.find(leader->name)->take_role("leader", driver_.records().size() + 1);
}

StepState Nemesis::await(NodeFault& fault, StepState (NodeFault::*poll)()) const {
  StepState state;
  while ((state = (fault.*poll)()).kind == StepState::Kind::running) context_.wait();
  return state;
}

// Returns true if `node` is isolated already. The injection that ends later then heals it.
bool Nemesis::join_isolation(Injection& injection, const RunningNode& node) {
  for (Injection& earlier : injections_) {
    const auto fault = std::ranges::find_if(
        earlier.victims, [&](const NodeFault& each) { return each.isolates(node); });
    if (fault == earlier.victims.end()) continue;
    if (earlier.end < injection.end)
      injection.victims.splice(injection.victims.end(), earlier.victims, fault);
    return true;
  }
  return false;
}

void Nemesis::inject(sim::PlannedFault planned) {
  const Scenario& scenario = context_.scenario;
  if (scenario.workload.arrivals && context_.world.now() >= sim::Time{scenario.run_time}) {
    return failures.push_back("the arrivals ended before fault " + planned.id +
                              " began, because they do not wait for slow steps: raise time.run");
  }
  if (context_.has_workload_ended()) {
    return failures.push_back("the workload ended before fault " + planned.id +
                              " began: raise workload.operations, or remove it");
  }
  check_disturbance();
  elect_leader();
  const sim::Duration remaining = scenario.run_time - planned.at->time_since_epoch();
  const bool is_cut_short = planned.lasts > remaining;
  if (is_cut_short && std::ranges::count(scenario.faults, planned.id, &sim::PlannedFault::id)) {
    warnings.push_back("fault " + planned.id + " is healed after " + sim::duration_text(remaining) +
                       ", when time.run ends; raise time.run");
  }
  const sim::Duration lasts =
      std::min(std::exchange(planned.lasts, {}).value_or(remaining), remaining);
  std::vector<sim::NodeId> down = node_ids(scenario);
  std::erase_if(down, [this](sim::NodeId id) { return context_.world.is_up(id); });
  driver_.inject_fault(planned, false);
  if (driver_.was_disabled(planned.id) || !driver_.records().back().affected_any_node) return;
  const sim::FaultRecord& record = driver_.records().back();
  // A simulated node that was killed can still lose power, but a real one cannot be killed twice.
  if (record.kind == "crash" &&
      std::ranges::find_first_of(down, record.victims.nodes) != down.end())
    return failures.push_back(kNoEffect + ("the target of fault " + planned.id + " was down"));
  begin(injections_.emplace_back(Injection{planned.id, lasts, *planned.at + lasts}), record);
}

void Nemesis::begin(Injection& injection, const sim::FaultRecord& record) {
  for (const sim::NodeId id : node_ids(context_.scenario)) {
    if (!is_victim(record.victims, id)) continue;
    const RunningNode& node = nodes_[id.value];
    if (record.kind == "isolate" && join_isolation(injection, node)) continue;
    NodeFault& fault = injection.victims.emplace_back(node, record.kind, context_.proxies);
    injection.is_command |= fault.is_command();
    context_.history.add_fault(context_.world.now(), fault.begin(), false);
    if (record.kind == "pause" || record.kind == "isolate") continue;
    restarts_.remove_if([&](const NodeFault& earlier) { return &earlier.node() == &node; });
  }
  for (NodeFault& fault : injection.victims) {
    const StepState state = await(fault, &NodeFault::poll_begin);
    if (state.kind != StepState::Kind::done) failures.push_back(kNoEffect + state.error);
  }
}

// A fault that failed may have acted in part, so it is healed all the same. All servers are started
// before the first is awaited, because one may listen only once it has reached its peers.
void Nemesis::heal(Injection& injection, bool is_planned) {
  if (std::exchange(injection.is_healed, true)) return;
  std::list<NodeFault> victims = std::exchange(injection.victims, {});
  if (!victims.empty() && std::ranges::all_of(victims, &NodeFault::is_unused_cut)) {
    const std::string ports = joined(
        victims, " or ", [](const NodeFault& fault) { return std::to_string(fault.node().proxy); });
    failures.push_back(kNoEffect + ("nothing was connected to port " + ports) +
                       " during the cut; point clients or replicas there");
  }
  std::vector<std::string> texts;
  for (NodeFault& fault : victims) {
    while (!fault.is_ready_to_end()) context_.wait();
    texts.push_back(fault.end(context_.log_folder));
  }
  for (auto text = texts.begin(); text != texts.end(); ++text, victims.pop_front()) {
    NodeFault& fault = victims.front();
    const StepState state = await(fault, &NodeFault::poll_end);
    if (state.kind != StepState::Kind::done) {
      fail_to_heal(fault, state);
    } else if (!text->empty()) {
      context_.history.add_fault(context_.world.now(), *text, true);
      if (fault.has_stopped_server()) restarts_.push_back(std::move(fault));
    }
  }
  awaits_success_ |= is_planned;
  driver_.heal_fault(injection.id);
}

void Nemesis::heal_all() {
  for (Injection& injection : injections_) heal(injection, false);
}

void Nemesis::fail_to_heal(const NodeFault& fault, const StepState& state) {
  failures.push_back(kNotHealed + state.error);
  is_server_lost |= fault.has_stopped_server();
  is_history_tainted |= state.kind == StepState::Kind::tainted;
}

void Nemesis::watch_servers() {
  restarts_.remove_if([this](NodeFault& fault) {
    const StepState state = fault.poll_end();
    if (!state.error.empty()) fail_to_heal(fault, state);
    return !state.error.empty();
  });
}

// Credits the recent disturbance to the open injections, and closes the healed ones. A built-in
// fault is known to have acted. For a command, the clients are the only witnesses.
void Nemesis::check_disturbance() {
  // A shorter latency during a fault may be the noise of a busy machine.
  constexpr sim::Duration kNoticeable = std::chrono::milliseconds(100);
  const Disturbance recent = std::exchange(context_.clients.disturbance, {});
  if (!usual_latency_) usual_latency_ = recent.slowest;
  injections_.remove_if([&](Injection& injection) {
    Disturbance& all = injection.disturbance;
    all = {all.unserved + recent.unserved, std::max(all.slowest, recent.slowest)};
    const sim::Duration slow =
        std::min(std::max(2 * *usual_latency_, kNoticeable), injection.lasts / 2);
    const bool is_noticed = all.unserved > 0 || all.slowest > slow;
    was_any_applied_ = true;
    was_any_noticed_ |= is_noticed;
    if (injection.is_healed && !is_noticed) {
      const bool needs_witness = injection.is_command && context_.scenario.evidence.faults ==
                                                             RequiredEvidence::Faults::noticed;
      (needs_witness ? failures : warnings)
          .push_back("no operation failed or was delayed by fault " + injection.id +
                     ": check that it affects this system");
    }
    return injection.is_healed;
  });
}

void Nemesis::check_effects() {
  if (!failures.empty()) return;
  std::vector<FaultEffect> effects =
      fault_effects(context_.scenario, driver_, generators_.skipped(), context_.world.now());
  for (FaultEffect& effect : effects) {  // The simulated network sees none of the real traffic.
    if (effect.outcome != FaultOutcome::no_traffic) continue;
    effect = {effect.id, effect.kind, FaultOutcome::took_effect, 1};
  }
  const bool is_optional = context_.scenario.evidence.faults == RequiredEvidence::Faults::optional;
  for (const protocols::Warning& each : no_effect_warnings(context_.scenario, effects, false))
    (is_optional ? warnings : failures).push_back(each.text);
  if (StopSignal::first() != 0) return;
  check_disturbance();
  if (!was_any_applied_ || !failures.empty()) return;
  if (const auto reason = missing_fault_reason(context_.scenario, true, was_any_noticed_))
    failures.push_back(*reason + " or pass --allow-unnoticed with --fault");
}

void Nemesis::check_recovery() {
  watch_servers();
  if (awaits_success_ && failures.empty() && StopSignal::first() == 0)
    failures.emplace_back("no operation succeeded after the fault was healed");
}

std::vector<sim::FaultRecord> Nemesis::records() const {
  std::vector<sim::FaultRecord> records = driver_.records();
  for (sim::FaultRecord& record : records) record.has_acted = record.affected_any_node;
  return records;
}

}  // namespace ordeal::tools
