#pragma once
// Simulates the owners of files on a node with an image. Without root, a user namespace has only
// one real user, so the simulator keeps these and the Credentials of processes itself. The
// kernel sees root, and therefore does not enforce the permissions of files between users.
// Sources: credentials(7), chown(2).

#include <sys/stat.h>

#include <array>
#include <vector>

#include "sim/process/fs/file_system.hpp"

namespace ordeal::sim::process {

/// Stands for an id that a call leaves unchanged.
inline constexpr std::uint32_t kKeepId = ~0U;

/// Records the owners of the files that volumes have copied from the image.
void adopt_volume_owners(FileSystem& file_system);
/// Returns the owner that programs see for a file with the `real` status.
Owner owner_of(FileSystem& file_system, const struct stat& real);
/// Changes the owner as chown(2) does, where -1 keeps an id. Returns false if that is not
/// permitted. REQUIRES: the node has an image.
bool change_owner(FileSystem& file_system, const Credentials& caller, const struct stat& real,
                  Owner wanted);

}  // namespace ordeal::sim::process
