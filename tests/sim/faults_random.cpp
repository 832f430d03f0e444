// Tests the random fault generator: it takes at most a minority of nodes out of service, and
// changing one fault leaves the others intact.

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "sim/faults/random_plan.hpp"
#include "tests/sim/faults_ping.hpp"

namespace faults_test {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using Names = std::vector<std::string>;

const Names kEveryKind = {"partition", "isolate", "one_way",   "ring",    "crash", "pause",
                          "slow",      "loss",    "duplicate", "reorder", "clock"};

Names nodes_named(std::size_t count) {
  Names nodes;
  for (std::size_t i = 1; i <= count; ++i) nodes.push_back("n" + std::to_string(i));
  return nodes;
}

RandomFaults generator(const std::string& id, Names kinds = kEveryKind) {
  RandomFaults faults;
  faults.id = id;
  faults.every_min = milliseconds(500);
  faults.every_max = seconds(2);
  faults.kinds = std::move(kinds);
  faults.lasts_min = seconds(1);
  faults.lasts_max = seconds(6);
  return faults;
}

std::vector<PlannedFault> drawn(std::uint64_t seed, std::size_t nodes,
                                const std::vector<RandomFaults>& generators,
                                const Overrides& overrides = {}) {
  Decisions decisions(seed, overrides);
  return draw_faults(decisions, nodes_named(nodes), generators, seconds(60));
}

// Formats a fault with its start time and duration.
std::string line(const PlannedFault& planned) {
  std::string text = planned.id + " at " + duration_text(planned.at->time_since_epoch()) + " for " +
                     duration_text(*planned.lasts);
  for (const auto& [key, value] : planned.fault->fields()) text += " " + key + "=" + value;
  return text;
}

std::map<std::string, std::string> by_id(const std::vector<PlannedFault>& plan) {
  std::map<std::string, std::string> lines;
  for (const PlannedFault& planned : plan) lines[planned.id] = line(planned);
  return lines;
}

// Returns the nodes that a generated fault takes out of service. Parses the fault's description so
// as not to rely on the generator's own bookkeeping.
std::set<std::string> out_of_service(const PlannedFault& planned, std::size_t nodes) {
  const auto fields = planned.fault->fields();
  const std::string& kind = fields[0].first;
  std::vector<Names> lists;
  Names list;
  std::string token;
  for (const char c : fields[0].second) {
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
      token += c;
      continue;
    }
    if (!token.empty() && token[0] == 'n') list.push_back(token);
    token.clear();
    if (c == ']' && !list.empty()) lists.push_back(std::exchange(list, {}));
  }
  if (kind == "crash" || kind == "pause" || kind == "isolate") return {fields[0].second};
  if (kind != "partition" && kind != "one_way") return {};
  CHECK(lists.size() == 2);
  const Names& fewer = lists[0].size() <= lists[1].size() ? lists[0] : lists[1];
  CHECK(lists[0].size() + lists[1].size() == nodes);
  return {fewer.begin(), fewer.end()};
}

// Returns the nodes that are out of service when the fault `begins` starts.
std::set<std::string> out_at(const PlannedFault& begins, const std::vector<PlannedFault>& plan,
                             std::size_t count) {
  std::set<std::string> out;
  for (const PlannedFault& other : plan) {
    if (*other.at > *begins.at || *other.at + *other.lasts <= *begins.at) continue;
    out.merge(out_of_service(other, count));
  }
  return out;
}

