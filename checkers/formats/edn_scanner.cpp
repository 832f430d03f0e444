#include "checkers/formats/edn_scanner.hpp"

#include <algorithm>
#include <string>

#include "checkers/formats/edn_literals.hpp"
#include "checkers/formats/text.hpp"
#include "checkers/text/utf8.hpp"

namespace ordeal::checkers {
namespace {

// Returns the digits of a decimal number without its exponent and its leading and trailing zeros.
std::string significant_digits(std::string_view number) {
  std::string digits(number.substr(0, number.find_first_of("eE")));
  std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
  digits.erase(digits.find_last_not_of('0') + 1);
  return digits.erase(0, digits.find_first_not_of('0'));
}

// Returns the integer that a number such as 1.0 or 1e3 denotes, unless that requires rounding.
std::optional<std::int64_t> exact_integer(std::string_view number) {
  constexpr double kExactMax = 0x1p53;
  const double real = number_in<double>(number).value_or(kExactMax);
  if (!(real > -kExactMax && real < kExactMax)) return std::nullopt;
  const auto integer = static_cast<std::int64_t>(real);
  if (static_cast<double>(integer) != real ||
      significant_digits(number) != significant_digits(std::to_string(integer)))
    return std::nullopt;
  return integer;
}

}  // namespace

struct EdnScanner::ByteClasses {
  constexpr explicit ByteClasses(std::uint8_t of_colon) {
    const auto set = [&](std::string_view bytes, std::uint8_t kind) {
      for (const char c : bytes) of[static_cast<unsigned char>(c)] = kind;
    };
    for (int c = 'a'; c <= 'z'; ++c) of[c] = of[c - 'a' + 'A'] = in_token;
    for (int c = 0x80; c < 0x100; ++c) of[c] = in_token | beyond_ascii;
    for (int c = 0x80; c < 0xC0; ++c) of[c] |= continuation;
    set("0123456789.*+!-_?$%&=<>/'|@", in_token);
    set(" ,\t\r\f", blank);
    set({"\n;\0", 3}, may_be_skipped);
    set("#", in_token | may_be_skipped);
    set(":", of_colon);
  }
  std::uint8_t of[256] = {};
};

EdnScanner::EdnScanner(ByteSource* bytes, ValuePool& pool, Notation notation)
    : bytes_(bytes), pool_(pool), micro_(pool), notation_(notation) {
  static constexpr ByteClasses kOfEdn(in_token);
  static constexpr ByteClasses kOfJson(blank);
  classes_ = notation == Notation::json ? kOfJson.of : kOfEdn.of;
  restart(bytes == nullptr ? "" : bytes->window(), {1, 1});
}

void EdnScanner::restart(std::string_view text, TextPosition position) {
  begin_ = at_ = text.data();
  end_ = begin_ + text.size();
  line_ = position.line;
  column_0_ = -static_cast<std::ptrdiff_t>(position.column);
}

// Reads more input. Keeps the bytes from `start` onward buffered and updates `start` to their new
// address. Returns false at the end of the input.
bool EdnScanner::refill(const char*& start) {
  if (bytes_ == nullptr) return false;
  const std::ptrdiff_t read = at_ - start;
  column_0_ -= start - begin_;
  bytes_->skip(static_cast<std::size_t>(start - begin_));
  const bool has_more = bytes_->refill();
  begin_ = start = bytes_->window().data();
  at_ = begin_ + read;
  end_ = begin_ + bytes_->window().size();
  return has_more;
}

// Ensures that the next `count` bytes are buffered. Returns false if the input ends first.
bool EdnScanner::has(std::ptrdiff_t count) {
  for (const char* start = at_; end_ - at_ < count;) {
    if (!refill(start)) return false;
  }
  return true;
}

std::string_view EdnScanner::ahead(std::ptrdiff_t count) {
  for (const char* start = at_; end_ - at_ < count && std::find(at_, end_, '\n') == end_;) {
    if (!refill(start)) break;
  }
  return {at_, end_};
}

// Advances one byte and updates the line and column.
void EdnScanner::step() {
  if (is(continuation, *at_)) ++column_0_;
  if (*at_++ != '\n') return;
  ++line_;
  column_0_ = at_ - begin_ - 1;
}

char EdnScanner::skip_more() {
  while (has(1)) {
    if (is(blank, *at_) || *at_ == '\n') {
      step();
    } else if (*at_ == ';') {
      while (has(1) && *at_ != '\n') step();
    } else if (*at_ == '#' && has(2) && at_[1] == '_') {
      at_ += 2;
      skip_form();
    } else {
      break;
    }
  }
  return *at_;
}

void EdnScanner::skip_form() {
  const std::size_t counted = micro_operations_;
  deeper();
  peek();
  form();
  --depth_;
  micro_operations_ = counted;
}

void EdnScanner::deeper() {
  if (++depth_ > kDepthMax) here().refuse("nested more than ", std::to_string(kDepthMax), " deep");
}

char EdnScanner::skip_tags() {
  while ((peek() == '#' || *at_ == '^') && has(2)) {
    const auto letter = static_cast<unsigned char>(at_[1] | 0x20);
    if (*at_ == '^') {
      ++at_;
      skip_form();
    } else if (at_[1] == '^') {
      ++at_;  // legacy metadata syntax
    } else if ((letter >= 'a' && letter <= 'z') || letter >= 0x80) {
      token();
    } else {
      break;
    }
  }
  return *at_;
}

void EdnScanner::refuse_next(std::string_view description) {
  if (!has(1))
    here().refuse("the file ends where ", description, " should come: it was probably cut off");
  has(kExcerptBytes);
  here().refuse("expected ", description, ", found ", excerpt_of({at_, end_}));
}

void EdnScanner::expect(char bracket, std::string_view description) {
  if (peek() != bracket) refuse_next(joined({"'", {&bracket, 1}, "' that begins ", description}));
  ++at_;
}

bool EdnScanner::has_next(char close, std::string_view description) {
  if (peek() == close) {
    ++at_;
    return false;
  }
  if (at_ == end_ && !description.empty())
    refuse_next(joined({"the closing '", {&close, 1}, "' of ", description}));
  return true;
}

char EdnScanner::open_records() {
  if (skip_tags() != '[' && *at_ != '(') return '\0';
  return *at_++ == '[' ? ']' : ')';
}

bool EdnScanner::has_record(char close) {
  skip_tags();
  return close == '\0' ? at_ != end_ : has_next(close, "the history");
}

void EdnScanner::expect_end() {
  if (!at_end()) here().refuse("unexpected text after the end of the history");
}

std::string_view EdnScanner::token() {
  const char* start = at_;
  std::uint8_t kinds = 0;
  do {
    const char* next = at_;  // local copy stays in a register; a char may alias at_
    for (; is(in_token, *next); ++next) kinds |= classes_[static_cast<unsigned char>(*next)];
    at_ = next;
  } while (at_ == end_ && refill(start));
  const std::string_view text(start, at_);
  if ((kinds & beyond_ascii) == 0) return text;
  if (!is_utf8(text))
    TextPosition{line_, here().column - text.size()}.refuse("this word is not UTF-8");
  column_0_ += static_cast<std::ptrdiff_t>(text.size() - code_points_of(text));
  return text;
}

bool EdnScanner::take_keyword(std::string_view name) {
  if (peek() != ':' || end_ - at_ <= std::ssize(name) + 1) return false;
  if (std::string_view(at_ + 1, name.size()) != name || is(in_token, at_[name.size() + 1]))
    return false;
  at_ += name.size() + 1;
  return true;
}

std::string_view EdnScanner::keyword(std::string_view description) {
  if (peek() != ':') refuse_next(description);
  const TextPosition start = here();
  const std::string_view text = token();
  if (text.size() == 1) start.refuse("a keyword has no name");
  return text.substr(1);
}

std::string_view EdnScanner::name(std::string_view description) {
  return peek() == '"' ? micro_.name_of(string()) : keyword(description);
}

Value EdnScanner::value() {
  value_depth_ = depth_;
  micro_operations_ = 0;
  is_transaction_ = false;
  peek();
  return form();
}

Field EdnScanner::data_field(ValueSpellings::Occurrences& spellings) {
  spellings_ = &spellings;
  const Field parsed = field();
  spellings_ = nullptr;
  return parsed;
}

Value EdnScanner::recorded(Value value, ValueSpellings::Spelling spelling, TextPosition position) {
  if (spellings_ != nullptr && value.is_string())
    spellings_->push_back({value, spelling, position});
  return value;
}

Value EdnScanner::form(bool is_head) {
  const char c = *at_;
  if (is_digit(c) || c == '-' || c == '+') return number();
  if (c == '[' || c == '(') return sequence(c == '[' ? ']' : ')');
  if (c == '{') return map();
  if (c == '"') {
    const TextPosition start = here();
    return recorded(string(), ValueSpellings::quoted, start);
  }
  if (c == '\\') return character();
  if (c != '#' && is(in_token, c)) return bare_token(is_head);
  if (c != '#' && c != '^') refuse_next("a value");
  if (skip_tags() == '#') return hash_form();
  if (at_ == end_) refuse_next("a form after a tag");
  deeper();
  const Value tagged = form(is_head);
  --depth_;
  return tagged;
}

Value EdnScanner::number() {
  const bool is_negative = *at_ == '-';
  const ShortNumber digits(is_digit(*at_) ? at_ : at_ + 1);
  if (digits.is_simple && digits.end != end_ && !is(in_token, *digits.end)) {
    at_ = digits.end;
    return Value::integer(is_negative ? -digits.number : digits.number);
  }
  // Slow path: a long number, a fraction, a symbol that starts with a sign, or a number at the end
  // of the window.
  const TextPosition start = here();
  const std::string_view text = token();
  const auto other = edn_number(text, pool_);
  if (!other) start.refuse("a number with a leading 0: Clojure would read it as octal");
  if (spellings_ != nullptr && notation_ == Notation::json && other->is_string()) {
    if (const auto integer = exact_integer(text)) return Value::integer(*integer);
  }
  return recorded(*other, ValueSpellings::unquoted, start);
}

// Parses a string. A raw string (a regular expression) keeps its backslashes.
Value EdnScanner::string(bool is_raw) {
  const TextPosition opening = here();
  const char* start = at_++;
  bool has_escapes = false;
  for (bool is_escaped = false; is_escaped || *at_ != '"';) {
    if (at_ == end_) {
      if (!refill(start)) opening.refuse("this string has no end: the file was cut off");
      continue;
    }
    is_escaped = !is_escaped && *at_ == '\\';
    has_escapes |= is_escaped;
    step();
  }
  const std::string_view raw(start + 1, at_++);
  if (!is_utf8(raw)) opening.refuse("this string is not UTF-8");
  if (!has_escapes || is_raw) return pool_.string(raw);
  const auto text = edn_string(raw);
  if (!text) opening.refuse("this string has an invalid EDN escape");
  return pool_.string(*text);
}

// Parses a character literal. Any character may follow the backslash, alone or as the start of a
// name.
Value EdnScanner::character() {
  const TextPosition backslash = here();
  ++at_;
  if (!has(1)) refuse_next("a character");
  std::string name;
  if (!is(in_token, *at_)) {
    name = *at_;
    step();
  }
  if (const auto text = edn_character(name.append(token()))) return pool_.string(*text);
  backslash.refuse(
      "no such character: expected a single character, a name such as \\newline, \\u with four "
      "digits, or "
      "\\o with up to three");
}

// Parses a symbol or keyword. The head of a micro-operation loses its colon. Other keywords at the
// head of a list are ordinary values.
Value EdnScanner::bare_token(bool is_head) {
  constexpr std::string_view kHeads[] = {":r",     ":w",    ":append", ":read",
                                         ":write", ":send", ":poll"};
  const TextPosition start = here();
  const std::string_view text = token();
  if (text.empty()) refuse_next("a name");
  if (text == "nil" || (notation_ != Notation::edn && text == "null")) return Value::nil();
  const bool is_operation =
      is_head && depth_ - value_depth_ == 2 && std::ranges::find(kHeads, text) != std::end(kHeads);
  if (is_operation) return pool_.string(text.substr(1));
  // Logs print strings without quotes, so a symbol may well mean the string.
  const bool is_symbol = text[0] != ':' && text != "true" && text != "false";
  const Value value = pool_.string(text);
  return is_symbol ? value : recorded(value, ValueSpellings::unquoted, start);
}

// Parses a set #{}, a regular expression #"", a var #'name, ##NaN, or a namespaced map (#:ns{:a 1}
// means {:ns/a 1}).
Value EdnScanner::hash_form() {
  const TextPosition start = here();
  const char kind = at_[1];
  if (kind == '<') return printed_object();
  if (kind == '{' || kind == '"' || kind == '\'') {
    at_ += kind == '\'' ? 2 : 1;
    return kind == '{' ? sequence('}') : kind == '"' ? string(true) : bare_token();
  }
  if (kind != '#' && kind != ':') {
    has(kExcerptBytes);
    start.refuse("an EDN form cannot begin with ", excerpt_of({at_, end_}));
  }
  const std::string text(token());
  if (text == "##NaN" || text == "##Inf" || text == "##-Inf")
    return recorded(pool_.string(text), ValueSpellings::unquoted, start);
  if (kind == '#') start.refuse("only ##NaN, ##Inf and ##-Inf may begin with ##");
  if (text.size() <= 2 || text[2] == ':' || *at_ != '{') {
    start.refuse("#: must begin a namespaced map, #:name{...}");
  }
  return map(std::string_view(text).substr(2));
}

// Parses #<Object java.lang.Object@5b2>, which old Clojure versions printed for objects with no
// readable form. The end is ambiguous; within a log line it is taken to be the next > or the end of
// the line.
Value EdnScanner::printed_object() {
  if (bytes_ != nullptr) here().refuse("an object printed as #<...> cannot be read back");
  const std::string_view text(at_, std::find(at_, end_ - 1, '>') + 1);
  if (!is_utf8(text)) here().refuse("this object is not UTF-8");
  while (at_ != text.data() + text.size()) step();
  return pool_.string(text);
}

}  // namespace ordeal::checkers
