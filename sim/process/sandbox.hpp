#pragma once
// Isolates the programs of one node in Linux namespaces, without root. They have their own process
// ids and host name, no network, and this view of the file system:
//
//   /data            the node's disk and the working directory; it survives restarts
//   /tmp, /dev/shm, /run, /var/tmp, /var/log
//                    private scratch space; a power cut empties it
//   /proc, /sys      generated; see procfs.hpp
//   everything else  the host's files, read-only
//
// The first process of the namespace only starts programs. It dies with this process, even after
// SIGKILL, and the kernel then removes every process and mount of the sandbox.

#include <linux/filter.h>
#include <sys/types.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/process/descriptor.hpp"

namespace ordeal::sim::process {

/// The user id and group id of programs. It is not 0, because many servers refuse to run as root.
inline constexpr uid_t kSandboxUser = 65534;
inline constexpr const char* kDataFolder = "/data";
/// The device numbers that programs see. The disks are /dev/vda and /dev/vdb, with the major 254.
inline constexpr dev_t kRootDevice = 254 << 8;
inline constexpr dev_t kDataDevice = kRootDevice + 16;
inline constexpr dev_t kProcDevice = 1;
inline constexpr dev_t kSysDevice = 2;

struct SandboxOptions {
  std::string host_name;
  std::string hosts_file;  ///< The contents of /etc/hosts.
  /// Absolute host paths that must be readable even if they are in a folder that the sandbox hides,
  /// such as /tmp.
  std::vector<std::string> visible_paths;
  std::map<std::string, std::string> mounts;  ///< See HostOptions.
  std::vector<sock_filter> seccomp_filter;
  std::set<std::string> boot_folders = {};  ///< Empty folders that the scratch space begins with.
};

class Sandbox {
 public:
  /// Throws std::runtime_error, with the reason and the remedy, if namespaces are not available.
  explicit Sandbox(const SandboxOptions& options);
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;
  /// REQUIRES: this process has reaped all programs that it traces in the sandbox.
  ~Sandbox();

  /// A process that will execute a program once it is released.
  struct Launch {
    pid_t host_id;  ///< Its id outside the sandbox.
    pid_t id;
  };
  /// Creates a process for `command`, whose first word is looked up in the PATH of `environment`.
  /// The caller attaches to it and then calls release(). If the program cannot be executed, the
  /// process exits with the error number as its status.
  Launch launch(const std::vector<std::string>& command,
                const std::vector<std::string>& environment);
  void release();

  /// Opens the absolute `path` as the sandbox sees it. Returns none, with errno set, on failure.
  Descriptor open(const std::string& path, int flags, mode_t mode = 0) const;
  /// Returns the name under which this process can reach `path`.
  /// REQUIRES: `path` is absolute and contains no symbolic link except in its last component.
  std::string outside_path(const std::string& path) const;
  /// Returns the number that programs see for a real device. All files of the host are on
  /// kRootDevice.
  dev_t device_number(dev_t device) const;
  bool is_host_device(dev_t device) const { return !devices_.contains(device); }
  bool is_data_device(dev_t device) const { return device_number(device) == kDataDevice; }
  /// Returns true for the file systems that hold /proc and /sys.
  bool has_generated_files(dev_t device) const {
    return !is_host_device(device) &&
           (device_number(device) == kRootDevice || device_number(device) == kProcDevice);
  }
  /// Restores the initial state of the scratch space.
  void clear_scratch_space() const;

 private:
  void stop();

  pid_t init_ = -1;
  Descriptor control_;
  Descriptor root_;
  std::set<std::string> boot_folders_;
  std::map<dev_t, dev_t> devices_;  // The results of device_number(), by the real number.
};

}  // namespace ordeal::sim::process
