#include "checkers/linearizability/shrink_witness.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "checkers/core/minimize_operations.hpp"
#include "checkers/core/stop.hpp"

namespace ordeal::checkers {
namespace {

class WitnessShrinker {
 public:
  using Ids = WitnessClosure::Ids;

  WitnessShrinker(const History& history, const ModelSpec& model, const CheckOptions& options,
                  const ObjectViolation& violation)
      : history_(history),
        model_(model),
        options_(options),
        violation_(violation),
        steps_left_(std::min(options.steps_max, std::max(kStepsMin, options.steps_max / kShare))),
        ids_(begun_before(model.reports_uses ? violation.ids : violation.suspects, violation.end)),
        closure_(history, model, options.semantics, ids_, violation.order) {}

  struct ShrinkResult {
    Ids ids;
    bool is_minimal = false;
  };

  ShrinkResult shrink() {
    if (!options_.shrink) return {closure_.closed(violation_.suspects)};
    // A minimal set is left unchanged, so checking a witness on its own yields the same witness.
    if (is_minimal(ids_)) return {ids_, true};
    ShrinkResult best = shrink(false);
    // Sources that were certainly overwritten can usually be omitted. Omitting them, however, may
    // require a member whose only purpose is to keep the rest a proof. Try both ways and keep the
    // smaller witness.
    if (model_.updates_overwrite && keeps_time() && best.ids.size() <= kTriedMax && may_try()) {
      ShrinkResult other = shrink(true);
      const bool is_smaller = other.ids.size() < best.ids.size();
      if (other.is_minimal != best.is_minimal ? other.is_minimal : is_smaller) best = other;
    }
    return best;
  }

 private:
  // A smaller witness matters less than the verdict, so shrinking gets only a fraction of the
  // budget.
  static constexpr std::uint64_t kShare = 10;
  static constexpr std::uint64_t kStepsMin = 1'000'000;
  static constexpr std::uint64_t kStepsPerTry = 300'000;
  static constexpr std::uint64_t kStepsOfDecision = 4;  // approximate cost per operation
  static constexpr std::size_t kTriedMax = 256;  // larger sets are not tried member by member

  bool keeps_time() const { return violation_.order == ObjectOrder::real_time; }
  bool may_try() const { return steps_left_ > 0 && !is_stopped(); }

  Ids begun_before(std::span<const OperationId> ids, EventNumber end) const {
    return {ids.begin(), std::ranges::partition_point(ids, [&](OperationId id) {
              return history_.operation(id).invoke_event < end;
            })};
  }

  // Checks `set`. Returns the code of its anomaly pattern, "" if it is invalid without a known
  // pattern, or nullopt if it is valid or cannot be decided quickly. If `may_search` is false, uses
  // only the specialized algorithms.
  std::optional<std::string_view> fault_of(const Ids& set, bool may_search = true) {
    const auto all = history_.operations();
    const Semantics& semantics = options_.semantics;
    const SearchLimits limits{std::min(steps_left_, kStepsPerTry), options_.memory_max};
    std::optional<SearchOutcome> outcome;
    if (keeps_time() && violation_.end == kNever)
      outcome = model_.decide(all, set, semantics, limits);
    if (!outcome && may_search) {
      outcome = keeps_time() ? model_.search(all, set, semantics, limits)
                             : model_.search_sequential(all, set, semantics, limits);
    }
    steps_left_ -=
        std::min(steps_left_, set.size() * kStepsOfDecision + (outcome ? outcome->steps : 0));
    has_given_up_ |= outcome && outcome->verdict == Verdict::unknown;
    if (!outcome || outcome->verdict != Verdict::invalid) return std::nullopt;
    if (all[outcome->stuck_at].complete_event > violation_.end) return std::nullopt;
    return outcome->pattern;
  }

  // Patterns exist only for models whose values are overwritten.
  std::string_view pattern_of(const Ids& set) {
    return model_.updates_overwrite ? fault_of(set, false).value_or("") : "";
  }

  ShrinkResult shrink(bool overwritten) {
    Ids set = closure_.closed(closure_.units_of(violation_.suspects), overwritten);
    // Preserve the kind of violation first, then look for a smaller subset that is invalid for any
    // reason.
    if (const auto pattern = pattern_of(set); !pattern.empty())
      leave_out_units(set, overwritten, pattern);
    leave_out_units(set, overwritten, "");
    if (set.size() > kTriedMax)
      return {set, !model_.updates_overwrite && !has_given_up_ && may_try()};
    if (const Ids lean = trimmed(set); is_minimal(lean)) return {lean, true};
    return {set, is_minimal(set)};
  }

  // Returns the read-only members. Empty for models whose values are overwritten, where a read's
  // dependencies vary with the other members.
  Ids readers_of(Ids set) const {
    std::erase_if(set, [&](OperationId id) {
      return model_.updates_overwrite || !closure_.uses(id).changes.empty();
    });
    return set;
  }

