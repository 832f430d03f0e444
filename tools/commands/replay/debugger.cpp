#include "tools/commands/replay/debugger.hpp"

#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <filesystem>

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/support/modules.hpp"

namespace ordeal::tools {
namespace {

// Performs the run, and calls `observe` before each slice with its number. The run stops when
// `observe` returns false.
void run_by_slices(const ValidatedScenario& validated, std::uint64_t seed, const auto& observe) {
  std::uint64_t slices = 0;
  RunOptions options;
  options.seed = seed;
  sim::StackPool stacks(validated.scenario.stack_size);
  options.stacks = &stacks;
  options.known_crashes = find_known_crashes(validated.scenario, *validated.spec, options);
  options.part = RunPart::trace;
  options.on_world = [&](sim::World* world) {
    if (world == nullptr) return;
    world->kernel().observe_slices(
        [&, world](const sim::Fiber* fiber) { return observe(world->kernel(), fiber, ++slices); });
  };
  run_scenario(validated.scenario, *validated.spec, options);
}

}  // namespace

std::uint64_t failing_slice(const ValidatedScenario& validated, const RunResult& result) {
  const bool is_violation = result.verdict == RunVerdict::violation;
  const std::uint64_t crash_slice = result.failure ? result.failure->crash_slice : 0;
  if (!is_violation && crash_slice != 0) return crash_slice;
  const CheckResult* check = is_violation ? result.leading_check() : nullptr;
  const sim::Time time = check != nullptr ? window_of(result, *check).end : sim::kEndOfTime;
  const bool is_property = check != nullptr && check->property;
  const std::uint64_t event = is_property ? check->property->first_violation().event : UINT64_MAX;
  return slice_at(validated, result, time, event);
}

std::uint64_t slice_at(const ValidatedScenario& validated, const RunResult& result, sim::Time time,
                       std::uint64_t event) {
  const std::uint64_t crash_slice = result.failure ? result.failure->crash_slice : 0;
  std::uint64_t last = 1;
  run_by_slices(validated, result.seed,
                [&](const sim::Kernel& kernel, const sim::Fiber*, std::uint64_t slice) {
                  const bool is_before = kernel.now() <= time && kernel.trace().count() < event;
                  if (!is_before || slice == crash_slice) return false;
                  last = slice;
                  return true;
                });
  return last;
}

void exec_debugger(const std::vector<std::string>& arguments, std::uint64_t slice) {
  ::setenv(kBreakSliceVariable, std::to_string(slice).c_str(), 1);
  std::vector<std::string> command = {"gdb", "-quiet", "-ex", "run", "--args", own_program()};
  command.insert(command.end(), arguments.begin(), arguments.end());
  std::vector<char*> argv;
  for (std::string& argument : command) argv.push_back(argument.data());
  argv.push_back(nullptr);
  ::execvp(argv[0], argv.data());
}

namespace {

// gdb cannot continue after the breakpoint instruction of ARM64.
void trap_to_debugger() {
#ifdef __x86_64__
  asm volatile("int3");
#else
  std::raise(SIGTRAP);
#endif
}

}  // namespace

void run_under_debugger(const ValidatedScenario& validated, std::uint64_t seed, std::uint64_t slice,
                        Environment& env) {
  run_by_slices(validated, seed,
                [&](const sim::Kernel& kernel, const sim::Fiber* fiber, std::uint64_t next) {
                  if (next != slice) return true;
                  const sim::Failure here = kernel.describe_failure({}, "", fiber);
                  env.err << "Stopped before this step: node " << here.node << ", fiber "
                          << here.fiber << ", event " << here.event << ", at "
                          << sim::seconds_text(here.time.time_since_epoch())
                          << ".\nSet breakpoints in your code, then type `continue`.\n"
                          << std::flush;
                  trap_to_debugger();
                  return true;
                });
}

}  // namespace ordeal::tools
