#include "tools/run/script.hpp"

#include <algorithm>
#include <utility>

#include "tools/workload/recording.hpp"

namespace ordeal::tools {
namespace {

// The event that resumes the script. It ranks after the messages that a step has released at this
// instant and before all randomly ordered events, so the receiver of a delivered message has seen
// it when the next step begins.
const sim::EventType kGoOn = {
    [](sim::Kernel&, sim::Event& event) {
      reinterpret_cast<Script*>(static_cast<std::uintptr_t>(event.words[0]))
          ->go_on_because_of(event.cause);
    },
    [](sim::Event&) {},
    [](sim::Kernel&, const sim::Event&) { return sim::Kernel::kDecidedRanks - 1; }};

std::string place_text(const SourcePlace& place) {
  return place.file + ":" + std::to_string(place.line) + ":" + std::to_string(place.column);
}

bool is_until(const Step* step, UntilKind kind) {
  return step != nullptr && step->kind == StepKind::until && step->until == kind;
}

// Formats an outcome, e.g. "ok", "ok: nil", "fail: timeout".
std::string ended_text(const protocols::Operation& operation, const protocols::Outcome& outcome) {
  if (outcome.ending != protocols::Ending::ok) return outcome_text(outcome);
  const std::string seen = seen_text(operation, outcome);
  return seen == "ok" ? seen : "ok: " + seen;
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
void Script::on_machine(sim::NodeId id) {
  const auto asked = asked_.find(world_.node(id).name());
  if (asked != asked_.end() && !asked->second.outcome && !world_.is_up(id)) {
    protocols::Outcome& outcome = asked->second.outcome.emplace();
    outcome.ending = protocols::Ending::info;
    outcome.error = "the client crashed";
  }
  if (present() != nullptr) poke();
}

void Script::start() {
  if (admin_ != nullptr) world_.start(admin_->id());
  watch();
  poke();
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
    world_.watch_machines([this](sim::NodeId id) {
      if (std::ranges::find(clients_, id) != clients_.end()) on_machine(id);
    });
  }
  if (messages) {
    world_.network().watch_messages([this](sim::MessagePhase moment, std::string_view type,
                                           sim::NodeId from,
                                           sim::NodeId to) { on_message(moment, type, from, to); });
  }
  if (failpoints) {
    world_.watch_failpoints(
        [this](std::string_view failpoint, sim::NodeId node) { on_failpoint(failpoint, node); });
  }
  if (roles) {
    world_.watch_roles([this](sim::Node&) {
      if (is_until(present(), UntilKind::role)) poke();
    });
  }
}

const Step* Script::present() const {
  return next_ < scenario_.steps.size() ? &scenario_.steps[next_] : nullptr;
}

void Script::poke(sim::Duration after) {
  sim::Event event;
  event.type = &kGoOn;
  event.node = sim::kNoNode.value;
  event.cause = cause_ != 0 ? cause_ : world_.kernel().here();
  event.words[0] = reinterpret_cast<std::uintptr_t>(this);
  world_.kernel().queue().push(world_.now() + after, event);
}

void Script::go_on_because_of(std::uint64_t cause) {
  cause_ = cause;
  go_on(false);
  cause_ = 0;
}

void Script::go_on(bool in_a_step) {
  while (const Step* step = present()) {
    if (world_.failure() || !attempt(*step, in_a_step)) return;
    ++next_;
    progress_ = {};
  }
}

// Starts the step if necessary, and returns true once it is complete. May be called repeatedly.
bool Script::attempt(const Step& step, bool in_a_step) {
  const bool is_new = !std::exchange(progress_.is_begun, true);
  if (is_new) trace_step(step, in_a_step);
  switch (step.kind) {
    case StepKind::perform:
    case StepKind::begin:
      if (step.at && world_.now() < *step.at) {
        if (is_new) poke(*step.at - world_.now());
        return false;
      }
      if (!progress_.is_asked && !is_free(step)) return false;
      if (!std::exchange(progress_.is_asked, true)) begin_operation(step);
      return step.kind == StepKind::begin || has_ended(step);
    case StepKind::await:
      return step.client == kOperator ? has_obeyed(step) : has_ended(step);
    case StepKind::deliver:
      return deliver(step, in_a_step);
    case StepKind::until:
      return has_happened(step);
    case StepKind::wait:
      if (is_new) {
        progress_.due = world_.now() + step.span;
        poke(step.span);
      }
      return world_.now() >= progress_.due;
    case StepKind::end:
      faults_.heal_fault(step.name);
      return true;
    case StepKind::operate:
      if (is_new) operate(step);
      return !step.is_awaited || has_obeyed(step);
    case StepKind::fault:
      faults_.inject_fault(step.fault, in_a_step);
      return true;
  }
  return true;
}

// Records the step in the trace. It becomes the current event and the cause of the step's effects.
// Within a node's event the step is only recorded, because that event continues afterwards.
void Script::trace_step(const Step& step, bool in_a_step) {
  sim::Kernel& kernel = world_.kernel();
  const std::string text = "step " + std::to_string(next_ + 1) + " " + step_text(step);
  if (in_a_step) {
    kernel.record(sim::EventKind::step, sim::kNoNode, sim::kNoNode, next_ + 1, text);
    return;
  }
  sim::Event event;
  event.node = sim::kNoNode.value;
  event.cause = cause_;
  kernel.begin_step(sim::EventKind::step, event, sim::kNoNode, sim::hash_bytes(text));
  kernel.trace().label_last(text);
  cause_ = kernel.here();
}

void Script::break_run(const Step& step, const std::string& what) {
  const auto number = &step - scenario_.steps.data() + 1;
  world_.kernel().fail(sim::FailureKind::script, place_text(step.place) + ": step " +
                                                     std::to_string(number) + ", " +
                                                     step_text(step) + ": " + what);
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
  const auto asked = asked_.find(step.client);
  const bool is_at_it = asked != asked_.end() && !asked->second.outcome;
  return !is_at_it && world_.is_up(client_of(step).id());
}

void Script::begin_operation(const Step& step) {
  const std::size_t client = client_index(step.client);
  Ended& asked = asked_[step.client];
  asked = {step.operation, std::nullopt};
  workload_->hold_back(client, true);
  workload_->machine(client).spawn("script", [this, client, &asked] {
    while (workload_->is_busy(client)) {
      workload_->machine(client).sleep(std::chrono::milliseconds(1));
    }
    protocols::Outcome outcome = workload_->perform(client, asked.operation);
    workload_->hold_back(client, false);
    asked.outcome = std::move(outcome);
    poke();
  });
}

bool Script::has_ended(const Step& step) {
  const Ended& asked = asked_.at(step.client);
  if (!asked.outcome) return false;
  if (is_as_stated(step.result, asked.operation, *asked.outcome)) {
    if (!step.result.is_any) ++stated_;
    return true;
  }
  break_run(step, asked_text(asked.operation) + " was expected to end in " +
                      result_text(step.result) + ", but ended in " +
                      ended_text(asked.operation, *asked.outcome));
  return false;
}

// Messages and failpoints

sim::MessagePattern Script::pattern_of(const MessageSelector& words) const {
  sim::MessagePattern pattern;
  if (words.type != "all") pattern.type = words.type;
  if (const sim::Node* from = world_.find(words.from)) pattern.from = {from->id()};
  if (const sim::Node* to = world_.find(words.to)) pattern.to = {to->id()};
  return pattern;
}

bool Script::deliver(const Step& step, bool in_a_step) {
  if (progress_.is_delivered) return true;
  const sim::MessagePattern pattern = pattern_of(step.message);
  const std::uint64_t enough = std::max<std::uint64_t>(step.nth, 1);
  if (world_.network().held_count(pattern, sim::Waiting::foremost) < enough) return false;
  if (!in_a_step) {
    world_.network().let_through(pattern, step.nth);
    progress_.is_delivered = true;
  }
  poke();
  return false;
}

bool Script::has_happened(const Step& step) {
  switch (step.until) {
    case UntilKind::held:
      return world_.network().held_count(pattern_of(step.message), sim::Waiting::all) >= step.nth;
    case UntilKind::role:
      return std::any_of(cluster_.nodes.begin(), cluster_.nodes.end(), [&](sim::NodeId id) {
        const sim::Node& node = world_.node(id);
        return node.role() == step.name && (step.node.empty() || step.node == node.name());
      });
    case UntilKind::sent:
    case UntilKind::delivered:
    case UntilKind::failpoint:
      return progress_.seen >= step.nth;
  }
  return true;
}

void Script::on_message(sim::MessagePhase moment, std::string_view type, sim::NodeId from,
                        sim::NodeId to) {
  const Step* step = present();
  if (step == nullptr || !progress_.is_begun) return;
  const bool is_held = moment == sim::MessagePhase::held;
  if (is_held && (step->kind == StepKind::deliver || is_until(step, UntilKind::held))) {
    poke();
    return;
  }
  const UntilKind kind = moment == sim::MessagePhase::sent ? UntilKind::sent : UntilKind::delivered;
  if (is_held || !is_until(step, kind)) return;
  if (!pattern_of(step->message).matches(type, from, to)) return;
  if (++progress_.seen == step->nth) poke();
}

// This is the only place where the script advances within a node's event, so that the next step
// runs before the code after the failpoint.
void Script::on_failpoint(std::string_view failpoint, sim::NodeId node) {
  const Step* step = present();
  if (!is_until(step, UntilKind::failpoint) || !progress_.is_begun || failpoint != step->name)
    return;
  if (!step->node.empty() && step->node != world_.node(node).name()) return;
  if (++progress_.seen == step->nth) go_on(true);
}

// Operator commands

void Script::operate(const Step& step) {
  if (is_operating_) {
    break_run(step, "the operator is still busy with another command");
    return;
  }
  is_operating_ = true;
  admin_->spawn("operator", [this, &step] {
    error_message_ = spec_.operate(cluster_, *admin_, step.command);
    is_operating_ = false;
    if (!error_message_.empty() && !is_command_awaited(step)) {
      break_run(step, error_message_);
      return;
    }
    poke();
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

bool Script::has_obeyed(const Step& step) {
  if (is_operating_) return false;
  protocols::Outcome outcome;
  outcome.ending = error_message_.empty() ? protocols::Ending::ok : protocols::Ending::fail;
  outcome.error = error_message_;
  if (is_as_stated(step.result, {}, outcome)) return true;
  const bool is_plain = step.result.ending == protocols::Ending::ok;
  break_run(step, is_plain ? error_message_
                           : "was expected to end in " + result_text(step.result) +
                                 ", but ended in " + outcome_text(outcome));
  return false;
}

void Script::finish() {
  const Step* step = present();
  // Regressions may leave steps incomplete: once the protocol is fixed, an operation may never
  // finish, and its client then never reaches the next step.
  if (step == nullptr || world_.failure() || scenario_.guards) return;
  std::string what = "not completed when the faults ended";
  std::string waiting;
  for (const std::string& held : world_.network().held_texts()) {
    waiting += (waiting.empty() ? "" : ", ") + held;
  }
  if (step->kind == StepKind::deliver || is_until(step, UntilKind::held)) {
    what += "; held messages: " + (waiting.empty() ? "nothing" : waiting);
  }
  break_run(*step, what);
}

}  // namespace ordeal::tools
