// Reads Ordeal's native JSON Lines format. The first line is a header:
//   {"format":"sim-history","version":1,"operations":1204}
// Each following line is one event, in order (wrapped here):
//   {"index":7,"time":12004000000,"process":1,"type":"invoke","f":"cas","key":"x",
//    "value":[3,7]}
// An invocation with "final":true is a final read, issued after all faults have healed and the
// system is quiescent. Nemesis actions are not history events and have no index:
//   {"time":12004000000,"process":"nemesis","type":"info","f":"fault","value":"kill 71"}
//   {"time":15004000000,"process":"nemesis","type":"info","f":"heal","value":"start n1"}
// Optional header members are "partial":true (a subhistory, whose indices may have gaps),
// "real_time":false (events of different processes are unordered), and the number of operations,
// which detects truncation at a line boundary. Unknown members are ignored unless they look like a
// misspelling of a known one.

#include <algorithm>
#include <string>
#include <utility>

#include "checkers/formats/function_renaming.hpp"
#include "checkers/formats/jepsen_events.hpp"
#include "checkers/formats/json_line.hpp"
#include "checkers/history/describe.hpp"

namespace ordeal::checkers {
namespace {

// Returns true if the strings differ by one substitution, insertion, deletion or adjacent
// transposition.
bool is_one_edit_away(std::string_view a, std::string_view b) {
  if (a.size() > b.size()) std::swap(a, b);
  if (a.size() < 4 || b.size() - a.size() > 1 || a == b) return false;
  for (; !a.empty() && a[0] == b[0]; b.remove_prefix(1)) a.remove_prefix(1);
  if (a.size() != b.size()) return a == b.substr(1);
  return a.substr(1) == b.substr(1) || (a[0] == b[1] && a[1] == b[0] && a.substr(2) == b.substr(2));
}

class JsonlReader {
 public:
  explicit JsonlReader(ByteSource& bytes)
      : bytes_(bytes), lines_(bytes), size_hint_(bytes.size_hint()) {}

  HistoryFile read() {
    if (lines_.next_line()) read_header();
    HistoryObserver* const observer = bytes_.observer();
    if (observer != nullptr) observer->begin(builder_, file_.semantics);
    std::optional<TextPosition> empty_line;  // empty lines are allowed only at the end
    while (lines_.next_line()) {
      if (lines_.at_end()) empty_line = lines_.position(0);
      if (lines_.at_end()) continue;
      if (empty_line) empty_line->refuse("an empty line between events");
      read_event();
      if (observer != nullptr && !observer->after_event(builder_, EventOrder::final)) {
        promised_.reset();
        break;
      }
    }
    const std::uint64_t found = builder_.operation_count();
    if (promised_.value_or(found) != found) {
      TextPosition{lines_.position(0).line + 1, 1}.refuse(
          "the header promises ", count_text(*promised_, "operation"), ", the file has ",
          std::to_string(found), found < *promised_ ? ": it was cut off" : "");
    }
    file_.history = builder_.finish();
    return std::move(file_);
  }

 private:
  enum class Name : std::uint8_t { index, time, process, type, f, key, value, error, node, final };
  static constexpr std::string_view kNames[] = {"index", "time",  "process", "type", "f",
                                                "key",   "value", "error",   "node", "final"};
  static constexpr std::uint64_t kShortestEventBytes = 48;

  void read_header() {
    constexpr std::size_t kFormat = 0, kVersion = 1, kPartial = 2, kRealTime = 3, kOperations = 4;
    constexpr std::string_view kOfHeader[] = {"format", "version", "partial", "real_time",
                                              "operations"};
    file_.header = lines_.text();
    ValuePool pool;
    JsonLine header(lines_, pool, kOfHeader);
    try {
      header.parse();
    } catch (const ReadError&) {
      lines_.refuse_at(0,
                       R"(the first line must be the header {"format":"sim-history","version":1})");
    }
    if (header[kFormat].text.empty()) lines_.refuse_at(0, "the header has no \"format\"");
    // Report no position: the file is not corrupt, it is just not a history.
    if (header[kFormat].value != pool.string("sim-history"))
      TextPosition{}.refuse("the format is ", header[kFormat].text, ", not \"sim-history\"");
    const JsonLine::Member& version = header[kVersion];
    if (version.text.empty()) lines_.refuse_at(0, "the header has no \"version\"");
    if (number_in<double>(version.text) != 1)
      header.refuse(kVersion, "version ", version.text, " is not supported (only 1 is)");
    for (const auto flag : {kPartial, kRealTime}) {
      if (header[flag].text.empty() || header[flag].text == "true" || header[flag].text == "false")
        continue;
      header.refuse(flag, "\"", kOfHeader[flag], "\" must be true or false");
    }
    is_partial_ = header[kPartial].text == "true";
    if (header[kRealTime].text == "false") builder_.forget_real_time();
    if (header[kOperations].text.empty()) return;
    promised_ = number_in<std::uint64_t>(header[kOperations].text);
    if (!promised_) header.refuse(kOperations, "\"operations\" must be a count");
    // The header's count is untrusted, so cap it by the file size if that is known.
    builder_.reserve(size_hint_ == 0 ? *promised_
                                     : std::min(*promised_, size_hint_ / kShortestEventBytes));
  }

