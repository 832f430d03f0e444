#pragma once
// Renders a run as a self-contained HTML page that makes no network requests. The page of a failed
// run starts with the explanation of its minimal counterexample, and the original run follows. Only
// the interactive space-time diagram needs JavaScript. Without it, and in print, a static diagram
// shows the last messages before the failure.

#include <optional>
#include <string>

#include "tools/analysis/html/explanation.hpp"
#include "tools/analysis/html/space_time.hpp"
#include "tools/analysis/shrink/shrink.hpp"
#include "tools/core/run/run_metrics.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// The inputs of the page. The referenced objects are borrowed.
struct RunHtmlInput {
  const Scenario& scenario;
  const protocols::ProtocolSpec& spec;
  const RunResult& result;
  const RunRecord& record;
  const SpaceTime& space_time;         ///< Events collected from the run.
  std::string replay;                  ///< Command that reproduces the run.
  std::string report;                  ///< The terminal report, without colors.
  const ShrinkResult* counterexample;  ///< Minimal counterexample; null if none is known.
  const EventCounts& counts;           ///< Event counts of the run.
  /// The run of `counterexample`. If null, the page explains the original run.
  const FailedRun* minimal_run = nullptr;
  const DiskLosses* losses = nullptr;  ///< Those of the original run, if known.
};

/// Returns the HTML page. Identical runs produce identical bytes, given the same tshark.
std::string run_report_html(const RunHtmlInput& run);

/// Returns the page's first diagram as an SVG file, or nullopt if the run has no failure to
/// explain.
std::optional<std::string> run_report_svg(const RunHtmlInput& run);

/// Returns the focus point of the diagram: the instant at which the violation was complete or the
/// run broke, or at which service degraded. For any other run, returns the start of the run.
FocusPoint focus_point(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
