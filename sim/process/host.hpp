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
#include "sim/process/diagnosis.hpp"
#include "sim/process/file_layout.hpp"
#include "sim/process/thread_events.hpp"

namespace ordeal::sim::process {

class System;

/// The failpoints that every host reaches: before a sync of a file takes effect, and after.
inline constexpr NamePart kBeforeSync = "fsync";
inline constexpr NamePart kAfterSync = "synced";
/// The failpoint after each system call that changes the disk; see HostOptions.
inline constexpr NamePart kDiskChange = "disk_change";
/// The k-th random number of an SDK is the decision `<node>/random/input/<k>`.
inline constexpr NamePart kSdkRandom = "input";

/// How a process ended.
struct ExitStatus {
  int code = 0;    ///< The exit code, if `signal` is 0.
  int signal = 0;  ///< The signal that killed it, or 0.

  bool is_success() const { return code == 0 && signal == 0; }
  /// Returns true for the signals that dump core, except SIGQUIT.
  bool is_crash() const;
  /// Returns e.g. "exit code 1" or "signal SIGSEGV".
  std::string text() const;
};

/// The program of a process's most recent execve(2).
struct ExecutedProgram {
  std::string name;  ///< The file name of the executable, or of a script's interpreter.
  std::vector<std::string> arguments = {};
  std::vector<std::string> environment = {};  ///< "NAME=value".
};

/// The end of a descendant of a program's first process.
struct ChildExit {
  int id = 0;
  ExitStatus status;
  std::set<std::uint16_t> ports = {};  ///< The TCP ports on which it has called listen(2).
  ExecutedProgram program = {};
  int parent = 0;
  Duration started = {};  ///< On the node's monotonic clock, as is `ended`.
  Duration ended = {};
  bool was_terminated = false;   ///< Another process has sent it SIGINT, SIGTERM or SIGKILL.
  std::string parent_name = {};  ///< See ExecutedProgram::name.
};

/// A program to run. The callbacks run on a fiber of the node while all threads are stopped. They
/// may call the Host, and may crash the node, but must not block for long.
struct Command {
  std::vector<std::string> arguments;  ///< The first is looked up in the PATH of `environment`.
  std::vector<std::string> environment = {};  ///< "NAME=value"; nothing is inherited.
  /// If true, standard input waits for Host::write_input(). Otherwise it is empty.
  bool has_input = false;
  /// Called with the bytes of each write to standard output (1) or standard error (2).
  std::function<void(int stream, std::string_view bytes)> on_output = {};
  /// Called when the program and all of its descendants have ended, with the status of the first
  /// process. Not called after Host::kill() or a crash of the node.
  std::function<void(ExitStatus)> on_exit = {};
  /// Like `on_exit`, but called as soon as the first process has ended. Others may still run.
  std::function<void(ExitStatus)> on_main_exit = {};
  /// Called when the first process has replaced its program with execve(2).
  std::function<void(const ExecutedProgram&)> on_exec = {};
  /// Called when a descendant has ended.
  std::function<void(const ChildExit&)> on_child_exit = {};
  /// Called with the absolute path of each file that is opened with O_CREAT or gets a new name.
  /// Unlike the others, it runs during the system call, and must only record the path.
  std::function<void(const std::string& path, int process)> on_file_created = {};
  /// Likewise, for each read(2) from a file of the file system.
  std::function<void(const std::string& path, int process)> on_file_read = {};
  /// Likewise, for each read(2) from a pipe.
  std::function<void(std::string_view bytes, int process)> on_piped_input = {};
  /// Likewise, for each write(2) to a standard output or error that has been redirected to a pipe,
  /// a socket or a named file.
  std::function<void(std::string_view bytes, int process)> on_redirected_output = {};
  /// If true, Host::take_crash() covers the program and its descendants.
  bool keeps_last_stack = false;
  /// Called when a fault has made a write or a sync fail, for any program of the node.
  std::function<void()> on_disk_error = {};
  /// Called when a thread has waited in a spin for half a second of simulated time, and just before
  /// the run fails because a thread has reached the spin limit.
  std::function<void()> on_spin = {};
  /// If true, the pauses of HostOptions apply to the program and its descendants.
  bool is_pausable = false;
  /// If true, random pauses last at most 1 ms until Host::end_start_up(), so that they hardly delay
  /// a program that is starting.
  bool is_starting = false;
  /// On a node with an image: the user and the group of the program, and its other groups.
  Owner user = {};
  std::vector<std::uint32_t> groups = {};
};

/// A file that a process has executed. The paths are those in the sandbox.
struct Executable {
  std::string path;  ///< As passed to execve(2).
  std::string
      binary;  ///< The file that the kernel loaded: a link's target, a script's interpreter.

