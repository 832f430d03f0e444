#include "tools/backends/servers/state_baseline.hpp"

#include "tools/core/run/evidence.hpp"

namespace ordeal::tools {
namespace {

sim::Node& sampled_node(sim::World& world, const NodeGroup& group) {
  const bool is_first_held_back = group.nodes.front() == group.replicas->hold_back;
  return *world.find(is_first_held_back ? group.nodes.back() : group.nodes.front());
}

}  // namespace

StateBaseline::StateBaseline(const PhaseContext& context, const NodeGroup& group)
    : context_(context), group_(group), node_(sampled_node(context.world, group)) {
  sim::World& world = context.world;
  world.watch_lifecycle([this](sim::NodeId id) {
    if (id == node_.id() && context_.control.has_started() && !context_.world.is_up(id))
      initial_->is_over = true;
  });
  read_when_started();
}

void StateBaseline::read_when_started() {
  sim::World& world = context_.world;
  if (!context_.control.has_started()) {
    world.kernel().at(world.now() + std::chrono::milliseconds(5), [this] { read_when_started(); });
    return;
  }
  // A fault may pause the node meanwhile.
  world.kernel().at(world.now() + kReadingTimeout, [this] { initial_->is_over = true; });
  initial_->is_over = !world.is_up(node_.id());
  if (initial_->is_over) return;
  node_.spawn("state command", [this, began = world.now()] {
    read_replica_state(context_.control, node_, group_.replicas->state, kReadingTimeout,
                       "initial state", initial_);
    duration_ = context_.world.now() - began;
  });
}

// `time.run` does not wait for the reading, unless there are tests.
void StateBaseline::add_warnings(std::vector<protocols::Warning>& warnings) const {
  if (context_.control.deployment().tests || duration_ <= context_.control.run_time() / 4) return;
  warnings.push_back(
      {kUnusedSetupCode,
       "the clients waited for the first run of replicas.state of " + group_.name +
           " for more than a quarter of time.run; raise time.run, or use a faster command"});
}

}  // namespace ordeal::tools
