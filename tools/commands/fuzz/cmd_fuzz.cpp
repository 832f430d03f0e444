#include "tools/analysis/fuzz/fuzz_target.hpp"
#include "tools/core/cli/cmd_run.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

Status read_fuzz_flags(Invocation call, RunFlags& flags) {
  ORDEAL_TRY(read_seeds(call, call.value(flag::kSeed), flags));
  if (!flags.seeds) call.set_default(flag::kFor, "60s");
  ORDEAL_TRY(read_run_flags(call, flags));
  const bool prints = call.has(flag::kPrint);
  const bool is_one = flags.seeds && seed_count(flags.seeds->range) == 1;
  if ((prints || flags.decisions) && !is_one) {
    return usage_error("CLI007", std::string(prints ? "--print" : "--decisions") +
                                     " shows one run: choose it with --seed N");
  }
  if (prints && flags.format != Format::human) {
    return usage_error("CLI007", "--print and --json exclude each other");
  }
  if (prints && flags.junit) return usage_error("CLI007", "--print and --junit exclude each other");
  const auto faults = call.value(flag::kFaults);
  if (!faults || !split_at_commas(*faults).empty()) return {};
  return usage_error("CLI006", "--faults takes kinds such as crash,partition");
}

// Reading the target includes the trial runs.
Result<ValidatedScenario> read_watched_target(const Invocation& call, RunFlags& flags) {
  const Args faults = split_at_commas(call.value(flag::kFaults).value_or(""));
  Watchdog::clear_interrupt();
  const Watchdog watch(&exit_on_stall);
  Result<ValidatedScenario> target = read_fuzz_target(flags, faults, call.specs, call.env);
  Watchdog::limit_time({});
  if (const int signal = Watchdog::interrupted()) return Error{interrupted_by(signal)};
  return target;
}

}  // namespace

Result<ExitCode> cmd_fuzz(const Invocation& call) {
  RunFlags flags;
  ORDEAL_TRY(read_fuzz_flags(call, flags));
  ValidatedScenarios target(1);
  target[0] = ORDEAL_TRY(read_watched_target(call, flags));
  if (call.has(flag::kPrint)) {
    const std::uint64_t seed = flags.seeds->range.first;
    const Scenario drawn = target.front().for_seed(seed).scenario;
    call.env.out << single_run_scenario(drawn, seed, flags.overrides).resolved;
    return ExitCode::ok;
  }
  return run_scenarios(call, flags, target, {});
}

}  // namespace ordeal::tools
