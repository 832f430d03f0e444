// Tests that the messages and failpoints that a protocol declares match those that its code uses.
// Scripts and faults are validated against these declarations before a run.

#include <doctest/doctest.h>

#include <filesystem>
#include <set>
#include <string>

#include "protocols/registry.hpp"
#include "sim/core/qualified_name.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {
namespace {

struct Seen {
  std::set<std::string> messages;
  std::set<std::string> failpoints;
};

void add_run(const Scenario& scenario, const protocols::ProtocolSpec& spec, std::uint64_t seed,
             Seen& seen) {
  RunOptions options;
  options.seed = seed;
  options.keep_events = true;
  for (const sim::TraceEvent& event : run_scenario(scenario, spec, options).trace.events) {
    if (event.kind == sim::EventKind::failpoint)
      seen.failpoints.emplace(sim::unqualified(event.label));
    if (event.kind == sim::EventKind::send) {
      seen.messages.emplace(sim::unqualified(event.payload.type().name));
    }
  }
}

// Returns the messages and failpoints seen in shortened runs of the protocol's scenarios. Runs one
// seed of each scenario and two of those with all faults or a failover, which also run on each
// replicated log.
Seen seen_in(const protocols::ProtocolSpec& spec) {
  Seen seen;
  for (const auto& entry : std::filesystem::directory_iterator("scenarios/" + spec.name)) {
    const LoadedScenario loaded =
        load_scenario(entry.path().string(), {spec}, {{"time.run", "5s"}, {"time.recover", "2s"}});
    if (!loaded.scenario) continue;  // the scenario needs a longer run
    add_run(*loaded.scenario, spec, 1, seen);
    const std::string name = entry.path().stem().string();
    if (name != "all_faults" && name != "everything_at_once" && !name.starts_with("failover"))
      continue;
    add_run(*loaded.scenario, spec, 2, seen);
    for (const char* log : {"paxos", "viewstamped", "pbft"}) {
      const LoadedScenario other = load_scenario(
          entry.path().string(), {spec}, {{"time.run", "5s"}, {"nodes.settings.consensus", log}});
      if (other.scenario) add_run(*other.scenario, spec, 1, seen);
    }
  }
  seen.messages.erase("ConnectionRefused");  // sent by the simulator, not a protocol
  return seen;
}

std::set<std::string> set_of(const std::vector<std::string>& words) {
  return {words.begin(), words.end()};
}

TEST_CASE("a protocol's lists of messages and failpoints are exact") {
  for (const protocols::ProtocolSpec& spec : protocols::registry()) {
    CAPTURE(spec.name);
    if (spec.vocabulary.messages.empty()) continue;
    const Seen seen = seen_in(spec);
    const std::set<std::string> messages = set_of(spec.vocabulary.messages);
    const std::set<std::string> failpoints = set_of(spec.vocabulary.failpoints);
    for (const std::string& type : seen.messages) CHECK_MESSAGE(messages.contains(type), type);
    for (const std::string& failpoint : seen.failpoints)
      CHECK_MESSAGE(failpoints.contains(failpoint), failpoint);
    // Some messages are too rare to be seen, but most must appear.
    CHECK(seen.messages.size() * 3 >= messages.size() * 2);
  }
}

}  // namespace
}  // namespace ordeal::tools
