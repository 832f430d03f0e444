#include "tools/core/run/collect_result.hpp"

namespace ordeal::tools {

void collect_workload(WorkloadDriver& workload, RunResult& result) {
  result.operations = workload.operation_count();
  result.operations_ok = workload.ok_count();
  result.has_requests = workload.has_requests();
  result.recovery = workload.recovery();
  result.waits = workload.waits();
  result.requests = workload.requests();
  result.request_log = workload.take_request_log();
  result.history = workload.take_history();
}

void collect_properties(protocols::Properties& properties, bool had_time_to_converge,
                        RunResult& result) {
  result.had_time_to_converge = had_time_to_converge;
  result.properties = properties.all();
  result.findings = properties.diagnostics();
  result.determinism = properties.determinism();
  result.logs = properties.logs();
  result.warnings = properties.warnings();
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

}  // namespace ordeal::tools
