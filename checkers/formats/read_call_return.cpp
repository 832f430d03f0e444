// Reads histories of concurrent objects in the format used by LiMo and PolyLin, which lists the
// calls and returns of threads in order:
//   # @object atomic-queue
//   [1] call enq(7)
//   [2] call deq
//   [1] return
//   [2] return empty
// `#` starts a comment. The `@object` comment names the type of the object.

#include <algorithm>

#include "checkers/formats/function_renaming.hpp"
#include "checkers/formats/line_scanner.hpp"
#include "checkers/history/field_names.hpp"

namespace ordeal::checkers {
namespace {

// An object type, with the names of its insert and remove methods.
struct CalledObject {
  std::string_view name, puts, takes;
  Function put, take;
};
constexpr CalledObject kCalledObjects[] = {
    {"queue", " enq enqueue add push put ", " deq dequeue remove rem pop get ", Function::enqueue,
     Function::dequeue},
    {"stack", " push add put ", " pop remove rem get ", Function::push, Function::pop}};

class CallReturnReader {
 public:
  explicit CallReturnReader(ByteSource& bytes) : line_(bytes) {}

  HistoryFile read() {
    while (line_.next_line()) {
      line_.skip_blanks();
      if (!line_.at_end()) line_.peek() == '#' ? read_comment() : read_event();
    }
    HistoryFile file = file_of(builder_.finish());
    reject_if_truncated(*file.history, last_token_);
    return file;
  }

 private:
  // Consumes the next token and records where it starts.
  std::string_view take_token(bool skips_blanks = true) {
    if (skips_blanks) line_.skip_blanks();
    token_start_ = line_.at();
    return line_.take_until(" \t()[]");
  }
  Value value_of(std::string_view text) {
    return text.empty() ? Value::nil() : ValueAccessor{builder_.values()}.integer_or_string(text);
  }
  void expect_end() {
    line_.skip_blanks();
    line_.expect(line_.at_end() || line_.peek() == '#', "expected the end of the line");
  }

  void read_comment() {
    constexpr std::string_view kSign = "@object";
    const std::size_t sign = line_.text().find(kSign);
    if (sign == std::string_view::npos) return;
    line_.expect_utf8();
    line_.move_to(sign + kSign.size());
    TextCursor name(take_token());
    name.take("atomic-");
    if (object_ != nullptr && name.rest() != object_->name)
      line_.refuse_at(token_start_, "a second object; a file may describe only one");
    object_ = std::ranges::find(kCalledObjects, name.rest(), &CalledObject::name);
    if (object_ != std::end(kCalledObjects)) return;
    line_.refuse_at(token_start_, "expected atomic-queue or atomic-stack, found \"", name.text(),
                    "\"");
  }

  void read_event() {
    const std::size_t start = line_.at();
    line_.expect(object_ != nullptr, "expected `# @object NAME` before the first call");
    line_.expect_utf8();
    line_.expect(line_.take('['), "expected [THREAD] call METHOD or [THREAD] return");
    const Value thread = value_of(take_token(false));
    line_.expect(!thread.is_nil() && line_.take(']'), "expected the thread's number and ']'");
    const std::string_view verb = take_token();
    if (verb != "call" && verb != "return")
      line_.refuse_at(token_start_, "expected call or return");
    const auto problem = verb == "call" ? read_call(thread) : read_return(thread);
    if (problem) line_.refuse_at(start, problem->message);
  }

  // Parses a call. The argument is written as `(7)`, ` 7`, `()` or omitted.
  std::optional<HistoryProblem> read_call(Value thread) {
    const std::string_view method = renamed_function(take_token());
    const bool puts = is_one_of(object_->puts, method);
    if (!puts && !is_one_of(object_->takes, method))
      line_.refuse_at(token_start_, "a ", object_->name, " has no method \"", method, "\"");
    line_.skip_blanks();
    const bool has_bracket = line_.take('(');
    const Value input = value_of(take_token(false));
    if (puts == input.is_nil())
      line_.refuse_at(token_start_, puts ? "expected the value to insert" : "it takes no value");
    line_.expect(!has_bracket || line_.take(')'), "expected ')'");
    expect_end();
    return builder_.invoke({0, thread, puts ? object_->put : object_->take, {}, input});
  }

  // A removal that returns no value found the object empty, unless the file may have been cut off
  // just before the value.
  std::optional<HistoryProblem> read_return(Value thread) {
    const std::string_view text = take_token();
    expect_end();
    const Operation* open = builder_.open_operation(thread);
    const bool takes = open != nullptr && open->function == object_->take;
    if (open != nullptr && !takes && !text.empty())
      line_.refuse_at(token_start_, "it returns no value");
    if (takes && text.empty() && line_.is_unterminated()) {
      line_.refuse_at(token_start_, "expected the removed value, or empty");
    }
    const Value output = is_one_of(" empty nil null ", text) ? Value::nil() : value_of(text);
    if (line_.is_unterminated() && !output.is_nil())
      last_token_ = {line_.position(token_start_), {}, output, "empty"};
    return builder_.complete({.process = thread, .output = output});
  }

  LineScanner line_;
  HistoryBuilder builder_;
  const CalledObject* object_ = nullptr;
  std::size_t token_start_ = 0;
  std::optional<TrailingToken> last_token_;
};

}  // namespace

HistoryFile read_call_return(ByteSource& bytes) { return CallReturnReader(bytes).read(); }

}  // namespace ordeal::checkers
