#include "tools/analysis/shrink/needed_faults.hpp"

#include <algorithm>
#include <map>

#include "sim/faults/registry.hpp"

namespace ordeal::tools {
namespace {

std::span<const RunRecord::OperationSummary> witness_for(const FailureKey& key,
                                                         const RunRecord& record) {
  for (const RunRecord::CheckSummary& check : record.checks) {
    if (check.code == key.code && check.name == key.check) return check.witness;
  }
  return {};
}

// Returns the time of the first operation of the witness, or else that of the failure.
sim::Time onset_of(const FailureKey& key, const RunRecord& record) {
  sim::Time onset = failure_time(record, key);
  for (const RunRecord::OperationSummary& each : witness_for(key, record))
    onset = std::min(onset, sim::Time{sim::Duration(each.invoked_ns)});
  return onset;
}

class FamilySearch {
 public:
  FamilySearch(const Reproducer& reproducer, const RunRecord& original, std::uint64_t runs_max)
      : reproducer_(reproducer), original_(original), runs_max_(runs_max) {
    for (const RunRecord::FaultSummary& fault : original.faults) {
      if (!is_late(fault)) kept_.insert(fault_family(fault.kind));
    }
  }

  // If a run shows two bugs, the key survives the removal of either one's faults. The family whose
  // removal moves the failure least belongs to the other bug, and so goes first.
  NeededFaults find() {
    std::set<std::pair<sim::Duration, std::string>> order;
    for (const std::string& family : kept_) {
      const RunRecord* other = failure_with(kept_without(family));
      if (other == nullptr) continue;
      const sim::Duration shift =
          onset_of(original_.key, *other) - onset_of(original_.key, original_);
      order.emplace(std::chrono::abs(shift), family);
    }
    for (const auto& [shift, family] : order) try_to_keep_only(kept_without(family));
    // A family may seem needed only because it affects the timing.
    for (const std::string& family : Families(kept_)) {
      if (kept_.size() > 1) try_to_keep_only({family});
    }
    if (faults_other_than(kept_) != found_.unneeded) try_to_keep_only(kept_);
    return found_;
  }

 private:
  using Families = std::set<std::string>;

  bool is_late(const RunRecord::FaultSummary& fault) const {
    return sim::Time{sim::Duration(fault.began_ns)} > failure_time(original_, original_.key);
  }

  Families kept_without(const std::string& family) const {
    Families rest = kept_;
    rest.erase(family);
    return rest;
  }

  std::set<std::string> faults_other_than(const Families& families) const {
    std::set<std::string> ids;
    for (const RunRecord::FaultSummary& fault : original_.faults) {
      if (is_late(fault) || !families.contains(fault_family(fault.kind))) ids.insert(fault.id);
    }
    return ids;
  }

  // Returns the run with only these families, or null unless it has the failure.
  const RunRecord* failure_with(const Families& families) {
    const auto [run, is_new] = runs_.try_emplace(families);
    if (is_new && runs_.size() <= runs_max_)
      run->second = reproducer_.run({faults_other_than(families)});
    return run->second.recurrence == Recurrence::same_failure ? &run->second.record : nullptr;
  }

  void try_to_keep_only(const Families& families) {
    const RunRecord* other = failure_with(families);
    if (other == nullptr) return;
    if (families.empty() && !recurs_without_faults(*reduced_, *other)) {
      found_.is_masked = true;
      return;
    }
    reduced_ = other;
    kept_ = families;
    found_.unneeded = faults_other_than(kept_);
  }

  const Reproducer& reproducer_;
  const RunRecord& original_;
  const std::uint64_t runs_max_;
  std::map<Families, Reproduction> runs_;
  Families kept_;
  const RunRecord* reduced_ = &original_;  // The run with only `kept_`.
  NeededFaults found_;
};

}  // namespace

bool keeps_witness(const RunRecord& original, const RunRecord& other, sim::Time time) {
  using Summary = RunRecord::OperationSummary;
  return std::ranges::all_of(witness_for(original.key, original), [&](const Summary& each) {
    return each.invoked_ns >= time.time_since_epoch().count() ||
           std::ranges::contains(witness_for(original.key, other), each.operation,
                                 &Summary::operation);
  });
}

bool recurs_without_faults(const RunRecord& original, const RunRecord& other) {
  const sim::Duration first_fault(original.faults.empty() ? 0 : original.faults.front().began_ns);
  return other.has(original.key) && keeps_witness(original, other, sim::Time{first_fault});
}

NeededFaults find_needed_faults(const Reproducer& reproducer, const RunRecord& original,
                                std::uint64_t runs_max) {
  return FamilySearch(reproducer, original, runs_max).find();
}

}  // namespace ordeal::tools
