#include "tools/core/session/crash_handler.hpp"

#include <unistd.h>

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/session/detailed_run.hpp"

namespace ordeal::tools {

CrashContext& crash_context() {
  static CrashContext context;
  return context;
}

void report_fatal_run(const sim::Failure& failure) {
  const CrashContext& context = crash_context();
  const Scenario& scenario = context.validated->scenario;
  RunSession& session = *context.session;
  RunResult result;
  result.seed = failure.seed;
  result.verdict = RunVerdict::broken;
  result.failure = failure;
  RunRecord record = record_of(scenario, result);
  record.died = true;
  const std::vector<NextCommand> commands = {
      {"again", session.rerun_command(*context.validated, {failure.seed, failure.seed})}};
  const std::string plain = session.report([&](const Style& style) {
    return run_report({style, scenario, result, record, {}, commands, ""});
  });
  save_record(session, *context.validated, record, plain);
  session.add_run(*context.validated, record);
  SweepSummary summary = *context.summary;
  summary.add(record);
  session.close(*context.validated, summary);
  ::_exit(static_cast<int>(session.finish()));
}

}  // namespace ordeal::tools
