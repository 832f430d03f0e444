#pragma once
// Observes the ends of traced processes, for `sim shell` and `sim replay --gdb`.

#include <filesystem>

#include "sim/process/inspection.hpp"

namespace ordeal::tools {

/// The longest time from the crash of a server to the end of a script that has started it.
inline constexpr sim::Duration kEndNoticeDelayMax = std::chrono::milliseconds(10);

/// Observes the ends of the programs under test for the lifetime of the object.
class EndObserver {
 public:
  explicit EndObserver(const std::function<void(const sim::process::ProcessEnd&)>& observe) {
    sim::process::process_end_observer() = [observe](const sim::process::ProcessEnd& end) {
      if (end.process.is_under_test) observe(end);
    };
  }
  EndObserver(const EndObserver&) = delete;
  EndObserver& operator=(const EndObserver&) = delete;
  ~EndObserver() { sim::process::process_end_observer() = nullptr; }
};

/// Returns e.g. "5 (postgres)".
inline std::string process_text(const sim::process::ListedProcess& process) {
  return std::to_string(process.id) + " (" +
         std::filesystem::path(process.program).filename().string() + ')';
}

/// Returns ", as it exits" for 0, and otherwise e.g. ", as it dies of signal SIGSEGV".
inline std::string process_end_text(int signal) {
  return signal == 0 ? ", as it exits"
                     : ", as it dies of " + sim::process::ExitStatus{0, signal}.text();
}

}  // namespace ordeal::tools
