#pragma once
// Lets a command look into the processes and the disk of a node while the simulation stands still.
// Only hold_process() and copy_disk(), which numbers inodes, affect the rest of the run.

#include <sys/types.h>

#include <functional>
#include <string>
#include <vector>

#include "sim/process/host.hpp"

namespace ordeal::sim::process {

struct ListedProcess {
  pid_t id;             ///< Inside the sandbox, as is `thread`.
  pid_t thread;         ///< The thread that a debugger shows first.
  std::string program;  ///< The path of its executable in the sandbox.
  bool is_under_test;   ///< See Command::is_pausable. False for helpers, such as probes.
  bool has_children;
  bool is_serving = false;  ///< It has a bound port, and waits for a descriptor.
};

/// Returns the processes of the host, oldest first.
std::vector<ListedProcess> list_processes(Host& host);

/// A process that is about to end, because it exits or because `signal` makes it crash.
struct ProcessEnd {
  Node& node;
  ListedProcess process;
  int signal;  ///< 0 for an exit.
};

/// Returns the observer of such ends, which is empty at first. Like call_log(), it belongs to this
/// process and not to a scenario. It may call write_core_file().
inline std::function<void(const ProcessEnd&)>& process_end_observer() {
  static std::function<void(const ProcessEnd&)> observer;
  return observer;
}

/// Keeps the process from ending: it stays as if stopped by a signal, but its parent is not
/// notified. REQUIRES: called by the observer, with its argument.
void hold_process(const ProcessEnd& end);

/// Returns true if a thread of the job is blocked on the job's standard input.
bool awaits_input(Host& host, JobId job);

/// Returns a folder that shows this machine the node's whole file system, while the host exists.
std::string root_folder(Host& host);

/// Copies the node's disk into the existing `folder`, as programs see it, with unsynced changes.
/// If all files are in /data, `folder` stands for that, and otherwise for the root. Unchanged files
/// of an image or a project are left out. Holes and times of modification are kept, and symbolic
/// links become relative. Returns the sorted paths of the other files that are left out: special
/// files, links that would leave `folder`, and the scratch space. Throws std::system_error on
/// failure.
std::vector<std::string> copy_disk(Host& host, const std::string& folder);

/// Writes the memory and the registers of `process` as an ELF core file; see core(5). The file is
/// sparse, and leaves out code that is mapped from files. Throws std::system_error on failure.
void write_core_file(Host& host, const ListedProcess& process, const std::string& path);

}  // namespace ordeal::sim::process
