#pragma once
// Prints a trace with one event per line, optionally with logical clocks, and answers
// happened-before queries.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/session/run_config.hpp"

namespace ordeal::tools {

/// Filters and output options for `trace_text()`.
struct TraceViewOptions {
  bool is_causal = false;             ///< Show Lamport timestamps and vector clocks.
  std::vector<sim::EventKind> kinds;  ///< Empty selects all kinds.
  std::vector<std::string> nodes;     ///< Empty selects all, even events without a node.
  std::uint64_t first = 1;            ///< Inclusive range of event indices.
  std::uint64_t last = ~std::uint64_t{0};
  sim::Time from{};  ///< Events outside [from, to] are omitted.
  sim::Time to = sim::kEndOfTime;
  bool no_wrap = false;  ///< Never wrap an event, however long.
  /// In JSON, an event is as in events.jsonl, but with its message as an object. `jsonl` has only
  /// the events. For `between`, they are a causal path, or else the two concurrent events.
  Format format = Format::human;
  /// If set, explain the causal relation between these two events.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> between;
  /// If set, list the events that happened before this event.
  std::optional<std::uint64_t> history;
};

/// Returns the answer to the `between` or `history` query if either is set, and otherwise the
/// selected events.
/// REQUIRES: `result` has kept its events, and `requested` names only existing events and nodes.
std::string trace_text(const RunResult& result, const TraceViewOptions& requested);

}  // namespace ordeal::tools
