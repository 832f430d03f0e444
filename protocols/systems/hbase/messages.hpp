#pragma once
// Defines the data model, the messages, and the trace events that properties observe.

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::hbase {

/// Region 0 is META. The regions of the user table follow in the order of their rows.
using RegionId = std::uint64_t;
inline constexpr RegionId kMeta = 0;
/// Counts the assignments of a region. 0 means that it has never been assigned.
using Epoch = std::uint64_t;
/// Identifies one registration of a region server: the number of its ephemeral znode.
using StartCode = std::int64_t;
/// Values by key. A key is "row" or "row_column". An empty value is a tombstone, or an absent cell.
using Cells = std::map<std::string, std::optional<std::int64_t>>;

inline std::string row_of(const std::string& key) { return key.substr(0, key.find('_')); }
inline std::string region_name(RegionId region) {
  return region == kMeta ? "META" : "region" + std::to_string(region);
}

/// Orders the edits of one region.
struct SequenceId {
  Epoch epoch = 0;
  std::uint64_t counter = 0;
  auto operator<=>(const SequenceId&) const = default;
};
BOOST_DESCRIBE_STRUCT(SequenceId, (), (epoch, counter))

/// An atomic change of a region, and a record of the write-ahead log.
struct Edit {
  RegionId region = 0;
  SequenceId id = {};
  Cells cells = {};
};
BOOST_DESCRIBE_STRUCT(Edit, (), (region, id, cells))

enum class Code : std::uint8_t {
  ok,
  mismatch,     ///< checkAndPut found another value.
  closed,       ///< The server has flushed the region, and will never serve it in this epoch.
  unavailable,  ///< The server does not serve the region now. Look it up again.
};
BOOST_DESCRIBE_ENUM(Code, ok, mismatch, closed, unavailable)

struct Result {
  Code code = Code::unavailable;
  Cells cells = {};
};
BOOST_DESCRIBE_STRUCT(Result, (), (code, cells))

// Requests to a region server

/// Reads cells of one row.
struct Get {
  using Reply = Result;
  RegionId region = 0;
  std::vector<std::string> keys;
};
BOOST_DESCRIBE_STRUCT(Get, (), (region, keys))

/// Changes cells of one row atomically, if it has the `expected` cells.
struct Mutate {
  using Reply = Result;
  RegionId region = 0;
  std::int64_t nonce_group = 0;  ///< Distinguishes the clients that one machine has run.
  std::int64_t nonce = 0;        ///< Increases with each mutation of the same client.
  Cells cells;
  Cells expected;
};
BOOST_DESCRIBE_STRUCT(Mutate, (), (region, nonce_group, nonce, cells, expected))

/// Opens a region, or closes it for good in this epoch. The reply is its state: `ok` if it is open.
struct Transition {
  using Reply = Result;
  RegionId region = 0;
  Epoch epoch = 0;
  StartCode server = 0;
  bool close = false;
};
BOOST_DESCRIBE_STRUCT(Transition, (), (region, epoch, server, close))

/// An operator's request to the active master.
struct Move {
  using Reply = Result;
  RegionId region = 0;
  sim::NodeId to;
};
BOOST_DESCRIBE_STRUCT(Move, (), (region, to))

// Trace events

enum class Step : std::uint8_t {
  submitted,     ///< The edit has its sequence id.
  logged,        ///< The edit is durable.
  acknowledged,  ///< The client may learn that the edit succeeded.
  served,        ///< A read has seen these cells of the edit.
};
BOOST_DESCRIBE_ENUM(Step, submitted, logged, acknowledged, served)

struct EditReached {
  Step step = Step::submitted;
  Edit edit;
};
BOOST_DESCRIBE_STRUCT(EditReached, (), (step, edit))

enum class Change : std::uint8_t { opened, replayed, flushed, compacted, closed };
BOOST_DESCRIBE_ENUM(Change, opened, replayed, flushed, compacted, closed)

struct RegionChanged {
  Change change = Change::opened;
  RegionId region = 0;
  Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(RegionChanged, (), (change, region, epoch))

}  // namespace ordeal::protocols::hbase
