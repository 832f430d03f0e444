#include "tools/core/sweep/failure_groups.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "tools/core/run/verdict.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/sweep/fault_attribution.hpp"
#include "tools/core/sweep/fault_family.hpp"

namespace ordeal::tools {

std::string FailureGroup::needs_text() const {
  if (!has_sibling || !needs) return "";
  return " (needs " + (needs->empty() ? "no fault" : joined(*needs, " and ")) + ')';
}

std::size_t FailureGroups::index_of(FailureGroup group) {
  const auto has_key = [&](const FailureGroup& other) {
    return std::tie(other.key, other.verdict, other.expected, other.is_known) ==
           std::tie(group.key, group.verdict, group.expected, group.is_known);
  };
  const auto narrows = [&](const FailureGroup& other) {  // See FailureClassifier::classify().
    return group.needs && (!other.needs || (!group.needs->empty() &&
                                            std::ranges::includes(*other.needs, *group.needs)));
  };
  const auto is_same = [&](const FailureGroup& other) {
    return has_key(other) && (other.needs == group.needs || !group.needs || narrows(other));
  };
  if (groups_.size() >= kGroupsMax && std::ranges::none_of(groups_, is_same)) {
    group.key = {.cause = "other"};
    group.title.insert(0, "all further kinds, such as: ");
    group.needs.reset();
  }
  if (const auto same = std::ranges::find_if(groups_, is_same); same != groups_.end()) {
    if (narrows(*same)) same->needs = group.needs;
    return static_cast<std::size_t>(same - groups_.begin());
  }
  for (FailureGroup& other : groups_) {
    if (has_key(other)) other.has_sibling = group.has_sibling = true;
  }
  groups_.push_back(std::move(group));
  return groups_.size() - 1;
}

std::vector<std::size_t> FailureGroups::add(const RunRecord& record) {
  std::vector<std::size_t> indices;
  const bool is_accepted = record.verdict == RunVerdict::pass && record.expected;
  if (!is_accepted && !record.has(record.key)) {
    indices.push_back(index_of(
        {record.verdict, record.key, record.title, 0, record.seed, record.line, record.expected}));
  }
  for (const RunFailure& failure : record.failures) {
    const bool is_leading = failure.key == record.key;
    // An expected violation covers its consequences.
    if (record.expected && !is_leading && !failure.is_known) continue;
    const std::size_t index =
        index_of({failure.verdict, failure.key, failure.description, 0, record.seed, failure.line,
                  record.expected || failure.is_known, failure.is_known, failure.needs, false,
                  focus_for(record, failure.key), failure.without_other_faults,
                  failure.is_known ? sim::Overrides() : record.control_overrides});
    if (!std::ranges::contains(indices, index))
      indices.insert(is_leading ? indices.begin() : indices.end(), index);
  }
  for (const std::size_t index : indices) ++groups_[index].seeds;
  return indices;
}

void FailureClassifier::classify(RunRecord& record, const Reproducer& reproducer,
                                 const std::vector<KnownFailure>& known) {
  // The other failures are mostly consequences of the leading one, and would multiply its groups.
  const auto failure = std::ranges::find(record.failures, record.key, &RunFailure::key);
  if (failure == record.failures.end()) return;
  if (classes_.size() >= FailureGroups::kGroupsMax && !classes_.contains(record.key)) return;
  std::map<std::set<std::string>, RunRecord> runs;
  bool is_decided = true;
  const Reproducer cached([&](const Variation& variation) {
    const auto [run, is_new] = runs.try_emplace(variation.disabled_faults);
    if (is_new)
      run->second = reproducer.run({variation.disabled_faults, record.control_overrides}).record;
    is_decided &= run->second.events != 0;
    return Reproduction{
        run->second.has(record.key) ? Recurrence::same_failure : Recurrence::no_failure,
        run->second};
  });
  const Kinds needs = needs_of(*failure, record, cached, known_needs(known, record.key));
  std::vector<Kinds>& classes = classes_[record.key].needs;
  if (!std::ranges::contains(classes, needs)) {
    if (!is_decided) return;
    classes.push_back(needs);
  }
  failure->needs.emplace(needs.begin(), needs.end());
}

FailureClassifier::Kinds FailureClassifier::needs_of(RunFailure& failure, const RunRecord& record,
                                                     const Reproducer& reproducer,
                                                     const Kinds& known) {
  constexpr std::uint64_t kFirstTested = 32, kTestedEvery = 16;
  Classes& classes = classes_[failure.key];
  const bool is_tested = ++classes.failures <= kFirstTested || classes.failures % kTestedEvery == 0;
  Kinds left = effective_kinds(record.faults);
  Kinds removed;
  // Returns the remaining kinds that have the family of one of `kinds`.
  const auto like = [&](const Kinds& kinds) {
    Kinds found = left;
    std::erase_if(found, [&](const std::string& kind) {
      return !std::ranges::contains(kinds, fault_family(kind), fault_family);
    });
    return found;
  };
  const auto try_removing = [&](Kinds kinds) {
    if (kinds.empty()) return true;
    kinds.insert(removed.begin(), removed.end());
    Variation variation;
    // Without these faults, the run may last until a fault of a new kind causes the same failure.
    for (std::size_t tried = 0; std::exchange(tried, kinds.size()) < kinds.size();) {
      if (run_without_kinds(reproducer, record, kinds, variation) != Recurrence::same_failure)
        return false;
      for (const std::string& kind : effective_kinds(reproducer.run(variation).record.faults)) {
        if (!left.contains(kind)) kinds.insert(kind);
      }
    }
    removed = kinds;
    std::erase_if(left, [&](const std::string& kind) { return removed.contains(kind); });
    failure.without_other_faults = variation.all_overrides();
    return true;
  };
  if (!is_tested) {
    for (const Kinds& needs : classes.needs) {
      if (std::ranges::none_of(needs, [&](auto& kind) { return like({kind}).empty(); }))
        return needs;
    }
  }
  const bool may_need_none = classes.needs.empty() || std::ranges::contains(classes.needs, Kinds());
  if (may_need_none && try_removing(left)) return {};
  try_removing(known);
  for (Kinds& needs : classes.needs) {
    if (try_removing(like(needs))) continue;
    // The first failure may have needed a kind only for its timing, which hides that kind's bugs.
    if (needs.size() > 1)
      std::erase_if(needs, [&](const std::string& kind) { return try_removing(like({kind})); });
    return needs;
  }
  for (const std::string& kind : Kinds(left)) try_removing({kind});
  return left;
}

}  // namespace ordeal::tools
