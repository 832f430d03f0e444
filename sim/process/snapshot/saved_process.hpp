#pragma once
// Saves and restores one traced process, for a snapshot. A fork of the process keeps its private
// memory, descriptors and signal actions. This class adds what fork(2) does not copy: the ids, the
// other threads, pending signals, record locks, and the contents of shared memory.

#include <csignal>
#include <map>
#include <string>
#include <vector>

#include "sim/process/snapshot/saved_files.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

/// The methods throw std::runtime_error, TraceeLost or BadAddress on failure.
class SavedProcess {
 public:
  /// Forks the process, which cannot run afterwards. Adds its open files to `files`.
  SavedProcess(System& system, Process& process, SavedFiles& files);
  /// Kills and reaps the process, without the System's knowledge. Does not throw.
  void end_original();
  /// Creates the process again under its old ids, and makes the System's objects refer to it.
  void restore();

 private:
  struct SavedThread {
    Thread* thread;
    Tracee::Context context;
    std::vector<siginfo_t> signals;
    std::string name = {};
    stack_t signal_stack = {};
    Address robust_list = 0;
  };
  struct RecordLock {
    int descriptor;
    struct flock range;
  };
  // Memory that fork(2) would omit or clear; see madvise(2).
  struct UncopiedRegion {
    Address begin;
    Address end;
    bool is_wiped;
  };

  static SavedThread save_thread(Thread& thread, Tracee& tracee);
  void save_descriptors(const Call& call, SavedFiles& files);
  void save_locks(const Call& call, int number, const Descriptor& description, SavedFiles& files);
  void save_memory(Tracee& tracee, SavedFiles& files);
  void fork_copy(Tracee& original);
  Tracee create(Tracee& creator, const SavedThread& saved, std::uint64_t flags);
  void restore_memory(Tracee& tracee) const;
  void restore_thread(const SavedThread& saved, Tracee tracee) const;

  System& system_;
  Process& process_;
  std::vector<SavedThread> threads_;  // The first thread of the process is first.
  Tracee copy_{0};
  std::vector<siginfo_t> signals_;
  std::vector<RecordLock> locks_;
  std::vector<UncopiedRegion> uncopied_;
  std::vector<MemoryRegion> segments_;  // System V shared memory segments.
  std::map<Address, std::string> shared_memory_;
};

}  // namespace ordeal::sim::process