  static std::string_view name_of(Name name) { return kNames[static_cast<std::size_t>(name)]; }
  const JsonLine::Member& member(Name name) const { return event_[static_cast<std::size_t>(name)]; }

  template <class... Texts>
  [[noreturn]] void refuse(Name name, const Texts&... texts) const {
    event_.refuse(static_cast<std::size_t>(name), texts...);
  }
  void refuse_unless_empty(Name name, const std::string& problem) const {
    if (!problem.empty()) refuse(name, problem);
  }
  void refuse_if(const std::optional<HistoryProblem>& problem) const {
    if (problem)
      refuse(static_cast<Name>(std::ranges::find(kNames, problem->member) - kNames),
             problem->message);
  }

  bool has(Name name) const { return !member(name).text.empty(); }
  // Returns the value of a member, or nil if it is absent.
  Value value_of(Name name) const {
    if (!member(name).instead.empty())
      refuse(name, "\"", name_of(name), "\" cannot be ", member(name).instead);
    return member(name).value;
  }
  Value required(Name name) const {
    if (!has(name)) refuse(name, "the event has no \"", name_of(name), "\"");
    return value_of(name);
  }
  std::int64_t integer_of(Name name) const {
    if (!required(name).is_integer()) refuse(name, "\"", name_of(name), "\" must be an integer");
    return member(name).value.as_integer();
  }
  // Returns a string member. It is already in the builder's pool, so interning it again does not
  // invalidate the view.
  std::string_view text_of(Name name) const {
    const auto& [text, value, instead] = member(name);
    if (value.is_string()) return pool_.text_of(value);
    if (value.is_nil() && instead.empty()) return {};
    refuse(name, "\"", name_of(name), "\" must be a string");
  }

  void check_extra(const JsonLine::Extra& extra) const {
    for (std::size_t i = 0; i < std::size(kNames); ++i) {
      if (extra.name == kNames[i])
        lines_.refuse_at(extra.at, "member \"", extra.name, "\" is given twice");
      if (!event_[i].text.empty() || !is_one_edit_away(extra.name, kNames[i])) continue;
      lines_.refuse_at(extra.at, "unknown member \"", extra.name, "\": did you mean \"", kNames[i],
                       "\"?");
    }
  }

  // Validates the event's index, which detects missing, duplicated and reordered lines
  // independently of their contents.
  void skip_to(std::int64_t index) {
    const std::int64_t expected = builder_.next_event();
    const std::string_view reported = member(Name::index).text;
    if (index < 0 || index >= kNever) refuse(Name::index, "index ", reported, " is out of range");
    if (index < expected) {
      refuse(Name::index, "index ", reported, " comes after index ", std::to_string(expected - 1),
             ": the line is duplicated or out of order");
    }
    if (index > expected && !is_partial_) {
      refuse(Name::index, "index jumps to ", reported, ", ", std::to_string(expected),
             " is missing (an excerpt needs \"partial\":true in its header)");
    }
    builder_.skip_to_event(static_cast<EventNumber>(index));
  }

  void parse_line() {
    const std::string_view rest = bytes_.window();  // follows the line in memory
    const std::string_view text(lines_.text().data(), rest.data() + rest.size());
    const PlainEvent* plain = plain_.at(text, bytes_.offset() + rest.size() - text.size());
    plain != nullptr && plain->size == lines_.text().size() ? event_.assign(*plain)
                                                            : event_.parse();
  }

