#include <algorithm>
#include <chrono>

#include "tools/app/crash_handler.hpp"
#include "tools/app/detailed_run.hpp"
#include "tools/app/progress.hpp"
#include "tools/app/run_seeds.hpp"
#include "tools/report/run_report.hpp"
#include "tools/scenario/fields.hpp"
#include "tools/search/sweep.hpp"
#include "tools/search/watchdog.hpp"
#include "tools/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kKeptOfAKind = 3;  // runs saved per kind of failure

// The state of a sweep over one scenario's seeds.
class SweepRunner {
 public:
  SweepRunner(RunSession& session, const ValidatedScenario& validated, const SeedChoice& seeds)
      : session_(session),
        validated_(validated),
        seeds_(seeds),
        origin_(session.origin_of(validated.scenario)),
        stacks_(validated.scenario.stack_size),
        summary_(validated.scenario, seeds.range.first, seeds.range.last),
        progress_(session.env(), session.flags().progress, session.style().color,
                  validated.scenario.name, summary_.planned(), seeds.until) {
    for (const auto& [name, value] : session.flags().overrides) unused_.push_back(name);
    if (!session.flags().results.empty() && !session.shard_results().has(origin_)) {
      session.warn("--results has no run of " + validated.scenario.name +
                   " in its current form: all seeds are run again");
    }
  }

  void go() {
    crash_context() = {&session_, &validated_, &summary_};
    SweepOptions many;
    many.first = seeds_.range.first;
    many.last = seeds_.range.last;
    many.processes = session_.flags().jobs;
    many.until = seeds_.until;
    many.run = [this](std::uint64_t seed) { return run(seed); };
    many.enter_worker = [this](int report_fd) { enter_worker(report_fd); };
    many.died = [this](std::uint64_t seed, const std::string& message) {
      return record_of_crash(validated_.scenario, seed, "the process that ran it",
                             "the process that ran it " + message);
    };
    many.take = [this](const RunRecord& record) { return take(record); };
    many.tick = [this](std::uint64_t finished) { return tick(finished); };
    session_.env().out << std::flush;  // or forked workers would print the buffer again
    const SweepEnd end = run_sweep(many);
    if (end == SweepEnd::interrupted) session_.interrupt(Watchdog::interrupted());
    progress_.finish();
    if (session_.flags().shard) return session_.commit();
    if (!refused_) conclude(end == SweepEnd::interrupted);
  }

 private:
  RunRecord run(std::uint64_t seed) {
    if (auto made = session_.shard_results().find(origin_, seed)) return *std::move(made);
    DetailedRun run(session_, validated_, seed, false, stacks_);
    if (seed == seeds_.range.first) run.check_determinism();  // one sample keeps the sweep fast
    if (session_.flags().keep == Keep::all && !Watchdog::interrupted()) {
      run.examine({!run.passed(), true});
      run.print_outcome(false);
    } else {
      run.confirm_failure();
    }
    return run.record();
  }

  void enter_worker(int report_fd) {
    crash_context().worker_fd = report_fd;
    watch_worker(session_.flags().stall_limit(validated_.scenario));
  }

  bool take(const RunRecord& record) {
    if (!accept_overrides(session_, validated_, record)) {
      refused_ = true;
      return false;
    }
    session_.add_run(validated_, record);
    if (validated_.scenario.each_fault)
      covered_ += was_injected(*validated_.scenario.each_fault, record);
    const std::uint64_t of_its_kind = summary_.add(record);
    std::erase_if(unused_, [&](const std::string& name) {
      return !record.died &&
             std::find(record.unused_overrides.begin(), record.unused_overrides.end(), name) ==
                 record.unused_overrides.end();
    });
    const bool is_failure = !record.expected && (record.died || !summary_.is_search());
    if (!is_failure || of_its_kind > kKeptOfAKind) return !summary_.is_settled();
    if (record.died) {
      died_.push_back(record);
    } else {
      failures_.push_back(record.seed);
    }
    // Save the record now in case this process is killed. The remaining files are written with the
    // summary.
    if (record.died || session_.flags().keep != Keep::all) {
      save_record(session_, validated_, record,
                  header_text(session_.plain_style(), validated_.scenario, record));
    }
    return !summary_.is_settled();
  }

  bool tick(std::uint64_t finished) {
    const std::uint64_t failures =
        summary_.is_search() ? summary_.with(RunVerdict::violation) : summary_.failed();
    progress_.update(finished, failures, summary_.simulated_ns());
    const auto now = std::chrono::steady_clock::now();
    if (now - committed_ > std::chrono::seconds(1)) {
      session_.commit();
      committed_ = now;
    }
    return !Watchdog::interrupted();
  }

