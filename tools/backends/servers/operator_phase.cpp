// Runs the `commands` of node groups when the fault `operate` asks for them. Each runs on its node
// beside the server, for at most a minute, and may fail.
//
// A command with the key `rejoin` replaces a member, as an operator does after a disk has failed.
// It removes its node from the cluster. The node then restarts with an empty disk, runs
// RejoinOptions::add, starts its server, and runs RejoinOptions::promote once that is ready. The
// phase's turn lasts until then.
//
// Each step is repeated until it succeeds, even across crashes: after a step with an unknown
// outcome, the node could neither keep its disk nor lose it safely. Only one member is replaced at
// a time, because two could take the quorum with them.

#include "sim/faults/operate.hpp"
#include "tools/backends/servers/phase_list.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kCommandTimeout = std::chrono::minutes(1);
constexpr sim::Duration kStepTimeout = std::chrono::seconds(10);
constexpr sim::Duration kStepBackoffMin = std::chrono::milliseconds(100);
constexpr sim::Duration kStepBackoffMax = std::chrono::seconds(2);

// A crash of the node unwinds the command's fiber.
class RunningCommand {
 public:
  explicit RunningCommand(int& count) : count_(count) { ++count_; }
  RunningCommand(const RunningCommand&) = delete;
  RunningCommand& operator=(const RunningCommand&) = delete;
  ~RunningCommand() { --count_; }

 private:
  int& count_;
};

class OperatorPhase final : public DeploymentPhase {
 public:
  explicit OperatorPhase(const PhaseContext& context)
      : world_(context.world), control_(context.control), properties_(context.properties) {
    // A watcher must not change the world itself.
    world_.watch<sim::CommandRequested>([this](const auto& request, sim::Node& node) {
      world_.kernel().at(world_.now(), [this, &node, name = request.command] {
        if (!world_.is_up(node.id())) return;
        node.spawn("operator",
                   [this, &node, name, now = world_.now()] { operate(node, name, now); });
      });
    });
  }

  // A failed server violates another property, and may be the reason.
  PhaseStep advance() override {
    if (!replacement_) return PhaseStep::finished();
    if (!deadline_) deadline_ = world_.now() + SupervisionCheck::kReadyTimeout;
    if (control_.supervision().has_any_failed()) return PhaseStep::end_run();
    if (world_.now() < *deadline_) return PhaseStep::wait(std::chrono::milliseconds(20));
    constexpr std::array kSteps = {"removed", "added again", "ready again", "promoted"};
    const sim::NodeId node = replacement_->node;
    properties_.report(properties_.servers_ready, {group_of(node).name, "not replaced", ""},
                       world_.node(node).name() + " was never " +
                           kSteps[static_cast<std::size_t>(replacement_->stage)] +
                           " by the command " + replacement_->name,
                       control_.explain_start({node}, world_, kStartLogLines));
    return PhaseStep::end_run();
  }

  // A replica that the recovery check holds back runs its commands only when it resumes.
  bool has_new_work() const override { return replacement_.has_value(); }
  bool is_changing_cluster() const override { return running_commands_ > 0 || replacement_; }
  bool excuses_exit(sim::NodeId node) const override {
    return is_replacing(node) &&
           (replacement_->stage == Stage::remove || replacement_->stage == Stage::start);
  }

  void before_launch(sim::Node& node) override {
    if (is_replacing(node.id())) continue_replacement(node);
  }

 private:
  enum class Stage : std::uint8_t { remove, add, start, promote };
  struct Replacement {
    sim::NodeId node;
    std::string name;  // Command name.
    sim::Time requested_at;
    Stage stage;
  };

  const NodeGroup& group_of(sim::NodeId node) const {
    return control_.deployment().group_of(node.value);
  }
  bool is_replacing(sim::NodeId node) const { return replacement_ && replacement_->node == node; }
  const OperatorCommand& replacing_command() const {
    return group_of(replacement_->node).commands.at(replacement_->name);
  }

