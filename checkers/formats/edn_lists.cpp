// Implements the EdnScanner methods that parse lists, sets and maps.

#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include "checkers/formats/edn_scanner.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {
namespace {

// Qualifies a keyword with `name_space` unless it already has a namespace. The form :_/a explicitly
// has no namespace.
Value in_namespace(const ValueAccessor& forms, Value key, std::string_view name_space) {
  const std::string_view text = forms.text(key);
  if (text.starts_with(":_/")) return forms.pool.string(joined({":", text.substr(3)}));
  if (!text.starts_with(':') || contains(text, "/")) return key;
  return forms.pool.string(joined({":", name_space, "/", text.substr(1)}));
}

// Returns `value` with its lists interned, down to `depth` levels.
Value indexed(ValuePool& pool, Value value, int depth) {
  if (!value.is_list() || depth == 0) return value;
  std::vector<Value> parts;
  for (const Value part : pool.elements_of(value)) parts.push_back(indexed(pool, part, depth - 1));
  return pool.list(parts);
}

}  // namespace

// Fast path for integers, which make up most of a history. Pushes consecutive integers onto the
// stack, and stops at any other form, at an integer with a leading 0, or at an integer that reaches
// the end of the window. Returns true if it pushed any.
bool EdnScanner::take_integers() {
  const char* next = at_;
  for (ShortNumber digits(next); digits.is_simple; digits = ShortNumber(next)) {
    const char behind = *digits.end;
    if (behind != ' ' && behind != ']' && behind != ',') break;
    const Value integer = Value::integer(digits.number);
    stack_.push_back(integer);
    next = behind == ']' ? digits.end : digits.end + 1;
  }
  return std::exchange(at_, next) != next;
}

// Fast path that pushes a common micro-operation, [:append 5 7], [:r 5 nil] or [:r 5 [1 7]], onto
// the stack. Returns false and consumes nothing if another form is next or the micro-operation
// extends past the window.
bool EdnScanner::take_micro_operation() {
  TextCursor head({at_, end_});
  const Value name = head.take("[:append ") ? micro_.append
                     : head.take("[:r ")    ? micro_.read
                     : head.take("[:w ")    ? micro_.write
                                            : Value::nil();
  if (name.is_nil() || notation_ == Notation::json) return false;
  const char* start = at_;
  const std::size_t first = stack_.size();
  at_ += head.at();
  stack_.push_back(name);
  take_integers();
  const bool lacks_result = stack_.size() == first + 2;
  if (lacks_result && at_[0] == 'n' && at_[1] == 'i' && at_[2] == 'l') {
    at_ += 3;
    stack_.emplace_back();
  } else if (lacks_result && has_appends_ && at_[0] == '[' && is_digit(at_[1])) {
    ++at_;
    take_integers();
    const auto version = std::span(stack_).subspan(first + 2);
    const Value list = *at_ == ']' ? pool_.version_list(stack_[first + 1], version) : Value::nil();
    stack_.resize(first + 2);
    if (*at_++ == ']') stack_.push_back(list);
  }
  const bool is_complete = stack_.size() == first + 3 && *at_ == ']';
  if (is_complete) {
    stack_[first] = pool_.unindexed_list(std::span(stack_).subspan(first));
    ++micro_operations_;
    has_appends_ = has_appends_ || name == micro_.append;
  }
  stack_.resize(is_complete ? first + 1 : first);
  at_ = is_complete ? at_ + 1 : start;
  return is_complete;
}

// Pushes the forms between the opening bracket and `close` onto the stack, without consuming
// `close`. Returns the stack index of the first form.
std::size_t EdnScanner::push_forms(char close, bool has_head, std::string_view kind) {
  const TextPosition opening = here();
  const std::size_t first = stack_.size();
  deeper();
  ++at_;
  for (char c = peek(); c != close; c = peek()) {
    if (is_digit(c) ? take_integers()
                    : c == '[' && depth_ == value_depth_ + 1 && take_micro_operation())
      continue;
    if (at_ == end_) {
      opening.refuse("this ", kind, " has no closing '", std::string(1, close),
                     "': the file was cut off");
    }
    const Value element = form(has_head && stack_.size() == first);
    stack_.push_back(element);
  }
  return first;
}

// Sorts the elements of a set, or the pairs of a map by key, and rejects duplicates. Values of one
// pool are totally ordered; strings sort by first appearance.
void EdnScanner::sort_from(std::size_t first, bool is_map, TextPosition opening) {
  const auto key_of = [&](Value value) { return is_map ? pool_.elements_of(value)[0] : value; };
  const auto all = std::span(stack_).subspan(first);
  std::ranges::sort(all, {}, key_of);
  const auto twice = std::ranges::adjacent_find(all, {}, key_of);
  if (twice == all.end()) return;
  opening.refuse(is_map ? "this map has the key " : "this set holds ", pool_.text(key_of(*twice)),
                 " twice");
}

// Interns lists that were parsed as micro-operations although the enclosing list turned out not to
// be a transaction.
void EdnScanner::index_micro_operations(std::size_t first) {
  if (depth_ - value_depth_ != 1 || micro_operations_ == 0) return;
  for (Value& element : std::span(stack_).subspan(first)) element = indexed(pool_, element, 2);
}

// Parses a list, vector or set. Transactions and their micro-operations are not interned.
Value EdnScanner::sequence(char close) {
  const TextPosition opening = here();
  const bool is_set = close == '}';
  const std::size_t first = push_forms(close, !is_set, "list");
  if (is_set) sort_from(first, false, opening);
  const auto elements = std::span(stack_).subspan(first);
  const std::size_t depth = depth_ - value_depth_;
  const bool is_micro_operation = depth == 2 && micro_.is_micro_operation(elements);
  const bool is_transaction =
      depth == 1 && !elements.empty() && micro_operations_ == elements.size();
  if (is_micro_operation) ++micro_operations_;
  if (depth == 1) is_transaction_ = is_transaction;
  if (!is_transaction) index_micro_operations(first);
  const Value list =
      is_micro_operation || is_transaction ? pool_.unindexed_list(elements) : pool_.list(elements);
  stack_.resize(first);
  --depth_;
  ++at_;
  return list;
}

Value EdnScanner::map(std::string_view name_space) {
  const TextPosition opening = here();
  const std::size_t first = push_forms('}', false, "map");
  index_micro_operations(first);
  const auto forms = std::span(stack_).subspan(first);
  if (forms.size() % 2 != 0) here().refuse("the last key of this map has no value");
  for (std::size_t i = 0; i < forms.size() / 2; ++i) {
    const Value key =
        name_space.empty() ? forms[i * 2] : in_namespace(micro_, forms[i * 2], name_space);
    if (key != forms[i * 2]) forms[i * 2] = recorded(key, ValueSpellings::unquoted, opening);
    forms[i] = pool_.list(forms.subspan(i * 2, 2));
  }
  stack_.resize(first + forms.size() / 2);
  sort_from(first, true, opening);
  const Value list = pool_.list(std::span(stack_).subspan(first));
  stack_.resize(first);
  --depth_;
  ++at_;
  return list;
}

}  // namespace ordeal::checkers
