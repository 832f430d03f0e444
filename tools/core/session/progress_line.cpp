#include "tools/core/session/progress_line.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>

#include "tools/core/crash/output_capture.hpp"
#include "tools/core/session/progress.hpp"
#include "tools/core/support/printable.hpp"

namespace ordeal::tools {
namespace {

// State for the signal handler. No field allocates memory.
struct Line {
  bool on = false;
  bool rewrites = false;
  bool is_json = false;
  bool shown = false;
  int tenths_printed = 0;
  std::int64_t whole_ms = 1;
  std::array<char, 64> name{};
};
Line live;

}  // namespace

ProgressLine::ProgressLine(Environment& env, ProgressMode mode, const Scenario* scenario)
    : env_(env) {
  live = {};
  if (scenario == nullptr || mode == ProgressMode::none) return;
  live.on = true;
  live.is_json = mode == ProgressMode::json;
  live.rewrites = resolved_mode(mode, env) == ProgressMode::bar;
  const sim::Duration whole = scenario->run_time + scenario->recovery_time;
  live.whole_ms = std::max<std::int64_t>(1, whole.count() / 1'000'000);
  const std::size_t size = std::min(scenario->name.size(), live.name.size() - 1);
  std::copy_n(scenario->name.begin(), size, live.name.begin());
}

ProgressLine::~ProgressLine() {
  if (live.shown && live.rewrites) env_.err << erase_line() << std::flush;
  live.on = false;
}

void show_progress_line(const sim::World& world) {
  if (!live.on) return;
  const std::int64_t now_ms = world.now().time_since_epoch().count() / 1'000'000;
  live.whole_ms = std::max(live.whole_ms, now_ms);  // A recovery check extends the run.
  const int tenths = static_cast<int>(now_ms * 10 / live.whole_ms);
  if (!live.rewrites && tenths == live.tenths_printed && live.shown) return;
  live.tenths_printed = tenths;
  live.shown = true;
  std::array<char, 256> text;
  const char* format = live.is_json
                           ? "{\"event\":\"progress\",\"scenario\":\"%s\",\"simulated_ms\":%lld,"
                             "\"of_ms\":%lld,\"events\":%llu}\n"
                       : live.rewrites ? "\r\x1b[K%s  %lld of %lld ms simulated  %llu events"
                                       : "%s  %lld of %lld ms simulated  %llu events\n";
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
  const int size =
      std::snprintf(text.data(), text.size(), format, live.name.data(),
                    static_cast<long long>(now_ms), static_cast<long long>(live.whole_ms),
                    static_cast<unsigned long long>(world.trace().count()));
#pragma GCC diagnostic pop
  if (size <= 0) return;
  [[maybe_unused]] const auto written =
      ::write(OutputCapture::real_stderr(), text.data(),
              std::min<std::size_t>(text.size(), static_cast<std::size_t>(size)));
}

}  // namespace ordeal::tools
