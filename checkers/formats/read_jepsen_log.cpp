// Jepsen's text logs and history.txt: one event a line,
//   INFO  jepsen.util - 3	:invoke	:cas	[1 4]
//   10:00:00,123{GMT}	INFO	[jepsen worker 3] jepsen.util: 3	:invoke	:cas	[1 4]
//   10:00:00,123{GMT}	INFO	[jepsen worker 3] jepsen.util: [ 1350999542 ] 3	:ok	:cas	[1
//   4] 3	:ok	:read	4
// The first event determines the layout. In a log, only that logger's lines are events; other
// lines, such as a checker's report that repeats some events, are skipped. A history.txt contains
// only events. Values are EDN. The order of the lines is the order of the events; times are
// ignored.

#include <string>

#include "checkers/formats/jepsen_events.hpp"
#include "checkers/formats/line_scanner.hpp"

namespace ordeal::checkers {
namespace {

// Returns the position after the name of the logger that prints operations, or npos if the line has
// none. The name depends on the version of Jepsen.
std::size_t end_of_logger(std::string_view line) {
  for (const std::string_view logger : {"jepsen.util", "jepsen.print"}) {
    const std::size_t at = line.find(logger);
    if (at != std::string_view::npos) return at + logger.size();
  }
  return std::string_view::npos;
}

// Returns true if the text begins with a process and a keyword. A number before :nemesis is a time.
bool begins_with_process(TextCursor text) {
  if (!text.take(":nemesis") && text.take_while(is_digit).empty()) return false;
  return text.skip_blanks() && text.peek() == ':' && !text.take(":nemesis");
}

// Skips a time or an index that some versions print before the process: "[ 1350999542 ]", "17",
// "07:53:02.859". Returns false if there is none.
bool skip_stamp(TextCursor& line) {
  if (line.take('[')) {
    line.take_until("]");
    if (!line.take(']')) return false;
  } else if (is_digit(line.peek())) {
    line.take_while([](char c) { return is_digit(c) || contains("-+:.,TZ", {&c, 1}); });
  } else {
    return false;
  }
  return line.skip_blanks();
}

// Moves the cursor to the start of the event ("3\t:invoke") and returns true if the line has one. A
// line that is well formed up to the process but malformed after it causes an error later, rather
// than being skipped.
bool find_logged_event(TextCursor& line) {
  if (const std::size_t end = end_of_logger(line.text()); end != std::string_view::npos) {
    line.move_to(end);
    line.take(" -");
    line.take(':');
  }
  line.take_all(' ');
  while (!begins_with_process(line)) {
    if (skip_stamp(line)) continue;
    TextCursor rest = line;
    return rest.skip_blanks() && rest.peek() == ':';  // an event that lacks its process
  }
  return true;
}

// Parses the process, type and function, and the optional value and error.
JepsenEvent read_logged_event(EdnScanner& scanner, JepsenEvents& events) {
  JepsenEvent event;
  event.process = scanner.field();
  event.position = event.process.position;
  event.read_type(scanner);
  event.function_position = scanner.position();
  event.function =
      events.function_for_name(scanner.keyword("the operation's function, such as :read"));
  if (!scanner.at_end()) event.value = scanner.data_field(events.spellings);
  if (!scanner.at_end()) event.error = scanner.field();
  return event;
}

// Handles a last line without a newline. It must have a value, which is returned if it could be a
// prefix of a longer one.
std::optional<TrailingToken> last_token_of(const JepsenEvent& event, std::string_view line) {
  if (!event.value.present) {
    event.function_position.refuse(
        "expected a value after it: the last line has no newline, the file was cut off");
  }
  const Value value = event.value.value;
  const bool closes = line.ends_with('"') || line.ends_with('}') || event.error.present;
  if (closes || value.is_nil() || value.is_list()) return std::nullopt;
  return TrailingToken{event.value.position, Value::nil(), value, "nil"};
}

}  // namespace

HistoryFile read_jepsen_log(ByteSource& bytes) {
  LineScanner lines(bytes);
  JepsenEvents events;
  EdnScanner scanner(nullptr, events.builder.values(), Notation::edn);
  std::optional<bool> is_log;
  bool is_etcd_log = false;
  std::optional<TrailingToken> last_token;
  HistoryObserver* const observer = bytes.observer();
  // Jepsen's early etcd logs are interpreted as Porcupine does: "compare failed" means that the
  // value differed, and a missing key reads as nil.
  const auto semantics = [&] {
    Semantics known = is_etcd_log ? Semantics() : events.semantics();
    if (is_etcd_log) known.failed_cas = FailedCas::value_differed;
    return known;
  };
  for (std::string text; lines.next_line();) {
    const bool is_logged = end_of_logger(lines.text()) != std::string_view::npos;
    if (is_log == true && !is_logged) continue;
    if (!find_logged_event(lines)) {
      if (is_log != false || lines.text().empty()) continue;
      lines.refuse_at(0, "expected an event: PROCESS, :TYPE, :FUNCTION, VALUE");
    }
    if (!is_log) is_etcd_log = contains(lines.text(), "jepsen.util - ");
    if (!is_log && observer != nullptr) observer->begin(events.builder, semantics());
    is_log = is_logged;
    const TextPosition start = lines.position(lines.at());
    if (is_logged && lines.is_unterminated())
      start.refuse("the last line has no newline: the file was cut off");
    scanner.restart(text = lines.rest(), start);
    JepsenEvent event = read_logged_event(scanner, events);
    if (lines.is_unterminated()) last_token = last_token_of(event, text);
    // reject_if_truncated() needs all operations.
    if (last_token && events.builder.discards_operations()) lines.expect_newline();
    events.add(event);
    if (observer != nullptr && !observer->after_event(events.builder, EventOrder::final)) break;
  }
  // Most lines of a log are skipped. If all were, the file is not a Jepsen log.
  if (!is_log) TextPosition{}.refuse("no line of the file is an operation of a history");
  HistoryFile file = file_of(events.builder.finish(), semantics());
  reject_if_truncated(*file.history, last_token);
  return file;
}

}  // namespace ordeal::checkers
