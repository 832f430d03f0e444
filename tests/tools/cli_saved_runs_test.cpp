// Tests the files that runs save to disk, and replaying runs from them.

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/tools/cli_fixtures.hpp"

namespace cli_test {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;

TEST_CASE("a run's folder has everything needed to replay it") {
  TestDirectory directory;
  const Result run = directory.sim({"run", directory.scenario("plain"), "--seed", "5"});
  REQUIRE(run.exit == 0);
  for (const char* name : {"run.json", "scenario.yaml", "report.txt", "history.jsonl"}) {
    CHECK_MESSAGE(directory.has(std::string("runs/plain/5/") + name), name);
  }
  CHECK(!directory.has("runs/plain/5/events.jsonl"));  // `sim trace` regenerates the events
  CHECK(fs::read_symlink("runs/latest") == "plain/5");
  CHECK(directory.read("runs/plain/5/report.txt") == run.out);
  const Json manifest = Json::parse(directory.read("runs/plain/5/run.json"));
  CHECK(manifest["seed"] == 5);
  CHECK(manifest["argv"] == Json({"sim", "run", "plain.yaml", "--seed", "5"}));
  CHECK(manifest["verdict"] == "pass");
  for (const Json& file : manifest["files"]) {
    const std::string name = file["name"];
    CHECK(fs::file_size("runs/plain/5/" + name) == file["bytes"].get<std::uintmax_t>());
  }
}

TEST_CASE("a failing run's events are saved, with identical bytes each time") {
  TestDirectory directory;
  const std::string file = directory.scenario("bad", "wrong_claim");
  REQUIRE(directory.sim({"run", file}).exit == 1);
  const std::string events = directory.read("runs/bad/1/events.jsonl");
  const Json manifest = Json::parse(directory.read("runs/bad/1/run.json"));
  CHECK(count_of(events, "\n") == manifest["events"].get<int>() + 1);
  const Json header = Json::parse(events.substr(0, events.find('\n')));
  CHECK(header["digest"] == manifest["digest"]);
  directory.sim({"run", file});
  CHECK(directory.read("runs/bad/1/events.jsonl") == events);
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator("runs")) {
    CHECK(!contains(entry.path().filename().string(), "draft"));
  }
}

// Runs the command without saving anything and returns the digest of the run.
Json digest_when_run(const TestDirectory& directory, std::vector<std::string> words) {
  words.insert(words.end(), {"--json", "--keep", "none"});
  return Json::parse(directory.sim(words).out)["runs"][0]["digest"];
}

TEST_CASE(
    "scenario.yaml of a saved run is self-contained: it includes the seed, --set and --override") {
  TestDirectory directory;
  const std::string file = directory.scenario("random", "wrong_claim",
                                              "faults:\n  - {at: 1s, pause: any, for: 10ms}\n"
                                              "seeds: 1..9\noverride: {faults/1/happens: true}\n");
  const std::vector<std::string> words = {"run",        file,
                                          "--seed",     "5",
                                          "--override", "faults/1/happens=false",
                                          "--set",      "network.loss=5%"};
  const Result failed = directory.sim(words);
  CHECK(failed.exit == 1);
  const Json kept = Json::parse(directory.read("runs/latest/run.json"))["digest"];
  CHECK(digest_when_run(directory, words) == kept);
  CHECK(digest_when_run(directory, {"run", "runs/latest/scenario.yaml"}) == kept);
  CHECK(digest_when_run(directory, {"run", "@last"}) == kept);
  CHECK(digest_when_run(directory, {"run", "random@5"}) == kept);
  CHECK(directory.sim({"replay", "runs/latest/scenario.yaml"}).exit == 0);
  // Rerunning it reproduces the same run in the same directory.
  CHECK(directory.sim({"run", "runs/random/5/scenario.yaml"}).exit == 1);
  CHECK(fs::read_symlink("runs/latest") == "random/5");
}

TEST_CASE("a run with other arguments has a folder of its own, and a name for commands") {
  TestDirectory directory;
  const std::string file = directory.scenario("bad", "wrong_claim");
  const Result first = directory.sim({"run", file, "--seed", "3"});
  const std::string kept = directory.read("runs/bad/3/scenario.yaml");
  const Result other = directory.sim({"run", file, "--seed", "3", "--set", "clients.count=2"});
  CHECK(other.exit == 1);
  const std::string name = fs::read_symlink("runs/latest").filename();
  CHECK(name.starts_with("3-"));
  CHECK(contains(other.out, "  replay   sim replay bad@" + name + "\n"));
  CHECK(contains(other.out, "  files    runs/bad/" + name + "\n"));
  CHECK(contains(directory.sim({"replay", "bad@" + name}).out, "identical trace"));
  directory.sim({"run", file, "--seed", "3", "--override", "c1/wake/1/order=3"});
  CHECK(fs::read_symlink("runs/latest").filename() != name);
  // Fix the scenario and rerun it under the same name.
  directory.scenario("bad");
  CHECK(directory.sim({"run", file, "--seed", "3"}).exit == 0);
  CHECK(directory.read("runs/bad/3/scenario.yaml") == kept);
  CHECK(directory.read("runs/bad/3/report.txt") == first.out);
  const Result named = directory.sim({"replay", "bad@3"});
  CHECK(contains(named.err, "note: of 4 runs that are kept as bad@3 this is the first; @last is "));
  CHECK(directory.sim({"run", "bad@3"}).exit == 1);
}

