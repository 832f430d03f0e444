#pragma once
// Exports ZooKeeper to systems that are built on it: a client session, and the parts needed to run
// an ensemble. See server.hpp for the fault model. A run has at most one ensemble, and it uses the
// machines' own handles rather than a component.

#include <memory>
#include <string>

#include "protocols/api/combined_properties.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

/// Returns the program of a node in `options.servers`.
std::shared_ptr<const sim::ProgramFactory> server(const Options& options);
/// Adds the properties of the ensemble.
void add_properties(CombinedProperties& properties, sim::World& world);
/// Adds the messages, roles and failpoints of the ensemble to `spec`.
void add_to_spec(ProtocolSpec& spec);

/// A client session. Calls fail over between servers, and return the status `not_served` after
/// `timeout`; an update may then still take effect.
/// REQUIRES: one update at a time. Reads may be concurrent.
class Session {
 public:
  /// REQUIRES: `number` differs from that of every other session that has made updates in this
  /// incarnation of the machine, and is less than 2^24.
  Session(sim::Node& machine, Options options, std::uint64_t number);

  /// Returns a znode's value, version and children. Unless `sync` is true, they may be stale, but
  /// they are never older than an earlier response in this session.
  Response get(const std::string& path, sim::Duration timeout, bool sync = false);
  /// Like get(), but first waits up to Options::rpc_timeout for Response::changes to exceed
  /// `changes`.
  Response watch(const std::string& path, std::uint64_t changes, sim::Duration timeout);
  /// Sets a persistent znode if it is still as `read` shows it: absent, or at that version.
  /// Otherwise the status is `bad_version`.
  Response set_if_unchanged(const std::string& path, const Response& read, std::int64_t value,
                            sim::Duration timeout);
  /// Creates a sequential ephemeral child of `path`, and returns its number in Response::value. The
  /// session then sends pings until it is closed or destroyed.
  Response create_ephemeral(const std::string& path, sim::Duration timeout);
  /// Deletes the session's ephemeral znodes. If this call times out, they expire.
  void close(sim::Duration timeout);

 private:
  Response call(Request request, sim::Duration timeout);

  sim::Node& machine_;
  const Options options_;
  const std::uint64_t id_;
  std::size_t target_;  // index of the server to contact
  std::uint64_t xid_ = 0;
  Zxid last_seen_zxid_;
  std::shared_ptr<Ping> ping_;  // the ping fiber runs while this exists
};

}  // namespace ordeal::protocols::zookeeper
