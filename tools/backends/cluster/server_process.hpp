#pragma once
// Represents a real server in the World of `sim cluster`. The proxy is the program of that server's
// node, so the simulator's own faults act on the process: it is started with the node, and killed
// when the node crashes.

#include <sys/types.h>

#include <filesystem>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "sim/real/reactor.hpp"
#include "tools/backends/cluster/server_crash.hpp"
#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {

class OngoingRun;

/// The code of a run in which a server did not become ready, or exited unasked.
inline constexpr const char* kServerExitedCode = "SRV005";

class ServerProcess {
 public:
  struct Options {
    /// Lacks --node, --data and --supervised; see protocols::runtime::server_main().
    std::vector<std::string> command;
    std::filesystem::path folder;  ///< Gets the directory NODE and the file NODE.log.
    /// Holds the reactor by the time the node starts.
    std::optional<sim::real::Reactor>* reactor = nullptr;
    sim::Duration start_timeout{};     ///< The time that each incarnation has to become ready.
    std::ostream* notices = nullptr;   ///< Gets a line when a start takes long. May be null.
    OngoingRun* const* run = nullptr;  ///< Set by the time that a process exits.
  };

  /// Starts the process. If that fails or the process exits without an excuse, the World fails.
  ServerProcess(sim::Node& node, const Options& options);
  ServerProcess(const ServerProcess&) = delete;
  ServerProcess& operator=(const ServerProcess&) = delete;
  /// Kills the process with SIGKILL, and reaps it.
  ~ServerProcess();

  /// Returns true while the process exists and is not listening yet.
  bool is_starting() const { return pid_ > 0 && !is_ready_; }
  /// Returns true if a fault has paused the node.
  bool is_paused() const { return node_.world().is_paused(node_.id()); }
  /// Adds `elapsed` to the duration of the start, if that is still in progress. Prints a notice
  /// after a quarter of the start timeout, and fails the World after all of it.
  void count_start_time(sim::Duration elapsed) const;
  /// Sends a signal to the process and its descendants.
  void signal(int number) const;
  /// Sends the server the links that the World's faults have cut, if they have changed.
  void update_cuts() const;

 private:
  void on_line(const std::optional<std::string>& line);
  void on_exit();
  sim::Failure failure_of_exit(int status) const;
  bool is_before_scenario() const { return reactor_.now() == sim::Time{}; }
  sim::EventHandle in_world(std::function<void(sim::Node&)> action);

  sim::Node& node_;
  sim::real::Reactor& reactor_;
  std::filesystem::path log_;
  sim::Duration start_timeout_;
  OngoingRun* const* run_;
  mutable std::ostream* notices_;  // Null once the notice has been printed.
  mutable sim::Duration start_time_{};
  std::size_t log_start_ = 0;  // The offset of the output of this incarnation.
  ServerCrash crash_;
  pid_t pid_ = -1;
  Descriptor control_;
  std::optional<sim::real::LineReader> reader_;
  std::map<std::string, sim::EventHandle> initial_roles_;  // By component.
  bool is_ready_ = false;
  bool is_stopping_ = false;
  mutable std::string cuts_sent_ = "cut";
};

}  // namespace ordeal::tools
