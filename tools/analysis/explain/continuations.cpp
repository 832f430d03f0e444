#include "tools/analysis/explain/continuations.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/interprocess/anonymous_shared_memory.hpp>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <memory>
#include <span>
#include <system_error>
#include <utility>

#include "sim/core/decision.hpp"
#include "sim/core/stack_pool.hpp"
#include "tools/analysis/explain/memory_snapshot.hpp"
#include "tools/core/crash/output_capture.hpp"
#include "tools/core/crash/sanitizer_hooks.hpp"
#include "tools/core/crash/symbolizer.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/support/forked_task.hpp"

namespace ordeal::tools {
namespace {

// The state of a continuation. If it is still `running` when its process exits, it counts as
// broken.
enum class ContinuationOutcome : std::uint8_t { untried, running, passed, failed };

struct Task {
  const Scenario& scenario;
  const protocols::ProtocolSpec& spec;
  const RunOptions& options;
  const FailurePattern& failure;
  const std::vector<sim::Time>& instants;
  const ContinuationOptions& continuation_options;
  std::span<ContinuationOutcome> outcomes;  // per instant and try; in shared memory
};

// Waits for `process`. Returns the signal number if it was interrupted, killed or timed out, in
// which case the search should stop. Otherwise returns 0.
int end_of(ForkedTask process) {
  const int signal = process.wait().signal;
  const std::array useless = {SIGINT, SIGTERM, SIGKILL, SIGPROF};
  return std::ranges::contains(useless, signal) ? signal : 0;
}

// Executes the run in a worker process, and performs that worker's share of the continuations from
// each instant.
class Continuer {
 public:
  Continuer(const Task& task, int part) : task_(task), part_(part) {
    // Reset the inherited handlers and discard output, so that this child cannot be mistaken for
    // its parent.
    for (const int signal : {SIGINT, SIGTERM}) ::signal(signal, SIG_DFL);
    for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT}) ::signal(signal, SIG_DFL);
    std::set_terminate([] { ::_exit(0); });
    set_sanitizer_callback([](const SanitizerError&) { ::_exit(0); });
    std::atexit([] { ::_exit(0); });
    constexpr rlimit kNone{};
    ::setrlimit(RLIMIT_CORE, &kNone);
    const int nowhere = ::open("/dev/null", O_WRONLY | O_CLOEXEC);
    for (const int output : {STDOUT_FILENO, STDERR_FILENO}) ::dup2(nowhere, output);
    if (task.scenario.traits().rewinding == Rewinding::snapshot) MemorySnapshot::prepare();
    options_.seed = task.options.seed;
    options_.overrides = task.options.overrides;
    options_.known_crashes = task.options.known_crashes;
    options_.omitted_kinds = task.options.omitted_kinds;
    stacks_ = std::make_unique<sim::StackPool>(task.scenario.stack_size);
    options_.stacks = stacks_.get();
  }

  void go() {
    if (task_.scenario.traits().rewinding == Rewinding::replay) return replay_each();
    run_ = std::make_unique<OngoingRun>(task_.scenario, task_.spec, options_);
    const auto tries = static_cast<std::size_t>(task_.continuation_options.tries);
    for (std::size_t i = 0; i < task_.instants.size(); ++i) {
      give_time();
      run_->advance_to(task_.instants[i]);
      continue_from(task_.instants[i], task_.outcomes.subspan(i * tries, tries));
    }
  }

 private:
  void give_time() const {
    itimerval limit{};
    limit.it_value.tv_sec = task_.continuation_options.seconds_max;
    ::setitimer(ITIMER_PROF, &limit, nullptr);
  }

