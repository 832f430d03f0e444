// Tests loading valid scenarios, applying `--set` and handling missing files.

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/faults/registry.hpp"
#include "tests/tools/scenario_good.hpp"

namespace scenario_test {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

SetOption set(const std::string& text) {
  SetOption option;
  REQUIRE(read_set_option(text, option));
  return option;
}

TEST_CASE("a minimal scenario gets every default") {
  const Scenario scenario = loaded(kMinimal);
  CHECK(scenario.name == "good");
  CHECK(scenario.protocol == "raft");
  CHECK(scenario.nodes == std::vector<std::string>{"n1", "n2", "n3"});
  CHECK(scenario.settings.at("election_timeout") == "150ms..300ms");
  CHECK(scenario.settings.size() == 4);
  CHECK(scenario.clients.count == 2);
  CHECK(scenario.run_time == seconds(30));
  REQUIRE(scenario.checks.size() == 2);
  CHECK(scenario.checks[0].name == "linearizable");
  CHECK(scenario.checks[1].is<AllPropertiesCheck>());
  CHECK_FALSE(scenario.expect.violation);
  CHECK(scenario.seeds.first == 1);
  CHECK(scenario.seeds.last == 1);
}

TEST_CASE("a protocol without clients gets none, and no history to check") {
  const Scenario scenario = loaded("sim: 1\nnodes: {count: 3, run: gossip}\n");
  CHECK(scenario.clients.count == 0);
  CHECK(scenario.checks.empty());
}

TEST_CASE("every scenario key is parsed") {
  const Scenario scenario = loaded(kFull);
  CHECK(scenario.name == "deposed-leader");
  CHECK(scenario.about == "Ein \"alter\" König: kept # here");
  CHECK(scenario.variant == "read_without_heartbeat");
  CHECK(scenario.settings.at("election_timeout") == "100ms..200ms");
  CHECK(scenario.settings.at("heartbeat") == "50ms");
  CHECK(scenario.settings.at("pre_vote") == "true");
  CHECK(scenario.nodes[3] == "north-1");
  CHECK(scenario.clients.count == 10);
  CHECK(scenario.clients.timeout == milliseconds(1500));
  CHECK_FALSE(scenario.clients.retries);
  sim::Distribution latency = sim::Distribution::lognormal(milliseconds(5), 750);
  latency.low = milliseconds(1);
  CHECK(scenario.network.latency == latency);
  CHECK(scenario.network.loss.per_2_32 == sim::Probability::per_million(5'000).per_2_32);
  CHECK(scenario.network.duplicate.per_2_32 == sim::Probability::per_million(10'000).per_2_32);
  CHECK(scenario.network.reorder.per_2_32 == sim::Probability::per_million(123'456).per_2_32);
  CHECK(scenario.network.fifo);
  CHECK(scenario.network.in_flight == sim::InFlightAtCut::arrives);
  CHECK(scenario.clocks[0].drift_ppm == 100);
  CHECK(scenario.clocks[0].wall_offset == seconds(-5));
  CHECK(scenario.workload.operations_per_minute == 90);
  CHECK(scenario.workload.percent("read") == 70);
  CHECK(scenario.workload.percent("write") == 30);
  CHECK(scenario.workload.percent("cas") == 0);
  CHECK(scenario.workload.operations_max == 1000);
  CHECK(scenario.run_time == seconds(60));
  CHECK(scenario.recovery_time == milliseconds(1500));
  CHECK(scenario.checks.size() == 4);
  CHECK(std::get<HistoryCheck>(scenario.checks[0].kind).budget == 5'000'000);
  CHECK(scenario.checks[0].model() == "cas-register");
  CHECK(scenario.checks[0].location.line == 42);
  CHECK(scenario.checks[0].location.column == 5);
  CHECK(std::get<AvailabilityCheck>(scenario.checks[3].kind).at_least_percent == 90);
  CHECK(scenario.expect.failure.name == "LIN001");
  CHECK(scenario.seeds.last == 200);
  CHECK(scenario.overrides.at("net/a>b/AppendEntries/17/delay") == "30ms");
  CHECK(scenario.stack_size == 128 * 1024);
}

TEST_CASE("faults are named by their position or their explicit id") {
  const Scenario scenario = loaded(kFull);
  REQUIRE(scenario.faults.size() == 13);
  CHECK(scenario.faults[0].id == "1");
  CHECK(scenario.faults[2].id == "lonely");
  CHECK(scenario.faults[3].id == "4");
  CHECK(scenario.faults[11].trigger->name == "vote: stored");
  CHECK(scenario.faults[11].trigger->count == 2);
  CHECK_FALSE(scenario.faults[11].at.has_value());
  CHECK_FALSE(scenario.faults[8].lasts == seconds(4));
  CHECK(*scenario.faults[0].lasts == seconds(8));
  CHECK_FALSE(scenario.faults[6].lasts.has_value());
  REQUIRE(scenario.random_faults.size() == 2);
  CHECK(scenario.random_faults[0].id == "14");
  CHECK(scenario.random_faults[0].kinds.size() == 4);
  CHECK_FALSE(scenario.random_faults[0].minority_down);
  CHECK(scenario.random_faults[1].id == "storm");
  CHECK(scenario.random_faults[1].kinds.size() == 11);
}

TEST_CASE("the examples of the fault table are good") {
  auto with_byzantine = specs();
  with_byzantine.front().vocabulary.failpoints.emplace_back("misbehaving");
  for (const sim::FaultSpec& fault_spec : sim::fault_table()) {
    CAPTURE(fault_spec.kind);
    if (fault_spec.kind == "operate") continue;  // It needs servers; see deploy/operators.md.
    const std::string text = "sim: 1\nnodes: {count: 5, run: raft}\nfaults: [{at: 1s, " +
                             std::string(fault_spec.example) + "}]\n";
    const LoadedScenario result = load_scenario_text("example.yaml", text, with_byzantine);
    CHECK(diagnostics_text(result) == "");
    REQUIRE(result.scenario.has_value());
    CHECK(result.scenario->faults.at(0).fault->kind() == fault_spec.kind);
    // A bit flip is permanent. All other faults have a duration.
    CHECK(result.scenario->faults.at(0).lasts.has_value() == (fault_spec.kind != "bit_flip"));
  }
}

TEST_CASE("unclosed brackets are reported at any depth") {
  for (const std::string_view bracket : {"[", "{", "{a: ", "- "}) {
    std::string text = "sim: ";
    if (bracket == "- ") text.clear();
    for (int i = 0; i < 2'000; ++i) text += bracket;
    const LoadedScenario result = load_scenario_text("deep.yaml", text, specs());
    CHECK_FALSE(result.scenario.has_value());
    CHECK_FALSE(result.diagnostics.empty());
  }
}

TEST_CASE("--set replaces any key and creates missing keys") {
  const Scenario scenario =
      loaded(kFull, {set("workload.keys=8"), set("nodes.settings.heartbeat=9ms"),
                     set("time={run: 5m, recover: 0s}"), set("seeds=7"), set("faults.2.at=4500ms"),
                     set("about=a=b"), set("override.faults/1/happens=false")});
  CHECK(scenario.workload.number("keys") == 8);
  CHECK(scenario.workload.percent("read") == 70);
  CHECK(scenario.settings.at("heartbeat") == "9ms");
  CHECK(scenario.run_time == seconds(300));
  CHECK(scenario.seeds.first == 1);  // a single number is a count of seeds
  CHECK(scenario.seeds.last == 7);
  CHECK(*scenario.faults[1].at == sim::Time{milliseconds(4500)});
  CHECK(scenario.about == "a=b");
  CHECK(scenario.overrides.at("faults/1/happens") == "false");
  CHECK(loaded(scenario.resolved).hash == scenario.hash);
  const Scenario made = loaded(kMinimal, {set("network.latency={kind: exponential, mean: 2ms}")});
  CHECK(made.network.latency == sim::Distribution::exponential(milliseconds(2)));
}

TEST_CASE("--set is validated like the file and has its own source location") {
  const auto diagnostics_of = [](const std::string& option) {
    const LoadedScenario result = load_scenario_text("good.yaml", kFull, specs(), {set(option)});
    CHECK_FALSE(result.scenario.has_value());
    return diagnostics_text(result);
  };
  CHECK(diagnostics_of("wrokload.keys=8") ==
        "error[YAML104]: unknown key \"wrokload\"\n"
        "  --> --set wrokload.keys=8\n"
        "   = did you mean \"workload\"?\n"
        "   = keys of a scenario: sim, scenario, about, nodes, services, requests, project, "
        "source_root, settings, compose, tests, clients, "
        "network, disk, clocks, workload, time, faults, thread_pauses, steps, check, expect, "
        "known_failures, focus, guards, seeds, branch, fuzz, drawn, "
        "randomness, override, limits, evidence, shrunk\n");
  CHECK(diagnostics_of("workload.keys=many") ==
        "error[YAML204]: the number of keys must be a whole number, not \"many\"\n"
        "  --> --set workload.keys=many\n");
  CHECK(diagnostics_of("time.run=60") ==
        "error[YAML201]: a duration needs a unit\n"
        "  --> --set time.run=60\n"
        "   = write 60ms or 60s\n");
  CHECK(diagnostics_of("faults.99.at=1s") ==
        "error[YAML112]: \"99\" is not an index of that list\n  --> --set faults.99.at=1s\n   = "
        "items are counted from 1, and there are 15\n");
  CHECK(diagnostics_of("nodes.ids=[a, b").starts_with("error[YAML100]: not YAML: "));
  CHECK(diagnostics_of("time.run=").starts_with("error[YAML111]: a duration has no value\n"));
}

TEST_CASE("a file that is larger or nested deeper than scenarios are is refused at once") {
  const auto first_diagnostic = [](const std::string& text) {
    const LoadedScenario result = load_scenario_text("big.yaml", text, specs());
    REQUIRE_FALSE(result.diagnostics.empty());
    CHECK_FALSE(result.scenario.has_value());
    const Diagnostic& diagnostic = result.diagnostics.front();
    return std::string(diagnostic.code) + ' ' + std::to_string(diagnostic.location.line) + ':' +
           std::to_string(diagnostic.location.column);
  };
  const std::string begin = "sim: 1\nnodes: {count: 3, run: raft}\n";
  CHECK(first_diagnostic(begin + "faults: " + std::string(200'000, '[')) == "YAML113 3:73");
  std::string nested = "faults:\n  ";
  for (int i = 0; i < 100'000; ++i) nested += "- ";
  CHECK(first_diagnostic(begin + nested) == "YAML113 4:131");
  CHECK(first_diagnostic(begin + "# " + std::string(std::size_t{2} << 20, 'x'))
            .starts_with("YAML113 3:"));
  const std::string rule = "# " + std::string(300, '-') + "\n# - - - [ - a list - ]\n";
  CHECK(load_scenario_text("fine.yaml", rule + begin, specs()).scenario.has_value());
}

// Parses a "keys of ..." help text into its section and keys, such as {"network", {"latency",
// "loss", ...}}.
std::pair<std::string, std::vector<std::string>> keys_in_help(const std::string& help) {
  const std::size_t colon = help.find(": ");
  std::string owner = help.substr(std::string("keys of ").size(), colon - 8);
  std::erase(owner, '"');
  std::vector<std::string> keys;
  std::istringstream words(help.substr(colon + 2));
  for (std::string word; words >> word;) {
    std::erase(word, ',');
    keys.push_back(word);
  }
  return {owner, keys};
}

TEST_CASE("every scenario key appears in the reference") {
  std::ifstream file(std::filesystem::current_path() / "docs/reference/scenario.md");
  REQUIRE(file.good());
  const std::string page{std::istreambuf_iterator<char>(file), {}};
  std::string wrong = "sim: 1\nzzz: 1\nnodes: {count: 3, run: raft, zzz: 1}\n";
  for (const char* part : {"clients", "network", "disk", "workload", "time", "limits", "guards"}) {
    wrong += std::string(part) + ": {zzz: 1}\n";
  }
  std::size_t parts = 0;
  for (const Diagnostic& diagnostic : load_scenario_text("all.yaml", wrong, specs()).diagnostics) {
    if (!diagnostic.help.starts_with("keys of ")) continue;
    ++parts;
    const auto diagnostics_text = keys_in_help(diagnostic.help);
    const std::string& owner = diagnostics_text.first;
    for (const std::string& key : diagnostics_text.second) {
      if (owner == "workload" && key == "keys") continue;  // specific to a workload kind
      const bool is_part = owner == "a scenario";
      const bool is_there = page.find('`' + (is_part ? "" : owner + '.') + key) != page.npos ||
                            page.find(", `" + key + '`') != page.npos;
      CHECK_MESSAGE(is_there, owner, ": ", key);
    }
  }
  CHECK(parts == 9);
}

TEST_CASE("a malformed --set is rejected") {
  SetOption option{"before", "1"};
  for (const char* text : {"", "workload", "=3", "a..b=3", ".a=3", "a.=3", "a b=3"}) {
    CAPTURE(text);
    CHECK_FALSE(read_set_option(text, option));
  }
  CHECK(option.path == "before");
  REQUIRE(read_set_option("a.b=c=d", option));
  CHECK(option.path == "a.b");
  CHECK(option.value == "c=d");
}

TEST_CASE("a missing file or a folder is not a scenario") {
  const LoadedScenario missing = load_scenario("tests/tools/no_such_file.yaml", specs());
  CHECK(missing.is_unreadable);
  CHECK_FALSE(missing.scenario.has_value());
  CHECK(diagnostics_text(missing) ==
        "error[YAML099]: cannot open the file: No such file or directory\n"
        "  --> tests/tools/no_such_file.yaml\n");
  const LoadedScenario folder = load_scenario("tests/tools", specs());
  CHECK(folder.is_unreadable);
  CHECK(folder.diagnostics.at(0).message == "this is a folder, not a scenario");
}

TEST_CASE("colour changes nothing but colour") {
  const LoadedScenario wrong = load_scenario_text("w.yaml", "sim: 1\nnodse: 3\n", specs());
  for (const Diagnostic& diagnostic : wrong.diagnostics) {
    std::string colored = render(diagnostic, true);
    CHECK(colored.find("\x1b[") != std::string::npos);
    std::string plain;
    for (std::size_t i = 0; i < colored.size(); ++i) {
      if (colored[i] == '\x1b') {
        i = colored.find('m', i);
      } else {
        plain += colored[i];
      }
    }
    CHECK(plain == render(diagnostic, false));
  }
}

const std::string kServerScenario = R"(sim: 1
nodes:
  - name: db
    stop_signal: SIGTERM
    count: 2
    roles: {leader: {log: leads}, follower: {command: [is_follower]}}
    env: {Z: last, A: first}
    files: {}
    command: [server, "{address}"]
    ready: {port: 7000}
    versions: {new: {command: [server2]}}
    recovery: {restart: true, state: [dump], after: 60s}
clients: {count: 1, env: {B: "1"}, connect: "redis://{db.address}"}
)";

const std::string kProgramScenario = R"(sim: 1
nodes:
  count: 2
  exec: [cat]
  settings: {time: watched}
  versions: {new: {settings: {services: none}, exec: [cat, -u], nodes: [n2]}}
workload: {kind: echo}
)";

LoadedScenario load_with_programs(const std::string& text) {
  return load_scenario_text("programs.yaml", text, {}, {}, {.allows_programs = true});
}

TEST_CASE("servers are printed with the stated keys in a fixed order, and maps in file order") {
  const Scenario scenario = load_with_programs(kServerScenario).scenario.value();
  CHECK(scenario.settings.empty());
  CHECK(scenario.resolved.find(R"(
nodes:
  - name: "db"
    count: 2
    command: ["server","{address}"]
    env: {"Z":"last","A":"first"}
    files: {}
    ready: {"port":7000}
    roles: {"leader":{"log":"leads"},"follower":{"command":["is_follower"]}}
    versions: {"new":{"command":["server2"]}}
    stop_signal: "SIGTERM"
    recovery: {"state":["dump"],"after":"60s","restart":true}
clients: {count: 1, timeout: 1s, connect: ["redis://{db.address}"], env: {"B":"1"}}
)") != std::string::npos);
}

TEST_CASE("a version of a server that no node runs gets a warning") {
  const std::vector<Diagnostic> diagnostics = load_with_programs(kServerScenario).diagnostics;
  CHECK(std::ranges::count(diagnostics, "SEM420", &Diagnostic::code) == 1);
}

TEST_CASE("external programs are refused by default, with a single error") {
  for (const std::string& text : {kServerScenario, kProgramScenario}) {
    const LoadedScenario refused = load_scenario_text("programs.yaml", text, specs());
    CHECK_FALSE(refused.scenario.has_value());
    REQUIRE(refused.diagnostics.size() == 1);
    CHECK(refused.diagnostics.front().code == "SEM300");
  }
}

TEST_CASE("a printed scenario can be loaded again only with its own protocol") {
  const Scenario servers = load_with_programs(kServerScenario).scenario.value();
  const Scenario programs = load_with_programs(kProgramScenario).scenario.value();
  for (const Scenario& scenario : {servers, programs}) {
    CHECK(reload_scenario_text(scenario.resolved, scenario.backend->spec()).value().hash ==
          scenario.hash);
    CHECK_FALSE(reload_scenario_text(scenario.resolved, specs().front()).has_value());
  }
  CHECK_FALSE(reload_scenario_text(servers.resolved, programs.backend->spec()).has_value());
}

}  // namespace
}  // namespace scenario_test
