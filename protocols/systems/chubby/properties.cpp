#include "protocols/systems/chubby/properties.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "protocols/systems/chubby/state_machine.hpp"

namespace ordeal::protocols::chubby {
namespace {

std::string session_text(SessionId session) { return "session " + std::to_string(session); }

}  // namespace

CellProperties::CellProperties(sim::World& world, Cell cell)
    : WorldProperties(world, cell.group.component), cell_(std::move(cell)) {
  world_.watch_clocks([this](const sim::Node& node) { on_clock(node); });
  watch<FileChanged>([this](const FileChanged& event) {
    for (const std::string& name : {event.name, directory_of(event.name)})
      last_change_[name] = std::max(last_change_[name], event.change);
  });
  watch(&CellProperties::on_cache_hit);
  watch<LeaseGranted>(
      [this](const LeaseGranted& event) { sessions_[event.session].granted_at = world_.now(); });
  watch<SessionEnded>([this](const SessionEnded& event) {
    SessionHistory& session = sessions_[event.session];
    if (!session.ended_at) session.ended_at = world_.now();
    check_lease(event.session);
  });
  watch<SessionChanged>([this](const SessionChanged& view, sim::Node& client) {
    SessionHistory& session = sessions_[view.session];
    if (session.client != nullptr && view.state == SessionState::safe) {
      if (session.view.state == SessionState::jeopardy) held(survived_jeopardy_);
      if (session.view.epoch != view.epoch) held(survived_failover_);
    }
    session.client = &client;
    session.view = view;
    check_lease(view.session);
  });
  watch(&CellProperties::on_acquired);
  watch<LockReleased>(
      [this](const LockReleased& event) { holders_[event.name].erase(event.session); });
}

// A replica whose clock stops only keeps sessions and locks for longer.
void CellProperties::on_clock(const sim::Node& node) {
  const bool has_stopped = node.clock().is_frozen() && !cell_.group.has(node.id());
  if (has_stopped || std::abs(node.clock().drift_ppm()) > kDriftMaxPpm) clocks_are_bounded_ = false;
}

bool CellProperties::clocks_are_bounded() {
  if (!clocks_are_bounded_) {
    clocks_are_bounded_ = true;
    for (std::uint32_t i = 0; i < world_.node_count(); ++i) on_clock(world_.node({i}));
  }
  return *clocks_are_bounded_;
}

void CellProperties::on_cache_hit(const CacheHit& hit, const sim::Node& client) {
  held(read_from_cache_);
  if (!clocks_are_bounded()) return;
  const Generation latest = last_change_[hit.name];
  expect(caches_are_current_, latest <= hit.as_of, [&] {
    return client.name() + " read " + hit.name + " from its cache as of change " +
           std::to_string(hit.as_of) + ", after change " + std::to_string(latest) + " modified it";
  });
}

// Checks that the client of an ended session does not consider it safe.
void CellProperties::check_lease(SessionId id) {
  const SessionHistory& session = sessions_[id];
  if (!session.ended_at || session.client == nullptr || !clocks_are_bounded()) return;
  const sim::Duration left = session.view.until - session.client->clock().monotonic();
  const bool is_safe = session.view.state == SessionState::safe && left > sim::Duration::zero();
  expect(leases_are_honored_, !is_safe, [&] {
    return session_text(id) + " has ended, but " + session.client->name() +
           " has a lease on it for another " + sim::duration_text(left);
  });
}

void CellProperties::on_acquired(const LockAcquired& acquired, const sim::Node& client) {
  if (sessions_[acquired.session].ended_at) return;  // the reply was delayed
  std::map<SessionId, LockMode>& holders = holders_[acquired.name];
  const std::string got = client.name() + " got " + acquired.name;
  std::erase_if(holders, [&](const std::pair<const SessionId, LockMode>& holder) {
    if (holder.second == LockMode::shared && acquired.mode == LockMode::shared) return false;
    const std::optional<sim::Time> ended_at = sessions_[holder.first].ended_at;
    expect(locks_exclude_, ended_at.has_value(),
           [&] { return got + " while " + session_text(holder.first) + " held it"; });
    if (!ended_at || !clocks_are_bounded()) return true;
    const sim::Duration passed = world_.now() - *ended_at;
    const sim::Duration drift = cell_.lock_delay / (1'000'000 / kDriftMaxPpm);
    expect(lock_delay_passes_, passed >= cell_.lock_delay - drift, [&] {
      return got + " only " + sim::duration_text(passed) + " after its holder, " +
             session_text(holder.first) + ", ended; lock_delay is " +
             sim::duration_text(cell_.lock_delay);
    });
    return true;
  });
  held(locks_exclude_);
  holders[acquired.session] = acquired.mode;
}

// A session without KeepAlives ends after one lease, and after another if a client that caches its
// ephemeral files is dead too. The limit also allows for an election and a slow clock.
void CellProperties::check_liveness() {
  const rsm::Replica<Database>* latest = nullptr;
  for (const sim::NodeId id : cell_.group.servers) {
    const sim::Node* node = world_.node(id).find_component(cell_.group.component);
    const auto* replica = node != nullptr ? rsm::replica_on<Database>(*node) : nullptr;
    if (replica != nullptr && (latest == nullptr || replica->applied() > latest->applied()))
      latest = replica;
  }
  if (latest == nullptr) return;
  const sim::Duration limit = 3 * cell_.session_lease + 2 * cell_.lock_delay +
                              2 * cell_.group.options.election_timeout.high;
  const auto& open = latest->machine().state.sessions;
  for (const auto& [id, session] : sessions_) {
    if (session.ended_at && !open.contains(id)) held(dead_sessions_end_);
  }
  for (const auto& entry : open) {
    const sim::Time granted_at = sessions_[entry.first].granted_at;
    if (granted_at == sim::Time{}) continue;  // it is being opened
    const sim::Duration idle = world_.now() - std::max(granted_at, healed_at_);
    const bool is_alive = granted_at > healed_at_ && idle <= limit;
    expect_eventually(dead_sessions_end_, is_alive, idle > limit, [&] {
      return session_text(entry.first) + " is still open or holds locks after " +
             sim::duration_text(idle) + " without a KeepAlive or a fault";
    });
  }
}

}  // namespace ordeal::protocols::chubby
