#include "checkers/linearizability/shrink_witness.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "checkers/leave_out.hpp"
#include "checkers/stop.hpp"

namespace ordeal::checkers {
namespace {

class WitnessShrinker {
 public:
  using Ids = WitnessClosure::Ids;

  WitnessShrinker(const History& history, const ModelRow& model, const CheckOptions& options,
                  const ObjectViolation& violation)
      : history_(history),
        model_(model),
        options_(options),
        violation_(violation),
        steps_left_(std::min(options.steps_max, std::max(kStepsMin, options.steps_max / kShare))),
        ids_(begun_before(model.tells_uses ? violation.ids : violation.suspects, violation.end)),
        closure_(history, model, options.semantics, ids_, violation.order) {}

  struct Shrunk {
    Ids ids;
    bool is_minimal = false;
  };

  Shrunk shrink() {
    if (!options_.shrink) return {closure_.closed(violation_.suspects)};
    // A minimal set stays as it is, so a witness that is checked by itself is its own witness.
    if (is_minimal(ids_)) return {ids_, true};
    Shrunk best = shrink(false);
    // Sources that were certainly overwritten are mostly not missed. Where they are, a member that
    // makes the rest a proof may do nothing else, so both ways are tried and the smaller one kept.
    if (model_.is_written_over && keeps_time() && best.ids.size() <= kTriedMax && may_try()) {
      Shrunk other = shrink(true);
      const bool is_smaller = other.ids.size() < best.ids.size();
      if (other.is_minimal != best.is_minimal ? other.is_minimal : is_smaller) best = other;
    }
    return best;
  }

 private:
  // A smaller witness is worth less time than a verdict: it gets a share of the budget.
  static constexpr std::uint64_t kShare = 10;
  static constexpr std::uint64_t kStepsMin = 1'000'000;
  static constexpr std::uint64_t kStepsPerTry = 300'000;
  static constexpr std::uint64_t kStepsOfDecision = 4;  // per operation, about
  static constexpr std::size_t kTriedMax = 256;         // above it, not each member is tried

  bool keeps_time() const { return violation_.order == ObjectOrder::kRealTime; }
  bool may_try() const { return steps_left_ > 0 && !is_stopped(); }

  Ids begun_before(std::span<const OperationId> ids, EventNumber end) const {
    return {ids.begin(), std::ranges::partition_point(ids, [&](OperationId id) {
              return history_.operation(id).invoke_event < end;
            })};
  }

  // Returns the code of the pattern that the set shows, "" if it is invalid otherwise, and nullopt
  // if it is valid or that cannot be decided soon. Without `may_search` only shortcuts are asked.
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
    has_given_up_ |= outcome && outcome->verdict == Verdict::kUnknown;
    if (!outcome || outcome->verdict != Verdict::kInvalid) return std::nullopt;
    if (all[outcome->stuck_at].complete_event > violation_.end) return std::nullopt;
    return outcome->pattern;
  }

  // Patterns are about values that are written over.
  std::string_view pattern_of(const Ids& set) {
    return model_.is_written_over ? fault_of(set, false).value_or("") : "";
  }

  Shrunk shrink(bool overwritten) {
    Ids set = closure_.closed(closure_.units_of(violation_.suspects), overwritten);
    // Keeps the kind of violation, unless a smaller part is invalid for another reason.
    if (const auto pattern = pattern_of(set); !pattern.empty())
      leave_out_units(set, overwritten, pattern);
    leave_out_units(set, overwritten, "");
    if (set.size() > kTriedMax)
      return {set, !model_.is_written_over && !has_given_up_ && may_try()};
    if (const Ids lean = trimmed(set); is_minimal(lean)) return {lean, true};
    return {set, is_minimal(set)};
  }

  // The members that change nothing. Empty if values are written over: what a read needs of such an
  // object depends on the other members.
  Ids readers_of(Ids set) const {
    std::erase_if(set, [&](OperationId id) {
      return model_.is_written_over || !closure_.uses(id).changes.empty();
    });
    return set;
  }

