#include <algorithm>
#include <map>
#include <set>

#include "checkers/verify/reference_model.hpp"
#include "checkers/verify/subhistory_closure.hpp"
#include "checkers/verify/subhistory_search.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {
namespace {

// The states of all objects. An object without an entry is in its initial state.
class ReferenceObjects {
 public:
  ReferenceObjects(const History& history, const ReferenceModel& rules)
      : history_(&history), rules_(&rules) {}

  bool perform(OperationId id) {
    const Operation& operation = history_->operation(id);
    return object_of(operation.key).perform(*rules_, operation);
  }
  // Returns false if operation `id` can no longer become legal. Only list reads are pruned, since a
  // list never shrinks.
  bool may_still(OperationId id) const {
    const Operation& operation = history_->operation(id);
    const auto object = held_.find(operation.key);
    if (rules_->shape() != ReferenceModel::Shape::list || object == held_.end()) return true;
    return operation.function != Function::read ||
           object->second.may_become(rules_->elements(operation.output));
  }
  friend bool operator<(const ReferenceObjects& a, const ReferenceObjects& b) {
    return a.held_ < b.held_;
  }

 private:
  ReferenceObject& object_of(KeyId key) {
    return held_.try_emplace(key, *rules_, key).first->second;
  }

  const History* history_;
  const ReferenceModel* rules_;
  std::map<KeyId, ReferenceObject> held_;
};

// Checks that each order covers a single key, and that no two orders share a key.
MaybeError problem_with_keys(const History& history,
                             const std::vector<std::vector<OperationId>>& orders) {
  std::set<KeyId> keys;
  for (const auto& order : orders) {
    if (order.empty()) continue;
    const KeyId key = history.operation(order.front()).key;
    if (!keys.insert(key).second) return "a key has two orders";
    const auto has_key = [&](OperationId id) { return history.operation(id).key == key; };
    if (!std::ranges::all_of(order, has_key)) return "an order spans two keys";
  }
  return std::nullopt;
}

MaybeError problem_with_orders(const History& history, const ReferenceModel& rules,
                               bool is_sequential,
                               const std::vector<std::vector<OperationId>>& orders) {
  std::vector<OccurrenceCount> occurrences;
  for (const Operation& operation : history.operations()) {
    const EffectStatus effect_status = rules.effect_status(operation);
    occurrences.push_back({effect_status == EffectStatus::ignored ? 0U : 1U,
                           effect_status == EffectStatus::happened});
  }
  std::vector<OperationId> full;
  for (const auto& order : orders) full.insert(full.end(), order.begin(), order.end());
  const RequiredOrders kept{.of_processes = is_sequential, .of_real_time = !is_sequential};
  if (auto problem = check_positions(history, full, occurrences, kept)) return problem;
  if (is_sequential && orders.size() != 1) return "expected a single order of all operations";
  if (auto problem = is_sequential ? std::nullopt : problem_with_keys(history, orders)) {
    return problem;
  }
  ReferenceObjects objects(history, rules);
  for (const OperationId id : full) {
    if (!objects.perform(id)) return name(id) + " is not possible there";
  }
  return std::nullopt;
}

// Applies the counter adds that completed before any operation that returned the value began, and
// removes them from `part`. Their relative order does not matter.
void apply_initial_adds(const History& history, const ReferenceModel& rules,
                        const SubhistoryClosure& needs, std::vector<OperationId>& part,
                        ReferenceObjects& objects) {
  EventNumber first_observation = kNever;
  for (const OperationId id : part) {
    const Operation& member = history.operation(id);
    if (rules.returns_number(member))
      first_observation = std::min(first_observation, member.invoke_event);
  }
  std::erase_if(part, [&](OperationId id) {
    return needs.end_of(history.operation(id)) < first_observation && objects.perform(id);
  });
}

Verification verify_part(const History& history, const ReferenceModel& rules, bool is_sequential,
                         const Certificate& certificate) {
  std::vector<OperationId> part = certificate.part;
  for (const OperationId id : part) {
    const Operation& member = history.operation(id);
    const bool has_other_key = member.key != history.operation(part.front()).key;
    if (has_other_key && !is_sequential) return refused("the subhistory spans two keys");
    if (rules.effect_status(member) == EffectStatus::ignored)
      return refused(name(id) + " did not happen");
  }
  const bool adds_up = !is_sequential && rules.shape() == ReferenceModel::Shape::counter;
  const auto too_large = [] {
    return not_verified("the subhistory is too large to enumerate its orders");
  };
  if (part.size() > kSubhistoryMax && !adds_up) return too_large();
  const SubhistoryClosure needs(history, rules, certificate, is_sequential);
  if (const auto all = needs.missing(); !all.empty()) {
    return refused(name(all.front()) + " could explain the subhistory but is missing from it");
  }
  ReferenceObjects objects(history, rules);
  if (adds_up) apply_initial_adds(history, rules, needs, part, objects);
  if (part.size() > kSubhistoryMax) return too_large();
  const auto end_of = [&](OperationId id) {
    const Operation& member = history.operation(id);
    if (!is_sequential) return needs.end_of(member);
    return rules.effect_status(member) == EffectStatus::happened ? member.complete_event : kNever;
  };
  return SubhistorySearch<ReferenceObjects, decltype(end_of)>(history, part, is_sequential, end_of)
      .verify(objects);
}

Verification verify_objects(const History& history, const VerdictClaim& claim,
                            const Certificate& certificate, bool is_sequential) {
  const ReferenceModel rules(history, claim.model, claim.switches);
  if (rules.shape() == ReferenceModel::Shape::unknown) {
    return refused("the verifier does not know this model");
  }
  if (!is_sequential && !history.has_real_time()) {
    return refused("the history has no real-time order");
  }
  for (const Operation& operation : history.operations()) {
    if (!rules.has(operation.function)) return refused("the model does not support every function");
    const bool counts = rules.shape() == ReferenceModel::Shape::counter;
    const auto is_number = [](Value value) { return value.is_integer() || value.is_nil(); };
    if (counts && !(is_number(operation.input) && is_number(operation.output)))
      return refused("a counter has only integers");
  }
  if (claim.verdict == Verdict::valid) {
    return verified_unless(problem_with_orders(history, rules, is_sequential, certificate.orders));
  }
  if (claim.verdict == Verdict::unknown)
    return refused("the certificate does not support the verdict");
  if (auto problem = check_members(history, certificate.part)) return refused(*problem);
  return verify_part(history, rules, is_sequential, certificate);
}

}  // namespace

Verification verify_linearizability(const History& history, const VerdictClaim& claim,
                                    const Certificate& certificate) {
  return verify_objects(history, claim, certificate, false);
}

Verification verify_sequential_consistency(const History& history, const VerdictClaim& claim,
                                           const Certificate& certificate) {
  if (claim.checker != "sequential-consistency")
    return refused("the certificate does not support the verdict");
  return verify_objects(history, claim, certificate, true);
}

std::vector<OperationId> missing_from_subhistory(const History& history, const VerdictClaim& claim,
                                                 const Certificate& certificate) {
  const ReferenceModel rules(history, claim.model, claim.switches);
  return SubhistoryClosure(history, rules, certificate, claim.checker == "sequential-consistency")
      .missing();
}

bool has_reference_model(const History& history, std::string_view model) {
  return ReferenceModel(history, model, {}).shape() != ReferenceModel::Shape::unknown;
}

}  // namespace ordeal::checkers
