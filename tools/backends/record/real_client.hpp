#pragma once
// Implements the clients of a running system, on top of a built-in driver or a client program.
// WorkloadDriver replaces a client after an indeterminate operation, which closes its connection,
// so a late response is never attributed to the next operation.

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "tools/backends/record/client_program.hpp"
#include "tools/backends/record/poller.hpp"
#include "tools/backends/record/running_system.hpp"

namespace ordeal::tools {

/// Statistics that show whether a fault affected the clients during a period.
struct Disturbance {
  std::uint64_t unserved = 0;  ///< attempts that neither succeeded nor were refused
  sim::Duration slowest{};     ///< the longest latency, apart from a connection's first operation
};

/// The state that the clients of one recording share.
struct RealClients {
  /// The state of a client node, which outlasts its processes.
  struct Slot {
    std::size_t connections = 0;
    int consecutive_failures = 0;
    sim::Time backoff_end{};
    bool has_responded = false;  ///< with ok or fail
  };

  /// REQUIRES: `scenario` has a running system, and outlives this object.
  explicit RealClients(const Scenario& scenario);
  /// Returns a client; see ProtocolSpec::client. If its program cannot start, the World fails.
  std::unique_ptr<protocols::Client> make(sim::Node& machine, protocols::ProcessNumber process,
                                          sim::Duration timeout);
  /// Returns true if every client, or the setup, has failed many times in a row.
  bool keep_failing() const;

  const RunningSystem& system;
  /// Called with each successful operation but the setup.
  std::function<void(const protocols::Operation&, const protocols::Outcome&)> on_success;
  /// True if the checker takes a failed cas as evidence that the key had a different value. A cas
  /// that fails for any other reason is then recorded as indeterminate.
  bool failed_cas_is_evidence = false;
  /// The time that a new connection gets for its first operation, on top of the timeout.
  sim::Duration start_allowance = std::chrono::seconds(60);
  /// If true, each new client takes the next `{client}` number and its timeout, so it may reach
  /// another node or wait longer.
  bool rotates = false;

  Poller poller;
  Descriptor stderr_file;
  ClientProgramContext programs;
  DriverContext drivers;
  std::string key_suffix;  ///< Neither an earlier nor a concurrent recording has the same.
  std::vector<Slot> slots;
  std::size_t rotation = 0;  ///< Shifts the `{client}` numbers.
  bool is_set_up = false;
  std::uint64_t operations = 0;
  std::uint64_t retried = 0;  ///< operations that were sent more than once
  sim::Duration slowest_start{};
  Disturbance disturbance;
};

}  // namespace ordeal::tools
