#pragma once
// Builds a history from unordered, timestamped events, as produced by the tests' compact notations.

#include <algorithm>
#include <cstdint>
#include <stdexcept>
#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::checkers::testing {

inline constexpr std::int64_t kSecond = 1'000'000'000;

/// An invocation or a completion, as selected by `is_invocation`.
struct Event {
  std::int64_t time_ns = 0;
  bool is_invocation = false;
  Invocation invocation;
  CompletionEvent conclusion;
};

/// Returns the history of `events` sorted by time. Simultaneous events keep their order. Throws
/// std::invalid_argument if the events do not form a well-formed history.
inline History history_of_events(HistoryBuilder& builder, std::vector<Event> events) {
  std::stable_sort(events.begin(), events.end(),
                   [](const Event& a, const Event& b) { return a.time_ns < b.time_ns; });
  for (const Event& event : events) {
    const auto problem =
        event.is_invocation ? builder.invoke(event.invocation) : builder.complete(event.conclusion);
    if (problem) throw std::invalid_argument(problem->message);
  }
  return builder.finish();
}

}  // namespace ordeal::checkers::testing
