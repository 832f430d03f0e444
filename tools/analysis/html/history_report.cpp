#include "tools/analysis/html/history_report.hpp"

#include <algorithm>

#include "tools/analysis/html/check_report.hpp"
#include "tools/analysis/html/diagram_layout.hpp"
#include "tools/analysis/html/html_page.hpp"
#include "tools/analysis/html/svg_renderer.hpp"
#include "tools/core/report/exhaustion_text.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using checkers::Verdict;
using Part = DrawnOperation::Part;

// Renders one verdict: the heading, the diagram, the reasons, and a table of the operations.
class Section {
 public:
  Section(const HistoryDiagramInput& diagram, std::size_t index)
      : diagram_(diagram),
        evaluated_(diagram.verdicts[index]),
        history_(evaluated_.history),
        report_(evaluated_.report),
        number_(index + 1),
        selection_(select_operations(evaluated_)),
        references_(find_references(evaluated_)),
        order_(drawn_order(evaluated_, selection_)) {}

  std::string run() {
    std::string out = verdict_heading(report_.verdict, title(), diagram_.file) +
                      text_element("p", "lead", lead_text()) + facts_paragraph(facts());
    if (selection_.operations.empty()) {
      out += text_element("p", "", "The history has no operations: there is nothing to draw.");
    } else {
      out += render_svg(evaluated_, lay_out(evaluated_, selection_, references_, order_), number_,
                        title() + ", " + diagram_.file, description());
      out += legend() + text_element("p", "scope", scope());
    }
    out += why() + tables() + printed();
    return out + "</section>\n";
  }

 private:
  std::size_t drawn() const { return selection_.operations.size(); }

  bool has(Part part) const { return count(part) != 0; }
  std::size_t count(Part part) const {
    return static_cast<std::size_t>(
        std::ranges::count(selection_.operations, part, &DrawnOperation::part));
  }

  std::string title() const {
    const std::string checker = report_.checker.empty() ? "no checker" : report_.checker;
    return checker + ": " + std::string(checkers::verdict_name(report_.verdict));
  }

  // Summarizes the verdict in a sentence, naming the impossible operation if there is one.
  std::string lead_text() const {
    if (!report_.refusal.empty()) return report_.refusal;
    if (report_.verdict == Verdict::invalid) {
      std::string text = report_.code + ' ' + report_.title;
      if (report_.culprit && references_.names.empty()) {
        text += ". Impossible: " +
                accessible_description(history_, history_.operation(*report_.culprit));
      }
      return text + '.';
    }
    if (report_.exhausted) {
      return "Not decided: " + exhaustion_text(*report_.exhausted) + '.';
    }
    if (report_.verdict == Verdict::unknown) {
      return report_.warnings.empty() ? "" : "Not decided: " + report_.warnings.front().text + '.';
    }
    return {};
  }

  std::vector<std::string> facts() const {
    std::vector<std::string> facts;
    if (!report_.model.empty()) facts.push_back("model " + report_.model);
    facts.push_back(counted(history_.operations().size(), "operation"));
    if (report_.keys.size() > 1) facts.push_back(counted(report_.keys.size(), "key"));
    facts.push_back("read as " + diagram_.format);
    if (!history_.has_real_time()) facts.emplace_back("no real-time order");
    for (const auto& [name, value] : report_.switches) facts.push_back(name + ' ' + value);
    for (const checkers::RecordedFault& fault : evaluated_.faults) {
      facts.push_back((fault.heals ? "healed at " : "fault at ") + simulated_text(fault.time_ns) +
                      ": " + fault.text);
    }
    return facts;
  }

  // Describes the diagram for screen readers.
  std::string description() const {
    std::string text =
        "A lane for each process, a bar for each operation from its invocation to "
        "its completion. " +
        scope();
    for (const std::string& reason : report_.reasons) text += ' ' + reason;
    return text;
  }

