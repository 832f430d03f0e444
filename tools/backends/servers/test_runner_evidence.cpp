// Implements the part of TestRunner that decides whether the commands that have passed could have
// shown the effect of a fault.

#include <algorithm>

#include "tools/backends/servers/test_runner.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kProbeAdvice =
    " used the services only before its tests began; check the tests' addresses, and whether they "
    "were skipped. If an earlier step is the test, give it a command of its own";

}  // namespace

// Returns true if `node` now listens on a port of another node, and not for the servers' callbacks.
bool TestRunner::listens_like_server(sim::Node& node) const {
  if (contacts_.is_called(node.id())) return false;
  for (sim::NodeId id{0}; id.value < control_.deployment().server_count(); ++id.value) {
    const sim::process::Host* server = sim::process::Host::of(world_.node(id));
    const auto is_open = [&](std::uint16_t port) {
      return sim::process::Host::of(node)->is_listening(port);
    };
    if (id != node.id() && server != nullptr &&
        std::ranges::any_of(server->listened_ports(), is_open))
      return true;
  }
  return false;
}

// A script often waits for its services, or prepares their data, before it calls a test runner.
// That says nothing about the tests, which may be skipped or may use a mock. A script may
// also go on to test a copy of the service that it has started itself. A script that compares the
// two takes each step with both. Without faults, only a skip casts doubt on the tests.
void TestRunner::note_contact(const Execution& execution, const TestOutput& output) {
  const Test& test = *execution.test;
  if (!execution.last_network_use || test.kind == Kind::first) return;
  Contact& contact = has_faults_begun() ? contact_since_fault_ : contact_before_fault_;
  const std::optional<Probes>& probes = execution.probes;
  const auto has_results = [&](const std::string& text) {
    return !read_output(execution, text, {}).cases.empty();
  };
  const bool has_no_server = control_.deployment().server_count() == 1;  // It counts the runner.
  const bool has_tested_copy = probes && probes->copy_used_at &&
                               !std::ranges::includes(probes->remote_steps, probes->copy_steps) &&
                               !contacts_.is_active(test.node->id(), *probes->copy_used_at);
  const std::vector<RunnerEvent>& events = execution.progress.test_events();
  const bool has_only_waited =
      probes && probes->have_only_waited && !events.empty() &&
      std::ranges::find_first_of(probes->writers, probes->processes) == probes->writers.end();
  contact.has_tested |= !has_faults_begun() && !has_only_waited &&
                        !execution.skip_probes.has_dependent_skip() &&
                        !execution.skip_probes.have_only_probed();
  if (execution.skip_probes.have_only_probed() && test.node == &runner() && !has_no_server &&
      !contacts_.shares_volume(test.node->id())) {
    contact.command = test.name;
    return;
  }
  contact.has_tested |=
      !probes || execution.is_truncated || test.node != &runner() || has_no_server ||
      contacts_.shares_volume(test.node->id()) ||
      ((output.cases.empty() || !probes->has_later_step) && events.empty() && !has_tested_copy) ||
      has_results(probes->output) || has_results(execution.output.substr(0, probes->output_size));
  contact.command = test.name;
}

bool TestRunner::has_reached_fault() const {
  if (contact_since_fault_.is_only_probe()) return false;
  return std::ranges::any_of(faults_->records(), [this](const sim::FaultRecord& fault) {
    return fault.affected_any_node && std::ranges::any_of(tests_, [&](const Test& test) {
             return test.kind != Kind::first && test.has_started &&
                    contacts_.reaches(test.node->id(), fault);
           });
  });
}

// Without a final command, one that passes says nothing about another that has only failed.
bool TestRunner::has_evidence_since_fault() const {
  const auto has_only_failed = [](const Test& test) {
    return test.has_excused_failure && !test.has_passed_since_fault;
  };
  return std::ranges::any_of(tests_, [&](const Test& test) {
    return test.has_passed_since_fault &&
           (test.kind >= Kind::eventually || std::ranges::none_of(tests_, has_only_failed));
  });
}

// Makes the run inconclusive unless every final command has passed, and any command has passed
// since the set-up. The property of a command does not show that, because it covers all phases.
void TestRunner::check_final_state() {
  if (has_failed_ || has_lost_result_ || is_blocked() || !control_.has_started()) return;
  const auto miss = [this](const std::string& name) {
    properties_.declare(name, protocols::PropertyKind::always, protocols::RequiredIn::every_run);
  };
  for (const Test* test : tests_of(Kind::finally)) {
    if (!test->is_from_template && !test->has_passed) miss("finally: " + test->name);
  }
  std::ranges::for_each(unmet_, miss);
  const auto is_evidence = [](const Test& test) {
    return test.kind != Kind::first && test.has_passed;
  };
  const bool is_only_setup = tests_of(Kind::first).size() == tests_.size();
  const bool has_clients = !control_.deployment().client.command.empty();
  const auto is_under_test = [](const NodeGroup& group) {
    return !group.is_auxiliary && !group.runs_once && group.name != kTestRunner;
  };
  const bool needs_none = tests_.empty() || (is_only_setup && (has_clients || !has_faults_begun()));
  if (!needs_none && std::ranges::none_of(tests_, is_evidence)) {
    miss("a test after the set-up");
  } else if (!needs_none && !has_clients && has_faults_begun() && !has_evidence_since_fault()) {
    miss("a test during or after a fault");
  } else if (!needs_none && !has_clients && has_faults_begun() && !has_reached_fault()) {
    miss("a test that reaches a faulted service");
    caveats_.insert(
        contact_since_fault_.is_only_probe()
            ? contact_since_fault_.command + kProbeAdvice
            : "no test exchanged anything with a service after a fault had affected it, not even "
              "through another service; check the tests' addresses, and whether they were skipped");
  } else if (!has_clients && !has_faults_begun() && contact_before_fault_.is_only_probe() &&
             std::ranges::any_of(control_.deployment().groups, is_under_test)) {
    miss("a test that uses a service");
    caveats_.insert(contact_before_fault_.command + kProbeAdvice);
  }
  const auto runs_under_faults = [](const Test& test) {
    return test.kind != Kind::first && test.kind < Kind::eventually;
  };
  if (has_faults_begun() && !has_overlapped_fault_ &&
      std::ranges::any_of(tests_, runs_under_faults)) {
    caveats_.insert(
        "no test was running during any fault; lower tests.every, or start the faults "
        "earlier");
  }
}

}  // namespace ordeal::tools
