#include <algorithm>
#include <array>

#include "checkers/core/codes.hpp"
#include "checkers/linearizability/explain.hpp"
#include "checkers/linearizability/register_refutation.hpp"
#include "checkers/linearizability/witness_closure.hpp"
#include "checkers/models/register.hpp"

namespace ordeal::checkers {
namespace {

// Converts a Refutation into explanatory sentences.
class RefutationReasons {
 public:
  RefutationReasons(const ObjectWitness& witness, const Refutation& refutation)
      : witness_(witness),
        refutation_(refutation),
        model_{witness.task.semantics},
        culprit_(refutation.culprit),
        is_read_(witness.op(culprit_).function == Function::read),
        value_(*model_.observed(witness.op(culprit_))),
        found_{refutation.code, culprit_, {}, ObjectExplanation::Naming::one_read} {}

  ObjectExplanation find() {
    if (refutation_.kind == RefutationKind::never_written) explain_never_written();
    if (refutation_.kind == RefutationKind::overwritten)
      explain_overwritten(*refutation_.overwriter);
    if (refutation_.kind == RefutationKind::excess_cas) explain_excess_cas();
    return found_;
  }

 private:
  const Operation& op(OperationId id) const { return witness_.op(id); }
  void add_reason(const ObjectReason& reason) { found_.reasons.push_back(reason); }

  // Returns the operations in `ids` that write the value observed by the culprit. `take_part`
  // selects the participating or the non-participating (failed) ones.
  std::vector<OperationId> writers(std::span<const OperationId> ids, bool take_part) const {
    std::vector<OperationId> found;
    for (const OperationId id : ids) {
      const bool writes = !model_.is_read_only(op(id)) && op(id).input == value_;
      if (writes && witness_.takes_part(id) == take_part) found.push_back(id);
    }
    return found;
  }

  void explain_never_written() {
    add_reason({is_read_ ? "The read returned {1} ({0:ended})."
                         : "{0} succeeded ({0:ended}), so the value was {1} at some earlier time.",
                {culprit_, value_}});
    const std::vector<OperationId> late = writers(witness_.all, true);
    const std::vector<OperationId> failed = writers(witness_.all, false);
    if (!late.empty()) {
      add_reason({"{0}, the first write of {1}, began at {0:began}, after {2} had returned.",
                  {late[0], value_, culprit_}});
    }
    if (!failed.empty()) add_reason({"{0} failed ({0:ended}): it did not happen.", {failed[0]}});
    if (late.empty() && failed.empty()) add_reason({"Nothing ever wrote {0}.", {value_}});
    add_reason({"The initial value is {0}, so {1} was never there to be {2}.",
                {model_.semantics.initial, value_, is_read_ ? "read" : "replaced"}});
  }

  void explain_overwritten(OperationId overwriter) {
    const bool saw = op(overwriter).function == Function::read;
    if (saw || refutation_.sighting) found_.naming = ObjectExplanation::Naming::brief;
    const Value newer = saw ? op(overwriter).output : op(overwriter).input;
    add_reason(
        {saw ? "{0} returned {2} ({0:ended}) before {1} began ({1:began}), so {1} must see {2} or "
               "something newer."
             : "{0} returned ({0:ended}) before {1} began ({1:began}), so {1} must see it or "
               "something newer.",
         {overwriter, culprit_, newer}});
    explain_not_rewritten(overwriter);
    // Check whether another write may have taken effect between the overwriter and the culprit.
    const bool may_be_newer = std::ranges::any_of(witness_.all, [&](OperationId id) {
      return id != culprit_ && !model_.is_read_only(op(id)) && witness_.takes_part(id) &&
             op(id).invoke_event < op(culprit_).complete_event &&
             op(id).effect_before() > op(overwriter).invoke_event && op(id).input != value_ &&
             op(id).input != newer;
    });
    add_reason({is_read_ ? "So {0} had to return {1}{2}. It returned {3}."
                         : "So the value was {1}{2}. The cas needed {3}, yet it succeeded.",
                {culprit_, newer, may_be_newer ? " or something newer" : "", value_}});
  }

  // Explains why the old value took effect before the overwriter was invoked and cannot reappear.
  void explain_not_rewritten(OperationId overwriter) {
    std::vector<OperationId> sources = writers(witness_.members, true);
    std::erase_if(
        sources, [&](OperationId id) { return op(id).invoke_event > op(culprit_).complete_event; });
    if (const auto sighting = refutation_.sighting) {
      return add_reason({op(*sighting).function == Function::read
                             ? "Nothing wrote {0} again: its only write, {1}, had taken effect by "
                               "{2:ended}, when {2} returned it, before {3} began ({3:began})."
                             : "Nothing wrote {0} again: its only write, {1}, had taken effect by "
                               "{2:ended}, when {2} found it, before {3} began ({3:began}).",
                         {value_, sources[0], *sighting, overwriter}});
    }
    if (sources.empty()) {
      return add_reason({"{0} was the initial value, and nothing wrote it again.", {value_}});
    }
    const OperationId last =
        std::ranges::max(sources, {}, [&](OperationId id) { return op(id).complete_event; });
    add_reason(
        {sources.size() == 1
             ? "Nothing wrote {0} again: its only write returned at {1:ended}, before {2} began "
               "({2:began}), and no write of {0} is pending."
             : "Nothing wrote {0} again: its last of {3} writes returned at {1:ended}, before {2} "
               "began ({2:began}), and no write of {0} is pending.",
         {value_, last, overwriter, as_number(sources.size())}});
  }

