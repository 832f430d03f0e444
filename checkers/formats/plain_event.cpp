#include "checkers/formats/plain_event.hpp"

#include <algorithm>
#include <cstring>

#include "checkers/core/workers.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kChunkBytes = std::size_t{128} << 10;

template <bool kIsJson>
class PlainEventParser {
 public:
  using Kind = PlainEvent::Kind;
  using Token = PlainEvent::Token;

  PlainEventParser(const char* text, const char* end) : begin_(text), at_(text), end_(end) {}

  bool parse(PlainEvent& event) {
    if (!take('{')) return false;
    unsigned seen = 0;
    for (event.member_count = 0; event.member_count < PlainEvent::kNames;) {
      Token& token = event.members[event.member_count++];
      if (!take_name(token.name) || (seen >> token.name & 1) != 0) return false;
      seen |= 1U << token.name;
      const bool is_pair = *at_ == '[' && token.name == PlainEvent::Name::value;
      if (!(is_pair ? take_pair(token, event) : take_scalar(token))) return false;
      const bool needs_name =
          token.name == PlainEvent::Name::type || token.name == PlainEvent::Name::f;
      if (needs_name && token.kind != (kIsJson ? Kind::string : Kind::keyword)) return false;
      if (take('}')) {
        constexpr unsigned kRequired = 1U << PlainEvent::Name::type | 1U << PlainEvent::Name::f;
        event.size = offset();
        return (seen & kRequired) == kRequired &&
               at_ - begin_ < std::ptrdiff_t{PlainEvent::kBytesMax};
      }
      if (!take_separator()) return false;
    }
    return false;
  }

 private:
  std::uint16_t offset() const { return static_cast<std::uint16_t>(at_ - begin_); }

  bool take(char c) { return *at_ == c && (++at_, true); }

  template <std::size_t kSize>
  bool take(const char (&literal)[kSize]) {
    constexpr std::ptrdiff_t kLength = kSize - 1;
    return end_ - at_ >= kLength && std::memcmp(at_, literal, kLength) == 0 &&
           (at_ += kLength, true);
  }

  bool take_separator() {
    const bool has_comma = take(',');
    const bool has_space = take(' ');
    return has_comma || (has_space && !kIsJson);
  }

  bool take_name(PlainEvent::Name& name) {
    if (!take(kIsJson ? '"' : ':')) return false;
    using enum PlainEvent::Name;
    const auto is = [&](const auto& literal, PlainEvent::Name meaning) {
      return take(literal) && (name = meaning, true);
    };
    const bool is_known = is("type", type) || is("time", time) || is("value", value) ||
                          is("process", process) || is("f", f) || is("key", key) ||
                          is("index", index) || is("error", error) || is("node", node);
    if constexpr (!kIsJson) return is_known && take(' ');
    return is_known && take("\":") && (take(' '), true);
  }

  // The caller checks that a separator or a closing bracket follows.
  bool take_scalar(Token& token) {
    token.begin = offset();
    const char* next = at_;
    if (is_digit(*next)) {
      const ShortNumber digits(next);
      if (!digits.is_simple) return false;
      token.kind = Kind::integer;
      token.number = digits.number;
      at_ = digits.end;
    } else if (*next == '"') {
      for (++next; *next != '"'; ++next) {
        if (static_cast<signed char>(*next) < ' ' || *next == '\\') return false;
      }
      token.kind = Kind::string;
      at_ = next + 1;
    } else if (!kIsJson && *next == ':' && next[1] >= 'a' && next[1] <= 'z') {
      for (++next; (*next >= 'a' && *next <= 'z') || *next == '-';) ++next;
      token.kind = Kind::keyword;
      at_ = next;
    } else if (kIsJson ? take("null") : take("nil")) {
      token.kind = Kind::nil;
    } else {
      return false;
    }
    token.size = static_cast<std::uint16_t>(offset() - token.begin);
    return true;
  }

  bool take_pair(Token& token, PlainEvent& event) {
    token.kind = Kind::pair;
    token.begin = offset();
    auto& [first, second] = event.pair;
    if (!(take('[') && take_scalar(first) && take_separator() && take_scalar(second) && take(']')))
      return false;
    token.size = static_cast<std::uint16_t>(offset() - token.begin);
    return first.kind != Kind::keyword && second.kind != Kind::keyword;
  }

  const char* begin_;
  const char* at_;
  const char* end_;
};

// Returns the start of the first line that begins at or after `at`.
std::size_t line_start_from(std::string_view text, std::size_t at) {
  if (at == 0 || at >= text.size()) return std::min(at, text.size());
  return std::min(text.find('\n', at - 1), text.size() - 1) + 1;
}

}  // namespace

Value PlainEvent::interned(const Token& token, const char* event, ValuePool& pool) const {
  if (token.kind == Kind::string) return pool.string(token.unquoted(event));
  if (token.kind == Kind::keyword) return pool.string(token.source(event));
  return pool.list(std::array{value_of(pair[0], event, pool), value_of(pair[1], event, pool)});
}

bool PlainEvents::parse(const char* text, const char* end, PlainEvent& event) const {
  return is_json_ ? PlainEventParser<true>(text, end).parse(event)
                  : PlainEventParser<false>(text, end).parse(event);
}

void PlainEvents::parse_ahead(std::string_view text, std::uint64_t offset) {
  chunks_.resize(text.size() / kChunkBytes + 1);
  for_each_in_parallel(chunks_.size(), [&](std::size_t chunk) {
    std::vector<PlainEvent> events = std::move(chunks_[chunk]);  // avoids false sharing
    events.clear();
    const std::size_t end = line_start_from(text, (chunk + 1) * kChunkBytes);
    for (std::size_t at = line_start_from(text, chunk * kChunkBytes); at < end;) {
      at += text[at] == ' ';
      PlainEvent& event = events.emplace_back();
      event.offset = offset + at;
      if (parse(text.data() + at, text.data() + text.size(), event)) {
        at += event.size;
      } else {
        events.pop_back();
      }
      at = line_start_from(text, at + 1);
    }
    chunks_[chunk] = std::move(events);
  });
  chunk_ = next_ = 0;
  parsed_until_ = offset + text.size();
}

const PlainEvent* PlainEvents::at(std::string_view text, std::uint64_t offset) {
  for (; chunk_ < chunks_.size(); ++chunk_, next_ = 0) {
    const std::vector<PlainEvent>& events = chunks_[chunk_];
    while (next_ < events.size() && events[next_].offset < offset) ++next_;
    if (next_ == events.size()) continue;
    if (events[next_].offset == offset) return &events[next_++];
    break;
  }
  if (!parse(text.data(), text.data() + text.size(), event_)) return nullptr;
  if (offset >= parsed_until_ && text.size() > 4 * kChunkBytes && worker_count() > 1) {
    parse_ahead(text, offset);
  }
  return &event_;
}

}  // namespace ordeal::checkers
