#include "checkers/stream/register_window.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/stream/window_cut.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kSimpleOrderMax = 16;  // larger windows rarely have a simple order
constexpr std::uint64_t kStepsPerOperation = 16;

std::vector<OperationId> all_ids(std::span<const Operation> operations) {
  std::vector<OperationId> ids(operations.size());
  std::iota(ids.begin(), ids.end(), OperationId{0});
  return ids;
}

// Runs the same algorithms as check_linearizable().
SearchOutcome linearize(const WindowContext& context, std::span<const Operation> operations,
                        std::span<const OperationId> ids) {
  const Semantics& semantics = context.model.semantics;
  auto outcome = context.spec.decide(operations, ids, semantics, context.limits);
  return outcome ? std::move(*outcome)
                 : context.spec.search(operations, ids, semantics, context.limits);
}

// The search may use an indeterminate operation although an order without it exists, which would
// prevent discarding. Replaces `order` with an order of the other operations, if there is one.
void avoid_indeterminate(const WindowContext& context, std::span<const Operation> operations,
                         std::vector<OperationId>& order) {
  const std::size_t certain = certain_prefix({context.model, operations, order});
  if (certain == order.size() || operations[order[certain]].is_pending()) return;
  std::vector<OperationId> ids(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(certain));
  for (OperationId id = 0; id < operations.size(); ++id) {
    const bool is_optional = context.model.part(operations[id]) == Participation::optional;
    if (!is_optional || operations[id].is_pending()) ids.push_back(id);
  }
  std::ranges::sort(ids);
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  SearchOutcome outcome = linearize(context, operations, ids);
  if (outcome.verdict == Verdict::valid) order = std::move(outcome.order);
}

}  // namespace

std::vector<DiscardedOperations::Entry> DiscardedOperations::of_key(KeyId key) const {
  std::vector<Entry> found;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const Entry& entry = entries_[(oldest_ + i) % entries_.size()];
    if (entry.operation.key == key && (entry.begins_batch || !found.empty()))
      found.push_back(entry);
  }
  return found;
}

void rewind_to(EventNumber event, std::vector<Operation>& operations) {
  std::erase_if(operations, [&](const Operation& each) { return each.invoke_event > event; });
  std::ranges::sort(operations, {}, &Operation::invoke_event);
  for (Operation& operation : operations) {
    if (operation.complete_event <= event) continue;
    operation.completion = Completion::info;
    operation.complete_event = kNever;
    operation.completed_ns = 0;
    operation.output = Value::nil();
    operation.error = operation.served_by = TextId::none;
  }
}

void RegisterWindow::complete(const Operation& operation, const Register& model) {
  const auto at =
      std::ranges::lower_bound(operations_, operation.invoke_event, {}, &Operation::invoke_event);
  const Participation part = model.part(operation);
  if (part != Participation::required && model.is_read_only(operation)) {
    operations_.erase(at);  // it neither changes nor reveals the value
  } else if (part == Participation::optional) {
    indeterminate_.emplace(operation.input, operation);
    operations_.erase(at);
  } else {
    *at = operation;
  }
}

std::vector<Operation> RegisterWindow::retained() const {
  std::vector<Operation> all = operations_;
  for (const auto& [value, operation] : indeterminate_) all.push_back(operation);
  return all;
}

// Tries the orders of invocation and of completion, without the indeterminate operations. Both
// respect real time. On success, sets `result` to the final value.
bool RegisterWindow::is_valid_in_simple_order(WindowContext& context, Value& result) const {
  std::vector<OperationId>& order = context.order;
  order.clear();
  for (OperationId id = 0; id < operations_.size(); ++id) {
    if (context.model.part(operations_[id]) == Participation::required) order.push_back(id);
  }
  const auto is_legal = [&] {
    result = start_;
    return std::ranges::all_of(
        order, [&](OperationId id) { return context.model.step(result, operations_[id]); });
  };
  if (is_legal()) return true;
  if (order.size() > kSimpleOrderMax) return false;
  std::ranges::sort(order, {}, [&](OperationId id) { return operations_[id].complete_event; });
  return is_legal();
}

