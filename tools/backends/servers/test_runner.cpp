#include "tools/backends/servers/test_runner.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/sync.hpp"
#include "tools/backends/servers/phase_list.hpp"
#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using protocols::SetupState;

// The set-up fails if no server has become ready for this long.
constexpr sim::Duration kSetupStallMax = std::chrono::minutes(2);
constexpr sim::Duration kTestPollInterval = std::chrono::milliseconds(100);
constexpr std::size_t kOutputBytesMax = 4 << 20;  // The older half is then dropped.
constexpr std::size_t kDriversMax = 4;

bool are_servers_ready(const Supervision& supervision) {
  return std::ranges::none_of(supervision.nodes, [](const auto& entry) {
    const SupervisedNode& node = entry.second;
    return !node.has_failed && (node.unready_since || node.restarts_at || node.is_shutting_down);
  });
}

// A copy of a report is a fixture, or has an original that counts.
bool copies_files(const std::string& program) {
  return contains({"cp", "git", "install", "tar", "unzip"}, program);
}

// A script that cannot be written keeps its known failure, so the control run decides nothing.
void apply_edit(const ScriptEdit& edit, sim::process::Host& host, sim::process::Command& command) {
  if (edit.path.empty()) {
    std::ranges::replace(command.arguments, edit.original, edit.edited);
  } else if (host.read_file(edit.path) == edit.original) {
    try {
      host.write_file(edit.path, edit.edited);
    } catch (const std::system_error&) {  // NOLINT(bugprone-empty-catch)
    }
  }
}

}  // namespace

std::unique_ptr<DeploymentPhase> make_test_phase(const PhaseContext& context) {
  return context.control.deployment().tests ? std::make_unique<TestRunner>(context) : nullptr;
}

TestRunner::TestRunner(const PhaseContext& context)
    : world_(context.world),
      control_(context.control),
      plan_(*control_.deployment().tests),
      properties_(context.properties),
      phases_(context.phases),
      contacts_(world_, control_.deployment()),
      outages_(world_, control_, contacts_) {
  add(listed_commands(plan_, world_.find(kTestRunner)));
  world_.watch_lifecycle([this](sim::NodeId node) { on_lifecycle(node); });
}

// A command that is listed for several phases is one property.
void TestRunner::add(std::vector<TestCommand> commands) {
  for (TestCommand& command : commands) {
    const auto same = std::ranges::find(tests_, command.name, &Test::name);
    const std::size_t property =
        same != tests_.end() ? same->property
                             : properties_.declare(command.name, protocols::PropertyKind::always,
                                                   protocols::RequiredIn::some_run);
    tests_.push_back({std::move(command), property, tests_.size()});
  }
}

std::vector<TestRunner::Test*> TestRunner::tests_of(Kind kind) {
  std::vector<Test*> found;
  for (Test& test : tests_) {
    if (test.kind == kind) found.push_back(&test);
  }
  return found;
}

bool TestRunner::is_running(const std::function<bool(const Test&)>& selects) const {
  return std::ranges::any_of(running_, [&](const auto& each) { return selects(*each->test); });
}

// Returns true if the set-up has failed, or a server that the tests use has failed and is still
// down.
bool TestRunner::is_blocked() const {
  if (stage_ <= Stage::first) return has_failed_ || control_.supervision().has_any_failed();
  return std::ranges::any_of(control_.supervision().nodes, [this](const auto& entry) {
    return entry.second.has_failed && std::ranges::any_of(tests_, [&](const Test& test) {
             return contacts_.depends_on(test.node->id(), entry.first, began_at_);
           });
  });
}

bool TestRunner::has_faults_begun() const {
  return faults_ != nullptr &&
         std::ranges::any_of(faults_->records(), &sim::FaultRecord::affected_any_node);
}

// Stages

