#include "protocols/systems/corda/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/variant.hpp"
#include "protocols/systems/corda/client.hpp"
#include "protocols/systems/corda/notary.hpp"
#include "protocols/systems/corda/party.hpp"
#include "protocols/systems/corda/properties.hpp"

namespace ordeal::protocols::corda {
namespace {

constexpr std::uint64_t kNotariesMax = 26;  // Their names end in a letter.

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"no_uniqueness_check",
        "the notary signs without checking for consumed inputs: a state is spent twice"},
       &Rules::notary_rejects_conflicts},
      {{"retry_conflicts_with_itself",
        "the notary treats a repeated request as a double spend: the flow fails, but its inputs "
        "are consumed"},
       &Rules::notary_is_idempotent},
      {{"time_window_before_retry",
        "the notary rejects a late retry of a transaction that it has signed: the flow fails, but "
        "its inputs are consumed (Corda pull request 3004)"},
       &Rules::retry_ignores_time_window},
      {{"accept_unnotarized",
        "a transaction is valid without the notary's signature: a state is spent twice"},
       &Rules::requires_notary_signature},
      {{"accept_any_notary",
        "a transaction may have another notary than its inputs: a state is spent once per notary"},
       &Rules::inputs_have_same_notary},
      {{"accept_unsigned", "a transaction is valid without the owners' signatures: cash is stolen"},
       &Rules::requires_owner_signatures},
      {{"trust_backchain",
        "the dependencies of a transaction are not verified: counterfeit cash is accepted"},
       &Rules::verifies_backchain},
      {{"notarize_without_checkpoint",
        "a flow does not store its transaction before notarization: after a crash, the inputs are "
        "consumed by a transaction that no node has"},
       &Rules::checkpoints_before_notarizing},
      {{"message_id_in_second_commit",
        "the id of a message is stored after its effects: a crash in between makes a flow run "
        "twice"},
       &Rules::message_id_commits_with_effects},
      {{"ack_before_commit",
        "a payee acknowledges a transaction before it is durable: a crash loses the payment"},
       &Rules::acknowledges_after_commit},
      {{"ungated_feature",
        "a party uses features above the network's minimum platform version: older parties reject "
        "its final transactions"},
       &Rules::features_follow_network_minimum},
      {{"start_below_minimum",
        "a party runs below the network's minimum platform version: it rejects final transactions"},
       &Rules::old_node_refuses_to_start},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return consensus::with_settings(
      {Setting::count("notaries", options.notaries,
                      "the number of notaries; the parties prefer them in turn"),
       Setting::on_off("validating", options.is_validating,
                       "a notary also verifies each transaction and its backchain"),
       Setting::on_off("soft_locks", options.soft_locks,
                       "concurrent flows of a party do not select the same states"),
       Setting::duration("time_window", options.time_window,
                         "a transaction must be notarized within this time; 0s means no limit"),
       Setting::timeout("resend_after", options.resend_after,
                        "a message to a party is sent again after this long without a reply"),
       Setting::count("platform_version", options.platform_version,
                      "the version of a party's software; see nodes.versions"),
       Setting::count("minimum_platform_version", options.minimum_platform_version,
                      "the network parameter: older parties do not start, and newer features are "
                      "not used")},
      options.replication);
}

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.rules = rules_of(variants(), cluster.variant);
  options.parties = cluster.nodes;
  options.notary_servers = cluster.group("notary");
  return options;
}

// Reports the vault of each party, and the consumed states at the leader of each notary.
void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<Recorded>([report_state](const Recorded&, sim::Node& node) {
    StateRow row{"vault", {}};
    for (const Cash& state : node.program<Party>()->vault())
      row.cells.push_back(state.owner + '=' + std::to_string(state.amount));
    report_state(node, {row});
  });
  world.watch<Decided>([report_state](const Decided&, sim::Node& node) {
    StateRow row{"consumed", {}};
    for (const auto& [ref, consumer] : rsm::replica_on<Notary>(node)->machine().state.consumed)
      row.cells.push_back(ref);
    report_state(node, {row});
  });
}

void add_factories(ProtocolSpec& spec) {
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    return cluster.is_in("notary", node) ? sim::runs<NotaryServer>(options_of(cluster))
                                         : sim::runs<Party>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) {
    return make_client(machine, process, options_of(cluster), client);
  };
  spec.run_command = [](const Cluster& cluster, sim::Node& admin, const Command& command) {
    return cheat(admin, options_of(cluster), command);
  };
  spec.properties = [](const Cluster& cluster) {
    const Options options = options_of(cluster);
    auto properties = std::make_unique<CombinedProperties>();
    properties->add(std::make_unique<LedgerProperties>(cluster.world, options));
    for (const consensus::Group& group : options.notary_groups())
      group.add_properties(*properties, cluster.world);
    return properties;
  };
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "corda";
  spec.paper = "M. Hearn and R. G. Brown: Corda: A distributed ledger, 2019";
  spec.groups = {{"party", "holds accounts and runs flows; the first one issues cash"},
                 {"notary", "has a replica of each notary", 3, 1000, majority_of}};
  spec.components = [](const Settings& values) {
    Options options = parse_settings(settings, values);
    options.notaries = std::min(options.notaries, kNotariesMax);
    std::vector<std::string> names;
    for (const consensus::Group& group : options.notary_groups()) names.push_back(group.component);
    return names;
  };
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.prerequisites = {
      {{"time_window_before_retry"}, "time_window", "!0s"},
      {{"accept_any_notary"}, "notaries", "!1"},
      {{"accept_unnotarized", "accept_any_notary", "accept_unsigned", "trust_backchain"},
       kNeedsCommand,
       "cheat"}};
  spec.workloads = {"bank"};
  spec.commands = {cheat_spec()};
  spec.messages = {"StartFlow", "Notarize",         "SendTransaction",
                   "Verdict",   "ListTransactions", "TransactionList"};
  spec.failpoints = {"flow_started", "notarized", "transaction_received"};
  spec.roles = std::vector<std::string>{"outdated"};
  spec.validate_settings = [](const Settings& values, std::size_t) -> std::string {
    const std::uint64_t notaries = parse_settings(settings, values).notaries;
    return notaries >= 1 && notaries <= kNotariesMax ? "" : "notaries must be from 1 to 26";
  };
  spec.fuzz = fuzz_spec;
  spec.watch_states = watch_states;
  add_factories(spec);
  consensus::add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::corda
