#include "tests/protocols/algorithms/raft/cluster.hpp"

#include <algorithm>
#include <map>

#include "tests/protocols/violation_message.hpp"

namespace ordeal::tests::raft {
namespace {

sim::WorldOptions world_options(const Setup& setup) {
  sim::WorldOptions options;
  options.seed = setup.seed;
  options.network = setup.network;
  options.disk = setup.disk;
  options.overrides = setup.overrides;
  return options;
}

std::vector<sim::NodeId> first_ids(std::size_t count) {
  std::vector<sim::NodeId> ids;
  for (std::uint32_t i = 0; i < count; ++i) ids.push_back(sim::NodeId{i});
  return ids;
}

}  // namespace

Cluster::Cluster(const Setup& setup)
    : world(world_options(setup)),
      cluster_{world, first_ids(setup.servers), setup.variant, setup.settings},
      spec_(protocols::raft::spec()),
      client_options_(setup.client) {
  for (std::size_t i = 1; i <= setup.servers; ++i) {
    world.add_node("n" + std::to_string(i), spec_.boot(cluster_, id(i)));
  }
  properties_ = spec_.properties(cluster_);
}

void Cluster::start() {
  for (const sim::NodeId server : cluster_.nodes) world.start(server);
}

std::size_t Cluster::leader() {
  std::size_t found = 0;
  for (std::size_t i = 1; i <= size(); ++i) {
    const auto* server = raft(i);
    if (server == nullptr || server->role() != protocols::raft::Role::leader) continue;
    if (found == 0 || server->current_term() > raft(found)->current_term()) found = i;
  }
  return found;
}

bool Cluster::run_until(const std::function<bool()>& holds, sim::Duration span) {
  const sim::Time end = world.now() + span;
  while (!holds()) {
    if (world.now() >= end || !world.step()) return false;
  }
  return true;
}

std::uint32_t Cluster::cut(const sim::LinkSet& links) {
  sim::LinkRule rule;
  rule.name = "test";
  rule.links = links;
  rule.cut = true;
  return world.network().add_rule(rule);
}

std::uint32_t Cluster::isolate(std::size_t number) {
  return cut(sim::LinkSet::touching({id(number)}));
}

sim::Node& Cluster::machine(const std::string& name) {
  if (sim::Node* machine = world.find(name)) return *machine;
  sim::Node& machine = world.add_node(name);
  world.start(machine.id());
  return machine;
}

void Cluster::operate(const protocols::Command& command) {
  sim::Node& admin = machine("operator");
  admin.spawn("operate",
              [this, &admin, command] { spec_.admin.run_command(cluster_, admin, command); });
}

protocols::Outcome Cluster::perform(int process, const protocols::Operation& operation) {
  sim::Node& machine = client_machine(process);
  // Keep one client per process, because its serial numbers must continue across operations.
  std::unique_ptr<protocols::Client>& client = clients_[process];
  if (!client) client = spec_.client(cluster_, machine, process, client_options_);
  std::optional<protocols::Outcome> outcome;
  machine.spawn("client", [&] { outcome = client->perform(operation); });
  run_until([&] { return outcome.has_value(); }, 3600s);
  return outcome.value_or(protocols::Outcome{});
}

void Cluster::start_process(int process, sim::Time until, int keys) {
  sim::Node& machine = client_machine(process);
  machine.spawn("process", [this, process, &machine, until, keys] {
    run_process(process, machine, until, keys);
  });
}

void Cluster::run_process(int process, sim::Node& machine, sim::Time until, int keys) {
  const auto client = spec_.client(cluster_, machine, process, {1s, true});
  std::map<std::string, std::int64_t> last_seen;
  for (std::int64_t i = 1; world.now() < until; ++i) {
    const auto which = machine.draw_below("key", static_cast<std::uint64_t>(keys));
    const std::string key(1, static_cast<char>('x' + which));
    const std::int64_t fresh = (process + 1) * 1'000'000 + i;
    const std::uint64_t kind = machine.draw_below("kind", 4);
    ObservedOperation seen;
    seen.process = process;
    seen.operation = kind < 2 ? read(key) : write(key, fresh);
    if (kind == 3 && last_seen.contains(key)) seen.operation = cas(key, last_seen[key], fresh);
    seen.invoked = world.now();
    const std::size_t index = history.size();
    history.push_back(seen);
    history[index].outcome = client->perform(seen.operation);
    const protocols::Outcome& outcome = history[index].outcome;
    if (outcome.type != protocols::OutcomeType::info) history[index].returned = world.now();
    if (outcome.type == protocols::OutcomeType::ok && kind < 2 && outcome.value) {
      last_seen[key] = *outcome.value;
    }
    machine.sleep(machine.draw("pause", sim::Distribution::uniform(0ms, 20ms)));
  }
}

std::string Cluster::error_message() const {
  const std::string violation = violation_message_of(world, *properties_);
  return violation.empty() ? find_stale_read(history) : violation;
}

std::vector<std::string> Cluster::violated() const {
  std::vector<std::string> names;
  for (const protocols::Property& property : properties_->all()) {
    if (property.is_violated()) names.push_back(property.name);
  }
  if (!find_stale_read(history).empty()) names.push_back("history");
  return names;
}

std::uint64_t Cluster::checks(const std::string& name) const {
  for (const protocols::Property& property : properties_->all()) {
    if (property.name == name) return property.checks;
  }
  return 0;
}

namespace {

// A value that the key certainly held at some point between `begin` and `end`.
struct Observation {
  std::optional<std::int64_t> value;
  sim::Time begin;
  sim::Time end;
};

std::vector<Observation> observations(const std::vector<ObservedOperation>& history,
                                      const std::string& key) {
  std::vector<Observation> found;
  for (const ObservedOperation& seen : history) {
    if (seen.operation.key != key || seen.outcome.type != protocols::OutcomeType::ok) continue;
    if (seen.operation.function == protocols::Function::read) {
      found.push_back({seen.outcome.value, seen.invoked, seen.returned});
    } else {
      if (seen.operation.function == protocols::Function::cas) {
        found.push_back({seen.operation.expected, seen.invoked, seen.returned});
      }
      found.push_back({seen.operation.value, seen.invoked, seen.returned});
    }
  }
  return found;
}

std::string text_of(const std::optional<std::int64_t>& value) {
  return value ? std::to_string(*value) : "nothing";
}

}  // namespace

std::string find_stale_read(const std::vector<ObservedOperation>& history) {
  for (const std::string key : {"x", "y", "z"}) {
    std::map<std::int64_t, sim::Time> written;  // value -> invocation time of its write
    for (const ObservedOperation& seen : history) {
      if (seen.operation.key == key && seen.operation.function != protocols::Function::read &&
          seen.outcome.type != protocols::OutcomeType::fail) {
        written[seen.operation.value] = seen.invoked;
      }
    }
    std::vector<Observation> all = observations(history, key);
    std::sort(all.begin(), all.end(),
              [](const Observation& a, const Observation& b) { return a.begin < b.begin; });
    for (const Observation& later : all) {
      if (later.value && (!written.contains(*later.value) || written[*later.value] > later.end)) {
        return key + " is " + text_of(later.value) + ", which no client wrote";
      }
      // Values are unique, so an overwritten value can never reappear.
      std::optional<sim::Time> other_begin;  // latest start of another value before `later`
      std::optional<std::int64_t> other;
      for (const Observation& earlier : all) {
        if (earlier.end >= later.begin || earlier.value == later.value) continue;
        if (!other_begin || earlier.begin > *other_begin) {
          other_begin = earlier.begin;
          other = earlier.value;
        }
      }
      if (!other_begin) continue;
      if (!later.value) return key + " is nothing after it was " + text_of(other);
      for (const Observation& first : all) {
        if (first.value == later.value && first.end < *other_begin) {
          return key + " is " + text_of(later.value) + " again after it was " + text_of(other);
        }
      }
    }
  }
  return {};
}

sim::Payload write_command(std::int64_t value, protocols::rsm::RequestId id) {
  return protocols::rsm::make_request(
      protocols::key_value::Command{protocols::Function::write, "x", value}, id);
}

const protocols::rsm::CommandCodec& store_codec() {
  static sim::World world({});
  static const protocols::rsm::Replica<protocols::key_value::Store> replica(
      world.add_node("n1"), {[](sim::Node&, protocols::rsm::StateMachine&) { return nullptr; }});
  return replica.codec();
}

void preload(Cluster& cluster, std::size_t number, const std::vector<protocols::raft::Term>& terms,
             protocols::raft::Term current, std::int64_t salt) {
  protocols::raft::Log log(cluster.node(number), store_codec());
  for (const protocols::raft::Term term : terms) {
    const std::uint64_t serial = log.last_index() + 1;
    log.append({term, write_command(static_cast<std::int64_t>(term * 1000 + serial) + salt,
                                    {100, serial})});
  }
  protocols::raft::VoteFile(cluster.node(number)).enter(current);
}

std::vector<protocols::raft::Term> terms(const protocols::raft::Log& log) {
  std::vector<protocols::raft::Term> terms;
  for (protocols::raft::LogIndex i = 1; i <= log.last_index(); ++i) terms.push_back(log.term_at(i));
  return terms;
}

}  // namespace ordeal::tests::raft
