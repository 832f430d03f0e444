#pragma once
// Formats dates and times of the real clock.

#include <chrono>
#include <ctime>
#include <string>

namespace ordeal::tools {

/// Formats `time` in UTC, as strftime(3) does. By default, the result is a date: "2027-01-18".
inline std::string utc_text(std::chrono::sys_seconds time, const char* format = "%Y-%m-%d") {
  const std::time_t seconds = time.time_since_epoch().count();
  std::tm parts{};
  char text[32];
  return {text, std::strftime(text, sizeof text, format, ::gmtime_r(&seconds, &parts))};
}

}  // namespace ordeal::tools
