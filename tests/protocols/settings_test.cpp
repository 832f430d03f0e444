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

#include "protocols/algorithms/atomic_commit/spec.hpp"
#include "protocols/algorithms/gossip/spec.hpp"
#include "protocols/algorithms/isolation/spec.hpp"
#include "protocols/algorithms/paxos/spec.hpp"
#include "protocols/algorithms/primary_backup/spec.hpp"
#include "protocols/algorithms/raft/spec.hpp"
#include "protocols/registry.hpp"
#include "protocols/systems/calvin/spec.hpp"
#include "protocols/systems/etcd/spec.hpp"
#include "protocols/systems/kafka/spec.hpp"
#include "protocols/systems/sharded_store/spec.hpp"
#include "protocols/systems/spanner/spec.hpp"
#include "protocols/systems/zookeeper/spec.hpp"
#include "sim/core/failure.hpp"

namespace ordeal::protocols {
namespace {

using namespace std::chrono_literals;

enum class ExampleReads : std::uint8_t { leader, any };

struct ExampleOptions {
  sim::Duration delay = 1s;
  sim::Duration timeout = 50ms;
  sim::Distribution backoff = sim::Distribution::uniform(0ms, 5ms);
  std::uint64_t batch = 3;
  bool is_verbose = false;
  ExampleReads reads = ExampleReads::any;
};

std::vector<Setting> example_settings(ExampleOptions& options) {
  return {
      Setting::duration("delay", options.delay, ""),
      Setting::timeout("timeout", options.timeout, ""),
      Setting::duration_range("backoff", options.backoff, ""),
      Setting::count("batch", options.batch, ""),
      Setting::flag("verbose", options.is_verbose, ""),
      Setting::choice("reads", options.reads,
                      {{"leader", ExampleReads::leader}, {"any", ExampleReads::any}}, ""),
  };
}

void check_rejected(const std::string& name, const std::string& text) {
  CAPTURE(name);
  CAPTURE(text);
  const std::vector<SettingSpec> specs = setting_specs(example_settings);
  CHECK_FALSE(std::ranges::find(specs, name, &SettingSpec::name)->accepts(text));
  const Settings values = {{name, text}};
  CHECK_THROWS_AS(parse_settings(example_settings, values), sim::ContractFailed);
}

TEST_CASE("the defaults of settings are the initial values of their members") {
  const std::vector<SettingSpec> specs = setting_specs(example_settings);
  std::string defaults;
  for (const SettingSpec& setting : specs) defaults += setting.default_value + ' ';
  CHECK(defaults == "1s 50ms 0s..5ms 3 false any ");
  CHECK(specs.back().choices == std::vector<std::string>{"leader", "any"});
}

TEST_CASE("settings are parsed into their members") {
  const Settings values = {{"delay", "0s"},
                           {"backoff", "1ms..1500us"},
                           {"batch", "12"},
                           {"verbose", "true"},
                           {"reads", "leader"}};
  const ExampleOptions options = parse_settings(example_settings, values);
  CHECK(options.delay == 0s);
  CHECK(options.timeout == 50ms);
  CHECK(options.backoff == sim::Distribution::uniform(1ms, 1500us));
  CHECK(options.batch == 12);
  CHECK(options.is_verbose);
  CHECK(options.reads == ExampleReads::leader);
  const Settings single = {{"backoff", "3s"}};
  CHECK(parse_settings(example_settings, single).backoff == sim::Distribution::uniform(3s, 3s));
}

TEST_CASE("a setting value of the wrong type is rejected") {
  for (const char* text : {"", "5", "5 ms", "ms", "-5ms", "5ms..1ms", "5ms..", "..5ms", "x"}) {
    check_rejected("delay", text);
    check_rejected("backoff", text);
  }
  for (const char* text : {"", "0", "-1", "1.5", "1 ", "0x10", "99999999999999999999"}) {
    check_rejected("batch", text);
  }
  check_rejected("timeout", "0s");
  check_rejected("verbose", "maybe");
  check_rejected("reads", "leader|any");
}

TEST_CASE("every protocol declares its settings and variants accurately") {
  for (const ProtocolSpec& spec : registry()) {
    CAPTURE(spec.name);
    CHECK(find_protocol(registry(), spec.name) == &spec);
    CHECK_FALSE(spec.paper.empty());
    for (const SettingSpec& setting : spec.settings) {
      CAPTURE(setting.name);
      CHECK(setting.accepts(setting.default_value));
    }
    for (const VariantSpec& variant : spec.variants) CHECK_FALSE(variant.about.empty());
  }
  CHECK(find_protocol(registry(), "no such protocol") == nullptr);
}

bool is_declared(const ProtocolSpec& spec, const std::string& key, const std::string& value) {
  if (key == kNeedsWorkload) return std::ranges::count(spec.clients.workloads, value) == 1;
  if (key == kNeedsCommand)
    return std::ranges::count(spec.admin.commands, value, &CommandSpec::name) == 1;
  const auto setting = std::ranges::find(spec.settings, key, &SettingSpec::name);
  return setting != spec.settings.end() && setting->accepts(value);
}

TEST_CASE("prerequisites refer to declared settings, workloads and commands") {
  for (const ProtocolSpec& spec : registry()) {
    CAPTURE(spec.name);
    std::vector<Prerequisite> all;
    for (const SettingSpec& setting : spec.settings)
      all.insert(all.end(), setting.prerequisites.begin(), setting.prerequisites.end());
    for (const VariantSpec& variant : spec.variants)
      all.insert(all.end(), variant.prerequisites.begin(), variant.prerequisites.end());
    for (const auto& [kind, prerequisite] : spec.clients.prerequisites) all.push_back(prerequisite);
    for (const Prerequisite& prerequisite : all) {
      std::istringstream values(prerequisite.values.substr(prerequisite.values.starts_with('!')));
      for (std::string value; std::getline(values, value, '|');)
        CHECK_MESSAGE(is_declared(spec, prerequisite.key, value), prerequisite.key, ": ", value);
    }
  }
}

TEST_CASE("conditional names refer to declared names and settings of their protocol") {
  const auto has = [](const auto& list, const std::string& name) {
    return std::ranges::find(list, name) != list.end();
  };
  for (const ProtocolSpec& spec : registry()) {
    for (const ConditionalNames& conditional : spec.vocabulary.conditional_names) {
      CAPTURE(spec.name);
      CAPTURE(conditional.setting);
      const auto found = std::ranges::find(spec.settings, conditional.setting, &SettingSpec::name);
      if (conditional.setting == kNeedsAnyCommand) {
        CHECK_FALSE(spec.admin.commands.empty());
      } else if (conditional.setting != kNeedsDamage && conditional.setting != kNeedsManyClients) {
        REQUIRE(found != spec.settings.end());
      }
      // A value is compared as text, so it must be an alternative: "on|off" or "1s" never matches.
      CHECK((conditional.value.empty() ||
             (found != spec.settings.end() && has(found->choices, conditional.value))));
      for (const std::string& name : conditional.names) {
        CAPTURE(name);
        CHECK((has(spec.vocabulary.messages, name) || has(spec.vocabulary.failpoints, name)));
      }
    }
  }
}

TEST_CASE("disabled features send no messages") {
  using Names = std::vector<std::string>;
  const ProtocolSpec spec = raft::spec();
  const Names asked = {"Vote", "RequestPreVote", "InstallSnapshot", "TimeoutNow"};
  CHECK(names_enabled_by(spec, {}, asked) == Names{"Vote"});
  CHECK(names_enabled_by(spec, {{"pre_vote", "on"}}, asked) == Names{"Vote", "RequestPreVote"});
  CHECK(names_enabled_by(spec, {{"snapshot_every", "10"}}, asked) ==
        Names{"Vote", "InstallSnapshot"});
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
  for (const VariantSpec& variant : spec.variants) {
    CAPTURE(variant.name);
    CHECK(rules_left_out(options_of({world, {sim::NodeId{0}}, variant.name, {}}).rules) == 1);
    const std::string file = "scenarios/" + spec.name + "/" + variant.name + ".yaml";
    // The scenario for `unlock_after_write` is named `dirty_write`.
    CHECK((std::filesystem::exists(file) || variant.name == "unlock_after_write"));
    CHECK(red.find("variant: " + variant.name) != std::string::npos);
  }
}

TEST_CASE("each variant omits one rule, and each rule has a variant and a scenario") {
  check_rules(raft::spec(), &raft::options_of);
  check_rules(paxos::spec(), &paxos::options_of);
  check_rules(primary_backup::spec(), &primary_backup::options_of);
  check_rules(kafka::spec(), &kafka::options_of);
  check_rules(isolation::spec(), &isolation::options_of);
  check_rules(spanner::spec(), &spanner::options_of);
  check_rules(calvin::spec(), &calvin::options_of);
  check_rules(atomic_commit::spec(), &atomic_commit::options_of);
  check_rules(zookeeper::spec(), &zookeeper::options_of);
  check_rules(etcd::spec(), &etcd::options_of);
  check_rules(kafka::consumer_group_spec(), &kafka::processor_options_of);
  check_rules(gossip::spec(), &gossip::options_of);
  check_rules(sharded_store::spec(), &sharded_store::options_of);
}

}  // namespace
}  // namespace ordeal::protocols
