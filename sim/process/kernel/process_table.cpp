#include "sim/process/kernel/process_table.hpp"

#include <algorithm>

namespace ordeal::sim::process {

Thread* ProcessTable::find_thread(pid_t id) {
  const auto found = std::ranges::find(threads_, id, &Thread::id);
  return found == threads_.end() ? nullptr : &*found;
}

Process* ProcessTable::find_process(pid_t id) {
  const auto found = std::ranges::find(processes_, id, &Process::id);
  return found == processes_.end() ? nullptr : &*found;
}

Process* ProcessTable::first_process_of(JobId job) {
  const auto found =
      std::ranges::find(processes_, job, [](const Process& process) { return process.job->id; });
  return found == processes_.end() ? nullptr : &*found;
}

std::vector<std::shared_ptr<Job>> ProcessTable::jobs() const {
  std::vector<std::shared_ptr<Job>> live;
  for (const auto& [id, job] : jobs_) {
    if (!job.expired()) live.push_back(job.lock());
  }
  return live;
}

Process& ProcessTable::add(Process process) {
  require(process.id > 0 && find_process(process.id) == nullptr, "process ids are unique");
  require(process.job != nullptr, "a process belongs to a job");
  std::erase_if(jobs_, [](const auto& entry) { return entry.second.expired(); });
  jobs_[process.job->id] = process.job;
  masked_exits.erase(process.id);
  return processes_.emplace_back(std::move(process));
}

Thread& ProcessTable::add(Thread thread) {
  require(thread.id > 0 && find_thread(thread.id) == nullptr, "thread ids are unique");
  require(find_process(thread.process.id) == &thread.process, "a thread's process is in the table");
  return threads_.emplace_back(std::move(thread));
}

void ProcessTable::remove(const Thread& thread) {
  require(!thread.is_queued && !thread.wait.timer,
          "neither the run queue nor a timer refers to a removed thread");
  const std::size_t count =
      threads_.remove_if([&](const Thread& each) { return &each == &thread; });
  require(count == 1, "a removed thread was in the table");
}

void ProcessTable::remove(const Process& process) {
  const auto is_own = [&](const Thread& thread) { return &thread.process == &process; };
  require(std::ranges::none_of(threads_, is_own), "a process outlives its threads");
  require(process.files.empty(), "files are closed while their process is in the table");
  const std::size_t count =
      processes_.remove_if([&](const Process& each) { return &each == &process; });
  require(count == 1, "a removed process was in the table");
}

}  // namespace ordeal::sim::process
