#include "tools/commands/compare/trace_divergence.hpp"

#include <algorithm>

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/run/node_states.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kEventsBefore = 3;
constexpr std::uint64_t kEventsAfter = 3;

// Repeats a run, and returns the events around `event` and the node states before it. The events
// from `event` on are in the first side of the result.
Divergence excerpt_of(const ReferencedRun& run, std::uint64_t event) {
  const protocols::ProtocolSpec& spec = *run.scenario.spec;
  Divergence excerpt{event, {}, {}, {}};
  NodeStatusTracker statuses(spec);
  RunOptions options;
  options.seed = run.seed;
  options.part = RunPart::trace;
  options.on_event = [&](std::uint64_t index, const sim::TraceEvent& each, sim::NodeNames names) {
    const std::string text = sim::Trace::text(each, names);
    if (index >= event && index < event + kEventsAfter) excerpt.after[0].push_back(text);
    if (index >= event || each.node == sim::kNoNode) return;
    if (index + kEventsBefore >= event) excerpt.before.push_back(text);
    statuses.add(each, names);
  };
  // State changes are reported immediately, whereas events are observed later in batches. The
  // trace's own event count therefore decides which changes to include.
  options.on_world = [&](sim::World* world) {
    if (world == nullptr || !spec.diagrams.watch_states) return;
    spec.diagrams.watch_states(*world, [&, world](const sim::Node& node, const auto& rows) {
      if (world->trace().count() < event) statuses.set_state(node, rows);
    });
  };
  run_guarded(run.scenario.scenario, spec, options);
  excerpt.nodes = statuses.lines();
  return excerpt;
}

}  // namespace

std::optional<Divergence> find_divergence(const ReferencedRun& a, const DigestChain& chain_a,
                                          const ReferencedRun& b, const DigestChain& chain_b) {
  const auto [in_a, in_b] = std::ranges::mismatch(chain_a, chain_b);
  if (in_a == chain_a.end() && in_b == chain_b.end()) return std::nullopt;
  const auto event = static_cast<std::uint64_t>(in_a - chain_a.begin()) + 1;
  Divergence divergence = excerpt_of(a, event);
  divergence.after[1] = excerpt_of(b, event).after[0];
  return divergence;
}

}  // namespace ordeal::tools
