#include "tools/core/crash/guarded_run.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <functional>
#include <map>
#include <new>
#include <span>
#include <sstream>
#include <system_error>

#include "checkers/core/stop.hpp"
#include "tools/core/crash/fatal_error.hpp"
#include "tools/core/crash/output_capture.hpp"
#include "tools/core/crash/symbolizer.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/support/forked_task.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

bool uses_probes = true;

// A forked process that performs a run ahead of its parent.
class Probe {
 public:
  Probe(const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options,
        bool wants_sanitizer_report) {
    void* const memory =
        ::mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) throw std::bad_alloc();
    shared_ = new (memory) Shared;
    process_ = ForkedTask([&]() -> int {
      self_ = this;
      Watchdog::enter_probe([](const FatalError& error) { self_->publish(error); },
                            wants_sanitizer_report);
      run(scenario, spec, options);
    });
    if (!process_.is_started())
      throw std::system_error(errno, std::generic_category(), "a probe process");
  }
  Probe(const Probe&) = delete;
  Probe& operator=(const Probe&) = delete;
  ~Probe() { ::munmap(shared_, sizeof(Shared)); }

  // Blocks until the probe has completed `slice`, and returns true. Returns false if the probe died
  // in it, or if the user interrupted.
  bool survives(std::uint64_t slice) { return slice < begun_ || await(slice); }

  // Completes `failure`, which gives the position in the run, with the cause of the probe's death.
  // REQUIRES: survives() returned false, and the user did not interrupt.
  void describe_death(const sim::Kernel& kernel, sim::Failure& failure) {
    if (const std::optional<FatalError>& error = shared_->error) {
      describe(*error, output_.take(), failure);
      if (error->node != sim::kNoNode) failure.node = kernel.name_of(error->node);
      if (error->is_after_last_event) failure.fiber = "-";
      return;
    }
    failure.kind = process_.end()->signal != 0 ? sim::FailureKind::signal : sim::FailureKind::exit;
    failure.message = "the process " + process_end_text(*process_.end());
    failure.output = output_.take();
  }

  // Returns the decisions of the slice that crashed, if the run lists its decisions.
  std::vector<sim::DecisionRecord> last_decisions() const {
    std::vector<sim::DecisionRecord> decisions;
    std::istringstream lines(shared_->last_decisions.data());
    for (std::string name, value; std::getline(lines, name) && std::getline(lines, value);) {
      decisions.push_back({name, value, false});
    }
    return decisions;
  }

 private:
  struct Shared {
    std::atomic<std::uint64_t> slices_begun = 0;
    std::atomic<bool> has_finished = false;
    std::optional<FatalError> error;
    std::array<char, 60'000>
        last_decisions{};  // One line with the name and one with the value each.
  };

  // Passes a fatal error to the parent, without allocating.
  void publish(const FatalError& error) {
    shared_->error = error;
    std::span<char> rest(shared_->last_decisions);
    for (std::size_t i = decisions_before_slice_; decisions_ && i < decisions_->size(); ++i) {
      const sim::DecisionRecord& decision = (*decisions_)[i];
      if (decision.name.size() + decision.value.size() + 2 >= rest.size()) break;
      for (const std::string* text : {&decision.name, &decision.value}) {
        rest[text->copy(rest.data(), text->size())] = '\n';
        rest = rest.subspan(text->size() + 1);
      }
    }
  }

  [[noreturn]] void run(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        RunOptions options) noexcept {
    output_.start();
    std::uint64_t slices = 0;
    options.part = RunPart::trace;
    options.keep_events = false;
    options.on_event = nullptr;
    options.on_world = [&](sim::World* world) {
      Watchdog::watch(world, scenario.server_traits().stall_seconds_min);
      decisions_ = world != nullptr ? &world->decisions().records() : nullptr;
      if (world == nullptr) return;
      world->kernel().observe_slices([&](const sim::Fiber*) {
        decisions_before_slice_ = decisions_->size();
        if (output_.has_output()) output_.take();
        shared_->slices_begun.store(++slices, std::memory_order_relaxed);
        return true;
      });
    };
    try {
      run_scenario(scenario, spec, options);
    } catch (...) {  // The parent gets the same exception, which does not harm it.
    }
    shared_->has_finished = true;
    ::_exit(0);
  }

  bool await(std::uint64_t slice) {
    constexpr useconds_t kPauseMax = 2'000;
    for (useconds_t pause = 50; Watchdog::interrupted() == 0;
         pause = std::min(2 * pause, kPauseMax)) {
      // Sleep even if the probe is slightly ahead, because each read of its counter slows it down.
      if (!process_.end()) ::usleep(pause);
      Watchdog::keep_alive();
      const bool has_ended = process_.poll().has_value();
      begun_ = shared_->has_finished ? UINT64_MAX : shared_->slices_begun.load();
      if (slice < begun_) return true;
      if (has_ended) return false;
    }
    return false;
  }

  static inline Probe* self_ = nullptr;  // This and the next two are used in the probe only.
  const std::vector<sim::DecisionRecord>* decisions_ = nullptr;
  std::size_t decisions_before_slice_ = 0;
  OutputCapture output_;
  Shared* shared_ = nullptr;
  ForkedTask process_;
  std::uint64_t begun_ = 0;  // The last value read from Shared::slices_begun.
};

