#include "tools/analysis/html/event_labels.hpp"

#include <algorithm>

#include "checkers/history/describe.hpp"
#include "sim/process/thread_events.hpp"
#include "tools/analysis/html/abbreviation.hpp"
#include "tools/core/run/failure_sections.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/support/markup.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {

std::vector<std::string> words_in(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return !is_word_character(c, "_-"); }, ' ');
  std::vector<std::string> words = split_at(text, ' ');
  std::erase(words, "");
  return words;
}

namespace {

bool is_digits(std::string_view text) { return text.find_first_not_of("0123456789") == text.npos; }

// Returns a log line without a leading timestamp. The diagram has the time already.
std::string without_timestamp(const std::string& line) {
  constexpr std::size_t kPrefixMax = 32;
  constexpr std::string_view kMonths = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec";
  std::size_t end = 0;
  for (const std::string& word : split_at(line, ' ')) {
    const bool has_text = std::ranges::count_if(word, is_letter) > 2 && !kMonths.contains(word);
    if (has_text || end > kPrefixMax) break;
    end += word.size() + 1;
    if (std::ranges::count(word, ':') >= 2 && end < line.size()) return line.substr(end);
  }
  return line;
}

std::string packet_text(const sim::Segment& segment, const PacketLabel& label) {
  using enum sim::SegmentKind;
  switch (segment.kind) {
    case syn:
      return "connect to port " + std::to_string(segment.port);
    case syn_ack:
      return "accept the connection";
    case fin:
      return "close the connection";
    case reset:
      return "refuse or reset the connection";
    case ack:
      return "acknowledgment";
    case bytes:
    case datagram:
      break;
  }
  if (!label.protocol.empty()) return label.protocol + ' ' + label.summary;
  if (!is_binary(segment.bytes) && !label.summary.empty()) return label.summary;
  if (!label.summary.empty()) return "binary: " + label.summary;
  return counted(segment.bytes.size(), "byte") + ", port " +
         std::to_string(std::min(segment.port, segment.source_port));
}

}  // namespace

EventLabels::EventLabels(const FailedRun& run, const checkers::Report* report) : run_(run) {
  for (const std::string& word : words_in(run.record.title)) title_words_.insert(word);
  const checkers::History& history = run.result.history;
  std::vector<checkers::OperationId> witness;
  if (report != nullptr) witness = report->witness;
  if (witness.empty() && history.operations().size() <= kOtherOperationsMax) {
    for (checkers::OperationId id = 0; id < history.operations().size(); ++id)
      witness.push_back(id);
  }
  if (report == nullptr && run.scenario.server_traits().has_transport_events) {
    follow_values(run.record.title, 3);
    for (const protocols::Diagnostic& each : reported_sections(run.result)) {
      if (each.kind == SectionKind::test_output) follow_values(joined(each.lines, " "), 4);
    }
  }
  for (const checkers::OperationId id : witness) {
    const checkers::Operation& operation = history.operation(id);
    for (const std::string& word : words_in(checkers::operation_text(history, operation))) {
      witness_words_.insert(word);
    }
    follow_values(history.value_text(operation.input), 3);
  }
}

void EventLabels::follow_values(const std::string& text, std::size_t length_min) {
  for (const std::string& word : words_in(text)) {
    const bool is_node = std::ranges::contains(run_.result.node_names, word);
    if (word.size() >= length_min && word.find_first_of("0123456789") != word.npos && !is_node)
      witness_values_.insert(word);
  }
}

std::string EventLabels::full_text(const sim::TraceEvent& event) const {
  if (!event.payload) return event.label;
  if (event.payload.holds<StateReport>()) return event.payload.get<StateReport>().changes;
  if (event.payload.holds<ServerEvent>()) return event.payload.get<ServerEvent>().text;
  if (event.payload.holds<Log>()) return "log: " + without_timestamp(event.payload.get<Log>().line);
  if (event.payload.holds<sim::process::ThreadPause>()) {
    const auto& pause = event.payload.get<sim::process::ThreadPause>();
    return "thread " + pause.thread + " is paused for " + latency_text(pause.length.count()) +
           (pause.function.empty() ? "" : " in " + pause.function);
  }
  if (const sim::Segment* segment = segment_of(event))
    return packet_text(*segment, run_.space_time.packets().of(*segment));
  return event.payload.text({&run_.result.node_names});
}

