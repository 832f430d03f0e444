// Tests replicated services on all consensus algorithms, with two groups on the same three nodes.
#include <doctest/doctest.h>

#include "protocols/algorithms/consensus/group.hpp"

namespace ordeal::tests::replica {
namespace {

using namespace std::chrono_literals;
namespace consensus = protocols::consensus;
namespace rsm = protocols::rsm;

struct Total {
  std::int64_t total = 0;
};
BOOST_DESCRIBE_STRUCT(Total, (), (total))
struct Increment {
  using Reply = Total;
  std::int64_t amount = 1;
};
BOOST_DESCRIBE_STRUCT(Increment, (), (amount))
struct GetTotal {
  using Reply = Total;
};
BOOST_DESCRIBE_STRUCT(GetTotal, (), ())

struct Counter {
  using Commands = sim::Handles<Increment>;
  using Queries = sim::Handles<GetTotal>;
  explicit Counter(std::int64_t own_bias) : bias(own_bias) {}
  Total apply(const Increment& increment) { return {state += increment.amount + bias}; }
  Total query(const GetTotal&) const { return {state}; }
  std::int64_t bias;  // Makes apply() differ between servers.
  std::int64_t state = 0;
};

struct TwoCounters;
struct Service {
  explicit Service(consensus::Algorithm algorithm, bool is_deterministic = true);
  ~Service() { world.end(); }
  // Runs `task` on a fiber of `node`, and the simulation for `span`.
  void run(sim::Node& node, sim::Task task, sim::Duration span = 3s) {
    node.spawn("test", std::move(task));
    REQUIRE_MESSAGE(world.run_for(span), world.failure()->text());
  }
  std::uint32_t isolate(sim::NodeId node) {
    sim::LinkRule rule;
    rule.name = "test";
    rule.links = sim::LinkSet::touching({node});
    rule.cut = true;
    return world.network().add_rule(rule);
  }
  std::string violation() {
    properties.finish();
    for (const protocols::Property& property : properties.all()) {
      if (property.is_violated())
        return property.name + ": " + property.first_violation().description;
    }
    return "";
  }

  sim::World world{{}};
  std::vector<consensus::Group> groups;
  std::vector<std::pair<rsm::Replica<Counter>*, rsm::Epoch>> epochs;  // of group a
  std::vector<rsm::Replica<Counter>*> replicas;                       // of group a
  protocols::CombinedProperties properties;
  sim::Node* client = nullptr;
};

struct TwoCounters {
  TwoCounters(sim::Node& node, Service* service, std::int64_t bias)
      : a(node.component("a"), service->groups[0].replica_options(), 0),
        b(node.component("b"), service->groups[1].replica_options(), bias) {
    service->replicas.push_back(&a);
    a.on_leadership([this, service](rsm::Epoch epoch) { service->epochs.emplace_back(&a, epoch); });
  }
  void start() {
    a.start();
    b.start();
  }
  rsm::Replica<Counter> a;
  rsm::Replica<Counter> b;
};

Service::Service(consensus::Algorithm algorithm, bool is_deterministic) {
  const std::vector<sim::NodeId> servers = {{0}, {1}, {2}};
  const consensus::Options options{.algorithm = algorithm, .snapshot_every = 4};
  groups = {{"a", servers, options}, {"b", servers, options}};
  for (std::int64_t i = 0; i < 3; ++i) {
    world.add_node("n" + std::to_string(i + 1),
                   sim::runs<TwoCounters>(this, is_deterministic ? 0 : i));
  }
  client = &world.add_node("c1");
  for (const consensus::Group& group : groups) group.add_properties(properties, world);
  for (std::uint32_t id = 0; id < 4; ++id) world.start({id});
  world.run_for(2s);
}

constexpr consensus::Algorithm kAlgorithms[] = {
    consensus::Algorithm::raft, consensus::Algorithm::paxos, consensus::Algorithm::viewstamped,
    consensus::Algorithm::pbft};

TEST_CASE("two groups on the same nodes keep separate states across a restart of all nodes") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    rsm::ServiceClient a = service.groups[0].client(*service.client, 0, {2s});
    rsm::ServiceClient b = service.groups[1].client(*service.client, 0, {2s});
    service.run(*service.client, [&] {
      for (int i = 0; i < 10; ++i) a.execute(Increment{1});
      b.execute(Increment{100});
    });
    for (std::uint32_t id = 0; id < 3; ++id) service.world.crash({id}, sim::UnsyncedWrites::lose);
    for (std::uint32_t id = 0; id < 3; ++id) service.world.start({id});
    std::vector<std::int64_t> totals;
    service.run(*service.client, [&] {
      for (rsm::ServiceClient* group : {&a, &b})
        totals.push_back(group->call(GetTotal{}).value().total);
    });
    CHECK(totals == std::vector<std::int64_t>{10, 100});
    CHECK(service.violation() == "");
  }
}

