#include "protocols/algorithms/nakamoto/chain.hpp"

namespace ordeal::protocols::nakamoto {

std::uint64_t Chain::add(const Block& block) {
  const Block* stored = &blocks_.emplace(block.id(), block).first->second;
  const bool may_adopt = rules_.longest_chain_wins || block.parent == tip();
  if (block.height <= height() || !may_adopt) {
    if (!rules_.orphaned_payments_return) return 0;
    for (const Coin coin : block.coins) add_payment(coin);
    return 0;
  }
  std::vector<const Block*> branch;  // from the new tip down to the fork
  while (stored != nullptr && (stored->height > height() || &at(stored->height) != stored)) {
    branch.push_back(stored);
    stored = stored->parent.empty() ? nullptr : &blocks_.at(stored->parent);
  }
  const std::uint64_t replaced = height() - (branch.back()->height - 1);
  for (std::uint64_t i = 0; i < replaced; ++i) disconnect_tip();
  for (; !branch.empty(); branch.pop_back()) connect(*branch.back());
  return replaced;
}

bool Chain::add_payment(Coin coin) {
  return !spent_at_.contains(coin) && pending_.insert(coin).second;
}

std::uint64_t Chain::confirmations(Coin coin) const {
  const auto spent = spent_at_.find(coin);
  return spent == spent_at_.end() ? 0 : height() - spent->second + 1;
}

void Chain::connect(const Block& block) {
  main_.push_back(&block);
  for (const Coin coin : block.coins) {
    spent_at_[coin] = block.height;
    if (rules_.coin_is_spent_once) pending_.erase(coin);
  }
}

void Chain::disconnect_tip() {
  for (const Coin coin : main_.back()->coins) {
    spent_at_.erase(coin);
    if (rules_.orphaned_payments_return) pending_.insert(coin);
  }
  main_.pop_back();
}

}  // namespace ordeal::protocols::nakamoto
