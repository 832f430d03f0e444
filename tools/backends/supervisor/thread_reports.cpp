#include "tools/backends/supervisor/thread_reports.hpp"

#include "sim/process/host.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using sim::process::Host;
using sim::process::PauseSummary;

void add_frames(const std::vector<sim::process::Frame>& stack, std::vector<std::string>& lines) {
  for (const sim::process::Frame& frame : stack) {
    const std::string& location = frame.line.empty() ? frame.site : frame.line;
    lines.push_back((&frame == &stack.front() ? "  in " : "  called from ") +
                    (frame.function.empty() ? location : frame.function + " (" + location + ')'));
  }
}

void add_pause_lines(const sim::process::ThreadPause& pause,
                     const std::vector<sim::process::Frame>& stack,
                     std::vector<std::string>& lines) {
  lines.push_back(instant_text(sim::Time{} + pause.at) + "  " + pause.node + ": thread " +
                  pause.thread + " was paused for " + sim::duration_text(pause.length));
  if (stack.empty()) lines.push_back("  in generated code, at " + pause.site);
  add_frames(stack, lines);
}

}  // namespace

protocols::Diagnostic crash_stack(const sim::Node& node, const sim::process::CrashedThread& crash) {
  protocols::Diagnostic stack{
      "The stack of thread " + crash.thread + " of " + node.name() + " at its crash",
      {},
      SectionKind::stack};
  add_frames(crash.stack, stack.lines);
  for (std::string& line : stack.lines) line.erase(0, 2);
  if (crash.stack.back().has_omitted_callers)
    stack.lines.emplace_back("(more frames are not shown; see `sim replay --gdb`)");
  return stack;
}

void add_thread_pauses(sim::World& world, std::vector<protocols::Diagnostic>& diagnostics) {
  std::vector<std::string> lines;
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    const Host* host = Host::of(world.node({id}));
    const PauseSummary summary = host != nullptr ? host->pauses() : PauseSummary{};
    for (const auto& [pause, stack] : summary.listed) add_pause_lines(pause, stack, lines);
    if (summary.count == summary.listed.size()) continue;
    lines.push_back(
        world.node({id}).name() + ": " + counted(summary.count, "pause") + ", " +
        sim::duration_text(std::chrono::ceil<std::chrono::milliseconds>(summary.total)) +
        " in all");
  }
  if (!lines.empty()) diagnostics.push_back({"Thread pauses", lines, SectionKind::threads});
}

void add_thread_warnings(sim::World& world, std::vector<protocols::Warning>& warnings) {
  for (std::uint32_t id = 0; id < world.node_count(); ++id) {
    const Host* host = Host::of(world.node({id}));
    if (host == nullptr) continue;
    const std::string& node = world.node({id}).name();
    for (const std::string& loop : host->busy_loops())
      warnings.push_back({kBusyLoopCode, "a busy loop on " + node + ": " + loop});
    const PauseSummary summary = host->pauses();
    if (summary.has_searched && !summary.has_sites) {
      warnings.push_back({"EVD026", "the threads on " + node +
                                        " cannot be paused, because their programs have no call "
                                        "frame information (.eh_frame)"});
    }
    if (summary.missed.empty()) continue;
    const sim::process::ThreadPause& first = summary.missed.front();
    warnings.push_back({"EVD026", counted(summary.missed.size(), "listed thread pause") + " of " +
                                      node + " did not occur: no thread reached " + first.site +
                                      " after " + sim::duration_text(first.at) +
                                      ". The sites of a program change when it is rebuilt"});
  }
}

}  // namespace ordeal::tools
