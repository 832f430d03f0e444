#include "protocols/algorithms/nakamoto/properties.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::nakamoto {

ChainProperties::ChainProperties(sim::World& world, Options options)
    : WorldProperties(world), options_(std::move(options)) {
  watch<Published>([this](const Published& event) { on_published(event.block); });
  watch<TipChanged>([this](const TipChanged& event) {
    if (event.replaced > 0) held(reorganized_);
    if (event.replaced >= options_.confirmations) held(reversed_);
  });
  watch<PaymentConfirmed>(
      [this](const PaymentConfirmed& event, sim::Node& node) { on_confirmed(event.coin, node); });
  watch<AttackEnded>([this](const AttackEnded& event) {
    ++attacks_;
    reversals_ += event.is_reversed ? 1 : 0;
  });
}

// Walks back only as far as the lowest block, on any branch, that spends the same coin.
void ChainProperties::on_published(const Block& block) {
  parents_[block.id()] = block.parent;
  for (const Coin coin : block.coins) {
    auto& spends = spends_[coin];
    std::string earlier;
    std::string ancestor = block.parent;
    for (auto height = block.height - 1; !spends.empty() && height >= spends.begin()->first;
         --height) {
      if (spends.contains(height) && spends[height].contains(ancestor)) earlier = ancestor;
      ancestor = parents_[ancestor];
    }
    expect(spent_once_, earlier.empty(), [&] {
      return "block " + block.id() + " spends coin " + std::to_string(coin) +
             ", which its ancestor " + earlier + " has already spent";
    });
    spends[block.height].insert(block.id());
  }
}

// Searches the newest blocks itself, so as not to repeat a mistake of Chain::confirmations().
void ChainProperties::on_confirmed(Coin coin, const sim::Node& miner) {
  confirmed_.insert(coin);
  const Chain& chain = miner.program<Miner>()->chain();
  std::uint64_t depth = 1;
  while (depth < options_.confirmations && depth <= chain.height() &&
         std::ranges::count(chain.at(chain.height() + 1 - depth).coins, coin) == 0) {
    ++depth;
  }
  expect(is_deep_, depth >= options_.confirmations, [&] {
    return miner.name() + " confirms the payment of coin " + std::to_string(coin) + " after " +
           std::to_string(depth) + " of " + std::to_string(options_.confirmations) + " blocks";
  });
}

std::string ChainProperties::find_fork() const {
  const sim::Node& first = world_.node(options_.miners.front());
  for (const sim::NodeId id : options_.miners) {
    const Miner* miner = world_.node(id).program<Miner>();
    if (miner == nullptr) return world_.node(id).name() + " is down";
    const std::string tip = first.program<Miner>()->chain().tip();
    if (miner->chain().tip() == tip) continue;
    return "the tip of " + first.name() + " is " + tip + ", and that of " + world_.node(id).name() +
           " is " + miner->chain().tip();
  }
  return "";
}

std::string ChainProperties::find_missing_payment() const {
  const sim::Node& first = world_.node(options_.miners.front());
  const Miner* miner = first.program<Miner>();
  for (const Coin coin : confirmed_) {
    if (miner != nullptr && miner->chain().confirmations(coin) > 0) continue;
    return "the payment of coin " + std::to_string(coin) +
           " was confirmed, but is not on the chain of " + first.name();
  }
  return "";
}

// New forks arise at any time, so the run ends at the first instant that has none.
sim::Duration ChainProperties::extend_run() {
  constexpr std::uint64_t kExtensionsMax = 300;
  is_healed_ = true;
  if (find_fork().empty() && find_missing_payment().empty()) return {};
  return ++extensions_ <= kExtensionsMax ? options_.block_interval : sim::Duration{};
}

void ChainProperties::check_liveness() {
  expect_eventually(converge_, find_fork(), is_healed_);
  expect_eventually(remain_, find_missing_payment(), is_healed_);
}

std::vector<Diagnostic> ChainProperties::diagnostics() const {
  if (attacks_ == 0) return {};
  const std::uint64_t basis_points = (reversals_ * 10'000 + attacks_ / 2) / attacks_;
  return {{"Double spends",
           {std::to_string(reversals_) + " of " + std::to_string(attacks_) +
            " attempts succeeded (" + std::to_string(basis_points / 100) + '.' +
            std::to_string(100 + basis_points % 100).substr(1) + "%)"}}};
}

}  // namespace ordeal::protocols::nakamoto