SetupState TestRunner::advance_setup() {
  if (is_blocked()) return SetupState::failed;
  if (stage_ == Stage::starting) {
    if (control_.has_started() && phases_.any(&DeploymentPhase::holds_clients))
      return SetupState::running;
    sim::Time progress{};
    for (const auto& [id, node] : control_.supervision().nodes)
      progress = std::max(progress, node.first_ready.value_or(sim::Time{}));
    const bool is_stalled = world_.now() - progress >= kSetupStallMax;
    if (control_.has_started() && (control_.setup_record_at() || !plan_.waits_for_setup)) {
      begin_first_commands();
    } else if (is_stalled && control_.has_started()) {
      world_.kernel().fail(
          sim::FailureKind::program,
          node_error_text(NodeError::cannot_start, "no program has sent the set-up record",
                          {"Call the SDK's setup_complete, or set tests.wait_for_setup to false."},
                          {}));
    }
    if (stage_ == Stage::starting) return is_stalled ? SetupState::failed : SetupState::running;
  }
  if (world_.failure()) return SetupState::failed;
  return queue_.empty() && running_.empty() ? SetupState::complete : SetupState::running;
}

void TestRunner::begin_first_commands() {
  if (!plan_.template_folder.empty()) add(draw_template(plan_, runner()));
  stage_ = Stage::first;
  std::ranges::copy(tests_of(Kind::first), std::back_inserter(queue_));
  step_at(world_.now());
}

void TestRunner::before_faults(const sim::FaultDriver& faults) {
  faults_ = &faults;
  stage_ = Stage::faults;
  began_at_ = world_.now();
  // The delay keeps a repetition from starting at the very end of `time.run`.
  step_at(world_.now() + std::chrono::microseconds(1));
}

// A template ends either with its `eventually_` command or with its `finally_` command.
void TestRunner::before_healing() {
  stage_ = Stage::healed;
  step_at(world_.now());
  for (const std::shared_ptr<Execution>& execution : running_) {
    if (!has_faults_begun() || execution->began - began_at_ > kTestPollInterval) continue;
    caveats_.insert(execution->test->name +
                    " outlasted the faults; increase time.run to test all of it");
  }
  if (tests_of(Kind::eventually).empty()) return;
  if (std::ranges::any_of(tests_of(Kind::finally), &Test::is_from_template) &&
      runner().draw_below("test_ending", 2) == 0)
    return;
  has_killed_command_ = true;
  for (const std::shared_ptr<Execution>& execution : std::vector(running_)) {
    if (!execution->test->is_from_template) continue;
    control_.kill(*execution->test->node, execution->job);
    end(*execution);
  }
}

PhaseStep TestRunner::advance() {
  if (is_blocked()) return PhaseStep::finished();
  if (!running_.empty() || !queue_.empty()) return PhaseStep::wait(kTestPollInterval);
  if (stage_ == Stage::last) return repeat_unrecovered_tests();
  if (!idle_since_) idle_since_ = world_.now();
  control_.recheck_readiness(true);
  if (are_servers_ready(control_.supervision())) {
    begin_last_commands();
  } else if (world_.now() - *idle_since_ > SupervisionCheck::kReadyTimeout) {
    stage_ = Stage::last;  // `servers-ready` reports the cause.
  }
  return PhaseStep::wait(kTestPollInterval);
}

// Without clients and final commands, only the commands that `may_fail` has excused can show that
// the service has returned.
std::vector<TestRunner::Test*> TestRunner::unrecovered_tests() {
  const auto is_final = [](const Test& test) { return test.kind >= Kind::eventually; };
  if (!control_.deployment().client.command.empty() || std::ranges::any_of(tests_, is_final))
    return {};
  std::vector<Test*> tests = tests_of(Kind::repeated);
  std::erase_if(tests, [this](const Test* test) {
    return !test->is_failing || !world_.is_up(test->node->id());
  });
  return tests;
}

// The pauses double, and the last repetition begins after kProgressTimeout.
PhaseStep TestRunner::repeat_unrecovered_tests() {
  const std::vector<Test*> tests = unrecovered_tests();
  if (tests.empty() || !repetition_at_) return PhaseStep::finished();
  const sim::Duration waited = *repetition_at_ - last_stage_at_;
  if (waited >= kProgressTimeout) {
    for (const Test* test : tests)
      suspicions_.emplace(
          test->name + " still fails " + sim::seconds_text(waited) +
              " after the recovery; if it cannot be repeated after a failure, add tests.finally",
          kNoRecoveryCode);
    return PhaseStep::finished();
  }
  if (world_.now() >= last_stage_at_ + std::min(2 * waited, kProgressTimeout)) {
    repetition_at_ = world_.now();
    queue_.assign(tests.begin(), tests.end());
    step_at(world_.now());
  }
  return PhaseStep::wait(std::chrono::seconds(1));
}

