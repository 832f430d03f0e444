#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "checkers/core/value.hpp"

namespace ordeal::checkers {

/// The tokens of an event in the form that nearly all lines of a register history have:
///   {"process":3,"type":"ok","f":"cas","key":"x","value":[3,7],"time":12004}
///   {:process 3, :type :ok, :f :cas, :key "x", :value [3 7], :time 12004}
/// Finding them needs no ValuePool, so it is fast and several threads can do it. Anything else,
/// including every malformed event, is left to the general parsers.
struct PlainEvent {
  static constexpr std::size_t kBytesMax = 512;

  enum Name : std::uint8_t { index, time, process, type, f, key, value, error, node };
  static constexpr std::size_t kNames = 9;
  /// Only "value" can be a pair, and not of keywords.
  enum class Kind : std::uint8_t { nil, integer, string, keyword, pair };
  struct Token {
    std::int64_t number;
    std::uint16_t begin;  ///< offset from the opening brace
    std::uint16_t size;   ///< including quotes and brackets
    Kind kind;
    Name name;

    std::string_view source(const char* event) const { return {event + begin, size}; }
    /// Returns a string without its quotes, or a keyword without its colon.
    std::string_view unquoted(const char* event) const {
      return {event + begin + 1, size - (kind == Kind::string ? 2U : 1U)};
    }
  };

  std::array<Token, kNames> members;  ///< in file order; "type" and "f" are present and are words
  std::array<Token, 2> pair;
  std::uint16_t member_count;
  std::uint16_t size;    ///< in bytes, up to and including the closing brace
  std::uint64_t offset;  ///< in the input

  /// Returns the value of a token, as the general parsers would. `event` points to the opening
  /// brace.
  Value value_of(const Token& token, const char* event, ValuePool& pool) const {
    if (token.kind == Kind::integer) return Value::integer(token.number);
    if (token.kind == Kind::nil) return Value::nil();
    return interned(token, event, pool);
  }

 private:
  Value interned(const Token& token, const char* event, ValuePool& pool) const;
};

/// Finds plain events. With several workers (core/workers.hpp), it parses all buffered lines ahead.
class PlainEvents {
 public:
  explicit PlainEvents(bool is_json) : is_json_(is_json) {}

  /// Returns the event at the start of `text`, or null if it is not plain. `offset` is the position
  /// of `text` in the input. The result is valid until the next call.
  /// REQUIRES: `text` is followed by '\0', and `offset` increases from call to call.
  const PlainEvent* at(std::string_view text, std::uint64_t offset);

 private:
  bool parse(const char* text, const char* end, PlainEvent& event) const;
  void parse_ahead(std::string_view text, std::uint64_t offset);

  bool is_json_;
  PlainEvent event_{};
  std::vector<std::vector<PlainEvent>> chunks_;  // parsed ahead
  std::size_t chunk_ = 0;
  std::size_t next_ = 0;  // in chunks_[chunk_]
  std::uint64_t parsed_until_ = 0;
};

}  // namespace ordeal::checkers
