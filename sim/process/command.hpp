#pragma once
// Describes the programs that a Host runs, the options of a host, and the results that it reports.
// These are plain data; see host.hpp for their use.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/node.hpp"
#include "sim/process/file_layout.hpp"
#include "sim/process/thread_events.hpp"

namespace ordeal::sim::process {

/// The failpoints that every host reaches: before a sync of a file takes effect, and after.
inline constexpr NamePart kBeforeSync = "fsync";
inline constexpr NamePart kAfterSync = "synced";
/// The failpoint after each system call that changes the disk; see HostOptions.
inline constexpr NamePart kDiskChange = "disk_change";
/// The k-th random number of an SDK is the decision `<node>/random/input/<k>`.
inline constexpr NamePart kSdkRandom = "input";
/// The channels of the SDKs; see HostOptions::on_record.
inline constexpr const char* kSdkLibrary = "/dev/.sdk/libvoidstar.so";
inline constexpr const char* kSdkFolder = "/dev/antithesis";
inline constexpr const char* kLocalOutput = "/dev/antithesis/local.jsonl";
/// See Command::on_channel_write. The host's user creates this file, which stays empty.
inline constexpr const char* kChannelFile = "/dev/.channel";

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
  /// It has begun with SIGINT ignored, as do the commands that a script runs in the background.
  bool ignores_interrupt = false;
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
  /// Another process has sent it SIGINT, SIGTERM, SIGQUIT or SIGKILL, or a SIGHUP that its status
  /// reports.
  bool was_terminated = false;
  std::string parent_name = {};  ///< See ExecutedProgram::name.
};

/// A value that a compiled function passes on. Functions are named by their symbols: mangled for
/// C++, and with the package for Go.
struct MaskedResult {
  /// The value that stands for success, which also gives the type.
  enum class Success : std::uint8_t { zero, is_false, is_true };

  std::string function;
  Success success = Success::zero;
  /// If empty, the value is the return value. Otherwise it is the first argument of this Go
  /// function, wherever `function` calls it.
  std::string callee = {};
  bool is_second = false;  ///< The value is the second result of a Go function.
};

/// Changes of a program's arguments and environment. /proc does not show them.
struct ProgramEdits {
  /// "NAME=value", in addition to its own or in their place. ExecutedProgram omits them.
  std::vector<std::string> variables = {};
  std::set<std::size_t> omitted_arguments = {};  ///< By their positions.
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
  /// Likewise, for each read(2) from a file of the file system, and each source that Ruby opens.
  std::function<void(const std::string& path, int process)> on_file_read = {};
  /// Likewise, for such a read from a descriptor above 9, where shells keep their scripts. If this
  /// returns true, the read gets the result of `read_script`, which has at most `size` bytes.
  std::function<bool(const std::string& path, int descriptor, int process)> serves_script = {};
  std::function<std::string_view(std::size_t offset, std::size_t size, int process)> read_script =
      {};
  /// Likewise, whenever a process begins a program, including the first one, whose `parent` is 0.
  std::function<void(const ExecutedProgram&, int process, int parent)> on_program_start = {};
  /// Likewise, for each read(2) from a pipe.
  std::function<void(std::string_view bytes, int process)> on_piped_input = {};
  /// Likewise, for each write(2) to a standard output or error that has been redirected to a pipe,
  /// a socket or a named file.
  std::function<void(std::string_view bytes, int process)> on_redirected_output = {};
  /// Likewise, for each write(2) to kChannelFile. The write fails with EPERM if it returns false.
  std::function<bool(std::string_view bytes, int process)> on_channel_write = {};
  /// Likewise, for each attempt to connect or to send with a socket other than a Unix socket.
  std::function<void(int process)> on_network_use = {};
  /// Likewise, for each attempt to open a TCP connection, and each connection to a Unix socket.
  /// `peer` may be the process's own node.
  std::function<void(NodeId peer, int process)> on_connect = {};
  /// Likewise, when the first thread of a process waits for this one child, or only polls it.
  std::function<void(int child, bool is_poll)> on_wait = {};
  std::vector<MaskedResult> masked_results = {};
  /// Called when `masked_results[index]` is about to be passed on, unless it stands for success. It
  /// becomes that value if this returns true. `receiver` is the function that gets it, and `caller`
  /// has called that, provided that `receiver` has a frame pointer. This is
  /// required if there are any. It may read the node's files, but must not block.
  std::function<bool(std::size_t index, const std::string& receiver, const std::string& caller,
                     int process)>
      masks_result = {};
  /// Called whenever a process begins a program, before `on_program_start`.
  std::function<ProgramEdits(const ExecutedProgram&, int process)> edit_program = {};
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
  /// Returns true if listings omit the folder with this relative `path` in the `source` of a mount.
  std::function<bool(const std::string& source, const std::string& path)> is_unlisted = {};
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
  /// If not 0, the process has failed within a handler of this signal, which is that of a crash.
  /// `stack` then begins where the signal arrived.
  int handled_signal = 0;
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

/// Returns the environment variables with which programs find the channels of
/// HostOptions::on_record.
std::vector<std::pair<std::string, std::string>> sdk_environment();

/// Returns the IPv4 address of a node, e.g. "10.0.0.1".
std::string address_text(NodeId node);

/// Returns e.g. "SIGTERM", or the number of a signal that has no name.
std::string signal_name(int signal);

}  // namespace ordeal::sim::process