bool EventLabels::is_opaque(const sim::TraceEvent& event) const {
  const sim::Segment* segment = segment_of(event);
  return segment != nullptr && run_.space_time.packets().of(*segment).summary.empty();
}

std::string EventLabels::witness_value_in(const sim::TraceEvent& event) const {
  if (witness_values_.empty() || is_opaque(event)) return "";
  std::string longest;
  for (const std::string& word : words_in(full_text(event))) {
    if (word.size() > longest.size() && witness_values_.contains(word)) longest = word;
  }
  return longest;
}

// Returns the paths of the fields that have one value in a sample of the events of this type.
const std::set<std::string>& EventLabels::constant_fields(const sim::TraceEvent& event) const {
  constexpr std::size_t kSampleMax = 64;
  const std::string_view type = event.payload.type().name;
  const auto [constant, is_new] = constant_fields_.try_emplace(type);
  if (!is_new) return constant->second;
  std::map<std::uint64_t, const sim::TraceEvent*> sample;
  for (const auto& [index, other] : run_.space_time.events()) {
    if (!other.payload || other.payload.type().name != type) continue;
    sample.emplace(other.payload.content_hash(), &other);
    if (sample.size() > kSampleMax) sample.erase(sample.begin());
  }
  std::map<std::string, std::multiset<std::string>> values;
  for (const auto& [hash, other] : sample) {
    for (const TextField& field : text_fields(full_text(*other)))
      values[field.path].insert(field.value);
  }
  for (const auto& [path, all] : values) {
    if (all.size() >= sample.size() && *all.begin() == *all.rbegin()) constant->second.insert(path);
  }
  return constant->second;
}

std::string EventLabels::of(const sim::TraceEvent& event, std::size_t columns) const {
  std::string text = full_text(event);
  if (!event.payload || display_width(text) <= columns) return shortened(text, columns);
  const auto importance = [&](const TextField& field) {
    const auto mentions = [](const std::string& part, const std::set<std::string>& words) {
      return std::ranges::any_of(words_in(part),
                                 [&](const auto& word) { return words.contains(word); });
    };
    const auto is_name_of = [&](sim::NodeId node) {
      return node != sim::kNoNode && field.value == run_.result.node_names[node.value];
    };
    static const std::set<std::string> kEmpty = {"0",     "0s", "nil",  "null",
                                                 "false", "[]", "\"\"", "none"};
    static const std::set<std::string> kContents = {"value", "msg", "message", "error"};
    if (is_name_of(event.node) || is_name_of(event.peer)) return 0;  // The arrow shows it.
    if (mentions(field.value, witness_values_)) return 9;
    const bool is_deep = std::ranges::count(field.path, ':') > 4;  // Its path would fill the label.
    // A small number is in the title or the witness by chance.
    const std::vector<std::string> names = words_in(field.path);
    const std::string name = names.empty() ? "" : names.back();
    const bool is_number = is_digits(field.value);
    const bool is_named =
        title_words_.contains(name) || (!is_number && (mentions(field.value, title_words_) ||
                                                       mentions(field.value, witness_words_)));
    const int merits = !constant_fields(event).contains(field.path) +
                       !kEmpty.contains(field.value) + is_named + kContents.contains(name);
    return 2 * merits - (is_deep ? 4 : 0) - (is_number && field.value.size() > 9 ? 1 : 0);
  };
  const std::string label = abbreviated(text, columns, importance);
  const std::string value = witness_value_in(event);
  if (label.contains(value)) return label;
  // Text without fields is cut in the middle, so that the value remains.
  const std::size_t at = text.find(value);
  const std::size_t start = std::min(at, text.find(' ', at - std::min(at, columns / 4)));
  return shortened(shortened(text, columns / 2) + text.substr(start), columns);
}

}  // namespace ordeal::tools
