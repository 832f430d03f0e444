#include "tools/commands/trace/trace_text.hpp"

#include <algorithm>
#include <numeric>

#include "checkers/text/json_text.hpp"
#include "tools/analysis/export/causality.hpp"
#include "tools/core/store/event_line.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::string clock_text(std::span<const std::uint32_t> clock) {
  return '[' + joined(clock, ",", [](std::uint32_t entry) { return std::to_string(entry); }) + ']';
}

class TraceFormatter {
 public:
  TraceFormatter(const RunResult& result, const TraceViewOptions& requested)
      : result_(result),
        requested_(requested),
        causality_(result.trace.events, result.node_names.size(),
                   [&](const sim::TraceEvent& event) { return is_requested_kind(event.kind); }) {}

  std::string text() const {
    if (requested_.format != Format::human) return json_text();
    if (requested_.between)
      return between_text(requested_.between->first, requested_.between->second);
    if (requested_.history) return history_text(*requested_.history);
    const std::vector<std::uint64_t> shown = selected_events();
    return legend() + lines(shown) + "  " + counted(shown.size(), "event") + " of " +
           grouped(result_.trace.events.size()) + '\n';
  }

 private:
  bool is_requested_kind(sim::EventKind kind) const {
    return requested_.kinds.empty() || std::ranges::contains(requested_.kinds, kind);
  }
  bool is_shown(std::uint64_t index) const {
    const sim::TraceEvent& event = result_.trace.events[index - 1];
    if (index < requested_.first || index > requested_.last || !is_requested_kind(event.kind))
      return false;
    if (event.time < requested_.from || event.time > requested_.to) return false;
    if (requested_.nodes.empty()) return true;
    return event.node != sim::kNoNode &&
           std::ranges::contains(requested_.nodes, result_.node_names[event.node.value]);
  }

  std::string legend() const {
    if (!requested_.is_causal) return "";
    return hanging("  ", "L: Lamport time; [" + joined(result_.node_names, ",") +
                             "]: vector clock; both count only the events shown here");
  }

  std::string lines(const std::vector<std::uint64_t>& events) const {
    return joined(events, "", [this](std::uint64_t index) { return line(index); });
  }

  // Returns the indices of the events to print. For `between`, only JSON has these.
  std::vector<std::uint64_t> selected_events() const {
    if (requested_.between) {
      const auto [first, second] =
          std::minmax(requested_.between->first, requested_.between->second);
      const bool is_ordered = causality_.is_counted(first) && causality_.is_counted(second) &&
                              causality_.happened_before(first, second);
      return is_ordered ? causality_.causal_path(first, second) : std::vector{first, second};
    }
    std::vector<std::uint64_t> events;
    if (!requested_.history) {
      events.resize(result_.trace.events.size());
      std::iota(events.begin(), events.end(), 1);
    } else if (causality_.is_counted(*requested_.history)) {
      events = causality_.history(*requested_.history);
    }
    std::erase_if(events, [&](std::uint64_t index) { return !is_shown(index); });
    return events;
  }

  // Returns the causal relation of the first event of `between` to the second.
  const char* relation_between() const {
    const auto [first, second] = *requested_.between;
    if (!causality_.is_counted(first) || !causality_.is_counted(second)) return "none";
    if (first == second) return "same";
    if (causality_.happened_before(first, second)) return "before";
    return causality_.happened_before(second, first) ? "after" : "concurrent";
  }

  void add_json_event(std::string& text, std::uint64_t index) const {
    add_event_line(text, index, result_.trace.events[index - 1], {&result_.node_names, true});
    if (!requested_.is_causal || !causality_.is_counted(index)) return;
    text.insert(text.size() - 1, ",\"lamport\":" + std::to_string(causality_.lamport(index)) +
                                     ",\"clock\":" + clock_text(causality_.clock(index)));
  }

