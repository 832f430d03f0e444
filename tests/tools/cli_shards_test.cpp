// Tests sweeps that are sharded across several machines.

#include <doctest/doctest.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

using Json = nlohmann::json;
using Words = std::vector<std::string>;

TEST_CASE("merged shards match a single machine, even if a line or a shard is lost") {
  TestDirectory directory;
  const std::string file = directory.scenario("stale", "stale");
  const Words sweep = {"run", file, "--seeds", "1..40", "--keep", "none"};
  const auto with = [&](Words more) {
    more.insert(more.begin(), sweep.begin(), sweep.end());
    return directory.sim(more);
  };
  const Result alone = with({});
  const std::filesystem::path folder = directory.path() / "results";
  std::filesystem::create_directories(folder);
  for (const std::string shard : {"1", "2", "3"}) {
    const Result part = with({"--shard", shard + "/3"});
    CHECK(part.exit == 0);
    directory.write("results/" + shard + ".jsonl", part.out);
  }
  const Result merged = with({"--results", folder.string()});
  CHECK(merged.exit == alone.exit);
  CHECK(text_without_times(merged.out) == text_without_times(alone.out));

  std::filesystem::resize_file(folder / "2.jsonl",
                               std::filesystem::file_size(folder / "2.jsonl") - 20);
  std::filesystem::remove(folder / "3.jsonl");
  CHECK(text_without_times(with({"--results", folder.string()}).out) ==
        text_without_times(alone.out));
}

TEST_CASE(
    "a passing seed takes less than 300 bytes, and a block is not used for part of its seeds") {
  TestDirectory directory;
  const std::string file =
      directory.scenario("plain", "", "faults:\n  - {at: 1s, pause: n1, for: 10ms}\n");
  const std::string results = directory.sim({"run", file, "--seeds", "60", "--shard", "1/1"}).out;
  directory.write("1.jsonl", results);
  const Json block = Json::parse(results.substr(0, results.find('\n')));
  CHECK(block["runs"][0].dump().size() < 300);
  for (const std::string seeds : {"1..60", "7..20"}) {
    const auto summary = [&](Words more) {
      more.insert(more.begin(), {"run", file, "--seeds", seeds, "--json"});
      return Json::parse(directory.sim(more).out)["scenarios"];
    };
    CHECK(summary({"--results", "1.jsonl"}) == summary({}));
  }
}

TEST_CASE("shards with a time limit take turns, and merging counts the seeds that they ran") {
  TestDirectory directory;
  const std::string file = directory.scenario("plain");
  const auto shard = [&](const std::string& seeds, const std::string& part) {
    return directory.sim({"run", file, "--for", "10m", "--seeds", seeds, "--shard", part}).out;
  };
  // The second shard stands for a slower machine.
  directory.write("results/1.jsonl", shard("1..9", "1/2"));
  directory.write("results/2.jsonl", shard("1..4", "2/2"));
  const Result merged = directory.sim({"run", file, "--results", "results", "--json"});
  CHECK(merged.exit == 0);
  const Json document = Json::parse(merged.out);
  std::vector<int> seeds;
  for (const Json& run : document["runs"]) seeds.push_back(run["seed"]);
  CHECK(seeds == std::vector{1, 2, 3, 4, 5, 7, 9});
  CHECK(document["passed"] == 7);
  CHECK(document["skipped"] == 0);
}

TEST_CASE("results of another scenario are ignored; invalid results are reported by position") {
  TestDirectory directory;
  const std::string file = directory.scenario("plain");
  const std::string results = "1.jsonl";
  directory.write(results, directory.sim({"run", file, "--seeds", "1..4", "--shard", "1/1"}).out);
  const Result other =
      directory.sim({"run", file, "--seeds", "1..4", "--set", "time.run=1s", "--results", results});
  CHECK(contains(other.err, "--results has no run of plain in its current form"));
  directory.write(results, "{}\n");
  const Result bad = directory.sim({"run", file, "--seeds", "1..4", "--results", results});
  CHECK(bad.exit == 65);
  CHECK(contains(bad.err, "1.jsonl:1: expected a run, as `sim run --shard` prints it"));
  for (const std::string word : {"0/3", "4/3", "2", "2/x"}) {
    CHECK(directory.sim({"run", file, "--shard", word}).exit == 64);
  }
}

}  // namespace
}  // namespace cli_test
