#include "checkers/linearizability/proof.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace ordeal::checkers {
namespace {

// Returns the updates that the certificate's subhistory still lacks. The verifier does not know the
// dependencies between operations of a user-defined model, so it requires every update to the
// subhistory's objects that was invoked before the subhistory ends.
std::vector<OperationId> changes_beside(const History& history, const ModelSpec& model,
                                        const Semantics& semantics, const Certificate& proof) {
  std::vector<bool> is_key_in_part(history.key_count());
  const auto object_of = [&](OperationId id) {
    return static_cast<std::size_t>(history.operation(id).key);
  };
  for (const OperationId id : proof.part) is_key_in_part[object_of(id)] = true;
  std::vector<OperationId> changes;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& other = history.operation(id);
    if (other.invoke_event >= proof.until) break;
    if (!is_key_in_part[object_of(id)] || model.part(other, semantics) == Participation::none)
      continue;
    const bool is_member = std::ranges::binary_search(proof.part, id);
    if (!is_member && !model.read_only(other, semantics)) changes.push_back(id);
  }
  return changes;
}

// Sets proof.part to the witness, minus operations that had no effect (they serve only the
// explanation), plus the operations that the verifier requires.
void fill_part(const History& history, const ModelSpec& model, const Semantics& semantics,
               ObjectOrder order, const Report& report, Certificate& proof) {
  EventNumber last_end = 0;
  for (const Participant& member :
       model.task(history.operations(), report.witness, semantics).participants) {
    proof.part.push_back(member.id);
    if (member.is_required()) last_end = std::max(last_end, member.completed);
  }
  if (order == ObjectOrder::real_time) proof.until = last_end;
  const VerdictClaim claim{report.checker, report.model, semantics, report.verdict};
  // Added operations may require others, so iterate to a fixed point. The verifier does not search
  // a subhistory larger than kSubhistoryMax, unless it can check it by summation.
  for (std::size_t size = 0; size != proof.part.size();) {
    if (proof.part.size() > kSubhistoryMax && model.reports_uses) return;
    size = proof.part.size();
    const std::vector<OperationId> missing = has_reference_model(history, model.name)
                                                 ? missing_from_subhistory(history, claim, proof)
                                                 : changes_beside(history, model, semantics, proof);
    proof.part.insert(proof.part.end(), missing.begin(), missing.end());
    std::ranges::sort(proof.part);
  }
}

}  // namespace

void attach_proof(const History& history, const ModelSpec& model, const CheckOptions& options,
                  ObjectOrder order, std::vector<std::vector<OperationId>> orders, Report& report) {
  if (!options.keep_order || report.verdict == Verdict::unknown) return;
  Certificate proof;
  proof.is_of_objects = true;
  if (report.verdict == Verdict::valid) {
    proof.orders = std::move(orders);
  } else {
    fill_part(history, model, options.semantics, order, report, proof);
  }
  report.proof = std::make_shared<const Certificate>(std::move(proof));
}

Verification verify_by_model(const History& history, const VerdictClaim& claim,
                             const Certificate& certificate, const ModelSpec& model) {
  const Semantics& switches = claim.switches;
  const auto part = [&](OperationId id) { return model.part(history.operation(id), switches); };
  CustomModel own;
  own.can_do = [&](std::span<const OperationId> order) {
    return model.replay(history.operations(), order, switches, history.values()).has_value();
  };
  own.must_happen = [&](OperationId id) { return part(id) == Participation::required; };
  own.may_happen = [&](OperationId id) { return part(id) != Participation::none; };
  own.changes = [&](OperationId id) { return !model.read_only(history.operation(id), switches); };
  return verify_custom_model(history, claim, certificate, own);
}

}  // namespace ordeal::checkers
