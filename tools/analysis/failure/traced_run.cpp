#include "tools/analysis/failure/traced_run.hpp"

#include "tools/analysis/html/run_report_html.hpp"

namespace ordeal::tools {
namespace {

// Installs observers that add to `space_time` the diagram data that trace events lack: node states,
// clock readings and cuts. A cut is a set of events on different nodes that the diagram connects
// with a line, such as a global snapshot (see protocols::CutCallback).
void record_node_states(const protocols::ProtocolSpec& spec, sim::World& world,
                        SpaceTime& space_time) {
  if (spec.diagrams.watch_states) {
    spec.diagrams.watch_states(world, [&](const sim::Node& node, const auto& rows) {
      space_time.add_state(world.trace().count(), node, rows);
    });
  }
  if (spec.diagrams.watch_cuts) {
    spec.diagrams.watch_cuts(world, [&](const std::string& cut, const std::string& words) {
      space_time.add_cut(world.trace().count(), cut, words);
    });
  }
  const auto look = [&](const sim::Node& node) { space_time.add_clock(world.now(), node); };
  world.watch_clocks(look);
  for (std::uint32_t id = 0; id < world.node_count(); ++id) look(world.node(sim::NodeId{id}));
}

}  // namespace

TracedRun traced(const ValidatedScenario& validated, const ExecuteOptions& requested,
                 const RunResult& result, sim::StackPool& stacks, const OnEvent& on_event,
                 bool uses_stored_events) {
  TracedRun run{SpaceTime(focus_point(result), validated.scenario.traits().has_transport_events),
                EventCounts(bucket_width_of(validated.scenario))};
  const auto add = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    run.space_time.add(index, event);
    run.counts.add(event);
    if (on_event) on_event(index, event, names);
  };
  const auto watch = [&](sim::World* world) {
    if (world != nullptr) record_node_states(*validated.spec, *world, run.space_time);
  };
  run.digest = uses_stored_events || result.determinism == protocols::Determinism::nondeterministic
                   ? replay_stored_events(result, add)
                   : retrace(validated, requested, result, add, stacks, watch);
  return run;
}

}  // namespace ordeal::tools
