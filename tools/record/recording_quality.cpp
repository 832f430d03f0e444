#include "tools/record/recording_quality.hpp"

#include <algorithm>
#include <vector>

namespace ordeal::tools {

RecordingQuality worth_of(const checkers::History& history) {
  RecordingQuality worth;
  worth.operations = history.operations().size();
  std::vector<std::int8_t> steps(history.event_end());  // change in concurrency at each event
  for (const checkers::Operation& operation : history.operations()) {
    steps[operation.invoke_event] = 1;
    worth.length_ns = std::max(worth.length_ns, operation.invoked_ns);
    worth.unanswered += operation.is_info();
    if (operation.is_pending()) continue;
    steps[operation.complete_event] = -1;
    worth.length_ns = std::max(worth.length_ns, operation.completed_ns);
  }
  std::int64_t under_way = 0;
  for (const std::int8_t step : steps) {
    under_way += step;
    worth.at_once = std::max(worth.at_once, static_cast<std::uint64_t>(under_way));
  }
  return worth;
}

}  // namespace ordeal::tools
