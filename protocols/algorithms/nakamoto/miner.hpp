#pragma once
// Implements a miner (Nakamoto 2008, section 5), which may be the attacker of section 11.

#include <chrono>
#include <cstdint>
#include <vector>

#include "protocols/algorithms/nakamoto/chain.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::nakamoto {

struct Options {
  /// How far the attacker gets while the merchant waits for confirmations.
  enum class HeadStart : std::uint8_t {
    mined,    ///< It mines for as long as the wait really takes.
    expected  ///< It mines for the wait's expected duration, as the paper assumes.
  };
  std::vector<sim::NodeId> miners;  ///< If there is an attacker, it is the last.
  Rules rules;
  sim::Duration block_interval = std::chrono::milliseconds(100);
  std::uint64_t confirmations = 3;
  std::uint64_t attacker_percent = 0;
  HeadStart head_start = HeadStart::mined;
};

/// Consecutive blocks of one branch.
struct Blocks {
  std::vector<Block> blocks;
};
BOOST_DESCRIBE_STRUCT(Blocks, (), (blocks))
/// Requests the receiver's main chain from `height` on.
struct GetBlocks {
  std::uint64_t height = 0;
};
BOOST_DESCRIBE_STRUCT(GetBlocks, (), (height))
struct Payment {
  Coin coin = 0;
};
BOOST_DESCRIBE_STRUCT(Payment, (), (coin))
struct Confirmed {
  std::vector<Coin> coins;
};
BOOST_DESCRIBE_STRUCT(Confirmed, (), (coins))
/// Submits a payment. The response has the coin if the payment is confirmed.
struct Pay {
  using Reply = Confirmed;
  Coin coin = 0;
};
BOOST_DESCRIBE_STRUCT(Pay, (), (coin))
/// Requests all confirmed payments of clients.
struct Read {
  using Reply = Confirmed;
};
BOOST_DESCRIBE_STRUCT(Read, (), ())

// Trace events
struct Published {
  Block block;
};
BOOST_DESCRIBE_STRUCT(Published, (), (block))
struct TipChanged {
  std::string tip;
  std::uint64_t replaced = 0;  ///< the depth of the reorganization
};
BOOST_DESCRIBE_STRUCT(TipChanged, (), (tip, replaced))
struct PaymentConfirmed {
  Coin coin = 0;
};
BOOST_DESCRIBE_STRUCT(PaymentConfirmed, (), (coin))
struct AttackEnded {
  bool is_reversed = false;
};
BOOST_DESCRIBE_STRUCT(AttackEnded, (), (is_reversed))

class Miner {
 public:
  using Handles = sim::Handles<Blocks, GetBlocks, Payment, Pay, Read>;

  Miner(sim::Node& node, const Options& options);
  void start();
  void on(const Blocks& message, sim::NodeId from);
  void on(const GetBlocks& request, sim::NodeId from);
  void on(const Payment& payment, sim::NodeId from);
  Confirmed on(const Pay& request, sim::NodeId from);
  Confirmed on(const Read& request, sim::NodeId from);

  const Chain& chain() const { return chain_; }

 private:
  sim::Duration draw_mining_time();
  void adopt(const Block& block);
  void publish(std::vector<Block> blocks);
  void broadcast(const auto& message) {
    for (const sim::NodeId peer : options_.miners) {
      if (peer != node_.id()) node_.send(peer, message);
    }
  }

  // attack.cpp
  void mine_secretly();
  void extend_secret_branch();
  void review_attack();

  sim::Node& node_;
  const Options& options_;
  const bool is_attacker_;

  // Durable. A miner syncs its own blocks before it publishes them, so no block is ever lost.
  RecordFile<Block> file_;
  Chain chain_;
  std::uint64_t last_number_ = 0;

  // Volatile. The first block of `secret_` spends the coin that the merchant is paid with.
  std::vector<Block> secret_;
  bool has_merchant_delivered_ = false;
};

}  // namespace ordeal::protocols::nakamoto
