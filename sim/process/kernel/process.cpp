#include "sim/process/kernel/process.hpp"

#include <fstream>

namespace ordeal::sim::process {

bool Thread::is_running() const {
  return !has_exited && !process.is_stopped && (!is_blocked || is_spinning);
}

std::string name_of_thread(const Thread& thread) {
  const auto written = thread.proc_settings.find(kThreadNameKey);
  if (written != thread.proc_settings.end()) return written->second;
  std::string name;
  std::getline(std::ifstream(thread.tracee.proc_path("comm")), name);
  return name;
}

std::string thread_text(const Thread& thread) {
  return std::to_string(thread.id) + " (" + name_of_thread(thread) + ')';
}

}  // namespace ordeal::sim::process
