#include "tools/analysis/html/explanation_html.hpp"

#include "tools/analysis/html/html_page.hpp"
#include "tools/analysis/html/sequence_diagram.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// The style sheet shows either the wide or the narrow diagram, and the links into that one.
std::string steps_html(const Explanation& explanation) {
  std::string out = "<h2>What happened</h2>\n<ol class=\"why\">\n";
  for (std::size_t i = 0; i < explanation.steps.size(); ++i) {
    out += "<li>";
    for (const std::string layout : {"wide", "narrow"}) {
      out += "<a" + attribute("class", layout) +
             attribute("href", '#' + layout + '-' + std::to_string(i + 1)) + '>' +
             escaped(explanation.steps[i]) + "</a>";
    }
    out += "</li>\n";
  }
  return out + "</ol>\n";
}

// Logs differ at their ends, so a long row loses its first cells.
std::string state_cells_html(const std::string& cells, const std::string& css) {
  constexpr std::size_t kBytesMax = 70;
  if (cells.empty()) return "";
  const std::size_t cut =
      cells.size() <= kBytesMax ? std::string::npos : cells.find(' ', cells.size() - kBytesMax);
  const std::string text =
      cut == std::string::npos ? shortened(cells, kBytesMax) : "\xE2\x80\xA6" + cells.substr(cut);
  return " <span" + attribute("class", css) + '>' + escaped(text) + "</span>";
}

std::string snapshots_html(const Explanation& explanation) {
  if (explanation.snapshots.empty()) return "";
  std::string out = "<h2>State at the failure</h2>\n<table>\n";
  bool has_unsettled = false, has_settled = false;
  for (const NodeSnapshot& node : explanation.snapshots) {
    out += "<tr><th>" + escaped(node.name) + "</th><td>";
    if (!node.role.empty()) out += "<em>" + escaped(shortened(node.role, 110)) + "</em>";
    for (const StateLine& line : node.lines) {
      const std::string cells =
          state_cells_html(line.settled, "settled") + state_cells_html(line.unsettled, "open");
      out +=
          "<div><b>" + escaped(line.name) + "</b>" + (cells.empty() ? " empty" : cells) + "</div>";
      has_settled = has_settled || !line.settled.empty();
      has_unsettled = has_unsettled || !line.unsettled.empty();
    }
    out += "</td></tr>\n";
  }
  out += "</table>\n";
  if (!has_settled || !has_unsettled) return out;
  return out + "<p class=\"scope\">Values in a dashed box can still change.</p>\n";
}

// Shortens a line, and the horizontal rules with which test runners fill it.
std::string with_short_rules(const std::string& text) {
  constexpr std::size_t kRuleMin = 20;
  std::string line = shortened(text, 240);
  for (const char stroke : {'=', '_', '-'}) {
    for (std::size_t at = 0; (at = line.find(std::string(kRuleMin, stroke))) != line.npos;)
      line.replace(at + 2, line.find_first_not_of(stroke, at) - at - 2, "\xE2\x80\xA6");
  }
  return line;
}

std::string cycle_html(const Explanation& explanation) {
  return "<h2>Dependency cycle</h2>\n" + cycle_diagram(explanation) +
         "<p class=\"scope\">Each transaction must precede the next, which overwrote its write "
         "(ww), read its write (wr) or overwrote a value that it read (rw).</p>\n";
}

std::string save_diagram_link(const Explanation& explanation, const std::string& file) {
  constexpr std::string_view kHex = "0123456789ABCDEF", kReserved = "%#<>\"&'";
  std::string url = "data:image/svg+xml,";
  for (const char letter : sequence_diagram_file(explanation)) {
    const auto byte = static_cast<unsigned char>(letter);
    if (byte >= ' ' && byte < 0x7f && !kReserved.contains(letter)) {
      url += letter;
    } else {
      url += {'%', kHex[byte >> 4], kHex[byte & 15]};
    }
  }
  return "<a" + attribute("download", file) + attribute("href", url) + ">Save as SVG</a>";
}

}  // namespace

std::string diagnostic_html(const protocols::Diagnostic& diagnostic) {
  constexpr std::ptrdiff_t kLinesMax = 14;
  // A stack or a table is read from its start, and a program's output from its end.
  const bool is_output = diagnostic.kind == SectionKind::test_output ||
                         diagnostic.kind == SectionKind::log ||
                         diagnostic.kind == SectionKind::commands;
  std::vector<std::string> lines = diagnostic.lines;
  if (std::ssize(lines) > kLinesMax + 1) {
    const auto gap = is_output ? lines.erase(lines.begin(), lines.end() - kLinesMax)
                               : lines.erase(lines.begin() + kLinesMax, lines.end());
    lines.insert(gap, '(' + counted(diagnostic.lines.size() - lines.size(), "line") + " omitted)");
  }
  return text_element("h2", "", diagnostic.title) +
         text_element("pre", "", joined(lines, "\n", with_short_rules));
}

std::string explanation_html(const Explanation& explanation, const std::string& file) {
  std::vector<std::string> omitted;
  if (explanation.messages_omitted != 0)
    omitted.push_back(counted(explanation.messages_omitted, "other message"));
  if (explanation.faults_omitted != 0)
    omitted.push_back(counted(explanation.faults_omitted, "fault"));
  return "<div id=\"explanation\">\n<figure>" + sequence_diagram(explanation, 720, "wide") +
         sequence_diagram(explanation, 368, "narrow") +
         "<figcaption>Time runs downward, not to scale." +
         (omitted.empty() ? "" : " Not drawn: " + joined(omitted, " and ") + '.') +
         (explanation.lacks_tshark ? " Decoding packets needs a working tshark. " : " ") +
         save_diagram_link(explanation, file) + "</figcaption></figure>\n<aside>" +
         steps_html(explanation) + joined(explanation.diagnostics, "", diagnostic_html) +
         (explanation.cycle.empty() ? snapshots_html(explanation) : cycle_html(explanation)) +
         "</aside></div>\n";
}

}  // namespace ordeal::tools