  std::string scope() const {
    const std::uint64_t all = history_.operations().size();
    std::string text =
        drawn() == all ? "All " + counted(all, "operation") + (all == 1 ? " is" : " are") + " drawn"
                       : grouped(drawn()) + " of " + counted(all, "operation") +
                             (drawn() == 1 ? " is" : " are") + " drawn";
    if (all == 1) text = "The only operation is drawn";
    if (has(Part::witness)) {
      text += ": " + grouped(count(Part::witness)) + " that " +
              (count(Part::witness) == 1 ? "is" : "are together") + " impossible";
      if (has(Part::neighbour)) {
        text += ", and " + grouped(count(Part::neighbour)) + " that " +
                (count(Part::neighbour) == 1 ? "was" : "were") + " concurrent";
      }
    } else if (selection_.key) {
      text += ", all of key \"" + history_.key_text(*selection_.key) + '"';
    }
    text += '.';
    if (drawn() < all) text += " Not drawn: " + omitted() + '.';
    return text + order_text() + time_text();
  }

  std::string omitted() const {
    std::vector<std::string> parts;
    const auto add = [&](std::uint64_t number, const std::string& noun) {
      if (number > 0) parts.push_back(grouped(number) + noun);
    };
    add(selection_.other_keys, " of other keys");
    add(selection_.before, " that began before");
    add(selection_.between, " in between");
    add(selection_.after, " that began after");
    std::string text = joined(parts, ", ");
    if (selection_.of_witness > 0) {
      text += "; among them " + grouped(selection_.of_witness) +
              " more that are impossible "
              "together with those drawn";
    }
    return text;
  }

  std::string order_text() const {
    if (report_.verdict != Verdict::valid) return {};
    if (order_.positions.empty()) {
      return report_.keys.empty() || selection_.operations.empty()
                 ? ""
                 : " No order of the operations is shown: this verdict did not need one.";
    }
    std::string text = order_.is_commit_order
                           ? " The numbers are an order in which they could have committed"
                           : " The numbers are an order in which they could have taken effect";
    if (order_.order_count > 1) text += ", one for each key";
    if (!order_.respects_real_time) text += "; it need not follow real time";
    return text + '.';
  }

  std::string time_text() const {
    if (!history_.has_real_time()) {
      return " The history has no timestamps: only the order within a lane is meaningful.";
    }
    return " Left to right is the order of events, not to scale.";
  }

  std::string legend() const {
    std::string out = "<p class=\"legend\">";
    const auto add = [&](bool is_there, const char* css, const char* text) {
      if (!is_there) return;
      out += "<span class=\"key " + std::string(css) + "\"><i></i>" + text + "</span> ";
    };
    bool reads = false, updates = false, failed = false, open = false;
    for (const DrawnOperation& drawn : selection_.operations) {
      const checkers::Operation& operation = history_.operation(drawn.id);
      const bool is_read = operation.function == checkers::Function::read;
      if (drawn.part != Part::neighbour && !is_transaction(operation)) {
        reads = reads || is_read;
        updates = updates || !is_read;
      }
      failed = failed || operation.is_fail();
      open = open || operation.is_info();
    }
    const bool undecided = has(Part::undecided);
    add(report_.culprit.has_value() && references_.names.empty(), "culprit", "impossible");
    add(reads, undecided ? "undecided" : "look", "read");
    add(updates, undecided ? "undecided update" : "update", "other operation");
    add(has(Part::neighbour), "neighbour", "concurrent");
    add(failed, "failed", "failed");
    add(open, "open", "end unknown");
    add(!order_.positions.empty(), "place", "position in the order");
    add(!references_.mentions.empty() || !references_.precedences.empty(), "number",
        "reason, numbered below");
    return out.ends_with("</span> ") ? out + "</p>\n" : "";
  }

  std::string why() const {
    if (report_.reasons.empty()) return {};
    std::string out = "<h2>Why it is impossible</h2>\n<ol class=\"why\">\n";
    for (std::size_t i = 0; i < report_.reasons.size(); ++i) {
      out += "<li" +
             attribute("id", "why" + std::to_string(number_) + '-' + std::to_string(i + 1)) + '>' +
             escaped(report_.reasons[i]) + edge_text(i + 1) + "</li>\n";
    }
    return out + "</ol>\n";
  }

