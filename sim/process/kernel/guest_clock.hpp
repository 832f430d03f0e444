#pragma once
// Defines the clocks that programs read. Their page is shared with all processes of the host, which
// advance it through the vDSO. The monotonic clock never goes back.

#include <string_view>

#include "sim/node.hpp"
#include "sim/process/platform/vdso.hpp"

namespace ordeal::sim::process {

class GuestClock {
 public:
  /// The monotonic clock at the start of a run, and the time of day then: 2026-01-01 00:00:00 UTC.
  static constexpr Duration kUptime = std::chrono::seconds(1000);
  static constexpr Duration kEpoch = std::chrono::seconds(1'767'225'600);

  /// Returns true if the executable with this name sees a later time of day; see build_times.hpp.
  static bool is_ahead_for(std::string_view name) { return name == "make" || name == "gmake"; }

  /// Both arguments must outlive this object.
  GuestClock(Node& node, SharedClock& page) : node_(node), page_(page) {}

  Duration monotonic() const { return Duration(page_.monotonic_ns); }
  Duration wall() const { return monotonic() + Duration(page_.wall_offset_ns); }
  /// Returns monotonic() on the scale of the node's clock, which begins at zero.
  Duration elapsed() const { return monotonic() - kUptime; }
  /// Returns the time until the node's clock reaches `time`, a value of monotonic().
  Duration until(Duration time) const { return time - kUptime - node_.clock().monotonic(); }

  /// Brings the clock up to date with the node's, which is needed outside of the run loop's fiber.
  /// Returns the step that the wall clock has made.
  Duration update();
  /// Accounts for the time that a thread has run. REQUIRES: `span` is not negative.
  void advance(Duration span);
  /// See SharedClock::reads_left.
  void allow_reads(std::int64_t count) { page_.reads_left = count; }

 private:
  Node& node_;
  SharedClock& page_;
};

}  // namespace ordeal::sim::process