  // The units but for those that a reader needs: leaving these out would be of no use.
  Ids roots_of(const Ids& set) const {
    const Ids needed = closure_.closed(readers_of(set));
    Ids units = closure_.units_of(set);
    std::erase_if(units, [&](OperationId id) {
      return std::ranges::binary_search(needed, id) && !closure_.uses(id).changes.empty();
    });
    return units;
  }

  // Keeps the set invalid, and with this pattern unless that is empty.
  void leave_out_units(Ids& set, bool overwritten, std::string_view pattern) {
    const auto fails = [&](std::span<const OperationId> fewer) {
      Ids closed = closure_.closed(fewer, overwritten);
      if (closed.empty() || closed.size() >= set.size()) return false;
      const auto fault = fault_of(closed, pattern.empty());
      if (!fault || (!pattern.empty() && fault != pattern)) return false;
      set = std::move(closed);
      return true;
    };
    // The last unit is often invalid by itself, or with a few before it.
    const Ids roots = roots_of(set);
    for (std::size_t count = 1; count < roots.size() && may_try(); count *= 2) {
      if (fails(std::span(roots).last(count))) break;
    }
    for (std::size_t size = set.size() + 1; set.size() < size && may_try();) {
      size = set.size();
      leave_out(roots_of(set), fails, [&] { return may_try(); });
      // A reader may be of no use, although some of what it needs is.
      for (const OperationId reader : readers_of(set)) {
        if (may_try()) fails(closure_.units_of(closure_.without(set, reader)));
      }
    }
  }

  // Leaves out what was invoked after the violation, and what the proof does not need.
  Ids trimmed(Ids set) {
    for (const OperationId last : set) {
      const Ids early = begun_before(set, history_.operation(last).complete_event);
      // An append that came too late is what explains the read of it.
      const auto is_missed = [&](OperationId id) {
        return closure_.uses(id).needs.empty() && is_only_source(early, id);
      };
      const std::span late = std::span(set).subspan(early.size());
      if (late.empty() || (!model_.is_written_over && std::ranges::any_of(late, is_missed)))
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

  // Without it the witness would be a proof, but would say that nobody wrote what was written.
  bool is_only_source(const Ids& rest, OperationId id) const {
    const auto& changes = closure_.uses(id).changes;
    const auto is_source_too = [&](OperationId other) {
      const auto& theirs = closure_.uses(other).changes;
      return std::ranges::find_first_of(theirs, changes) != theirs.end();
    };
    const bool is_told = !model_.is_written_over && !closure_.takes_part(id);  // each that failed
    return closure_.is_needed(rest, id) && (is_told || std::ranges::none_of(rest, is_source_too));
  }

  bool is_minimal(const Ids& set) {
    const auto is_of_use = [&](OperationId id) {
      return closure_.takes_part(id) || closure_.is_needed(set, id);
    };
    if (set.size() > kTriedMax || !std::ranges::all_of(set, is_of_use)) return false;
    // The latest units are the most likely to be of no use.
    const Ids units = closure_.units_of(set);
    has_given_up_ = false;
    return std::all_of(units.rbegin(), units.rend(), [&](OperationId id) {
      const Ids rest = closure_.without(set, id);
      return rest.empty() || closure_.is_needed(rest, id) ||
             (!fault_of(rest) && !has_given_up_ && may_try());
    });
  }

  const History& history_;
  const ModelRow& model_;
  const CheckOptions& options_;
  const ObjectViolation& violation_;
  std::uint64_t steps_left_;
  bool has_given_up_ = false;  // some set could not be decided, since is_minimal() began
  Ids ids_;
  WitnessClosure closure_;
};

}  // namespace

void shrink_witness(const History& history, const ModelRow& model, const CheckOptions& options,
                    const ObjectViolation& violation, Report& report) {
  auto shrunk = WitnessShrinker(history, model, options, violation).shrink();
  report.witness = std::move(shrunk.ids);
  report.witness_is_minimal = shrunk.is_minimal;
}

}  // namespace ordeal::checkers