void TestRunner::begin_last_commands() {
  stage_ = Stage::last;
  repetition_at_ = last_stage_at_ = world_.now();
  if (has_killed_command_)
    std::ranges::copy(tests_of(Kind::eventually), std::back_inserter(queue_));
  for (Test* test : tests_of(Kind::finally)) {
    if (!test->is_from_template || !has_killed_command_) queue_.push_back(test);
  }
  step_at(world_.now());
}

// Scheduling

void TestRunner::step_at(sim::Time time) {
  world_.kernel().at(time, [this] { step(); });
}

// Starts the commands that are due. A `once` command whose node was down starts after the healing.
void TestRunner::step() {
  if (is_blocked()) return;
  if (!queue_.empty() && running_.empty() && world_.is_up(queue_.front()->node->id())) {
    launch(*queue_.front());
    queue_.pop_front();
  }
  if (stage_ != Stage::faults && stage_ != Stage::healed) return;
  for (Test& test : tests_) {
    const bool repeats = test.kind == Kind::repeated && stage_ == Stage::faults &&
                         test.next_start <= world_.now() &&
                         !is_running([&](const Test& other) { return &other == &test; });
    const bool is_due = repeats || (test.kind == Kind::once && !test.has_started);
    if (!is_due || !world_.is_up(test.node->id())) continue;
    launch(test);
    if (repeats) step_at(test.next_start = world_.now() + plan_.every);
  }
  if (stage_ == Stage::faults && next_driver_at_ <= world_.now()) start_driver();
}

void TestRunner::start_driver() {
  std::vector<Test*> drivers = tests_of(Kind::parallel_driver);
  std::ranges::copy(tests_of(Kind::serial_driver), std::back_inserter(drivers));
  std::erase_if(drivers, [this](const Test* each) { return !world_.is_up(each->node->id()); });
  if (drivers.empty()) return;
  if (!std::ranges::contains(drivers, next_driver_))
    next_driver_ = drivers[runner().draw_below("test_driver", drivers.size())];
  const auto count = [this](Kind kind) {
    const auto is_of_kind = [kind](const auto& each) { return each->test->kind == kind; };
    return static_cast<std::size_t>(std::ranges::count_if(running_, is_of_kind));
  };
  const std::size_t limit = next_driver_->kind == Kind::serial_driver ? 1 : kDriversMax;
  if (count(Kind::serial_driver) > 0 || count(Kind::parallel_driver) >= limit) return;
  launch(*std::exchange(next_driver_, nullptr));
  // Half of the drivers start together with the previous one, so that even short ones overlap.
  const bool waits = runner().draw_below("test_overlap", 2) == 0;
  const auto pause = sim::Distribution::uniform({}, waits ? 2 * plan_.every : sim::Duration(1000));
  step_at(next_driver_at_ = world_.now() + runner().draw("test_pause", pause));
}

void TestRunner::launch(Test& test) {
  test.has_started = true;
  const std::shared_ptr<Execution> execution(new Execution{&test, world_.now()});
  running_.push_back(execution);
  test.node->spawn("test", [this, execution] { execute(*execution); });
}

// Returns null unless this is a control run for `test`.
const ForcedChecks* TestRunner::forced_checks(const Test& test) const {
  const auto& all = control_.deployment().control.forced_checks;
  return all.contains(test.name) ? &all.at(test.name) : nullptr;
}

