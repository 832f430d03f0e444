#include "tools/analysis/shrink/disk_losses.hpp"

#include <algorithm>
#include <tuple>

#include "tools/analysis/shrink/needed_faults.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/violation_context.hpp"

namespace ordeal::tools {
namespace {

// Makes power cuts keep every change other than `losses`.
void lose_only(const std::vector<DiskLoss>& losses, const Scenario& scenario,
               sim::Overrides& overrides) {
  using sim::process::kept_decision;
  overrides.insert(scenario.overrides.begin(), scenario.overrides.end());
  for (auto& [name, value] : overrides) {
    if (name.contains("/power_cut/")) value = "true";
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
  return std::ranges::contains(losses, identity(loss), identity);
}

class LossReducer {
 public:
  // Repeats the run with only the given losses. The witness must be the same up to `cut_at`.
  using Attempt = std::function<Recurrence(const std::vector<DiskLoss>&, sim::Time cut_at,
                                           DiskLosses& occurred)>;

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
    return shifted_ == 0 && !(is_undecided_ && !listed_.empty()) && !is_cut_short_ &&
           Watchdog::interrupted() == 0;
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
    const Recurrence outcome = attempt_(rest, listed_.begin()[first + count - 1].cut_at, occurred);
    const bool is_shifted = std::ranges::any_of(rest, [&](const DiskLoss& loss) {
      return loss.cut_at > cut_at && !is_among(occurred.listed, loss);
    });
    shifted_ += is_shifted;
    is_undecided_ |= outcome == Recurrence::undecided;
    if (outcome != Recurrence::same_failure || is_shifted || Watchdog::interrupted() != 0)
      return false;
    listed_ = std::move(rest);
    return true;
  }

  std::vector<DiskLoss>& listed_;
  std::uint64_t runs_left_;
  const Attempt attempt_;
  int shifted_ = 0;  // Attempts that prove nothing, because a later power cut found other changes.
  bool is_undecided_ = false;  // Another failure has ended an attempt.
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
                        const sim::Overrides& overrides, const RunRecord& failure,
                        std::uint64_t runs_max, DiskLosses& losses,
                        const std::function<void()>& on_run) {
  const Reproducer reproducer(scenario, spec, failure, overrides);
  const auto attempt = [&](const std::vector<DiskLoss>& rest, sim::Time cut_at,
                           DiskLosses& occurred) {
    Variation variation{.overrides = overrides,
                        .on_event = std::bind_front(&DiskLosses::add, &occurred)};
    lose_only(rest, scenario, variation.overrides);
    const auto [recurrence, record] = reproducer.run(variation);
    if (on_run) on_run();
    // Each acknowledged write that is lost has the same key, even if another bug loses it.
    const bool is_other =
        recurrence == Recurrence::same_failure && !keeps_witness(failure, record, cut_at);
    return is_other ? Recurrence::no_failure : recurrence;
  };
  losses.has_complete_budget = runs_max >= kLossRunsMax;
  losses.is_minimal = LossReducer(losses.listed, runs_max, attempt).reduce();
}

}  // namespace ordeal::tools