  // Returns the label, such as "rw x", shown beside the reason for a dependency edge.
  std::string edge_text(std::size_t reason) const {
    for (const Precedence& order : references_.precedences) {
      if (order.reason != reason || !order.is_in_cycle) continue;
      const std::string kind = kind_text(order);
      if (!kind.empty()) return " <span class=\"edge\">" + escaped(kind) + "</span>";
    }
    return {};
  }

  std::string tables() const {
    if (selection_.operations.empty()) return {};
    std::string out;
    if (has(Part::witness)) {
      out += text_element("h2", "", "Witness");
      out += table([](Part part) { return part == Part::witness; });
      if (!report_.witness_is_minimal) {
        out +=
            text_element("p", "scope",
                         "The witness may not be minimal: the budget ran out during minimization.");
      }
    }
    if (count(Part::witness) == drawn()) return out;
    out += "<details><summary>" +
           escaped(has(Part::witness) ? "Other operations drawn" : "The operations drawn") +
           "</summary>\n";
    return out + table([](Part part) { return part != Part::witness; }) + "</details>\n";
  }

  std::string table(bool (*is_wanted)(Part)) const {
    std::vector<std::pair<checkers::OperationId, OperationCells>> rows;
    bool has_servers = false;
    for (const DrawnOperation& drawn : selection_.operations) {
      if (!is_wanted(drawn.part)) continue;
      const checkers::Operation& operation = history_.operation(drawn.id);
      rows.emplace_back(drawn.id, operation_cells(Style{}, history_, operation));
      OperationCells& cells = rows.back().second;
      if (is_transaction(operation)) cells[3] = micro_operations_text(Style{}, history_, operation);
      has_servers = has_servers || !cells.back().empty();
    }
    const std::size_t columns = has_servers ? 6 : 5;
    const bool has_places = !order_.positions.empty();
    std::string out = "<div class=\"table\"><table>\n<thead><tr>";
    const OperationCells headings = operation_headings();
    if (!references_.names.empty()) out += "<th></th>";
    for (std::size_t i = 0; i < columns; ++i) out += "<th>" + headings[i] + "</th>";
    if (has_places) out += "<th>place</th>";
    out += "</tr></thead>\n<tbody>\n";
    for (const auto& [id, cells] : rows) {
      const bool is_culprit = report_.culprit == id && references_.names.empty();
      out += "<tr" + attribute("id", "op" + std::to_string(number_) + '-' + std::to_string(id)) +
             (is_culprit ? attribute("class", "culprit") : "") + '>';
      if (!references_.names.empty()) out += "<td>" + name_of(id) + "</td>";
      for (std::size_t i = 0; i < columns; ++i) out += "<td>" + escaped(cells[i]) + "</td>";
      if (has_places) out += "<td>" + escaped(place_of(id)) + "</td>";
      out += "</tr>\n";
    }
    return out + "</tbody></table></div>\n";
  }

  std::string name_of(checkers::OperationId id) const {
    const auto name = references_.names.find(id);
    return name == references_.names.end() ? "" : name->second;
  }

  std::string place_of(checkers::OperationId id) const {
    std::string text;
    for (const OrderPosition& place : order_.positions) {
      if (place.id == id) text += (text.empty() ? "" : ", ") + place.label;
    }
    return text;
  }

  // Returns the full text report of `sim check` in a collapsible element.
  std::string printed() const {
    const Style plain;
    return "<details><summary>Text report</summary>\n<pre>" +
           escaped(check_report(plain, diagram_.file, diagram_.format, history_, report_,
                                evaluated_.certification)) +
           "</pre></details>\n";
  }

  const HistoryDiagramInput& diagram_;
  const CheckedHistory& evaluated_;
  const checkers::History& history_;
  const checkers::Report& report_;
  std::size_t number_;
  Selection selection_;
  ReasonReferences references_;
  DrawnOrder order_;
};

}  // namespace

std::string history_report_sections(const HistoryDiagramInput& diagram) {
  std::string sections;
  for (std::size_t i = 0; i < diagram.verdicts.size(); ++i) sections += Section(diagram, i).run();
  return sections;
}

std::string history_report_html(const HistoryDiagramInput& diagram) {
  return html_document(diagram.file, history_report_sections(diagram));
}

}  // namespace ordeal::tools
