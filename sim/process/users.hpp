#pragma once
// Simulates the users and groups of a node with an image. Without root, a user namespace has only
// one real user, so the simulator keeps the ids of processes and the owners of files itself. The
// kernel sees root, and therefore does not enforce the permissions of files between users.
// Sources: credentials(7), chown(2).

#include <sys/stat.h>

#include <array>
#include <vector>

#include "sim/process/file_layout.hpp"
#include "sim/process/sandbox.hpp"

namespace ordeal::sim::process {

class System;

/// The ids of a process. Linux keeps them for each thread, but C libraries and Go change all.
struct Credentials {
  using Ids = std::array<std::uint32_t, 3>;  ///< The real, the effective and the saved id.

  Owner effective() const { return {users[1], groups[1]}; }
  bool is_privileged() const { return users[1] == 0 || keeps_privileges; }

  Ids users = {kSandboxUser, kSandboxUser, kSandboxUser};
  Ids groups = users;
  std::vector<gid_t> supplementary_groups = {};
  bool keeps_privileges = false;  ///< Root has set PR_SET_KEEPCAPS since its last execve(2).
};

/// Returns the effective ids of a process, or the usual ones of the node if it has ended.
Owner ids_of_process(System& system, pid_t id);

/// Records the owners of the files that volumes have copied from the image.
void adopt_volume_owners(System& system);
/// Returns the owner that programs see for a file with the `real` status.
Owner owner_of(System& system, const struct stat& real);
/// Changes the owner as chown(2) does, where -1 keeps an id. Returns false if that is not
/// permitted. REQUIRES: the node has an image.
bool change_owner(System& system, const Credentials& caller, const struct stat& real, Owner wanted);

/// Returns true for the system calls that need their handler only on a node with an image.
bool needs_simulated_users(long call_number);

}  // namespace ordeal::sim::process
