#include "tools/backends/servers/state_baseline.hpp"

#include <algorithm>
#include <utility>

#include "sim/net/network.hpp"
#include "sim/net/segment.hpp"

namespace ordeal::tools {
namespace {

// `time.run` does not wait for the initial reading, unless there are tests.
constexpr sim::Duration kClientDelayMax = std::chrono::milliseconds(100);
// The pause between two readings doubles after the first few.
constexpr int kDenseSamples = 12, kSamplesMax = 24;

sim::Node& sampled_node(sim::World& world, const NodeGroup& group) {
  const bool is_first_held_back = group.nodes.front() == group.replicas->hold_back;
  return *world.find(is_first_held_back ? group.nodes.back() : group.nodes.front());
}

}  // namespace

StateBaseline::StateBaseline(const PhaseContext& context, const NodeGroup& group)
    : context_(context), group_(group), node_(sampled_node(context.world, group)) {
  sim::World& world = context.world;
  world.network().watch_messages(
      [this, names = sim::segment_type_names()](sim::MessagePhase phase, std::string_view type,
                                                sim::NodeId from, sim::NodeId to) {
        if (has_changed_ || phase != sim::MessagePhase::delivered) return;
        const auto is_replica = [this](sim::NodeId id) {
          return std::ranges::contains(group_.nodes, context_.world.node(id).name());
        };
        const bool has_data = type == names[std::to_underlying(sim::SegmentKind::bytes)] ||
                              type == names[std::to_underlying(sim::SegmentKind::datagram)];
        if (has_data && is_replica(to) && !is_replica(from) && is_sample_due())
          context_.world.kernel().at(context_.world.now(), [this] { sample(); });
      });
  world.watch_lifecycle([this](sim::NodeId id) {
    if (id == node_.id() && context_.control.has_started() && !context_.world.is_up(id))
      latest_->is_over = true;
  });
  read_when_started();
}

void StateBaseline::read_when_started() {
  sim::World& world = context_.world;
  if (!context_.control.has_started()) {
    world.kernel().at(world.now() + std::chrono::milliseconds(5), [this] { read_when_started(); });
    return;
  }
  if (!context_.control.deployment().tests)
    world.kernel().at(world.now() + kClientDelayMax, [this] { is_late_ = !initial_->is_over; });
  read("initial state");
}

bool StateBaseline::is_sample_due() const {
  return !is_reading() && initial_->is_success() && !is_healed_ && samples_ < kSamplesMax &&
         context_.world.now() >= next_sample_ && is_quiet() &&
         !context_.phases.any(&DeploymentPhase::holds_clients);
}

void StateBaseline::sample() {
  const sim::Time now = context_.world.now();
  if (!is_sample_due()) return;
  if (++samples_ > kDenseSamples)
    next_sample_ = now + std::chrono::milliseconds(10 << (samples_ - kDenseSamples));
  latest_ = std::make_shared<StateReading>();
  read("state during the workload");
}

void StateBaseline::read(const char* name) {
  sim::World& world = context_.world;
  // A fault may pause the node meanwhile.
  world.kernel().at(world.now() + kReadingTimeout,
                    [reading = latest_] { reading->is_over = true; });
  latest_->is_over = !world.is_up(node_.id());
  if (latest_->is_over) return;
  node_.spawn("state command", [this, name, reading = latest_, earlier_faults = fault_count()] {
    read_replica_state(context_.control, node_, group_.replicas->state, kReadingTimeout, name,
                       reading);
    has_changed_ |= reading->is_success() && reading->text != initial_->text &&
                    !reading->defect() && !reading->has_refusal() && is_quiet() &&
                    fault_count() == earlier_faults;
  });
}

std::size_t StateBaseline::fault_count() const {
  return faults_ != nullptr ? faults_->records().size() : 0;
}

// A fault may also change the output of a command that sees only the health of the cluster.
bool StateBaseline::is_quiet() const {
  return (faults_ == nullptr || !faults_->has_active_faults()) &&
         std::ranges::none_of(context_.control.supervision().nodes, [](const auto& entry) {
           return entry.second.unready_since.has_value();
         });
}

}  // namespace ordeal::tools
