#include "protocols/systems/etcd/api.hpp"

#include <algorithm>
#include <utility>

#include "protocols/systems/etcd/member.hpp"
#include "protocols/systems/etcd/properties.hpp"

namespace ordeal::protocols::etcd {
namespace {

rsm::ServiceClient connect(sim::Node& node, const Config& config, const ClientConfig& client) {
  // A request takes up to three round trips, and a follower may need a heartbeat to catch up.
  const consensus::Options& timing = config.group.options;
  const sim::Duration attempt =
      client.retries ? 3 * timing.rpc_timeout + timing.heartbeat : sim::Duration::max();
  return {node,
          client.endpoints.empty() ? config.group.servers : client.endpoints,
          {client.timeout, attempt, timing.heartbeat, client.retries},
          client.process};
}

// Returns the key that is directly ahead of `lock` in the line, or null if there is none.
const KeyValue* predecessor(const std::vector<KeyValue>& line, const Lock& lock) {
  const KeyValue* latest = nullptr;
  for (const KeyValue& kv : line) {
    if (kv.create_revision >= lock.token) continue;
    if (latest == nullptr || kv.create_revision > latest->create_revision) latest = &kv;
  }
  return latest;
}

}  // namespace

std::shared_ptr<const sim::ProgramFactory> member_program(const Config& config) {
  return sim::runs<Member>(config);
}

void add_properties(CombinedProperties& properties, sim::World& world, const Config& config) {
  config.group.add_properties(properties, world);
  properties.add(std::make_unique<EtcdProperties>(world, config.group), config.group.component);
}

// Client

Client::Client(sim::Node& machine, const Config& config, const ClientConfig& client)
    : node_(machine.machine().component(config.group.component)),
      rules_(config.options.rules),
      service_(connect(node_, config, client)),
      writing_(node_) {}

// Uses no lock guard: when a fiber is unwound, the client may already have been destroyed.
template <class M>
std::optional<typename M::Reply> Client::execute(M command, Timeout timeout) {
  writing_.lock();
  auto response = service_.execute(std::move(command), timeout);
  writing_.unlock();
  return response;
}

std::optional<RangeResponse> Client::get(Range request, Timeout timeout) {
  return service_.call(std::move(request), timeout);
}

std::optional<WriteResponse> Client::put(Put request, Timeout timeout) {
  return execute(std::move(request), timeout);
}

std::optional<WriteResponse> Client::remove(KeyRange keys, Timeout timeout) {
  return execute(DeleteRange{std::move(keys)}, timeout);
}

std::optional<TxnResponse> Client::txn(Txn request, Timeout timeout) {
  return execute(std::move(request), timeout);
}

std::optional<LeaseResponse> Client::grant(sim::Duration ttl, Timeout timeout) {
  return execute(LeaseGrant{ttl}, timeout);
}

std::optional<WriteResponse> Client::revoke(LeaseId lease, Timeout timeout) {
  return service_.call(LeaseRevoke{lease}, timeout);
}

std::optional<WriteResponse> Client::compact(Revision revision, Timeout timeout) {
  return service_.call(Compact{revision}, timeout);
}

std::optional<LeaseResponse> Client::keep_alive(LeaseId lease, Timeout timeout) {
  const std::uint64_t serial = ++renewals_;
  node_.emit(RenewalSent{lease, serial});
  const auto response = service_.call(LeaseKeepAlive{lease}, timeout);
  if (response && response->error == Error::none) node_.emit(RenewalAcknowledged{lease, serial});
  return response;
}

// Watcher

std::optional<WatchResponse> Watcher::next(Timeout timeout) {
  auto response = client_.service().call(watch_, timeout);
  // A member that lags behind reports less progress than the watcher has already made.
  if (response && response->error == Error::none)
    watch_.start_revision = std::max(watch_.start_revision, response->revision + 1);
  return response;
}

// Session

Session::Session(std::shared_ptr<Client> client, LeaseId lease, sim::Duration ttl)
    : client_(std::move(client)), lease_(std::make_shared<LeaseId>(lease)) {
  client_->node().spawn("keep_alive", [shared = client_, open = std::weak_ptr(lease_), lease, ttl] {
    while (true) {
      shared->node().sleep(ttl / 3);
      if (open.expired()) return;
      const auto response = shared->keep_alive(lease, ttl);
      if (response && response->error != Error::none) return;
    }
  });
}

void Session::close() {
  client_->node().spawn("revoke", [client = client_, id = lease()] { client->revoke(id); });
  lease_.reset();
}

// Each contender creates a key under the lock's prefix, and the oldest key holds the lock. A waiter
// watches only its predecessor, so a release wakes one waiter.
std::optional<Lock> Session::lock(const std::string& name, sim::Duration timeout,
                                  const std::function<void()>& on_blocked) {
  sim::Node& node = client_->node();
  const sim::Duration deadline = node.clock().monotonic() + timeout;
  const auto left = [&] { return deadline - node.clock().monotonic(); };
  Lock lock{name + '/' + std::to_string(lease())};
  const RequestOp read_key{.range = Range{{lock.key}}};
  const auto joined = client_->txn(
      {{lock.guard()}, {{.put = Put{lock.key, "", lease()}}, read_key}, {read_key}}, left());
  if (!joined || joined->error != Error::none) return std::nullopt;
  lock.token = joined->ranges.front().kvs.front().create_revision;
  while (const auto line = client_->get({KeyRange::with_prefix(name + '/')}, left())) {
    // If the lease expired during the wait, the line has moved on without this session.
    const bool is_in_line = std::ranges::count(line->kvs, lock.key, &KeyValue::key) != 0;
    if (!is_in_line && client_->rules().lock_rechecks_key) break;
    const KeyValue* ahead = predecessor(line->kvs, lock);
    if (ahead == nullptr) {
      node.emit(LockAcquired{name, lock.token, line->revision});
      return lock;
    }
    Watcher watcher(*client_, {ahead->key}, line->revision + 1);
    while (const auto response = watcher.next(left())) {
      on_blocked();
      if (response->error != Error::none || !response->events.empty()) break;
    }
  }
  return std::nullopt;
}

std::optional<TxnResponse> Session::unlock(const Lock& lock, Timeout timeout) {
  return client_->txn({{lock.guard()}, {{.delete_range = DeleteRange{{lock.key}}}}}, timeout);
}

}  // namespace ordeal::protocols::etcd
