#include <map>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// The history of one element of one set.
struct Member {
  bool was_added = false;
  EventNumber first_try = kNever;  // invocation of the first add
  EventNumber known = kNever;      // event after which it is certainly in the set
  EventNumber first_seen = kNever;
  std::vector<EventNumber> seen_by;  // invocations of the reads that returned it
};

struct Set {
  Member& member_of(Value value) {
    const std::size_t at = index.id_of(value);
    return at < members.size() ? members[at] : members.emplace_back();
  }

  ValueIndex index;
  std::vector<Member> members;
  std::vector<EventNumber> reads;  // invocation events
  bool has_twice = false;
  EventNumber last_end = 0;      // completion of the last successful read
  EventNumber last_attempt = 0;  // invocation of the last read, whatever its outcome
  std::map<EventNumber, std::set<Value>> final_reads;  // by invocation
};

void record_read(const History& history, const Operation& read, Set& set) {
  set.reads.push_back(read.invoke_event);
  set.last_end = read.complete_event;
  for (const Value value : elements_in(history, read.output)) {
    Member& member = set.member_of(value);
    set.has_twice |= !member.seen_by.empty() && member.seen_by.back() == read.invoke_event;
    member.known = std::min(member.known, read.complete_event);
    member.first_seen = std::min(member.first_seen, read.complete_event);
    member.seen_by.push_back(read.invoke_event);
  }
}

// Returns true if the last read began after the element was known to be present, but missed it.
bool is_missing_at_end(const Set& set, const Member& member) {
  const EventNumber last = set.reads.empty() ? 0 : set.reads.back();
  return last > member.known && (member.seen_by.empty() || member.seen_by.back() < last);
}

bool is_broken(const Set& set, Value value, const Member& member, bool forbids_staleness) {
  const bool was_seen = !member.seen_by.empty();
  if (!member.was_added) return was_seen;
  if (member.first_seen < member.first_try) return true;
  for (const auto& [begun, elements] : set.final_reads) {
    if (begun > member.known && !elements.contains(value)) return true;
  }
  const auto later = [&](EventNumber begun) { return begun > member.known; };
  return forbids_staleness &&
         std::ranges::count_if(set.reads, later) != std::ranges::count_if(member.seen_by, later);
}

}  // namespace

// An added element must stay in the set. It is lost if the last read or a final read began after
// the element was known to be present, but missed it, unless the final reads failed. No read may
// return an element that was never added, or the same element twice.
CheckOutcome reference_check_set(const History& history, const VerdictClaim& claim) {
  std::map<KeyId, Set> sets;
  std::map<KeyId, OperationId> last_read;
  EventNumber final_from = kNever;
  const auto counts = [&](const Operation& read) {
    const bool is_uninformative =
        read.output.is_nil() && claim.switches.nil_read == NilRead::matches_anything;
    return read.function == Function::read && read.is_ok() && !is_uninformative;
  };
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    if (counts(operation)) last_read[operation.key] = id;
  }
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    Set& set = sets[operation.key];
    if (operation.function == Function::read) set.last_attempt = operation.invoke_event;
    if (operation.is_final) final_from = std::min(final_from, operation.invoke_event);
    if (operation.is_final && counts(operation)) {
      const auto elements = elements_in(history, operation.output);
      set.final_reads[operation.invoke_event].insert(elements.begin(), elements.end());
    }
    if (counts(operation)) {
      const bool is_looked_at =
          claim.checker == "set-full" || operation.is_final || last_read[operation.key] == id;
      if (is_looked_at) record_read(history, operation, set);
    } else if (operation.function == Function::add && may_have_added(operation, claim.switches)) {
      Member& member = set.member_of(operation.input);
      member.was_added = true;
      member.first_try = std::min(member.first_try, operation.invoke_event);
      if (operation.is_ok()) member.known = std::min(member.known, operation.complete_event);
    }
  }
  const bool forbids_duplicates = claim.switches.set_duplicates == Duplicates::forbidden;
  const bool forbids_staleness = claim.model == "no-stale-reads";
  CheckOutcome outcome = CheckOutcome::satisfied;
  for (const auto& [key, set] : sets) {
    if (forbids_duplicates && set.has_twice) return CheckOutcome::violated;
    for (std::uint32_t at = 0; at < set.members.size(); ++at) {
      if (is_broken(set, set.index.value_of(at), set.members[at], forbids_staleness))
        return CheckOutcome::violated;
      if (!is_missing_at_end(set, set.members[at])) continue;
      const bool has_final_state =
          final_from != kNever ? set.reads.back() >= final_from
                               : claim.checker == "set-full" || set.last_attempt < set.last_end;
      if (has_final_state) return CheckOutcome::violated;
      outcome = CheckOutcome::undetermined;
    }
  }
  return outcome;
}

}  // namespace ordeal::checkers
