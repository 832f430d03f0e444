#include "protocols/algorithms/epaxos/spec.hpp"

#include "protocols/algorithms/epaxos/client.hpp"
#include "protocols/algorithms/epaxos/properties.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::epaxos {

namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("single_ballot", options.rules.remembers_accepted_ballot,
              "one variable holds the promised and the accepted ballot, as published: recovery "
              "takes an old proposal for the latest (Sutra 2020)"),
      Variant("break_promises", options.rules.promise_is_kept,
              "a replica votes in a ballot below its promise: a slow command leader contradicts a "
              "recovery"),
      Variant("vote_without_sync", options.rules.vote_is_synced,
              "a replica votes before its log is synced: a crash may lose a committed command"),
      Variant(
          "majority_fast_quorum", options.rules.fast_quorum_is_large,
          "a fast quorum is a majority: with five or more replicas, recovery may miss a commit"),
      Variant("unrecorded_fast_path", options.rules.fast_path_is_recorded,
              "a command leader takes the fast path without recording that first: it helps a "
              "recovery to discard the command"),
      Variant("recovery_ignores_fast_path", options.rules.recovery_keeps_fast_path,
              "recovery considers only accepted proposals: a no-op replaces a committed command"),
      Variant("slow_path_without_union", options.rules.slow_path_takes_union,
              "the slow path drops the dependencies that other replicas report: interfering "
              "commands are not ordered"),
      Variant("execute_in_commit_order", options.rules.executes_dependencies_first,
              "a replica executes commands as their commits arrive: the replicas diverge"),
      Variant("retry_applies_twice", options.rules.retry_applies_once,
              "a command committed in two instances is applied twice: it undoes the commands "
              "between them"),
  };
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::timeout("round_timeout", options.round_timeout,
                       "the longest wait for a quorum, including a fast one; must exceed a round "
                       "trip and a sync"),
      Setting::timeout_range("recovery_timeout", options.recovery_timeout,
                             "the interval at which a replica asks for lost commits and recovers "
                             "stalled instances; randomized each time"),
  };
}

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.replicas = cluster.nodes;
  return options;
}

std::vector<StateRow> state_of(const Replica& replica, const sim::World& world) {
  constexpr std::size_t kShown = 4;
  const Options& options = replica.options();
  std::vector<StateRow> rows;
  for (std::size_t i = 0; i < options.replicas.size(); ++i) {
    const std::deque<Instance>& instances = replica.acceptor().row(i);
    const std::size_t first = instances.size() - std::min(instances.size(), kShown);
    StateRow row{"led by " + world.node(options.replicas[i]).name() +
                     (first == 0 ? "" : " from " + std::to_string(first + 1)),
                 {},
                 std::max(replica.executor().committed()[i], first) - first};
    for (std::size_t k = first; k < instances.size(); ++k) {
      const Instance& instance = instances[k];
      row.cells.push_back(instance.phase == Phase::unknown
                              ? "?"
                              : proposal_text(instance.proposal, options, world));
    }
    if (!row.cells.empty()) rows.push_back(std::move(row));
  }
  rows.push_back({"store", {}, 0});
  for (const auto& [key, value] : replica.executor().store().state)
    rows.back().cells.push_back(state_cell(key, {value}));
  return rows;
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "epaxos";
  spec.paper =
      "I. Moraru, D. Andersen, M. Kaminsky: There Is More Consensus in Egalitarian Parliaments, "
      "2013";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register"};
  spec.vocabulary.messages = messages_of<Replica>();
  spec.vocabulary.failpoints = {"decided"};
  spec.vocabulary.roles = std::vector<std::string>{};
  spec.availability.min_healthy_nodes = majority_of;
  spec.fuzz = fuzz_spec;
  spec.boot = program_factory<Replica>(options_of);
  spec.client = client_factory<FailoverClient>(options_of);
  spec.properties = properties_factory<EpaxosProperties>(options_of);
  spec.diagrams.watch_states = states_after<Decided, Executed>(state_of);
  return spec;
}

}  // namespace ordeal::protocols::epaxos
