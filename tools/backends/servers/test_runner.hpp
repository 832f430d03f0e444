#pragma once
// Runs an application's tests in four stages. Each command is an `always` property, which a
// failure of the command violates.
//
// 1. Set-up: once all servers are ready, the `first` commands run one after the other.
// 2. Faults: the other commands start, until `time.run` has passed.
// 3. The faults are healed, and the commands that are still running get the time that they need.
// 4. Once all servers are ready again, the final commands run one after the other.
//
// Only a failure in the set-up ends the tests, so that one bug does not hide another.

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/faults/plan.hpp"
#include "tools/backends/servers/contact_graph.hpp"
#include "tools/backends/servers/lost_checks.hpp"
#include "tools/backends/servers/passed_runners.hpp"
#include "tools/backends/servers/phase.hpp"
#include "tools/backends/servers/retried_steps.hpp"
#include "tools/backends/servers/runner_progress.hpp"
#include "tools/backends/servers/script_checks.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/server_outages.hpp"
#include "tools/backends/servers/skip_probes.hpp"
#include "tools/backends/servers/step_failures.hpp"
#include "tools/backends/servers/test_commands.hpp"
#include "tools/backends/servers/test_output.hpp"
#include "tools/backends/servers/test_sources.hpp"
#include "tools/backends/servers/test_steps.hpp"

namespace ordeal::tools {

class TestRunner final : public DeploymentPhase {
 public:
  /// REQUIRES: the deployment has tests.
  explicit TestRunner(const PhaseContext& context);

  protocols::SetupState advance_setup() override;
  void before_faults(const sim::FaultDriver& faults) override;
  void before_healing() override;
  PhaseStep advance() override;
  /// advance() does so itself, once no test is running.
  bool rechecks_readiness() const override { return false; }
  void check_final_state() override;
  void add_warnings(std::vector<protocols::Warning>& warnings) const override;

 private:
  using Kind = TestCommand::Kind;
  enum class Stage : std::uint8_t { starting, first, faults, healed, last };

  struct Test : TestCommand {
    std::size_t property = 0;
    std::size_t number = 0;
    sim::Time next_start = {};
    bool has_started = false;
    bool has_passed = false;
    bool has_passed_since_fault = false;
    bool has_excused_failure = false;  // See TestPlan::may_fail.
    bool is_failing = false;           // The latest execution was such a failure.
  };
  // The steps that have used the network, if none of them is known to be a test.
  struct Probes {
    std::set<int> processes;       // Including their ancestors.
    std::string output;            // Written by `processes`.
    std::size_t output_size;       // The size of the command's output at the last network use.
    bool have_only_waited = true;  // Their scripts repeat each of them until it succeeds.
    std::set<int> writers = {};  // Any processes that have created a file, which tests may examine.
    bool has_later_step = false;  // A program other than a utility has begun since.
    // The first connection to a copy of a server on the tests' own node.
    std::optional<sim::Time> copy_used_at = {};
    // The request_name() of the steps that have used that copy, and of those that have used another
    // node while it was running.
    std::set<std::string> copy_steps = {}, remote_steps = {};
  };
  // The use of the services by the commands; see note_contact().
  struct Contact {
    bool is_only_probe() const { return !has_tested && !command.empty(); }