// Runs on a fiber of the test's node. As with a server, the command ends with its main process.
void TestRunner::execute(Execution& execution) {
  if (execution.is_over) return;
  sim::Node& node = *execution.test->node;
  sim::process::Command command = control_.command(node, execution.test->arguments);
  sim::process::Host* host = sim::process::Host::of(node);  // Null in tests of the phases.
  if (const ForcedChecks* forced = forced_checks(*execution.test)) {
    for (const ScriptEdit& edit : forced->edits) apply_edit(edit, *host, command);
  }
  command.on_output = [this, &execution, host, log = command.on_output](int stream,
                                                                        std::string_view bytes) {
    if (!execution.output_before_outage && follows_server_failure(execution))
      execution.output_before_outage = execution.output;
    if (execution.output.size() > kOutputBytesMax) {
      execution.output.erase(0, kOutputBytesMax / 2);
      execution.is_truncated = true;
    }
    execution.output += bytes;
    if (host != nullptr) execution.make_folders.add(bytes, *host, host->last_writer());
    execution.error_output_until.reset();
    if (stream == 2) execution.error_output_until = world_.now() + std::chrono::milliseconds(100);
    log(stream, bytes);
  };
  command.on_redirected_output = [&execution, host](std::string_view bytes, int process) {
    execution.make_folders.add(bytes, *host, process);
  };
  command.on_file_created = [&execution](const std::string& path, int process) {
    const CommandPrograms::Process* creator = execution.programs.find(process);
    if (is_report_name(path) && (creator == nullptr || !copies_files(creator->program.name)))
      execution.reports.insert(path);
  };
  command.on_program_start = [host, &execution](const auto& program, int process, int) {
    const auto cat = program.name == "cat" ? host->find_process(process) : std::nullopt;
    for (const std::string& argument : program.arguments) {
      if (cat && is_report_name(argument))
        execution.copied_reports.insert(std::filesystem::path(cat->folder) / argument);
    }
  };
  command.on_child_exit = std::bind_front(&TestRunner::on_child_exit, this, std::ref(execution));
  follow_steps(execution, command);
  follow_progress(execution, command);
  follow_network(execution, command);
  follow_sources(execution, command);
  follow_scripts(execution, command);
  request_test_report(command, execution.test->number, file_reader(*execution.test));
  sim::Future<sim::process::ExitStatus> ended(node);
  command.on_main_exit = [&](sim::process::ExitStatus status) {
    execution.progress.on_main_exit(status);
    ended.set(status);
  };
  if (execution.steps) mask_compiled_runners(execution, command);
  command.is_pausable = true;
  command.is_starting = stage_ == Stage::first;
  control_.announce(node, "starting the test " + execution.test->name);
  execution.job = control_.start(node, std::move(command));
  const sim::process::ExitStatus* status = ended.get(plan_.timeout);
  if (execution.is_over) return;
  control_.log_unfinished_lines(node);
  if (status == nullptr) execution.diagnosis = control_.explain_start({node.id()}, world_);
  if (execution.steps)
    note_unaffected_step(execution, execution.steps->last_writer(), execution.last_exec);
  if (execution.steps && status != nullptr)
    execution.steps->on_main_exit(*status, execution.progress.failed_command());
  if (execution.steps && status == nullptr) execution.steps->on_timeout();
  control_.kill(node, execution.job);
  evaluate(execution, status != nullptr ? std::optional(*status) : std::nullopt);
  end(execution);
}

void TestRunner::end(Execution& execution) {
  execution.is_over = true;
  const auto overlaps = [&](const sim::FaultRecord& fault) {
    return fault.affected_any_node && fault.ended.value_or(sim::kEndOfTime) > execution.began;
  };
  has_overlapped_fault_ |= faults_ != nullptr && std::ranges::any_of(faults_->records(), overlaps);
  std::erase_if(running_, [&](const auto& each) { return each.get() == &execution; });
  step_at(world_.now());
}

void TestRunner::on_lifecycle(sim::NodeId node) {
  if (world_.is_up(node)) return step_at(world_.now());
  for (const std::shared_ptr<Execution>& execution : std::vector(running_)) {
    if (execution->test->node->id() != node) continue;
    has_killed_command_ = true;
    end(*execution);
  }
}

void TestRunner::add_warnings(std::vector<protocols::Warning>& warnings) const {
  for (const std::string& caveat : caveats_) warnings.push_back({kTestCaveatCode, caveat});
  for (const auto& [text, code] : suspicions_) warnings.push_back({code, text});
  if (has_failed_ || std::ranges::none_of(tests_, std::bind_front(&TestRunner::is_guarded, this)))
    return;
  if (guard_doubt_) warnings.push_back({kUnrunTestCode, *guard_doubt_});
}

}  // namespace ordeal::tools
