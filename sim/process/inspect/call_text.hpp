#pragma once
// Formats system calls in the manner of strace(1). The text follows from CallSpec::parameters, so a
// new handler needs no code here. It holds nothing of the host, and producing it does not affect
// the thread.

#include <array>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {

/// Returns the call at which the thread last stopped.
inline CallRequest pending_call(const Thread& thread) {
  return {thread.tracee.call_number(), thread.tracee.arguments()};
}

/// Returns true if the call stores bytes in its buffer and returns their number, as read(2) does.
bool fills_buffer(std::uint64_t number);

/// Returns e.g. `openat(AT_FDCWD, "log", O_WRONLY|O_CREAT, 0644)`. The buffer that a call fills is
/// shown only if there is a `result`. REQUIRES: the thread is stopped.
std::string call_text(const Thread& thread, const CallRequest& request,
                      std::optional<Result> result = {});
/// Like call_text(), but without addresses and times, so that similar calls have the same text.
std::string call_pattern(const Thread& thread, const CallRequest& request);

/// Returns e.g. "3" or "-1 ENOENT (No such file or directory)".
std::string result_text(Result result);

}  // namespace ordeal::sim::process
