#include "tools/app/crash_handler.hpp"
#include "tools/app/run_seeds.hpp"
#include "tools/app/shown_run.hpp"
#include "tools/report/run_page.hpp"
#include "tools/search/run_watch.hpp"

namespace ordeal::tools {
namespace {

void list_decisions(RunSession& session, const RunResult& result) {
  std::string list;
  for (const sim::DecisionRecord& decision : result.decisions) {
    list += decision.name + " = " + decision.value;
    list += decision.overridden ? " (overridden)\n" : "\n";
  }
  session.env().out << list;
}

Json decisions_json(const RunResult& result) {
  Json list = Json::array();
  for (const sim::DecisionRecord& decision : result.decisions) {
    list.push_back(
        {{"name", decision.name}, {"value", decision.value}, {"overridden", decision.overridden}});
  }
  return list;
}

bool is_kept(Keep keep, bool passed) {
  return keep == Keep::default_value || keep == Keep::all || (keep == Keep::fail && !passed);
}

}  // namespace

void run_one_seed(RunSession& session, const ReadyScenario& ready, std::uint64_t seed,
                  const Replay* replay) {
  const RunFlags& flags = session.flags();
  sim::StackPool stacks(ready.scenario.stack_size);
  Tally tally(ready.scenario, seed, seed);
  sudden_end() = {&session, &ready, &tally};
  ShownRun run(session, ready, seed, flags.decisions, stacks);
  if (const int signal = RunWatch::interrupted()) {
    session.interrupt(signal);
    session.skip(ready, 1);
    return;
  }
  if (!accept_overrides(session, ready, run.record())) return;
  if (replay != nullptr) run.conclude(*replay);
  // Skip the rerun if only the verdict is needed.
  const bool makes_again = session.is_human() || flags.keep != Keep::none;
  run.examine({makes_again, is_kept(flags.keep, run.passed())});
  tally.add(run.record());
  if (flags.decisions && session.is_human()) list_decisions(session, run.result());
  // With `--for`, print the full report only for unexpected results.
  const bool is_news = !flags.time || !run.record().expected;
  if (!is_news && session.is_human()) {
    session.show(header_text(session.style(), ready.scenario, run.record()));
  }
  run.print_outcome(is_news);
  session.note(ready, run.record(), flags.decisions ? decisions_json(run.result()) : Json());
  warn_of_unused(session, ready, seed, run.record().unused_overrides, stacks);
  session.close(ready, tally);
  if (const int signal = RunWatch::interrupted()) session.interrupt(signal);
}

}  // namespace ordeal::tools
