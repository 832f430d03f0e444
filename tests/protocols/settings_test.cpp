// Tests the settings that scenarios may pass to a protocol, and the contents of the protocol
// registry.
#include "protocols/api/settings.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <bit>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "protocols/atomic_commit/spec.hpp"
#include "protocols/calvin/spec.hpp"
#include "protocols/consumer_group/spec.hpp"
#include "protocols/coordination/spec.hpp"
#include "protocols/gossip/spec.hpp"
#include "protocols/isolation/spec.hpp"
#include "protocols/partitioned_log/spec.hpp"
#include "protocols/paxos/spec.hpp"
#include "protocols/raft/spec.hpp"
#include "protocols/registry.hpp"
#include "protocols/replication/spec.hpp"
#include "protocols/timestamps/spec.hpp"
#include "sim/core/failure.hpp"

namespace ordeal::protocols {
namespace {

using namespace std::chrono_literals;

TEST_CASE("settings are durations, ranges of them and counts") {
  const Settings settings = {{"a", "20ms"}, {"b", "1ms..1500us"}, {"c", "12"}, {"d", "3s"}};
  const SettingsReader reader(settings);
  CHECK(reader.duration("a", 1s) == 20ms);
  CHECK(reader.duration("unsaid", 1s) == 1s);
  CHECK(reader.durations("b", {}) == sim::Distribution::uniform(1ms, 1500us));
  CHECK(reader.durations("d", {}) == sim::Distribution::uniform(3s, 3s));
  CHECK(reader.durations("unsaid", sim::Distribution::constant(5ms)) ==
        sim::Distribution::constant(5ms));
  CHECK(reader.count("c", 3) == 12);
  CHECK(reader.count("unsaid", 3) == 3);
}

TEST_CASE("a setting value of the wrong type is rejected") {
  for (const std::string text :
       {"", "5", "5 ms", "ms", "-5ms", "5ms..1ms", "5ms..", "..5ms", "x"}) {
    CAPTURE(text);
    CHECK_FALSE(is_setting(text, "durations"));
    CHECK_FALSE(is_setting(text, "duration"));
    const Settings settings = {{"a", text}};
    const SettingsReader reader(settings);
    CHECK_THROWS_AS(reader.durations("a", {}), sim::ContractFailed);
    CHECK_THROWS_AS(reader.duration("a", 1s), sim::ContractFailed);
  }
  for (const std::string text : {"", "0", "-1", "1.5", "1 ", "0x10", "99999999999999999999"}) {
    CAPTURE(text);
    CHECK_FALSE(is_setting(text, "count"));
    const Settings settings = {{"a", text}};
    CHECK_THROWS_AS(SettingsReader(settings).count("a", 1), sim::ContractFailed);
  }
  CHECK_FALSE(is_setting("1..2", "nonsense"));
}

TEST_CASE("every protocol declares its settings and variants accurately") {
  for (const ProtocolSpec& spec : registry()) {
    CAPTURE(spec.name);
    CHECK(find_protocol(registry(), spec.name) == &spec);
    CHECK_FALSE(spec.paper.empty());
    for (const SettingSpec& row : spec.settings) {
      CAPTURE(row.name);
      CHECK(is_setting(row.default_value, row.kind));
    }
    for (const VariantSpec& row : spec.variants) CHECK_FALSE(row.about.empty());
  }
  CHECK(find_protocol(registry(), "no such room") == nullptr);
}

TEST_CASE("conditional names refer to declared names and settings of their protocol") {
  const auto has = [](const auto& list, const std::string& word) {
    return std::ranges::find(list, word) != list.end();
  };
  for (const ProtocolSpec& spec : registry()) {
    for (const ConditionalNames& rare : spec.rare) {
      const auto row = std::ranges::find(spec.settings, rare.setting, &SettingSpec::name);
      CHECK((rare.setting.empty() || row != spec.settings.end()));
      CHECK((rare.value.empty() || is_setting(rare.value, row->kind)));
      for (const std::string& word : rare.words) {
        CAPTURE(word);
        CHECK((has(spec.messages, word) || has(spec.failpoints, word)));
      }
    }
  }
}

TEST_CASE("disabled features send no messages") {
  using Words = std::vector<std::string>;
  const ProtocolSpec spec = raft::spec();
  const Words asked = {"Vote", "RequestPreVote", "InstallSnapshot", "TimeoutNow"};
  CHECK(names_enabled_by(spec, {}, asked) == Words{"Vote"});
  CHECK(names_enabled_by(spec, {{"pre_vote", "on"}}, asked) == Words{"Vote", "RequestPreVote"});
  CHECK(names_enabled_by(spec, {{"snapshot_every", "10"}}, asked) ==
        Words{"Vote", "InstallSnapshot"});
}

TEST_CASE("Raft's default settings match its protocol spec") {
  sim::World world({});
  Cluster plain{world, {sim::NodeId{0}}, "", {}};
  Cluster spelled = plain;
  for (const SettingSpec& row : raft::spec().settings)
    spelled.settings[row.name] = row.default_value;
  const raft::Options a = raft::options_of(plain);
  const raft::Options b = raft::options_of(spelled);
  CHECK(a.election_timeout == b.election_timeout);
  CHECK(a.heartbeat == b.heartbeat);
  CHECK(a.rpc_timeout == b.rpc_timeout);
  CHECK(a.batch_max == b.batch_max);
}

// Returns the number of disabled rules.
// REQUIRES: `Rules` consists only of bool members.
template <class Rules>
std::ptrdiff_t rules_left_out(const Rules& rules) {
  const auto flags = std::bit_cast<std::array<bool, sizeof rules>>(rules);
  return std::count(flags.begin(), flags.end(), false);
}

// Returns the concatenated text of the protocol's scenarios that expect a violation.
std::string red_scenarios(const ProtocolSpec& spec) {
  std::string red;
  for (const auto& file : std::filesystem::directory_iterator("scenarios/" + spec.name)) {
    std::stringstream text;
    text << std::ifstream(file.path()).rdbuf();
    if (text.str().find("expect: {violation: ") != std::string::npos) red += text.str();
  }
  return red;
}

template <class Options>
void check_rules(const ProtocolSpec& spec, Options (*options_of)(const Cluster&)) {
  CAPTURE(spec.name);
  const std::string red = red_scenarios(spec);
  sim::World world({});
  CHECK(spec.variants.size() == sizeof(Options::rules));
  for (const VariantSpec& row : spec.variants) {
    CAPTURE(row.name);
    CHECK(rules_left_out(options_of({world, {sim::NodeId{0}}, row.name, {}}).rules) == 1);
    const std::string file = "scenarios/" + spec.name + "/" + row.name + ".yaml";
    // The scenario for `unlock_after_write` is named `dirty_write`.
    CHECK((std::filesystem::exists(file) || row.name == "unlock_after_write"));
    CHECK(red.find("variant: " + row.name) != std::string::npos);
  }
}

TEST_CASE("each variant omits one rule, and each rule has a variant and a scenario") {
  check_rules(raft::spec(), &raft::options_of);
  check_rules(paxos::spec(), &paxos::options_of);
  check_rules(replication::spec(), &replication::options_of);
  check_rules(partitioned_log::spec(), &partitioned_log::options_of);
  check_rules(isolation::spec(), &isolation::options_of);
  check_rules(timestamps::spec(), &timestamps::options_of);
  check_rules(calvin::spec(), &calvin::options_of);
  check_rules(atomic_commit::spec(), &atomic_commit::options_of);
  check_rules(coordination::spec(), &coordination::options_of);
  check_rules(consumer_group::spec(), &consumer_group::options_of);
  check_rules(gossip::spec(), &gossip::options_of);
}

}  // namespace
}  // namespace ordeal::protocols
