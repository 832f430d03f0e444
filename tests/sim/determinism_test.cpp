// Tests that a run is a pure function of its seed and overrides, and that a change leaves unrelated
// decisions intact.

#include <doctest/doctest.h>

#include <map>

#include "tests/sim/gossip_world.hpp"

namespace ordeal::sim::tests {
namespace {

constexpr Duration kSpan = 200ms;

std::uint64_t digest_of(std::uint64_t seed, const std::function<void(WorldOptions&)>& change = {},
                        const std::function<void(World&)>& prepare = {}) {
  WorldOptions options = rough(seed);
  if (change) change(options);
  GossipWorld gossip(4, options);
  if (prepare) prepare(*gossip.world);
  REQUIRE(gossip.world->run_until(Time{kSpan}));
  return gossip.world->trace().digest();
}

TEST_CASE("the digests of five small worlds are pinned") {
  // Changing these digests changes the meaning of every recorded seed. If that is intended, say so
  // in the commit message.
  CHECK(digest_text(digest_of(1)) == "a570ae09fd95d4a4");
  CHECK(digest_text(digest_of(2)) == "1cccbba10b234478");
  CHECK(digest_text(digest_of(3, [](WorldOptions& o) { o.network.fifo = true; })) ==
        "bb4ad87fdcb77375");
  CHECK(digest_text(digest_of(4, [](WorldOptions& o) {
          o.network.latency = Distribution::lognormal(1ms, 800);
          o.network.in_flight = InFlightAtCut::arrives;
        })) == "08a8ab426d936b5f");
  CHECK(digest_text(digest_of(5, [](WorldOptions& o) {
          o.network.latency = Distribution::exponential(2ms);
          o.overrides = {{"n1/random/pause/3", "50ms"}};
        })) == "1e839d2b47e120ca");
}

TEST_CASE("the same arguments give the same digest, another seed another") {
  std::map<std::uint64_t, std::uint64_t> seeds;
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    const std::uint64_t digest = digest_of(seed);
    CHECK(digest == digest_of(seed));
    CHECK(seeds.emplace(digest, seed).second);
  }
}

TEST_CASE("keeping events and listening to decisions change no digest") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    CAPTURE(seed);
    const std::uint64_t baseline = digest_of(seed);
    CHECK(digest_of(seed, [](WorldOptions& o) { o.keep_events = true; }) == baseline);
    CHECK(digest_of(seed, {}, [](World& world) { world.decisions().start_recording(); }) ==
          baseline);
    CHECK(digest_of(seed, [](WorldOptions& o) {
            o.overrides = {{"never/asked", "1"}};
          }) == baseline);
    CHECK(digest_of(seed, [](WorldOptions& o) { o.stack_size = 256 * 1024; }) == baseline);
  }
}

TEST_CASE("how a run is cut into steps changes no digest") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    CAPTURE(seed);
    GossipWorld steps(4, rough(seed));
    while (steps.world->now() < Time{kSpan}) {
      if (!steps.world->run_for(
              Duration{static_cast<std::int64_t>(random_bits(seed, 1) % 3'000'000)}))
        break;
    }
    GossipWorld unsplit(4, rough(seed));
    REQUIRE(unsplit.world->run_until(steps.world->now()));
    CHECK(steps.world->trace().digest() == unsplit.world->trace().digest());
  }
}

TEST_CASE("worlds stepped in turn give the digests that each gives alone") {
  constexpr std::size_t count = 5;
  StackPool shared;
  std::vector<std::unique_ptr<GossipWorld>> worlds;
  for (std::size_t i = 0; i < count; ++i) {
    WorldOptions options = rough(i);
    if (i % 2 == 0) options.stacks = &shared;
    worlds.push_back(std::make_unique<GossipWorld>(4, options));
  }
  TestRng rng(1);
  for (std::size_t left = count; left > 0;) {
    World& world = *worlds[rng.below(count)]->world;
    if (world.now() >= Time{kSpan}) continue;
    REQUIRE(world.step());
    if (world.now() >= Time{kSpan}) --left;
  }
  for (std::size_t i = 0; i < count; ++i) {
    CAPTURE(i);
    World& world = *worlds[i]->world;
    REQUIRE(world.run_until(world.now()));
    GossipWorld alone(4, rough(i));
    REQUIRE(alone.world->run_until(world.now()));
    CHECK(alone.world->trace().digest() == world.trace().digest());
  }
}

struct Listed {
  std::map<std::string, std::string> values;
  std::vector<TraceEvent> events;
};

Listed listed(std::uint64_t seed, const std::function<void(WorldOptions&)>& change = {},
              const std::function<void(World&)>& add = {}, bool faults = true) {
  WorldOptions options = rough(seed);
  options.keep_events = true;
  if (change) change(options);
  GossipWorld gossip(4, options, faults);
  gossip.world->decisions().start_recording();
  if (add) add(*gossip.world);
  REQUIRE(gossip.world->run_until(Time{kSpan}));
  Listed all;
  for (const DecisionRecord& record : gossip.world->decisions().records()) {
    const auto [entry, fresh] = all.values.emplace(record.name, record.value);
    CHECK(entry->second == record.value);  // A repeated decision has the same value.
  }
  all.events = gossip.world->trace().events();
  return all;
}

// Checks that every decision made in both runs has the same value in both.
void check_same_values(const Listed& left, const Listed& right, std::size_t in_common_at_least) {
  std::size_t in_common = 0;
  for (const auto& [name, value] : left.values) {
    const auto found = right.values.find(name);
    if (found == right.values.end()) continue;
    ++in_common;
    REQUIRE(found->second == value);
  }
  CHECK(in_common > in_common_at_least);
}

