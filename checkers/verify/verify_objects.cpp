#include <algorithm>
#include <map>
#include <set>

#include "checkers/verify/failing_part.hpp"
#include "checkers/verify/plain_needs.hpp"
#include "checkers/verify/plain_object.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {
namespace {

// The states of all objects. An object without an entry is in its initial state.
class PlainObjects {
 public:
  PlainObjects(const History& history, const PlainRules& rules)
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
    if (rules_->shape() != PlainRules::Shape::kList || object == held_.end()) return true;
    return operation.function != Function::kRead ||
           object->second.may_become(rules_->elements(operation.output));
  }
  friend bool operator<(const PlainObjects& a, const PlainObjects& b) { return a.held_ < b.held_; }

 private:
  PlainObject& object_of(KeyId key) { return held_.try_emplace(key, *rules_, key).first->second; }

  const History* history_;
  const PlainRules* rules_;
  std::map<KeyId, PlainObject> held_;
};

// Checks that each order covers a single key, and that no two orders share a key.
Problem problem_with_keys(const History& history,
                          const std::vector<std::vector<OperationId>>& orders) {
  std::set<KeyId> keys;
  for (const auto& order : orders) {
    if (order.empty()) continue;
    const KeyId key = history.operation(order.front()).key;
    if (!keys.insert(key).second) return "a key has two orders";
    const auto is_of_key = [&](OperationId id) { return history.operation(id).key == key; };
    if (!std::ranges::all_of(order, is_of_key)) return "an order is of two keys";
  }
  return std::nullopt;
}

Problem problem_with_orders(const History& history, const PlainRules& rules, bool is_sequential,
                            const std::vector<std::vector<OperationId>>& orders) {
  std::vector<OccurrenceCount> turns;
  for (const Operation& operation : history.operations()) {
    const Fate fate = rules.fate(operation);
    turns.push_back({fate == Fate::kSaysNothing ? 0U : 1U, fate == Fate::kHappened});
  }
  std::vector<OperationId> whole;
  for (const auto& order : orders) whole.insert(whole.end(), order.begin(), order.end());
  const KeptOrder kept{.of_processes = is_sequential, .of_real_time = !is_sequential};
  if (auto problem = problem_with_places(history, whole, turns, kept)) return problem;
  if (is_sequential && orders.size() != 1) return "it is not one order of all";
  if (auto problem = is_sequential ? std::nullopt : problem_with_keys(history, orders)) {
    return problem;
  }
  PlainObjects objects(history, rules);
  for (const OperationId id : whole) {
    if (!objects.perform(id)) return name(id) + " is not possible there";
  }
  return std::nullopt;
}

// Applies the counter adds that completed before any operation that returned the value began, and
// removes them from `part`. Their relative order does not matter.
void add_up_what_was_first(const History& history, const PlainRules& rules, const PlainNeeds& needs,
                           std::vector<OperationId>& part, PlainObjects& objects) {
  EventNumber first_told = kNever;
  for (const OperationId id : part) {
    const Operation& member = history.operation(id);
    if (rules.returns_number(member)) first_told = std::min(first_told, member.invoke_event);
  }
  std::erase_if(part, [&](OperationId id) {
    return needs.end_of(history.operation(id)) < first_told && objects.perform(id);
  });
}

Verification verify_part(const History& history, const PlainRules& rules, bool is_sequential,
                         const Certificate& certificate) {
  std::vector<OperationId> part = certificate.part;
  for (const OperationId id : part) {
    const Operation& member = history.operation(id);
    const bool is_of_two = member.key != history.operation(part.front()).key;
    if (is_of_two && !is_sequential) return refused("the part is of two keys");
    if (rules.fate(member) == Fate::kSaysNothing) return refused(name(id) + " did not happen");
  }
  const bool adds_up = !is_sequential && rules.shape() == PlainRules::Shape::kCounter;
  const auto too_large = [] { return not_tried("the part is too large to try all its orders"); };
  if (part.size() > kPartMax && !adds_up) return too_large();
  const PlainNeeds needs(history, rules, certificate, is_sequential);
  if (const auto all = needs.missing(); !all.empty()) {
    return refused(name(all.front()) + " could explain a member of the part, and is missing");
  }
  PlainObjects objects(history, rules);
  if (adds_up) add_up_what_was_first(history, rules, needs, part, objects);
  if (part.size() > kPartMax) return too_large();
  const auto end_of = [&](OperationId id) {
    const Operation& member = history.operation(id);
    if (!is_sequential) return needs.end_of(member);
    return rules.fate(member) == Fate::kHappened ? member.complete_event : kNever;
  };
  return FailingPart<PlainObjects, decltype(end_of)>(history, part, is_sequential, end_of)
      .verify(objects);
}

Verification verify_objects(const History& history, const Claim& claim,
                            const Certificate& certificate, bool is_sequential) {
  const PlainRules rules(history, claim.model, claim.switches);
  if (rules.shape() == PlainRules::Shape::kUnknown) {
    return refused("nothing is known of that model");
  }
  if (!is_sequential && !history.has_real_time()) {
    return refused("the history has no real-time order");
  }
  for (const Operation& operation : history.operations()) {
    if (!rules.has(operation.function)) return refused("the model does not have all functions");
  }
  if (claim.verdict == Verdict::kValid) {
    return verified_unless(problem_with_orders(history, rules, is_sequential, certificate.orders));
  }
  if (claim.verdict == Verdict::kUnknown) return refused("it proves nothing");
  if (auto problem = problem_with_members(history, certificate.part)) return refused(*problem);
  return verify_part(history, rules, is_sequential, certificate);
}

}  // namespace

Verification verify_linearizability(const History& history, const Claim& claim,
                                    const Certificate& certificate) {
  return verify_objects(history, claim, certificate, false);
}

Verification verify_sequential_consistency(const History& history, const Claim& claim,
                                           const Certificate& certificate) {
  if (claim.checker != "sequential-consistency") return refused("it proves nothing");
  return verify_objects(history, claim, certificate, true);
}

std::vector<OperationId> missing_from_part(const History& history, const Claim& claim,
                                           const Certificate& certificate) {
  const PlainRules rules(history, claim.model, claim.switches);
  return PlainNeeds(history, rules, certificate, claim.checker == "sequential-consistency")
      .missing();
}

bool is_plain_object(const History& history, std::string_view model) {
  return PlainRules(history, model, {}).shape() != PlainRules::Shape::kUnknown;
}

}  // namespace ordeal::checkers
