#pragma once
// Defines virtual time. Each World has one simulation clock, which counts int64 nanoseconds from
// the start of the run. It advances only when the kernel takes the next event; nothing happens
// between events.

#include <chrono>
#include <cstdint>
#include <string>

namespace ordeal::sim {

/// A signed duration in nanoseconds.
using Duration = std::chrono::nanoseconds;

/// The std::chrono clock type of true simulation time. Only the kernel and the harness may read it.
/// Protocol code reads its node's clocks, which may be wrong (see sim/clock/clock.hpp).
struct WorldClock {
  using rep = Duration::rep;
  using period = Duration::period;
  using duration = Duration;
  static constexpr bool is_steady = true;
};

/// A point in simulation time. `Time{}` is the start of the run.
using Time = std::chrono::time_point<WorldClock, Duration>;

/// The maximum time. An event scheduled at kEndOfTime never happens.
inline constexpr Time kEndOfTime = Time::max();

/// Formats `span` for display, e.g. "12.019 s": in seconds with three decimals, truncated towards
/// zero.
std::string seconds_text(Duration span);

/// Formats `span` exactly, in the largest unit up to seconds that gives an integer, e.g. "150ms",
/// "1500us" or "7ns". parse_duration() accepts the result.
std::string duration_text(Duration span);

/// Parses a duration such as "150ms" or "1.5ms". The units are ns, us, ms, s, m and h. Returns
/// false and leaves `out` unchanged if the text is malformed, overflows, or is not a whole number
/// of nanoseconds.
bool parse_duration(const std::string& text, Duration& out);

}  // namespace ordeal::sim
