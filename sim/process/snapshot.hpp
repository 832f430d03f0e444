#pragma once
// Saves the programs and the files of all hosts of a world, so that forks of the simulator can
// continue the run from that point, one after another. docs/design/snapshots.md has the design.
//
//   Snapshot snapshot(world);
//   for (...) {
//     snapshot.restore_files();
//     if (fork() == 0) snapshot.restore_processes(), world.run_until(end), _exit(0);
//     wait(nullptr);
//   }

#include <list>

#include "sim/world.hpp"

namespace ordeal::sim::process {

/// After the constructor has returned or thrown, this process must not run the world any further.
/// It may only destroy it, after the snapshot. All methods throw std::runtime_error with the reason
/// if they fail, and the snapshot is then useless.
class Snapshot {
 public:
  /// Replaces each process by a stopped copy. Fails for a state that cannot be saved, such as an
  /// image, a zombie, or more than 1 GiB of files and shared memory on one node.
  /// REQUIRES: called between two events, and not from a fiber.
  explicit Snapshot(World& world);
  Snapshot(const Snapshot&) = delete;
  Snapshot& operator=(const Snapshot&) = delete;
  ~Snapshot();

  /// Undoes the changes of the last branch. Call this in the process that took the snapshot.
  /// REQUIRES: the last branch has destroyed its world, or has not restored the processes.
  void restore_files();
  /// Creates the processes again. Call this once in a fork that was made after restore_files().
  /// That fork must not destroy the snapshot.
  void restore_processes();

 private:
  class SavedHost;
  std::list<SavedHost> hosts_;
};

}  // namespace ordeal::sim::process
