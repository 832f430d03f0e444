#include "tools/app/crash_handler.hpp"

#include <unistd.h>

#include "tools/app/shown_run.hpp"
#include "tools/report/run_page.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/search/sweep.hpp"

namespace ordeal::tools {

CrashContext& sudden_end() {
  static CrashContext context;
  return context;
}

void watch_worker(int stall_seconds) {
  // A forked process does not inherit the parent's timers, so it needs its own watch. The watch is
  // leaked on purpose: otherwise `exit()`, which it must detect, would destroy it first.
  static const auto* const watch = new RunWatch(&report_sudden_end, nullptr, stall_seconds);
  static_cast<void>(watch);
}

void report_sudden_end(const sim::Failure& place) {
  const CrashContext& context = sudden_end();
  const Scenario& scenario = context.ready->scenario;
  const RunRecord record = record_of_crash(scenario, place.seed, place.reason(), place.text());
  if (context.worker_fd >= 0) {
    write_sudden_end(context.worker_fd, record);
    ::_exit(static_cast<int>(ExitCode::broken));
  }
  RunSession& session = *context.session;
  RunResult result;
  result.seed = place.seed;
  result.verdict = RunVerdict::broken;
  result.failure = place;
  const std::vector<NextCommand> commands = {
      {"again", session.again_command(*context.ready, {place.seed, place.seed})}};
  const auto page = [&](const Style& style) {
    return run_page({style, scenario, result, record, {}, commands, ""});
  };
  if (session.is_human()) session.show(page(session.style()));
  const std::string plain = page(session.plain_style());
  session.explain(plain);
  keep_record(session, *context.ready, record, plain);
  session.note(*context.ready, record);
  Tally tally = *context.tally;
  tally.add(record);
  session.close(*context.ready, tally);
  ::_exit(static_cast<int>(session.finish()));
}

}  // namespace ordeal::tools
