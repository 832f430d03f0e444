#include "checkers/verify/verify_sessions.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "checkers/verify/reference_model.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kCasesMax = 4096;
constexpr OperationId kMissing = kNoWriter - 1;  // source of a value that was never written

// Checks a sub-history under every assignment of sources to its reads. A read counts only if all
// its possible sources are members, and an indeterminate operation counts only if a member is
// assumed to have observed it. Any valid order of the full history thus restricts to one of these
// cases.
class SubhistoryCases {
 public:
  SubhistoryCases(const AccessTable& full, ReferenceSessionModel model,
                  const std::vector<OperationId>& part)
      : full_history_(full), model_(model), part_(part) {}

  Verification verify() {
    std::set<OperationId> may_have;
    for (const OperationId id : part_) {
      if (full_history_.operation(id).is_ok()) may_have.insert(id);
      for (const KeyAccess& read : full_history_.reads(id)) {
        auto candidates = full_history_.candidates(id, read);
        const bool is_specified = std::ranges::all_of(candidates, [&](OperationId writer) {
          return writer == kNoWriter || std::ranges::binary_search(part_, writer);
        });
        if (!is_specified) continue;
        may_have.insert(candidates.begin(), candidates.end());
        if (candidates.empty()) candidates.push_back(kMissing);
        choices_.emplace_back(id, std::move(candidates));
      }
    }
    for (const OperationId id : part_) {
      if (!may_have.contains(id)) return refused(name(id) + " need not have happened");
    }
    const auto is_explained = try_from(0);
    if (!is_explained) return not_verified("the subhistory has too many orders to enumerate");
    return verified_unless(*is_explained ? MaybeError("the subhistory has a legal order")
                                         : std::nullopt);
  }

 private:
  std::optional<bool> try_from(std::size_t choice) {
    if (choice == choices_.size()) return is_explained();
    for (const OperationId writer : choices_[choice].second) {
      sources_[choices_[choice].first] = writer;
      const auto outcome = try_from(choice + 1);
      if (!outcome || *outcome) return outcome;
    }
    return false;
  }

  std::optional<bool> is_explained() {
    if (++cases_ > kCasesMax) return std::nullopt;
    std::vector<OperationId> open;
    std::vector<OperationId> happened;
    for (const OperationId id : part_) {
      if (full_history_.operation(id).is_ok()) open.push_back(id);
    }
    while (!open.empty()) {
      const OperationId id = open.back();
      open.pop_back();
      if (std::ranges::find(happened, id) != happened.end()) continue;
      happened.push_back(id);
      const auto source = sources_.find(id);
      if (source == sources_.end() || source->second == kNoWriter) continue;
      if (source->second == kMissing) return false;
      open.push_back(source->second);
    }
    std::ranges::sort(happened);
    const auto index_of = [&](OperationId id) {
      return static_cast<OperationId>(std::ranges::lower_bound(happened, id) - happened.begin());
    };
    std::map<OperationId, OperationId> sources;
    for (const OperationId id : happened) {
      const auto at = sources_.find(id);
      if (at == sources_.end()) continue;
      sources[index_of(id)] = at->second == kNoWriter ? kNoWriter : index_of(at->second);
    }
    const History subhistory = full_history_.history().select(happened);
    return subhistory_satisfies(AccessTable(subhistory, full_history_, std::move(sources)), model_);
  }

  const AccessTable& full_history_;
  ReferenceSessionModel model_;
  const std::vector<OperationId>& part_;
  // (read, possible sources)
  std::vector<std::pair<OperationId, std::vector<OperationId>>> choices_;
  std::map<OperationId, OperationId> sources_;  // the current assignment
  std::size_t cases_ = 0;
};

}  // namespace

std::optional<ReferenceSessionModel> find_session_model(std::string_view checker) {
  constexpr std::string_view kNames[] = {"read-your-writes",
                                         "monotonic-reads",
                                         "monotonic-writes",
                                         "writes-follow-reads",
                                         "causal",
                                         "causal-convergence",
                                         "causal-memory",
                                         "pram",
                                         "sequential-consistency"};
  const auto at = std::ranges::find(kNames, checker);
  if (at == std::end(kNames)) return std::nullopt;
  return static_cast<ReferenceSessionModel>(at - kNames);
}

Verification verify_sessions(const History& history, const VerdictClaim& claim,
                             const Certificate& certificate) {
  AccessTable steps(history, claim.switches, AccessTable::Kind::registers);
  if (!steps.has_supported_operations())
    return refused("not all operations are register operations");
  const auto model = find_session_model(claim.checker);
  if (!model || claim.verdict == Verdict::unknown)
    return refused("the certificate does not support the verdict");
  if (claim.verdict == Verdict::invalid) {
    const std::vector<OperationId>& part = certificate.part;
    if (auto problem = check_members(history, part)) return refused(*problem);
    if (part.size() > kSessionSubhistoryMax)
      return not_verified("the subhistory is too large to enumerate its orders");
    return SubhistoryCases(steps, *model, part).verify();
  }
  const ReferenceModel rules(history, "cas-register", claim.switches);
  const auto counts = [&](const Operation& operation) { return rules.shows_difference(operation); };
  if (*model == ReferenceSessionModel::sequential &&
      std::ranges::any_of(history.operations(), counts)) {
    return refused("the order omits a failed cas that observed a different value");
  }
  steps.assume_sources(certificate.sources);
  if (certificate.is_by_definition) return verified_unless(check_session_guarantee(steps, *model));
  return verified_unless(certificate.is_causal_order
                             ? check_causal_order(steps, *model, certificate)
                             : check_session_orders(steps, *model, certificate));
}

}  // namespace ordeal::checkers