TEST_CASE("a replica that has missed several snapshots catches up by installing one") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    rsm::ServiceClient a = service.groups[0].client(*service.client, 0, {2s});
    const std::uint32_t cut = service.isolate({2});
    service.run(*service.client, [&] {
      service.client->sleep(1s);
      for (int i = 0; i < 30; ++i) a.execute(Increment{1});
    });
    int state_changes = 0;
    service.world.watch<rsm::StateChanged>(
        [&](const rsm::StateChanged&, sim::Node&) { ++state_changes; });
    service.world.network().remove_rule(cut);
    service.world.run_for(2s);
    CHECK(rsm::replica_on<Counter>(service.world.node({2}).component("a"))->machine().state == 30);
    CHECK(state_changes < 15);
    CHECK(service.violation() == "");
  }
}

TEST_CASE("execute applies a retried command once, and call does not") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    rsm::ServiceClient a = service.groups[0].client(*service.client, 0, {2s});
    sim::MessagePattern replies;
    replies.type = "Total";
    std::vector<std::int64_t> totals;
    service.run(*service.client, [&] {
      a.call(GetTotal{});  // finds the leader
      service.world.network().close_gate(replies, sim::GateAction::drop, 1);
      totals.push_back(a.execute(Increment{1}).value().total);
      service.world.network().close_gate(replies, sim::GateAction::drop, 1);
      totals.push_back(a.call(Increment{10}).value().total);
    });
    CHECK(totals == std::vector<std::int64_t>{1, 21});
  }
}

TEST_CASE("a deposed leader cannot propose in its epoch, and its successor's epoch is greater") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    const auto [old_leader, old_epoch] = service.epochs.back();
    const std::uint32_t cut = service.isolate(old_leader->node().id());
    std::optional<rsm::Status> status;
    service.run(old_leader->node(), [&, leader = old_leader, epoch = old_epoch] {
      status = leader->propose(epoch, Increment{1}).status;
    });
    service.world.network().remove_rule(cut);
    service.world.run_for(3s);
    CHECK(status == rsm::Status::unknown);
    CHECK_FALSE(old_leader->leads(old_epoch));
    const auto [leader, epoch] = service.epochs.back();
    CHECK(epoch > old_epoch);
    std::int64_t total = 0;
    service.run(leader->node(), [&, leader = leader, epoch = epoch, old_epoch = old_epoch] {
      status = leader->propose(old_epoch, Increment{10}).status;
      total = leader->propose(epoch, Increment{100})->total;
    });
    CHECK(status == rsm::Status::not_leader);
    CHECK(total == 100);
    CHECK(service.violation() == "");
  }
}

TEST_CASE("only the leader serves a read barrier, and it does not wait for a heartbeat") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    for (rsm::Replica<Counter>* replica : service.replicas) {
      const bool leads = replica == service.epochs.back().first;
      CHECK(replica->leadership().is_leader == leads);
      std::vector<rsm::Status> results;
      service.run(
          replica->node(),
          [&] {
            for (int i = 0; i < 20; ++i) results.push_back(replica->read_barrier());
          },
          700ms);
      REQUIRE(results == std::vector(20, leads ? rsm::Status::ok : rsm::Status::not_leader));
    }
  }
}