  // Returns the units of `set`, excluding updates that a reader depends on, since the closure would
  // add those back.
  Ids roots_of(const Ids& set) const {
    const Ids needed = closure_.closed(readers_of(set));
    Ids units = closure_.units_of(set);
    std::erase_if(units, [&](OperationId id) {
      return std::ranges::binary_search(needed, id) && !closure_.uses(id).changes.empty();
    });
    return units;
  }

  // Removes units from `set` while it stays invalid and, unless `pattern` is empty, still shows
  // that pattern.
  void leave_out_units(Ids& set, bool overwritten, std::string_view pattern) {
    const auto fails = [&](std::span<const OperationId> fewer) {
      Ids closed = closure_.closed(fewer, overwritten);
      if (closed.empty() || closed.size() >= set.size()) return false;
      const auto fault = fault_of(closed, pattern.empty());
      if (!fault || (!pattern.empty() && fault != pattern)) return false;
      set = std::move(closed);
      return true;
    };
    // The last unit is often invalid on its own or with a few predecessors.
    const Ids roots = roots_of(set);
    for (std::size_t count = 1; count < roots.size() && may_try(); count *= 2) {
      if (fails(std::span(roots).last(count))) break;
    }
    for (std::size_t size = set.size() + 1; set.size() < size && may_try();) {
      size = set.size();
      minimize_operations(roots_of(set), fails, [&] { return may_try(); });
      // A reader may be unnecessary even though some of its dependencies are necessary.
      for (const OperationId reader : readers_of(set)) {
        if (may_try()) fails(closure_.units_of(closure_.without(set, reader)));
      }
    }
  }

  // Removes operations invoked after the violation and operations that the proof does not need.
  Ids trimmed(Ids set) {
    for (const OperationId last : set) {
      const Ids early = begun_before(set, history_.operation(last).complete_event);
      // Keep an append that was invoked too late, because it explains the read that returned its
      // value.
      const auto is_missed = [&](OperationId id) {
        return closure_.uses(id).needs.empty() && is_only_source(early, id);
      };
      const std::span late = std::span(set).subspan(early.size());
      if (late.empty() || (!model_.updates_overwrite && std::ranges::any_of(late, is_missed)))
        continue;
      if (!closure_.is_proof(early) || !fault_of(early)) continue;
      set = early;
      break;
    }
    const std::string_view pattern = pattern_of(set);
    for (std::size_t at = 0; at < set.size() && may_try();) {
      Ids rest = set;
      rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(at));
      const bool may_go =
          !rest.empty() && !is_only_source(rest, set[at]) && closure_.is_proof(rest);
      if (may_go && fault_of(rest) == pattern) {
        set = std::move(rest);
        at = 0;
      } else {
        ++at;
      }
    }
    return set;
  }

  // Returns true if `id` is the only source of a value observed in `rest`. The witness would remain
  // a proof without it, but would wrongly suggest that the value was never written.
  bool is_only_source(const Ids& rest, OperationId id) const {
    const auto& changes = closure_.uses(id).changes;
    const auto is_source_too = [&](OperationId other) {
      const auto& theirs = closure_.uses(other).changes;
      return std::ranges::find_first_of(theirs, changes) != theirs.end();
    };
    // keep every failed source
    const bool is_specified = !model_.updates_overwrite && !closure_.takes_part(id);
    return closure_.is_needed(rest, id) &&
           (is_specified || std::ranges::none_of(rest, is_source_too));
  }

  bool is_minimal(const Ids& set) {
    const auto is_useful = [&](OperationId id) {
      return closure_.takes_part(id) || closure_.is_needed(set, id);
    };
    if (set.size() > kTriedMax || !std::ranges::all_of(set, is_useful)) return false;
    // The latest units are the most likely to be unnecessary.
    const Ids units = closure_.units_of(set);
    has_given_up_ = false;
    return std::all_of(units.rbegin(), units.rend(), [&](OperationId id) {
      const Ids rest = closure_.without(set, id);
      return rest.empty() || closure_.is_needed(rest, id) ||
             (!fault_of(rest) && !has_given_up_ && may_try());
    });
  }

  const History& history_;
  const ModelSpec& model_;
  const CheckOptions& options_;
  const ObjectViolation& violation_;
  std::uint64_t steps_left_;
  bool has_given_up_ = false;  // a check was inconclusive since is_minimal() started
  Ids ids_;
  WitnessClosure closure_;
};

}  // namespace

void shrink_witness(const History& history, const ModelSpec& model, const CheckOptions& options,
                    const ObjectViolation& violation, Report& report) {
  auto shrunk = WitnessShrinker(history, model, options, violation).shrink();
  report.witness = std::move(shrunk.ids);
  report.witness_is_minimal = shrunk.is_minimal;
}

}  // namespace ordeal::checkers
