#pragma once
// Runs an external program as a simulated node. The program is an OS process that receives each
// message delivered to the node, and whose own messages go through the simulated network.
//
// Normally virtual time is frozen while the program works. It gets one message at a time, and the
// next only when it waits for input again (lockstep). If it has timers or background threads,
// virtual time in the whole simulation follows real time until they finish, and the run is
// nondeterministic (`nondeterministic`).
//
// If a fault is triggered by a message, the program is suspended after each send. A crash at that
// point then takes effect before the code that follows the send.

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/node.hpp"
#include "tools/exec/node_errors.hpp"
#include "tools/exec/node_folder.hpp"
#include "tools/exec/wire.hpp"
#include "tools/support/child_process.hpp"

namespace ordeal::tools {

/// Configures the external program that a node runs.
struct ExecOptions {
  /// Selects how time advances.
  /// - `watched`: simulated time, but real time while a program is active on its own.
  /// - `lockstep`: simulated time; a program that is active on its own fails the run.
  /// - `simulated`: simulated time, even if a program has timers pending.
  /// - `real`: always real time.
  enum class TimeMode : std::uint8_t { watched, lockstep, simulated, real };

  std::vector<std::string> command;
  std::vector<sim::NodeId> nodes;
  std::string topology;  ///< shape for the `topology` message; empty: none is sent
  TimeMode time_mode = TimeMode::watched;
  std::shared_ptr<const NodeFolder> folder;  ///< shared by all incarnations of this node
};

/// Trace event emitted when a program becomes active on its own. From then on, the run depends on
/// the host machine.
struct BackgroundActivity {
  std::string activity;  ///< "has a timer" or "is busy"
};
BOOST_DESCRIBE_STRUCT(BackgroundActivity, (), (activity))

class ExecProgram {
 public:
  using Handles = sim::Handles<WireMessage>;

  ExecProgram(sim::Node& node, const ExecOptions& options);
  void start();
  void on(const WireMessage& message, sim::NodeId from);

  /// Suspends or resumes the OS process when the node is paused or resumed. This matters only while
  /// the program runs in real time; otherwise its messages are held back and it cannot notice the
  /// pause.
  void follow_pause(bool is_paused) const;

  /// Returns the last 1 MiB of stderr output from this and earlier incarnations.
  std::string log() const;

 private:
  void launch();
  void deliver(const WireMessage& message);
  void settle();
  Activity settle_child(std::chrono::nanoseconds settle_timeout);
  void wait_for_short_sleeps();
  void wait_until_idle(std::chrono::nanoseconds settle_timeout);
  void take_output();
  void take_line(const std::string& line);
  void send(const std::string& line, const Json& message);
  void on_init_response(const Json& body);
  void set_timer(const Json& body);
  void follow_real_time();
  void send_topology();
  void require_alive();
  void require_init_response();
  [[noreturn]] void fail(NodeError error_kind, const std::string& title,
                         const std::vector<std::string>& details);
  std::vector<std::string> log_tail() const;

  sim::Node& node_;
  const ExecOptions& options_;
  const Descriptor& log_;
  std::unique_ptr<ChildProcess> child_;
  Activity activity_ = Activity::idle;
  std::vector<std::string> names_;  // names of all cluster nodes
  bool is_initialised_ = false;
  bool sent_before_init_ = false;       // sent a message before answering `init`
  bool follows_real_time_ = false;      // a fiber is pacing virtual time to real time
  std::uint64_t messages_written_ = 0;  // messages written to the program
  std::uint64_t lines_read_ = 0;        // lines read from the program
  std::vector<WireMessage> early_;      // messages received before `init` was answered
};

}  // namespace ordeal::tools
