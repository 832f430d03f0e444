#include "protocols/systems/corda/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/systems/corda/client.hpp"
#include "protocols/systems/corda/notary.hpp"
#include "protocols/systems/corda/party.hpp"
#include "protocols/systems/corda/properties.hpp"

namespace ordeal::protocols::corda {
namespace {

constexpr std::uint64_t kNotariesMax = 26;  // Their names end in a letter.

std::vector<Variant> variants(Options& options) {
  return {
      Variant("no_uniqueness_check", options.rules.notary_rejects_conflicts,
              "the notary signs without checking for consumed inputs: a state is spent twice"),
      Variant("retry_conflicts_with_itself", options.rules.notary_is_idempotent,
              "the notary treats a repeated request as a double spend: the flow fails, but its "
              "inputs are consumed"),
      Variant("time_window_before_retry", options.rules.retry_ignores_time_window,
              "the notary rejects a late retry of a transaction that it has signed: the flow "
              "fails, but its inputs are consumed (Corda pull request 3004)")
          .needs_nonzero(options.time_window),
      Variant("accept_unnotarized", options.rules.requires_notary_signature,
              "a transaction is valid without the notary's signature: a state is spent twice")
          .needs_command("cheat"),
      Variant("accept_one_notary_signature", options.rules.counts_notary_signatures,
              "one server's signature counts for a Byzantine fault-tolerant notary: a bribed "
              "server permits a double spend")
          .needs(options.replication.algorithm, {consensus::Algorithm::pbft})
          .needs_command("cheat"),
      Variant("accept_any_notary", options.rules.inputs_have_same_notary,
              "a transaction may have another notary than its inputs: a state is spent once per "
              "notary")
          .needs_other_than(options.notaries, 1)
          .needs_command("cheat"),
      Variant("accept_unsigned", options.rules.requires_owner_signatures,
              "a transaction is valid without the owners' signatures: cash is stolen")
          .needs_command("cheat"),
      Variant("trust_backchain", options.rules.verifies_backchain,
              "the dependencies of a transaction are not verified: counterfeit cash is accepted")
          .needs_command("cheat"),
      Variant("notarize_without_checkpoint", options.rules.checkpoints_before_notarizing,
              "a flow does not store its transaction before notarization: after a crash, the "
              "inputs are consumed by a transaction that no node has"),
      Variant("message_id_in_second_commit", options.rules.message_id_commits_with_effects,
              "the id of a message is stored after its effects: a crash in between makes a flow "
              "run twice"),
      Variant("ack_before_commit", options.rules.acknowledges_after_commit,
              "a payee acknowledges a transaction before it is durable: a crash loses the payment"),
      Variant("ungated_feature", options.rules.features_follow_network_minimum,
              "a party uses features above the network's minimum platform version: older parties "
              "reject its final transactions"),
      Variant("start_below_minimum", options.rules.old_node_refuses_to_start,
              "a party runs below the network's minimum platform version: it rejects final "
              "transactions"),
  };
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
                         "a transaction must be notarized within this time; 0s means no limit")
           .needs(options.replication.algorithm,
                  {consensus::Algorithm::raft, consensus::Algorithm::paxos,
                   consensus::Algorithm::viewstamped}),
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
  Options options = parse_options(settings, variants, cluster);
  // The servers would have to agree on the time without trusting the primary's clock.
  if (options.is_byzantine_tolerant()) options.time_window = {};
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
  world.watch<rsm::StateChanged>([report_state](const auto&, sim::Node& node) {
    const auto* notary = rsm::replica_on<Notary>(node);
    if (notary == nullptr) return;
    StateRow row{"consumed", {}};
    for (const auto& [ref, consumer] : notary->machine().state.consumed) row.cells.push_back(ref);
    report_state(node, {row});
  });
}

void add_factories(ProtocolSpec& spec) {
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    return cluster.is_in("notary", node)
               ? sim::runs<NotaryServer>(options_of(cluster),
                                         sim::ByzantineNodes::watch(cluster.world))
               : sim::runs<Party>(options_of(cluster));
  };
  spec.client = client_factory(options_of, make_client);
  spec.admin.run_command = [](const Cluster& cluster, sim::Node& admin, const Command& command) {
    return cheat(admin, options_of(cluster), command);
  };
  spec.properties = [](const Cluster& cluster) {
    const Options options = options_of(cluster);
    auto properties = std::make_unique<CombinedProperties>();
    properties->add(std::make_unique<LedgerProperties>(cluster.world, options));
    for (const consensus::Group& group : options.notary_groups()) {
      group.add_properties(*properties, cluster.world);
    }
    return properties;
  };
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "corda";
  spec.paper = "M. Hearn and R. G. Brown: Corda: A distributed ledger, 2019";
  spec.groups = {{"party", "holds accounts and runs flows; the first one issues cash"},
                 {"notary", "has a replica of each notary", 4, 1000, consensus::quorum_of}};
  spec.vocabulary.components = [](const Settings& values) {
    Options options = parse_settings(settings, values);
    options.notaries = std::min(options.notaries, kNotariesMax);
    std::vector<std::string> names;
    for (const consensus::Group& group : options.notary_groups()) names.push_back(group.component);
    return names;
  };
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"bank"};
  spec.admin.commands = {cheat_spec()};
  spec.vocabulary.messages = messages_of<StartFlow, Notary, Party, pbft::Request, pbft::Reply>();
  spec.vocabulary.failpoints = {"flow_started", "notarized", "transaction_received",
                                sim::kMisbehaving};
  spec.vocabulary.conditional_names = {
      {{"Request", "Reply", sim::kMisbehaving}, "consensus", "pbft"}};
  for (const char* algorithm : {"raft", "paxos", "viewstamped"})
    spec.vocabulary.conditional_names.push_back({{"Notarize"}, "consensus", algorithm});
  spec.vocabulary.roles = std::vector<std::string>{"outdated"};
  spec.validate_settings = [](const Settings& values, std::size_t) -> std::string {
    const std::uint64_t notaries = parse_settings(settings, values).notaries;
    return notaries >= 1 && notaries <= kNotariesMax ? "" : "notaries must be from 1 to 26";
  };
  spec.fuzz = fuzz_spec;
  spec.diagrams.watch_states = watch_states;
  add_factories(spec);
  consensus::add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::corda
