#include "tools/commands/record/record_flags.hpp"

#include <algorithm>
#include <chrono>
#include <ctime>

#include "checkers/registry/registry.hpp"
#include "tools/backends/record/running_system.hpp"
#include "tools/core/cli/flags.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {
namespace {

std::string default_folder() {
  const std::time_t now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  std::tm parts{};
  ::gmtime_r(&now, &parts);
  char text[32] = {};
  const std::size_t size = std::strftime(text, sizeof text, "recordings/%Y%m%d-%H%M%S", &parts);
  return {text, size};
}

Result<PlannedRecording> recording_of_file(const Invocation& call) {
  for (const Flag* flag :
       {&flag::kWorkload, &flag::kIsolation, &flag::kClients, &flag::kClientRate, &flag::kFor,
        &flag::kMinOperations, &flag::kTimeout, &flag::kRetries, &flag::kSettle, &flag::kFault,
        &flag::kAt, &flag::kHold, &flag::kHeal, &flag::kAfterHeal, &flag::kAllowUnnoticed,
        &flag::kChecker, &flag::kModel}) {
    if (!call.has(*flag)) continue;
    return usage_error("CLI007", std::string(flag->name) +
                                     " does not apply to a scenario file: edit it, or use --set");
  }
  const ValidatedScenarios read =
      ORDEAL_TRY(read_scenarios(call.positionals, call.values(flag::kSet), call.specs, call.env,
                                call.color(), "nothing was recorded", true));
  const Scenario& scenario = read.front().scenario;
  if (running_system_of(scenario) != nullptr)
    return PlannedRecording{scenario, scenario.resolved, ""};
  return Error{ExitCode::invalid_file,
               read.front().file +
                   " is a simulation: use `sim run`, or describe a running system "
                   "with nodes such as {name: db, port: 6379}",
               std::string(codes::kRunningSystem)};
}

// The defaults are stricter than those for a foreign history, because we know the workload.
Status read_recording_checks(Invocation call, const Scenario& scenario, CheckRequest& request) {
  const Workload& workload = scenario.workload;
  Args names;
  for (const Check& check : scenario.checks) {
    if (!check.is<HistoryCheck>()) continue;
    names.push_back(check.name);
    const checkers::CheckerSpec& checker = *checkers::find_checker(check.name);
    if (reads_option(checker, check.model(), "unseen-messages") &&
        workload.final_reads != FinalReads::none)
      call.set_default(flag::kUnseenMessages, "forbidden");
    if (check.name != "bank") continue;
    const std::int64_t total = workload.number("accounts") * workload.number("balance");
    call.set_default(flag::kTotal, std::to_string(total));
    call.set_default(flag::kNegativeBalance, "forbidden");
  }
  if (!call.has(flag::kChecker)) call.set(flag::kChecker, names);
  if (call.has(flag::kFailedCas) &&
      !(workload.mix.contains("cas") && workload.percent("cas") > 0)) {
    return usage_error("CLI007", "--failed-cas has no effect without --workload cas-register");
  }
  return read_semantic_flags(call, request);
}

}  // namespace

Status read_record_flags(const Invocation& call, RecordRequest& request) {
  const bool has_file = call.program.empty() && call.positionals.size() == 1 &&
                        (call.positionals[0].find(':') == std::string::npos ||
                         call.positionals[0].ends_with(".yaml"));
  if (has_file) {
    PlannedRecording recording = ORDEAL_TRY(recording_of_file(call));
    request.recordings.push_back(std::move(recording));
  } else {
    if (call.has(flag::kSet) || call.has(flag::kNoExec))
      return usage_error("CLI008", "--set and --no-exec require a scenario file");
    request.recordings = ORDEAL_TRY(recordings_of_flags(call));
  }
  request.folder = call.value(flag::kOutput).value_or(default_folder());
  return read_recording_checks(call, request.recordings.front().scenario, request.check);
}

}  // namespace ordeal::tools
