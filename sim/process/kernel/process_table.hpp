#pragma once
// Owns the jobs, processes and threads of a host. Ids are unique, each thread belongs to a process
// of the table, and references stay valid until their removal. The table never calls the real
// kernel.

#include "sim/process/kernel/process.hpp"

namespace ordeal::sim::process {

class ProcessTable {
 public:
  /// Both are ordered by age, oldest first. Use the methods below to add and remove elements.
  std::list<Thread>& threads() { return threads_; }
  std::list<Process>& processes() { return processes_; }
  /// These return null if there is no such thread or process.
  Thread* find_thread(pid_t id);
  Process* find_process(pid_t id);
  Process* first_process_of(JobId job);
  /// Returns the jobs that have a process or a pending callback, oldest first.
  std::vector<std::shared_ptr<Job>> jobs() const;

  /// REQUIRES: the id is unused, and the process has a job.
  Process& add(Process process);
  /// REQUIRES: the id is unused, and the thread's process is in the table.
  Thread& add(Thread thread);
  /// REQUIRES: the Scheduler has forgotten the thread.
  void remove(const Thread& thread);
  /// REQUIRES: the process has neither threads nor open files.
  void remove(const Process& process);

  std::map<pid_t, ProcessTimes> ended_processes;
  std::map<pid_t, int> masked_exits;  ///< See Host::mask_exit_code().
  std::set<Executable> executables;   ///< See Host::executables().

 private:
  std::map<JobId, std::weak_ptr<Job>> jobs_;
  std::list<Process> processes_;
  std::list<Thread> threads_;
};

}  // namespace ordeal::sim::process