TEST_CASE("never more than a minority is out of service, over 500 seeds") {
  std::size_t outages = 0;
  std::size_t at_the_limit = 0;
  for (std::uint64_t seed = 1; seed <= 500; ++seed) {
    CAPTURE(seed);
    const std::size_t count = 1 + seed % 7;
    const std::size_t minority = (count - 1) / 2;
    const auto plan = drawn(seed, count, {generator("a"), generator("b")});
    for (const PlannedFault& begins : plan) {
      const std::size_t out = out_at(begins, plan, count).size();
      outages += out;
      CHECK(out <= minority);
      if (out == minority && minority > 0) ++at_the_limit;
    }
  }
  CHECK(outages > 10'000);
  CHECK(at_the_limit > 1'000);
}

RandomFaults triggered(const std::string& id, Names kinds = kEveryKind) {
  RandomFaults faults = generator(id, std::move(kinds));
  faults.uses_triggers = true;
  faults.triggers = {{Trigger::Kind::failpoint, "pinged", "", 1},
                     {Trigger::Kind::sent, "Ping", "", 1},
                     {Trigger::Kind::delivered, "Ping", "", 1},
                     {Trigger::Kind::role, "leader", "", 1}};
  return faults;
}

TEST_CASE("triggered faults never take down more than a minority, over 100 seeds") {
  std::size_t most = 0;
  std::size_t at_triggers = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    Cluster cluster(5, drawn(seed, 5, {triggered("a", {"crash", "pause"}), triggered("b")}), seed);
    World& world = cluster.world();
    world.watch_lifecycle([&](NodeId) {
      std::size_t down = 0;
      for (std::uint32_t i = 0; i < 5; ++i) {
        down += world.is_up(NodeId{i}) && !world.is_paused(NodeId{i}) ? 0 : 1;
      }
      most = std::max(most, world.now() > Time{} ? down : 0);
    });
    REQUIRE(cluster.run(seconds(20)));
    for (const FaultRecord& record : cluster.records()) {
      // Unless a clock is skewed, all nodes ping at multiples of 100 ms.
      if (record.began.time_since_epoch() % milliseconds(100) == Duration{}) ++at_triggers;
    }
  }
  CHECK(most == 2);
  CHECK(at_triggers > 500);
}

TEST_CASE("a triggered generator usually draws few kinds and often exceeds its set rate") {
  std::size_t of_few_kinds = 0;
  std::size_t fast = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const auto plan = drawn(seed, 5, {triggered("a")});
    std::set<std::string> kinds;
    for (const PlannedFault& planned : plan) kinds.insert(planned.fault->kind());
    if (kinds.size() <= 4) ++of_few_kinds;  // "partition" has four shapes.
    if (plan.size() > 120) ++fast;          // The configured rate is one fault per 500 ms.
  }
  CHECK(of_few_kinds > 100);
  CHECK(fast > 50);
}

TEST_CASE("without the minority rule more may be out of service") {
  RandomFaults wild = generator("a", {"crash"});
  wild.minority_down = false;
  std::size_t most = 0;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    const auto plan = drawn(seed, 3, {wild});
    for (const PlannedFault& begins : plan) {
      std::set<std::string> out;
      for (const PlannedFault& other : plan) {
        if (*other.at > *begins.at || *other.at + *other.lasts <= *begins.at) continue;
        out.insert(other.fault->fields()[0].second);
      }
      most = std::max(most, out.size());
    }
  }
  CHECK(most == 3);
}

TEST_CASE("no node is crashed or paused twice at once") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    const auto plan = drawn(seed, 5, {generator("a", {"crash", "pause"})});
    CHECK(plan.size() > 5);
    for (const PlannedFault& fault : plan) {
      for (const PlannedFault& other : plan) {
        if (fault.id == other.id || *fault.at > *other.at) continue;
        if (*fault.at + *fault.lasts <= *other.at) continue;
        CHECK(fault.fault->fields()[0].second != other.fault->fields()[0].second);
      }
    }
  }
}

TEST_CASE("every kind and every shape is drawn, each in its time") {
  std::map<std::string, int> kinds;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    Time last{};
    for (const PlannedFault& planned : drawn(seed, 5, {generator("a")})) {
      ++kinds[planned.fault->kind()];
      CHECK(*planned.at < Time{seconds(60)});
      CHECK(*planned.at >= last + milliseconds(500));
      CHECK(*planned.lasts >= seconds(1));
      CHECK(*planned.lasts <= seconds(6));
      last = *planned.at;
    }
  }
  for (const std::string& kind : kEveryKind) {
    CAPTURE(kind);
    CHECK(kinds[kind] > 20);
  }
  kinds.clear();
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    for (const PlannedFault& planned : drawn(seed, 5, {generator("a", {"partition"})})) {
      ++kinds[planned.fault->kind()];
    }
  }
  CHECK(kinds.size() == 4);
}

TEST_CASE("overriding one drawn fault leaves the others' decisions as they were") {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    CAPTURE(seed);
    const auto plan = by_id(drawn(seed, 5, {generator("a")}));
    const auto changed = by_id(drawn(
        seed, 5, {generator("a")}, {{"faults/a/3/kind", "clock"}, {"faults/a/3/drift", "10000"}}));
    // The third fault no longer takes a node out of service, so only targets that were chosen as
    // substitutes may change.
    std::size_t same = 0;
    for (const auto& [id, text] : plan) {
      if (id == "a/3") continue;
      const auto found = changed.find(id);
      if (found != changed.end() && found->second == text) ++same;
      const std::string times = text.substr(0, text.find(" for "));
      if (found != changed.end()) CHECK(found->second.substr(0, times.size()) == times);
    }
    CHECK(same + 6 >= plan.size());
    CHECK(changed.at("a/3").find("clock=") != std::string::npos);
  }
}

