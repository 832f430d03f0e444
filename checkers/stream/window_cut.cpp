#include "checkers/stream/window_cut.hpp"

#include <algorithm>
#include <map>
#include <vector>

namespace ordeal::checkers {
namespace {

constexpr int kCutAttemptsMax = 128;  // with few distinct values, most attempts fail

bool is_required(const Register& model, const Operation& operation) {
  return model.part(operation) == Participation::required;
}

bool is_optional(const Register& model, const Operation& operation) {
  return model.part(operation) == Participation::optional;
}

// Returns, for each position of the order, an event by which its operation takes effect in all
// linearizations, or `kNever`. For an indeterminate operation that is the only source of its value,
// this is the earliest such event among the value's observers.
std::vector<EventNumber> deadlines_of(const WindowOrder& window) {
  const Register& model = window.model;
  std::vector<EventNumber> deadlines;
  std::map<Value, std::size_t> sources;  // only of the values of indeterminate operations
  for (const OperationId id : window.order) {
    const Operation& operation = window.operations[id];
    deadlines.push_back(is_required(model, operation) ? operation.complete_event : kNever);
    if (deadlines.back() == kNever) sources[operation.input] = operation.input == model.initial();
  }
  if (sources.empty()) return deadlines;
  for (const Operation& operation : window.operations) {
    if (model.is_read_only(operation) || model.part(operation) == Participation::none) continue;
    if (const auto known = sources.find(operation.input); known != sources.end()) ++known->second;
  }
  EventNumber observed_by = kNever;  // for the value that the register has at this position
  for (std::size_t at = window.order.size(); at-- > 0;) {
    const Operation& operation = window.operations[window.order[at]];
    if (!model.is_read_only(operation)) {
      const bool is_forced =
          deadlines[at] == kNever && !operation.is_pending() && sources[operation.input] == 1;
      if (is_forced) deadlines[at] = observed_by;
      observed_by = kNever;
    }
    if (model.observed(operation)) observed_by = std::min(observed_by, deadlines[at]);
  }
  return deadlines;
}

class CutSearch {
 public:
  explicit CutSearch(const WindowOrder& window)
      : window_(window), model_(window.model), deadlines_(deadlines_of(window)) {
    for (const Operation& operation : window.operations) {
      if (!operation.is_pending() || operation.function == Function::write) continue;
      oldest_pending_ = std::min(oldest_pending_, operation.invoke_event);
    }
  }

  std::size_t run() const {
    EventNumber last_fence_begins = 0;
    for (const Operation& operation : window_.operations) {
      if (can_be_fence(operation)) last_fence_begins = operation.invoke_event;
    }
    std::size_t length = 0;
    while (length < deadlines_.size() && deadlines_[length] < last_fence_begins) ++length;
    for (int attempts = 0; length > 0 && attempts < kCutAttemptsMax; --length) {
      if (at(length).function != Function::write) continue;
      if (is_independent(length)) return length;
      ++attempts;
    }
    return 0;
  }

 private:
  const Operation& at(std::size_t position) const {
    return window_.operations[window_.order[position]];
  }

  // A *fence* is invoked after the prefix has taken effect, and does not observe a value of the
  // prefix. An operation that is invoked after the fence completes cannot observe one either. All
  // pending and future observers must be such operations, because their results are unknown.
  bool can_be_fence(const Operation& operation) const {
    return operation.is_ok() && is_required(model_, operation) &&
           operation.complete_event < oldest_pending_;
  }

  // Returns true if no operation after the first `length` can observe a value that those leave.
  bool is_independent(std::size_t length) const {
    EventNumber prefix_ends = 0;
    for (std::size_t position = 0; position < length; ++position) {
      if (!model_.is_read_only(at(position)))
        prefix_ends = std::max(prefix_ends, deadlines_[position]);
    }
    EventNumber fence = kNever;
    EventNumber rest_begins = kNever;
    for (std::size_t position = length; position < deadlines_.size(); ++position) {
      const Operation& operation = at(position);
      if (!is_required(model_, operation)) continue;
      rest_begins = std::min(rest_begins, operation.invoke_event);
      if (operation.invoke_event >= prefix_ends && can_be_fence(operation)) {
        fence = std::min(fence, operation.complete_event);
      }
    }
    const std::vector<Value> visible = visible_values(length, rest_begins);
    return std::ranges::none_of(window_.order.subspan(length), [&](OperationId id) {
      const Operation& operation = window_.operations[id];
      if (operation.invoke_event > fence || !is_required(model_, operation)) return false;
      const auto seen = model_.observed(operation);
      return model_.is_evidence(operation) || (seen && std::ranges::count(visible, *seen) > 0);
    });
  }

  // Returns the values of the prefix that are not certainly overwritten by the event `from`, and
  // the values that indeterminate cas operations can make of them.
  std::vector<Value> visible_values(std::size_t length, EventNumber from) const {
    std::optional<EventNumber> overwritten_after;
    for (std::size_t position = 0; position < length; ++position) {
      if (model_.is_read_only(at(position)) || deadlines_[position] > from) continue;
      overwritten_after = std::max(overwritten_after.value_or(0), at(position).invoke_event);
    }
    std::vector<Value> visible;
    const auto add = [&](Value value) {
      if (std::ranges::count(visible, value) == 0) visible.push_back(value);
    };
    if (!overwritten_after) add(model_.initial());
    for (std::size_t position = 0; position < length; ++position) {
      if (model_.is_read_only(at(position))) continue;
      if (deadlines_[position] > overwritten_after.value_or(0)) add(at(position).input);
    }
    for (std::size_t size = 0; size != visible.size();) {
      size = visible.size();
      for (const Operation& cas : window_.operations) {
        if (cas.function != Function::cas || !is_optional(model_, cas)) continue;
        if (std::ranges::count(visible, cas.expected) > 0) add(cas.input);
      }
    }
    return visible;
  }

  const WindowOrder& window_;
  const Register& model_;
  std::vector<EventNumber> deadlines_;   // by position in the order
  EventNumber oldest_pending_ = kNever;  // invocation of a pending read or cas
};

}  // namespace

std::size_t certain_prefix(const WindowOrder& window) {
  const std::vector<EventNumber> deadlines = deadlines_of(window);
  return static_cast<std::size_t>(std::ranges::find(deadlines, kNever) - deadlines.begin());
}

std::size_t cut_before_write(const WindowOrder& window) { return CutSearch(window).run(); }

}  // namespace ordeal::checkers
