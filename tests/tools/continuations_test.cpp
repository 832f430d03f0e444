// Tests resuming runs with new seeds. A node tosses a coin at 1 s and at 2 s, and violates its
// property at 3 s if both were heads. A quarter of all runs fail, and the time at which a failure
// becomes inevitable is known.

#include "tools/analysis/explain/continuations.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "sim/world.hpp"
#include "tools/analysis/explain/failure_probability.hpp"
#include "tools/analysis/explain/failure_probability_text.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

struct Tossed {
  std::uint64_t heads = 0;
};
BOOST_DESCRIBE_STRUCT(Tossed, (), (heads))

class Coins {
 public:
  using Handles = sim::Handles<>;
  Coins(sim::Node& node, std::string variant) : node_(node), variant_(std::move(variant)) {
    node.spawn("coins", [this] { toss(); });
  }

 private:
  void toss() {
    std::uint64_t heads = 0;
    for (int i = 0; i < 2; ++i) {
      node_.sleep(1s);
      const std::uint64_t sides = variant_ == "loaded" ? 50 : 2;
      heads += node_.draw_below("coin", sides) > 0 ? 1 : 0;
    }
    if (heads == 2 && variant_ == "aborts") std::abort();
    if (heads == 2 && variant_ == "exits") std::exit(0);
    while (heads == 2 && variant_ == "spins") asm volatile("");
    node_.sleep(1s);
    node_.emit(Tossed{heads});
  }

  sim::Node& node_;
  std::string variant_;
};

class CoinProperties : public protocols::WorldProperties {
 public:
  explicit CoinProperties(sim::World& world) : WorldProperties(world) {
    const std::size_t rarely_heads = declare("rarely-heads", protocols::PropertyKind::always);
    world.watch<Tossed>([this, rarely_heads](const Tossed& tossed, sim::Node&) {
      expect(rarely_heads, tossed.heads < 2, [] { return std::string("heads twice"); });
    });
  }
};

protocols::ProtocolSpec coins() {
  protocols::ProtocolSpec spec;
  spec.name = "coins";
  spec.boot = [](const protocols::Cluster& cluster, sim::NodeId) {
    return sim::runs<Coins>(cluster.variant);
  };
  spec.properties = [](const protocols::Cluster& cluster) {
    return std::make_unique<CoinProperties>(cluster.world);
  };
  return spec;
}

Scenario scenario_of(const std::string& variant = "") {
  Scenario scenario;
  scenario.nodes = {"n1"};
  scenario.variant = variant;
  scenario.clients.count = 0;
  scenario.run_time = 4s;
  scenario.recovery_time = 0s;
  Check check;
  check.kind = AllPropertiesCheck{};
  scenario.checks = {check};
  return scenario;
}

const FailurePattern kHeadsTwice{"rarely-heads"};

/// Returns the options of the first failing run.
RunOptions options_of_failure() {
  RunOptions options;
  while (!run_scenario(scenario_of(), coins(), options).has(kHeadsTwice)) ++options.seed;
  return options;
}

std::vector<sim::Time> instants(std::initializer_list<sim::Duration> since) {
  std::vector<sim::Time> instants;
  for (const sim::Duration span : since) instants.push_back(sim::Time{} + span);
  return instants;
}

std::vector<int> numbers(const std::vector<ContinuationRate>& shares) {
  std::vector<int> numbers;
  for (const ContinuationRate& share : shares) {
    numbers.insert(numbers.end(), {share.continued, share.failed, share.broken});
  }
  return numbers;
}

}  // namespace

TEST_CASE("the share of continuations that fail rises with each coin, and then all do") {
  const auto shares =
      measure_failure_rates(scenario_of(), coins(), options_of_failure(), kHeadsTwice,
                            instants({0s, 999ms, 1s, 1999ms, 2s, 2999ms, 3s, 10s}), {100, 1});
  REQUIRE(shares.size() == 8);
  for (const ContinuationRate& share : shares) {
    const int coins_left = share.from < sim::Time{} + 1s   ? 2
                           : share.from < sim::Time{} + 2s ? 1
                                                           : 0;
    CAPTURE(share.from.time_since_epoch().count());
    CHECK(share.continued == 100);
    CHECK(share.broken == 0);
    CHECK(share.failed >= (100 >> coins_left) - (coins_left > 0 ? 15 : 0));
    CHECK(share.failed <= (100 >> coins_left) + (coins_left > 0 ? 15 : 0));
  }
}

