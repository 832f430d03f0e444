#pragma once
// Shows the progress of a single long run on stderr. The `Watchdog` timer updates it once a second.

#include "sim/world.hpp"
#include "tools/core/scenario/scenario.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/support/environment.hpp"

namespace ordeal::tools {

/// Enables `show_progress_line()` for `scenario` during this object's lifetime. If `scenario` is
/// null, no progress is shown.
class ProgressLine {
 public:
  ProgressLine(Environment& env, ProgressMode mode, const Scenario* scenario);
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  ~ProgressLine();

 private:
  Environment& env_;
};

/// Prints the progress line. Intended as a `Watchdog::ProgressCallback` callback; safe to call from
/// a signal handler.
void show_progress_line(const sim::World& world);

}  // namespace ordeal::tools