// Returns the window, plus the indeterminate operations that could explain one of its observations.
std::vector<Operation> RegisterWindow::relevant_operations(const Register& model) const {
  if (indeterminate_.empty()) return operations_;
  std::vector<Operation> all = operations_;
  if (std::ranges::any_of(all, [&](const Operation& each) { return model.is_evidence(each); })) {
    all = retained();  // any value can explain a failed cas
  } else {
    std::set<Value> added;
    for (std::size_t i = 0; i < all.size(); ++i) {
      const auto seen = model.observed(all[i]);
      if (!seen || !indeterminate_.contains(*seen) || !added.insert(*seen).second) continue;
      for (auto [at, end] = indeterminate_.equal_range(*seen); at != end; ++at) {
        all.push_back(at->second);
      }
    }
  }
  if (all.size() > operations_.size()) std::ranges::sort(all, {}, &Operation::invoke_event);
  return all;
}

RegisterWindow::Checked RegisterWindow::check(WindowContext& context, Discard discard) {
  context.model.semantics.initial = start_;
  if (Value result; discard != Discard::prefix && is_valid_in_simple_order(context, result)) {
    if (discard == Discard::nothing) return {.cost = operations_.size()};
    for (const Operation& each : operations_) {
      record_discarded(context, each, &each == operations_.data());
    }
    operations_.clear();
    start_ = result;
    return {};
  }
  const std::vector<Operation> operations = relevant_operations(context.model);
  const std::size_t indeterminate = operations.size() - operations_.size();
  SearchOutcome outcome = linearize(context, operations, all_ids(operations));
  if (outcome.verdict == Verdict::valid && discard != Discard::nothing) {
    avoid_indeterminate(context, operations, outcome.order);
    const WindowOrder window{context.model, operations, outcome.order};
    const bool is_all = discard == Discard::all && certain_prefix(window) == window.order.size();
    const std::size_t length = is_all ? window.order.size() : cut_before_write(window);
    discard_prefix(context, operations, window.order.first(length));
  }
  const std::uint64_t rest = operations_.size() + indeterminate;
  const std::uint64_t search = outcome.steps / kStepsPerOperation * rest / (operations.size() + 1);
  return {outcome.verdict, outcome.exhausted, std::max(rest, search)};
}

void RegisterWindow::record_discarded(WindowContext& context, const Operation& operation,
                                      bool is_first) {
  context.discarded.add({operation, start_, is_first});
  ++discarded_count_;
}

// Also discards the failed operations, which the order does without.
void RegisterWindow::discard_prefix(WindowContext& context, std::span<const Operation> operations,
                                    std::span<const OperationId> prefix) {
  const Register& model = context.model;
  std::vector<bool> is_discarded(operations.size());
  Value result = start_;
  for (const OperationId id : prefix) {
    is_discarded[id] = true;
    model.step(result, operations[id]);
  }
  operations_.clear();
  bool is_first = true;
  for (OperationId id = 0; id < operations.size(); ++id) {
    const Operation& operation = operations[id];
    const Participation part = model.part(operation);
    const bool is_indeterminate = part == Participation::optional && !operation.is_pending();
    if (!is_discarded[id] && (part != Participation::none || operation.is_pending())) {
      if (!is_indeterminate) operations_.push_back(operation);
      continue;
    }
    record_discarded(context, operation, std::exchange(is_first, false));
    if (is_indeterminate) {  // the only source of its value, so the only entry
      indeterminate_.erase(operation.input);
    }
  }
  start_ = result;
}

EventNumber RegisterWindow::first_invalid_event(WindowContext& context) const {
  context.model.semantics.initial = start_;
  const std::vector<Operation> operations = relevant_operations(context.model);
  std::vector<EventNumber> completions;
  for (const Operation& operation : operations) {
    if (!operation.is_pending()) completions.push_back(operation.complete_event);
  }
  std::ranges::sort(completions);
  return *std::partition_point(completions.begin(), completions.end() - 1, [&](EventNumber event) {
    std::vector<Operation> prefix = operations;
    rewind_to(event, prefix);
    return linearize(context, prefix, all_ids(prefix)).verdict != Verdict::invalid;
  });
}

}  // namespace ordeal::checkers