// Collects the output of each node, with the simulated time at the start of each line.
class NodeLogs {
 public:
  // Attributes the output since the last call to the slice that ran, and prepares for the next one.
  void begin_slice(const sim::Kernel& kernel, const sim::Fiber* fiber) {
    output_.start();
    if (output_.has_output()) add(output_.take());
    node_ = fiber != nullptr ? sim::NodeId{fiber->node} : sim::kNoNode;
    time_ = kernel.now();
  }
  // Gives the descriptors back to sim itself until the next slice.
  void suspend() { output_.stop(); }
  void resume() { output_.start(); }

  // Adds `text` to the log of the current slice's node.
  void add(std::string_view text) {
    constexpr std::size_t kBytesMax = 4 << 20;
    if (text.empty()) return;
    std::string& log = logs_[node_];
    for (const char c : text) {
      if (log.empty() || log.back() == '\n') log += instant_text(time_) + "  ";
      log += c;
    }
    if (log.size() < 2 * kBytesMax) return;
    log.replace(0, log.size() - kBytesMax, "(earlier output was dropped)\n");
  }

  void move_to(RunResult& result) {
    node_ = sim::kNoNode;
    add(output_.take());
    for (auto& [node, text] : logs_) {
      const std::string name = node == sim::kNoNode ? "world" : result.node_names[node.value];
      result.protocol.logs.push_back({name, std::move(text)});
    }
  }
  void end_slices() { add(output_.take()); }

 private:
  OutputCapture output_;
  sim::NodeId node_ = sim::kNoNode;
  sim::Time time_{};
  std::map<sim::NodeId, std::string> logs_;
};

// Returns the crash that awaits the run in a slice, if any. The slice has not begun yet.
using FindCrash = std::function<std::optional<sim::Failure>(const sim::Kernel&, const sim::Fiber*,
                                                            std::uint64_t slice)>;

RunResult run_until_crash(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                          RunOptions options, const auto& is_safe, const FindCrash& find_crash) {
  NodeLogs logs;
  std::uint64_t slices = 0;
  const auto begin_slice = [&](sim::Kernel& kernel, const sim::Fiber* fiber) {
    logs.begin_slice(kernel, fiber);
    if (options.on_slice) options.on_slice(kernel);
    if (is_safe(++slices)) return true;
    if (std::optional<sim::Failure> crash = find_crash(kernel, fiber, slices)) {
      logs.add(crash->output);
      kernel.abort(*std::move(crash));
    }
    return false;
  };
  options.on_world = [&, others = options.on_world](sim::World* world) {
    if (others) others(world);
    Watchdog::watch(world, scenario.server_traits().stall_seconds_min);
    if (world == nullptr) return logs.end_slices();
    world->kernel().observe_slices(
        [&, world](const sim::Fiber* fiber) { return begin_slice(world->kernel(), fiber); });
  };
  if (options.on_event) {
    options.on_event = [&, inner = options.on_event](auto index, const auto& event, auto names) {
      logs.suspend();
      inner(index, event, names);
    };
  }
  logs.resume();
  RunResult result = [&] {
    OngoingRun run(scenario, spec, options);
    RunResult finished = run.finish();
    logs.resume();  // for the destructors of the nodes
    return finished;
  }();
  logs.move_to(result);
  return result;
}

