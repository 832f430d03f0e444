#pragma once
// Checks the guarantees that Nakamoto consensus gives with certainty, and counts the reversals that
// it only makes unlikely.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "protocols/algorithms/nakamoto/miner.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::nakamoto {

class ChainProperties final : public WorldProperties {
 public:
  ChainProperties(sim::World& world, Options options);
  sim::Duration extend_run() override;
  void check_liveness() override;
  std::vector<Diagnostic> diagnostics() const override;

 private:
  void on_published(const Block& block);
  void on_confirmed(Coin coin, const sim::Node& miner);
  /// These return a description of the first problem, or an empty string.
  std::string find_fork() const;
  std::string find_missing_payment() const;

  const Options options_;
  std::map<std::string, std::string> parents_;                             // by block
  std::map<Coin, std::map<std::uint64_t, std::set<std::string>>> spends_;  // blocks, by height
  std::set<Coin> confirmed_;
  std::uint64_t attacks_ = 0, reversals_ = 0, extensions_ = 0;
  bool is_healed_ = false;  // Only a run with a recovery phase is offered an extension.

  const std::size_t spent_once_ = declare("coin-is-spent-once", PropertyKind::always);
  const std::size_t is_deep_ = declare("confirmed-is-deep", PropertyKind::always);
  const std::size_t converge_ = declare("chains-converge", PropertyKind::eventually);
  const std::size_t remain_ = declare("confirmed-payments-return", PropertyKind::eventually);
  const std::size_t reorganized_ = declare("chain-reorganized", PropertyKind::sometimes);
  const std::size_t reversed_ = declare("confirmed-block-replaced", PropertyKind::sometimes);
};

}  // namespace ordeal::protocols::nakamoto
