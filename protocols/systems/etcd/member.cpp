#include "protocols/systems/etcd/member.hpp"

#include <algorithm>
#include <vector>

namespace ordeal::protocols::etcd {
namespace {

// The interval at which the leader looks for expired leases and for history to compact.
constexpr sim::Duration kLeaderTick = std::chrono::milliseconds(100);

}  // namespace

Member::Member(sim::Node& machine, const Config& config)
    : node_(machine.component(config.group.component)),
      config_(config),
      replica_(node_, config.group.replica_options(), node_, config.options) {
  serve_commands(Store::Commands{});
  replica_.serve<rsm::RegisterClient>([this](const auto& request, const rsm::Caller& caller) {
    return register_client(request, caller.node);
  });
  replica_.serve<Range>([this](const Range& range, const rsm::Caller&) { return read(range); });
  replica_.serve<GetReadIndex>([this](const auto&, const rsm::Caller&) { return read_index(); });
  replica_.serve<Watch>(
      [this](const Watch& request, const rsm::Caller&) { return watch(request); });
  replica_.serve<LeaseKeepAlive>([this](const LeaseKeepAlive& request, const rsm::Caller& caller) {
    return keep_alive(request, caller.node);
  });
  replica_.on_leadership([this](rsm::Epoch epoch) { lead(epoch); });
}

// Like etcd, a member serves nothing from its own state until it has rejoined the cluster. Its
// store would otherwise go back in time while it replays the log.
void Member::start() {
  replica_.start();
  while (!catch_up()) node_.sleep(config_.group.options.heartbeat);
  has_joined_ = true;
  replica_.changed().notify_all();
}

bool Member::await_joining() {
  return replica_.changed().wait(config_.options.request_timeout, [&] { return has_joined_; });
}

// Writes

template <class... M>
void Member::serve_commands(sim::Handles<M...>) {
  (replica_.serve<M>(
       [this](const M& command, const rsm::Caller& caller) { return submit(command, caller); }),
   ...);
}

// Blocks until a leader is known and returns it, or nullopt at `deadline`. A request from another
// member is never forwarded again, because two members may each take the other for the leader.
std::optional<sim::NodeId> Member::await_leader(sim::NodeId caller, sim::Duration deadline) {
  const bool is_forwarded = caller != node_.id() && config_.group.has(caller);
  while (now() < deadline) {
    if (replica_.epoch() != 0) return node_.id();
    if (is_forwarded) break;
    const std::optional<sim::NodeId> leader = replica_.leadership().leader;
    if (leader && leader != node_.id()) return leader;
    replica_.changed().wait(config_.group.options.heartbeat, [&] { return replica_.epoch() != 0; });
  }
  return std::nullopt;
}

// Sends `request` to `leader` once, and waits for the response even if the leader is replaced in
// the meantime. Backs off before it reports a rejection or a refused connection.
template <class M>
rsm::Result<typename M::Reply> Member::forward(sim::NodeId leader, const M& request,
                                               sim::Duration timeout, rsm::RequestId id) {
  const sim::Payload reply = node_.call_payload(leader, rsm::make_request(request, id), timeout);
  if (!reply) return rsm::Status::unknown;
  const rsm::Status status =
      reply.holds<rsm::Response>() ? reply.get<rsm::Response>().status : rsm::Status::unknown;
  if (status == rsm::Status::ok) return reply.get<rsm::Response>().body.get<typename M::Reply>();
  node_.sleep(config_.group.options.heartbeat);
  return status;
}

rsm::Result<rsm::Registered> Member::register_client(const rsm::RegisterClient& request,
                                                     sim::NodeId caller) {
  const sim::Duration deadline = now() + config_.options.request_timeout;
  const std::optional<sim::NodeId> leader = await_leader(caller, deadline);
  if (!leader) return rsm::Status::not_leader;
  if (leader == node_.id()) return replica_.register_client(request);
  return forward(*leader, request, deadline - now());
}

// As in etcd, a forwarded command is lost with the leader that it was sent to, and a member replies
// only after it has applied the change itself.
template <class M>
rsm::Result<typename M::Reply> Member::submit(const M& command, const rsm::Caller& caller) {
  const sim::Duration deadline = now() + config_.options.request_timeout;
  const std::optional<sim::NodeId> leader = await_leader(caller.node, deadline);
  if (!leader) return rsm::Status::not_leader;
  if (leader == node_.id()) return replica_.propose(replica_.epoch(), command, caller.id);
  const auto result = forward(*leader, command, deadline - now(), caller.id);
  const auto is_applied = [&] { return stored().revision >= result->revision; };
  if (result && !replica_.changed().wait(deadline - now(), is_applied)) return rsm::Status::unknown;
  return result;
}

// Reads and watches

rsm::Result<RangeResponse> Member::read(const Range& request) {
  if (!(request.serializable ? await_joining() : catch_up())) return rsm::Status::unknown;
  return replica_.machine().range(request);
}

// Blocks until this member has applied every command that was committed before the call (Ongaro
// 2014, section 6.4). Returns false on timeout. Unlike a write, a read survives a change of leader.
bool Member::catch_up() {
  const sim::Duration deadline = now() + config_.options.request_timeout;
  const sim::Duration timeout = 2 * config_.group.options.rpc_timeout;
  sim::Duration backoff{};
  while (const std::optional<sim::NodeId> leader = await_leader(node_.id(), deadline)) {
    if (leader == node_.id()) return replica_.read_barrier() == rsm::Status::ok;
    const auto response = forward(*leader, GetReadIndex{}, timeout);
    if (!response) {
      // Pitfall: without backoff, the retries of abandoned reads keep a slow leader overloaded.
      const auto is_replaced = [&] { return replica_.leadership().leader != leader; };
      const sim::Duration pause = std::min(backoff, deadline - now());
      if (pause > sim::Duration::zero()) replica_.changed().wait(pause, is_replaced);
      backoff = is_replaced() ? sim::Duration::zero() : 3 * backoff + 2 * timeout;
      continue;
    }
    if (!config_.options.rules.read_waits_for_apply) return true;
    return replica_.changed().wait(deadline - now(),
                                   [&] { return replica_.applied() >= response->index; });
  }
  return false;
}

rsm::Result<ReadIndexResponse> Member::read_index() {
  if (const rsm::Status status = replica_.read_barrier(); status != rsm::Status::ok) return status;
  return ReadIndexResponse{replica_.applied()};
}

// A watcher that comes from another member may be ahead of this one. It must wait for its start
// revision, and not receive the events with which this member catches up.
rsm::Result<WatchResponse> Member::watch(const Watch& request) {
  if (!await_joining()) return rsm::Status::unknown;
  const Revision next = stored().revision + 1;
  Revision start = request.start_revision > 0 ? request.start_revision : next;
  if (!config_.options.rules.future_watch_waits) start = std::min(start, next);
  WatchResponse response;
  replica_.changed().wait(config_.watch_hold(), [&] {
    response = replica_.machine().events(request.keys, start);
    start = std::max(start, response.revision + 1);
    return response.error != Error::none || !response.events.empty();
  });
  return response;
}

// Leases

// etcd's keep-alives travel on a stream that a member serves in order. One that was forwarded to a
// paused leader therefore blocks the later ones until it times out, and the lease may expire under
// the next leader. A leader whose process has died refuses the connection, which causes no delay.
rsm::Result<LeaseResponse> Member::keep_alive(const LeaseKeepAlive& request, sim::NodeId caller) {
  if (!renewing_.emplace(caller, request.lease).second) return rsm::Status::not_leader;
  const sim::Duration deadline = now() + config_.options.request_timeout;
  rsm::Result<LeaseResponse> result = rsm::Status::not_leader;
  while (const std::optional<sim::NodeId> leader = await_leader(caller, deadline)) {
    result =
        leader == node_.id() ? renew(request.lease) : forward(*leader, request, deadline - now());
    if (result || leader == node_.id()) break;
  }
  renewing_.erase({caller, request.lease});
  return result;
}

// The timer restarts before the leadership is confirmed. If the confirmation succeeds, any later
// leader starts its own timer later still, so the lease lasts its full time to live.
// REQUIRES: this member leads an epoch.
rsm::Result<LeaseResponse> Member::renew(LeaseId lease) {
  if (const auto found = stored().leases.find(lease); found != stored().leases.end()) {
    LeaseTimer& timer = timers_[lease];
    if (timer.is_expiring) return rsm::Status::not_leader;  // The client backs off and asks again.
    timer.deadline = now() + found->second;
  }
  const rsm::Epoch epoch = replica_.epoch();
  if (config_.options.rules.keep_alive_needs_quorum &&
      (replica_.read_barrier() != rsm::Status::ok || !replica_.leads(epoch))) {
    return rsm::Status::unknown;
  }
  const Error error = stored().leases.contains(lease) ? Error::none : Error::lease_not_found;
  return LeaseResponse{error, stored().revision, lease};
}

// A new leader does not know when the leases were last renewed. It gives each its full time to
// live, and an election timeout more in which the clients can find the new leader.
void Member::lead(rsm::Epoch epoch) {
  timers_.clear();
  for (const auto& [lease, ttl] : stored().leases)
    timers_[lease] = {now() + ttl + config_.group.options.election_timeout.low};
  while (replica_.leads(epoch)) {
    node_.sleep(kLeaderTick);
    expire_leases(epoch);
    const auto history = static_cast<std::uint64_t>(stored().revision - stored().compacted);
    if (history / 2 < config_.options.retention) continue;
    replica_.propose(epoch,
                     Compact{stored().revision - static_cast<Revision>(config_.options.retention)});
  }
}

// A leader that resumes after a pause finds all its timers expired, although its successor has been
// renewing the leases. Its revocations must therefore take effect only within its own epoch.
void Member::expire_leases(rsm::Epoch epoch) {
  std::erase_if(timers_, [&](const auto& timer) { return !stored().leases.contains(timer.first); });
  std::vector<LeaseRevoke> revocations;
  for (const auto& [lease, ttl] : stored().leases) {
    LeaseTimer& timer = timers_.try_emplace(lease, LeaseTimer{now() + ttl}).first->second;
    timer.is_expiring = timer.deadline <= now();
    if (timer.is_expiring) revocations.push_back({lease, true});
  }
  for (const LeaseRevoke& revoke : revocations) {
    if (!replica_.propose(epoch, revoke) && !config_.options.rules.expiry_is_fenced)
      submit(revoke, {node_.id(), {}});
  }
}

}  // namespace ordeal::protocols::etcd
