#pragma once
// Writes and compares events.jsonl, the trace of a run: a header line followed by one event per
// line (tools/core/store/event_line.hpp). Identical runs produce identical bytes. Both
// operations stream during the run and hold only the current line in memory.

#include <cstdint>
#include <istream>
#include <optional>
#include <ostream>
#include <string>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Writes the events of a run as they occur.
class EventsWriter {
 public:
  /// Writes the header line.
  /// REQUIRES: `output` is seekable (not a pipe), because finish() rewrites the header.
  EventsWriter(std::ostream& output, const std::string& scenario, std::uint64_t seed);

  void add(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names);
  /// Writes the run's final digest into the header. Call after the last event.
  void finish(std::uint64_t digest);

 private:
  std::ostream& output_;
  std::ostream::pos_type digest_at_;
  std::string line_;
};

/// The first event at which a run differs from the stored trace.
struct EventDifference {
  std::uint64_t index = 0;
  std::string stored;  ///< as text; empty if the stored trace had ended
  std::string now;     ///< as text; empty if the current run had ended
};

/// Compares a run, event by event, with a trace written by EventsWriter.
class EventsComparison {
 public:
  explicit EventsComparison(std::istream& stored);

  void add(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names);
  /// Returns the first difference, or nullopt if all events matched. Call after the last event.
  std::optional<EventDifference> finish();

 private:
  std::istream& stored_;
  std::string stored_line_;
  std::string line_;
  std::uint64_t seen_ = 0;
  std::optional<EventDifference> difference_;
};

/// Formats a line of events.jsonl for display: "13.000 s  n1 > n3  send RequestVote{...}".
std::string event_text(const std::string& line);

}  // namespace ordeal::tools
