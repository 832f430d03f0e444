#include "tools/core/report/witness_table.hpp"

#include <algorithm>
#include <array>
#include <tuple>
#include <vector>

#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kRowsMax = 16;  // Longer tables omit rows from the middle.
constexpr std::size_t kIndent = 6;
constexpr std::size_t kMarkColumns = 12;      // Width of the "impossible" marker.
constexpr std::size_t kPartsIndent = 10;      // Indent of a transaction's micro-operations.
constexpr std::size_t kPartColumnsMax = 540;  // Their total width, over all lines.
using Row = OperationCells;
constexpr std::size_t kColumnCount = std::tuple_size_v<Row>;

std::string parts_lines(const Style& style, const checkers::History& history,
                        const checkers::Operation& operation) {
  const std::size_t columns = terminal().columns - kPartsIndent;
  const std::vector<std::string> lines =
      wrapped(micro_operations_text(style, history, operation), columns);
  const std::size_t lines_max = (kPartColumnsMax + columns - 1) / columns;
  std::string out;
  for (std::size_t i = 0; i < std::min(lines.size(), lines_max); ++i) {
    const bool is_cut = i + 1 == lines_max && lines.size() > lines_max;
    // Clip as well, because a list may be one long word that cannot be wrapped.
    out += std::string(kPartsIndent, ' ') + clipped(lines[i], columns - (is_cut ? 4 : 0)) +
           (is_cut ? " ..." : "") + '\n';
  }
  return out;
}

using Widths = std::array<std::size_t, kColumnCount>;

// Returns the width of the widest cell in each column.
Widths widths_of(const std::vector<Row>& rows) {
  Widths widths{};
  for (const Row& row : rows) {
    for (std::size_t i = 0; i < kColumnCount; ++i) {
      widths[i] = std::max(widths[i], columns_of(row[i]));
    }
  }
  return widths;
}

bool fits_terminal(const Widths& widths) {
  std::size_t total = kIndent + kMarkColumns;
  for (const std::size_t width : widths) total += width == 0 ? 0 : width + 2;
  return total <= terminal().columns;
}

std::string line_of(const Row& row, const Widths& widths) {
  std::string line(kIndent, ' ');
  for (std::size_t i = 0; i < kColumnCount; ++i) {
    if (widths[i] != 0) line += padded(row[i], widths[i] + 2);
  }
  return line;
}

// Formats a row as wrapped text, for when the table is too wide for the terminal:
//   c3  4.984 s to 4.990 s  write x = 5703  ok
std::string cells_below_each_other(const Row& row, const std::string& mark) {
  const auto& [client, invoked, returned, operation, result, server] = row;
  std::string text = invoked + " to " + returned + "  " + operation + "  " + result;
  if (!server.empty()) text += "  by " + server;
  if (!mark.empty()) text += "  " + mark;
  return hanging(std::string(kIndent, ' ') + client + "  ", text);
}

std::string without_trailing_blanks(std::string line) {
  line.erase(line.find_last_not_of(' ') + 1);
  return line;
}

std::string table_text(const Style& style, const checkers::History& history,
                       const checkers::Report& report) {
  std::vector<Row> rows;
  for (const checkers::OperationId id : report.witness) {
    rows.push_back(operation_cells(style, history, history.operation(id)));
  }
  const bool has_servers =
      std::any_of(rows.begin(), rows.end(), [](const Row& row) { return !row.back().empty(); });
  rows.insert(rows.begin(), operation_headings());
  if (!has_servers) rows.front().back().clear();
  const Widths widths = widths_of(rows);
  const bool is_table = fits_terminal(widths);
  std::string out;
  if (is_table) {
    out = style.painted(Tint::dim, without_trailing_blanks(line_of(rows[0], widths))) + '\n';
  }
  const std::size_t cut_begin = kRowsMax / 2;
  const std::size_t cut_end = rows.size() > kRowsMax + 1 ? rows.size() - kRowsMax / 2 : cut_begin;
  for (std::size_t i = 1; i < rows.size(); ++i) {
    if (i >= cut_begin && i < cut_end) {
      if (i == cut_begin) out += "      ... " + grouped(cut_end - cut_begin) + " more" + '\n';
      continue;
    }
    const std::string mark = report.culprit != report.witness[i - 1]
                                 ? ""
                                 : style.painted(Tint::bad, style.left_arrow() + " impossible");
    out += is_table ? without_trailing_blanks(line_of(rows[i], widths) + mark) + '\n'
                    : cells_below_each_other(rows[i], mark);
    const checkers::Operation& operation = history.operation(report.witness[i - 1]);
    if (is_transaction(operation)) out += parts_lines(style, history, operation);
  }
  return out;
}

}  // namespace

std::string witness_text(const Style& style, const checkers::History& history,
                         const checkers::Report& report) {
  if (report.witness.empty()) return {};
  std::string out = "  Witness (" + grouped(report.witness.size()) + " of " +
                    counted(history.operations().size(), "operation") + "):\n";
  out += table_text(style, history, report);
  if (!report.witness_is_minimal) {
    out += "      (may not be minimal: the budget ran out during minimization)\n";
  }
  if (report.reasons.empty()) return out;
  out += "\n  Why it is impossible:\n";
  for (std::size_t i = 0; i < report.reasons.size(); ++i) {
    out += hanging("    " + std::to_string(i + 1) + ". ", report.reasons[i]);
  }
  return out;
}

}  // namespace ordeal::tools