    std::string command;  // The last one that has used the network.
    bool has_tested = false;
  };
  // Its members refer to each other, so it must not be moved.
  struct Execution {
    Test* test;
    sim::Time began;
    sim::process::JobId job = 0;
    std::optional<sim::Time> dry_run_ended = {};  // The exit of the last such step.
    std::optional<sim::Time> last_network_use = {};
    ControlFacts::Actions actions = {};
    std::optional<Probes> probes = Probes{};
    SkipProbes skip_probes = {};
    std::string output = {};
    // Until this time, the last output counts as the reason for an exit. It was on standard error.
    std::optional<sim::Time> error_output_until = {};
    bool is_over = false;
    bool has_run_only_make = true;
    bool tests_exit_of_process = false;  // See tests_exit_code().
    bool has_lost_assertion = false;     // See RunnerEvent.
    bool is_truncated = false;           // The beginning of `output` has been dropped.
    std::set<std::string> reports = {};
    std::set<std::string> copied_reports = {};  // The operands of `cat`.
    MakeFolders make_folders = {};
    std::optional<std::string> output_before_outage = {};  // Set at the first output after one.
    RunnerProgress progress = {};
    PassedRunners passed_runners = {};
    RetriedSteps retried_steps{file_reader(*test)};
    CommandPrograms programs{process_finder(*test), file_reader(*test)};
    StepFailures failed_steps{programs};
    LostChecks lost_checks{programs};
    std::set<std::string> sources = {};  // See TestSources.
    // Set at the first output after an outage, including redirected output.
    std::optional<UnsummarizedFailures> progress_before_outage = {};
    sim::Time last_exec = began;  // When the first process began its current program.
    std::vector<ReportedTest> failed_before_exec = {};
    std::vector<ReportedTest> unaffected = {};          // See note_unaffected_step().
    std::vector<protocols::Diagnostic> diagnosis = {};  // Set if the test timed out.
    std::optional<TestSteps> steps = {};                // See follow_steps().
    std::optional<ScriptChecks> checks = {};  // Set if a failure without a test is guarded.
  };

  sim::Node& runner() const { return *world_.find(kTestRunner); }
  std::vector<Test*> tests_of(Kind kind);
  bool is_running(const std::function<bool(const Test&)>& selects) const;
  bool is_blocked() const;
  bool follows_server_failure(const Execution& execution,
                              const protocols::ViolationKey& key = {}) const;
  bool has_reached_fault() const;
  bool listens_like_server(sim::Node& node) const;
  void note_contact(const Execution& execution, const TestOutput& output);
  bool has_faults_begun() const;
  bool has_evidence_since_fault() const;
  bool is_guarded(const Test& test) const;
  protocols::ViolationKey guarded_key() const;
  void check_guarded_test(const Execution& execution, TestOutput output, bool has_passed);
  void check_guarded_script(const Execution& execution, const TestOutput& output);
  std::optional<std::vector<std::string>> guarded_steps(const Execution& execution,
                                                        const TestOutput& output) const;
  void check_guarded_steps(const std::function<bool(const std::string&)>& has_run);
  void note_ambiguous_exit(const Execution& execution, sim::process::ExitStatus status);
  void note_exit(const Execution& execution, const ExitCause& exit,
                 sim::process::ExitStatus status);
  void note_ignored_step(const Execution& execution, const TestOutput& output);
  void note_ignored_guarded_step(const Execution& execution, bool has_runner);
  bool is_known(const Execution& execution, protocols::ViolationKey key) const;
  bool is_known_by_site(const Execution& execution, const ExitCause& exit) const;
  void locate_checks(const Execution& execution, std::vector<ExitCause>& causes) const;
  bool locate_exit(const Execution& execution, sim::process::ExitStatus status,
                   const ExitSites& sites, FailedSteps& steps,
                   std::vector<ExitCause>& causes) const;
  void add_marked_checks(const Execution& execution, sim::process::ExitStatus status,
                         const std::vector<CheckMark>& marks, bool is_located,
                         std::vector<ExitCause>& causes) const;
  void add_failed_steps(const Execution& execution, sim::process::ExitStatus status,
                        TestOutput& output) const;
  void add_script_causes(const Execution& execution, std::optional<sim::process::ExitStatus> status,
                         TestOutput& output) const;
  void note_known_checks(const Execution& execution, const TestOutput& output,
                         std::optional<sim::process::ExitStatus> status);
  const ForcedChecks* forced_checks(const Test& test) const;
  void note_hidden_steps(const Execution& execution, const TestOutput& output, bool is_undecided,
                         bool has_failed_step);
  void add(std::vector<TestCommand> commands);
  void begin_first_commands();
  void begin_last_commands();
  std::vector<Test*> unrecovered_tests();
  PhaseStep repeat_unrecovered_tests();
  void step_at(sim::Time time);
  void step();
  void start_driver();
  void launch(Test& test);
  void execute(Execution& execution);
  void end(Execution& execution);
  void follow_progress(Execution& execution, sim::process::Command& command);
  void follow_network(Execution& execution, sim::process::Command& command);
  void follow_scripts(Execution& execution, sim::process::Command& command);
  void follow_sources(Execution& execution, sim::process::Command& command);
  void follow_steps(Execution& execution, sim::process::Command& command);
  void mask_compiled_runners(Execution& execution, sim::process::Command& command);
  bool is_listed(const Test& test, const ReportedTest& failed) const;
  bool accepts(const Execution& execution, const RunnerEvent& event, int process) const;
  void note_missing_events(const Execution& execution);
  void note_unaffected_step(Execution& execution, int process, sim::Time began);
  void on_child_exit(Execution& execution, sim::process::ChildExit child);
  static FileReader file_reader(const Test& test);
  static std::function<sim::process::RunningProcess(int)> process_finder(const Test& test);
  TestOutput read_output(const Execution& execution, std::string_view text,
                         const std::set<std::string>& reports) const;
  std::set<std::string> without_fixtures(const Execution& execution,
                                         std::set<std::string> reports) const;
  TestOutput read_own_results(const Execution& execution, bool has_succeeded);
  void drop_quoted_failures(const Execution& execution, TestOutput& output) const;
  void drop_retried_failures(const Execution& execution, TestOutput& output);
  void drop_quoted_progress(const Execution& execution, TestOutput& output) const;
  void evaluate(const Execution& execution, std::optional<sim::process::ExitStatus> status);
  TestOutput read_output_before_outage(const Execution& execution) const;
  std::vector<ReportedTest> unexplained_failures(const Execution& execution,
                                                 const TestOutput& output) const;
  void note_unnamed_failure(const Execution& execution, const TestOutput& output);
  void excuse_by_outage(const Execution& execution, TestOutput output,
                        std::optional<sim::process::ExitStatus> status);
  bool are_known(const Test& test, const std::vector<ReportedTest>& failed) const;
  void add_runner_events(const Execution& execution, TestOutput& output) const;
  void note_ignored_failure(const Execution& execution, TestOutput output, bool is_excused);
  bool report_failures(const Execution& execution, const TestOutput& output,
                       std::optional<sim::process::ExitStatus> status,
                       const std::vector<ExitCause>& other_failures);
  std::string failure_text(const ReportedTest* test,
                           std::optional<sim::process::ExitStatus> status) const;
  void on_lifecycle(sim::NodeId node);

