#pragma once
// Shows the progress of a single long run on stderr. The `RunWatch` timer updates it once a second.

#include "sim/world.hpp"
#include "tools/app/run_config.hpp"
#include "tools/scenario/scenario.hpp"
#include "tools/support/environment.hpp"

namespace ordeal::tools {

/// Enables `show_live_line()` for `scenario` during this object's lifetime. If `scenario` is null,
/// no progress is shown.
class LiveLine {
 public:
  LiveLine(Environment& env, ProgressMode mode, const Scenario* scenario);
  LiveLine(const LiveLine&) = delete;
  LiveLine& operator=(const LiveLine&) = delete;
  ~LiveLine();

 private:
  Environment& env_;
};

/// Prints the progress line. Intended as a `RunWatch::OnSecond` callback; safe to call from a
/// signal handler.
void show_live_line(const sim::World& world);

}  // namespace ordeal::tools
