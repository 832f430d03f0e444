#pragma once
// Summarizes what unmodified servers did around a violation: faults, log lines and connections.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {

/// The number of lines that a ServerTimeline returns at most.
inline constexpr std::size_t kTimelineLinesMax = 97;

/// Collects the events from the last fault before a violation's window to the end of that window,
/// or to shortly after its distant_cause_time().
class ServerTimeline {
 public:
  /// REQUIRES: `result` belongs to the analyzed run and outlives this object.
  ServerTimeline(const RunResult& result, const CheckResult& check,
                 const std::vector<std::string>& servers);

  /// Processes the next trace event.
  void add(const sim::TraceEvent& event);
  /// Returns the timeline, unless it is empty. A node's repetitions of a line within a second
  /// appear once, with a count. Of the data segments, only the last few appear. If there are too
  /// many lines, lost SYNs and resets are omitted first, and then the middle.
  ///
  /// A client's Python traceback is reduced to the exception. A long banner is omitted if the
  /// server then becomes ready. The banner is the output of the first start-up before any fault.
  /// After a restart, it ends at the first line that is new apart from its numbers, where recovery
  /// begins.
  std::vector<protocols::Diagnostic> diagnostics() const;

 private:
  struct Entry {
    sim::Time time;
    std::string node;
    std::string text;
    bool is_data = false;
    bool is_handshake = false;
    std::uint64_t count = 1;
    bool is_banner = false;
  };
  struct Banner {
    std::set<std::string> lines;  // of the first start-up, without digits
    bool is_first = true;
    bool is_open = true;  // the server's next line may belong to it
  };

  std::vector<std::string> lines() const;
  void add_server_event(const sim::TraceEvent& event, const ServerEvent& action);
  void add_log(const sim::TraceEvent& event, const std::string& line);
  bool skips_traceback(const std::string& client, const std::string& line);
  void end_banner(const std::string& server, bool is_ready);
  void add_segment(const sim::TraceEvent& event);
  void add_entry(const sim::TraceEvent& event, std::string text, bool is_data = false,
                 bool is_handshake = false);

  const RunResult& result_;
  const bool shows_data_;  // The last requests of a run do not explain a failure under load.
  std::map<std::string, Banner> banners_;  // by server
  std::set<std::string> in_traceback_;     // clients
  Window window_;
  std::vector<Entry> entries_;
  std::ptrdiff_t data_count_ = 0;
};

}  // namespace ordeal::tools
