#pragma once
// Inspects the processes of this machine through /proc, and restarts them. Linux only.

#include <sched.h>
#include <sys/resource.h>
#include <sys/types.h>

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns the sockets that listen on the TCP port, named as in /proc/PID/fd, e.g. "socket:[71]".
std::set<std::string> listening_sockets(int port);

/// Returns the process that has one of `sockets` open and whose parent does not, or 0 if no such
/// process is visible.
pid_t owner_of(const std::set<std::string>& sockets);

/// Returns the parent of the process, or 0 if the process does not exist.
pid_t parent_of(pid_t pid);

/// Returns `root` followed by its descendants.
std::vector<pid_t> process_tree(pid_t root);

/// Returns true if every thread of the process is in one of `states` (letters as in ps, such as
/// "TZ"), or if the process does not exist.
bool all_threads_are(pid_t pid, std::string_view states);

/// Returns true if the process has exited, even if it has not been reaped.
inline bool has_exited(pid_t pid) { return all_threads_are(pid, "ZX"); }

/// Describes a status from waitpid(): "exited with code 1", "was killed by signal 9".
std::string exit_text(int status);

/// Everything that is needed to start a running process again in the same way.
class ProcessImage {
 public:
  ProcessImage() = default;
  explicit ProcessImage(pid_t pid);

  /// Returns the name of the program, e.g. "redis-server".
  const std::string& name() const { return name_; }
  /// Returns the working directory at the time the image was taken. The process may have been
  /// started in a different directory.
  const std::string& directory() const { return directory_; }
  /// Returns false if the process cannot be restarted, because it has overwritten its arguments or
  /// its files are not accessible to this process.
  bool can_start() const { return !command_.empty(); }
  /// Returns the file that start() uses for stdout (`descriptor` 1) or stderr (2): the regular file
  /// to which the original process wrote, or else `fallback`.
  std::string output(int descriptor, const std::string& fallback) const;

  /// Starts the program in a new session with the same arguments, environment, directory, user,
  /// groups, umask, resource limits, priority and CPU affinity. Returns the id of the child, or -1
  /// with errno set. A child that cannot be set up prints the reason to its stderr and exits with
  /// 127.
  pid_t start(const std::string& fallback_output) const;

 private:
  void read_status(const std::string& about);
  void read_limits(const std::string& about);
  std::string variable(const std::string& name) const;
  std::string guess_start_directory(pid_t pid) const;
  const char* restore_settings() const;

  std::string name_, program_, directory_, start_directory_, stdout_, stderr_;
  std::vector<std::string> command_, environment_;
  uid_t real_user_ = 0, user_ = 0;
  gid_t real_group_ = 0, group_ = 0;
  std::vector<gid_t> groups_;
  mode_t umask_ = 022;
  bool forbids_new_privileges_ = false;
  std::vector<rlimit> limits_;  // by resource number
  int priority_ = 0;
  std::optional<cpu_set_t> cpus_;
};

}  // namespace ordeal::tools
