#include "checkers/formats/line_scanner.hpp"

#include <algorithm>
#include <string>

#include "checkers/text/utf8.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::string_view kEndIt =
    ": the file was perhaps cut off (if the line is complete, add a newline)";

}  // namespace

void reject_if_truncated(const History& history, const std::optional<TrailingToken>& last) {
  if (!last) return;
  const ValuePool& pool = history.values();
  const std::string beginning = pool.plain(last->value);
  const auto compare_text = [&](std::string_view other) {
    if (other.empty() || !other.starts_with(beginning)) return;
    last->position.refuse("the last line has no newline, and ", beginning,
                          " may be the beginning of ", other, kEndIt);
  };
  const auto compare = [&](Value other) {
    if (other != last->value && !other.is_nil() && !other.is_list())
      compare_text(pool.plain(other));
  };
  compare_text(last->other);
  for (const Operation& operation : history.operations()) {
    compare(operation.input);
    compare(operation.output);
    if (operation.function != Function::txn || !operation.output.is_list()) continue;
    for (const Value part : pool.elements_of(operation.output)) {
      const auto items = pool.elements_of(part);
      if (items.size() == 3 && items[1] == last->key) compare(items[2]);
    }
  }
}

bool LineScanner::next_line() {
  std::size_t end = bytes_.window().find('\n');
  while (end == std::string_view::npos) {
    const std::size_t searched = bytes_.window().size();
    if (!bytes_.refill()) break;
    end = bytes_.window().find('\n', searched);
  }
  if (bytes_.window().empty()) return false;
  is_unterminated_ = end == std::string_view::npos;
  std::string_view line = bytes_.window().substr(0, end);
  bytes_.skip(line.size() + (is_unterminated_ ? 0 : 1));
  if (line.ends_with('\r')) line.remove_suffix(1);
  TextCursor::operator=(TextCursor(line));
  ++number_;
  return true;
}

TextPosition LineScanner::position(std::size_t byte) const {
  return {number_, 1 + code_points_of(text().substr(0, byte))};
}

void LineScanner::expect_utf8() const { expect(is_utf8(text()), "the line is not UTF-8"); }

void LineScanner::expect_end() const {
  expect(std::ranges::all_of(rest(), is_blank), "expected the end of the line");
}

void LineScanner::expect_newline() const {
  if (!is_unterminated_ || text().empty()) return;
  position(text().size()).refuse("the last line has no newline", kEndIt);
}

Value LineScanner::integer(std::string_view description) {
  if (const auto number = take_integer()) return Value::integer(*number);
  TextCursor digits(rest());
  digits.take('-');
  if (is_digit(digits.peek())) refuse_at(at(), description, " is beyond 64 bits");
  refuse_at(at(), "expected ", description, ", an integer");
}

}  // namespace ordeal::checkers
