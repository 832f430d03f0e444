#include "tools/core/run/script.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "sim/core/qualified_name.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// The event that resumes the script. It ranks after the messages that a step has released at this
// instant and before all randomly ordered events, so the receiver of a delivered message has seen
// it when the next step begins.
const sim::EventType kResume = {
    [](sim::Kernel&, sim::Event& event) {
      reinterpret_cast<Script*>(static_cast<std::uintptr_t>(event.words[0]))
          ->resume_with_cause(event.cause);
    },
    [](sim::Event&) {},
    [](sim::Kernel&, const sim::Event&) { return sim::Kernel::kDecidedRanks - 1; }};

bool is_until(const Step* step, UntilKind kind) {
  return step != nullptr && step->kind == StepKind::until && step->until == kind;
}

bool is_client_step(const Step& step) {
  return step.kind == StepKind::perform || step.kind == StepKind::begin ||
         (step.kind == StepKind::await && step.client != kOperator);
}

}  // namespace

Script::Script(const protocols::Cluster& cluster, const protocols::ProtocolSpec& spec,
               const Scenario& scenario, WorkloadDriver* workload, sim::FaultDriver& faults)
    : cluster_(cluster),
      spec_(spec),
      scenario_(scenario),
      workload_(workload),
      faults_(faults),
      world_(cluster.world) {
  const auto has_command = [](const Step& step) { return step.kind == StepKind::operate; };
  if (std::any_of(scenario.steps.begin(), scenario.steps.end(), has_command)) {
    admin_ = &world_.add_node(std::string(kOperator));
  }
}

// Handles a client node's change of state. If it crashed, its pending operation ends with `info`.
// The script is woken so that it continues once the client has restarted.
void Script::on_lifecycle_change(sim::NodeId id) {
  const auto last = last_operations_.find(world_.node(id).name());
  if (last != last_operations_.end() && !last->second.outcome && !world_.is_up(id)) {
    protocols::Outcome& outcome = last->second.outcome.emplace();
    outcome.type = protocols::OutcomeType::info;
    outcome.error = "the client crashed";
    through_check_.end(id, outcome);
  }
  if (current_step() != nullptr) schedule_resume();
}

void Script::start() {
  origin_ = world_.now().time_since_epoch();
  if (admin_ != nullptr) world_.start(admin_->id());
  watch();
  schedule_resume();
}

// Installs only the watchers that some step needs, because they slow down every message and every
// failpoint.
void Script::watch() {
  bool messages = false;
  bool failpoints = false;
  bool roles = false;
  for (const Step& step : scenario_.steps) {
    if (step.kind == StepKind::deliver) messages = true;
    if (step.kind != StepKind::until) continue;
    failpoints = failpoints || step.until == UntilKind::failpoint;
    roles = roles || step.until == UntilKind::role;
    messages = messages || (step.until != UntilKind::failpoint && step.until != UntilKind::role);
  }
  if (workload_ != nullptr) {
    for (std::size_t i = 0; i < workload_->client_count(); ++i) {
      clients_.push_back(workload_->machine(i).id());
    }
    world_.watch_lifecycle([this](sim::NodeId id) {
      if (std::ranges::find(clients_, id) != clients_.end()) on_lifecycle_change(id);
    });
  }
  if (messages) {
    world_.network().watch_messages([this](sim::MessagePhase phase, std::string_view type,
                                           sim::NodeId from,
                                           sim::NodeId to) { on_message(phase, type, from, to); });
  }
  if (std::ranges::any_of(scenario_.steps, is_client_step)) watch_client_messages();
  if (failpoints) {
    world_.watch_failpoints(
        [this](std::string_view failpoint, sim::NodeId node) { on_failpoint(failpoint, node); });
  }
  if (roles) {
    world_.watch_roles([this](sim::Node&) {
      if (is_until(current_step(), UntilKind::role)) schedule_resume();
    });
  }
}

void Script::watch_client_messages() {
  world_.network().watch_messages(
      [this](sim::MessagePhase phase, std::string_view type, sim::NodeId from, sim::NodeId to) {
        follow_exchange(phase, from, to);
        if (phase == sim::MessagePhase::sent) through_check_.on_send(type, from, to);
      });
}

