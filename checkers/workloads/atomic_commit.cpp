// Checks atomic commit from the votes and decisions of each transaction, identified by the key.

#include <optional>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_vote_or_decision(const History& history, const Operation& operation) {
  const auto is_token = [&](Value value, std::string_view token, std::string_view other) {
    return is_string_equal(history, value, token) || is_string_equal(history, value, other);
  };
  if (has_function(history, operation, "vote")) return is_token(operation.input, "yes", "no");
  return has_function(history, operation, "decide") &&
         (!operation.is_ok() || is_token(operation.output, "commit", "abort"));
}

// Checks the operations of one transaction. Returns true if any process decided.
bool check_decisions(const History& history, const std::vector<OperationId>& ids,
                     WorkloadCheck& check) {
  const auto end_of = [&](OperationId id) { return history.operation(id).complete_event; };
  std::optional<OperationId> commit;  // the earliest to complete
  std::optional<OperationId> abort;
  for (const OperationId id : ids) {
    const Operation& decision = history.operation(id);
    if (!has_function(history, decision, "decide") || !decision.is_ok()) continue;
    auto& same = is_string_equal(history, decision.output, "commit") ? commit : abort;
    if (!same || end_of(id) < end_of(*same)) same = id;
  }
  if (!commit) return abort.has_value();
  const auto committed = [&] { return check.text(*commit) + " came to commit"; };
  if (abort) {
    check.found(kSplitDecision, {*abort, *commit},
                {committed() + '.', check.text(*abort) + " came to abort.",
                 history.operation(*commit).process == history.operation(*abort).process
                     ? "It is the same process: a decision is final."
                     : "All processes must reach the same decision."});
  }
  for (const OperationId id : ids) {
    const Operation& vote = history.operation(id);
    if (!has_function(history, vote, "vote") || vote.is_fail()) continue;
    if (is_string_equal(history, vote.input, "no")) {
      check.found(kCommitDespiteNo, {*commit, id},
                  {check.text(id) + '.', committed() + " all the same."});
    } else if (history.has_real_time() && vote.invoke_event > end_of(*commit)) {
      check.found(kCommitBeforeVote, {*commit, id},
                  {committed() + '.', check.text(id) + " began only after that."});
    }
  }
  return true;
}

}  // namespace

Report check_atomic_commit(const History& history, const CheckOptions& options) {
  WorkloadCheck check(
      history, options,
      {"atomic-commit",
       "decisions",
       &is_vote_or_decision,
       "atomic commit has \"vote\" yes or no, and \"decide\", which returns commit or abort",
       {kSplitDecision, kCommitDespiteNo, kCommitBeforeVote}});
  bool is_decided = false;
  check.check_each_key(
      [&](const auto& ids) { is_decided |= check_decisions(history, ids, check); });
  return check.finish(is_decided ? "" : "no decision was recorded");
}

bool fits_atomic_commit(const History& history) {
  return has_only(history, [](const History& all, const Operation& operation) {
    return has_function(all, operation, "vote") || has_function(all, operation, "decide");
  });
}

}  // namespace ordeal::checkers