TEST_CASE("which runs are saved") {
  TestDirectory directory;
  const std::string good = directory.scenario("good");
  const std::string bad = directory.scenario("bad", "wrong_claim");
  directory.sim({"run", good, bad, "--keep", "none"});
  CHECK(!directory.has("runs"));
  directory.sim({"run", good, bad, "--keep", "fail"});
  CHECK(!directory.has("runs/good"));
  CHECK(directory.has("runs/bad/1"));
  directory.sim({"run", good, "--seeds", "1..3"});
  CHECK(!directory.has("runs/good"));
  directory.sim({"run", good, "--seeds", "1..3", "--keep", "all", "-j", "2"});
  for (const char* seed : {"1", "2", "3"}) CHECK(directory.has(std::string("runs/good/") + seed));
  CHECK(fs::read_symlink("runs/latest") == "good/3");
  directory.sim({"run", bad, "--seeds", "1..30"});
  CHECK(directory.has("runs/bad/3"));
  CHECK(!directory.has("runs/bad/4"));
}

TEST_CASE("an unwritable folder is reported and changes no verdict") {
  TestDirectory directory;
  directory.write("file", "not a folder");
  const Result result = directory.sim({"run", directory.scenario("plain"), "--runs-dir", "file"});
  CHECK(result.exit == 0);
  CHECK(contains(result.err, "the verdict is not affected"));
  CHECK(last_line(result.out) == "1 passed, 0 failed");
}

TEST_CASE("replay: identical, by every kind of reference") {
  TestDirectory directory;
  const std::string file = directory.scenario("plain");
  directory.sim({"run", file, "--seed", "5"});
  const std::vector<std::string> references = {"plain@5", "@last", "runs/plain/5", "runs/latest",
                                               "plain.yaml@5"};
  for (const std::string& reference : references) {
    const Result result = directory.sim({"replay", reference});
    CAPTURE(reference);
    CHECK(result.exit == 0);
    CHECK(contains(result.out, "identical trace"));
    CHECK(last_line(result.out) == "1 passed, 0 failed");
  }
  const Result fresh = directory.sim({"replay", "plain.yaml@6"});
  CHECK(fresh.exit == 0);
  CHECK(contains(fresh.out, "no run of it is kept; it was run twice"));
  CHECK(Json::parse(directory.sim({"replay", "@last", "--json"}).out)["identical"] == true);
  const std::map<std::string, std::string> there = {{"SIM_RUNS_DIR", "there"}};
  directory.sim({"run", file, "--seed", "7"}, there);
  CHECK(contains(directory.sim({"replay", "plain@7"}).out, "no run of it is kept"));
  const Result elsewhere = directory.sim({"replay", "plain@7"}, there);
  CHECK(elsewhere.exit == 0);
  CHECK(!contains(elsewhere.out, "no run of it is kept"));
  std::string manifest = directory.read("runs/plain/5/run.json");
  const std::string version = "\"sim\": \"" + Json::parse(manifest)["sim"].get<std::string>();
  manifest.replace(manifest.find(version), version.size(), "\"sim\": \"0.0.7");
  directory.write("runs/plain/5/run.json", manifest);
  CHECK(contains(directory.sim({"replay", "plain@5"}).out,
                 "  it was made by sim 0.0.7, and this is "));
  // The events that another version saved may be worded differently; the digest decides.
  directory.write("runs/plain/5/events.jsonl", "{}\n{}\n");
  CHECK(contains(directory.sim({"replay", "plain@5"}).out, "identical trace"));
}

TEST_CASE("a file is not compared with the run of another scenario that has its name") {
  TestDirectory directory;
  const std::string file = directory.scenario("plain");
  directory.sim({"run", file, "--set", "network.loss=50%"});
  const Result other = directory.sim({"replay", file});
  CHECK(other.exit == 0);
  CHECK(contains(other.out, "identical trace"));
  CHECK(contains(other.out,
                 "  the run that is kept as plain@1 used a different scenario (the file "));
  const Result kept = directory.sim({"replay", "plain@1"});
  CHECK(kept.exit == 0);
  CHECK(!contains(kept.out, "different scenario"));
  CHECK(directory.sim({"trace", file}).err.empty());
}

TEST_CASE("replay keeps overrides and no longer needs the scenario file") {
  TestDirectory directory;
  const std::string file =
      directory.scenario("random", "", "faults:\n  - {at: 1s, pause: any, for: 10ms}\n");
  directory.sim({"run", file, "--override", "faults/1/happens=false", "--set", "clients.count=2"});
  fs::remove(file);
  const Result result = directory.sim({"replay", "random@1"});
  CHECK(result.exit == 0);
  CHECK(contains(result.out, "identical trace"));
}

