#include "tools/backends/record/recording_quality.hpp"

#include <algorithm>
#include <vector>

namespace ordeal::tools {

RecordingQuality measure_quality(const checkers::History& history) {
  RecordingQuality quality;
  quality.operations = history.operations().size();
  std::vector<std::int8_t> steps(history.event_end());  // change in concurrency at each event
  for (const checkers::Operation& operation : history.operations()) {
    steps[operation.invoke_event] = 1;
    quality.length_ns = std::max(quality.length_ns, operation.invoked_ns);
    quality.indeterminate += operation.is_info();
    if (operation.is_pending()) continue;
    steps[operation.complete_event] = -1;
    quality.length_ns = std::max(quality.length_ns, operation.completed_ns);
  }
  std::int64_t in_flight = 0;
  for (const std::int8_t step : steps) {
    in_flight += step;
    quality.max_concurrency =
        std::max(quality.max_concurrency, static_cast<std::uint64_t>(in_flight));
  }
  return quality;
}

}  // namespace ordeal::tools