  void explain_excess_cas() {
    const std::size_t writes = writers(witness_.members, true).size();
    const std::size_t replaced = refutation_.replacers.size() + 1;
    add_reason(
        {"A cas that replaces {0} uses it up: {0} must be written again before another can "
         "succeed.",
         {value_}});
    const char* were_made = writes == 1 ? "wrote it" : "of it were made";
    add_reason({value_ != model_.semantics.initial ? "{1:#write} {2}."
                : writes == 0 ? "{0} is the initial value, and nothing wrote it again."
                              : "{0} is the initial value, and {1:#write} {2}.",
                {value_, as_number(writes), were_made}});
    add_reason(
        {"{0} cas that replace {1} succeeded: one too many.", {as_number(replaced), value_}});
  }

  const ObjectWitness& witness_;
  const Refutation& refutation_;
  Register model_;
  OperationId culprit_;
  bool is_read_;
  Value value_;  // the value that the culprit observed
  ObjectExplanation found_;
};

// A register value, with the first of its operations to complete and the last to be invoked.
struct ValueZone {
  Value value;
  std::uint64_t writers = 0;
  const Participant* first = nullptr;
  const Participant* last = nullptr;
};

// Returns the zones of the values that were observed and written exactly once, in order of first
// observation.
std::vector<ValueZone> zones_of_values(const SearchTask& task) {
  const Register model{task.semantics};
  ValueIndex values;
  for (const Participant& participant : task.participants) {
    if (const auto seen = model.observed(task.operations[participant.id])) values.id_of(*seen);
  }
  std::vector<ValueZone> zones(values.size());
  for (const Participant& participant : task.participants) {
    const auto add = [&](Value value, bool writes) {
      if (values.id_of(value) >= zones.size()) return;
      ValueZone& zone = zones[values.id_of(value)];
      const bool is_first = zone.first == nullptr || participant.completed < zone.first->completed;
      zone = {value, zone.writers + writes, is_first ? &participant : zone.first, &participant};
    };
    const Operation& operation = task.operations[participant.id];
    if (!model.is_read_only(operation)) add(operation.input, true);
    const auto seen = model.observed(operation);
    if (seen && participant.is_required()) add(*seen, false);
  }
  std::erase_if(zones, [&](const ValueZone& zone) {
    return zone.writers != 1 || zone.value == task.semantics.initial;
  });
  return zones;
}

ObjectReason if_written_first(const ObjectWitness& witness, const ValueZone& older,
                              const ValueZone& newer) {
  constexpr std::array kForms = {
      "If {0} was written first, {1} had replaced it when {2} ended ({2:ended}): before {3} began "
      "({3:began}).",
      "If {0} was written first, {1} had replaced it when {2} ended ({2:ended}): before {3}, which "
      "returned {0}, began ({3:began}).",
      "If {0} was written first, {1} had replaced it when {2}, which returned {1}, ended "
      "({2:ended}): before {3} began ({3:began}).",
      "If {0} was written first, {1} had replaced it when {2}, which returned {1}, ended "
      "({2:ended}): before {3}, which returned {0}, began ({3:began})."};
  const auto reads = [&](OperationId id) { return witness.op(id).function == Function::read; };
  return {kForms[(reads(newer.first->id) ? 2U : 0U) + (reads(older.last->id) ? 1U : 0U)],
          {older.value, newer.value, newer.first->id, older.last->id}};
}

}  // namespace

ObjectExplanation object_rules::register_pattern(const ObjectWitness& witness) {
  const auto refutation = refute_register(witness.task);
  return refutation ? RefutationReasons(witness, *refutation).find() : ObjectExplanation();
}

ObjectExplanation object_rules::alternating_reads(const ObjectWitness& witness) {
  const std::vector<ValueZone> zones = zones_of_values(witness.task);
  for (auto a = zones.begin(); a != zones.end(); ++a) {
    for (auto b = a + 1; b != zones.end(); ++b) {
      if (a->first->completed > b->last->invoked || b->first->completed > a->last->invoked)
        continue;
      const OperationId last = std::max(a->last->id, b->last->id);
      return {witness.op(last).function == Function::cas ? kImpossibleCas : kValueReappeared,
              last,
              {{"Each of {0} and {1} was written once.", {a->value, b->value}},
               if_written_first(witness, *a, *b),
               if_written_first(witness, *b, *a),
               {"So one of the two came back after it had been replaced."}},
              ObjectExplanation::Naming::brief};
    }
  }
  return {};
}

ObjectExplanation object_rules::impossible_read_in_transaction(const ObjectWitness& witness) {
  constexpr const char* kBefore = "{0} was over ({0:ended}) before {1} began ({1:began}).";
  const Semantics& semantics = witness.task.semantics;
  const WitnessClosure closure(witness.history, witness.task.model, semantics, witness.members);
  for (const OperationId reader : witness.members) {
    for (const ValueDependencies::Name& seen : closure.uses(reader).needs) {
      const std::vector<OperationId> sources = closure.sources(reader, seen);
      const OperationId between = closure.overwriter(reader, seen.first);
      ObjectExplanation found{
          kStaleRead,
          reader,
          {{"{0} read {1} of {2:key} ({0:ended}).", {reader, seen.second, seen.first}}},
          ObjectExplanation::Naming::transaction};
      if (sources.empty() && seen.second != semantics.initial_of(seen.first)) {
        found.code = kUnwrittenValue;
        found.reasons.push_back(
            {"No operation had begun to write {0} to {1:key} by then.", {seen.second, seen.first}});
        return found;
      }
      const auto is_gone = [&](OperationId id) { return closure.is_overwritten(id, between); };
      if (between == kNoOperationId || !std::ranges::all_of(sources, is_gone)) continue;
      for (const OperationId writer : sources)
        found.reasons.push_back({kBefore, {writer, between}});
      found.reasons.push_back({kBefore, {between, reader}});
      return found;
    }
  }
  return {};
}

}  // namespace ordeal::checkers