RunResult run_unprobed(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       RunOptions options) {
  options.on_world = [&, others = options.on_world](sim::World* world) {
    if (others) others(world);
    Watchdog::watch(world, scenario.server_traits().stall_seconds_min);
    if (world == nullptr || !options.on_slice) return;
    world->kernel().observe_slices([&, world](const sim::Fiber*) {
      options.on_slice(world->kernel());
      return true;
    });
  };
  std::optional<OutputCapture> discarded;
  if (!scenario.traits().runs_processes) discarded.emplace(OutputCapture::Discard{}).start();
  return run_scenario(scenario, spec, options);
}

bool is_probed(const Scenario& scenario) {
  return uses_probes && !scenario.traits().runs_processes;
}

// Accounts for the decisions of the slice that crashed, which only `probe` has executed. Listing
// decisions is slow, so a second probe does that if an override may be among them.
void add_last_decisions(const Probe& probe, const Scenario& scenario,
                        const protocols::ProtocolSpec& spec, RunOptions options,
                        RunResult& result) {
  ChoiceResult& choices = result.choices;
  std::vector<sim::DecisionRecord> last = probe.last_decisions();
  choices.decisions.insert(choices.decisions.end(), last.begin(), last.end());
  if (!options.list_decisions && !choices.unused_overrides.empty()) {
    options.list_decisions = true;
    Probe listing(scenario, spec, options, false);
    if (!listing.survives(result.failure->crash_slice)) last = listing.last_decisions();
  }
  for (const sim::DecisionRecord& decision : last)
    std::erase(choices.unused_overrides, decision.name);
}

// The stack completes the key of an exception, which patterns may depend on.
RunResult with_stack(const Scenario& scenario, RunResult result) {
  if (!result.failure || !result.failure->stack.empty()) return result;
  symbolize(*result.failure);
  mark_known_failures(scenario, result);
  settle_verdict(scenario, result);
  return result;
}

RunResult run_once(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                   const RunOptions& options, bool wants_sanitizer_report) {
  const checkers::StopWhen stop(&Watchdog::interrupted);
  if (!is_probed(scenario)) return with_stack(scenario, run_unprobed(scenario, spec, options));
  Probe probe(scenario, spec, options, wants_sanitizer_report);
  const auto is_safe = [&](std::uint64_t slice) { return probe.survives(slice); };
  const auto find_crash = [&](const sim::Kernel& kernel, const sim::Fiber* fiber,
                              std::uint64_t slice) -> std::optional<sim::Failure> {
    if (Watchdog::interrupted() != 0) return std::nullopt;
    Watchdog::watch(nullptr);  // Reading debug information is not a stall.
    sim::Failure failure = kernel.describe_failure({}, "", fiber);
    failure.crash_slice = slice;
    probe.describe_death(kernel, failure);
    return failure;
  };
  RunResult result =
      with_stack(scenario, run_until_crash(scenario, spec, options, is_safe, find_crash));
  if (result.failure && result.failure->crash_slice != 0)
    add_last_decisions(probe, scenario, spec, options, result);
  return result;
}

bool may_have_known_crash(const Scenario& scenario) {
  static constexpr std::array kCodes = {"CRS001", "CRS002", "CRS003", "CRS004", "CRS005", "CRS006"};
  const auto may_match_crash = [](const KnownFailure& known) {
    const FailurePattern pattern{known.pattern.name, known.pattern.code, known.pattern.check};
    return std::ranges::any_of(kCodes, [&](const char* code) { return pattern.matches({code}); });
  };
  return !scenario.traits().runs_processes &&
         std::ranges::any_of(scenario.known_failures, may_match_crash);
}