  auto operator<=>(const Executable&) const = default;
};

/// An entry of a folder on a node. A link is described by its target.
struct ListedFile {
  std::string name;
  bool is_folder = false;
  bool is_executable = false;
};

/// Identifies a started program together with its descendants. Never 0.
using JobId = std::uint64_t;

struct HostOptions {
  /// Absolute paths that programs must be able to read even if they are below /tmp or /run.
  std::vector<std::string> visible_paths = {};
  /// Maps paths below /run to the absolute host folders that appear there, read-only. A run then
  /// does not depend on where those folders are.
  std::map<std::string, std::string> mounts = {};
  /// The real processor time that a thread may use between two system calls. The run then ends with
  /// FailureKind::spin. Hosts on one thread share the limit of the host that was created last.
  Duration spin_limit = std::chrono::seconds(5);
  /// Allows faster stops. While the host exists, this process must then run hosts on only one
  /// thread, leave the handler of SIGSEGV alone, and start other programs only with fork().
  bool owns_process = false;
  /// If true, the seed decides where threads are paused; see docs/design/thread_pauses.md.
  bool draws_pauses = false;
  std::vector<ThreadPause> pauses = {};  ///< Those of other nodes are ignored.
  FileLayout files = {};
  std::vector<std::pair<std::string, NodeId>> aliases = {};  ///< More entries of /etc/hosts.
  /// The node and the port that a TCP connection to each port of localhost reaches, unless a
  /// program of this node listens there.
  std::map<std::uint16_t, std::pair<NodeId, std::uint16_t>> forwarded_ports = {};
  bool reaches_disk_changes = false;  ///< Enables the failpoint kDiskChange.
  /// If set, programs can use the SDKs of Antithesis; see sdk_environment(). Receives each of their
  /// records, and a description of its process. It runs like the callbacks of a Command.
  std::function<void(const std::string& process, const std::string& record)> on_record = {};
};

/// A frame of a thread's stack.
struct Frame {
  std::string function;              ///< Empty if there is no symbol.
  std::string site;                  ///< See ThreadPause::site.
  std::string line;                  ///< E.g. "server.c:12". Empty without debugging information.
  bool has_omitted_callers = false;  ///< The stack is cut short after this frame.
};

/// The thread at which a process crashed or exited.
struct CrashedThread {
  std::string thread;        ///< Its id and its name, e.g. "5 (worker)".
  std::vector<Frame> stack;  ///< The innermost frames.
};

/// The thread pauses of a host so far.
struct PauseSummary {
  std::uint64_t count = 0;
  Duration total{};
  /// If HostOptions::pauses has only a few: those that occurred, with their innermost frames.
  std::vector<std::pair<ThreadPause, std::vector<Frame>>> listed;
  std::vector<ThreadPause> missed;  ///< The listed pauses that have not occurred.
  bool has_searched = false;        ///< Programs were searched for sites of random pauses.
  bool has_sites = false;           ///< One was found.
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
  Host(Node& node, const HostOptions& options);
  ~Host();
  /// For the hosts of other nodes.
  System& system() { return *system_; }

