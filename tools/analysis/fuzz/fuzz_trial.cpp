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
          scenario.server_traits().is_traced && running->node({id}).disk().has_unsynced_changes();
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
  record.trial = RunRecord::Trial{{}, {}, result.branch_time.count(), writes_files};
  // The components may differ from run to run, and an unqualified name matches all of them.
  const auto plain = [&](const std::string& name) {
    return spec.vocabulary.components ? std::string(sim::unqualified(name)) : name;
  };
  for (const std::string& name : result.cluster.failpoints)
    record.failpoints.push_back(plain(name));
  for (const std::string& type : types) record.trial->messages.push_back(plain(type));
  for (const RoleChange& change : result.cluster.roles)
    record.trial->roles.push_back(plain(change.role));
  return record;
}

// Returns the names in `seen` that a scenario can contain without quotation marks.
std::vector<std::string> plain_names(const std::set<std::string>& seen) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  const auto is_allowed = [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == '_' || c == '-';
  };
  std::vector<std::string> names;
  for (const std::string& name : seen) {
    if (name.empty() || !is_letter(name.front()) || !std::ranges::all_of(name, is_allowed))
      continue;
    if (!is_implicit_boolean(name) && name != "null") names.push_back(name);
  }
  return names;
}

}  // namespace

Result<Vocabulary> observe_vocabulary(FuzzTemplate base, const RunFlags& flags) {
  const protocols::ProtocolSpec& spec = *base.spec;
  if (spec.fuzz != nullptr && !spec.vocabulary.messages.empty()) return Vocabulary{};
  base.scenario.variant.clear();
  // External programs are slow and have no drawn features, so one short, quiet run is enough.
  const bool is_external = base.scenario.traits().runs_processes;
  Scenario quiet = base.scenario;
  quiet.faults.clear();
  quiet.random_faults.clear();
  quiet.run_time /= 2;
  quiet.recovery_time = {};
  const Fuzzer fuzzer(base);
  Vocabulary seen;
  std::set<std::string> messages, roles, failpoints;
  int broken = 0;
  SweepOptions trial;
  trial.last = is_external ? 1 : kTrialRuns;
  trial.stall_seconds = flags.stall_limit(base.scenario);
  trial.run = [&](std::uint64_t seed) {
    return trial_run(is_external ? quiet : fuzzer.draw(seed).scenario, spec, seed);
  };
  trial.died = [&](std::uint64_t seed, const std::string& message) {
    return record_of_crash(base.scenario, seed, message, message);
  };
  trial.take = [&](const RunRecord& record) {
    const RunRecord::Trial own = record.trial.value_or(RunRecord::Trial{});
    messages.insert(own.messages.begin(), own.messages.end());
    roles.insert(own.roles.begin(), own.roles.end());
    failpoints.insert(record.failpoints.begin(), record.failpoints.end());
    seen.start_up_time = sim::Duration(own.start_up_ns);
    seen.writes_files |= own.writes_files;
    broken += record.verdict == RunVerdict::broken;
    return broken < 2;  // Each stall costs seconds, and the sweep will report it anyway.
  };
  trial.tick = [](std::uint64_t) { return Watchdog::interrupted() == 0; };
  Watchdog::limit_time(flags.hard_time_limit());
  // A partial vocabulary would change the scenario of each seed.
  if (run_sweep(trial) == SweepEnd::interrupted && Watchdog::interrupted() == Watchdog::kTimeIsUp) {
    return Error{
        ExitCode::inconclusive,
        "the trial run before the search did not end within the time of --for, so no seed was "
        "run. Look for an endless loop, or allow more time",
        std::string(kRunawayCode)};
  }
  // A triggered fault would interrupt a command, which ends the comparison with a twin.
  if (base.scenario.server_traits().has_twin) return Vocabulary{{}, {}, {}, seen.start_up_time};
  const DeclaredNames declared = base.scenario.backend->declared_names();
  roles.insert(declared.roles.begin(), declared.roles.end());
  failpoints.insert(declared.failpoints.begin(), declared.failpoints.end());
  seen.messages = plain_names(messages);
  seen.failpoints = {failpoints.begin(), failpoints.end()};
  seen.roles = plain_names(roles);
  return seen;
}

}  // namespace ordeal::tools
