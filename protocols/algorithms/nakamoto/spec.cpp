#include "protocols/algorithms/nakamoto/spec.hpp"

#include <algorithm>

#include "protocols/algorithms/nakamoto/properties.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/protocol_client.hpp"

namespace ordeal::protocols::nakamoto {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("first_chain_wins", options.rules.longest_chain_wins,
              "a miner never switches to a longer branch: a fork lasts forever"),
      Variant("reject_large_blocks", options.rules.large_blocks_are_valid,
              "a miner rejects a valid block with more than three payments: the chain splits"),
      Variant("spend_twice", options.rules.coin_is_spent_once,
              "a payment stays pending after a block has included it: its coin is spent again"),
      Variant("drop_orphaned_payments", options.rules.orphaned_payments_return,
              "the payments of a replaced block are not mined again: a confirmed payment is lost"),
  };
}

std::vector<Setting> settings(Options& options) {
  using enum Options::HeadStart;
  return {
      Setting::timeout("block_interval", options.block_interval,
                       "the mean time between two blocks of all miners together"),
      Setting::count("confirmations", options.confirmations,
                     "a payment is confirmed once it is this many blocks deep"),
      Setting::choice("attacker", options.attacker_percent,
                      {{"none", 0},
                       {"10%", 10},
                       {"15%", 15},
                       {"20%", 20},
                       {"25%", 25},
                       {"30%", 30},
                       {"35%", 35},
                       {"40%", 40},
                       {"45%", 45},
                       {"60%", 60}},
                      "the hash power of the last node, which then attempts double spends"),
      Setting::choice("head_start", options.head_start, {{"mined", mined}, {"expected", expected}},
                      "while the merchant waits, the attacker mines for the actual time, or for "
                      "the expected time as in the paper's calculation")
          .needs_non_default(options.attacker_percent),
  };
}

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.miners = cluster.nodes;
  return options;
}

std::string validate(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values);
  return options.attacker_percent > 0 && nodes < 2 ? "an attacker needs a second node" : "";
}

// `add x 7` pays with coin 7 and waits for the confirmation. `read x` lists the confirmed payments.
class Wallet final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  Outcome perform(const Operation& operation) override {
    const bool is_read = operation.function == Function::read;
    if (operation.key != "x") return Outcome::failed("the ledger has only the key x");
    if (!is_read && is_attackers(operation.value))
      return Outcome::failed("the coin is the attacker's");
    const sim::Node* chosen = machine_.world().find(operation.through);
    start_timeout();
    while (has_time()) {
      const sim::NodeId miner =
          chosen ? chosen->id() : options_.miners[next_ % options_.miners.size()];
      const sim::Duration limit = std::min(client_.timeout / 4, time_left());
      const auto response = is_read ? machine_.call(miner, Read{}, limit)
                                    : machine_.call(miner, Pay{operation.value}, limit);
      if (response && (is_read || !response->coins.empty())) {
        Outcome outcome = Outcome::ok();
        if (is_read) outcome.values = response->coins;
        outcome.served_by = machine_.world().node(miner).name();
        return outcome;
      }
      if (!response) ++next_;
      machine_.sleep(std::min(options_.block_interval, client_.timeout / 4));
    }
    return is_read ? Outcome::failed("timeout") : Outcome::in_doubt("timeout");
  }

 private:
  std::size_t next_ = id_ - 1;
};

void watch_chains(sim::World& world, const StateCallback& report) {
  world.watch<TipChanged>([report](const TipChanged&, sim::Node& node) {
    constexpr std::uint64_t kShownMax = 6;
    const Chain& chain = node.program<Miner>()->chain();
    StateRow row{"chain", {}};
    for (auto height = chain.height() - std::min(chain.height(), kShownMax);
         height < chain.height(); ++height) {
      std::string cell = chain.at(height + 1).id();
      for (const Coin coin : chain.at(height + 1).coins) cell += '+' + std::to_string(coin);
      row.cells.push_back(cell);
    }
    report(node, {{"height", {std::to_string(chain.height())}}, row});
  });
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "nakamoto";
  spec.paper = "S. Nakamoto: Bitcoin: A Peer-to-Peer Electronic Cash System, 2008";
  declare_options(spec, settings, variants);
  spec.validate_settings = validate;
  spec.clients.workloads = {"set"};
  spec.clients.unsupported_functions = {"remove"};
  spec.clients.checkers = {{"set", ""}};  // Any confirmation can be undone.
  spec.vocabulary.roles = {"miner", "attacker"};
  spec.vocabulary.messages = messages_of<Miner>();
  spec.fuzz = fuzz_spec;
  spec.boot = program_factory<Miner>(options_of);
  spec.client = client_factory<Wallet>(options_of);
  spec.properties = properties_factory<ChainProperties>(options_of);
  spec.diagrams.watch_states = watch_chains;
  return spec;
}

}  // namespace ordeal::protocols::nakamoto