  sim::World& world_;
  DeploymentControl& control_;
  const TestPlan& plan_;
  PropertyRecorder& properties_;
  const PhaseSequence& phases_;
  ContactGraph contacts_;
  ServerOutages outages_;
  const sim::FaultDriver* faults_ = nullptr;
  Stage stage_ = Stage::starting;
  sim::Time began_at_{};  // The end of the set-up.
  std::deque<Test> tests_;
  std::deque<Test*> queue_;  // The commands that run alone, in order.
  std::vector<std::shared_ptr<Execution>> running_;
  Test* next_driver_ = nullptr;
  sim::Time next_driver_at_{};
  std::optional<sim::Time> idle_since_;  // When the last command under faults had ended.
  bool has_killed_command_ = false;
  bool has_overlapped_fault_ = false;
  // Why the latest execution of its command does not show that the guarded test has passed.
  std::optional<std::string> guard_doubt_ = "the guarded command has not ended";
  Contact contact_before_fault_, contact_since_fault_;
  std::set<std::string> unmet_;   // Names the evidence that single executions have failed to give.
  bool has_failed_ = false;       // A test has failed, and that is not a known failure.
  bool has_lost_result_ = false;  // See follows_server_failure().
  std::set<std::string> caveats_;
  std::map<std::string, const char*> suspicions_;  // The codes of warnings, by their text.
  sim::Time last_stage_at_{};
  std::optional<sim::Time> repetition_at_;  // See repeat_unrecovered_tests().
};

}  // namespace ordeal::tools
