#include "protocols/algorithms/viewstamped/api.hpp"

#include "protocols/api/factories.hpp"

namespace ordeal::protocols::viewstamped {
namespace {

// Returns the last operation numbers, with the executed ones marked as settled.
std::vector<StateRow> state_of(const Replica& replica) {
  constexpr OpNumber kShown = 8;
  const OpNumber last = replica.log().op();
  StateRow row{"log", {}, 0};
  for (OpNumber op = last - std::min(last, kShown) + 1; op <= last; ++op) {
    row.cells.push_back(std::to_string(op));
    if (op <= replica.commit()) row.settled = row.cells.size();
  }
  return {row};
}

}  // namespace

rsm::ReplicaOptions replica_options(const Options& options) {
  return {.open_log = [options](sim::Node& node, rsm::StateMachine& machine) {
    return std::make_unique<Replica>(node, options, machine);
  }};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  states_after<LogChanged, LogInstalled, OpExecuted>(state_of)(world, report_state);
}

}  // namespace ordeal::protocols::viewstamped
