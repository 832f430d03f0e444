// Tests that scenarios and command lines written for version 0.1 still work or name the remedy.

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "protocols/registry.hpp"
#include "tools/cli/command_line.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/load.hpp"
#include "tools/scenario/renamed.hpp"
#include "tools/scenario/upgrade.hpp"

namespace renamed_test {
namespace {

namespace protocols = ordeal::protocols;
namespace tools = ordeal::tools;
using tools::NameKind;

tools::LoadedScenario load(const std::string& text,
                           const std::vector<tools::SetOption>& sets = {}) {
  return tools::load_scenario_text("old.yaml", "sim: 1\n" + text, protocols::registry(), sets);
}

// Returns the line of each rename warning; 0 stands for a --set option.
std::vector<int> warning_lines(const tools::LoadedScenario& loaded) {
  std::vector<int> lines;
  for (const tools::Diagnostic& diagnostic : loaded.diagnostics) {
    if (diagnostic.code == tools::codes::kRenamed) lines.push_back(diagnostic.location.line);
  }
  return lines;
}

// Checks that both texts load as the same scenario, and returns the old text's warning lines.
std::vector<int> check_equivalent(const std::string& old_text, const std::string& new_text) {
  const tools::LoadedScenario before = load(old_text);
  const tools::LoadedScenario after = load(new_text);
  REQUIRE(before.scenario.has_value());
  REQUIRE(after.scenario.has_value());
  CHECK(before.scenario->resolved == after.scenario->resolved);
  CHECK(warning_lines(after).empty());
  return warning_lines(before);
}

TEST_CASE("old keys and values load, with one warning per name at its first occurrence") {
  const std::vector<int> lines = check_equivalent(
      "nodes: {count: 3, run: raft}\n"
      "network: {latency: {kind: exponential, mean: 5ms, least: 1ms}}\n"
      "faults:\n"
      "  - {at_mark: vote_granted, crash: whoever}\n"
      "  - {at: {mark: vote_granted}, pause: whoever}\n"
      "  - {every: 2s, random: [crash], aim: moments}\n"
      "luck: drawn\n",
      "nodes: {count: 3, run: raft}\n"
      "network: {latency: {kind: exponential, mean: 5ms, min: 1ms}}\n"
      "faults:\n"
      "  - {at_failpoint: vote_granted, crash: trigger_node}\n"
      "  - {at: {failpoint: vote_granted}, pause: trigger_node}\n"
      "  - {every: 2s, random: [crash], timing: triggers}\n"
      "randomness: seeded\n");
  CHECK(lines == std::vector<int>{3, 5, 5, 6, 7, 7, 8, 8});
}

TEST_CASE("old names of protocols, settings and failpoints load") {
  const std::vector<int> lines = check_equivalent(
      "nodes: {count: 3, run: builtin:replication, settings: {patience: 2s}}\n"
      "guards: {breaks: broken, reached: [{mark: held}]}\n",
      "nodes: {count: 3, run: primary_backup, settings: {failure_timeout: 2s}}\n"
      "guards: {breaks: broken, reached: [{failpoint: update_synced}]}\n");
  CHECK(lines == std::vector<int>{2, 2, 3, 3});
}

TEST_CASE("old names of variants and properties load") {
  const std::vector<int> lines = check_equivalent(
      "nodes: {count: 3, run: raft, variant: sent_counts_as_stored}\n"
      "check: [{invariant: everybody-catches-up}]\n"
      "expect: {violation: everybody-catches-up}\n",
      "nodes: {count: 3, run: raft, variant: match_without_ack}\n"
      "check: [{invariant: replicas-catch-up}]\n"
      "expect: {violation: replicas-catch-up}\n");
  CHECK(lines == std::vector<int>{2, 3});
}

TEST_CASE("old names in overridden decisions load") {
  const std::vector<int> lines = check_equivalent(
      "nodes: {count: 3, run: primary_backup, settings: {failure_timeout: [1s, 2s]}}\n"
      "override: {faults/1/1/moment: mark held, settings/patience: 2s}\n",
      "nodes: {count: 3, run: primary_backup, settings: {failure_timeout: [1s, 2s]}}\n"
      "override: {faults/1/1/moment: failpoint update_synced, settings/failure_timeout: 2s}\n");
  CHECK(lines == std::vector<int>{3, 3, 3});
}

TEST_CASE("--set overrides a key in either spelling") {
  const std::string nodes = "nodes: {count: 3, run: raft}\n";
  const tools::LoadedScenario old_option = load(nodes + "randomness: none\n", {{"luck", "drawn"}});
  const tools::LoadedScenario old_file = load(nodes + "luck: none\n", {{"randomness", "seeded"}});
  const tools::LoadedScenario expected = load(nodes);
  REQUIRE((old_option.scenario && old_file.scenario && expected.scenario));
  CHECK(old_option.scenario->resolved == expected.scenario->resolved);
  CHECK(old_file.scenario->resolved == expected.scenario->resolved);
  CHECK(warning_lines(old_option) == std::vector<int>{0, 0});
  CHECK(warning_lines(old_file) == std::vector<int>{3});
  CHECK_FALSE(load(nodes + "luck: none\nrandomness: seeded\n").scenario.has_value());
}

TEST_CASE("the names of a user's own protocol are not translated") {
  for (const std::string name : {"replication", "primary_backup", "mine"}) {
    CAPTURE(name);
    protocols::ProtocolSpec spec;
    spec.name = name;
    spec.settings = {{"patience", protocols::SettingKind::timeout, "1s", ""},
                     {"luck", protocols::SettingKind::count, "1", ""}};
    spec.failpoints = {"held"};
    const tools::LoadedScenario loaded = tools::load_scenario_text(
        "own.yaml",
        "sim: 1\nnodes: {count: 3, run: " + name + ", settings: {patience: 2s, luck: 7}}\n" +
            "faults: [{at_failpoint: held, crash: n1}]\n",
        {spec});
    REQUIRE(loaded.scenario.has_value());
    CHECK(loaded.scenario->protocol == name);
    CHECK(loaded.scenario->settings.at("patience") == "2s");
    CHECK(warning_lines(loaded).empty());
  }
}

TEST_CASE("a bundled scenario is found by its old name") {
  CHECK(tools::upgrade_scenario_path("scenarios/coordination/x.yaml") ==
        "scenarios/zookeeper/x.yaml");
  CHECK(tools::upgrade_scenario_path("./mine.yaml") == "./mine.yaml");
  const tools::LoadedScenario loaded =
      tools::load_scenario("raft/disks_that_fail", protocols::registry(), {}, {"."});
  REQUIRE(loaded.scenario.has_value());
  CHECK(loaded.scenario->name == "disk_faults");
  CHECK(warning_lines(loaded).size() == 1);
}

TEST_CASE("an old flag is rejected with its new spelling") {
  std::optional<std::string> diagram;
  tools::CommandLine line("run", "run", "", {});
  line.add({"--diagram", "OUT.html", ""}, diagram);
  const auto error = line.parse({"--picture=run.html"});
  REQUIRE(error.has_value());
  CHECK(error->text == tools::rename_message("--picture", "--diagram"));
}

TEST_CASE("every row of the table is reachable and leads to a name that exists") {
  for (const tools::Rename& entry : tools::all_renames()) {
    const std::string protocol(entry.protocol);
    const std::string name(entry.new_name);
    CAPTURE(protocol);
    CAPTURE(name);
    CHECK(tools::find_rename(entry.kind, protocol, entry.old_name) == &entry);
    CHECK(tools::find_rename(entry.kind, protocol, name) == nullptr);
    if (entry.kind == NameKind::scenario) {
      CHECK(std::filesystem::exists("scenarios/" + protocol + '/' + name + ".yaml"));
      continue;
    }
    if (entry.protocol == tools::kAnyProtocol) continue;
    const protocols::ProtocolSpec* spec = protocols::find_protocol(protocols::registry(), protocol);
    REQUIRE(spec != nullptr);
    const auto has_name = [&](const auto& item) { return item.name == name; };
    if (entry.kind == NameKind::variant) CHECK(std::ranges::any_of(spec->variants, has_name));
    if (entry.kind == NameKind::setting) CHECK(std::ranges::any_of(spec->settings, has_name));
    if (entry.kind == NameKind::failpoint) CHECK(std::ranges::count(spec->failpoints, name) == 1);
  }
}

}  // namespace
}  // namespace renamed_test
