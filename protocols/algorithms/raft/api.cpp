#include "protocols/algorithms/raft/api.hpp"

#include <algorithm>

#include "protocols/api/factories.hpp"

namespace ordeal::protocols::raft {
namespace {

// Returns the terms of the last log entries for display, with committed entries marked as settled.
std::vector<StateRow> state_of(const Raft& server) {
  constexpr LogIndex kShown = 16;
  const Log& log = server.log();
  const LogIndex shown = log.last_index() < kShown ? 1 : log.last_index() - kShown + 1;
  const LogIndex first = std::max(shown, log.before_first() + 1);
  StateRow row{first == 1 ? "log" : "log from " + std::to_string(first), {}, 0};
  for (LogIndex i = first; i <= log.last_index(); ++i) {
    row.cells.push_back(std::to_string(log.term_at(i)));
    if (i <= server.commit_index()) row.settled = row.cells.size();
  }
  return {row};
}

}  // namespace

rsm::ReplicaOptions replica_options(const Options& options) {
  const auto open_log = [options](sim::Node& node, rsm::StateMachine& machine) {
    return std::make_unique<Raft>(node, options, machine);
  };
  return {open_log,
          options.sessions_max,
          {options.rules.retry_applies_once, options.rules.snapshot_holds_sessions,
           options.rules.expired_session_is_refused}};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  states_after<Appended, Truncated, Committed>(state_of)(world, report_state);
}

}  // namespace ordeal::protocols::raft
