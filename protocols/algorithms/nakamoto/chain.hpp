#pragma once
// Holds the blocks that one miner knows, and the ledger of its longest chain.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::nakamoto {

/// The safety and liveness rules. Each variant turns one off.
struct Rules {
  bool longest_chain_wins = true;
  bool large_blocks_are_valid = true;
  bool coin_is_spent_once = true;
  bool orphaned_payments_return = true;
};

/// Identifies a coin. Two payments of the same coin conflict.
using Coin = std::int64_t;
/// The coins from this one on belong to the attacker.
inline constexpr Coin kFirstAttackerCoin = 1'000'000'000;
inline bool is_attackers(Coin coin) { return coin >= kFirstAttackerCoin; }

struct Block {
  std::string miner;
  std::uint64_t number = 0;  ///< Counts the blocks of `miner`.
  std::string parent;        ///< An id; empty for the genesis block.
  std::uint64_t height = 0;  ///< 1 for a child of the genesis block.
  std::vector<Coin> coins;   ///< The payments.

  /// Returns a name such as "n1.4", which stands for the block's hash.
  std::string id() const { return miner + '.' + std::to_string(number); }
};
BOOST_DESCRIBE_STRUCT(Block, (), (miner, number, parent, height, coins))

class Chain {
 public:
  explicit Chain(Rules rules) : rules_(rules) {}

  bool contains(const std::string& id) const { return id.empty() || blocks_.contains(id); }
  /// Stores `block`, and adopts its branch if that is now the longest. Of equally long branches,
  /// the first one stays. Returns the number of blocks that left the main chain.
  /// REQUIRES: contains(block.parent), and not contains(block.id()).
  std::uint64_t add(const Block& block);
  /// Makes a payment pending unless it is known. Returns true if it was new.
  bool add_payment(Coin coin);

  std::uint64_t height() const { return main_.size(); }
  std::string tip() const { return main_.empty() ? "" : main_.back()->id(); }
  /// Returns a block of the main chain. REQUIRES: 1 <= `level` <= height().
  const Block& at(std::uint64_t level) const { return *main_[level - 1]; }
  /// Returns the number of blocks from the one that spends `coin` to the tip; 0 if it is unspent.
  std::uint64_t confirmations(Coin coin) const;
  /// Returns the payments that are known but not on the main chain.
  const std::set<Coin>& pending() const { return pending_; }

 private:
  void connect(const Block& block);
  void disconnect_tip();

  const Rules rules_;
  std::map<std::string, Block> blocks_;
  std::vector<const Block*> main_;
  std::map<Coin, std::uint64_t> spent_at_;  // heights on the main chain
  std::set<Coin> pending_;                  // disjoint from `spent_at_`
};

}  // namespace ordeal::protocols::nakamoto
