#include "protocols/algorithms/paxos/api.hpp"

#include "protocols/api/factories.hpp"

namespace ordeal::protocols::paxos {
namespace {

// Returns the accepted ballots of the last instances for display, with applied instances marked as
// settled.
std::vector<StateRow> state_of(const Paxos& server) {
  constexpr Instance kShown = 16;
  const Instance applied = server.learner().applied();
  const Instance first = applied < kShown ? 1 : applied - kShown + 2;
  StateRow row{first == 1 ? "accepted" : "accepted from " + std::to_string(first), {}, 0};
  for (Instance i = first; i <= applied || server.acceptor().accepted(i) != nullptr; ++i) {
    const Proposal* accepted = server.acceptor().accepted(i);
    row.cells.push_back(accepted == nullptr ? "-" : std::to_string(accepted->ballot.number));
    if (i <= applied) row.settled = row.cells.size();
  }
  return {row};
}

}  // namespace

rsm::ReplicaOptions replica_options(const Options& options) {
  const auto open_log = [options](sim::Node& node, rsm::StateMachine& machine) {
    return std::make_unique<Paxos>(node, options, machine);
  };
  return {.open_log = open_log, .rules = {options.rules.retry_applies_once}};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  states_after<Voted, Applied>(state_of)(world, report_state);
}

}  // namespace ordeal::protocols::paxos
