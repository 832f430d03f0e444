#pragma once
// Implements the state machine of one shard: its rows, the locks of prepared transactions, and its
// part in a move. All of it is replicated, so a new leader continues where the old one stopped.
// Locking is two-phase and never waits, so there are no deadlocks: a conflict aborts the newcomer.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/systems/sharded_store/messages.hpp"
#include "protocols/systems/sharded_store/options.hpp"

namespace ordeal::protocols::sharded_store {

/// The keys that a transaction locks: exclusively with the buffered value, or shared without one.
using Accesses = std::map<std::string, std::optional<Elements>>;

/// A session's latest yes vote. A coordinator's successor asks for it to answer the client's retry.
struct LastVote {
  std::uint64_t number = 0;
  Executed result;
};
BOOST_DESCRIBE_STRUCT(LastVote, (), (number, result))

struct ShardState {
  Rows rows = {};  ///< No value is empty. Includes the copy of a range that is arriving.
  /// Exact for the keys that this shard owns. For other keys, it names some other shard.
  RangeMap ranges;
  commit::Record transactions = {};
  std::map<commit::TransactionId, Accesses> prepared = {};  ///< Same ids as `in_doubt`.
  std::map<std::uint64_t, LastVote> votes = {};             ///< By session.
  std::uint64_t last_move = 0;        ///< The latest move begun as source or installed as target.
  std::optional<Move> outgoing = {};  ///< From HandOff until Drop.
  Rows changes = {};                  ///< Writes to `outgoing` since HandOff; empty for a deletion.
};
BOOST_DESCRIBE_STRUCT(ShardState, (),
                      (rows, ranges, transactions, prepared, votes, last_move, outgoing, changes))

class Shard {
 public:
  using Commands = sim::Handles<Execute, Lock, commit::Decide, commit::Finish, HandOff, Copy,
                                Freeze, Install, Drop>;
  using Queries = sim::Handles<Read, ListKeys>;

  /// Uses `node` only to emit events.
  Shard(sim::Node& node, ShardIndex self, const RangeMap& ranges, const Rules& rules)
      : state{.ranges = ranges}, node_(node), self_(self), rules_(rules) {}

  Executed query(const Read& read) const;
  Keys query(const ListKeys& request) const;
  Executed apply(const Execute& request);
  Locked apply(const Lock& request);
  commit::Decision apply(const commit::Decide& decide) { return state.transactions.decide(decide); }
  commit::Finished apply(const commit::Finish& request);

  HandOffStatus apply(const HandOff& request);
  Done apply(const Copy& copy);
  /// REQUIRES, for Freeze and Drop: `state.outgoing` is set.
  Done apply(const Freeze& freeze);
  Done apply(const Drop& drop);
  Done apply(const Install& install);

  const commit::Record& transactions() const { return state.transactions; }
  bool owns(const std::string& key) const { return state.ranges.owner(key) == self_; }
  /// Returns true if a prepared transaction has a lock in `range`.
  bool has_locks(const Range& range) const;
  Rows rows_in(const Range& range) const;

  ShardState state;

 private:
  Executed evaluate(const std::vector<Step>& steps, Accesses& accesses) const;
  bool is_blocked(const std::string& key, bool writes) const;
  std::vector<std::string> write_all(const Accesses& accesses);
  void write(const std::string& key, const Elements& value);
  bool is_stale(const Move& move) const;

  sim::Node& node_;
  const ShardIndex self_;
  const Rules rules_;
};

}  // namespace ordeal::protocols::sharded_store
