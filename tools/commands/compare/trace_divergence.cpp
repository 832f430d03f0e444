#include "tools/commands/compare/trace_divergence.hpp"

#include <algorithm>

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/run/node_states.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kEventsBefore = 3;
constexpr std::uint64_t kEventsAfter = 3;

// Repeats a run and captures the events and node states around one event.
class Excerpt {
 public:
  Excerpt(const ChainedRun& run, std::uint64_t event) : event_(event), standings_(run.spec) {
    sim::StackPool stacks(run.scenario.stack_size);
    RunOptions options;
    options.seed = run.seed;
    options.stacks = &stacks;
    options.part = RunPart::trace;
    options.on_event = [this](std::uint64_t index, const sim::TraceEvent& happened,
                              sim::NodeNames names) { look(index, happened, names); };
    options.on_world = [this, &run](sim::World* world) {
      if (world != nullptr && run.spec.diagrams.watch_states) listen(run.spec, *world);
    };
    run_guarded(run.scenario, run.spec, options);
  }

  std::vector<std::string> before;
  std::vector<std::string> after;

  std::vector<std::string> nodes() const { return standings_.lines(); }

 private:
  void look(std::uint64_t index, const sim::TraceEvent& happened, sim::NodeNames names) {
    const std::string text = sim::Trace::text(happened, names);
    if (index >= event_ && index < event_ + kEventsAfter) after.push_back(text);
    if (index >= event_ || happened.node == sim::kNoNode) return;
    if (index + kEventsBefore >= event_) before.push_back(text);
    standings_.add(happened, names);
  }

  // State changes are reported immediately, whereas events are observed later in batches. The
  // trace's own event count therefore decides which changes to include.
  void listen(const protocols::ProtocolSpec& spec, sim::World& world) {
    spec.diagrams.watch_states(world, [this, &world](const sim::Node& node, const auto& rows) {
      if (world.trace().count() < event_) standings_.set_state(node, rows);
    });
  }

  std::uint64_t event_;
  NodeStatusTracker standings_;
};

}  // namespace

std::optional<Divergence> find_divergence(const ChainedRun& a, const ChainedRun& b) {
  const auto [in_a, in_b] = std::ranges::mismatch(a.chain, b.chain);
  if (in_a == a.chain.end() && in_b == b.chain.end()) return std::nullopt;
  const auto event = static_cast<std::uint64_t>(in_a - a.chain.begin()) + 1;
  Excerpt first(a, event);
  Excerpt second(b, event);
  return Divergence{event, std::move(first.before), {first.after, second.after}, first.nodes()};
}

}  // namespace ordeal::tools
