// Implements the double spend of Nakamoto 2008, section 11, repeated for as long as the run lasts.
// The attacker secretly mines a block that spends a coin, pays a merchant with the same coin, and
// publishes its branch once the merchant has delivered and the branch is the longest. That first
// block turns the paper's "catching up" into overtaking, which honest miners require.

#include <utility>

#include "protocols/algorithms/nakamoto/miner.hpp"

namespace ordeal::protocols::nakamoto {
namespace {

// An attacker with 30% recovers from this deficit less than once in 20 million attempts.
constexpr std::uint64_t kDeficitMax = 20;

}  // namespace

void Miner::mine_secretly() {
  if (secret_.empty()) {
    Coin coin = kFirstAttackerCoin + static_cast<Coin>(++last_number_);
    while (chain_.confirmations(coin) > 0) ++coin;  // A crash forgets abandoned attempts.
    secret_.push_back({node_.name(), last_number_, chain_.tip(), chain_.height() + 1, {coin}});
    has_merchant_delivered_ = false;
  } else if (has_merchant_delivered_ || options_.head_start == Options::HeadStart::mined) {
    extend_secret_branch();
  }
  const Coin coin = secret_.front().coins.front();
  if (chain_.confirmations(coin) == 0) broadcast(Payment{coin});
  review_attack();
}

void Miner::extend_secret_branch() {
  const Block& last = secret_.back();
  secret_.push_back({node_.name(), ++last_number_, last.id(), last.height + 1, {}});
}

void Miner::review_attack() {
  if (secret_.empty()) return;
  if (!has_merchant_delivered_) {
    if (chain_.confirmations(secret_.front().coins.front()) < options_.confirmations) return;
    has_merchant_delivered_ = true;
    if (options_.head_start == Options::HeadStart::expected) {
      sim::Duration left = options_.block_interval *
                           static_cast<std::int64_t>(100 * options_.confirmations) /
                           static_cast<std::int64_t>(100 - options_.attacker_percent);
      while ((left -= draw_mining_time()) > sim::Duration::zero()) extend_secret_branch();
    }
  }
  const bool is_longest = secret_.back().height > chain_.height();
  if (!is_longest && chain_.height() < secret_.back().height + kDeficitMax) return;
  node_.emit(AttackEnded{is_longest});
  std::vector<Block> branch = std::exchange(secret_, {});
  if (is_longest) publish(std::move(branch));
}

}  // namespace ordeal::protocols::nakamoto
