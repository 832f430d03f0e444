#pragma once
// Renders a checked history as a self-contained HTML page. The page makes no network requests and
// shows all of its information without JavaScript.

#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/html/selection.hpp"

namespace ordeal::tools {

/// The input of a history diagram.
struct HistoryDiagramInput {
  std::string file;    ///< Path of the history, as the user typed it.
  std::string format;  ///< Format in which the file was parsed.
  /// One per checker, all for the same history. Must not be empty.
  std::vector<CheckedHistory> verdicts;
};

/// The number of operations drawn, and the total number in the history.
struct DiagramSize {
  std::uint64_t drawn = 0;  ///< Operations drawn for the first verdict.
  std::uint64_t all = 0;
};

/// Returns one HTML section per verdict and sets `size`.
std::string history_report_sections(const HistoryDiagramInput& diagram, DiagramSize& size);

/// Returns a complete HTML document around `main`. `style` and `script` are appended to the common
/// style sheet and script.
/// REQUIRES: `style` and `script` do not contain the closing tag of their element.
std::string html_document(const std::string& title, const std::string& main, std::string_view style,
                          std::string_view script);

/// Returns the complete page and sets `size`. The output is deterministic. At most a few hundred
/// operations are drawn, however long the history is.
std::string history_report_html(const HistoryDiagramInput& diagram, DiagramSize& size);

}  // namespace ordeal::tools
