#include "tools/analysis/fuzz/fuzz_trial.hpp"

#include <algorithm>
#include <set>

#include "sim/core/qualified_name.hpp"
#include "tools/analysis/fuzz/fuzzer.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kTrialRuns = 16;  // enough to turn on every optional feature

// The simulated time of the record is that of the start-up.
RunRecord trial_run(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                    std::uint64_t seed) {
  std::set<std::string, std::less<>> types;
  RunOptions options;
  options.seed = seed;
  options.part = RunPart::trace;
  sim::World* running = nullptr;
  bool writes_files = false;
  options.on_world = [&](sim::World* world) {
    for (std::uint32_t id = 0; world == nullptr && id < scenario.nodes.size(); ++id)
      writes_files |=
          scenario.traits().is_traced && running->node({id}).disk().has_unsynced_changes();
    if ((running = world) == nullptr) return;
    world->network().watch_messages(
        [&](sim::MessagePhase, std::string_view type, sim::NodeId, sim::NodeId) {
          if (!types.contains(type)) types.emplace(type);
        });
  };
  const RunResult result = run_guarded(scenario, spec, options);
  RunRecord record;
  record.seed = seed;
  record.verdict = result.failure ? RunVerdict::broken : RunVerdict::pass;
  record.simulated_ns = result.branch_time.count();
  if (writes_files) record.coverage["disk"]["unsynced"] = true;
  // The components may differ from run to run, and an unqualified name matches all of them.
  const auto plain = [&](const std::string& name) {
    return spec.vocabulary.components ? std::string(sim::unqualified(name)) : name;
  };
  for (const std::string& name : result.cluster.failpoints)
    record.failpoints.push_back(plain(name));
  for (const std::string& type : types) record.coverage["messages"][plain(type)] = true;
  for (const RoleChange& change : result.cluster.roles)
    record.coverage["roles"][plain(change.role)] = true;
  return record;
}

// Returns the names in `seen` that a scenario can contain without quotation marks.
std::vector<std::string> plain_names(const std::map<std::string, bool>& seen) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto is_allowed = [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '-';
  };
  std::vector<std::string> names;
  for (const auto& [name, is_reached] : seen) {
    if (name.empty() || !is_letter(name.front()) || !std::ranges::all_of(name, is_allowed))
      continue;
    if (!is_implicit_boolean(name) && name != "null") names.push_back(name);
  }
  return names;
}

}  // namespace

Vocabulary observe_vocabulary(FuzzTemplate base, int stall_seconds) {
  const protocols::ProtocolSpec& spec = *base.spec;
  if (spec.fuzz != nullptr && !spec.vocabulary.messages.empty()) return {};
  base.scenario.variant.clear();
  // External programs are slow and have no drawn features, so one short, quiet run is enough.
  const bool is_external = base.scenario.traits().runs_processes;
  Scenario quiet = base.scenario;
  quiet.faults.clear();
  quiet.random_faults.clear();
  quiet.run_time /= 2;
  quiet.recovery_time = {};
  const Fuzzer fuzzer(base);
  RunRecord total;
  int broken = 0;
  sim::Duration start_up_time{};
  SweepOptions trial;
  trial.last = is_external ? 1 : kTrialRuns;
  trial.stall_seconds = stall_seconds;
  trial.run = [&](std::uint64_t seed) {
    return trial_run(is_external ? quiet : fuzzer.draw(seed).scenario, spec, seed);
  };
  trial.died = [&](std::uint64_t seed, const std::string& message) {
    return record_of_crash(base.scenario, seed, message, message);
  };
  trial.take = [&](const RunRecord& record) {
    add_coverage(record, total);
    start_up_time = sim::Duration(record.simulated_ns);
    broken += record.verdict == RunVerdict::broken;
    return broken < 2;  // Each stall costs seconds, and the sweep will report it anyway.
  };
  trial.tick = [](std::uint64_t) { return Watchdog::interrupted() == 0; };
  run_sweep(trial);
  // A triggered fault would interrupt a command, which ends the comparison with a twin.
  if (base.scenario.traits().has_twin) return {{}, {}, {}, start_up_time};
  std::set<std::string> failpoints(total.failpoints.begin(), total.failpoints.end());
  const DeclaredNames declared = base.scenario.backend->declared_names();
  for (const std::string& role : declared.roles) total.coverage["roles"][role] = true;
  failpoints.insert(declared.failpoints.begin(), declared.failpoints.end());
  return {plain_names(total.coverage["messages"]),
          {failpoints.begin(), failpoints.end()},
          plain_names(total.coverage["roles"]),
          start_up_time,
          total.coverage.contains("disk")};
}

}  // namespace ordeal::tools
