#pragma once
// Runs the phases of a deployment in a World whose nodes have no processes.

#include "tools/backends/servers/phase_list.hpp"

namespace ordeal::tools {

/// Has a group `db` of three servers, which are ready as soon as they start. Each command takes
/// 1 ms. Set the public fields, and then call begin().
class FakeDeployment final : public DeploymentControl {
 public:
  struct Response {
    std::string output = {};
    int exit_code = 0;
  };

  FakeDeployment() { add_group("db"); }
  ~FakeDeployment() override { world.end(); }

  NodeGroup& db() { return config.groups.front(); }
  NodeGroup& add_group(const std::string& name) {
    NodeGroup& group = config.groups.emplace_back();
    group.name = name;
    group.set_size(3);
    return group;
  }

  /// Creates the phases, starts the nodes and runs the set-up. Returns false if that fails.
  bool begin(const std::vector<PhaseFactory*>& factories = {kDeploymentPhases.begin(),
                                                            kDeploymentPhases.end()}) {
    std::vector<sim::NodeId> servers;
    for (const NodeGroup& group : config.groups) {
      for (const std::string& name : group.nodes)
        servers.push_back(world.add_node(name, sim::runs<Program>(this)).id());
    }
    if (config.tests) world.add_node(kTestRunner, sim::runs<Program>(this));
    config = with_test_runner(config);
    for (PhaseFactory* make : factories)
      phases.add(make({world, *this, properties, phases, servers}));
    for (std::uint32_t id = 0; id < world.node_count(); ++id) world.start({id});
    auto setup = protocols::SetupState::running;
    while (setup == protocols::SetupState::running && world.run_for(std::chrono::seconds(1)))
      setup = phases.advance_setup();
    if (setup != protocols::SetupState::complete) return false;
    phases.notify(&DeploymentPhase::before_faults,
                  faults_.emplace(world, servers, std::vector<sim::PlannedFault>()));
    return true;
  }

  /// Gives the phases their turns, and checks the final state. Returns the time that they took.
  sim::Duration end() {
    phases.notify(&DeploymentPhase::before_healing);
    world.run_for(std::chrono::milliseconds(1));
    const sim::Time began = world.now();
    sim::Duration delay = phases.advance();
    while (delay != sim::Duration::zero() && world.run_for(delay)) delay = phases.advance();
    if (!world.failure()) phases.notify(&DeploymentPhase::check_final_state);
    return world.now() - began;
  }

  /// Returns "held", "unchecked", "undeclared", or the cause of the property's first violation.
  std::string result(const std::string& name) const {
    const auto found = std::ranges::find(properties.all(), name, &protocols::Property::name);
    if (found == properties.all().end()) return "undeclared";
    if (found->is_violated()) return found->first_violation().key.cause;
    return found->checks > 0 ? "held" : "unchecked";
  }

  const Deployment& deployment() const override { return config; }
  const ExpectedFailures& failures() const override { return expected; }
  const RequiredEvidence& required_evidence() const override { return evidence; }
  sim::Duration run_time() const override { return std::chrono::seconds(10); }
  std::optional<GuardedTest>& guarded_test() override { return failed_guarded_test; }
  ControlFacts& control_facts() override { return facts; }
  const Supervision& supervision() const override { return supervision_; }
  void recheck_readiness(bool) override { ++recheck_count; }
  std::string unmet_condition(sim::Node&) const override { return "it hangs"; }
  std::optional<sim::Time> setup_record_at() const override { return std::nullopt; }
  sim::process::Command command(sim::Node&, const Arguments& arguments) override {
    return {.arguments = arguments, .on_output = [](int, std::string_view) {}};
  }
  void override_variables(sim::NodeId node, const Variables& own) override {
    variables[node] = own;
  }
  sim::process::JobId start(sim::Node& node, sim::process::Command job) override {
    node.spawn("job", [this, &node, shared = std::make_shared<sim::process::Command>(job)] {
      shared->on_main_exit(*run(node, *shared, {}));
    });
    return 1;
  }
  void kill(sim::Node&, sim::process::JobId) override {}
  std::optional<sim::process::ExitStatus> run(sim::Node& node, sim::process::Command job,
                                              sim::Duration) override {
    commands.push_back(node.name() + ' ' + job.arguments.front());
    node.sleep(std::chrono::milliseconds(1));
    const Response response = respond(node.name(), job.arguments.front());
    job.on_output(1, response.output);
    return sim::process::ExitStatus{response.exit_code};
  }
  void announce(sim::Node& node, std::string text, ServerEvent::Kind) override {
    logs_[node.id()] += text + '\n';
  }
  void log_unfinished_lines(sim::Node&) override {}
  const std::map<sim::NodeId, std::string>& logs() const override { return logs_; }
  void fail_to_start(sim::Node&, const std::string& title, const std::vector<std::string>&,
                     std::vector<sim::NodeId>, const ExitCause&) override {
    world.kernel().fail(sim::FailureKind::program, title);
  }

  Deployment config;
  ExpectedFailures expected;
  RequiredEvidence evidence{.needs_operations = false};  ///< No workload changes the state.
  std::optional<GuardedTest> failed_guarded_test;
  ControlFacts facts;
  std::vector<std::string> hanging;  ///< The nodes that do not become ready while they are listed.
  std::function<Response(const std::string& node, const std::string& program)> respond =
      [](const auto&, const auto&) { return Response{"x=1\n"}; };

  sim::World world{sim::WorldOptions()};
  PropertyRecorder properties{world};
  PhaseSequence phases{*this};
  std::vector<std::string> commands;  ///< The node and the program of each, e.g. "db1 dump".
  std::map<sim::NodeId, Variables> variables;
  int recheck_count = 0;

 private:
  struct Program {
    Program(sim::Node& own, FakeDeployment* owner) : node(own), fake(*owner) {}
    void start() {
      SupervisedNode& state = fake.supervision_.nodes[node.id()];
      state.unready_since = fake.world.now();
      fake.phases.notify(&DeploymentPhase::before_launch, node);
      while (std::ranges::count(fake.hanging, node.name()) != 0)
        node.sleep(std::chrono::milliseconds(100));
      state.unready_since.reset();
      state.first_ready = state.last_ready = fake.world.now();
    }

    sim::Node& node;
    FakeDeployment& fake;
  };

  Supervision supervision_;
  std::map<sim::NodeId, std::string> logs_;
  std::optional<sim::FaultDriver> faults_;
};

}  // namespace ordeal::tools