std::size_t common_prefix(const Listed& left, const Listed& right) {
  std::size_t same = 0;
  while (same < left.events.size() && same < right.events.size() &&
         left.events[same].chain == right.events[same].chain) {
    ++same;
  }
  return same;
}

TEST_CASE("adding a node, a client, a timer or a fault leaves every other decision as it was") {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    CAPTURE(seed);
    const Listed base = listed(seed);
    REQUIRE(base.values.size() > 500);
    const auto added = [&](const std::function<void(World&)>& add) {
      const Listed more = listed(seed, {}, add);
      check_same_values(base, more, base.values.size() / 4);
      return more;
    };
    added([](World& world) {
      Node& extra = world.add_node("n5", runs<Gossip>(std::uint32_t{4}));
      world.start(extra.id());
    });
    added([](World& world) {
      Node& client = add_machine(world, "client");
      client.spawn("asks", [&client] {
        while (true) static_cast<void>(client.call(NodeId{0}, Ping{1}, 5ms));
      });
    });
    added([](World& world) { world.node(NodeId{2}).after(7ms, [] {}); });
    const Listed faulty = added(
        [](World& world) { world.kernel().at(Time{100ms}, [&world] { world.crash(NodeId{3}); }); });
    // The traces are identical up to the crash.
    const std::size_t same = common_prefix(base, faulty);
    REQUIRE(same < faulty.events.size());
    CHECK(faulty.events[same].kind == EventKind::crash);
    CHECK(faulty.events[same].time == Time{100ms});
  }
}

TEST_CASE("overriding one decision leaves the trace up to its first effect identical") {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    CAPTURE(seed);
    const Listed base = listed(seed);
    TestRng rng(seed);
    for (int i = 0; i < 10; ++i) {
      auto chosen = base.values.begin();
      std::advance(chosen, rng.below(base.values.size()));
      const std::string& name = chosen->first;
      CAPTURE(name);
      std::string value = "1";
      if (chosen->second == "true" || chosen->second == "false") {
        value = chosen->second == "true" ? "false" : "true";
      } else if (Duration span{}; parse_duration(chosen->second, span)) {
        value = duration_text(span + 5ms);
      }
      const Listed other = listed(seed, [&](WorldOptions& o) { o.overrides = {{name, value}}; });
      REQUIRE(other.values.at(name) == value);
      const std::size_t same = common_prefix(base, other);
      // The traces cannot diverge before the overridden decision is made. For a message, that is
      // when it is sent.
      CHECK(same >= 4);  // The four node starts.
      for (std::size_t e = 0; e < same; ++e) {
        REQUIRE(base.events[e].kind == other.events[e].kind);
        REQUIRE(base.events[e].time == other.events[e].time);
      }
      if (name.starts_with("net/")) {
        // For net/n1>n3/Rumour/17/..., the first 17 such messages must be sent in the common
        // prefix.
        const std::size_t type_at = name.find('/', 4) + 1;
        const std::size_t number_at = name.find('/', type_at) + 1;
        const std::string type = name.substr(type_at, number_at - 1 - type_at);
        const std::uint64_t number = std::stoull(name.substr(number_at));
        const std::string link = name.substr(4, type_at - 5);
        std::uint64_t sent = 0;
        for (std::size_t e = 0; e < same; ++e) {
          const TraceEvent& event = base.events[e];
          if (event.kind != EventKind::send || event.payload.type().name != type) continue;
          const auto node_name = [](NodeId id) { return "n" + std::to_string(id.value + 1); };
          if (node_name(event.node) + ">" + node_name(event.peer) == link) ++sent;
        }
        CHECK(sent >= number);
      }
    }
  }
}

TEST_CASE("an override with the value that was hashed changes nothing") {
  const Listed base = listed(3);
  const std::uint64_t digest = digest_of(3);
  TestRng rng(9);
  for (int i = 0; i < 40; ++i) {
    auto chosen = base.values.begin();
    std::advance(chosen, rng.below(base.values.size()));
    CAPTURE(chosen->first);
    CHECK(digest_of(3, [&](WorldOptions& o) { o.overrides = {*chosen}; }) == digest);
  }
  CHECK(digest_of(3, [&](WorldOptions& o) {
          o.overrides.insert(base.values.begin(), base.values.end());
        }) == digest);
}

TEST_CASE("events of one instant are interleaved by decision: seeds find every order") {
  std::map<std::string, int> orders;
  for (std::uint64_t seed = 0; seed < 600; ++seed) {
    World world(constant_latency(1ms, seed));
    Node& n1 = add_machine(world, "n1");
    std::string order;
    for (const char name : {'a', 'b', 'c'}) n1.after(1ms, [&order, name] { order += name; });
    world.run_for(1s);
    ++orders[order];
  }
  REQUIRE(orders.size() == 6);
  for (const auto& [order, count] : orders) CHECK(count == doctest::Approx(100).epsilon(0.4));

  WorldOptions options = constant_latency(1ms, 1);
  options.overrides = {{"n1/timer/3/order", "0"}, {"n1/timer/1/order", "4294967295"}};
  World world(options);
  Node& n1 = add_machine(world, "n1");
  std::string order;
  for (const char name : {'a', 'b', 'c'}) n1.after(1ms, [&order, name] { order += name; });
  world.run_for(1s);
  CHECK(order == "cba");
}

}  // namespace
}  // namespace ordeal::sim::tests
