#pragma once
// Builds the file system of a sandbox. See sandbox.hpp for the layout.

#include "sim/process/platform/sandbox.hpp"

namespace ordeal::sim::process {

/// The mount points of the scratch space, other than /dev/shm.
inline constexpr const char* kScratchMounts[] = {"/tmp", "/run", "/var/log", "/var/tmp"};

/// The descriptor with which the first process of a sandbox keeps the tmpfs of the disk open.
inline constexpr int kDiskDescriptor = 4;

/// Returns the folders that installed packages expect: those of the host's /var/log, and those
/// below /run that tmpfiles.d(5) creates at boot.
const std::set<std::string>& package_folders();
/// Creates `folders` below the path `root`, except those whose file system is read-only.
void create_boot_folders(const std::string& root, const std::set<std::string>& folders);

/// Builds the sandbox's root and makes it the root of the calling process. `shared_mounts` has the
/// argument of mount_volume() for each volume. Returns the tmpfs of the disk. Throws on failure.
/// REQUIRES: the caller is the first process of new user, mount and PID namespaces.
Descriptor enter_sandbox_root(const SandboxOptions& options, const std::vector<int>& shared_mounts);

/// Returns the result of lstat(2), or zeros on failure.
struct stat link_status(const std::string& path);

}  // namespace ordeal::sim::process
