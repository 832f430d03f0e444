// In a control run, finds out whether a state command can see the data of a workload that restores
// the initial state, as when it drains a queue. The command runs before the workload, and again
// after requests. The users of the group are paused meanwhile, so it may be slow or take a lock.
//
// A command that counts requests in flight or connections also changes its output. The probe
// therefore waits for the responses. If a connection is still open, the change must end before
// that connection does, or outlast it.

#include "sim/net/network.hpp"
#include "sim/net/segment.hpp"
#include "tools/backends/servers/phase_list.hpp"
#include "tools/backends/servers/replica_states.hpp"

namespace ordeal::tools {
namespace {

using protocols::SetupState;

constexpr sim::Duration kProbeTick = std::chrono::milliseconds(5);
constexpr sim::Duration kResponseTimeMax = std::chrono::seconds(1);
// A server may apply a write after its response, so each dense reading is repeated after this time.
constexpr sim::Duration kApplyTimeMax = std::chrono::milliseconds(500);
// It ends before a FIN to a paused user is sent again, which would count as another connection.
constexpr sim::Duration kConfirmationDelay = std::chrono::milliseconds(50);
constexpr sim::Duration kProbedStartMax = std::chrono::minutes(10);
// After the dense readings, ever more requests pass between two readings.
constexpr int kDenseReadings = 32, kReadingsMax = 96;

class StateProbePhase final : public DeploymentPhase {
 public:
  StateProbePhase(const PhaseContext& context, const NodeGroup& group)
      : world_(context.world),
        control_(context.control),
        server_count_(context.servers.size()),
        initial_(context, group, nullptr) {
    world_.network().watch_messages(std::bind_front(&StateProbePhase::on_message, this));
    wait_until([this] { return control_.has_started(); }, kProbedStartMax,
               &StateProbePhase::read_initial_states);
  }

  SetupState advance_setup() override {
    if (control_.supervision().has_any_failed()) return SetupState::failed;
    return has_begun_ ? SetupState::complete : SetupState::running;
  }

  bool holds_clients() const override { return !has_begun_; }
  bool rechecks_readiness() const override { return false; }
  PhaseStep advance() override {
    return is_probing_ ? PhaseStep::wait(kProbeTick) : PhaseStep::end_run();
  }

 private:
  using Step = void (StateProbePhase::*)();

  // Takes `step` at the first tick at which `condition` holds, or after `timeout`.
  void wait_until(std::function<bool()> condition, sim::Duration timeout, Step step) {
    world_.kernel().at(world_.now() + kProbeTick, [=, this] {
      if (condition() || timeout <= kProbeTick) return (this->*step)();
      wait_until(condition, timeout - kProbeTick, step);
    });
  }

  void read_initial_states() {
    if (!control_.has_started()) return world_.kernel().stop();
    initial_.read(kReadingTimeout, "initial state");
    wait_until([this] { return initial_.is_over(); }, kReadingTimeout, &StateProbePhase::begin);
  }

  void begin() {
    has_begun_ = true;
    if (control_.deployment().control.probe_time != sim::Duration::zero()) count_workload_time();
  }

  void count_workload_time() {
    if (!is_probing_) workload_time_ += kProbeTick;
    const sim::Duration limit = control_.deployment().control.probe_time;
    if (workload_time_ > limit) return world_.kernel().stop();
    world_.kernel().at(world_.now() + kProbeTick, [this] { count_workload_time(); });
  }

  std::optional<std::size_t> index_of(sim::NodeId node) const {
    const auto found = std::ranges::find(initial_.nodes(), node, &sim::Node::id);
    if (found == initial_.nodes().end()) return std::nullopt;
    return found - initial_.nodes().begin();
  }

  void on_message(sim::MessagePhase phase, std::string_view type, sim::NodeId from,
                  sim::NodeId to) {
    using enum sim::SegmentKind;
    const auto kind =
        static_cast<sim::SegmentKind>(std::ranges::find(type_names_, type) - type_names_.begin());
    const bool has_data = kind == bytes || kind == datagram;
    if (has_data && phase == sim::MessagePhase::sent) unanswered_.erase({to, from});
    if ((kind == fin || kind == reset) && phase == sim::MessagePhase::sent && index_of(from) &&
        users_.contains(to) && open_connections_ > 0)
      --open_connections_;
    if (phase != sim::MessagePhase::delivered || index_of(from) || !index_of(to)) return;
    if (kind == syn || kind == datagram) users_.insert(from);
    if (kind == syn) ++open_connections_;
    if (!has_data || !has_begun_ || !users_.contains(from)) return;
    unanswered_.insert({from, to});
    if (is_probing_ || skipped_requests_++ < (readings_ - kDenseReadings) / 4) return;
    is_probing_ = true;
    skipped_requests_ = 0;
    replica_ = *index_of(to);
    world_.kernel().at(world_.now(), [this] { pause_users(); });
  }

