#pragma once
// Implements the application, the software that is upgraded. It keeps no durable state, and has one
// of three roles:
// - A server reads records from the store, and updates them by read-modify-write.
// - A caller sends its reads and writes to the servers.
// - A producer replaces records in the store without reading them, as if it published events.

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "protocols/patterns/upgrades/messages.hpp"
#include "protocols/patterns/upgrades/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::upgrades {

enum class Role : std::uint8_t { server, caller, producer };

class Service {
 public:
  using Handles = sim::Handles<Request, Call, Heartbeat>;

  Service(sim::Node& node, const Options& options, Role role)
      : node_(node), options_(options), role_(role) {}
  /// Sends a server's heartbeats, if they are turned on.
  void start();
  /// A write sets every attribute of the node's schema. A read returns the first attribute.
  Response on(const Request& request, sim::NodeId from);
  CallResult on(const Call& call, sim::NodeId from);
  void on(const Heartbeat& heartbeat, sim::NodeId from);

  const Options& options() const { return options_; }

 private:
  // A request in progress. A method that fails sets `failure`, and its result is then meaningless.
  struct Context {
    std::string key;
    WriteId id;
    std::optional<Failure> failure = {};
  };

  std::optional<Entity> forward(Context& context, const std::optional<Entity>& patch);
  std::optional<Entity> execute(Context& context, const std::optional<Entity>& patch);
  Row fetch(Context& context);
  Record encode_message(Context& context, const Entity& entity, Release receiver);
  Record serialize(Context& context, const Entity& entity, Release readers);
  Entity deserialize(Context& context, Record record, Source source);
  std::optional<Anomaly> resolve_schema_id(Context& context, Record& record);
  void refuse(Context& context, const std::string& reason);
  void expect_heartbeat(sim::NodeId peer);

  sim::Node& node_;
  const Options& options_;
  const Role role_;
  std::optional<Registration> registration_;        // Unset until the first record is encoded.
  std::map<std::uint64_t, Schema> writer_schemas_;  // A cache of the registry, by id.
  std::map<sim::NodeId, Release> server_releases_;  // Stale after a server's upgrade or rollback.
  std::size_t calls_ = 0;                           // Selects the next server.
  std::map<sim::NodeId, sim::Timer> failure_timers_;
};

}  // namespace ordeal::protocols::upgrades
