#include <map>
#include <optional>
#include <set>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// Checks locks, with or without fencing tokens. All operations are used to track the certain
// holders of a lock, but only members can form a violation: two simultaneous holders, or a token
// that goes backwards.
class ReferenceLocks {
 public:
  ReferenceLocks(const History& history, const VerdictClaim& claim, const Members& members)
      : history_(history), claim_(claim), members_(members) {}

  bool are_broken() {
    std::map<EventNumber, OperationId> timestamp_rule;
    for (OperationId id = 0; id < history_.operations().size(); ++id) {
      const Operation& operation = history_.operation(id);
      timestamp_rule.emplace(operation.invoke_event, id);
      if (operation.is_ok()) timestamp_rule.emplace(operation.complete_event, id);
    }
    return std::ranges::any_of(timestamp_rule, [&](const auto& instant) {
      const auto& [event, id] = instant;
      return event == history_.operation(id).invoke_event ? begins(id) : ends(id);
    });
  }

 private:
  using Token = std::optional<std::int64_t>;
  struct Lock {
    std::vector<OperationId> holders;  // acquires of the certain holders
    Token granted, written;            // highest tokens of members so far
    std::set<std::int64_t> tokens;     // tokens granted to members
  };

  const Operation& operation(OperationId id) const { return history_.operation(id); }
  bool is_lease() const { return claim_.model == "fenced-lock"; }

  Token token_of(const Operation& op) const {
    const auto parts = elements_in(history_, op.input);
    const bool writes = op.function == Function::write && !parts.empty();
    const Value token = op.function == Function::acquire ? op.output : writes ? parts[0] : Value();
    return token.is_integer() ? Token(token.as_integer()) : std::nullopt;
  }

  // Handles an invocation and returns true on a violation. A release may take effect as soon as it
  // is invoked.
  bool begins(OperationId id) {
    const Operation& op = operation(id);
    Lock& lock = locks_[op.key];
    before_[id] = op.function == Function::acquire ? lock.granted : lock.written;
    if (op.function != Function::release) return false;
    const auto is_own = [&](OperationId held) { return operation(held).process == op.process; };
    if (std::ranges::none_of(lock.holders, is_own)) {
      return op.is_ok() && members_[id] && !is_lease() &&
             claim_.switches.fail == FailMeaning::never_happened;
    }
    if (may_have_happened(op, claim_)) std::erase_if(lock.holders, is_own);
    return false;
  }

  bool ends(OperationId id) {
    const Operation& op = operation(id);
    Lock& lock = locks_[op.key];
    const bool acquires = op.function == Function::acquire;
    if (acquires) {
      const auto counts = [&](OperationId held) { return members_[held]; };
      const bool is_held = std::ranges::any_of(lock.holders, counts);
      lock.holders.push_back(id);
      if (is_held && members_[id] && !is_lease()) return true;
    }
    const Token token = token_of(op);
    if (!token || !members_[id]) return false;
    const Token& earlier = before_[id];
    if (earlier && (acquires ? *earlier >= *token : *earlier > *token)) return true;
    if (acquires && !lock.tokens.insert(*token).second) return true;
    Token& latest = acquires ? lock.granted : lock.written;
    latest = latest ? std::max(*latest, *token) : token;
    return false;
  }

  const History& history_;
  const VerdictClaim& claim_;
  const Members& members_;
  std::map<KeyId, Lock> locks_;
  std::map<OperationId, Token> before_;  // highest token at each invocation
};

}  // namespace

bool has_lock_violation(const History& history, const VerdictClaim& claim, const Members& members) {
  return ReferenceLocks(history, claim, members).are_broken();
}

}  // namespace ordeal::checkers
