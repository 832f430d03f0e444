// Tests Lamport and vector clocks against the figures in "Distributed Systems for Practitioners"
// and against the causal links recorded in traces.
#include "tools/analysis/export/causality.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "protocols/registry.hpp"
#include "tests/scale.hpp"
#include "tools/commands/trace/trace_text.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tests {
namespace {

using tools::Causality;
using Events = std::vector<sim::TraceEvent>;

// Builds a trace by hand from events of processes A, B, C, ...
class TraceBuilder {
 public:
  std::uint64_t local(char process) { return add(sim::EventKind::emit, process, 0); }
  std::uint64_t send(char from) { return add(sim::EventKind::send, from, 0); }
  std::uint64_t receive(char at, std::uint64_t sent) {
    return add(sim::EventKind::deliver, at, sent);
  }
  std::uint64_t lose(char at, std::uint64_t sent) { return add(sim::EventKind::drop, at, sent); }
  const Events& events() const { return events_; }

 private:
  std::uint64_t add(sim::EventKind kind, char process, std::uint64_t cause) {
    sim::TraceEvent event;
    event.kind = kind;
    event.node = {static_cast<std::uint32_t>(process - 'A')};
    event.cause = cause;
    events_.push_back(event);
    return events_.size();
  }
  Events events_;
};

bool every_event(const sim::TraceEvent&) { return true; }

std::vector<std::uint32_t> clock_of(const Causality& causality, std::uint64_t event) {
  const auto clock = causality.clock(event);
  return {clock.begin(), clock.end()};
}
using Clock = std::vector<std::uint32_t>;

TEST_CASE("figure 40: the happened-before relation") {
  TraceBuilder builder;
  const auto e1 = builder.send('A');
  const auto e2 = builder.local('B');
  const auto e3 = builder.local('C');
  const auto e4 = builder.receive('B', e1);
  const auto e5 = builder.send('B');
  const auto e6 = builder.local('A');
  const auto e7 = builder.receive('C', e5);
  const auto e8 = builder.send('C');
  const auto e9 = builder.receive('A', e8);
  const Causality causality(builder.events(), 3, every_event);
  for (const auto later : {e4, e5, e6, e7, e8, e9}) CHECK(causality.happened_before(e1, later));
  const auto are_concurrent = [&](std::uint64_t a, std::uint64_t b) {
    return !causality.happened_before(a, b) && !causality.happened_before(b, a);
  };
  CHECK(are_concurrent(e1, e3));
  CHECK(are_concurrent(e2, e6));
  CHECK(!causality.happened_before(e1, e1));
  CHECK(causality.history(e7) == std::vector<std::uint64_t>{e1, e2, e3, e4, e5});
  CHECK(causality.causal_path(e1, e7) == std::vector<std::uint64_t>{e1, e4, e5, e7});
  CHECK(causality.causal_path(e2, e6).empty());
}

TEST_CASE("figures 41 and 42: Lamport clocks order concurrent events, vector clocks do not") {
  TraceBuilder builder;
  const auto a1 = builder.send('A');
  const auto b1 = builder.receive('B', a1);
  const auto b2 = builder.local('B');
  const auto c1 = builder.local('C');
  const auto c2 = builder.local('C');
  const Causality causality(builder.events(), 3, every_event);
  CHECK(causality.lamport(a1) == 1);
  CHECK(causality.lamport(b1) == 2);
  CHECK(causality.lamport(c2) == 2);
  CHECK(causality.lamport(b2) == 3);  // greater than c2's, although they are concurrent
  CHECK(clock_of(causality, a1) == Clock{1, 0, 0});
  CHECK(clock_of(causality, b1) == Clock{1, 1, 0});
  CHECK(clock_of(causality, b2) == Clock{1, 2, 0});
  CHECK(clock_of(causality, c1) == Clock{0, 0, 1});
  CHECK(clock_of(causality, c2) == Clock{0, 0, 2});
  CHECK(causality.happened_before(a1, b2));
  CHECK(!causality.happened_before(c2, b2));
  CHECK(!causality.happened_before(b2, c2));
}

// Two clients, A and B, write concurrently through one server, C.
TEST_CASE("a vector clock without client entries orders concurrent events") {
  TraceBuilder builder;
  const auto a = builder.send('A');
  const auto b = builder.send('B');
  builder.receive('C', a);
  const auto stored_a = builder.local('C');
  builder.receive('C', b);
  const auto stored_b = builder.local('C');
  const Causality causality(builder.events(), 3, every_event);
  CHECK(!causality.happened_before(a, b));
  CHECK(!causality.happened_before(b, a));
  // A clock without client entries would contain only this component.
  CHECK(clock_of(causality, stored_a)[2] < clock_of(causality, stored_b)[2]);
}

TEST_CASE("lost messages create no causality, and clocks may count only some event kinds") {
  TraceBuilder builder;
  const auto sent = builder.send('A');
  const auto lost = builder.lose('B', sent);
  const auto b = builder.local('B');
  const auto again = builder.send('A');
  builder.receive('B', again);
  const auto after = builder.local('B');
  const Causality causality(builder.events(), 2, [](const sim::TraceEvent& event) {
    return event.kind == sim::EventKind::emit || event.kind == sim::EventKind::send;
  });
  CHECK(!causality.is_counted(lost));
  CHECK(!causality.happened_before(sent, b));
  CHECK(causality.happened_before(sent, after));  // through an uncounted delivery
  CHECK(clock_of(causality, after) == Clock{2, 2});
  CHECK(causality.lamport(after) == 3);
}

// Comparison with the causal links in traces

tools::RunResult run_of(const std::string& file, std::uint64_t seed, const std::string& span) {
  const auto loaded = tools::load_scenario(file, protocols::registry(),
                                           {{"time.run", span}, {"time.recover", "0s"}});
  REQUIRE(loaded.scenario);
  tools::RunOptions options;
  options.seed = seed;
  options.keep_events = true;
  return tools::run_scenario(
      *loaded.scenario, *protocols::find_protocol(protocols::registry(), loaded.scenario->protocol),
      options);
}

// Computes each event's causal history directly, as one bit per event: the previous event of its
// process, its cause, and their causal histories.
std::vector<std::vector<bool>> histories_by_search(const tools::RunResult& result) {
  const Events& events = result.trace.events;
  std::vector<std::vector<bool>> before(events.size() + 1);
  std::vector<std::uint64_t> last(result.node_names.size(), 0);
  for (std::uint64_t i = 1; i <= events.size(); ++i) {
    const sim::TraceEvent& event = events[i - 1];
    before[i].resize(events.size() + 1, false);
    const auto learn = [&](std::uint64_t other) {
      if (other == 0) return;
      for (std::size_t k = 1; k < other; ++k) before[i][k] = before[i][k] || before[other][k];
      before[i][other] = true;
    };
    const bool has_no_node = event.node == sim::kNoNode || event.kind == sim::EventKind::drop;
    if (has_no_node) continue;
    const bool is_caused_by_process =
        event.cause != 0 && events[event.cause - 1].node != sim::kNoNode;
    if (is_caused_by_process) learn(event.cause);
    learn(last[event.node.value]);
    last[event.node.value] = i;
  }
  return before;
}

void check_against_causes(const tools::RunResult& result) {
  const Causality causality(result.trace.events, result.node_names.size(), every_event);
  const auto before = histories_by_search(result);
  std::uint64_t different = 0;
  for (std::uint64_t b = 1; b <= result.trace.events.size(); ++b) {
    if (!causality.is_counted(b)) continue;
    for (std::uint64_t a = 1; a < b; ++a) {
      if (!causality.is_counted(a)) continue;
      const bool is_before = causality.happened_before(a, b);
      if (is_before != before[b][a]) ++different;
      if (is_before && causality.lamport(a) >= causality.lamport(b)) ++different;
      if (causality.happened_before(b, a)) ++different;
    }
  }
  CHECK(different == 0);
  CHECK(result.trace.events.size() > 100);
}

TEST_CASE("happened-before by vector clocks matches the causes in any trace") {
  struct Sample {
    const char* file;
    const char* span;
  };
  const Sample samples[] = {{"scenarios/raft/all_faults.yaml", "600ms"},
                            {"scenarios/abd/all_faults.yaml", "300ms"},
                            {"scenarios/lww_quorum/all_faults.yaml", "200ms"},
                            {"scenarios/chandy_lamport/all_faults.yaml", "150ms"}};
  const std::uint64_t seeds = 3 * test_scale();
  for (const Sample& sample : samples) {
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      CAPTURE(sample.file);
      CAPTURE(seed);
      check_against_causes(run_of(sample.file, seed, sample.span));
    }
  }
}

TEST_CASE("a causal path follows messages and process order") {
  const tools::RunResult result = run_of("scenarios/raft/quiet_cluster.yaml", 1, "500ms");
  const Causality causality(result.trace.events, result.node_names.size(), every_event);
  const std::uint64_t last = result.trace.events.size();
  std::uint64_t ways = 0;
  for (std::uint64_t first = 1; first < last; first += 7) {
    if (!causality.is_counted(first) || !causality.is_counted(last)) continue;
    const auto causal_path = causality.causal_path(first, last);
    CHECK(causal_path.empty() == !causality.happened_before(first, last));
    for (std::size_t i = 1; i < causal_path.size(); ++i) {
      const sim::TraceEvent& before = result.trace.events[causal_path[i - 1] - 1];
      const sim::TraceEvent& after = result.trace.events[causal_path[i] - 1];
      CHECK((before.node == after.node || after.cause == causal_path[i - 1]));
      CHECK(causal_path[i - 1] < causal_path[i]);
    }
    if (causal_path.size() > 2) ++ways;
  }
  CHECK(ways > 0);
}

}  // namespace
}  // namespace ordeal::tests
