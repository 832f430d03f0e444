#include "sim/process/platform/call_result.hpp"

#include <algorithm>

namespace ordeal::sim::process {

Duration duration_of(const timespec& time) {
  constexpr std::time_t kSecondsMax = 4'000'000'000;
  if (time.tv_sec < 0 || time.tv_nsec < 0 || time.tv_nsec >= 1'000'000'000) throw CallError{EINVAL};
  return std::chrono::seconds(std::min(time.tv_sec, kSecondsMax)) + Duration(time.tv_nsec);
}

timespec timespec_of(Duration time) {
  const std::int64_t ns = std::max<std::int64_t>(time.count(), 0);
  return {ns / 1'000'000'000, ns % 1'000'000'000};
}

}  // namespace ordeal::sim::process
