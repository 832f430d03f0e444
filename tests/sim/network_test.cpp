#include "sim/net/network.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>

#include "tests/sim/small_world.hpp"

namespace ordeal::sim::tests {
namespace {

struct Arrival {
  std::string link;  ///< For example, "n1>n2".
  std::uint64_t number;
  Time time;
};

/// Records every message that its node receives.
class Listener {
 public:
  using Handles = sim::Handles<Ping, Pong>;
  Listener(Node& node, std::vector<Arrival>* arrivals) : node_(node), arrivals_(*arrivals) {}
  Pong on(const Ping& ping, NodeId from) {
    arrivals_.push_back({link(from), ping.number, node_.world().now()});
    return {};
  }
  void on(const Pong& pong, NodeId from) {
    arrivals_.push_back({link(from), pong.number, node_.world().now()});
  }

 private:
  std::string link(NodeId from) { return node_.world().node(from).name() + ">" + node_.name(); }
  Node& node_;
  std::vector<Arrival>& arrivals_;
};

struct Cluster {
  explicit Cluster(std::size_t size, WorldOptions options) : world(std::move(options)) {
    for (std::size_t i = 1; i <= size; ++i) {
      Node& node = world.add_node("n" + std::to_string(i), runs<Listener>(&arrivals));
      world.start(node.id());
      ids.push_back(node.id());
    }
    world.run_for(0s);
  }
  void send_everywhere(std::uint64_t number) {
    for (const NodeId from : ids) {
      for (const NodeId to : ids) {
        if (from != to) world.node(from).send(to, Ping{number});
      }
    }
  }
  /// Returns the links that currently deliver messages, such as "n1>n2 n2>n1 ".
  std::string open_links() {
    arrivals.clear();
    send_everywhere(1);
    world.run_for(10s);
    std::vector<std::string> links;
    for (const Arrival& arrival : arrivals) links.push_back(arrival.link);
    std::sort(links.begin(), links.end());
    std::string text;
    for (const std::string& link : links) text += link + " ";
    return text;
  }
  std::vector<Arrival> arrivals;
  World world;
  std::vector<NodeId> ids;
};

LinkRule rule(const std::string& name, LinkSet links) {
  LinkRule made;
  made.name = name;
  made.links = std::move(links);
  return made;
}
LinkRule cut(LinkSet links) {
  LinkRule made = rule("cut", std::move(links));
  made.cut = true;
  return made;
}

TEST_CASE("a message takes the latency it draws, by name") {
  WorldOptions options;
  options.seed = 9;
  options.network.latency = Distribution::uniform(1ms, 5ms);
  Cluster cluster(2, options);
  cluster.world.node(cluster.ids[0]).send(cluster.ids[1], Ping{1});
  cluster.world.run_for(1s);
  REQUIRE(cluster.arrivals.size() == 1);
  const Duration expected =
      options.network.latency.sample(Decisions(9).bits(Name::parse("net/n1>n2/Ping/1/delay")));
  CHECK(cluster.arrivals[0].time == Time{expected});
}

TEST_CASE("a latency is overridden by name, and a single message is lost by name") {
  WorldOptions options = constant_latency(1ms);
  options.overrides = {{"net/n1>n2/Ping/2/delay", "40ms"}, {"net/n1>n2/Ping/3/lost", "true"}};
  Cluster cluster(2, options);
  for (std::uint64_t i = 1; i <= 4; ++i)
    cluster.world.node(cluster.ids[0]).send(cluster.ids[1], Ping{i});
  cluster.world.run_for(1s);
  std::map<std::uint64_t, Time> at;
  for (const Arrival& arrival : cluster.arrivals) at[arrival.number] = arrival.time;
  CHECK(at == std::map<std::uint64_t, Time>{{1, Time{1ms}}, {2, Time{40ms}}, {4, Time{1ms}}});
  CHECK(cluster.world.decisions().unused().empty());
}

TEST_CASE("loss, duplication and reordering occur at their configured rates") {
  WorldOptions options = constant_latency(1ms);
  options.network.loss = Probability::per_million(200'000);
  options.network.duplicate = Probability::per_million(100'000);
  options.network.reorder = Probability::per_million(50'000);
  options.network.reorder_by = Distribution::constant(5ms);
  Cluster cluster(2, options);
  for (std::uint64_t i = 0; i < 20'000; ++i) {
    cluster.world.node(cluster.ids[0]).send(cluster.ids[1], Ping{i});
    cluster.world.run_for(10us);
  }
  cluster.world.run_for(1s);
  std::map<std::uint64_t, int> copies;
  int late = 0;
  std::uint64_t highest = 0;
  for (const Arrival& arrival : cluster.arrivals) {
    ++copies[arrival.number];
    if (arrival.number < highest && copies[arrival.number] == 1) ++late;
    highest = std::max(highest, arrival.number);
  }
  const auto twice =
      std::count_if(copies.begin(), copies.end(), [](auto& c) { return c.second == 2; });
  CHECK(copies.size() == doctest::Approx(16'000).epsilon(0.02));
  CHECK(static_cast<double>(twice) == doctest::Approx(1'600).epsilon(0.08));
  CHECK(late == doctest::Approx(16'000 * 0.05 * 0.9).epsilon(0.15));
}

TEST_CASE("a FIFO link keeps messages in order, regardless of their types and latencies") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    CAPTURE(seed);
    WorldOptions options;
    options.seed = seed;
    options.network.latency = Distribution::exponential(10ms);
    options.network.duplicate = Probability::per_million(200'000);
    options.network.reorder = Probability::per_million(200'000);
    options.network.fifo = true;
    Cluster cluster(3, options);
    const auto slow = cluster.world.network().add_rule([&] {
      LinkRule made = rule("slow", LinkSet::all());
      made.extra_delay = Distribution::uniform({}, 30ms);
      return made;
    }());
    for (std::uint64_t i = 0; i < 200; ++i) {
      if (i == 100) cluster.world.network().remove_rule(slow);
      for (const std::size_t to : {1U, 2U, 0U}) {
        Node& n1 = cluster.world.node(cluster.ids[0]);
        if (random_bits(seed, i) % 2 == 0) {
          n1.send(cluster.ids[to], Ping{i});
        } else {
          n1.send(cluster.ids[to], Pong{i});
        }
      }
      cluster.world.run_for(random_bits(seed, i) % 3 * 1ms);
    }
    cluster.world.run_for(60s);
    std::map<std::string, std::uint64_t> last;
    for (const Arrival& arrival : cluster.arrivals) {
      REQUIRE(arrival.number >= last[arrival.link]);
      last[arrival.link] = arrival.number;
    }
    CHECK(last ==
          std::map<std::string, std::uint64_t>{{"n1>n1", 199}, {"n1>n2", 199}, {"n1>n3", 199}});
  }
}

TEST_CASE("messages to self are instant, never lost and unaffected by cuts") {
  WorldOptions options = constant_latency(1ms);
  options.network.loss = Probability::per_million(1'000'000);
  Cluster cluster(1, options);
  cluster.world.network().add_rule(cut(LinkSet::all()));
  cluster.world.node(cluster.ids[0]).send(cluster.ids[0], Ping{1});
  cluster.world.run_for(0s);
  CHECK(cluster.arrivals.size() == 1);
}

TEST_CASE("cuts of every shape block their links, nest, and heal one by one") {
  Cluster cluster(4, constant_latency(1ms));
  Network& network = cluster.world.network();
  const auto& n = cluster.ids;
  const std::string all = cluster.open_links();
  CHECK(all == "n1>n2 n1>n3 n1>n4 n2>n1 n2>n3 n2>n4 n3>n1 n3>n2 n3>n4 n4>n1 n4>n2 n4>n3 ");

  const auto halves = network.add_rule(cut(LinkSet::between({{n[0], n[1]}, {n[2], n[3]}})));
  CHECK(cluster.open_links() == "n1>n2 n2>n1 n3>n4 n4>n3 ");
  CHECK(network.is_cut(n[0], n[2]));
  CHECK_FALSE(network.is_cut(n[0], n[1]));
  const auto alone = network.add_rule(cut(LinkSet::touching({n[0]})));
  CHECK(cluster.open_links() == "n3>n4 n4>n3 ");
  network.remove_rule(halves);
  CHECK(cluster.open_links() == "n2>n3 n2>n4 n3>n2 n3>n4 n4>n2 n4>n3 ");
  network.remove_rule(halves);  // Lifting a rule twice has no effect.
  network.remove_rule(alone);
  CHECK(cluster.open_links() == all);

  const auto one_way = network.add_rule(cut(LinkSet::one_way({n[0]}, {n[1], n[2]})));
  CHECK(cluster.open_links() == "n1>n4 n2>n1 n2>n3 n2>n4 n3>n1 n3>n2 n3>n4 n4>n1 n4>n2 n4>n3 ");
  network.remove_rule(one_way);

  // n4 is in none of the three groups, so its links stay up.
  const auto three = network.add_rule(cut(LinkSet::between({{n[0]}, {n[1]}, {n[2]}})));
  CHECK(cluster.open_links() == "n1>n4 n2>n4 n3>n4 n4>n1 n4>n2 n4>n3 ");
  network.remove_rule(three);
  network.add_rule(cut(LinkSet::all()));
  CHECK(cluster.open_links() == "");
}

TEST_CASE("a random set of links is cut exactly") {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    CAPTURE(seed);
    Cluster cluster(5, constant_latency(1ms));
    TestRng rng(seed);
    LinkSet links;
    for (const NodeId node : cluster.ids) links.put(node, static_cast<std::uint8_t>(rng.below(8)));
    for (auto& row : links.affected) {
      for (bool& cell : row) cell = rng.below(2) == 0;
    }
    cluster.world.network().add_rule(cut(links));
    std::string expected;
    for (const NodeId from : cluster.ids) {
      for (const NodeId to : cluster.ids) {
        if (from != to && !links.affected[links.side[from.value]][links.side[to.value]]) {
          expected +=
              "n" + std::to_string(from.value + 1) + ">n" + std::to_string(to.value + 1) + " ";
        }
      }
    }
    CHECK(cluster.open_links() == expected);
  }
  LinkSet links;
  CHECK_THROWS_AS(links.put(NodeId{0}, 8), ContractFailed);
}

TEST_CASE("a message in flight on a cut link is lost or delivered, as configured") {
  for (const InFlightAtCut choice : {InFlightAtCut::lost, InFlightAtCut::arrives}) {
    WorldOptions options = constant_latency(10ms);
    options.network.in_flight = choice;
    options.keep_events = true;
    Cluster cluster(2, options);
    Node& n1 = cluster.world.node(cluster.ids[0]);
    n1.send(cluster.ids[1], Ping{1});
    cluster.world.run_for(5ms);
    const auto handle = cluster.world.network().add_rule(cut(LinkSet::all()));
    n1.send(cluster.ids[1], Ping{2});  // Lost under either policy.
    cluster.world.run_for(20ms);
    cluster.world.network().remove_rule(handle);
    n1.send(cluster.ids[1], Ping{3});
    cluster.world.run_for(20ms);
    std::string heard;
    for (const Arrival& arrival : cluster.arrivals) heard += std::to_string(arrival.number) + " ";
    CHECK(heard == (choice == InFlightAtCut::lost ? "3 " : "1 3 "));
    const auto& events = cluster.world.trace().events();
    const auto drops = std::count_if(events.begin(), events.end(), [](const TraceEvent& event) {
      return event.kind == EventKind::drop && event.label == "cut";
    });
    CHECK(drops == (choice == InFlightAtCut::lost ? 2 : 1));
  }
}

TEST_CASE("link rules drop, delay, duplicate and hold messages, and they combine") {
  Cluster cluster(3, constant_latency(1ms));
  Network& network = cluster.world.network();
  LinkRule slow = rule("slow", LinkSet::one_way({cluster.ids[0]}, {cluster.ids[1]}));
  slow.extra_delay = Distribution::constant(5ms);
  LinkRule hold = rule("hold", LinkSet::all());
  hold.reorder = Probability::per_million(1'000'000);
  hold.reorder_by = Distribution::constant(30ms);
  hold.duplicate = Probability::per_million(1'000'000);
  network.add_rule(slow);
  const auto holding = network.add_rule(hold);
  const auto times = [&](std::size_t to) {
    const Time began = cluster.world.now();
    cluster.arrivals.clear();
    cluster.world.node(cluster.ids[0]).send(cluster.ids[to], Ping{1});
    cluster.world.run_for(1s);
    std::string text;
    for (const Arrival& arrival : cluster.arrivals)
      text += duration_text(arrival.time - began) + " ";
    return text;
  };
  CHECK(times(1) == "6ms 36ms ");  // The duplicate is slowed too, but not held.
  CHECK(times(2) == "1ms 31ms ");
  network.remove_rule(holding);
  CHECK(times(1) == "6ms ");
  LinkRule lossy = rule("lossy", LinkSet::all());
  lossy.loss = Probability::per_million(1'000'000);
  network.add_rule(lossy);
  CHECK(times(1) == "");
}

TEST_CASE("a rule's decisions are named after it and change no other decision") {
  const auto decisions_made = [](bool with_rule) {
    WorldOptions options;
    options.seed = 3;
    Cluster cluster(3, options);
    if (with_rule) {
      LinkRule lossy = rule("7", LinkSet::all());  // Named like the rule of the seventh fault.
      lossy.loss = Probability::per_million(300'000);
      cluster.world.network().add_rule(lossy);
    }
    cluster.world.decisions().start_recording();
    for (std::uint64_t i = 0; i < 50; ++i) cluster.send_everywhere(i);
    cluster.world.run_for(10s);
    std::map<std::string, std::string> values;
    for (const DecisionRecord& record : cluster.world.decisions().records())
      values[record.name] = record.value;
    return values;
  };
  const auto without = decisions_made(false);
  const auto with = decisions_made(true);
  CHECK(with.contains("net/n1>n2/Ping/17/7/lost"));
  for (const auto& [name, value] : without) {
    if (name.ends_with("/order")) continue;  // Drawn only when two events tie.
    REQUIRE(with.contains(name));
    CHECK(with.at(name) == value);
  }
}

}  // namespace
}  // namespace ordeal::sim::tests