  void conclude(bool interrupted) {
    const auto wall = std::chrono::steady_clock::now() - begin_;
    const std::int64_t wall_ns = std::chrono::duration_cast<std::chrono::nanoseconds>(wall).count();
    Watchdog::clear_interrupt();  // let the short final report complete
    session_.commit();
    if (seeds_.until) summary_.stop();
    const auto summary = [&](const Style& style) {
      const std::string confidence = validated_.scenario.each_fault
                                         ? covered_text()
                                         : summary_.confidence_text(validated_.failpoints());
      return summary_.text(style, wall_ns, interrupted) + confidence + rerun_text();
    };
    if (session_.is_human()) session_.show(summary(session_.style()));
    session_.explain(summary(session_.plain_style()));
    show_failures();
    if (session_.flags().keep == Keep::all && !summary_.reported_seed()) point_at_last_run();
    if (!interrupted) {
      warn_about_unused_overrides(session_, validated_, seeds_.range.first, unused_, stacks_);
    }
    session_.close(validated_, summary_);
  }

  // Returns true if every fault of the seed's combination was injected. A fault is not injected if
  // its failpoint is reached too few times.
  static bool was_injected(const sim::FaultEnumeration& each, const RunRecord& record) {
    const auto affected_nodes = std::ranges::count_if(
        record.faults, [&](const auto& fault) { return fault.id.starts_with(each.id + '/'); });
    return affected_nodes == std::ssize(sim::combination(each, record.seed));
  }
  std::string covered_text() const {
    const sim::FaultEnumeration& each = *validated_.scenario.each_fault;
    return hanging("  covered  ", grouped(covered_) + " combinations occurred, of " +
                                      grouped(each.combinations()) + ": " + comma_list(each.kinds) +
                                      " of " + counted(each.nodes.size(), "node") + ", the first " +
                                      counted(each.times, "time") + " at each of " +
                                      counted(each.failpoints.size(), "failpoint") +
                                      (each.pairs ? ", alone and in pairs" : ""));
  }

  // Returns the command that repeats a failed time-limited sweep, since the user did not type its
  // seed range.
  std::string rerun_text() const {
    if (!seeds_.until || summary_.failed() == 0) return {};
    return command_lines("  again    ", session_.rerun_command(validated_, summary_.range()));
  }

  // Points the latest-run link at the last seed, because workers save their runs in no particular
  // order.
  void point_at_last_run() {
    if (summary_.run() == 0) return;
    const std::uint64_t seed = seeds_.range.first + summary_.run() - 1;
    const std::string& runs = session_.flags().runs_dir;
    update_latest_link(runs, run_folder(runs, single_run_scenario(validated_.scenario, seed,
                                                                  session_.flags().overrides)));
  }

  // Prints the report of the first failure and saves the first few failures of each kind.
  void show_failures() {
    if (seeds_.until && summary_.failed() == 0) return;  // only expected results
    const std::optional<std::uint64_t> shown = summary_.reported_seed();
    if (shown && std::find(failures_.begin(), failures_.end(), *shown) == failures_.end()) {
      failures_.insert(failures_.begin(), *shown);
    }
    const bool saves = session_.flags().keep != Keep::none;
    // After an interrupt, spend at most five seconds on failures that are not shown. The rest keep
    // only the records already saved.
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(5);
    for (const std::uint64_t seed : failures_) {
      const bool is_shown = seed == shown;
      const bool is_late = session_.is_interrupted() && std::chrono::steady_clock::now() > end;
      if (is_late && !is_shown) continue;
      const auto dead = std::find_if(died_.begin(), died_.end(),
                                     [&](const RunRecord& record) { return record.seed == seed; });
      if (dead != died_.end()) {
        if (is_shown) report_crashed_run(session_, validated_, *dead);
        continue;
      }
      if (!is_shown && session_.flags().keep == Keep::all) continue;  // already saved
      if (!is_shown && !saves) continue;
      DetailedRun run(session_, validated_, seed, false, stacks_);
      if (Watchdog::interrupted()) return;
      run.examine({true, saves});
      run.print_outcome(is_shown);
    }
  }

  RunSession& session_;
  const ValidatedScenario& validated_;
  const SeedChoice& seeds_;
  const RunOrigin origin_;
  std::uint64_t covered_ = 0;  // `each_fault` combinations that occurred
  sim::StackPool stacks_;
  SweepSummary summary_;
  Progress progress_;
  std::vector<std::string> unused_;      // overrides that no run has used so far
  std::vector<std::uint64_t> failures_;  // seeds; the first few of each kind
  std::vector<RunRecord> died_;
  bool refused_ = false;
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  std::chrono::steady_clock::time_point committed_ = begin_;
};

}  // namespace

void run_all_seeds(RunSession& session, const ValidatedScenario& validated,
                   const SeedChoice& seeds) {
  SweepRunner(session, validated, seeds).go();
}

}  // namespace ordeal::tools