// A stall takes too long to be repeated, and an entry with `needs` requires a control run.
bool is_known_crash_of_node(const Scenario& scenario, const sim::Failure& failure) {
  const std::string_view code = crash_code(failure);
  return !code.empty() && code != kStallCode &&
         std::ranges::contains(scenario.nodes, failure.node) &&
         !matching_known_failures(scenario, failure_key(failure), {}).empty();
}

// Repeats the run for each known crash that ends it, and adds that crash to `options`. A run may
// also end with one of the earlier crashes, if it cannot go on without that node.
RunResult run_past_known_crashes(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                                 RunOptions& options, bool wants_sanitizer_report) {
  constexpr std::size_t kCrashesMax = 100;
  std::vector<sim::Failure>& crashes = options.known_crashes;
  crashes.clear();
  RunResult result = run_once(scenario, spec, options, wants_sanitizer_report);
  while (result.failure && is_known_crash_of_node(scenario, *result.failure) &&
         crashes.size() < kCrashesMax && Watchdog::interrupted() == 0) {
    const sim::Failure crash = *result.failure;
    const auto is_same = [&](const sim::Failure& other) {
      return other.time == crash.time && other.node == crash.node;
    };
    if (std::ranges::any_of(crashes, is_same)) break;
    crashes.push_back(crash);
    RunResult longer = run_once(scenario, spec, options, wants_sanitizer_report);
    if (longer.known_exits.size() < crashes.size()) {  // The node could not be killed.
      crashes.pop_back();
      break;
    }
    result = std::move(longer);
  }
  return result;
}

}  // namespace

void use_probes(bool enabled) {
  uses_probes = enabled;
  Watchdog::exit_quietly(!enabled);
}

ProbeScope::ProbeScope() : was_enabled_(uses_probes) { use_probes(true); }

void settle_evidence(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                     const RunOptions& options, RunResult& result) {
  if (options.part != RunPart::all || Watchdog::interrupted() != 0) return;
  const auto run = [&](const Scenario& changed) {
    RunOptions control{options.seed, options.overrides, options.input_bytes};
    control.overrides.insert_range(result.choices.added_overrides);
    control.omitted_kinds = options.omitted_kinds;
    control.stacks = options.stacks;
    return run_once(changed, spec, control, false);
  };
  scenario.backend->settle_evidence(scenario, std::cref(run), result);
}

RunResult run_guarded(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                      const RunOptions& options, bool wants_sanitizer_report) {
  if (!may_have_known_crash(scenario)) {
    RunResult result = run_once(scenario, spec, options, wants_sanitizer_report);
    settle_evidence(scenario, spec, options, result);
    return result;
  }
  RunOptions attempt = options;
  if (!options.on_event && !options.on_world && !options.on_slice)
    return run_past_known_crashes(scenario, spec, attempt, wants_sanitizer_report);
  attempt.known_crashes = find_known_crashes(scenario, spec, options);  // Observers see one run.
  return run_once(scenario, spec, attempt, wants_sanitizer_report);
}

std::vector<sim::Failure> find_known_crashes(const Scenario& scenario,
                                             const protocols::ProtocolSpec& spec,
                                             RunOptions options) {
  if (!may_have_known_crash(scenario)) return {};
  options.on_event = nullptr;
  options.on_world = nullptr;
  options.on_slice = nullptr;
  run_past_known_crashes(scenario, spec, options, false);
  return options.known_crashes;
}

RunResult rerun_guarded(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        RunOptions options, const RunResult& result) {
  if (!scenario.traits().runs_processes) options.known_crashes = result.known_exits;
  const std::optional<sim::Failure>& failure = result.failure;
  const std::uint64_t crash_slice = failure ? failure->crash_slice : 0;
  if (!is_probed(scenario) && crash_slice == 0) return run_unprobed(scenario, spec, options);
  const auto is_safe = [crash_slice](std::uint64_t slice) { return slice != crash_slice; };
  return run_until_crash(scenario, spec, options, is_safe,
                         [&](const auto&, const auto*, auto) { return failure; });
}

}  // namespace ordeal::tools