  // Without a ProcessSnapshot, each continuation repeats the run up to its instant.
  void replay_each() {
    const auto tries = static_cast<std::size_t>(task_.continuation_options.tries);
    const auto processes = static_cast<std::size_t>(task_.continuation_options.processes);
    std::unique_ptr<ProcessSnapshot> snapshot;
    std::optional<sim::Time> tried_at;
    for (auto i = static_cast<std::size_t>(part_); i < task_.outcomes.size(); i += processes) {
      if (task_.outcomes[i] != ContinuationOutcome::untried) continue;
      const sim::Time instant = task_.instants[i / tries];
      const auto go_on = [&] {
        try_seed(continuation_seed(instant, i % tries), instant, task_.outcomes[i]);
      };
      try {
        if (std::exchange(tried_at, instant) != instant &&
            task_.scenario.server_traits().has_process_snapshots) {
          snapshot.reset();
          run_until(instant);
          snapshot = task_.scenario.backend->take_snapshot(run_->world());
        }
        if (snapshot && branch(*snapshot, go_on)) continue;
      } catch (const std::runtime_error&) {  // The rest of this instant does without.
      }
      snapshot.reset();
      run_until(instant);
      go_on();
    }
  }

  void run_until(sim::Time instant) {
    give_time();
    run_.reset();
    run_ = std::make_unique<OngoingRun>(task_.scenario, task_.spec, options_);
    run_->advance_to(instant);
  }

  // Returns true if `work` has been done in a branch.
  bool branch(ProcessSnapshot& snapshot, const std::function<void()>& work) {
    give_time();
    snapshot.restore_files();
    const ProcessEnd end = ForkedTask([&] {
                             snapshot.restore_processes();
                             work();
                             run_.reset();
                             return 0;
                           }).wait();
    return end.signal == 0 && end.exit_code == 0;
  }

  void continue_from(sim::Time instant, std::span<ContinuationOutcome> outcomes) {
    keep_stacks_ready();
    const bool seeks_crash = is_crash_code(task_.failure.code);
    const bool is_saved = !seeks_crash && memory_.save();
    const auto processes = static_cast<std::size_t>(task_.continuation_options.processes);
    for (std::size_t i = static_cast<std::size_t>(part_); i < outcomes.size(); i += processes) {
      if (outcomes[i] != ContinuationOutcome::untried) continue;
      const auto go_on = [&] {
        try_seed(continuation_seed(instant, i), instant, outcomes[i]);
        return 0;
      };
      if (seeks_crash) {
        continue_to_crash(go_on, outcomes[i]);
        continue;
      }
      if (!is_saved) {
        if (const int signal = end_of(ForkedTask(go_on)); signal != 0) ::raise(signal);
        continue;
      }
      go_on();
      if (!memory_.restore()) ::_exit(0);  // a new process takes over
    }
  }

  // Calls `go_on` in a process of its own. If that crashes, compares the crash with the failure.
  void continue_to_crash(const std::function<int()>& go_on, ContinuationOutcome& outcome) {
    static std::optional<FatalError>* error = nullptr;
    const auto memory = boost::interprocess::anonymous_shared_memory(sizeof(*error));
    error = new (memory.get_address()) std::optional<FatalError>();
    load_symbols();
    OutputCapture output;
    const int signal = end_of(ForkedTask([&] {
      Watchdog::enter_probe([](const FatalError& fatal) { *error = fatal; }, false);
      Watchdog::watch(&run_->world());
      output.start();
      return go_on();
    }));
    if (!*error && signal != 0) ::raise(signal);
    if (!*error) return;
    sim::Failure crash;
    describe(**error, output.take(), crash);
    if (task_.failure.matches(failure_key(crash))) outcome = ContinuationOutcome::failed;
  }

  // Preallocates spare fiber stacks, because memory mapped during a continuation prevents restoring
  // the snapshot.
  void keep_stacks_ready() {
    std::array<sim::Stack, 64> stacks;
    for (sim::Stack& stack : stacks) stack = stacks_->take();
    for (const sim::Stack& stack : stacks) stacks_->give_back(stack);
  }

  std::uint64_t continuation_seed(sim::Time instant, std::size_t number) const {
    const auto since = static_cast<std::uint64_t>(instant.time_since_epoch().count());
    return sim::Decisions(options_.seed).bits(sim::Name("continuations") / since / number);
  }

