// Tests the driven cluster, which takes input bytes and returns a verdict: its use from C programs,
// and its agreement with runs of `sim`.

#include "tools/embed/driven_cluster.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include "protocols/lib/replica.hpp"
#include "protocols/registry.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/embed/event_coverage.hpp"
#include "tools/embed/ordeal.h"

namespace ordeal::tools::tests {
namespace {

const std::string kEverything = "scenarios/raft/all_faults.yaml";

std::vector<std::uint8_t> bytes_of(std::uint64_t seed, const std::vector<std::uint8_t>& answers) {
  std::vector<std::uint8_t> bytes(8 + answers.size());
  for (std::size_t i = 0; i < 8; ++i) bytes[i] = static_cast<std::uint8_t>(seed >> (8 * i));
  std::ranges::copy(answers, bytes.begin() + 8);
  return bytes;
}

RunResult run_of(const std::string& file, std::uint64_t seed) {
  const auto scenario = load_scenario(file, protocols::registry()).scenario;
  REQUIRE(scenario);
  RunOptions options;
  options.seed = seed;
  return run_scenario(
      *scenario, *protocols::find_protocol(protocols::registry(), scenario->protocol), options);
}

TEST_CASE("eight bytes form a seed, and missing bytes are 0") {
  DrivenCluster cluster(kEverything, protocols::registry());
  CHECK(cluster.run(bytes_of(258, {})) == RunVerdict::pass);
  CHECK(cluster.result()->trace.digest == run_of(kEverything, 258).trace.digest);
  cluster.run(std::vector<std::uint8_t>{2, 1});
  CHECK(cluster.result()->trace.digest == run_of(kEverything, 258).trace.digest);
  cluster.run({});
  CHECK(cluster.result()->trace.digest == run_of(kEverything, 0).trace.digest);
}

TEST_CASE("a byte-driven run is saved as a scenario that reproduces it") {
  DrivenCluster cluster(kEverything, protocols::registry());
  const std::string file = (std::filesystem::temp_directory_path() / "driven_found.yaml").string();
  std::vector<std::uint8_t> answers;
  for (std::uint32_t i = 0; i < 700; ++i)
    answers.push_back(static_cast<std::uint8_t>(255 - i * 37));
  for (const std::size_t count : {1U, 60U, 700U}) {
    CAPTURE(count);
    answers.resize(count);
    cluster.run(bytes_of(3, answers));
    const std::uint64_t digest = cluster.result()->trace.digest;
    CHECK(digest != run_of(kEverything, 3).trace.digest);
    CHECK(cluster.save(file).ok());
    CHECK(run_of(file, 3).trace.digest == digest);
    cluster.run(bytes_of(3, answers));
    CHECK(cluster.result()->trace.digest == digest);
  }
  std::filesystem::remove(file);
}

TEST_CASE("coverage counters distinguish runs with different event sequences") {
  DrivenCluster cluster("scenarios/raft/quiet_cluster.yaml", protocols::registry());
  std::vector<std::uint8_t> quiet(4096);
  cluster.set_coverage_counters(quiet);
  cluster.run({});
  const auto pairs = [](const std::vector<std::uint8_t>& counters) {
    return counters.size() - static_cast<std::size_t>(std::ranges::count(counters, 0));
  };
  CHECK(pairs(quiet) > 5);
  DrivenCluster another(kEverything, protocols::registry());
  std::vector<std::uint8_t> restless(4096);
  another.set_coverage_counters(restless);
  another.run({});
  CHECK(pairs(restless) > pairs(quiet));
}

struct StateChanged {};
BOOST_DESCRIBE_STRUCT(StateChanged, (), ())

TEST_CASE("coverage counts a program's own event StateChanged, but not that of a replica") {
  const auto scenario = load_scenario(kEverything, protocols::registry()).scenario;
  std::vector<std::uint8_t> counters(1);
  const RunOptions options;
  OngoingRun run(*scenario, *protocols::find_protocol(protocols::registry(), "raft"), options);
  count_event_pairs(run.world(), counters);
  run.world().node(sim::NodeId{0}).emit(protocols::rsm::StateChanged{});
  CHECK(counters[0] == 0);
  run.world().node(sim::NodeId{0}).emit(StateChanged{});
  CHECK(counters[0] == 1);
}

TEST_CASE("the C API returns the verdict, its text and scenario errors") {
  ordeal_cluster* cluster = ordeal_open("scenarios/raft/read_without_heartbeat.yaml");
  std::uint8_t seed = 1;
  while (ordeal_run(cluster, &seed, 1) != ORDEAL_VIOLATION) REQUIRE(++seed < 11);
  CHECK(std::string(ordeal_text(cluster)).find("error[LIN001]: stale read") != std::string::npos);
  CHECK(ordeal_save(cluster, "/no/such/folder/found.yaml") == -1);
  CHECK(std::string(ordeal_text(cluster)).find("/no/such/folder") != std::string::npos);
  ordeal_close(cluster);

  cluster = ordeal_open("scenarios/no_such_scenario.yaml");
  CHECK(ordeal_run(cluster, nullptr, 0) == ORDEAL_BROKEN);
  CHECK(std::string(ordeal_text(cluster)).find("no_such_scenario") != std::string::npos);
  CHECK(ordeal_save(cluster, "found.yaml") == -1);
  ordeal_close(cluster);
}

}  // namespace
}  // namespace ordeal::tools::tests
