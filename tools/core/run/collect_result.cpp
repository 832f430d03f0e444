#include "tools/core/run/collect_result.hpp"

#include "sim/process/host.hpp"
#include "tools/core/run/program_coverage.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {

void collect_world(sim::World& world, RunResult& result) {
  result.trace.digest = world.trace().digest();
  result.trace.event_count = world.trace().count();
  result.simulated = world.now().time_since_epoch();
  result.cluster.failpoints.insert(world.failpoints().begin(), world.failpoints().end());
  result.cluster.system_calls = count_system_calls(world);
}

void collect_workload(WorkloadDriver& workload, RunResult& result) {
  result.clients.operations = workload.operation_count();
  result.clients.operations_ok = workload.ok_count();
  result.clients.has_requests = workload.has_requests();
  result.clients.updates = workload.updates();
  result.clients.recovery = workload.recovery();
  result.clients.waits = workload.waits();
  result.choices.requests = workload.requests();
  result.clients.request_log = workload.take_request_log();
  result.history = workload.take_history();
  result.warnings = workload.warnings();
}

void collect_properties(protocols::Properties& properties, bool had_time_to_converge,
                        RunResult& result) {
  result.protocol.had_time_to_converge = had_time_to_converge;
  result.protocol.properties = properties.all();
  result.protocol.diagnostics = properties.diagnostics();
  result.determinism = properties.determinism();
  result.protocol.logs = properties.logs();
  std::ranges::move(properties.warnings(), std::back_inserter(result.warnings));
}

void warn_of_unhandled(const sim::World& world, RunResult& result) {
  for (const sim::World::UnhandledMessage& unhandled : world.unhandled()) {
    result.warnings.push_back(
        {"EVD007", result.node_names[unhandled.node.value] + " got " +
                       std::string(unhandled.message) +
                       ", but its program has no handler for it: add it to sim::Handles"});
  }
}

void warn_of_damage(const sim::World& world, RunResult& result) {
  for (const auto& [node, file] : world.damaged_files()) {
    if (file.response != sim::DamageResponse::stop) continue;
    result.warnings.push_back(
        {"EVD008", result.node_names[node.value] + " refused to start, because " + file.text()});
  }
}

void watch_cluster(sim::World& world, const Scenario& scenario, ClusterResult& observed) {
  world.watch_roles([&](sim::Node& node) {
    observed.roles.push_back(
        {world.now(), node.name(), node.role(), node.role_number(), world.trace().count()});
  });
  if (!scenario.traits().runs_processes) return;
  world.watch<Log>([&](const Log& log, sim::Node& node) {
    if (node.id().value < scenario.nodes.size())
      observed.log_patterns.insert(log_pattern_of(log.line));
  });
}

void collect_decisions(const sim::Decisions& decisions, RunResult& result) {
  result.choices.decisions = decisions.records();
  result.choices.unused_overrides = decisions.unused();
  result.choices.bad_overrides = decisions.bad();
}

std::uint64_t count_system_calls(sim::World& world) {
  std::uint64_t count = 0;
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    if (const auto* host = sim::process::Host::of(world.node({id}))) count += host->system_calls();
  }
  return count;
}

}  // namespace ordeal::tools
