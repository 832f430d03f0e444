#pragma once
// Declares the traits in which unmodified servers differ from all other backends. A trait moves to
// BackendTraits when another backend needs it.

#include <string_view>

namespace ordeal::tools {

/// The defaults describe the other backends.
struct ServerTraits {
  bool has_slow_runs = false;  ///< A run takes seconds, so a search can afford only dozens.
  bool starts_slowly = false;  ///< A node needs seconds of simulated time to start or restart.
  /// The nodes' own configuration names their peers and sets their timeouts. Variations of a
  /// scenario must therefore keep its nodes, its clients and the durations of its faults.
  bool has_fixed_configuration = false;
  /// The nodes are unmodified programs under the tracer, with threads, files and TCP connections.
  bool is_traced = false;
  /// The nodes are the services of a project, which need no quorum and restart after any fault.
  bool is_application = false;
  /// A set-up of unknown length precedes the fault phase. The times of faults and `time.run` count
  /// from its end; see Properties::advance_setup().
  bool has_setup_phase = false;
  bool has_untargeted_peer = false;  ///< See RandomFaults::has_untargeted_peer.
  /// The programs declare properties as they run, so the loader cannot validate their names.
  bool has_dynamic_properties = false;
  bool has_process_snapshots = false;  ///< See NodeBackend::take_snapshot() and BranchOptions.
  bool has_start_up = false;           ///< Runs begin with work that several seeds can share.
  /// The watchdog waits at least this long for the next trace event, so that a backend's own
  /// watchdog can report a stall first.
  int stall_seconds_min = 0;

  bool has_default_clients = true;     ///< A scenario without the section `clients` has clients.
  bool kills_clients = false;          ///< A client is killed after an indeterminate operation.
  bool checks_all_properties = false;  ///< A scenario cannot select among the properties.
  bool has_twin = false;               ///< The client compares two systems; see `clients.twin`.

  bool has_transport_events = false;  ///< Most trace events belong to TCP and system calls.

  bool hashes_binaries = false;  ///< A regression has `guards.binaries`.
  /// The paths that relocated() writes stay valid if the scenario file is opened through a symbolic
  /// link to its folder, as a saved run often is.
  bool has_link_safe_paths = false;
  std::string_view version_example = "settings: ...";  ///< The keys of a version, for messages.
};

inline constexpr ServerTraits kWithoutServers;

}  // namespace ordeal::tools
