#include "tools/commands/trace/system_call_log.hpp"

#include <algorithm>

#include "checkers/text/json_text.hpp"
#include "sim/process/call_log.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::process::CallLogEntry;

// Returns e.g. "    0.012345 s  db1      2 redis-server     close(3) = 0".
std::string call_line(const CallLogEntry& entry) {
  const std::int64_t time_us = entry.time.time_since_epoch() / std::chrono::microseconds(1);
  const std::string instant = std::to_string(time_us / 1'000'000) + '.' +
                              std::to_string(1'000'000 + time_us % 1'000'000).substr(1);
  return right_aligned(instant, 12) + " s  " + padded(entry.node, 5) + ' ' +
         right_aligned(std::to_string(entry.thread), 4) + ' ' + padded(entry.thread_name, 15) +
         "  " + entry.text;
}

std::string call_json(const CallLogEntry& entry) {
  std::string json = "{\"time_ns\":" + std::to_string(entry.time.time_since_epoch().count());
  checkers::add_json_text(json += ",\"node\":", entry.node);
  json += ",\"thread\":" + std::to_string(entry.thread);
  checkers::add_json_text(json += ",\"thread_name\":", entry.thread_name);
  checkers::add_json_text(json += ",\"text\":", entry.text);
  return json + '}';
}

void add_call(std::string& text, const CallLogEntry& entry, const TraceViewOptions& requested) {
  if (entry.time < requested.from || entry.time > requested.to) return;
  if (!requested.nodes.empty() && !std::ranges::contains(requested.nodes, entry.node)) return;
  if (!text.empty() && requested.format == Format::json) text.insert(text.size() - 1, ",");
  text += (requested.format == Format::human ? call_line(entry) : call_json(entry)) + '\n';
}

}  // namespace

LoggedRun log_system_calls(const ReferencedRun& run, const TraceViewOptions& requested,
                           sim::StackPool& stacks) {
  const Scenario& scenario = run.scenario.scenario;
  LoggedRun logged;
  RunOptions options;
  options.seed = run.seed;
  options.stacks = &stacks;
  // A run that finds a busy loop begins again with a new world.
  options.on_world = [&](sim::World* world) {
    sim::process::call_log() = nullptr;
    if (world == nullptr) return;
    logged.text.clear();
    sim::process::call_log() = [&](const CallLogEntry& entry) {
      add_call(logged.text, entry, requested);
    };
  };
  const auto begin = std::chrono::steady_clock::now();
  logged.finished.result = run_guarded(scenario, *run.scenario.spec, options, false);
  logged.finished.record.wall_ns = sim::Duration(std::chrono::steady_clock::now() - begin).count();
  logged.finished.update_record(scenario);
  if (requested.format == Format::json)
    logged.text = "{\"format\":\"sim-syscalls\",\"version\":1,\"calls\":[\n" + logged.text + "]}\n";
  return logged;
}

}  // namespace ordeal::tools
