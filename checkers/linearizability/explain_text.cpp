#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/linearizability/explain.hpp"
#include "checkers/linearizability/text_states.hpp"
#include "checkers/models/key_value.hpp"

namespace ordeal::checkers {
namespace {

// Explains why the strings read in a witness are impossible. Method arguments are positions in the
// SearchTask.
class TextReasons {
 public:
  TextReasons(const ObjectWitness& witness, const TextStates& states)
      : witness_(witness), task_(witness.task), states_(states) {}

  ObjectExplanation find() const {
    const auto impossible = states_.impossible();
    if (impossible.size() == 1) return unwritten(impossible[0]);
    if (impossible.size() == 2) return disagreeing(impossible[0], impossible[1]);
    std::vector<OperationId> order;
    const auto conflict = order_zones(task_, states_.zone_positions(), order);
    if (!conflict) return {};
    const std::uint32_t chain = states_.zone_positions()[conflict->earlier].chain;
    if (chain == states_.zone_positions()[conflict->later].chain) {
      return backwards(conflict->earlier, conflict->later);
    }
    const Zone a = conflict->of_earlier;
    const Zone b = conflict->of_later;
    if (chain == ZonePosition::kInitialChain) return came_back(a, b, true);
    // The string that reappeared is the one whose last operation was invoked later.
    return a.last_to_begin > b.last_to_begin ? came_back(a, b, false) : came_back(b, a, false);
  }

 private:
  using Position = std::uint32_t;

  OperationId id(Position position) const { return task_.id(position); }
  bool is_read(Position position) const {
    return task_.operation(position).function == Function::read;
  }
  // Returns `position` if it is a read, otherwise the first read that observes that write, or
  // kNoOperationId if there is none.
  Position read_of(Position position) const {
    return is_read(position) ? position : states_.zone_positions()[position].shown_by;
  }

  ObjectReason returned(Position read) const {
    return {"{0} returned {0:text} ({0:ended}).", {id(read)}};
  }
  ObjectReason precedes(Position first, Position second) const {
    return {"{0} was over ({0:ended}) before {1} began ({1:began}).", {id(first), id(second)}};
  }

  ObjectExplanation unwritten(Position read) const {
    ObjectExplanation found{kUnwrittenValue, id(read), {returned(read)}};
    const auto add_reason = [&](const ObjectReason& reason) {
      return found.reasons.push_back(reason), found;
    };
    const KeyValue model{task_.semantics};
    const TextStates::Decomposition decomposition = states_.decompose(read);
    const std::string rest = model.text_of(task_.operation(read).output).substr(decomposition.size);
    for (auto at = decomposition.writes.begin(); rest.empty() && at != decomposition.writes.end();
         ++at) {
      if (std::find(decomposition.writes.begin(), at, *at) != at) {
        found.code = kElementDuplicated;
        return add_reason({"{0} happened once, and appears twice.", {id(*at)}});
      }
      if (at != decomposition.writes.begin() && task_.operation(*at).function == Function::write) {
        return add_reason({"{0} replaces the entire previous string.", {id(*at)}});
      }
    }
    add_reason({decomposition.size == 0
                    ? "Nothing that was put or appended begins like {0:rest}."
                    : "Nothing that was put or appended begins like {0:rest}, which comes "
                      "after the first {1:#character}.",
                {id(read), as_number(decomposition.size)}});
    for (const OperationId failed : witness_.members) {
      const std::string written = model.text_of(witness_.op(failed).input);
      if (witness_.takes_part(failed) || written.empty() || !rest.starts_with(written)) continue;
      add_reason({"{0} failed: it did not happen.", {failed}});
    }
    return found;
  }

  ObjectExplanation disagreeing(Position a, Position b) const {
    ObjectExplanation found{kReadsDisagree, id(b), {returned(a), returned(b)}};
    const std::vector<Position> first = states_.decompose(a).writes;
    const std::vector<Position> second = states_.decompose(b).writes;
    const auto [in_first, in_second] = std::ranges::mismatch(first, second);
    if (in_first == first.end() || in_second == second.end()) return found;
    const bool has_moved =
        in_first != first.begin() && std::find(in_second, second.end(), *in_first) != second.end();
    found.reasons.push_back({has_moved ? "{0} happened once, and stands at two places."
                                       : "Each part of them was put or appended once, so neither "
                                         "text can have become the other, or come back.",
                             {id(*in_first)}});
    return found;
  }

  // The string read orders `x` before `y`, but `y` completed before `x` was invoked.
  ObjectExplanation backwards(Position x, Position y) const {
    if (!is_read(x)) {
      return {is_read(y) ? kUnwrittenValue : kElementOutOfOrder,
              id(read_of(y)),
              {precedes(y, x),
               returned(read_of(y)),
               {is_read(y) ? "{0} is in it all the same." : "{0} stands before {1} there.",
                {id(x), id(y)}}}};
    }
    std::vector<ObjectReason> reasons = {precedes(y, x), returned(x)};
    if (!is_read(y)) reasons.push_back({"{0} is not in it.", {id(y)}});
    reasons.push_back(returned(read_of(y)));
    reasons.push_back({"The shorter string grew into the longer, so it had to be read first."});
    return {kStaleRead, id(x), reasons};
  }

  // The string of zone `a` was observed after that of `b`, and also before it (or was the initial
  // state).
  ObjectExplanation came_back(Zone a, Zone b, bool is_initial) const {
    std::vector<ObjectReason> reasons;
    if (!is_initial) reasons.push_back(precedes(a.first_to_end, b.last_to_begin));
    reasons.push_back(precedes(b.first_to_end, a.last_to_begin));
    std::vector<Position> reported;
    for (const Position end : {a.last_to_begin, a.first_to_end, b.first_to_end, b.last_to_begin}) {
      if (is_initial && end != a.last_to_begin && end != b.first_to_end) continue;
      if (read_of(end) == kNoOperationId || std::ranges::count(reported, read_of(end)) > 0)
        continue;
      reasons.push_back(returned(reported.emplace_back(read_of(end))));
    }
    reasons.push_back(
        {!is_initial ? "Each of them was put or appended once: what was replaced, or had something "
                       "appended that is not in it, never comes back."
         : is_read(b.first_to_end)
             ? "That was the string before any put, and the text that {0} returned is not in it."
             : "That was the string before any put, and {0} is not in it.",
         {id(b.first_to_end)}});
    return {b.first_to_end == b.last_to_begin ? kStaleRead : kValueReappeared,
            id(reported.empty() ? a.last_to_begin : reported.front()), reasons};
  }

  const ObjectWitness& witness_;
  const SearchTask& task_;
  const TextStates& states_;
};

}  // namespace

ObjectExplanation object_rules::impossible_text(const ObjectWitness& witness) {
  const auto states = TextStates::of(witness.task);
  return states && states->has_all_reads() ? TextReasons(witness, *states).find()
                                           : ObjectExplanation();
}

}  // namespace ordeal::checkers
