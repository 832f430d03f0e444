#pragma once
// Mounts the disk of a sandbox. One tmpfs holds a folder for each writable volume and for the
// image. That folder is either mounted itself, or is the upper layer of an overlay whose lower
// layer is a folder of the host. Source: the Linux kernel's filesystems/overlayfs.rst.

#include <string>

#include "sim/process/file_layout.hpp"

namespace ordeal::sim::process {

/// The paths under which the first process of a sandbox reaches its sources while it mounts them.
struct MountSources {
  std::string host;  ///< The root of the host.
  std::string disk;  ///< The tmpfs.
};

/// Returns the folder of the disk that holds the changes to the volume at `index`, or to the image.
std::string volume_store(std::size_t index);
inline constexpr const char* kImageStore = "/image";

// These functions throw std::runtime_error or std::system_error on failure.

/// Mounts the folder `volume.source` at `volume.path`, with its changes in the folder `store`.
void mount_overlay(const MountSources& sources, const Volume& volume, const std::string& store);
/// Mounts the volume at `index`. `shared_mount` is its result of SharedVolume::take_mount(), if
/// any.
void mount_volume(const MountSources& sources, const FileLayout& files, std::size_t index,
                  int shared_mount);

void mount_tmpfs(const std::string& path, const char* options);
/// Mounts a folder with its submounts, or a file, and creates the mount point first.
void bind_mount(const std::string& source, const std::string& target);
void make_read_only(const std::string& path, bool with_submounts);
/// Makes the user and the group of the host, in a new user namespace, appear as `inside`.
void map_user(uid_t inside, uid_t user, gid_t group);

}  // namespace ordeal::sim::process
