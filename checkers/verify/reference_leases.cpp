#include <algorithm>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// Checks one lease by comparing all pairs of its operations. Only members have results, but any
// operation of the history may excuse an early end, or create the lease or its key.
class ReferenceLease {
 public:
  ReferenceLease(const History& history, const VerdictClaim& claim)
      : history_(history), claim_(claim) {}

  void add(const Operation& operation, bool is_member) {
    if (is(operation, "revoke") && may_have_happened(operation, claim_))
      first_excuse_ = std::min(first_excuse_, operation.invoke_event);
    const bool has_result = operation.is_ok() && operation.output.is_integer();
    if (is(operation, "grant") && may_have_happened(operation, claim_))
      first_grant_ = std::min(first_grant_, operation.invoke_event);
    if (is(operation, "attach") && may_have_happened(operation, claim_) &&
        (!has_result || operation.output.as_integer() > 0))
      first_attach_ = std::min(first_attach_, operation.invoke_event);
    if (!has_result) return;
    if (operation.output.as_integer() < 0)
      first_excuse_ = std::min(first_excuse_, operation.complete_event);
    if (!is_member) return;
    (operation.output.as_integer() > 0 ? present_ : absent_).push_back(&operation);
  }

  bool is_broken() const {
    const auto is_contradicted = [&](const Operation* end) {
      return proves_end(*end) && std::ranges::any_of(present_, [&](const Operation* other) {
               return precedes(*end, *other) || is_too_early(*end, *other);
             });
    };
    const auto is_phantom = [&](const Operation* each) {
      return each->complete_event < first_grant_ ||
             (is(*each, "lookup") && each->complete_event < first_attach_);
    };
    return std::ranges::any_of(present_, is_phantom) ||
           std::ranges::any_of(present_, is_contradicted) ||
           std::ranges::any_of(absent_, is_contradicted);
  }

 private:
  static bool precedes(const Operation& first, const Operation& second) {
    return first.complete_event < second.invoke_event;
  }
  bool is(const Operation& operation, std::string_view name) const {
    return is_called(history_, operation, name);
  }

  bool proves_end(const Operation& end) const {
    if (is(end, "grant")) return false;
    if (end.output.as_integer() > 0) return is(end, "revoke");
    return std::ranges::any_of(present_, [&](const Operation* earlier) {
      return precedes(*earlier, end) &&
             (!is(end, "lookup") || is(*earlier, "attach") || is(*earlier, "lookup"));
    });
  }

  bool is_too_early(const Operation& end, const Operation& promise) const {
    return history_.has_times() && end.output.as_integer() == 0 &&
           end.complete_event < first_excuse_ && !precedes(end, promise) &&
           (is(promise, "grant") || is(promise, "renew")) &&
           (end.completed_ns - promise.invoked_ns) / 1'000'000 < promise.output.as_integer();
  }

  const History& history_;
  const VerdictClaim& claim_;
  EventNumber first_excuse_ = kNever;  // a revocation begins, or a clock fault is reported
  EventNumber first_grant_ = kNever, first_attach_ = kNever;
  std::vector<const Operation*> present_, absent_;
};

}  // namespace

bool has_lease_violation(const History& history, const VerdictClaim& claim,
                         const Members& members) {
  return std::ranges::any_of(history.by_key(), [&](const auto& ids) {
    ReferenceLease lease(history, claim);
    for (const OperationId id : ids) lease.add(history.operation(id), members[id]);
    return lease.is_broken();
  });
}

}  // namespace ordeal::checkers