const Step* Script::current_step() const {
  return next_ < scenario_.steps.size() ? &scenario_.steps[next_] : nullptr;
}

void Script::schedule_resume(sim::Duration after) {
  sim::Event event;
  event.type = &kResume;
  event.node = sim::kNoNode.value;
  event.cause = cause_ != 0 ? cause_ : world_.kernel().current_event();
  event.words[0] = reinterpret_cast<std::uintptr_t>(this);
  world_.kernel().queue().push(world_.now() + after, event);
}

void Script::resume_with_cause(std::uint64_t cause) {
  cause_ = cause;
  resume(false);
  cause_ = 0;
}

void Script::resume(bool mid_event) {
  while (const Step* step = current_step()) {
    if (world_.failure() || !attempt(*step, mid_event)) return;
    ++next_;
    progress_ = {};
  }
}

// Starts the step if necessary, and returns true once it is complete. May be called repeatedly.
bool Script::attempt(const Step& step, bool mid_event) {
  const bool is_new = !std::exchange(progress_.is_begun, true);
  if (is_new) trace_step(step, mid_event);
  switch (step.kind) {
    case StepKind::perform:
    case StepKind::begin:
      if (step.at && world_.now() < *step.at + origin_) {
        if (is_new) schedule_resume(*step.at + origin_ - world_.now());
        return false;
      }
      if (!progress_.is_requested && !is_free(step)) return false;
      if (!std::exchange(progress_.is_requested, true)) begin_operation(step);
      return step.kind == StepKind::begin || has_ended(step);
    case StepKind::await:
      return step.client == kOperator ? has_command_finished(step) : has_ended(step);
    case StepKind::deliver:
      return deliver(step, mid_event);
    case StepKind::until:
      return has_happened(step);
    case StepKind::wait:
      if (is_new) {
        progress_.due = world_.now() + step.duration;
        schedule_resume(step.duration);
      }
      return world_.now() >= progress_.due;
    case StepKind::end:
      faults_.heal_fault(step.name);
      return true;
    case StepKind::operate:
      if (is_new) run_command(step);
      return !step.is_awaited || has_command_finished(step);
    case StepKind::fault:
      faults_.inject_fault(step.fault, mid_event);
      return true;
  }
  return true;
}

// Records the step in the trace. It becomes the current event and the cause of the step's effects.
// Within a node's event the step is only recorded, because that event continues afterwards.
void Script::trace_step(const Step& step, bool mid_event) {
  sim::Kernel& kernel = world_.kernel();
  const std::string prefix = "step " + std::to_string(next_ + 1) + " ";
  const std::string hashed = prefix + hashed_step_text(step);
  if (mid_event) {
    kernel.record(sim::EventKind::step, sim::kNoNode, sim::kNoNode, next_ + 1, hashed);
  } else {
    sim::Event event;
    event.node = sim::kNoNode.value;
    event.cause = cause_;
    kernel.begin_step(sim::EventKind::step, event, sim::kNoNode, sim::hash_bytes(hashed));
    cause_ = kernel.current_event();
  }
  if (kernel.trace().keeps_events()) kernel.trace().label_last(prefix + step_text(step));
}

void Script::break_run(const Step& step, const std::string& problem, const std::string& details) {
  const auto number = &step - scenario_.steps.data() + 1;
  // The problem of a client's step names the operation in plain words.
  const std::string source = is_client_step(step) ? "" : ", " + step_text(step);
  world_.kernel().fail(
      sim::FailureKind::script,
      sim::FailureMessage{
          "", step.location.text() + ": step " + std::to_string(number) + source + ": " + problem,
          details + (details.empty() ? "" : " ") +
              cluster_state_text(world_, cluster_.all_nodes())});
}

// Operations

const sim::Node& Script::client_of(const Step& step) const {
  return workload_->machine(client_index(step.client));
}

std::size_t Script::client_index(const std::string& name) const {
  for (std::size_t i = 0; i < workload_->client_count(); ++i) {
    if (workload_->machine(i).name() == name) return i;
  }
  sim::require(false, "a script may use only the scenario's clients");
  return 0;
}

