#pragma once
// Exports a run in the formats of other tools. Each format has its own source file and an entry in
// the table in formats.cpp.

#include <functional>
#include <ostream>
#include <span>
#include <string_view>

#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// A run to export.
struct ExportedRun {
  const Scenario& scenario;
  const RunResult& result;  ///< Need not contain the events.
  /// Replays the run and passes every event to the callback, so that a run of any length can be
  /// exported with little memory. A capture gets only the packets and the faults.
  std::function<void(const OnEvent&)> replay_events;
};

/// Describes one export format.
struct ExportFormat {
  /// The format's name. If `sim check` can read the format, it uses the same name. The help of
  /// `sim export` describes it; see tools/core/cli/analysis_commands.cpp.
  std::string_view name;
  void (*write)(const ExportedRun& run, std::ostream& output);
  bool needs_clients = false;  ///< Covers only client operations, so the run must have some.
  bool is_capture = false;     ///< Covers only packets, so the run must have some. It is binary.
};

/// Returns all supported formats.
std::span<const ExportFormat> export_formats();

// The writers. Each format is documented at the top of its source file.
void write_perfetto(const ExportedRun& run, std::ostream& output);
void write_shiviz(const ExportedRun& run, std::ostream& output);
void write_otlp(const ExportedRun& run, std::ostream& output);
void write_jepsen(const ExportedRun& run, std::ostream& output);
void write_porcupine(const ExportedRun& run, std::ostream& output);
void write_pcapng(const ExportedRun& run, std::ostream& output);

/// Writes the packets that the events send as pcapng, without names or comments. Returns for each
/// frame the index of its event. REQUIRES: each event carries a packet.
std::vector<std::size_t> write_packets(const std::vector<sim::TraceEvent>& sent,
                                       std::ostream& output);

}  // namespace ordeal::tools
