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
// A FileLayout adds volumes. With an image, everything but /dev, /proc and /sys is on the disk.
//
// The first process of the namespace only starts programs. It dies with this process, even after
// SIGKILL, and the kernel then removes every process and mount of the sandbox.

#include <linux/filter.h>
#include <sys/stat.h>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/descriptor.hpp"
#include "sim/process/file_layout.hpp"

namespace ordeal::sim::process {

/// The user id and group id of programs. It is not 0, because many servers refuse to run as root.
inline constexpr uid_t kSandboxUser = 65534;

/// The device numbers that programs see. The disks are /dev/vda and /dev/vdb, with the major 254.
inline constexpr dev_t kRootDevice = 254 << 8;
inline constexpr dev_t kDataDevice = kRootDevice + 16;
inline constexpr dev_t kProcDevice = 1;
inline constexpr dev_t kSysDevice = 2;

/// A folder at the top of each file system, in which a snapshot keeps a link to each file. Programs
/// do not see it in listings.
inline constexpr std::string_view kSpareFolder = ".ordeal-snapshot";

/// The device and inode numbers of a real file.
using FileId = std::pair<dev_t, ino_t>;

struct SandboxOptions {
  std::string host_name;
  std::string hosts_file;  ///< The contents of /etc/hosts.
  /// Absolute host paths that must be readable even if they are in a folder that the sandbox hides,
  /// such as /tmp.
  std::vector<std::string> visible_paths;
  std::map<std::string, std::string> mounts;  ///< See HostOptions.
  std::vector<sock_filter> seccomp_filter;
  std::set<std::string> boot_folders = {};  ///< Empty folders that the scratch space begins with.
  FileLayout files = {};
  /// Creates the placeholders of the simulated files in /sys and /proc/sys, inside the sandbox.
  /// Required.
  void (*create_generated_files)() = nullptr;
};

class Sandbox {
 public:
  /// Throws std::runtime_error, with the reason and the remedy, if namespaces are not available.
  explicit Sandbox(SandboxOptions options);
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;
  /// Ends the sandbox, unless this process is only a fork of the one that created it.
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

  /// Makes the first process, which has all capabilities in the namespaces, execute a system call.
  /// An argument that equals kCallBuffer points to a copy of `buffer`, which is copied back.
  /// Returns the result or the negative error number.
  std::int64_t call_in_init(long number, std::initializer_list<std::int64_t> arguments,
                            std::span<char> buffer = {});
  static constexpr std::int64_t kCallBuffer = INT64_MIN;
  /// The first process's descriptors of kernel.ns_last_pid and kernel.shm_next_id; see sysctl(8).
  static constexpr int kLastIdSetting = 5, kSegmentIdSetting = 6;
  /// Returns the value of one of these, or 0 if it cannot be read.
  int setting(int descriptor);
  /// Returns false if the kernel does not allow the change.
  bool change_setting(int descriptor, int value);

  /// The files that have a link in kSpareFolder, and the folders that hold it, with their paths at
  /// the time of the snapshot.
  std::map<FileId, std::string> spared_files;
  /// The folders to which a saved process refers, each with a path in kSpareFolder. remove_tree()
  /// moves them there, because a removed folder cannot be restored.
  std::map<FileId, std::string> spared_folders;
  /// Removes the file or folder at the outside `path`, except for mounts and their parents.
  void remove_tree(const std::string& path) const;
  /// Returns `path`, which the kernel gives for an open file. If an earlier branch has removed the
  /// file, the kernel calls it deleted, and this returns the path that it has now.
  std::string restored_path(FileId file, const std::string& path) const;
  /// Returns the size of a file, or that of a folder without kSpareFolder.
  off_t visible_size(const struct stat& real) const {
    constexpr off_t kEntryBytes = 20;  // The size of a directory entry in tmpfs.
    return real.st_size -
           (S_ISDIR(real.st_mode) && link_count(real) != real.st_nlink ? kEntryBytes : 0);
  }
  /// Returns the number of links that programs have made to a file.
  nlink_t link_count(const struct stat& real) const {
    return real.st_nlink - spared_files.count({real.st_dev, real.st_ino});
  }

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

  bool has_image() const { return !files_.image.empty(); }
  /// Returns the name by which faults and traces know the file `path`, or nothing if its folder is
  /// not on the disk. That is the path itself, or the part after "/data/".
  /// REQUIRES: as for outside_path().
  std::optional<std::string> name_on_disk(const std::string& path) const;
  /// Returns the outside_path() of a result of name_on_disk().
  std::string path_on_disk(const std::string& name) const;
  /// Calls `visit` for each file and folder that is stored on the disk, and not only in a folder of
  /// the host. The order is unspecified, except that a folder precedes its entries.
  void visit_stored(
      const std::function<void(const std::string& path, const struct stat& real)>& visit) const;
  /// Returns the sorted names of those that are regular files and not empty.
  std::vector<std::string> stored_files() const;
  /// Returns the space that the files on the disk occupy. Unlike the kernel's figure, it leaves out
  /// removed files, which the journal or a snapshot may keep.
  std::uint64_t stored_bytes() const;
  /// Empties the volumes that have no source and are not shared. Returns false if the disk has
  /// other parts, which keep their files.
  bool clear_volumes() const;
  /// Returns true if the file came from the host, even if a program has changed its copy since.
  bool is_from_host(const struct stat& real) const;
  /// Returns true for the writable copy of a folder of the host, such as a project.
  bool is_project_device(dev_t device) const;
  /// Returns true if this real time of a file is from before the sandbox existed.
  bool is_created_after(const timespec& time) const;
  /// Returns a number that identifies a file among all parts of the disk.
  ino_t file_id(const struct stat& real) const;
  /// Returns the inode number on the host of a file that came from the image, and otherwise 0.
  ino_t inode_in_image(const struct stat& real) const;
  /// Returns a path under which this process can read the host's original of the file at `path`,
  /// whose status is `real`. Returns nothing if there is none, or if the node's copy has changed.
  std::optional<std::string> original_of(const std::string& path, const struct stat& real) const;

 private:
  // The image or a volume.
  struct DiskPart {
    std::string path;    // Without links, and empty for the root.
    std::string source;  // See Volume::source.
    std::string store;   // The folder with its changes, as this process reaches it.
    Descriptor mount = {};
    dev_t device = 0;
  };

  void find_devices();
  void stop();

  pid_t owner_ = ::getpid();
  pid_t init_ = -1;
  Descriptor control_;
  Descriptor root_;
  std::set<std::string> boot_folders_;
  FileLayout files_;
  std::vector<DiskPart> disk_parts_;
  dev_t image_device_ = 0;
  timespec created_{};              // The real time of birth of the disk.
  std::map<dev_t, dev_t> devices_;  // The results of device_number(), by the real number.
};

}  // namespace ordeal::sim::process