TEST_CASE("an idle leader's epoch ends with its leadership") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    const auto [leader, epoch] = service.epochs.back();
    service.isolate(leader->node().id());
    service.world.run_for(3s);
    CHECK(service.epochs.back().second > epoch);
    CHECK(leader->leads(epoch) == leader->leadership().is_leader);
  }
}

TEST_CASE("a command that is committed after a later epoch has begun has no effect") {
  using Action = rsm::SessionTable::Action;
  rsm::SessionTable table;
  const rsm::Request begin{{}, 0, sim::Payload::of(rsm::BeginEpoch{})};
  const rsm::Request of_first{{}, 1, sim::Payload::of(Increment{})};
  CHECK(table.admit(1, begin) == Action::begin_epoch);
  CHECK(table.admit(2, of_first) == Action::execute);
  CHECK(table.admit(3, begin) == Action::begin_epoch);
  CHECK(table.admit(4, of_first) == Action::reject);
}

TEST_CASE("clients with the same process number get sessions of their own, which snapshots keep") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    std::vector<rsm::ServiceClient> clients(5,
                                            service.groups[0].client(*service.client, 1'000, {2s}));
    std::vector<std::int64_t> totals;
    const auto increment_all = [&] {
      for (rsm::ServiceClient& client : clients)
        totals.push_back(client.execute(Increment{1}).value_or(Total{}).total);
    };
    service.run(*service.client, increment_all);
    for (std::uint32_t id = 0; id < 3; ++id) service.world.crash({id}, sim::UnsyncedWrites::lose);
    for (std::uint32_t id = 0; id < 3; ++id) service.world.start({id});
    service.run(*service.client, increment_all);
    CHECK(totals == std::vector<std::int64_t>{1, 2, 3, 4, 5, 6, 7, 8, 9, 10});
    CHECK(service.violation() == "");
  }
}

TEST_CASE("a command of an expired session has no effect, and the next one registers again") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm);
    rsm::ServiceClient idle = service.groups[0].client(*service.client, 1'000, {2s});
    std::vector<std::int64_t> totals;
    std::string reason;
    service.run(
        *service.client,
        [&] {
          idle.execute(Increment{1});
          for (std::uint64_t i = 0; i < rsm::kDefaultSessionsMax; ++i)
            idle.call(rsm::RegisterClient{});
          for (const std::int64_t amount : {10, 100}) {
            totals.push_back(idle.execute(Increment{amount}).value_or(Total{}).total);
            if (reason.empty()) reason = idle.failure_reason();
          }
        },
        60s);
    CHECK(totals == std::vector<std::int64_t>{0, 101});
    CHECK(reason == "session expired");
    CHECK(service.violation() == "");
  }
}

TEST_CASE("the least recently used session expires, and a preassigned one never does") {
  using Action = rsm::SessionTable::Action;
  rsm::SessionTable table;
  rsm::Index index = 0;
  const auto add = [&] {
    const rsm::AddSession command{.sessions_max = 2};
    table.admit(++index, {{}, 0, sim::Payload::of(command)});
    return rsm::SessionTable::session_id(index, command);
  };
  const auto use = [&](std::uint64_t session) {
    return table.admit(++index, {{session, 1}, 0, sim::Payload::of(Increment{})});
  };
  CHECK(use(1) == Action::execute);
  const std::uint64_t first = add();
  const std::uint64_t second = add();
  CHECK(use(first) == Action::execute);
  const std::uint64_t third = add();
  CHECK(use(second) == Action::refuse_session);
  CHECK(use(first) == Action::repeat_reply);
  CHECK(use(third) == Action::execute);
  CHECK(use(1) == Action::repeat_reply);
  CHECK(use(third + 1) == Action::refuse_session);  // never registered
}

TEST_CASE("a nondeterministic state machine violates replicas-agree in its own group") {
  for (const consensus::Algorithm algorithm : kAlgorithms) {
    Service service(algorithm, false);
    rsm::ServiceClient b = service.groups[1].client(*service.client, 0, {2s});
    service.run(*service.client, [&] { b.execute(Increment{1}); });
    CHECK(service.violation().starts_with("replicas-agree: b: n1 and n2 applied the same"));
  }
}

}  // namespace
}  // namespace ordeal::tests::replica
