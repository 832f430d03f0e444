#pragma once
// Defines the configuration that all machines of a run share, and the context of one request.

#include <string>

#include "protocols/patterns/services/graph.hpp"
#include "protocols/patterns/services/messages.hpp"

namespace ordeal::protocols::services {

/// The rules that the broken variants omit; see variants() in spec.cpp.
struct Rules {
  bool retries_ask_breaker = true;
  bool only_first_attempts_earn = true;
  bool deadline_starts_on_arrival = true;
};

struct Model {
  Graph graph;
  Rules rules;
  SpanId last_span = 0;  ///< A counter stands in for random span ids, to keep traces readable.
};

/// The request on whose behalf a machine makes calls.
struct Context {
  SpanId trace = 0;
  SpanId span = 0;  ///< The parent of those calls.
  std::uint32_t request_class = 0;
  std::string key;
  sim::Duration deadline = kForever;  ///< On the machine's monotonic clock.
};

}  // namespace ordeal::protocols::services
