// Reads a whiteboard notation for small histories, with one lane per process: `wx1 rx3 | wx3 rx1`.
// A step is `w` (write) or `r` (read), a register and a value. Every register is initially 0.
// Brackets form a transaction, `[wx1 ry0]`, and if any are present, each bare step is a transaction
// too. A newline ends a lane as `|` does. Everything before a `;` completes before anything after
// it is invoked:
//   wx1 ; rx0
// Parallel lanes have no real-time order, unless each holds a single operation, in which case all
// are concurrent.

#include <algorithm>
#include <tuple>
#include <vector>

#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/micro_operations.hpp"

namespace ordeal::checkers {
namespace {

// Consumes a step's r or w and its register name. Returns the name, or an empty string if there is
// no step.
std::string_view take_register(TextCursor& text) {
  if (!text.take('r') && !text.take('w')) return {};
  return text.take_while([](char c) { return c >= 'a' && c <= 'z'; });
}

class LanesReader {
 public:
  explicit LanesReader(ByteSource& bytes) : line_(bytes) {}

  HistoryFile read() {
    while (line_.next_line()) {
      for (line_.skip_blanks(); !line_.at_end(); line_.skip_blanks()) read_item();
      line_.expect_newline();
      end_lane();
    }
    // Between two `;`, the first operations of all lanes run concurrently, then the second ones,
    // and so on.
    std::ranges::sort(events_, {}, [](const Event& event) {
      return std::tuple(event.instant, event.turn, event.is_end, event.lane);
    });
    for (const Event& event : events_) {
      if (event.turn == 0 || !is_crowded_[event.instant]) continue;
      if (is_crowded_.size() > 1)
        TextPosition{}.refuse("with a ; each concurrent lane must hold one operation: [wx1 ry0]");
      builder_.forget_real_time();
    }
    for (const Event& event : events_) build(event);
    HistoryFile file = file_of(builder_.finish());
    file.semantics.initial = Value::integer(0);
    file.semantics.sessions = Sessions::bind_causal_and_sessions;
    return file;
  }

 private:
  // The invocation or completion of an operation. `turn` is the operation's index in its lane.
  struct Event {
    std::size_t instant, turn;
    bool is_end;
    std::int64_t lane;
    Value steps;
  };

  void read_item() {
    if (line_.take('|')) return end_lane();
    if (line_.take(';')) {
      end_lane();
      return is_crowded_.push_back(false);
    }
    const std::size_t start = line_.at();
    std::vector<Value> steps;
    if (line_.take('[')) {
      are_transactions_ = true;
      for (line_.skip_blanks(); !line_.take(']'); line_.skip_blanks()) {
        line_.expect(!line_.at_end(), "expected ], which ends the transaction");
        steps.push_back(read_step());
      }
      if (steps.empty()) line_.refuse_at(start, "expected a read or a write after the [");
    } else {
      steps.push_back(read_step());
    }
    const std::size_t instant = is_crowded_.size() - 1;
    if (turn_ == 0 && !events_.empty() && events_.back().instant == instant)
      is_crowded_[instant] = true;
    const Value list = micro_.pool.unindexed_list(steps);
    for (const bool is_end : {false, true})
      events_.push_back({instant, turn_, is_end, lane_, list});
    ++turn_;
  }

  Value read_step() {
    const std::size_t start = line_.at();
    const std::string_view name = take_register(line_);
    if (name.empty())
      line_.refuse_at(start, "expected a write or a read of a register, such as wx1 or ry0");
    line_.expect(is_digit(line_.peek()),
                 "expected the value, a whole number, directly after the register");
    const auto value = line_.take_number<std::int64_t>();
    line_.expect(value.has_value(), "beyond 64 bits");
    return micro_.read_or_write(line_.text()[start] == 'r', micro_.pool.string(name),
                                Value::integer(*value));
  }

  void end_lane() {
    if (turn_ > 0) ++lane_;
    turn_ = 0;
  }

  void build(const Event& event) {
    const Value process = Value::integer(event.lane);
    const auto step = micro_.parts(micro_.parts(event.steps)[0]);
    if (event.is_end) {
      builder_.complete({.process = process, .output = are_transactions_ ? event.steps : step[2]});
    } else if (are_transactions_) {
      builder_.invoke({0, process, Function::txn, {}, micro_.filled_in(event.steps, true)});
    } else if (step[0] == micro_.read) {
      builder_.invoke({0, process, Function::read, step[1]});
    } else {
      builder_.invoke({0, process, Function::write, step[1], step[2]});
    }
  }

  LineScanner line_;
  HistoryBuilder builder_;
  MicroOperations micro_{builder_.values()};
  std::vector<Event> events_;
  std::vector<bool> is_crowded_ = {false};  // per `;`-separated phase: has several lanes
  std::int64_t lane_ = 0;
  std::size_t turn_ = 0;
  bool are_transactions_ = false;
};

}  // namespace

// No other format starts with a complete step.
bool looks_like_lanes(std::string_view beginning) {
  TextCursor text(beginning);
  text.take('[');
  text.skip_blanks();
  if (take_register(text).empty() || text.take_while(is_digit).empty()) return false;
  return contains(" \t\r\n|;]", text.rest().substr(0, 1));
}

HistoryFile read_lanes(ByteSource& bytes) { return LanesReader(bytes).read(); }

}  // namespace ordeal::checkers
