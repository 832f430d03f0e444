#pragma once
// Renders a checked history as a self-contained HTML page. The page makes no network requests and
// shows all of its information without JavaScript.

#include <string>
#include <vector>

#include "tools/analysis/html/selection.hpp"

namespace ordeal::tools {

/// The input of a history diagram.
struct HistoryDiagramInput {
  std::string file;    ///< Path of the history, as the user typed it.
  std::string format;  ///< Format in which the file was parsed.
  /// One per checker, all for the same history.
  std::vector<CheckedHistory> verdicts;
};

/// Returns one HTML section per verdict.
std::string history_report_sections(const HistoryDiagramInput& diagram);

/// Returns the complete page. The output is deterministic. At most a few hundred
/// operations are drawn, however long the history is.
std::string history_report_html(const HistoryDiagramInput& diagram);

}  // namespace ordeal::tools