TEST_CASE("replay: an event that was tampered with is the first that differs") {
  TestDirectory directory;
  directory.sim({"run", directory.scenario("plain", "wrong_claim")});
  const std::string events = directory.read("runs/plain/1/events.jsonl");
  std::string tampered = events;
  const std::size_t at = tampered.find("\"i\":40,\"t\":") + 11;
  tampered[at] = tampered[at] == '1' ? '2' : '1';
  directory.write("runs/plain/1/events.jsonl", tampered);
  const Result result = directory.sim({"replay", "plain@1"});
  CHECK(result.exit == 3);
  CHECK(contains(result.out, "not the same trace"));
  CHECK(contains(result.out, "the first event that differs is number 40:\n    kept  "));
  CHECK(contains(result.out, "\n    now   "));
  CHECK(last_line(result.out) == "0 passed, 1 failed");
  directory.write("runs/plain/1/events.jsonl", events.substr(0, events.rfind("{\"i\":")));
  CHECK(contains(directory.sim({"replay", "plain@1"}).out, "kept  (no event)"));
  directory.write("runs/plain/1/events.jsonl", events);
  CHECK(directory.sim({"replay", "plain@1"}).exit == 0);
  std::string manifest = directory.read("runs/plain/1/run.json");
  const std::size_t digest = manifest.find("\"digest\": \"") + 11;
  manifest[digest] = manifest[digest] == '0' ? '1' : '0';
  directory.write("runs/plain/1/run.json", manifest);
  const Result forged = directory.sim({"replay", "plain@1"});
  CHECK(forged.exit == 3);
  CHECK(contains(forged.out, "the digest in run.json is wrong"));
}

TEST_CASE("replay of a run that passed has digests to compare, and no events") {
  TestDirectory directory;
  directory.sim({"run", directory.scenario("plain")});
  std::string manifest = directory.read("runs/plain/1/run.json");
  const std::size_t digest = manifest.find("\"digest\": \"") + 11;
  manifest[digest] = manifest[digest] == '0' ? '1' : '0';
  directory.write("runs/plain/1/run.json", manifest);
  const Result result = directory.sim({"replay", "plain@1"});
  CHECK(result.exit == 3);
  CHECK(contains(result.out, "the point of divergence is unknown: the events were not saved"));
}

TEST_CASE("replay of a run that is not deterministic differs") {
  TestDirectory directory;
  directory.sim({"run", directory.scenario("fickle", "fickle")});
  const Result result = directory.sim({"replay", "fickle@1"});
  CHECK(result.exit == 3);
  CHECK(contains(result.out, "the first event that differs"));
}

TEST_CASE("replay of a missing run exits 66 with a suggestion") {
  TestDirectory directory;
  CHECK(directory.sim({"replay", "@last"}).exit == 66);
  // No file is called "plain", or that name would refer to it.
  const std::string file = directory.scenario("source");
  directory.sim({"run", file, "--set", "scenario=plain"});
  const Result near = directory.sim({"replay", "plaim@1"});
  CHECK(near.exit == 66);
  CHECK(contains(near.err, "did you mean \"plain@1\"?"));
  CHECK(directory.sim({"replay", "plain@2"}).exit == 66);
  CHECK(directory.sim({"replay", "plain@x"}).exit == 66);
  CHECK(directory.sim({"replay", "nothing"}).exit == 66);
  CHECK(contains(directory.sim({"replay", "@1"}).err, "@1 names no scenario"));
  CHECK(contains(directory.sim({"replay", ""}).err, "the name of a run is empty"));
  directory.sim({"run", file, "--set", "scenario=plain", "--seed", "12"});
  CHECK(contains(directory.sim({"replay", "plain"}).err, "did you mean \"plain@1\"?"));
  CHECK(contains(directory.sim({"replay", "plian"}).err, "did you mean \"plain@1\"?"));
  fs::remove_all("runs/plain/1");
  CHECK(contains(directory.sim({"trace", "runs/plain"}).err, "did you mean \"runs/plain/12\"?"));
  CHECK(contains(directory.sim({"replay", "runs"}).err, "did you mean \"runs/latest\"?"));
  CHECK(contains(directory.sim({"replay", "."}).err, "there is no run or scenario ."));
  directory.sim({"run", file, "--set", "scenario=plain"});
  directory.write("runs/plain/1/run.json", "{\"format\":");
  CHECK(directory.sim({"replay", "plain@1"}).exit == 65);
  directory.sim({"run", file, "--set", "scenario=plain"});
  directory.write("runs/plain/1/scenario.yaml", "sim: 1\n");
  CHECK(directory.sim({"replay", "plain@1"}).exit == 65);
}

}  // namespace
}  // namespace cli_test
