#include "tools/analysis/shrink/disk_losses.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "tools/analysis/shrink/failure_cause.hpp"
#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {
namespace {

// Makes power cuts keep every change other than `losses`.
void lose_only(const std::vector<DiskLoss>& losses, const Scenario& scenario,
               sim::Overrides& overrides) {
  using sim::process::kept_decision;
  overrides.insert(scenario.overrides.begin(), scenario.overrides.end());
  for (auto& [name, value] : overrides) {
    if (name.find("/power_cut/") != std::string::npos) value = "true";
  }
  overrides[sim::process::kKeepUnsyncedDecision] = "true";
  for (const auto& [node, cut_at, event, change] : losses) {
    if (change.sectors == 0) overrides[kept_decision(node, change.cut, change.age)] = "false";
    for (std::uint64_t i = 0; i < change.sectors; ++i)
      overrides[kept_decision(node, change.cut, change.age, change.first_sector + i)] = "false";
  }
}

bool is_among(const std::vector<DiskLoss>& losses, const DiskLoss& loss) {
  const auto identity = [](const DiskLoss& each) {
    return std::tie(each.node, each.change.cut, each.change.age, each.change.kind,
                    each.change.path);
  };
  return std::ranges::count(losses, identity(loss), identity) != 0;
}

// Returns the operations of the witness that were invoked before `time`.
std::set<std::string> witness_before(const RunRecord& record, sim::Time time) {
  std::set<std::string> operations;
  const auto check =
      std::ranges::find(record.checks, record.key.code, &RunRecord::CheckSummary::code);
  if (check == record.checks.end()) return operations;
  for (const RunRecord::OperationSummary& each : check->witness) {
    if (each.invoked_ns < time.time_since_epoch().count()) operations.insert(each.operation);
  }
  return operations;
}

class LossReducer {
 public:
  // Repeats the run with only the given losses, and returns true if it fails in the same way.
  // `cut_at` is the first power cut that now keeps more.
  using Attempt =
      std::function<bool(const std::vector<DiskLoss>&, sim::Time cut_at, DiskLosses& occurred)>;

  LossReducer(std::vector<DiskLoss>& listed, std::uint64_t runs_max, Attempt attempt)
      : listed_(listed), runs_left_(runs_max), attempt_(std::move(attempt)) {}

  // Returns true if each remaining loss is needed. The last power cut comes first, because the run
  // is unchanged up to it.
  bool reduce() {
    if (listed_.empty()) return true;
    if (listed_.front().cut_at != listed_.back().cut_at) try_to_keep(0, std::ssize(listed_));
    for (std::ptrdiff_t end = std::ssize(listed_); end > 0;) {
      const auto begin =
          std::ranges::find(listed_, listed_.begin()[end - 1].cut_at, &DiskLoss::cut_at) -
          listed_.begin();
      reduce_cut(begin, end - begin);
      end = begin;
    }
    // A loss may have been needed only together with others that are now kept.
    shifted_ = 0;
    for (std::ptrdiff_t i = 0; listed_.size() > 1 && i < std::ssize(listed_);)
      i = try_to_keep(i, 1) ? 0 : i + 1;
    return shifted_ == 0 && !is_cut_short_ && Watchdog::interrupted() == 0;
  }

 private:
  // A lost change takes later ones with it, so delta debugging could blame an unrelated change that
  // merely precedes the needed one. This binary search always keeps the oldest changes first.
  void reduce_cut(std::ptrdiff_t first, std::ptrdiff_t count) {
    for (; count > 0 && !try_to_keep(first, count); ++first, --count) {
      for (std::ptrdiff_t too_many = count; too_many > 1;) {
        const std::ptrdiff_t half = too_many / 2;
        const bool is_kept = try_to_keep(first, half);
        if (is_kept) count -= half;
        too_many = is_kept ? too_many - half : half;
      }
    }
  }

  bool try_to_keep(std::ptrdiff_t first, std::ptrdiff_t count) {
    constexpr int kShiftedMax = 16;
    is_cut_short_ |= runs_left_ == 0 || shifted_ == kShiftedMax || Watchdog::interrupted() != 0;
    if (is_cut_short_) return false;
    --runs_left_;
    std::vector<DiskLoss> rest = listed_;
    rest.erase(rest.begin() + first, rest.begin() + first + count);
    DiskLosses occurred;
    const sim::Time cut_at = listed_.begin()[first].cut_at;
    const bool fails = attempt_(rest, cut_at, occurred);
    const bool is_shifted = std::ranges::any_of(rest, [&](const DiskLoss& loss) {
      return loss.cut_at > cut_at && !is_among(occurred.listed, loss);
    });
    shifted_ += is_shifted;
    if (!fails || is_shifted || Watchdog::interrupted() != 0) return false;
    listed_ = std::move(rest);
    return true;
  }

  std::vector<DiskLoss>& listed_;
  std::uint64_t runs_left_;
  const Attempt attempt_;
  int shifted_ = 0;  // Attempts that prove nothing, because a later power cut found other changes.
  bool is_cut_short_ = false;
};

}  // namespace

void DiskLosses::add(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
  using sim::process::LostChange;
  if (!event.payload || !event.payload.holds<LostChange>()) return;
  listed.push_back({names.of(event.node), event.time, index, event.payload.get<LostChange>()});
}

void DiskLosses::end_at_violation(const RunResult& result) {
  std::erase_if(listed, [&](const DiskLoss& loss) {
    return result.verdict != RunVerdict::violation ||
           loss.cut_at > window_of(result, *result.leading_check()).end;
  });
  total = listed.size();
}

void reduce_disk_losses(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        const RunOptions& options, const RunRecord& failure, std::uint64_t runs_max,
                        DiskLosses& losses, const std::function<void()>& on_run) {
  const auto attempt = [&](const std::vector<DiskLoss>& rest, sim::Time cut_at,
                           DiskLosses& occurred) {
    RunOptions changed = options;
    lose_only(rest, scenario, changed.overrides);
    changed.on_event = std::bind_front(&DiskLosses::add, &occurred);
    const RunResult result = run_guarded(scenario, spec, changed);
    if (on_run) on_run();
    const RunRecord record = record_of(scenario, result);

    // Each acknowledged write that is lost violates the same check, but the report shows one. Later
    // operations are not compared, because their timing depends on the recovery.
    if (!rest.empty() &&
        !std::ranges::includes(witness_before(record, cut_at), witness_before(failure, cut_at)))
      return false;
    return record.has(failure.key);
  };
  losses.has_complete_budget = runs_max >= kLossRunsMax;
  losses.is_minimal = LossReducer(losses.listed, runs_max, attempt).reduce();
}

}  // namespace ordeal::tools
