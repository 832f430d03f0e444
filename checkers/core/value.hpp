#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/intern_index.hpp"

namespace ordeal::checkers {

enum class ValueKind : std::uint8_t { nil, integer, string, list };

/// The input or output of an operation: nil, an int64, a string or a list of values. It is 16 bytes
/// and trivially copyable. Strings and lists are ids interned in a ValuePool, so values are
/// compared and hashed without reading their contents.
///
/// Operator < is a stable total order, by kind and then by number or first appearance. It is meant
/// for sorting only, and is not alphabetical for strings.
///
/// REQUIRES: values from different pools are never mixed. Copies of a History share one pool.
class Value {
 public:
  constexpr Value() = default;
  static constexpr Value nil() { return {}; }
  static constexpr Value integer(std::int64_t number) { return Value(ValueKind::integer, number); }

  constexpr ValueKind kind() const { return kind_; }
  constexpr bool is_nil() const { return kind_ == ValueKind::nil; }
  constexpr bool is_integer() const { return kind_ == ValueKind::integer; }
  constexpr bool is_string() const { return kind_ == ValueKind::string; }
  constexpr bool is_list() const { return kind_ == ValueKind::list; }

  /// REQUIRES: is_integer().
  constexpr std::int64_t as_integer() const { return payload_; }
  /// Returns the value's id in its pool.
  /// REQUIRES: is_string() or is_list().
  constexpr std::uint32_t pool_id() const { return static_cast<std::uint32_t>(payload_); }

  constexpr std::uint64_t hash() const {
    return mix64(static_cast<std::uint64_t>(payload_) ^ (static_cast<std::uint64_t>(kind_) << 61));
  }

  friend constexpr bool operator==(const Value&, const Value&) = default;
  friend constexpr std::strong_ordering operator<=>(const Value&, const Value&) = default;

 private:
  friend class ValuePool;
  constexpr Value(ValueKind kind, std::int64_t payload) : kind_(kind), payload_(payload) {}

  ValueKind kind_ = ValueKind::nil;
  std::int64_t payload_ = 0;
};

/// An arena for list elements. Chunks never move, so growing copies nothing and never temporarily
/// doubles memory use. The overhead is 8 bytes per list.
class ListStore {
 public:
  /// Longer lists get a dedicated chunk.
  static constexpr std::size_t kShortMax = 0x1000;

  /// Stores a list and returns its id, counting from 0. Reserves space for `spare` more elements
  /// after a short list.
  /// REQUIRES: `elements` does not point into this store's most recent chunk.
  std::uint32_t add(std::span<const Value> elements, std::size_t spare = 0);
  /// Stores a list that shares memory with the short list `id`, and returns the new id.
  /// REQUIRES: one list is a prefix of the other, and `elements` fits in the reserved space.
  std::uint32_t add_sharing(std::uint32_t id, std::span<const Value> elements);
  std::uint32_t next_id() const { return static_cast<std::uint32_t>(locations_.size()); }
  std::span<const Value> elements(std::uint32_t id) const {
    const ListLocation& location = locations_[id];
    const std::vector<Value>& chunk = chunks_[location.chunk];
    return {chunk.data() + location.first,
            location.size == kDedicatedChunk ? chunk.size() : location.size};
  }

 private:
  static constexpr std::uint16_t kDedicatedChunk = 0xFFFF;
  struct ListLocation {
    std::uint32_t chunk;
    std::uint16_t first;
    std::uint16_t size;  // kDedicatedChunk for a long list with a dedicated chunk
  };

  std::vector<std::vector<Value>> chunks_;
  std::vector<ListLocation> locations_;
  std::optional<std::uint32_t> open_;  // current chunk for short lists
};

/// Owns and interns the strings and lists that Values refer to. The pool only grows, and ids follow
/// first appearance. Holds at most 2^32 - 1 strings and as many lists.
class ValuePool {
 public:
  Value string(std::string_view text);
  Value list(std::span<const Value> elements);
  /// Stores a list without interning it, for transactions and micro-operations. Interning millions
  /// of these cost a cache miss each, a third of the parsing time. The result is == to an earlier
  /// equal list only if that list is recent, so compare such lists with is_same().
  Value unindexed_list(std::span<const Value> elements);
  /// Stores the result of reading `key` in a list-append history, also without interning. Versions
  /// of a key are prefixes of one another, so successive reads share their elements and need no
  /// hashing.
  Value version_list(Value key, std::span<const Value> elements);

  /// Frees all lists. Strings stay valid.
  /// REQUIRES: no list created so far is used again.
  void discard_lists();

  /// Returns true if the values have equal contents. Differs from == only for lists that are not
  /// interned.
  bool is_same(Value a, Value b) const;

  /// Return the contents of a string or list. The text is valid until the next call to string(),
  /// and the elements for the lifetime of the pool.
  /// REQUIRES: the value is a string or a list, respectively, from this pool.
  std::string_view text_of(Value string_value) const;
  std::span<const Value> elements_of(Value list_value) const {
    return lists_.elements(list_value.pool_id());
  }

  /// Returns the string with this id; see Value::pool_id().
  std::string_view text_of_id(std::uint32_t id) const;

  /// Format a value for display: nil, 7, "a", [1 "b"]. plain() omits the quotes of a top-level
  /// string, for keys and processes.
  std::string text(Value value) const;
  std::string plain(Value value) const;

 private:
  std::vector<char> characters_;
  std::vector<std::uint64_t> string_ends_;
  InternIndex string_index_;
  std::array<std::uint32_t, 64> recent_strings_{};  // cache of id + 1 for frequent strings
  ListStore lists_;
  InternIndex list_index_;
  std::vector<std::uint64_t> recent_lists_;  // cache by hash: upper half of the hash, and id + 1
  struct Versions {
    Value key;
    std::uint32_t latest = 0;
    std::uint32_t longest = 0;
    std::size_t slot_capacity = 0;  // capacity of the longest version's storage; 0 if unused
  };
  std::vector<Versions> recent_versions_;  // cache by hash of the key
};

}  // namespace ordeal::checkers