  // The clients may use the group through another server, and must not time out meanwhile.
  void pause_users() {
    for (std::size_t id = server_count_; id < world_.node_count(); ++id)
      users_.insert({static_cast<std::uint32_t>(id)});
    for (const sim::NodeId user : users_) world_.pause(user, sim::ClocksInPause::freeze);
    wait_until([this] { return unanswered_.empty(); }, kResponseTimeMax, &StateProbePhase::settle);
  }

  // Gives the server a moment to finish after its response.
  void settle() { read_after(kProbeTick); }
  void read_after(sim::Duration delay) {
    world_.kernel().at(world_.now() + delay, [this] { read(); });
  }

  void read() {
    sim::Node& node = *initial_.nodes()[replica_];
    reading_ = std::make_shared<StateReading>();
    connections_at_reading_ = unanswered_.empty() ? open_connections_ : -1;
    if (!world_.is_up(node.id())) return world_.kernel().stop();
    node.spawn("state command", [this, &node, reading = reading_] {
      read_replica_state(control_, node, initial_.group().replicas->state, kReadingTimeout,
                         "state during the workload", reading);
    });
    wait_until([this] { return reading_->is_over; }, kReadingTimeout, &StateProbePhase::compare);
  }

  bool has_changed() const {
    const StateReading& before = initial_.readings()[replica_];
    return before.is_success() && reading_->is_success() && reading_->text != before.text &&
           !reading_->defect() && !reading_->has_refusal();
  }

  void conclude(bool sees_data) {
    control_.control_facts().has_probed_state_changed = sees_data;
    world_.kernel().stop();
  }

  // A change that ends while the same connections stay open is not due to them either.
  void confirm_change() {
    if (have_users_ended_) return conclude(has_changed());
    if (reading_->is_success() && reading_->text == initial_.readings()[replica_].text &&
        connections_at_reading_ >= 0 && open_connections_ == connections_at_change_)
      return conclude(true);
    have_users_ended_ = true;
    for (const sim::NodeId user : users_) world_.kill(user);
    read_after(2 * kProbeTick);
  }

  void compare() {
    if (connections_at_change_) return confirm_change();
    if (has_changed()) {
      if (connections_at_reading_ >= 0 && connections_at_reading_ <= ignored_connections_)
        return conclude(true);
      connections_at_change_ = connections_at_reading_;
      return read_after(kConfirmationDelay);
    }
    if (reading_->is_success())
      ignored_connections_ = std::max(ignored_connections_, open_connections_);
    is_repetition_ = !is_repetition_ && readings_ < kDenseReadings;
    if (is_repetition_) return read_after(kApplyTimeMax);
    if (++readings_ == kReadingsMax) return world_.kernel().stop();
    unanswered_.clear();
    is_probing_ = false;
    for (const sim::NodeId user : users_) world_.resume(user);
  }

  sim::World& world_;
  DeploymentControl& control_;
  const std::size_t server_count_;
  const decltype(sim::segment_type_names()) type_names_ = sim::segment_type_names();
  ReplicaStates initial_;
  std::set<sim::NodeId> users_;  // The other nodes that have connected to the group.
  std::set<std::pair<sim::NodeId, sim::NodeId>> unanswered_;  // Pairs of a user and a replica.
  int open_connections_ = 0;
  int ignored_connections_ = 0;               // So many have not changed the output.
  int connections_at_reading_ = 0;            // At its start; -1 if a request was in flight.
  std::optional<int> connections_at_change_;  // That value for the first changed reading.
  std::size_t replica_ = 0;                   // It has had the latest request.
  std::shared_ptr<StateReading> reading_;     // Shared with the command's fiber.
  int readings_ = 0, skipped_requests_ = 0;
  sim::Duration workload_time_{};
  bool has_begun_ = false;
  bool is_probing_ = false;
  bool is_repetition_ = false;
  bool have_users_ended_ = false;
};

}  // namespace

std::unique_ptr<DeploymentPhase> make_state_probe_phase(const PhaseContext& context) {
  const Deployment& deployment = context.control.deployment();
  const auto group =
      std::ranges::find(deployment.groups, deployment.control.probed_group, &NodeGroup::name);
  if (group == deployment.groups.end()) return nullptr;
  return std::make_unique<StateProbePhase>(context, *group);
}

}  // namespace ordeal::tools
