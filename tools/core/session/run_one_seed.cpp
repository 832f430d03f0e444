#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/session/crash_handler.hpp"
#include "tools/core/session/detailed_run.hpp"
#include "tools/core/session/run_seeds.hpp"

namespace ordeal::tools {
namespace {

void list_decisions(RunSession& session, const RunResult& result) {
  std::string list;
  for (const sim::DecisionRecord& decision : result.choices.decisions) {
    list += decision.name + " = " + decision.value;
    list += decision.overridden ? " (overridden)\n" : "\n";
  }
  session.env().out << list;
}

Json decisions_json(const RunResult& result) {
  Json list = Json::array();
  for (const sim::DecisionRecord& decision : result.choices.decisions) {
    list.push_back(
        {{"name", decision.name}, {"value", decision.value}, {"overridden", decision.overridden}});
  }
  return list;
}

bool is_kept(Keep keep, bool passed) {
  return keep == Keep::automatic || keep == Keep::all || (keep == Keep::fail && !passed);
}

}  // namespace

void run_one_seed(RunSession& session, const ValidatedScenario& validated, std::uint64_t seed,
                  const RegressionResult* replay) {
  const RunFlags& flags = session.flags();
  sim::StackPool stacks(validated.scenario.stack_size);
  SweepSummary summary(validated.scenario, seed, seed);
  crash_context() = {&session, &validated, &summary};
  DetailedRun run(session, validated, seed, flags.decisions, stacks);
  if (const int signal = Watchdog::interrupted()) {
    session.interrupt(signal);
    session.skip(validated, 1);
    return;
  }
  // The overrides in a regression may no longer fit the code; its search makes up for that.
  const bool checks_overrides = replay == nullptr || !flags.overrides.empty();
  if (checks_overrides && !accept_overrides(session, validated, run.record())) return;
  if (replay != nullptr) run.conclude(*replay);
  // Skip the rerun if only the verdict is needed.
  const bool reruns = session.is_human() || flags.keep != Keep::none;
  run.examine({reruns, is_kept(flags.keep, run.passed())});
  summary.add(run.record());
  if (flags.decisions && session.is_human()) list_decisions(session, run.result());
  // With `--for`, print the full report only for unexpected results.
  const bool is_news = !flags.time || !run.record().expected;
  if (!is_news && session.is_human()) {
    session.show(header_text(session.style(), validated.scenario, run.record()));
  }
  run.print_outcome(is_news);
  session.add_run(validated, run.record(), flags.decisions ? decisions_json(run.result()) : Json());
  session.record_warnings(warnings_text(session.plain_style(), run.record()));
  if (checks_overrides)
    warn_about_unused_overrides(session, validated, seed, run.record().unused_overrides, stacks);
  session.close(validated, summary);
  if (const int signal = Watchdog::interrupted()) session.interrupt(signal);
}

}  // namespace ordeal::tools
