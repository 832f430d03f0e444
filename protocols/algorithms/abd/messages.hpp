#pragma once
// Defines the requests that readers and writers send to replicas. Sources: H. Attiya, A. Bar-Noy,
// D. Dolev, "Sharing Memory Robustly in Message-Passing Systems" (1995), and N. Lynch, A.
// Shvartsman (1997) for the tags that allow multiple writers. Messages may be lost, duplicated or
// delayed; both requests are idempotent.

#include <compare>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/core/described.hpp"

namespace ordeal::protocols::abd {

/// A logical timestamp that orders the writes to a register. Ties on `number` are broken by the
/// writer's id. {0, 0} is the tag of the initial value.
struct Tag {
  std::uint64_t number = 0;
  std::uint64_t writer = 0;
  auto operator<=>(const Tag&) const = default;
};
BOOST_DESCRIBE_STRUCT(Tag, (), (number, writer))

/// A register value and the tag of the write that produced it.
struct Tagged {
  Tag tag;
  std::optional<std::int64_t> value;  ///< empty before the first write
};
BOOST_DESCRIBE_STRUCT(Tagged, (), (tag, value))

/// Phase 1 request: asks for the replica's current tag and value.
struct Query {
  using Reply = Tagged;
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Query, (), (key))

/// Confirms that the replica durably stores the update's tag or a greater one.
struct Updated {
  Tag tag;  ///< the replica's tag after the update
};
BOOST_DESCRIBE_STRUCT(Updated, (), (tag))

/// Phase 2 request: asks the replica to store `tagged` unless it already has a greater tag.
struct Update {
  using Reply = Updated;
  std::string key;
  Tagged tagged;
};
BOOST_DESCRIBE_STRUCT(Update, (), (key, tagged))

}  // namespace ordeal::protocols::abd