  void read_event() {
    parse_line();
    for (const JsonLine::Extra& extra : event_.extras()) check_extra(extra);
    if (!has(Name::index) && micro_.text(member(Name::process).value) == "nemesis") {
      for (const Name name : {Name::time, Name::f, Name::value}) required(name);
      file_.faults.push_back({builder_.next_event(), integer_of(Name::time),
                              std::string(text_of(Name::value)), text_of(Name::f) == "heal"});
      return;
    }
    const std::int64_t index = integer_of(Name::index);
    const std::int64_t time_ns = integer_of(Name::time);
    skip_to(index);
    for (const Name name : {Name::process, Name::type, Name::f}) required(name);
    const Value process = value_of(Name::process);
    if (process.is_nil() || process.is_list())
      refuse(Name::process, "\"process\" must be an integer or a string");
    if (!value_of(Name::f).is_string()) refuse(Name::f, "\"f\" must be a string");
    const auto type = event_type_of(text_of(Name::type));
    if (!type)
      refuse(Name::type, "type ", member(Name::type).text,
             R"( is none of "invoke", "ok", "fail", "info")");
    const Function function = builder_.function(renamed_function(text_of(Name::f)));
    if (type == EventType::invoke)
      return invoke({time_ns, process, function, value_of(Name::key), value_of(Name::value)});
    complete({time_ns, process, static_cast<Completion>(*type)}, function);
  }

  void invoke(Invocation invocation) {
    if (has(Name::error)) refuse(Name::error, "an invoke has no \"error\"");
    if (invocation.function == Function::read && !invocation.input.is_nil()) {
      refuse(Name::value, "a read is invoked with value null; its result belongs in the ok event");
    }
    if (invocation.function == Function::write && !has(Name::value))
      refuse(Name::value, "a write needs its \"value\"");
    if (invocation.function == Function::cas) {
      const auto pair = micro_.parts(invocation.input);
      if (pair.size() != 2) refuse(Name::value, "a cas needs \"value\":[from,to]");
      invocation.expected = pair[0];
      invocation.input = pair[1];
    }
    invocation.served_by = text_of(Name::node);
    invocation.is_final = member(Name::final).text == "true";
    refuse_if(builder_.invoke(invocation));
  }

  void complete(CompletionEvent conclusion, Function function) {
    const bool is_ok = conclusion.completion == Completion::ok;
    if (const Operation* open = builder_.open_operation(conclusion.process)) {
      refuse_unless_empty(Name::f, function_mismatch(builder_, *open, function));
      if (has(Name::key))
        refuse_unless_empty(Name::key, key_mismatch(builder_, *open, value_of(Name::key)));
      conclusion.output = output_of(*open, is_ok);
    }
    if (is_ok && !member(Name::error).value.is_nil()) refuse(Name::error, "an ok has no \"error\"");
    conclusion.error = text_of(Name::error);
    conclusion.served_by = text_of(Name::node);
    refuse_if(builder_.complete(conclusion));
  }

  // Returns the operation's output. A completion may echo the input, as Jepsen's clients do.
  Value output_of(const Operation& open, bool is_ok) {
    const Value value = value_of(Name::value);
    if (open.function == Function::write || open.function == Function::cas) {
      refuse_unless_empty(Name::value, echo_mismatch(builder_, open, value));
      return Value::nil();
    }
    if (is_ok && open.function == Function::read && !has(Name::value)) {
      refuse(Name::value, "an ok read needs its \"value\" (null when it read nothing)");
    }
    if (is_ok || micro_.are_same_kafka_operations(open.input, value)) return value;
    const bool is_same_transaction =
        open.function == Function::txn && micro_.are_same(open.input, value);
    if (value.is_nil() || is_same_transaction || pool_.is_same(value, open.input))
      return Value::nil();
    refuse(Name::value, "a ", builder_.function_name(open.function),
           " that is not ok returns no value");
  }

  ByteSource& bytes_;
  LineScanner lines_;
  PlainEvents plain_{true};
  std::uint64_t size_hint_;
  HistoryBuilder builder_;
  ValuePool& pool_ = builder_.values();
  MicroOperations micro_{pool_};
  JsonLine event_{lines_, pool_, kNames};
  HistoryFile file_;
  bool is_partial_ = false;
  std::optional<std::uint64_t> promised_;  // operation count from the header
};

}  // namespace

HistoryFile read_jsonl(ByteSource& bytes) { return JsonlReader(bytes).read(); }

}  // namespace ordeal::checkers