// Returns true if the step's client is up and has no pending scripted operation.
bool Script::is_free(const Step& step) const {
  const auto last = last_operations_.find(step.client);
  const bool has_pending = last != last_operations_.end() && !last->second.outcome;
  return !has_pending && world_.is_up(client_of(step).id());
}

void Script::begin_operation(const Step& step) {
  const std::size_t client = client_index(step.client);
  ScriptedOperation& last = last_operations_[step.client];
  last = {step.operation, std::nullopt};
  workload_->set_suspended(client, true);
  workload_->machine(client).spawn("script", [this, client, &last, &step] {
    while (workload_->is_busy(client)) {
      workload_->machine(client).sleep(std::chrono::milliseconds(1));
    }
    through_check_.begin(workload_->machine(client).id(), step);
    protocols::Outcome outcome = workload_->perform(client, last.operation);
    through_check_.end(workload_->machine(client).id(), outcome);
    workload_->set_suspended(client, false);
    last.outcome = std::move(outcome);
    schedule_resume();
  });
}

bool Script::has_ended(const Step& step) {
  const ScriptedOperation& last = last_operations_.at(step.client);
  if (!last.outcome) return false;
  if (matches_expected(step.result, last.operation, *last.outcome)) {
    if (!step.result.is_any) ++stated_;
    return true;
  }
  break_run(step,
            scripted_request_text(last.operation, step.client) + ' ' +
                unmet_expectation_text(step.result, &last.operation, *last.outcome),
            exchanges_text(world_, last.exchanges, last.outcome->served_by));
  return false;
}

// Records how far the messages of a pending operation get, in case its step fails.
void Script::follow_exchange(sim::MessagePhase phase, sim::NodeId from, sim::NodeId to) {
  if (phase == sim::MessagePhase::held) return;
  const bool is_request = std::ranges::contains(clients_, from);
  if (!is_request && !std::ranges::contains(clients_, to)) return;
  const auto last = last_operations_.find(world_.node(is_request ? from : to).name());
  if (last == last_operations_.end() || last->second.outcome) return;
  Exchanges& exchanges = last->second.exchanges;
  const bool is_sent = phase == sim::MessagePhase::sent;
  if (is_request && is_sent) exchanges.try_emplace(to, ExchangeStage::request_sent);
  const auto exchange = exchanges.find(is_request ? to : from);
  if (exchange == exchanges.end()) return;
  using enum ExchangeStage;
  const ExchangeStage reached =
      is_request ? (is_sent ? request_sent : request_delivered) : (is_sent ? reply_sent : replied);
  exchange->second = std::max(exchange->second, reached);
}

// Messages and failpoints

sim::MessagePattern Script::pattern_of(const MessageSelector& selector) const {
  sim::MessagePattern pattern;
  if (selector.type != "all") pattern.type = selector.type;
  if (const sim::Node* from = world_.find(selector.from)) pattern.from = {from->id()};
  if (const sim::Node* to = world_.find(selector.to)) pattern.to = {to->id()};
  return pattern;
}

bool Script::deliver(const Step& step, bool mid_event) {
  if (progress_.is_delivered) return true;
  const sim::MessagePattern pattern = pattern_of(step.message);
  const std::uint64_t enough = std::max<std::uint64_t>(step.nth, 1);
  if (world_.network().held_count(pattern, sim::HeldSelection::releasable) < enough) return false;
  if (!mid_event) {
    world_.network().release_held(pattern, step.nth);
    progress_.is_delivered = true;
  }
  schedule_resume();
  return false;
}

bool Script::has_happened(const Step& step) {
  switch (step.until) {
    case UntilKind::held:
      return world_.network().held_count(pattern_of(step.message), sim::HeldSelection::all) >=
             step.nth;
    case UntilKind::role:
      return std::ranges::any_of(world_.role_holders(cluster_.all_nodes(), step.name),
                                 [&](const sim::Node* holder) {
                                   return step.node.empty() || step.node == holder->name();
                                 });
    case UntilKind::sent:
    case UntilKind::delivered:
    case UntilKind::failpoint:
      return progress_.seen >= step.nth;
  }
  return true;
}