  /// Starts a program in the working folder. Throws std::system_error if it cannot be executed.
  /// REQUIRES: the node is up.
  JobId start(Command command);
  /// Returns true if a process of the job is alive. The next three do nothing otherwise.
  bool is_running(JobId job) const;
  void write_input(JobId job, std::string_view bytes);
  /// Sends a signal other than SIGKILL or SIGSTOP to the oldest process of the job.
  void send_signal(JobId job, int signal);
  /// Kills all processes of the job.
  void kill(JobId job);
  /// Makes wait(2) return the exit code `code` for `child`. Call it from Command::on_child_exit.
  void mask_exit_code(int child, int code);

  /// See Command::is_starting. Applies to all jobs.
  void end_start_up();
  /// Draws the frequency and the length of random pauses again, normally from another seed.
  void redraw_pauses();
  /// Ends the job's standard input after the bytes that have been written.
  void close_input(JobId job);
  /// Returns the number of bytes from write_input() that the job has not read yet.
  std::size_t unread_input(JobId job) const;
  /// Returns the id of the process that wrote the bytes of the latest Command::on_output.
  int last_writer() const;
  /// Returns true if a thread is waiting for the disk.
  bool is_syncing() const;
  /// Returns true if no thread will run within `span` unless it gets input, a packet or a signal.
  bool is_idle(Duration span) const;

  /// Creates a durable file and its folders. `path` is relative to the working folder.
  void write_file(const std::string& path, const std::string& contents);
  /// Returns the contents of a regular file of at most 64 MiB. Does not affect the run.
  std::optional<std::string> read_file(const std::string& path) const;
  /// Returns the entries of a folder, sorted by name, or none if there is no such folder. Does not
  /// affect the run.
  std::vector<ListedFile> list_folder(const std::string& path) const;
  /// Durably empties /data and the other volumes that have no source.
  /// REQUIRES: no program is running.
  void clear_disk();
  /// Returns how often a fault has wiped the disk.
  std::uint64_t wipe_count() const;
  /// Makes everything on the disk durable, as sync(1) does, without taking time.
  void sync_disk();
  /// Returns true if a program listens on the TCP port.
  bool is_listening(std::uint16_t port) const;
  /// Returns the TCP ports on which programs have listened, in any incarnation.
  const std::set<std::uint16_t>& listened_ports() const;

  /// Describes each system call, flag or option that a program used and that is not simulated, e.g.
  /// "system call fanotify_init (refused)". These may affect the verdict.
  const std::set<std::string>& unsupported() const;
  /// Returns the paths and the calls that have failed in the last incarnation, and the call in
  /// which each thread waits now. Does not affect the run.
  Diagnosis diagnose() const;
  /// Returns the files that programs and their descendants have executed, in any incarnation.
  const std::set<Executable>& executables() const;
  PauseSummary pauses() const;
  /// Returns and forgets the last crash of any process, or exit of a first process with a code
  /// other than 0. See Command::keeps_last_stack.
  std::optional<CrashedThread> take_crash();
  /// Describes each thread that is spinning now, and each loop that has been slowed down.
  std::vector<std::string> busy_loops() const;
  /// Returns the number of system calls that were simulated, a deterministic measure of cost.
  std::uint64_t system_calls() const { return system_calls_; }

 private:
  friend class System;
  std::uint64_t system_calls_ = 0;
  std::unique_ptr<System> system_;
};

/// Returns the environment variables with which programs find the channels of
/// HostOptions::on_record.
std::vector<std::pair<std::string, std::string>> sdk_environment();

/// Returns the IPv4 address of a node, e.g. "10.0.0.1".
std::string address_text(NodeId node);

/// Returns an empty string if this machine can run traced programs, and otherwise the reason and
/// the remedy. The first call takes a few milliseconds.
const std::string& tracing_obstacle();

}  // namespace ordeal::sim::process
