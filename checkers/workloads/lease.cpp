// Checks leases. A lease exists during one interval, which begins with its grant, so it suffices to
// find the first operation that proves its end, and to compare all others with that one.
// Source: C. Gray and D. Cheriton, "Leases", SOSP 1989; etcd's documentation, "Lease API".

#include <optional>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

enum class LeaseCall : std::uint8_t { grant, renew, alive, revoke, attach, lookup, unknown };
constexpr std::string_view kLeaseCalls[] = {"grant",  "renew",  "alive",
                                            "revoke", "attach", "lookup"};

LeaseCall lease_call(const History& history, const Operation& operation) {
  const auto found = std::ranges::find(kLeaseCalls, history.function_name(operation.function));
  return static_cast<LeaseCall>(found - std::begin(kLeaseCalls));
}

bool is_lease_operation(const History& history, const Operation& operation) {
  return lease_call(history, operation) != LeaseCall::unknown &&
         !history.key_value(operation.key).is_nil() &&
         (!operation.is_ok() || operation.output.is_nil() || operation.output.is_integer());
}

class LeaseCheck : WorkloadCheck {
 public:
  LeaseCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"lease",
                       "lifetimes",
                       &is_lease_operation,
                       "a lease has a key, and grant, renew, alive, revoke, attach and lookup, "
                       "which return integers",
                       {kLeaseRevived, kLeaseKeySurvived, kLeaseStaleRenewal, kLeaseExpiredEarly,
                        kLeasePhantom},
                       "a lease must not be used after its end"}) {}

  Report run() {
    check_each_key([this](const Ids& ids) { check_one_lease(ids); });
    report_.evidence.emplace_back("uses of live leases", uses_);
    report_.evidence.emplace_back("requests for ended leases", requests_after_end_);
    report_.evidence.emplace_back("expired leases", expired_);
    return finish(uses_ == 0                 ? "no lease was seen alive after its grant"
                  : requests_after_end_ == 0 ? "no lease was asked for after its end"
                                             : "");
  }

 private:
  LeaseCall call(OperationId id) const { return lease_call(history_, operation(id)); }
  bool has_result(OperationId id) const {
    return operation(id).is_ok() && operation(id).output.is_integer();
  }
  bool saw_alive(OperationId id) const {
    return has_result(id) && operation(id).output.as_integer() > 0;
  }

  void check_one_lease(const Ids& ids) {
    const auto is_grant = [&](OperationId id) {
      return call(id) == LeaseCall::grant && may_have_happened(operation(id));
    };
    if (std::ranges::count_if(ids, is_grant) > 1) {
      return refuse("the lease " + history_.key_text(operation(ids[0]).key) +
                    " may have been granted twice: give each grant a key of its own");
    }
    for (const OperationId id : ids) uses_ += saw_alive(id) && call(id) != LeaseCall::grant;
    check_creation(ids);
    const std::optional<End> end = first_end(ids);
    if (!end) return;
    for (const OperationId id : ids) {
      if (!has_result(id) || operation(id).invoke_event < operation(end->id).complete_event)
        continue;
      ++requests_after_end_;
      if (saw_alive(id)) report_use_after(*end, id);
    }
    check_expiry(ids, *end);
  }

  // A lease needs a grant, and a key needs an attach that was not refused.
  void check_creation(const Ids& ids) {
    bool may_be_granted = false, may_be_attached = false;
    each_event(ids, [&](OperationId id, bool begins) {
      if (begins && may_have_happened(operation(id))) {
        may_be_granted |= call(id) == LeaseCall::grant;
        may_be_attached |= call(id) == LeaseCall::attach && (!has_result(id) || saw_alive(id));
      }
      if (begins || !saw_alive(id)) return;
      if (!may_be_granted) {
        found(kLeasePhantom, {id},
              {text(id) + " found the lease.", "No grant that may have succeeded had begun."});
      } else if (call(id) == LeaseCall::lookup && !may_be_attached) {
        found(kLeasePhantom, {id},
              {text(id) + " found the key.", "No attach that may have succeeded had begun."});
      }
    });
  }

  // An operation that shows that the lease has ended.
  struct End {
    OperationId id;
    OperationId existed;  // shows that the lease or its key existed before; may be `id` itself
  };

  // An absent lease may still be granted, and an absent key may still be attached. Absence thus
  // proves the end only if the request began after another had seen the lease or the key.
  std::optional<End> first_end(const Ids& ids) const {
    std::optional<OperationId> lease_seen, key_seen;
    std::optional<End> first;
    each_event(ids, [&](OperationId id, bool begins) {
      if (!has_result(id)) return;
      if (!begins && saw_alive(id)) {
        if (!lease_seen) lease_seen = id;
        if (!key_seen && (call(id) == LeaseCall::attach || call(id) == LeaseCall::lookup))
          key_seen = id;
      }
      if (!begins || call(id) == LeaseCall::grant) return;
      std::optional<OperationId> existed = call(id) == LeaseCall::lookup ? key_seen : lease_seen;
      if (saw_alive(id)) existed = call(id) == LeaseCall::revoke ? std::optional(id) : std::nullopt;
      if (existed && (!first || operation(id).complete_event < operation(first->id).complete_event))
        first = {id, *existed};
    });
    return first;
  }

  Sentence end_text(const End& end) const {
    const Sentence when = " (" + completed(end.id) + ')';
    if (end.id == end.existed) return text(end.id) + " ended the lease" + when + '.';
    return text(end.id) + " found that the " +
           (call(end.id) == LeaseCall::lookup ? "key of the lease" : "lease") + " was gone" + when +
           ". It had existed, as " + text(end.existed) + " shows.";
  }

  void report_use_after(const End& end, OperationId id) {
    const bool is_lookup = call(id) == LeaseCall::lookup;
    // These have a code of their own, because many servers answer them without a quorum.
    const bool is_keep_alive = call(id) == LeaseCall::renew || call(id) == LeaseCall::alive;
    const bool may_have_lost_key = !is_lookup && call(end.id) == LeaseCall::lookup;
    found(is_lookup       ? kLeaseKeySurvived
          : is_keep_alive ? kLeaseStaleRenewal
                          : kLeaseRevived,
          {id, end.id, end.existed},
          {end_text(end),
           text(id) + " began after that, and found the " + (is_lookup ? "key." : "lease alive.") +
               (may_have_lost_key ? " Either the lease came back, or its key was lost." : "")});
  }

  // The server starts its timer after the request began, and the lease ended before `end` returned.
  void check_expiry(const Ids& ids, const End& end) {
    const Operation& ended = operation(end.id);
    const auto may_be_cause = [&](OperationId id) {
      return call(id) == LeaseCall::revoke && may_have_happened(operation(id)) &&
             operation(id).invoke_event < ended.complete_event;
    };
    if (std::ranges::any_of(ids, may_be_cause)) return;
    ++expired_;
    const auto reports_clock_fault = [&](OperationId id) {
      return has_result(id) && operation(id).output.as_integer() < 0 &&
             operation(id).complete_event <= ended.complete_event;
    };
    if (!history_.has_times() || std::ranges::any_of(ids, reports_clock_fault)) return;
    for (const OperationId id : ids) {
      const Operation& promise = operation(id);
      const bool has_ttl = call(id) == LeaseCall::grant || call(id) == LeaseCall::renew;
      if (!has_ttl || !saw_alive(id) || promise.invoke_event > ended.complete_event) continue;
      const std::int64_t elapsed_ms = (ended.completed_ns - promise.invoked_ns) / 1'000'000;
      if (elapsed_ms >= promise.output.as_integer()) continue;
      return found(
          kLeaseExpiredEarly, {end.id, id, end.existed},
          {text(id) + " (" + invoked(id) + ") got a time to live of " +
               std::to_string(promise.output.as_integer()) + " ms.",
           end_text(end),
           "Only " + std::to_string(elapsed_ms) + " ms had passed, and no revocation had begun."});
    }
  }

  std::uint64_t uses_ = 0;
  std::uint64_t requests_after_end_ = 0;
  std::uint64_t expired_ = 0;
};

}  // namespace

Report check_lease(const History& history, const CheckOptions& options) {
  return LeaseCheck(history, options).run();
}

bool fits_lease(const History& history) {
  return has_only(history, &is_lease_operation) &&
         std::ranges::any_of(history.operations(), [&](const Operation& operation) {
           return lease_call(history, operation) == LeaseCall::grant;
         });
}

}  // namespace ordeal::checkers
