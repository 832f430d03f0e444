#include "tools/app/crash_handler.hpp"

#include <unistd.h>

#include "tools/app/detailed_run.hpp"
#include "tools/report/run_report.hpp"
#include "tools/search/sweep.hpp"
#include "tools/search/watchdog.hpp"

namespace ordeal::tools {

CrashContext& crash_context() {
  static CrashContext context;
  return context;
}

void watch_worker(int stall_seconds) {
  // A forked process does not inherit the parent's timers, so it needs its own watch. The watch is
  // leaked on purpose: otherwise `exit()`, which it must detect, would destroy it first.
  static const auto* const watch = new Watchdog(&report_fatal_run, nullptr, stall_seconds);
  static_cast<void>(watch);
}

void report_fatal_run(const sim::Failure& failure) {
  const CrashContext& context = crash_context();
  const Scenario& scenario = context.validated->scenario;
  const RunRecord record =
      record_of_crash(scenario, failure.seed, failure.reason(), failure.text());
  if (context.worker_fd >= 0) {
    write_crash_record(context.worker_fd, record);
    ::_exit(static_cast<int>(ExitCode::broken));
  }
  RunSession& session = *context.session;
  RunResult result;
  result.seed = failure.seed;
  result.verdict = RunVerdict::broken;
  result.failure = failure;
  const std::vector<NextCommand> commands = {
      {"again", session.rerun_command(*context.validated, {failure.seed, failure.seed})}};
  const auto report_text = [&](const Style& style) {
    return run_report({style, scenario, result, record, {}, commands, ""});
  };
  if (session.is_human()) session.show(report_text(session.style()));
  const std::string plain = report_text(session.plain_style());
  session.explain(plain);
  save_record(session, *context.validated, record, plain);
  session.add_run(*context.validated, record);
  SweepSummary summary = *context.summary;
  summary.add(record);
  session.close(*context.validated, summary);
  ::_exit(static_cast<int>(session.finish()));
}

}  // namespace ordeal::tools
