#include "protocols/algorithms/nakamoto/miner.hpp"

#include <algorithm>

namespace ordeal::protocols::nakamoto {

constexpr std::size_t kSmallBlockMax = 3;  // payments

Miner::Miner(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      is_attacker_(options.attacker_percent > 0 && node.id() == options.miners.back()),
      file_(node, "blocks"),
      chain_(options.rules) {
  file_.recover([&](const Block& block) {
    chain_.add(block);
    if (block.miner == node_.name()) last_number_ = std::max(last_number_, block.number);
  });
}

// Mining is memoryless, so a miner need not start again when its tip changes.
void Miner::start() {
  node_.take_role(is_attacker_ ? "attacker" : "miner", 0);
  while (true) {
    node_.sleep(draw_mining_time());
    if (is_attacker_) {
      mine_secretly();
      continue;
    }
    const std::vector<Coin> coins(chain_.pending().begin(), chain_.pending().end());
    publish({{node_.name(), ++last_number_, chain_.tip(), chain_.height() + 1, coins}});
  }
}

// The honest miners have equal shares of the remaining hash power.
sim::Duration Miner::draw_mining_time() {
  const auto percent = static_cast<std::int64_t>(options_.attacker_percent);
  const std::int64_t honest = std::ssize(options_.miners) - (percent > 0 ? 1 : 0);
  const sim::Duration mean = is_attacker_
                                 ? options_.block_interval * 100 / percent
                                 : options_.block_interval * 100 * honest / (100 - percent);
  return node_.draw("proof_of_work", sim::Distribution::exponential(mean));
}

void Miner::adopt(const Block& block) {
  const std::uint64_t height = chain_.height();
  const std::uint64_t replaced = chain_.add(block);
  if (chain_.height() > height) node_.emit(TipChanged{chain_.tip(), replaced});
}

// The blocks join the chain only when they are durable, because a peer may ask for it at any time.
void Miner::publish(std::vector<Block> blocks) {
  for (const Block& block : blocks) file_.append(block);
  file_.sync();
  for (const Block& block : blocks) {
    node_.emit(Published{block});
    adopt(block);
  }
  broadcast(Blocks{std::move(blocks)});
}

// Each attempt to find the fork goes twice as far back as the one before.
void Miner::on(const Blocks& message, sim::NodeId from) {
  const Block& first = message.blocks.front();
  if (!chain_.contains(first.parent)) {
    const std::uint64_t back = std::min<std::uint64_t>(message.blocks.size(), first.height - 1);
    return node_.send(from, GetBlocks{first.height - back});
  }
  for (const Block& block : message.blocks) {
    if (chain_.contains(block.id())) continue;
    if (block.coins.size() > kSmallBlockMax && !options_.rules.large_blocks_are_valid) break;
    file_.append(block);
    adopt(block);
  }
  if (is_attacker_) review_attack();
}

void Miner::on(const GetBlocks& request, sim::NodeId from) {
  Blocks response;
  for (std::uint64_t height = request.height; height <= chain_.height(); ++height) {
    response.blocks.push_back(chain_.at(height));
  }
  if (!response.blocks.empty()) node_.send(from, std::move(response));
}

void Miner::on(const Payment& payment, sim::NodeId /*from*/) { chain_.add_payment(payment.coin); }

Confirmed Miner::on(const Pay& request, sim::NodeId /*from*/) {
  if (chain_.add_payment(request.coin)) broadcast(Payment{request.coin});
  if (chain_.confirmations(request.coin) < options_.confirmations) return {};
  node_.emit(PaymentConfirmed{request.coin});
  return {{request.coin}};
}

Confirmed Miner::on(const Read& /*request*/, sim::NodeId /*from*/) {
  Confirmed response;
  for (std::uint64_t height = 1; height + options_.confirmations <= chain_.height() + 1; ++height) {
    for (const Coin coin : chain_.at(height).coins) {
      if (!is_attackers(coin)) response.coins.push_back(coin);
    }
  }
  // The earlier payments are at least as deep as the last.
  if (!response.coins.empty()) node_.emit(PaymentConfirmed{response.coins.back()});
  return response;
}

}  // namespace ordeal::protocols::nakamoto
