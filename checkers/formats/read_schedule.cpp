// Reads schedules in textbook notation (Berenson et al. 1995, "A critique of ANSI SQL isolation
// levels"): r1[x=50] w1[x=10] r2[x=10] c2 a1. Here transaction 1 reads 50 from x and writes 10,
// transaction 2 reads 10 and commits, and transaction 1 aborts. A transaction spans from its first
// step to its last. A transaction with no commit or abort is indeterminate. A value read before it
// was written is the initial value.

#include <map>
#include <vector>

#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/micro_operations.hpp"

namespace ordeal::checkers {
namespace {

// The start or end of a transaction.
struct ScheduleEvent {
  Value transaction;
  std::vector<Value> steps = {};  // all steps, since the invocation needs them
  std::optional<Completion> end = {};
};

std::vector<ScheduleEvent> read_schedule_events(LineScanner& line, const MicroOperations& micro) {
  std::vector<ScheduleEvent> events;
  std::map<Value, std::size_t> open;  // transaction -> index of its start event
  while (line.next_line()) {
    line.expect_utf8();
    for (line.skip_blanks(); !line.at_end(); line.skip_blanks()) {
      const std::size_t start = line.at();
      const char kind = line.peek();
      const bool is_end = line.take('c') || line.take('a');
      const auto number = is_end || line.take('r') || line.take('w')
                              ? line.take_number<std::int64_t>()
                              : std::nullopt;
      if (number < 0) line.refuse_at(start, "expected a step such as r1[x=50], w1[x=10], c1 or a1");
      const Value name = Value::integer(*number);
      if (open.emplace(name, events.size()).second) events.push_back({name});
      if (is_end) {
        events.push_back(
            {name, events[open[name]].steps, kind == 'c' ? Completion::ok : Completion::fail});
        open.erase(name);
        continue;
      }
      const std::size_t bracket = line.at();
      const std::string_view key = line.take('[') ? line.take_until("=]") : "";
      const bool has_sign = line.at() > bracket && line.take('=');
      const std::string_view value = line.take_until("]");
      if (!has_sign || !line.take(']')) line.refuse_at(bracket, "expected [KEY=VALUE]");
      const Value variable = micro.pool.string(key);
      events[open[name]].steps.push_back(
          micro.read_or_write(kind == 'r', variable, micro.integer_or_string(value)));
    }
    line.expect_newline();
  }
  return events;
}

}  // namespace

bool looks_like_schedule(std::string_view beginning) {
  TextCursor text(beginning);
  return (text.take('r') || text.take('w')) && !text.take_while(is_digit).empty() && text.take('[');
}

HistoryFile read_schedule(ByteSource& bytes) {
  LineScanner line(bytes);
  HistoryBuilder builder;
  const MicroOperations micro(builder.values());
  for (const auto& [transaction, steps, end] : read_schedule_events(line, micro)) {
    const Value done = micro.pool.unindexed_list(steps);
    if (!end) builder.invoke({0, transaction, Function::txn, {}, micro.filled_in(done, true)});
    if (end) builder.complete({0, transaction, *end, end == Completion::ok ? done : Value::nil()});
  }
  HistoryFile file = file_of(builder.finish());
  file.semantics.is_initial_specified = false;
  file.semantics.sessions = Sessions::bind_causal_and_sessions;
  return file;
}

}  // namespace ordeal::checkers
