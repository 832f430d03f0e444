#pragma once
// Describes a system that already runs: how faults reach its nodes, and how clients reach it.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The shell commands for one kind of fault. Either may be empty.
struct FaultCommands {
  std::string inject;  ///< Replaces the built-in fault.
  std::string heal;    ///< Runs when the fault ends, and replaces the built-in restart.
};

struct RunningNode {
  std::string name;
  int port = 0;         ///< The TCP port at which it listens on this machine, or 0.
  int proxy = 0;        ///< A port that is forwarded to `port` unless the node is isolated, or 0.
  int stop_signal = 0;  ///< See LocalServer::shut_down().
  std::map<std::string, FaultCommands> commands;  ///< For each kind of fault that can act.
  /// The kinds of the scenario's faults that may target this node. NodeBackend::accept_fault()
  /// collects them.
  mutable std::set<std::string> faults;

  /// Returns the commands for a kind of fault. `crash` and `kill` stand in for each other.
  const FaultCommands& commands_for(const std::string& kind) const {
    const FaultCommands& own = commands.at(kind);
    if (!own.inject.empty() || !own.heal.empty() || (kind != "crash" && kind != "kill")) return own;
    return commands.at(kind == "crash" ? "kill" : "crash");
  }
};

inline constexpr sim::Duration kDefaultSettle = std::chrono::seconds(15);

struct RunningSystem {
  std::vector<RunningNode> nodes;
  /// Starts a client program. `{client}` stands for its number, from 1. If empty, the built-in
  /// driver for `urls` is used.
  std::vector<std::string> command;
  std::vector<std::string> urls;
  std::string isolation;                ///< e.g. "repeatable-read"; empty for the store's default
  std::vector<sim::Duration> timeouts;  ///< Assigned to the clients in turn; may be empty.
  int max_retries = 0;
  std::uint64_t min_operations = 0;
  std::optional<sim::Duration> settle;  ///< See MissingElements; the default is kDefaultSettle.
};

/// Returns the running system of `scenario`, or null if its nodes are simulated.
const RunningSystem* running_system_of(const Scenario& scenario);

}  // namespace ordeal::tools
