#include "tools/backends/servers/twin_client.hpp"

#include <algorithm>

#include "sim/sync.hpp"
#include "tools/backends/servers/line_client.hpp"
#include "tools/backends/servers/twin_check.hpp"

namespace ordeal::tools {
namespace {

using protocols::Outcome;
using protocols::OutcomeType;

class TwinClient final : public protocols::Client {
 public:
  TwinClient(const protocols::Cluster& cluster, sim::Node& machine,
             protocols::ProcessNumber process, const protocols::ClientOptions& options)
      : machine_(machine),
        state_(DeploymentState::of(cluster)),
        timeout_(options.timeout),
        make_client_([=, &cluster, &machine](const ClientProgram& program) {
          return make_line_client(cluster, machine, process, options, program);
        }) {}

  void await_service() override {
    const sim::Duration tick = state_->deployment().twin->tick;
    const sim::Duration phase = now().time_since_epoch() % tick;
    if (phase != sim::Duration::zero()) machine_.sleep(tick - phase);
    const sim::Duration step =
        tick * std::max<std::int64_t>(std::chrono::milliseconds(5) / tick, 1);
    while (!may_send()) machine_.sleep(step);
  }

  Outcome perform(const protocols::Operation& operation) override {
    const bool is_first = needs_new_programs();
    if (is_first) {
      started_ = check().last_start();
      clients_ = {make_client_(state_->deployment().client),
                  make_client_(state_->deployment().twin->client)};
    }
    if (!check().is_comparing()) return reported_outcome(perform_on_both(operation));
    check().begin(operation.key);
    const sim::Time began = now();
    OutcomePair outcomes = perform_on_both(operation);
    std::optional<sim::Duration>& longest = is_first ? longest_first_ : longest_;
    longest = std::max(longest.value_or(sim::Duration()), now() - began);
    const Disturbance disturbance = latest_disturbance();
    const auto is_ok = [](const Outcome& each) { return each.type == OutcomeType::ok; };
    if (disturbance != served_after_ && std::ranges::any_of(outcomes, is_ok))
      rule_out_outage(operation, outcomes);
    if (std::ranges::all_of(outcomes, is_ok) && !check().is_fault_active())
      served_after_ = disturbance;
    check().complete(outcomes);
    return reported_outcome(outcomes);
  }

 private:
  using Disturbance = std::pair<std::size_t, sim::Time>;  // Changes with each fault and restart.

  // Returns the outcome of the original, unless the comparison has ended and only the twin fails.
  Outcome reported_outcome(OutcomePair outcomes) const {
    if (check().is_comparing() || outcomes[0].type == OutcomeType::info ||
        outcomes[1].is_served() ||
        (!outcomes[0].is_served() && outcomes[0].type == outcomes[1].type))
      return outcomes[0];
    outcomes[1].error = "the twin: " + outcomes[1].error;
    return outcomes[1];
  }

  Disturbance latest_disturbance() const { return {check().fault_count(), check().last_start()}; }
  sim::Time now() const { return machine_.kernel().now(); }
  TwinCheck& check() const { return *state_->twin_check; }
  bool needs_new_programs() const { return !clients_[0] || started_ != check().last_start(); }

  // The first command of a program takes longer, because the program starts and connects.
  bool may_send() const {
    constexpr sim::Duration kFirstGuess = std::chrono::milliseconds(25);
    const auto& longest = needs_new_programs() || !longest_ ? longest_first_ : longest_;
    return state_->admits_clients() && now() >= state_->clients.restart_at[machine_.id()] &&
           check().is_calm_for(2 * longest.value_or(kFirstGuess));
  }

  Outcome perform_on(std::size_t side, const protocols::Operation& operation) {
    Outcome outcome = clients_[side]->perform(operation);
    if (outcome.type != OutcomeType::info) check().record_response(side);
    return outcome;
  }

  OutcomePair perform_on_both(const protocols::Operation& operation) {
    const auto twin = std::make_shared<sim::Future<Outcome>>(machine_);
    machine_.spawn("twin", [twin, operation, this] { twin->set(perform_on(1, operation)); });
    Outcome original = perform_on(0, operation);
    return {std::move(original), twin->get()};
  }

  // A system that has just had a fault may refuse a command because it is not serving yet. A
  // failure has no effect, so the command is repeated to find out. If it then succeeds, the two
  // systems have executed it at different times, and their deadlines no longer match.
  void rule_out_outage(const protocols::Operation& operation, OutcomePair& outcomes) {
    const std::size_t side = outcomes[0].type == OutcomeType::fail ? 0 : 1;
    const Outcome refusal = outcomes[side];
    if (refusal.type != OutcomeType::fail) return;
    const Disturbance before = latest_disturbance();
    const bool had_fault = check().is_fault_active();
    const sim::Time deadline = now() + timeout_;
    while (outcomes[side].type == OutcomeType::fail && now() < deadline) {
      machine_.sleep(timeout_ / 10);
      outcomes[side] = clients_[side]->perform(operation);
    }
    const std::string failure = "failed on one system only (" + refusal.error + ")";
    if (outcomes[side].type == OutcomeType::ok) {
      check().abandon(failure + " and succeeded later; make `ready` wait until the server serves");
    } else if (had_fault || before != latest_disturbance() || !check().is_calm_for({})) {
      check().abandon(failure + ", and a fault may be the reason");
    }
  }

  sim::Node& machine_;
  std::shared_ptr<DeploymentState> state_;
  sim::Duration timeout_;
  std::function<std::unique_ptr<protocols::Client>(const ClientProgram&)> make_client_;
  std::array<std::unique_ptr<protocols::Client>, 2> clients_;  // In the order of OutcomePair.
  sim::Time started_{};         // TwinCheck::last_start() when `clients_` were made.
  Disturbance served_after_{};  // Its value when both systems last served a command.
  std::optional<sim::Duration> longest_first_, longest_;  // The durations of commands.
};

}  // namespace

std::unique_ptr<protocols::Client> make_twin_client(const protocols::Cluster& cluster,
                                                    sim::Node& machine,
                                                    protocols::ProcessNumber process,
                                                    const protocols::ClientOptions& options) {
  return std::make_unique<TwinClient>(cluster, machine, process, options);
}

}  // namespace ordeal::tools
