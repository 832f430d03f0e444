#pragma once
// Records what the supervisors of one run have observed (see supervisor.hpp), and checks at the end
// of the run that every process that they started has become ready.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/api/property.hpp"
#include "sim/world.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"

namespace ordeal::tools {

/// A process that has run for this long is not in a crash loop.
inline constexpr sim::Duration kStableUptime = std::chrono::seconds(10);

/// A child process that has failed on a node without a readiness command.
struct FailedChild {
  int id = 0;
  std::vector<std::string> arguments;
  std::string status;  ///< E.g. "exit code 1".
  sim::Time at{};
  int repetitions = 0;                      ///< The number of earlier failures in a row.
  std::set<std::uint16_t> open_ports = {};  ///< The TCP ports of its node at that time.
  int active_seconds = 0;   ///< The number of later seconds in which the node has logged a line.
  sim::Time last_output{};  ///< When `active_seconds` was last incremented.
};

/// The state of a node's program. It outlives the incarnations of the node.
struct SupervisedNode {
  /// The first start that has not been followed by readiness. Unset if there is none.
  std::optional<sim::Time> unready_since;
  std::optional<sim::Time> restarts_at;     ///< Set from an exit until the next start.
  std::optional<sim::Time> first_ready;     ///< When this incarnation first became ready.
  std::optional<sim::Time> last_ready;      ///< When it last became ready, if ever.
  std::optional<sim::Time> earliest_ready;  ///< When it first became ready, in any incarnation.
  sim::Duration first_startup{};  ///< The time that it took to become ready the first time.
  bool is_launched = false;       ///< False until this incarnation has started a process.
  bool is_shutting_down = false;  ///< This incarnation has been asked to stop.
  bool has_failed = false;        ///< It has ended without an excuse, and not started again.
  bool is_failure_known = false;  ///< The scenario lists that end under `known_failures`.
  bool is_rechecked = false;  ///< `unready_since` is the time of a second check, not of a start.
  /// Describes the end of the child process that served, while no other has taken its place.
  std::optional<std::string> lost_child;
  /// Describes the failure of a child process for as long as its ports stay closed.
  std::optional<std::string> unreplaced_child;
  sim::Time unreplaced_since{};
  /// In a regression of an exit, a child process that served has exited in the same way.
  bool has_guarded_child_exit = false;
  /// The latest one, until its command succeeds or the first process executes another program.
  std::optional<FailedChild> failed_child;
  /// The command lines of the child processes that have done their work and exited with 0.
  std::set<std::vector<std::string>> completed_commands;
  /// The times of the latest exits that `restart` has excused, if they were failures and came in
  /// quick succession.
  std::vector<sim::Time> failed_exits;
  std::string last_failure;  ///< E.g. "exit code 1".
  /// After a failure or a fault, a program with `restart` is watched until this time. If it is
  /// still running then, the series of failures ends.
  sim::Time stable_at{};
  std::set<std::string> failed_probes;  ///< The commands and statuses, from the first start.
  std::set<std::string> created_files;  ///< See Command::on_file_created.
  /// The sizes of the program's log files at its last start or shutdown, by path.
  std::map<std::string, std::size_t> log_offsets;
  sim::Time failed_at{};  ///< When one of its processes last ended without an excuse.
  ExitCause failure;      ///< The cause of that end.
};

struct Supervision {
  std::map<sim::NodeId, SupervisedNode> nodes;
  std::vector<std::string> excused_exits;  ///< One line for each, with the time and the excuse.
  std::size_t disk_error_exits = 0;        ///< How many of them followed a disk error.

  bool has_any_failed() const;
  /// Like has_any_failed(), without the known failures.
  bool has_unknown_failure() const;
  bool has_been_ready(sim::NodeId node) const {
    return nodes.contains(node) && nodes.at(node).last_ready;
  }
};

/// A node whose program is not ready at the end of the run.
struct UnreadyNode {
  sim::NodeId id;
  std::string description;  ///< Names the node and its unmet condition.
  /// It has had SupervisionCheck::kReadyTimeout without any fault.
  bool is_overdue = false;
  /// It has had far longer than at its first start, although perhaps under faults.
  bool is_late = false;
  /// It is shutting down or waiting for its restart, and has yet to show that it starts again.
  bool is_start_pending = false;
  std::string cause = {};  ///< See protocols::ViolationKey.
};

/// The part of a protocol's Properties that concerns supervised programs.
class SupervisionCheck {
 public:
  static constexpr std::chrono::seconds kReadyTimeout{60};

  /// `unmet_condition` describes what a node has yet to do, e.g. "it has not answered init".
  /// REQUIRES: `world` and `supervision` outlive this object.
  SupervisionCheck(sim::World& world, const Supervision& supervision,
                   std::function<std::string(sim::NodeId)> unmet_condition);
  SupervisionCheck(const SupervisionCheck&) = delete;
  SupervisionCheck& operator=(const SupervisionCheck&) = delete;

  void before_healing() { healed_at_ = calm_since_ = world_.now(); }
  /// Returns how much longer to run: zero once every node is ready or overdue. Waits for
  /// shutdowns, and for the restarts that are due within kReadyTimeout of the first call.
  /// REQUIRES: all faults have been healed.
  sim::Duration extend_run();
  /// Returns the nodes that are up but not ready. Returns nothing if the end of a program has
  /// failed the run, because the others may be waiting for it. After a known failure, their `cause`
  /// states that.
  std::optional<std::vector<UnreadyNode>> unready_nodes() const;
  /// Adds a warning that the run ended before the readiness of `node` was decided.
  void warn_of(const UnreadyNode& node);
  /// Adds a warning that `node` may be dead since `child` has failed.
  void warn_of(sim::NodeId node, const FailedChild& child);

  /// Returns the warnings about excused exits and undecided readiness.
  std::vector<protocols::Warning> warnings() const;
  /// Appends the list of excused exits, unless it is empty.
  void add_diagnostics(std::vector<protocols::Diagnostic>& diagnostics) const;

 private:
  void on_lifecycle(sim::NodeId id);
  bool is_awaited(sim::NodeId id) const;
  bool is_overdue(sim::NodeId id) const;
  bool is_in_crash_loop(const SupervisedNode& node) const;
  bool has_recovered(const SupervisedNode& node) const;
  bool keeps_failing(const SupervisedNode& node) const;
  std::string describe(sim::NodeId id) const;

  sim::World& world_;
  const Supervision& supervision_;
  std::function<std::string(sim::NodeId)> unmet_condition_;
  sim::Time healed_at_{};
  sim::Time calm_since_{};  // The healing, or a later start or resumption of a node.
  std::optional<sim::Time> waiting_since_;  // The first call of extend_run().
  std::vector<protocols::Warning> warnings_;
};

}  // namespace ordeal::tools
