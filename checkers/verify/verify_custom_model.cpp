#include <algorithm>
#include <map>
#include <set>

#include "checkers/verify/subhistory_search.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {
namespace {

// Returns true if `order`, restricted to each key, is legal.
bool can_do(const History& history, const CustomModel& model,
            const std::vector<OperationId>& order) {
  std::map<KeyId, std::vector<OperationId>> by_key;
  for (const OperationId id : order) by_key[history.operation(id).key].push_back(id);
  return std::ranges::all_of(by_key, [&](const auto& entry) { return model.can_do(entry.second); });
}

MaybeError problem_with_own_orders(const History& history, const CustomModel& model,
                                   bool is_sequential,
                                   const std::vector<std::vector<OperationId>>& orders) {
  std::vector<OccurrenceCount> occurrences;
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    occurrences.push_back({model.may_happen(id) ? 1U : 0U, model.must_happen(id)});
  }
  std::vector<OperationId> full;
  for (const auto& order : orders) full.insert(full.end(), order.begin(), order.end());
  const RequiredOrders kept{.of_processes = is_sequential, .of_real_time = !is_sequential};
  if (auto problem = check_positions(history, full, occurrences, kept)) return problem;
  if (!can_do(history, model, full)) return "the model rejects the order";
  return std::nullopt;
}

// The objects after a sequence of operations. Their states are opaque, so each step replays the
// whole sequence.
class CustomObjects {
 public:
  CustomObjects(const History& history, const CustomModel& model)
      : history_(&history), model_(&model) {}
  bool perform(OperationId id) {
    order_.push_back(id);
    return can_do(*history_, *model_, order_);
  }

 private:
  const History* history_;
  const CustomModel* model_;
  std::vector<OperationId> order_;
};

Verification verify_own_part(const History& history, const CustomModel& model, bool is_sequential,
                             const Certificate& certificate) {
  const std::vector<OperationId>& part = certificate.part;
  // Returns the event by which the operation had certainly taken effect, or `kNever` if it had not
  // done so by the end of the sub-history.
  const auto end_of = [&](OperationId id) {
    const EventNumber end = history.operation(id).complete_event;
    const bool happened = model.must_happen(id) && (is_sequential || end <= certificate.until);
    return happened ? end : kNever;
  };
  std::set<KeyId> keys;
  EventNumber last_end = 0;  // in real time, later invocations cannot explain a member
  for (const OperationId id : part) {
    keys.insert(history.operation(id).key);
    if (end_of(id) != kNever) last_end = std::max(last_end, end_of(id));
  }
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& other = history.operation(id);
    const bool is_late = !is_sequential && other.invoke_event >= last_end;
    const bool matters =
        keys.contains(other.key) && !is_late && model.may_happen(id) && model.changes(id);
    if (matters && !std::ranges::binary_search(part, id)) {
      return refused(name(id) + " could explain the subhistory but is missing from it");
    }
  }
  return SubhistorySearch<CustomObjects, decltype(end_of)>(history, part, is_sequential, end_of)
      .verify(CustomObjects(history, model));
}

}  // namespace

Verification verify_custom_model(const History& history, const VerdictClaim& claim,
                                 const Certificate& certificate, const CustomModel& model) {
  const bool is_sequential = claim.checker == "sequential-consistency";
  if (!is_sequential && claim.checker != "linearizable")
    return refused("the checker does not use an object model");
  if (!is_sequential && !history.has_real_time()) {
    return refused("the history has no real-time order");
  }
  if (claim.verdict == Verdict::valid) {
    return verified_unless(
        problem_with_own_orders(history, model, is_sequential, certificate.orders));
  }
  if (claim.verdict == Verdict::unknown)
    return refused("the certificate does not support the verdict");
  if (auto problem = check_members(history, certificate.part)) return refused(*problem);
  if (certificate.part.size() > kSubhistoryMax) {
    return not_verified("the subhistory is too large to enumerate its orders");
  }
  return verify_own_part(history, model, is_sequential, certificate);
}

}  // namespace ordeal::checkers
