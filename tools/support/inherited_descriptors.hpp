#pragma once
// Keeps our open files away from the programs that we start.

#include <fcntl.h>
#include <unistd.h>

namespace ordeal::tools {

/// Marks every open descriptor above stderr as close-on-exec. Call it before starting a program:
/// file streams and libraries open descriptors without that flag. Safe between fork() and exec().
inline void close_descriptors_on_exec() {
  if (::close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC) == 0) return;
  constexpr int kDescriptorsMax = 4096;  // Linux before 5.11 lacks the flag
  for (int number = STDERR_FILENO + 1; number < kDescriptorsMax; ++number) {
    ::fcntl(number, F_SETFD, FD_CLOEXEC);
  }
}

}  // namespace ordeal::tools
