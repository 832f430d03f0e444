#pragma once
// The ZooKeeper client talks to one server and fails over to the next when a request is not served.
// Each request carries the last zxid that the client has seen, so that no server responds from an
// older state.

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/zookeeper/server.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::zookeeper {

class ZooKeeperClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;
  ~ZooKeeperClient() override { end_session(); }

  /// Runs one operation. On timeout, a read returns `fail` because it has no effect. An update
  /// returns `info` because it may still be committed.
  Outcome perform(const Operation& operation) override;

 private:
  // The distance between successive session ids of a client. Exceeds the number of processes.
  static constexpr std::uint64_t kSessionIdStride = 1 << 20;

  Request make_request(const Operation& operation, Action action) const;
  /// Sends `request`, failing over between servers, and blocks until a server responds. Returns
  /// `not_served` if the deadline passes first, or after the first timeout if retries are disabled.
  Response call_server(Request request, sim::Duration deadline);
  Outcome compare_and_set(const Operation& operation, sim::Duration deadline);
  Outcome outcome_of(const Response& response) const;

  // Locks and sessions (locks.cpp)
  Outcome acquire(const Operation& operation, sim::Duration deadline);
  Outcome abandon(const Operation& operation);
  std::int64_t blocking_predecessor(const Response& lock, std::int64_t number,
                                    bool is_shared) const;
  Outcome write_fenced(const Operation& operation);
  Outcome release(const Operation& operation, sim::Duration deadline);
  void start_pings();
  void end_session();

  // Groups, barriers and watches (recipes.cpp)
  Outcome run_recipe(const Operation& operation, sim::Duration deadline);
  Response join(const Operation& operation, bool is_shared, sim::Duration deadline);
  Outcome read(const Operation& operation, sim::Duration deadline);
  Outcome enter(const Operation& operation, sim::Duration deadline);

  std::size_t target_ = id_ % options_.servers.size();  // index of the server to contact
  sim::NodeId pinned_server_;  // server named by a script; overrides `target_`
  sim::NodeId server_;         // server contacted last
  std::uint64_t session_ = id_ + 1;
  std::uint64_t xid_ = 0;
  Zxid last_seen_zxid_;
  std::shared_ptr<bool> is_pinging_;          // the ping fiber runs while true; null if not pinging
  std::map<std::string, std::int64_t> held_;  // our sequence number per lock or group
  std::map<std::string, std::uint64_t> changes_seen_;  // last change count read, per znode
};

}  // namespace ordeal::protocols::zookeeper
