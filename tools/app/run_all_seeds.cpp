#include <algorithm>
#include <chrono>

#include "tools/app/crash_handler.hpp"
#include "tools/app/progress.hpp"
#include "tools/app/run_seeds.hpp"
#include "tools/app/shown_run.hpp"
#include "tools/report/run_page.hpp"
#include "tools/scenario/fields.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/search/sweep.hpp"
#include "tools/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kKeptOfAKind = 3;  // runs saved per kind of failure

// The state of a sweep over one scenario's seeds.
class SeedCampaign {
 public:
  SeedCampaign(RunSession& session, const ReadyScenario& ready, const SeedChoice& seeds)
      : session_(session),
        ready_(ready),
        seeds_(seeds),
        origin_(session.origin_of(ready.scenario)),
        stacks_(ready.scenario.stack_size),
        tally_(ready.scenario, seeds.range.first, seeds.range.last),
        progress_(session.env(), session.flags().progress, session.style().color,
                  ready.scenario.name, tally_.planned(), seeds.until) {
    for (const auto& [name, value] : session.flags().overrides) unused_.push_back(name);
    if (!session.flags().results.empty() && !session.made_runs().has(origin_)) {
      session.warn("--results has no run of " + ready.scenario.name +
                   " in its current form: all seeds are run again");
    }
  }

  void go() {
    sudden_end() = {&session_, &ready_, &tally_};
    SweepOptions many;
    many.first = seeds_.range.first;
    many.last = seeds_.range.last;
    many.processes = session_.flags().jobs;
    many.until = seeds_.until;
    many.run = [this](std::uint64_t seed) { return run(seed); };
    many.enter_worker = [this](int report_fd) { enter_worker(report_fd); };
    many.died = [this](std::uint64_t seed, const std::string& message) {
      return record_of_crash(ready_.scenario, seed, "the process that ran it",
                             "the process that ran it " + message);
    };
    many.take = [this](const RunRecord& record) { return take(record); };
    many.tick = [this](std::uint64_t finished) { return tick(finished); };
    session_.env().out << std::flush;  // or forked workers would print the buffer again
    const SweepEnd end = run_many_seeds(many);
    if (end == SweepEnd::interrupted) session_.interrupt(RunWatch::interrupted());
    progress_.finish();
    if (session_.flags().shard) return session_.commit();
    if (!refused_) conclude(end == SweepEnd::interrupted);
  }

 private:
  RunRecord run(std::uint64_t seed) {
    if (auto made = session_.made_runs().find(origin_, seed)) return *std::move(made);
    ShownRun run(session_, ready_, seed, false, stacks_);
    if (seed == seeds_.range.first) run.check_determinism();  // one sample keeps the sweep fast
    if (session_.flags().keep == Keep::all && !RunWatch::interrupted()) {
      run.examine({!run.passed(), true});
      run.print_outcome(false);
    }
    return run.record();
  }

  void enter_worker(int report_fd) {
    sudden_end().worker_fd = report_fd;
    watch_worker(session_.flags().stall_limit(ready_.scenario));
  }

  bool take(const RunRecord& record) {
    if (!accept_overrides(session_, ready_, record)) {
      refused_ = true;
      return false;
    }
    session_.note(ready_, record);
    if (ready_.scenario.each_fault) covered_ += came_to_be(*ready_.scenario.each_fault, record);
    const std::uint64_t of_its_kind = tally_.add(record);
    std::erase_if(unused_, [&](const std::string& name) {
      return !record.died &&
             std::find(record.unused_overrides.begin(), record.unused_overrides.end(), name) ==
                 record.unused_overrides.end();
    });
    const bool is_failure = !record.expected && (record.died || !tally_.is_search());
    if (!is_failure || of_its_kind > kKeptOfAKind) return !tally_.is_settled();
    if (record.died) {
      died_.push_back(record);
    } else {
      failures_.push_back(record.seed);
    }
    // Save the record now in case this process is killed. The remaining files are written with the
    // summary.
    if (record.died || session_.flags().keep != Keep::all) {
      keep_record(session_, ready_, record,
                  header_text(session_.plain_style(), ready_.scenario, record));
    }
    return !tally_.is_settled();
  }

  bool tick(std::uint64_t finished) {
    const std::uint64_t failures =
        tally_.is_search() ? tally_.with(RunVerdict::violation) : tally_.failed();
    progress_.update(finished, failures, tally_.simulated_ns());
    const auto now = std::chrono::steady_clock::now();
    if (now - committed_ > std::chrono::seconds(1)) {
      session_.commit();
      committed_ = now;
    }
    return !RunWatch::interrupted();
  }

