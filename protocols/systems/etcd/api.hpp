#pragma once
// Exports etcd to systems that are built on it: the program of a member, the client library and the
// properties. spec.hpp describes the model.
//
//   const etcd::Config config{{"etcd", cluster.group("etcd")}};
//   etcd::member_program(config);                          // from ProtocolSpec::boot
//   etcd::add_properties(properties, world, config);       // from ProtocolSpec::properties
//
//   etcd::Client client(node, config);                     // in the program of any machine
//   const auto pods = etcd::KeyRange::with_prefix("pods/");
//   if (const auto list = client.get({pods})) {
//     etcd::Watcher watcher(client, pods, list->revision + 1);
//     while (const auto response = watcher.next()) ...
//   }

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/lib/service_client.hpp"
#include "protocols/systems/etcd/events.hpp"
#include "protocols/systems/etcd/messages.hpp"
#include "protocols/systems/etcd/options.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::etcd {

/// Returns the program of a member.
std::shared_ptr<const sim::ProgramFactory> member_program(const Config& config);
/// Adds the properties of the consensus group, and those of properties.hpp.
void add_properties(CombinedProperties& properties, sim::World& world, const Config& config);

/// The time limit of one call, including retries. If empty, ClientConfig::timeout applies.
using Timeout = std::optional<sim::Duration>;

struct ClientConfig {
  std::vector<sim::NodeId> endpoints = {};  ///< The members to use; all of them if empty.
  sim::Duration timeout = std::chrono::seconds(1);
  bool retries = true;  ///< If false, a request that may have taken effect is not sent again.
  /// The number of the workload's process. If empty, the client registers its session.
  std::optional<ProcessNumber> process = {};
};

/// A connection to an etcd cluster. It stays with one member until a request to that member fails.
///
/// Every call blocks, and returns nullopt if there was no response in time. A write may then still
/// take effect. Any number of fibers may share a client, but put(), remove(), txn() and grant()
/// first wait for each other, and their timeout starts afterwards. A client must not be used after
/// its machine has crashed.
class Client {
 public:
  Client(sim::Node& machine, const Config& config, const ClientConfig& client = {});

  std::optional<RangeResponse> get(Range request, Timeout timeout = {});
  /// These four take effect at most once, however often they are retried.
  std::optional<WriteResponse> put(Put request, Timeout timeout = {});
  std::optional<WriteResponse> remove(KeyRange keys, Timeout timeout = {});
  std::optional<TxnResponse> txn(Txn request, Timeout timeout = {});
  std::optional<LeaseResponse> grant(sim::Duration ttl, Timeout timeout = {});
  /// If these two are retried, they may report the error that their own first attempt causes.
  std::optional<WriteResponse> revoke(LeaseId lease, Timeout timeout = {});
  std::optional<WriteResponse> compact(Revision revision, Timeout timeout = {});
  /// On success, the lease does not expire within its time to live from the start of this call.
  std::optional<LeaseResponse> keep_alive(LeaseId lease, Timeout timeout = {});

  sim::Node& node() const { return node_; }
  const Rules& rules() const { return rules_; }
  /// Returns the underlying connection, to pin it to a member or to ask which member replied.
  rsm::ServiceClient& service() { return service_; }

 private:
  template <class M>
  std::optional<typename M::Reply> execute(M command, Timeout timeout);

  sim::Node& node_;
  const Rules rules_;
  rsm::ServiceClient service_;
  sim::Mutex writing_;
  std::uint64_t renewals_ = 0;
};

/// Delivers every change of a range of keys once and in order, also when the client fails over to
/// another member. A member that is cut off from the leader keeps responding, without events.
class Watcher {
 public:
  /// Starts at revision `start`, or after the member's current revision if it is 0. `client` must
  /// outlive the watcher.
  Watcher(Client& client, KeyRange keys, Revision start) : client_(client), watch_{keys, start} {}

  /// Returns the next events, or a response without events after Config::watch_hold(). Returns
  /// nullopt if no member responds; it may be called again. After Error::compacted, events are
  /// lost: the caller must read the keys again and start a new watcher.
  std::optional<WatchResponse> next(Timeout timeout = {});

 private:
  Client& client_;
  Watch watch_;
};

/// A lock that a Session has acquired. It is lost without notice when the session's lease expires,
/// so every use of it must be fenced, by guard() or by `token`.
struct Lock {
  std::string key;
  Revision token = 0;  ///< The revision that created `key`. Later holders have greater tokens.

  /// Returns the condition under which a transaction runs only while the lock is held.
  Compare guard() const { return {key, Target::create_revision, Relation::equal, token}; }
};

/// A lease that a background fiber keeps alive, and the lock recipe on top of it. Source: the
/// package client/v3/concurrency in etcd's repository.
class Session {
 public:
  /// Renews `lease` three times per `ttl`, until it is gone or the session is destroyed.
  Session(std::shared_ptr<Client> client, LeaseId lease, sim::Duration ttl);

  LeaseId lease() const { return *lease_; }
  /// Stops the renewals and revokes the lease in the background, which releases all locks.
  /// REQUIRES: no method is called afterwards.
  void close();

  /// Waits in line for the lock `name`, calling `on_blocked` while another session holds it.
  /// Returns the lock, or nullopt if the lease has expired or `timeout` has passed. The session may
  /// then still be in line, so call lock() again or close().
  std::optional<Lock> lock(
      const std::string& name, sim::Duration timeout,
      const std::function<void()>& on_blocked = [] {});
  /// Releases `lock`. The response has `succeeded` false if the lock had already been lost.
  std::optional<TxnResponse> unlock(const Lock& lock, Timeout timeout = {});

 private:
  std::shared_ptr<Client> client_;
  std::shared_ptr<const LeaseId> lease_;  // The background fiber ends when this is released.
};

}  // namespace ordeal::protocols::etcd