void Script::on_message(sim::MessagePhase phase, std::string_view type, sim::NodeId from,
                        sim::NodeId to) {
  const Step* step = current_step();
  if (step == nullptr || !progress_.is_begun) return;
  const bool is_held = phase == sim::MessagePhase::held;
  if (is_held && (step->kind == StepKind::deliver || is_until(step, UntilKind::held))) {
    schedule_resume();
    return;
  }
  const UntilKind kind = phase == sim::MessagePhase::sent ? UntilKind::sent : UntilKind::delivered;
  if (is_held || !is_until(step, kind)) return;
  if (!pattern_of(step->message).matches(type, from, to)) return;
  if (++progress_.seen == step->nth) schedule_resume();
}

// This is the only place where the script advances within a node's event, so that the next step
// runs before the code after the failpoint.
void Script::on_failpoint(std::string_view failpoint, sim::NodeId node) {
  const Step* step = current_step();
  if (!is_until(step, UntilKind::failpoint) || !progress_.is_begun ||
      !sim::matches_name(step->name, failpoint))
    return;
  if (!step->node.empty() && step->node != world_.node(node).name()) return;
  if (++progress_.seen == step->nth) resume(true);
}

// Operator commands

void Script::run_command(const Step& step) {
  if (is_command_running_) {
    break_run(step, "the operator is still busy with another command");
    return;
  }
  is_command_running_ = true;
  admin_->spawn("operator", [this, &step] {
    command_status_ = spec_.admin.run_command(cluster_, *admin_, step.command);
    is_command_running_ = false;
    if (!command_status_.ok() && !is_command_awaited(step)) {
      break_run(step, command_status_.error());
      return;
    }
    schedule_resume();
  });
}

// Returns true if this step or a later one awaits the command.
bool Script::is_command_awaited(const Step& command) const {
  if (command.is_awaited) return true;
  const auto begin = scenario_.steps.begin() + (&command - scenario_.steps.data());
  return std::any_of(begin, scenario_.steps.end(), [](const Step& step) {
    return step.kind == StepKind::await && step.client == kOperator;
  });
}

bool Script::has_command_finished(const Step& step) {
  if (is_command_running_) return false;
  protocols::Outcome outcome;
  outcome.type = command_status_.ok() ? protocols::OutcomeType::ok : protocols::OutcomeType::fail;
  outcome.error = command_status_.error();
  if (matches_expected(step.result, {}, outcome)) return true;
  const bool expects_ok = step.result.type == protocols::OutcomeType::ok;
  break_run(step, expects_ok
                      ? command_status_.error()
                      : "the command " + unmet_expectation_text(step.result, nullptr, outcome));
  return false;
}

void Script::finish() {
  const Step* step = current_step();
  // Regressions may leave steps incomplete: once the protocol is fixed, an operation may never
  // finish, and its client then never reaches the next step.
  if (step == nullptr || world_.failure() || scenario_.guards) return;
  // Commands with `result: any` state no expectation, so the run may end before the last of them.
  const auto is_optional = [](const Step& later) {
    return later.kind == StepKind::wait || (later.kind == StepKind::operate && later.result.is_any);
  };
  const std::span rest = std::span(scenario_.steps).subspan(next_);
  if (rest.back().kind == StepKind::operate && std::ranges::all_of(rest, is_optional)) {
    next_ = scenario_.steps.size();
    return;
  }
  std::string problem = "still waiting for " + awaited_text(*step, progress_.seen) +
                        " when time.run (" + sim::duration_text(scenario_.run_time) + ") ended";
  const std::string waiting = joined(world_.network().held_texts(), ", ");
  if (step->kind == StepKind::deliver || is_until(step, UntilKind::held)) {
    problem += "; held messages: " + (waiting.empty() ? "none" : waiting);
  }
  std::string details;
  const auto last = last_operations_.find(step->client);
  if (is_client_step(*step) && last != last_operations_.end() && !last->second.outcome) {
    problem += "; " + scripted_request_text(last->second.operation, step->client) + " was pending";
    details = exchanges_text(world_, last->second.exchanges, "");
  }
  break_run(*step, problem, details);
}

}  // namespace ordeal::tools