TEST_CASE("a drawn target and gap can be overridden by name") {
  const Overrides overrides = {
      {"faults/a/1/gap", "700ms"}, {"faults/a/1/target", "n4"}, {"faults/a/1/lasts", "1500ms"}};
  Decisions decisions(3, overrides);
  const auto plan =
      draw_faults(decisions, nodes_named(5), {generator("a", {"crash"})}, seconds(60));
  CHECK(line(plan[0]) == "a/1 at 700ms for 1500ms crash=n4 disk=random");
  CHECK(decisions.unused().empty());
  CHECK(decisions.bad().empty());
}

TEST_CASE("adding a generator leaves the plans of earlier generators unchanged") {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    CAPTURE(seed);
    const auto alone = by_id(drawn(seed, 5, {generator("a")}));
    const auto both = by_id(drawn(seed, 5, {generator("a"), generator("b")}));
    for (const auto& [id, text] : alone) CHECK(both.at(id) == text);
  }
}

TEST_CASE("disabling a drawn fault by override gives the plan and the run without it") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    auto plan = drawn(seed, 3, {generator("a")});
    REQUIRE(plan.size() > 4);
    Cluster overridden(3, plan, seed, {{plan[2].name() + "/happens", "false"}});
    plan.erase(plan.begin() + 2);
    Cluster without(3, plan, seed);
    REQUIRE(overridden.run(seconds(60)));
    REQUIRE(without.run(seconds(60)));
    CHECK(overridden.world().trace().digest() == without.world().trace().digest());
  }
}

TEST_CASE("the faults of several generators do not depend on the periods in which they are drawn") {
  const std::vector<RandomFaults> generators = {generator("a"), generator("b"), generator("c")};
  const std::vector<std::string> nodes = nodes_named(5);
  // An overridden duration may reach further ahead than any drawn one.
  for (const Overrides& overrides : {Overrides{}, Overrides{{"faults/c/2/lasts", "40s"}}}) {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
      CAPTURE(seed);
      Decisions decisions(seed, overrides);
      FaultGenerators all(decisions, nodes, generators, seconds(60));
      std::vector<PlannedFault> plan;
      for (Time now{}; now < Time{seconds(60)}; now += seconds(1)) {
        for (const auto& faults : all.draw(now, now + seconds(1))) {
          for (const PlannedFault& planned : faults) CHECK(planned.at <= now + seconds(1));
          plan.insert(plan.end(), faults.begin(), faults.end());
        }
      }
      CHECK(by_id(plan) == by_id(drawn(seed, 5, generators, overrides)));
    }
  }
}

TEST_CASE("reseeding redraws faults that have not started and respects active faults") {
  constexpr Time kNow{seconds(20)};
  const auto redrawn = [&](std::uint64_t seed, const std::vector<RandomFaults>& generators,
                           std::uint64_t fresh) {
    Decisions decisions(seed);
    const std::vector<std::string> nodes = nodes_named(5);
    FaultGenerators all(decisions, nodes, generators, seconds(60));
    all.draw(Time{}, Time{seconds(30)});
    all.forget_after(kNow);
    decisions.reseed(fresh);
    std::vector<PlannedFault> later;
    for (const auto& faults : all.draw(kNow, kEndOfTime)) {
      later.insert(later.end(), faults.begin(), faults.end());
    }
    return later;
  };
  std::size_t same = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    const std::vector<RandomFaults> single = {generator("a")};
    auto plan = drawn(seed, 5, single);
    std::erase_if(plan, [&](const PlannedFault& planned) { return planned.at <= kNow; });
    CHECK(by_id(redrawn(seed, single, seed)) == by_id(plan));

    const std::vector<RandomFaults> both = {generator("a"), generator("b")};
    plan = drawn(seed, 5, both);
    const auto before = by_id(plan);
    std::erase_if(plan, [&](const PlannedFault& planned) { return planned.at > kNow; });
    for (const PlannedFault& planned : redrawn(seed, both, seed + 1000)) {
      CHECK(planned.at > kNow);
      const auto found = before.find(planned.id);
      if (found != before.end() && found->second == line(planned)) ++same;
      plan.push_back(planned);
    }
    CHECK(by_id(plan).size() == plan.size());
    for (const PlannedFault& begins : plan) CHECK(out_at(begins, plan, 5).size() <= 2);
  }
  CHECK(same == 0);
}

TEST_CASE("one node alone is never taken out of service") {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    for (const PlannedFault& planned : drawn(seed, 1, {generator("a")})) {
      const std::string kind = planned.fault->kind();
      CHECK((kind == "clock" || kind == "slow" || kind == "loss" || kind == "duplicate" ||
             kind == "reorder"));
    }
  }
}

}  // namespace
}  // namespace faults_test