  void try_seed(std::uint64_t seed, sim::Time instant, ContinuationOutcome& outcome) {
    outcome = ContinuationOutcome::running;
    give_time();
    run_->change_seed(seed);
    bool fails = is_broken_on_the_way(instant);
    if (!fails) {
      RunResult result = run_->finish();
      if (result.failure && is_crash_code(task_.failure.code)) symbolize(*result.failure);
      fails = result.has(task_.failure);
    }
    outcome = fails ? ContinuationOutcome::failed : ContinuationOutcome::passed;
  }

  // Advances in short slices and returns true as soon as the property is violated; most failures
  // occur early. Scripted runs must finish instead, because a later deviation from the script
  // cancels the violation.
  bool is_broken_on_the_way(sim::Time instant) {
    const sim::Time end = sim::Time{} + task_.scenario.run_time + task_.scenario.recovery_time;
    while (task_.scenario.steps.empty() && instant < end) {
      if (run_->is_violated(task_.failure)) return true;
      run_->advance_to(instant += std::chrono::milliseconds(100));
    }
    return false;
  }

  const Task& task_;
  const int part_;
  RunOptions options_;
  MemorySnapshot memory_;
  // State that the run modifies must be on the heap, which the snapshot restores.
  std::unique_ptr<sim::StackPool> stacks_;
  std::unique_ptr<OngoingRun> run_;
};

// Starts all worker processes and waits for them. Returns false if starting more would be
// pointless, i.e. after a timeout or an interrupt.
bool work_together(const Task& task) {
  std::vector<ForkedTask> processes;
  for (int part = 0; part < task.continuation_options.processes; ++part) {
    ForkedTask process([&] {
      Continuer(task, part).go();
      return 0;
    });
    if (process.is_started()) processes.push_back(std::move(process));
  }
  if (processes.empty()) {
    throw std::system_error(errno, std::generic_category(), "a process that continues a run");
  }
  for (ForkedTask& process : processes) {
    while (!process.poll() && Watchdog::interrupted() == 0) ::usleep(2'000);
  }
  if (Watchdog::interrupted() != 0) {
    processes.clear();
    std::ranges::replace(task.outcomes, ContinuationOutcome::running, ContinuationOutcome::untried);
    return false;
  }
  bool goes_on = true;
  for (ForkedTask& process : processes) goes_on = end_of(std::move(process)) == 0 && goes_on;
  return goes_on;
}

}  // namespace

std::vector<ContinuationRate> measure_failure_rates(
    const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options,
    const FailurePattern& failure, const std::vector<sim::Time>& instants,
    const ContinuationOptions& continuation_options) {
  const auto tries = static_cast<std::size_t>(continuation_options.tries);
  const boost::interprocess::mapped_region memory =
      boost::interprocess::anonymous_shared_memory(instants.size() * tries);
  const std::span outcomes(static_cast<ContinuationOutcome*>(memory.get_address()),
                           memory.get_size());
  const Task task{scenario, spec, options, failure, instants, continuation_options, outcomes};
  // If a continuation crashes its process, new processes take over the untried ones.
  std::ptrdiff_t left = std::ranges::count(outcomes, ContinuationOutcome::untried);
  while (left > 0 && work_together(task)) {
    const std::ptrdiff_t before =
        std::exchange(left, std::ranges::count(outcomes, ContinuationOutcome::untried));
    if (left == before) break;
  }
  std::vector<ContinuationRate> shares;
  for (std::size_t i = 0; i < instants.size(); ++i) {
    const auto count = [&](ContinuationOutcome outcome) {
      return static_cast<int>(std::ranges::count(outcomes.subspan(i * tries, tries), outcome));
    };
    shares.push_back({instants[i], continuation_options.tries - count(ContinuationOutcome::untried),
                      count(ContinuationOutcome::failed), count(ContinuationOutcome::running)});
  }
  return shares;
}

}  // namespace ordeal::tools
