// The line is always followed by a control character, which no token contains, so scans need no
// bounds check.

#include "checkers/formats/json_line.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

#include "checkers/formats/edn_literals.hpp"
#include "checkers/text/utf8.hpp"

namespace ordeal::checkers {
namespace {

// Matches the EDN reader's limit of 64 levels: each EDN map becomes two levels (a list of pairs),
// and the value is nested in an event.
constexpr int kJsonDepthMax = 136;

// Records that the member holds a type that Value cannot represent. `member` is null for skipped
// values.
Value unfit(JsonLine::Member* member, std::string_view instead) {
  if (member != nullptr && member->instead.empty()) member->instead = instead;
  return Value::nil();
}

}  // namespace

void JsonLine::refuse_syntax() const {
  if (at_ == end_) line_.refuse_at(byte_at(at_), "the line ends in the middle of a JSON object");
  line_.refuse_at(byte_at(at_), "this is not JSON, near ", excerpt_of({at_, end_}));
}

inline char JsonLine::peek() {
  while (*at_ <= ' ' && at_ != end_ && is_space(*at_)) ++at_;
  return *at_;
}

inline bool JsonLine::take(char c) {
  if (*at_ != c && peek() != c) return false;
  ++at_;
  return true;
}

// Consumes the comma before each element after the first and returns true, or consumes the closing
// bracket and returns false.
inline bool JsonLine::has_next(char close, bool is_first) {
  if (is_first) return !take(close);
  if (take(',')) return true;
  if (!take(close)) refuse_syntax();
  return false;
}

// Parses a string. The result is valid until the next call.
std::string_view JsonLine::string() {
  if (!take('"')) refuse_syntax();
  const char* start = at_;
  const char* next = start;
  while (*next != '"' && *next != '\\' && static_cast<signed char>(*next) >= ' ') ++next;
  at_ = next;
  if (*at_ == '"') return {start, at_++};
  while (*at_ != '"') {
    const bool is_escape = *at_ == '\\';
    if (is_escape) ++at_;
    const std::size_t size =
        static_cast<unsigned char>(*at_) < ' ' ? 0 : code_point_size({at_, end_});
    if (size == 0 || (is_escape && !contains("\"\\/bfnrtu", {at_, 1}))) refuse_syntax();
    at_ += size;
  }
  if (const auto text = edn_string({start, at_++})) return decoded_ = *text;
  at_ = start - 1;
  refuse_syntax();
}

void JsonLine::parse() {
  at_ = line_.text().data();
  end_ = at_ + line_.text().size();
  for (Member& member : members_) member = {};
  extras_.clear();
  is_transaction_ = false;
  if (!take('{')) {
    if (*at_ != '[') value(nullptr, 0);
    line_.refuse_at(0, "an event is a JSON object: {\"index\":...}");
  }
  for (std::size_t next = 0; has_next('}', next == 0);) next = read_member(next) + 1;
  peek();
  if (at_ != end_) refuse_syntax();
}

void JsonLine::assign(const PlainEvent& event) {
  const char* const text = line_.text().data();
  for (Member& member : members_) member = {};
  extras_.clear();
  for (const PlainEvent::Token& token : std::span(event.members).first(event.member_count)) {
    members_[token.name] = {token.source(text), event.value_of(token, text, pool_), {}};
  }
}

// Parses one member and returns the index of its name in `names_`. Members usually appear in that
// order, so the `expected` name is tried first without parsing the string.
inline std::size_t JsonLine::read_member(std::size_t expected) {
  std::size_t known = expected < names_.size() ? expected : 0;
  std::string_view name = names_[known];
  if (end_ - at_ > std::ssize(name) + 1 && *at_ == '"' && at_[name.size() + 1] == '"' &&
      std::memcmp(at_ + 1, name.data(), name.size()) == 0) {
    at_ += name.size() + 2;
  } else {
    name = string();
    known = static_cast<std::size_t>(std::ranges::find(names_, name) - names_.begin());
  }
  if (!take(':')) refuse_syntax();
  peek();
  const char* start = at_;
  Member* member = known < names_.size() ? &members_[known] : nullptr;
  if (member == nullptr || !member->text.empty())
    extras_.push_back({std::string(name), byte_at(start)});
  indexed_from_ = is_transaction_ && *at_ == '[' && name == "value" ? 3 : 0;
  const Value read = value(member, 1);
  if (member != nullptr) *member = {{start, at_}, read, member->instead};
  if (member != nullptr && names_[known] == "f") is_transaction_ = member->text == "\"txn\"";
  return known;
}

inline Value JsonLine::value(Member* member, int depth) {
  const char c = peek();
  if (is_digit(c) || c == '-') {
    const ShortNumber digits(at_);
    if (!digits.is_simple || *digits.end == '.' || (*digits.end | 0x20) == 'e')
      return rare_number(member);
    at_ = digits.end;
    return Value::integer(digits.number);
  }
  if (c == '[' || c == '{') return nested(member, depth);
  if (c == '"') {
    const std::string_view text = string();
    return member == nullptr ? Value::nil() : pool_.string(text);
  }
  for (const char* letter = c == 't'   ? "true"
                            : c == 'f' ? "false"
                                       : "null";
       *letter != '\0'; ++at_) {
    if (*at_ != *letter++) refuse_syntax();
  }
  return c == 'n' ? Value::nil() : unfit(member, "a boolean");
}

Value JsonLine::nested(Member* member, int depth) {
  if (depth >= kJsonDepthMax)
    line_.refuse_at(0, "nested more than ", std::to_string(kJsonDepthMax), " deep");
  const bool is_object = *at_++ == '{';
  if (is_object) unfit(std::exchange(member, nullptr), "an object");
  const std::size_t first = stack_.size();
  for (bool is_first = true; has_next(is_object ? '}' : ']', is_first); is_first = false) {
    if (is_object) string();
    if (is_object && !take(':')) refuse_syntax();
    const Value element = value(member, depth + 1);
    stack_.push_back(element);
  }
  const std::span<const Value> elements(stack_.data() + first, stack_.size() - first);
  Value list;
  if (member != nullptr)
    list = depth < indexed_from_ ? pool_.unindexed_list(elements) : pool_.list(elements);
  stack_.resize(first);
  return list;
}

// Slow path for negative, long or non-integer numbers.
Value JsonLine::rare_number(Member* member) {
  const char* start = at_;
  const auto take_digits = [&] {
    if (!is_digit(*at_)) refuse_syntax();
    while (is_digit(*at_)) ++at_;
  };
  if (*at_ == '-') ++at_;
  *at_ == '0' ? static_cast<void>(++at_) : take_digits();
  const char* full_end = at_;
  if (*at_ == '.') {
    ++at_;
    take_digits();
  }
  if (*at_ == 'e' || *at_ == 'E') {
    at_ += at_[1] == '+' || at_[1] == '-' ? 2 : 1;
    take_digits();
  }
  if (at_ != full_end) return unfit(member, "a number with a fraction");
  const auto integer = number_in<std::int64_t>({start, at_});
  return integer ? Value::integer(*integer) : unfit(member, "a number beyond 64 bits");
}

}  // namespace ordeal::checkers
