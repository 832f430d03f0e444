#pragma once
// Runs unmodified x86-64 Linux programs on a simulated node. The programs are real processes, but
// only one of their threads runs at a time, and the simulator answers the system calls that involve
// time, randomness, the network, waiting or durability. With the same binaries on the same machine,
// a seed therefore always produces the same run. docs/design/unmodified_programs.md has the design.
//
//   process::Host& host = process::Host::create(node, {});
//   host.start({.arguments = {"redis-server", "--port", "6379"}, .environment =
//   {"PATH=/usr/bin"}});
//
// The node with id i has the addresses 10.0.0.(i + 1) and fd00::(i + 1), to which its name
// resolves. Every fault of the node applies. A crash kills all programs; the caller restarts them.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/node.hpp"
#include "sim/process/command.hpp"
#include "sim/process/diagnosis.hpp"

namespace ordeal::sim::process {

struct System;

struct RunningProcess {
  std::string name;  ///< See ExecutedProgram::name.
  std::string
      folder;  ///< Its current folder, relative to the working folder: ".", "ui" or "../tmp".
  std::vector<std::string> arguments = {};
  int parent = 0;  ///< 0 if the parent is not traced.
};

/// The operating system of one node. It belongs to the node and outlives its incarnations. All
/// methods must be called on the thread that created it. They throw std::runtime_error if the real
/// operating system fails.
class Host {
 public:
  /// Returns the node's host, creating it first if there is none.
  /// REQUIRES: all nodes have been added to the world, so that their names can be resolved.
  static Host& create(Node& node, const HostOptions& options);
  /// Returns the node's host, or null.
  static Host* of(Node& node) { return static_cast<Host*>(node.host().get()); }
  virtual ~Host() = default;
  /// For the layers of the tracer.
  virtual System& system() = 0;

  /// Starts a program in the working folder. Throws std::system_error if it cannot be executed.
  /// REQUIRES: the node is up.
  virtual JobId start(Command command) = 0;
  /// Returns true if a process of the job is alive. The next three do nothing otherwise.
  virtual bool is_running(JobId job) const = 0;
  virtual void write_input(JobId job, std::string_view bytes) = 0;
  /// Sends a signal other than SIGKILL or SIGSTOP to the oldest process of the job.
  virtual void send_signal(JobId job, int signal) = 0;
  /// Kills all processes of the job.
  virtual void kill(JobId job) = 0;
  /// Makes wait(2) return the exit code `code` for `child`. Call it from Command::on_child_exit.
  virtual void mask_exit_code(int child, int code) = 0;

  /// See Command::is_starting. Applies to all jobs.
  virtual void end_start_up() = 0;
  /// Draws the frequency and the length of random pauses again, normally from another seed.
  virtual void redraw_pauses() = 0;
  /// Ends the job's standard input after the bytes that have been written.
  virtual void close_input(JobId job) = 0;
  /// Returns the number of bytes from write_input() that the job has not read yet.
  virtual std::size_t unread_input(JobId job) const = 0;
  /// Returns the id of the process that wrote the bytes of the latest Command::on_output.
  virtual int last_writer() const = 0;
  /// Returns nullopt if the process `id` has ended. Does not affect the run, and may be called
  /// during a system call.
  virtual std::optional<RunningProcess> find_process(int id) = 0;
  /// Returns true if a thread is waiting for the disk.
  virtual bool is_syncing() const = 0;
  /// Returns true if no thread will run within `span` unless it gets input, a packet or a signal.
  virtual bool is_idle(Duration span) const = 0;

  /// Creates a durable file and its folders. `path` is relative to the working folder.
  virtual void write_file(const std::string& path, const std::string& contents) = 0;
  /// Returns the contents of a regular file of at most 64 MiB. Does not affect the run.
  virtual std::optional<std::string> read_file(const std::string& path) const = 0;
  /// Returns the time since a program last wrote to a file, by the node's wall clock, or nullopt if
  /// none has used it. Does not affect the run.
  virtual std::optional<Duration> time_since_write(const std::string& path) = 0;
  /// Returns the entries of a folder, sorted by name, or none if there is no such folder. Does not
  /// affect the run.
  virtual std::vector<ListedFile> list_folder(const std::string& path) const = 0;
  /// Durably empties /data and the other volumes that have no source.
  /// REQUIRES: no program is running.
  virtual void clear_disk() = 0;
  /// Returns how often a fault has wiped the disk.
  virtual std::uint64_t wipe_count() const = 0;
  /// Makes everything on the disk durable, as sync(1) does, without taking time.
  virtual void sync_disk() = 0;
  /// Returns true if a program listens on the TCP port.
  virtual bool is_listening(std::uint16_t port) const = 0;
  /// Returns the TCP ports on which programs have listened, in any incarnation.
  virtual const std::set<std::uint16_t>& listened_ports() const = 0;
  /// Returns true if a program has bound a UDP socket, in any incarnation.
  virtual bool has_bound_udp_socket() const = 0;

  /// Describes each system call, flag or option that a program used and that is not simulated, e.g.
  /// "system call fanotify_init (refused)". These may affect the verdict.
  virtual const std::set<std::string>& unsupported() const = 0;
  /// Returns the paths and the calls that have failed in the last incarnation, and the call in
  /// which each thread waits now. Does not affect the run.
  virtual Diagnosis diagnose() const = 0;
  /// Returns the files that programs and their descendants have executed, in any incarnation.
  virtual const std::set<Executable>& executables() const = 0;
  virtual PauseSummary pauses() const = 0;
  /// Returns and forgets the last crash of any process, or exit of a first process with a code
  /// other than 0. See Command::keeps_last_stack.
  virtual std::optional<CrashedThread> take_crash() = 0;
  /// Describes each thread that is spinning now, and each loop that has been slowed down.
  virtual std::vector<std::string> busy_loops() const = 0;
  /// Returns the number of system calls that were simulated, a deterministic measure of cost.
  virtual std::uint64_t system_calls() const = 0;
};

/// Returns an empty string if this machine can run traced programs, and otherwise the reason and
/// the remedy. The first call takes a few milliseconds.
const std::string& tracing_obstacle();

}  // namespace ordeal::sim::process
