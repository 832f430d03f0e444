#pragma once
// Defines the results and errors of system calls, and converts the times that they take and return.
// Sources: syscall(2), timespec(3type).

#include <cstdint>
#include <ctime>

#include "sim/core/time.hpp"
#include "sim/process/object_bytes.hpp"
#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

/// The result of a system call: a value, a negative error number, or one of the constants below.
using Result = std::int64_t;
inline constexpr Result kBlock = -10001;   ///< The thread waits, and the handler runs again later.
inline constexpr Result kNative = -10002;  ///< The real kernel executes the call.
inline constexpr Result kAnswered = -10003;  ///< The handler has set the thread's registers.
inline constexpr Result kGone = -10004;      ///< The thread no longer exists.

/// Thrown by a handler, or by a function that it calls, to fail the call with an error number.
struct CallError {
  int number;
};

/// Returns the result of `action`, or the error that it throws as BadAddress or CallError.
template <class Action>
Result result_of(Action action) {
  try {
    return action();
  } catch (const BadAddress&) {
    return -EFAULT;
  } catch (const CallError& error) {
    return -error.number;
  }
}

/// Converts a time, limited to about 126 years. Throws CallError with EINVAL if it is invalid.
Duration duration_of(const timespec& time);
/// Converts a time. A negative one becomes zero.
timespec timespec_of(Duration time);

}  // namespace ordeal::sim::process
