// Checks mutual exclusion and fencing tokens, in one pass over the events of each lock.

#include <map>
#include <optional>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

// Returns the fencing token that an acquire returned or a write carried, or nullopt if there is
// none.
std::optional<std::int64_t> token_of(const History& history, const Operation& operation) {
  const auto parts = list_items(history, operation.input);
  Value token;
  if (operation.function == Function::acquire && operation.is_ok()) token = operation.output;
  if (operation.function == Function::write && parts.size() == 2) token = parts[0];
  return token.is_integer() ? std::optional(token.as_integer()) : std::nullopt;
}

bool takes_or_frees(const Operation& operation) {
  return operation.function == Function::acquire || operation.function == Function::release;
}

bool is_lock_operation(const History& history, const Operation& operation) {
  const bool has_unusable_token =
      operation.function == Function::acquire && is_unsupported_number(history, operation.output);
  return (takes_or_frees(operation) && !has_unusable_token) || token_of(history, operation);
}

class MutexCheck : WorkloadCheck {
 public:
  MutexCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"mutex",
                       "holders",
                       &is_lock_operation,
                       "a lock has acquire, release and write [token value], with 64-bit tokens",
                       {kMutexHeldTwice, kMutexStaleHolder, kMutexStaleToken, kMutexTokenTwice,
                        kMutexReleasedUnheld},
                       "overlapping lock holders cannot be detected"}),
        greatest_before_(history.operations().size()) {}

  Report run() {
    // The holder of a lock that issues no tokens writes with token 0, which fences nothing.
    const bool is_fenced = std::ranges::any_of(ids(), [&](OperationId id) {
      return token(id) && (operation(id).function == Function::acquire || token(id) != 0);
    });
    choose_model(is_fenced ? "fenced-lock" : "mutex", {"mutex", "fenced-lock"});
    allow(kMutexHeldTwice, report_.model == "fenced-lock");
    allow(kMutexReleasedUnheld, report_.model == "fenced-lock");
    check_each_key([&](const Ids& ids) {
      Lock lock;
      each_event(ids,
                 [&](OperationId id, bool begins) { begins ? begin(id, lock) : end(id, lock); });
      check_token_reuse(ids);
    });
    const bool was_acquired = std::ranges::any_of(ids(), [&](OperationId id) {
      return operation(id).is_ok() && operation(id).function != Function::release;
    });
    if (!was_acquired) return finish("no acquire succeeded");
    return finish(is_fenced || report_.model == "mutex" ? "" : "the lock issued no fencing token");
  }

 private:
  struct Lock {
    Ids holders;  // acquires of the processes that certainly hold the lock
    // The completed acquire and the completed write with the highest token.
    std::map<Function, std::optional<OperationId>> greatest;
  };

  std::optional<std::int64_t> token(OperationId id) const {
    return token_of(history_, operation(id));
  }

  // Handles an invocation. A release may take effect as soon as it is invoked; a failed release has
  // no effect.
  void begin(OperationId id, Lock& lock) {
    const Operation& release = operation(id);
    greatest_before_[id] = lock.greatest[release.function];
    if (release.function != Function::release) return;
    const auto is_own = [&](OperationId held) {
      return operation(held).process == release.process;
    };
    if (std::ranges::any_of(lock.holders, is_own)) {
      if (may_have_happened(release)) std::erase_if(lock.holders, is_own);
    } else if (release.is_ok() && options_.semantics.fail == FailMeaning::never_happened) {
      found(kMutexReleasedUnheld, [&] {
        return Occurrence{kMutexReleasedUnheld,
                          {id},
                          {text(id) + " succeeded.", "That process did not hold the lock."}};
      });
    }
  }

  void end(OperationId id, Lock& lock) {
    const bool acquires = operation(id).function == Function::acquire;
    if (acquires && !lock.holders.empty()) {
      const OperationId holder = lock.holders.front();
      found(kMutexHeldTwice, [&] {
        return Occurrence{kMutexHeldTwice,
                          {id, holder},
                          {text(holder) + " had the lock (" + completed(holder) +
                               ") and had not begun to release it.",
                           text(id) + " got it as well (" + completed(id) + ")."}};
      });
    }
    if (acquires) lock.holders.push_back(id);
    if (!token(id)) return;
    const auto before = greatest_before_[id];
    if (before && (acquires ? token(*before) >= token(id) : token(*before) > token(id))) {
      found(acquires ? kMutexStaleToken : kMutexStaleHolder, {id, *before},
            {text(*before) + " was over (" + completed(*before) + "), with token " +
                 std::to_string(*token(*before)) + '.',
             text(id) + " began after that, and succeeded with token " +
                 std::to_string(*token(id)) + '.'});
    }
    auto& greatest = lock.greatest[operation(id).function];
    if (!greatest || token(*greatest) < token(id)) greatest = id;
  }

  void check_token_reuse(const Ids& ids) {
    std::map<std::int64_t, OperationId> granted;
    for (const OperationId id : ids) {
      if (operation(id).function != Function::acquire || !token(id)) continue;
      const OperationId first = granted.emplace(*token(id), id).first->second;
      if (first == id) continue;
      found(kMutexTokenTwice, {id, first},
            {text(first) + " got the token " + std::to_string(*token(id)) + '.',
             text(id) + " got the same."});
    }
  }

  // By operation: the matching entry of `Lock::greatest` at its invocation.
  std::vector<std::optional<OperationId>> greatest_before_;
};

}  // namespace

Report check_mutex(const History& history, const CheckOptions& options) {
  return MutexCheck(history, options).run();
}

bool fits_mutex(const History& history) {
  const auto fits = [](const History&, const Operation& operation) {
    return takes_or_frees(operation) ||
           (operation.function == Function::write && operation.input.is_list());
  };
  return has_only(history, fits) && has_any(history, Function::acquire) && history.has_real_time();
}

}  // namespace ordeal::checkers