  void operate(sim::Node& node, const std::string& name, sim::Time requested_at) {
    if (node.id().value >= control_.deployment().server_count()) return;
    const ListedMap<OperatorCommand>& commands = group_of(node.id()).commands;
    if (!commands.contains(name))
      return control_.announce(node, "the command " + name + " belongs to another group");
    if (commands.at(name).rejoin) return begin_replacement(node, name, requested_at);
    if (!run_logged(node, name, commands.at(name).command, kCommandTimeout)) return;
    node.emit(sim::CommandSucceeded{name, requested_at.time_since_epoch()});
    if (!commands.at(name).restarts) return;
    world_.kernel().at(world_.now(), [this, id = node.id()] {
      if (!world_.is_up(id)) return;
      world_.shut_down(id);
      world_.start(id);
    });
  }

  // Returns true if the command has succeeded within `timeout`.
  bool run_logged(sim::Node& node, const std::string& name, const Arguments& arguments,
                  sim::Duration timeout) {
    const std::string subject = "the command " + name;
    control_.announce(node, subject + " starts");
    const RunningCommand running(running_commands_);
    const auto status = control_.run(node, control_.command(node, arguments), timeout);
    control_.announce(
        node, subject + (status ? " ended with " + status->text() : " hangs, and is killed"));
    return status && status->is_success();
  }

  void begin_replacement(sim::Node& node, const std::string& name, sim::Time requested_at) {
    const auto skip = [&](const char* reason) {
      control_.announce(node, "the command " + name + " is skipped: " + reason);
    };
    if (replacement_) return skip("a replacement is in progress");
    if (!control_.has_started()) return skip("the cluster has not started");
    if (group_of(node.id()).nodes.size() < 2) return skip("the group has no other node");
    replacement_ = Replacement{node.id(), name, requested_at, Stage::remove};
    continue_replacement(node);
  }

  // Blocks until the server may start.
  void continue_replacement(sim::Node& node) {
    if (replacement_->stage == Stage::add) {
      repeat_step(node, replacing_command().rejoin->add, " (add)");
      replacement_->stage = Stage::start;
    }
    node.spawn("replacement", [this, &node, removes = replacement_->stage == Stage::remove] {
      removes ? remove_and_wipe(node) : promote_when_ready(node);
    });
  }

  // `suffix` follows the command's name in the log.
  void repeat_step(sim::Node& node, const Arguments& step, const char* suffix) {
    const std::string name = replacement_->name + suffix;
    for (sim::Duration backoff = kStepBackoffMin;
         !step.empty() && !run_logged(node, name, step, kStepTimeout);
         backoff = std::min(2 * backoff, kStepBackoffMax)) {
      node.sleep(backoff);
    }
  }

  void remove_and_wipe(sim::Node& node) {
    repeat_step(node, replacing_command().command, "");
    node.emit(
        sim::CommandSucceeded{replacement_->name, replacement_->requested_at.time_since_epoch()});
    const std::uint32_t incarnation = world_.kernel().machine(node.id()).incarnation;
    world_.kernel().at(world_.now(), [this, &node, id = node.id(), incarnation] {
      // After a crash at this instant, or a shutdown, the next incarnation repeats the removal.
      if (!world_.is_up(id) || control_.supervision().nodes.at(id).is_shutting_down ||
          world_.kernel().machine(id).incarnation != incarnation)
        return;
      control_.announce(node, "the node has been removed, and restarts with an empty disk");
      replacement_->stage = Stage::add;
      control_.override_variables(id, replacing_command().rejoin->environment);
      world_.crash(id, sim::UnsyncedWrites::wipe);
      world_.start(id);
    });
  }

  void promote_when_ready(sim::Node& node) {
    while (control_.supervision().nodes.at(node.id()).unready_since)
      node.sleep(std::chrono::milliseconds(10));
    replacement_->stage = Stage::promote;
    repeat_step(node, replacing_command().rejoin->promote, " (promote)");
    control_.announce(node, "the node has been replaced");
    replacement_.reset();
  }

  sim::World& world_;
  DeploymentControl& control_;
  PropertyRecorder& properties_;
  int running_commands_ = 0;
  std::optional<Replacement> replacement_;
  std::optional<sim::Time> deadline_;
};

}  // namespace

std::unique_ptr<DeploymentPhase> make_operator_phase(const PhaseContext& context) {
  return std::make_unique<OperatorPhase>(context);
}

}  // namespace ordeal::tools