  void conclude(bool interrupted) {
    const auto wall = std::chrono::steady_clock::now() - begin_;
    const std::int64_t wall_ns = std::chrono::duration_cast<std::chrono::nanoseconds>(wall).count();
    RunWatch::forget_interrupt();  // let the short final report complete
    session_.commit();
    if (seeds_.until) tally_.stop();
    const auto summary = [&](const Style& style) {
      const std::string worth =
          ready_.scenario.each_fault ? covered_text() : tally_.worth_text(ready_.failpoints());
      return tally_.text(style, wall_ns, interrupted) + worth + again_text();
    };
    if (session_.is_human()) session_.show(summary(session_.style()));
    session_.explain(summary(session_.plain_style()));
    show_failures();
    if (session_.flags().keep == Keep::all && !tally_.page_seed()) point_at_last_run();
    if (!interrupted) {
      warn_of_unused(session_, ready_, seeds_.range.first, unused_, stacks_);
    }
    session_.close(ready_, tally_);
  }

  // Returns true if every fault of the seed's combination was injected. A fault is not injected if
  // its failpoint is reached too few times.
  static bool came_to_be(const sim::EachFault& each, const RunRecord& record) {
    const auto affected_nodes = std::ranges::count_if(
        record.faults, [&](const auto& fault) { return fault.id.starts_with(each.id + '/'); });
    return affected_nodes == std::ssize(sim::combination(each, record.seed));
  }
  std::string covered_text() const {
    const sim::EachFault& each = *ready_.scenario.each_fault;
    return hanging("  covered  ", grouped(covered_) + " combinations occurred, of " +
                                      grouped(each.combinations()) + ": " + listed(each.kinds) +
                                      " of " + counted(each.nodes.size(), "node") + ", the first " +
                                      counted(each.times, "time") + " at each of " +
                                      counted(each.failpoints.size(), "mark") +
                                      (each.pairs ? ", alone and in pairs" : ""));
  }

  // Returns the command that repeats a failed time-limited sweep, since the user did not type its
  // seed range.
  std::string again_text() const {
    if (!seeds_.until || tally_.failed() == 0) return {};
    return command_lines("  again    ", session_.again_command(ready_, tally_.range()));
  }

  // Points the latest-run link at the last seed, because workers save their runs in no particular
  // order.
  void point_at_last_run() {
    if (tally_.run() == 0) return;
    const std::uint64_t seed = seeds_.range.first + tally_.run() - 1;
    const std::string& runs = session_.flags().runs_dir;
    point_latest(runs, run_folder(runs, alone(ready_.scenario, seed, session_.flags().overrides)));
  }

  // Prints the report of the first failure and saves the first few failures of each kind.
  void show_failures() {
    if (seeds_.until && tally_.failed() == 0) return;  // only expected results
    const std::optional<std::uint64_t> shown = tally_.page_seed();
    if (shown && std::find(failures_.begin(), failures_.end(), *shown) == failures_.end()) {
      failures_.insert(failures_.begin(), *shown);
    }
    const bool keeps = session_.flags().keep != Keep::none;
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
        if (is_shown) attend_died(session_, ready_, *dead);
        continue;
      }
      if (!is_shown && session_.flags().keep == Keep::all) continue;  // already saved
      if (!is_shown && !keeps) continue;
      ShownRun run(session_, ready_, seed, false, stacks_);
      if (RunWatch::interrupted()) return;
      run.examine({true, keeps});
      run.print_outcome(is_shown);
    }
  }

  RunSession& session_;
  const ReadyScenario& ready_;
  const SeedChoice& seeds_;
  const RunOrigin origin_;
  std::uint64_t covered_ = 0;  // `each_fault` combinations that occurred
  sim::StackPool stacks_;
  Tally tally_;
  Progress progress_;
  std::vector<std::string> unused_;      // overrides that no run has used so far
  std::vector<std::uint64_t> failures_;  // seeds; the first few of each kind
  std::vector<RunRecord> died_;
  bool refused_ = false;
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  std::chrono::steady_clock::time_point committed_ = begin_;
};

}  // namespace

void run_all_seeds(RunSession& session, const ReadyScenario& ready, const SeedChoice& seeds) {
  SeedCampaign(session, ready, seeds).go();
}

}  // namespace ordeal::tools
