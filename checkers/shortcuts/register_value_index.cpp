#include "checkers/shortcuts/register_value_index.hpp"

#include <algorithm>

#include "checkers/models/register.hpp"

namespace ordeal::checkers::shortcuts {

RegisterValueIndex::RegisterValueIndex(const SearchTask& task, const Frontier& frontier,
                                       std::uint64_t& visit_count)
    : frontier_(frontier), visit_count_(visit_count) {
  const Register model{task.semantics};
  ValueIndex values;
  values.id_of(model.initial());
  for (std::uint32_t at = 0; at < frontier.size(); ++at) {
    const Operation& operation = task.operations[frontier[at].id];
    Entry& entry = entries_.emplace_back();
    if (operation.function == Function::read) entry.seen = values.id_of(operation.output);
    if (operation.function == Function::cas) entry.seen = values.id_of(operation.expected);
    if (model.is_evidence(operation)) entry.kind = Kind::sees_another;
    has_failed_cas_ |= model.is_evidence(operation);
    if (model.is_read_only(operation)) continue;
    entry.kind = entry.seen == kNoOperationId ? Kind::writes : Kind::replaces;
    entry.made = values.id_of(operation.input);
  }
  values_.resize(values.size());
  list_by_value();
}

void RegisterValueIndex::list_by_value() {
  for (std::uint32_t at = 0; at < entries_.size(); ++at) {
    const Entry& entry = entries_[at];
    if (entry.changes()) values_[entry.made].value_writers.push_back({frontier_[at].invoked, at});
    if (entry.kind == Kind::replaces) values_[entry.seen].is_replaced = true;
    const bool observes = entry.kind == Kind::sees || entry.kind == Kind::replaces;
    if (observes && frontier_[at].is_required()) values_[entry.seen].observers.push_back({at});
  }
  for (OfValue& value : values_) {
    std::ranges::sort(value.value_writers, {}, &ValueWriter::invoked);
    std::uint32_t highest = 0;
    for (ValueWriter& maker : value.value_writers)
      maker.highest_so_far = highest = std::max(highest, maker.entry);
    EventNumber begins = kNever;
    for (auto at = value.observers.rbegin(); at != value.observers.rend(); ++at) {
      at->begins_from_here = begins = std::min(begins, frontier_[at->rank].invoked);
    }
  }
  soonest_write_.assign(frontier_.required_count() + 1, kNever);
  for (std::size_t at = frontier_.required_count(); at-- > 0;) {
    const std::uint32_t rank = frontier_.by_invocation()[at];
    const EventNumber end = entries_[rank].writes() ? frontier_[rank].completed : kNever;
    soonest_write_[at] = std::min(soonest_write_[at + 1], end);
  }
}

std::uint32_t RegisterValueIndex::next_observer(std::uint32_t value, std::uint32_t from) const {
  const auto& all = values_[value].observers;
  for (auto at = std::ranges::lower_bound(all, from, {}, &Observer::rank); at != all.end(); ++at) {
    ++visit_count_;
    if (!frontier_.is_linearized(at->rank)) return at->rank;
  }
  return kNoOperationId;
}

bool RegisterValueIndex::may_be_rewritten(std::uint32_t value, EventNumber before,
                                          std::uint32_t but) const {
  const auto& all = values_[value].value_writers;
  for (auto end = std::ranges::lower_bound(all, before, {}, &ValueWriter::invoked);
       end != all.begin();) {
    ++visit_count_;
    const ValueWriter& maker = *--end;
    if (maker.highest_so_far < frontier_.rank()) return false;
    if (maker.entry >= frontier_.required_count()) return true;
    if (maker.entry != but && !frontier_.is_linearized(maker.entry)) return true;
  }
  return false;
}

bool RegisterValueIndex::is_seen_by_all_now(std::uint32_t write, std::uint32_t seen_by) const {
  if (seen_by == kNoOperationId || !frontier_[write].is_required()) return false;
  const std::uint32_t value = entries_[write].made;
  const EventNumber soonest = frontier_[seen_by].completed;
  if (values_[value].is_replaced || may_be_rewritten(value, soonest, write)) return false;
  const auto by_invocation = frontier_.by_invocation();
  const auto later = std::ranges::partition_point(
      by_invocation, [&](std::uint32_t rank) { return frontier_[rank].invoked < soonest; });
  const EventNumber replaced =
      soonest_write_[static_cast<std::size_t>(later - by_invocation.begin())];
  const auto& all = values_[value].observers;
  auto at = std::ranges::lower_bound(all, frontier_.rank(), {}, &Observer::rank);
  for (; at != all.end() && at->begins_from_here < replaced; ++at) {
    ++visit_count_;
    const EventNumber invoked = frontier_[at->rank].invoked;
    if (invoked > frontier_[frontier_.rank()].completed && invoked < replaced) return false;
  }
  return true;
}

}  // namespace ordeal::checkers::shortcuts