  // A trace can have millions of events, so the document is not built as a tree.
  std::string json_text() const {
    const bool is_document = requested_.format == Format::json;
    std::string events;
    for (const std::uint64_t index : selected_events()) {
      if (!events.empty()) events += is_document ? ",\n" : "\n";
      add_json_event(events, index);
    }
    if (!events.empty()) events += '\n';
    if (!is_document) return events;
    std::string head = R"({"format":"sim-trace","version":1,"nodes":[)";
    for (const std::string& name : result_.node_names) {
      if (!head.ends_with('[')) head += ',';
      checkers::add_json_text(head, name);
    }
    head += "],";
    if (requested_.between) head += std::string("\"relation\":\"") + relation_between() + "\",";
    return head + "\"events\":[\n" + events + "]}\n";
  }

  // Formats an event as "     17  0.012 s  n1 > n2  send Token{}". Clocks, if requested, go between
  // the index and the time.
  std::string line(std::uint64_t index) const {
    std::string text = std::to_string(index);
    text = std::string(7 - std::min<std::size_t>(text.size(), 7), ' ') + text + "  ";
    if (requested_.is_causal) text += padded(clocks(index), clock_columns());
    const std::string event =
        sim::Trace::text(result_.trace.events[index - 1], {&result_.node_names});
    return requested_.no_wrap ? text + event + '\n' : list_item_line(text, event);
  }

  std::string clocks(std::uint64_t index) const {
    if (!causality_.is_counted(index)) return "";
    return "L " + padded(std::to_string(causality_.lamport(index)), 4) + ' ' +
           clock_text(causality_.clock(index)) + "  ";
  }
  std::size_t clock_columns() const { return 11 + 3 * result_.node_names.size(); }

  // Message drops and fault plan events belong to no process.
  static std::string no_clock_text(std::uint64_t index) {
    return hanging("  ", "event " + std::to_string(index) +
                             " belongs to no process, or its kind is hidden: it has no "
                             "happens-before relation");
  }

  std::string between_text(std::uint64_t first, std::uint64_t second) const {
    if (first > second) std::swap(first, second);  // In a trace, causes precede their effects.
    std::string text = line(first) + line(second) + '\n';
    for (const std::uint64_t index : {first, second}) {
      if (!causality_.is_counted(index)) return text + no_clock_text(index);
    }
    const auto number = [](std::uint64_t index) { return std::to_string(index); };
    const std::uint32_t process = result_.trace.events[first - 1].node.value;
    const std::string& name = result_.node_names[process];
    const std::string knows = number(second) + " knows of " +
                              counted(causality_.clock(second)[process], "event") + " of " + name +
                              ", and " + number(first) + " is number " +
                              number(causality_.clock(first)[process]);
    if (!causality_.happened_before(first, second)) {
      return text + hanging("  ", number(first) + " and " + number(second) +
                                      " are concurrent: neither could have influenced the other. " +
                                      knows + '.');
    }
    text += hanging("  ", number(first) + " happened before " + number(second) + ": " + knows +
                              ". One causal path between them:");
    return text + way_text(first, second);
  }

  // Lists the two events and the sends and deliveries on a causal path between them.
  std::string way_text(std::uint64_t first, std::uint64_t second) const {
    std::string text;
    const std::vector<std::uint64_t> causal_path = causality_.causal_path(first, second);
    for (std::size_t i = 0; i < causal_path.size(); ++i) {
      const bool is_sent_on =
          i + 1 < causal_path.size() && result_.trace.events[causal_path[i] - 1].node !=
                                            result_.trace.events[causal_path[i + 1] - 1].node;
      const bool has_arrived = i > 0 && result_.trace.events[causal_path[i] - 1].node !=
                                            result_.trace.events[causal_path[i - 1] - 1].node;
      const bool is_end = i == 0 || i + 1 == causal_path.size();
      if (is_end || is_sent_on || has_arrived) text += line(causal_path[i]);
    }
    return text;
  }

  std::string history_text(std::uint64_t index) const {
    if (!causality_.is_counted(index)) return line(index) + '\n' + no_clock_text(index);
    const std::vector<std::uint64_t> shown = selected_events();
    return lines(shown) +
           hanging("  ", counted(shown.size(), "event") + " happened before " +
                             std::to_string(index) + ':') +
           line(index);
  }

  const RunResult& result_;
  const TraceViewOptions& requested_;
  const Causality causality_;
};

}  // namespace

std::string trace_text(const RunResult& result, const TraceViewOptions& requested) {
  return TraceFormatter(result, requested).text();
}

}  // namespace ordeal::tools