TEST_CASE("the point after which a failure is inevitable is found to the millisecond") {
  const auto found = find_failure_probability(scenario_of(), coins(), options_of_failure(),
                                              kHeadsTwice, sim::Time{} + 3s, {40, 2});
  REQUIRE(found);
  CHECK(found->inevitable.from >= sim::Time{} + 2s);
  CHECK(found->inevitable.from <= sim::Time{} + 2001ms);
  CHECK(found->uncertain.from >= sim::Time{} + 1999ms);
  CHECK(found->uncertain.from < sim::Time{} + 2s);
  RunOptions passes;
  while (run_scenario(scenario_of(), coins(), passes).has(kHeadsTwice)) ++passes.seed;
  CHECK_FALSE(find_failure_probability(scenario_of(), coins(), passes, kHeadsTwice,
                                       sim::Time{} + 3s, {10, 1}));
}

TEST_CASE("a failure that almost every seed produces is inevitable from the start") {
  RunOptions options;
  options.seed = 0;
  std::optional<FailureProbability> found;
  do {  // find a seed where all continuations from the start fail, but a later one passes
    ++options.seed;
    found = find_failure_probability(scenario_of("loaded"), coins(), options, kHeadsTwice,
                                     sim::Time{} + 3s, {20, 1});
  } while (
      !found || found->samples.front().failed < 20 ||
      std::ranges::all_of(found->samples, [](const auto& share) { return share.failed == 20; }));
  CHECK(found->inevitable.from == sim::Time{});
}

TEST_CASE("confidence intervals are those of Clopper and Pearson, rounded outwards") {
  const auto bounds = [](int failed, int continued) {
    const RateInterval interval = confidence_interval({{}, continued, failed});
    return std::vector{interval.low_percent, interval.high_percent};
  };
  CHECK(bounds(4, 4) == std::vector{39, 100});      // 0.3976
  CHECK(bounds(0, 10) == std::vector{0, 31});       // 0.3085
  CHECK(bounds(5, 20) == std::vector{8, 50});       // 0.0866, 0.4910
  CHECK(bounds(50, 100) == std::vector{39, 61});    // 0.3983, 0.6017
  CHECK(bounds(100, 100) == std::vector{96, 100});  // 0.9638
}

TEST_CASE("a rise of the failure rate is reported only if the samples support it") {
  const auto says = [](int tries, int failed_before, const std::string& words) {
    const ContinuationRate before{sim::Time{}, tries, failed_before};
    const ContinuationRate after{sim::Time{} + 1s, tries, tries};
    const FailureProbability probability{{before, after}, before, after};
    return failure_probability_text({}, probability, RunResult()).find(words) != std::string::npos;
  };
  CHECK(says(4, 0, "do not show that the failure rate rose"));
  CHECK(says(10, 5, "do not show that the failure rate rose"));
  CHECK(says(10, 0, "rose from at most 31% at 0.000 s to at least 69% at 1.000 s"));
}

TEST_CASE("failure rates are reproducible for any worker count and despite worker crashes") {
  for (const std::string variant : {"", "aborts", "exits"}) {
    CAPTURE(variant);
    std::vector<std::vector<int>> shares;
    for (const int processes : {1, 1, 2, 3}) {
      shares.push_back(numbers(measure_failure_rates(scenario_of(variant), coins(), {}, kHeadsTwice,
                                                     instants({0s, 500ms}), {40, processes})));
      CHECK(shares.back() == shares.front());
    }
    CHECK(shares[0][variant.empty() ? 1 : 2] > 0);
    CHECK(shares[0][variant.empty() ? 2 : 1] == 0);
    CHECK(shares[0][0] == 40);
  }
}

TEST_CASE("without memory restore, each continuation is a process and failure rates match") {
  const auto shares = [] {
    return numbers(measure_failure_rates(scenario_of(), coins(), {}, kHeadsTwice,
                                         instants({0s, 1s, 2s}), {40, 2}));
  };
  std::vector<int> elsewhere;
  // A thread's stack mapping also holds other data, so it cannot be restored from a snapshot.
  std::thread([&] { elsewhere = shares(); }).join();
  CHECK(elsewhere == shares());
}

TEST_CASE("a continuation that never ends is reported as broken and blocks no others") {
  ContinuationOptions continuing{40, 1};
  continuing.seconds_max = 1;
  const auto shares = measure_failure_rates(scenario_of("spins"), coins(), {}, kHeadsTwice,
                                            instants({0s}), continuing);
  CHECK(shares[0].broken == 1);
  CHECK(shares[0].continued < 40);
}

}  // namespace ordeal::tools
