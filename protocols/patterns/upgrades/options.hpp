#pragma once
// Defines the configuration of one version of the software, and its safety rules.

#include <chrono>
#include <optional>
#include <vector>

#include "protocols/patterns/upgrades/schema.hpp"

namespace ordeal::protocols::upgrades {

/// Each broken variant turns off one rule; spec.cpp describes the consequences.
struct Rules {
  bool messages_are_gated = true;
  bool server_checks_assumed_release = true;
  bool storage_is_gated = true;
  bool old_release_stops = true;
  bool rejected_schema_stops_writes = true;
  bool registry_syncs = true;
};

/// A compatibility class of the schema registry.
struct Compatibility {
  bool is_backward = false;    ///< A new schema must read the records of the previous one.
  bool is_forward = false;     ///< The previous schema must read the records of a new one.
  bool is_transitive = false;  ///< The same holds for all earlier schemas.

  bool operator==(const Compatibility&) const = default;
};

struct Options {
  std::vector<sim::NodeId> servers = {};
  std::vector<sim::NodeId> callers = {};    ///< May be empty.
  std::vector<sim::NodeId> producers = {};  ///< May be empty.
  sim::NodeId store = {};
  sim::NodeId registry = {};

  Schema schema = {};
  Release release = {};
  Release cluster_release = {};                ///< Its initial value, for the store.
  std::optional<Compatibility> compatibility;  ///< Unset if the registry is not used.
  sim::Duration heartbeat{};                   ///< Zero turns heartbeats off.
  sim::Duration failure_timeout = std::chrono::seconds(3);
  sim::Duration request_timeout = std::chrono::milliseconds(100);  ///< For the store and registry.
  Rules rules = {};

  /// Return how long a caller waits for a server, and a client for any node.
  sim::Duration call_timeout() const { return 2 * request_timeout; }
  sim::Duration attempt_timeout() const { return 3 * request_timeout; }
};

}  // namespace ordeal::protocols::upgrades
