// Tests the statistics of a run and their charts.

#include "tools/core/run/run_metrics.hpp"

#include <doctest/doctest.h>

#include <chrono>

#include "tests/tools/checked_histories.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tools/analysis/html/chart.hpp"
#include "tools/analysis/html/metric_comparison.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;

struct Ping {
  int number = 0;
};
BOOST_DESCRIBE_STRUCT(Ping, (), (number))
struct Announce {
  int number = 0;
};
BOOST_DESCRIBE_STRUCT(Announce, (), (number))

template <class Message>
sim::TraceEvent message_at(sim::Duration time, sim::EventKind kind) {
  sim::TraceEvent event;
  event.time = sim::Time{} + time;
  event.kind = kind;
  event.payload = sim::Payload::of(Message{});
  return event;
}

std::int64_t value_of(const std::vector<Metric>& numbers, const std::string& name) {
  const Metric* number = find_metric(numbers, name);
  return number == nullptr ? -1 : number->value;
}

// Returns a history of ten successful operations that take 1 ms to 10 ms, one failed operation and
// one pending operation.
checkers::History ten_operations() {
  checkers::HistoryBuilder builder;
  for (std::int64_t i = 1; i <= 12; ++i) {
    const checkers::Value process = checkers::Value::integer(i);
    builder.invoke({.time_ns = i * 100'000'000, .process = process});
    if (i == 12) break;
    const auto completion = i == 11 ? checkers::Completion::fail : checkers::Completion::ok;
    builder.complete({.time_ns = i * 101'000'000, .process = process, .completion = completion});
  }
  return builder.finish();
}

TEST_CASE("messages are counted by type and by part, lost ones and syncs beside them") {
  using enum sim::EventKind;
  EventCounts counts(1s);
  counts.add(message_at<Ping>(100ms, send));
  counts.add(message_at<Ping>(200ms, deliver));
  counts.add(message_at<Announce>(2500ms, send));
  counts.add(message_at<Ping>(2600ms, send));
  counts.add(message_at<Ping>(2700ms, drop));
  sim::TraceEvent sync;
  sync.kind = disk;
  sync.label = "sync";
  counts.add(sync);
  REQUIRE(counts.sent().size() == 2);
  CHECK(counts.sent()[0].type == "Announce");
  CHECK(counts.sent()[1].by_bucket == std::vector<std::uint64_t>{1, 0, 1});
  CHECK(counts.messages() == 3);
  CHECK(counts.lost() == 1);
  CHECK(counts.syncs() == 1);
}

TEST_CASE("a run's metrics are exact") {
  Scenario scenario;
  scenario.run_time = 1s;
  scenario.recovery_time = 1s;
  CHECK(bucket_width_of(scenario) == 20ms);
  RunResult result;
  result.clients.has_requests = true;
  result.simulated = 2s;
  result.history = ten_operations();
  result.cluster.roles = {{{}, "n1", "leader"}, {{}, "n2", "leader"}, {{}, "n1", "follower"}};
  EventCounts counts(bucket_width_of(scenario));
  for (int i = 0; i < 30; ++i) counts.add(message_at<Ping>(i * 1ms, sim::EventKind::send));
  const std::vector<Metric> numbers = metrics_of(scenario, result, counts);
  CHECK(value_of(numbers, "operations ok") == 10);
  CHECK(value_of(numbers, "operations failed") == 1);
  CHECK(value_of(numbers, "operations indeterminate") == 1);
  // The tenth operation began after the measured period.
  CHECK(value_of(numbers, "operations ok per second") == 900);
  CHECK(value_of(numbers, "latency, median") == 5'000'000);
  CHECK(value_of(numbers, "latency, 95%") == 10'000'000);
  CHECK(value_of(numbers, "latency, longest") == 10'000'000);
  CHECK(value_of(numbers, "messages per operation") == 250);
  CHECK(value_of(numbers, "became leader") == 2);
  CHECK(value_of(numbers, "became follower") == 1);
}

TEST_CASE("a metric that only one run has keeps its position in the comparison") {
  const std::vector<Metric> a = {{"messages", Unit::count, 50}, {"disk syncs", Unit::count, 2}};
  const std::vector<Metric> b = {{"messages", Unit::count, 20},
                                 {"latency, median", Unit::nanoseconds, 1'500'000},
                                 {"became leader", Unit::count, 3},
                                 {"disk syncs", Unit::count, 2}};
  const std::vector<ComparedMetric> both = compare_metrics({a}, {b});
  REQUIRE(both.size() == 4);
  CHECK(both[0].ratio == "x 0.40");
  CHECK(both[1].values == std::array<std::string, 2>{"", "1.500 ms"});
  CHECK(both[2].values == std::array<std::string, 2>{"0", "3"});
  CHECK(both[3].name == "disk syncs");
  CHECK(both[3].ratio == "");
}

TEST_CASE("many seeds are compared by medians and win counts, excluding crashed runs") {
  const auto run = [](std::int64_t messages) {
    return std::vector<Metric>{{"messages", Unit::count, messages}};
  };
  const std::vector<ComparedMetric> both =
      compare_metrics({run(10), {}, run(20), run(30)}, {run(11), run(7), run(19), run(31)});
  REQUIRE(both.size() == 1);
  CHECK(both[0].values == std::array<std::string, 2>{"20", "11"});
  CHECK(both[0].seeds == "2 more, 1 less");
}

TEST_CASE("decades are equally far apart on a chart's logarithmic scale") {
  CHECK(log_scale_position(1'000'000, 1'000'000, 1'000'000'000) == 0);
  CHECK(log_scale_position(10'000'000, 1'000'000, 1'000'000'000) == 333);
  CHECK(log_scale_position(100'000'000, 1'000'000, 1'000'000'000) == 666);
  CHECK(log_scale_position(1'000'000'000, 1'000'000, 1'000'000'000) == kChartEdge);
}

TEST_CASE("the HTML report of a run has charts and a table without any script") {
  cli_test::TestDirectory directory;
  CHECK(directory.sim({"open", directory.scenario("good"), "--output", "a.html"}).exit == 0);
  const std::string page = directory.read("a.html");
  CHECK(diagram_test::markup_problem(page) == "");
  const std::string charts = page.substr(page.find("<h2>Metrics"));
  CHECK(cli_test::count_of(charts, "class=\"chart\"") == 4);
  CHECK(cli_test::contains(charts, "<td>operations ok per second</td>"));
  CHECK(cli_test::contains(charts, "<td>sent Put</td>"));
}

}  // namespace
}  // namespace ordeal::tools
