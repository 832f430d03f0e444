#include "checkers/sessions/session_sources.hpp"

#include <algorithm>

#include "checkers/history/describe.hpp"

namespace ordeal::checkers {
namespace {

Value value_seen(const Operation& read) {
  return read.function == Function::cas ? read.expected : read.output;
}

}  // namespace

std::uint32_t position_of(std::span<const SessionMember> members, OperationId id) {
  if (id < members.size() && members[id].id == id) return id;
  const auto at = std::ranges::lower_bound(members, id, {}, &SessionMember::id);
  if (at == members.end() || at->id != id) return kNoNode;
  return static_cast<std::uint32_t>(at - members.begin());
}

SessionSources::SessionSources(const History& history, const Semantics& semantics)
    : history_(history), semantics_(semantics), is_ambiguous_(history.operations().size()) {
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    all_members_.push_back({id, kUnknownSource});
    if (operation.function == Function::read) continue;
    if (operation.function != Function::cas && operation.function != Function::write) {
      refuse(id, "this model supports only registers: read, write, cas");
      return;
    }
    const bool never = operation.is_fail() && semantics.fail == FailMeaning::never_happened;
    (never ? failed_ : written_).push_back({operation.key, operation.input, id});
  }
  for (auto* all : {&written_, &failed_}) std::sort(all->begin(), all->end());
  find_sources();
}

void SessionSources::refuse(OperationId id, const std::string& why) {
  refusal_ = operation_text(history_, history_.operation(id)) + " (operation " +
             std::to_string(id) + "): " + why;
}

// Assigns sources to the ok operations and, transitively, to the indeterminate operations that they
// may have observed.
void SessionSources::find_sources() {
  std::vector<bool> was_met(written_.size());  // indexed by the first write of a value
  std::vector<OperationId> open;
  for (OperationId id = 0; id < all_members_.size(); ++id) {
    if (history_.operation(id).is_ok()) open.push_back(id);
  }
  for (std::size_t i = 0; i < open.size(); ++i) {
    const OperationId id = open[i];
    const Operation& read = history_.operation(id);
    const bool learned_nothing = read.function == Function::read && read.output.is_nil() &&
                                 semantics_.nil_read == NilRead::matches_anything;
    if (read.function == Function::write || learned_nothing) continue;
    const std::vector<OperationId> sources = candidates(id, 2);
    const OperationId no_source = history_.is_partial() ? kUnknownSource : kMissingSource;
    all_members_[id].source = sources.empty() ? no_source : sources.front();
    if (sources.size() > 1) are_ambiguous_ = is_ambiguous_[id] = true;
    if (sources.size() == 1 && sources[0] < all_members_.size() &&
        history_.operation(sources[0]).is_ok()) {
      continue;
    }
    const auto writes = writes_of_value(written_, id);
    const auto first = static_cast<std::size_t>(writes.data() - written_.data());
    if (writes.empty() || was_met[first]) continue;
    was_met[first] = true;
    for (const Written& write : writes) {
      if (history_.operation(write.id).is_info()) open.push_back(write.id);
      if (!history_.operation(write.id).is_fail()) continue;
      return refuse(write.id,
                    "it failed but its value was read, so the time it took effect is unknown");
    }
  }
}

std::span<const SessionSources::Written> SessionSources::writes_of_value(
    const std::vector<Written>& all, OperationId read) const {
  const Operation& operation = history_.operation(read);
  const Written first = {operation.key, value_seen(operation), 0};
  const auto begin = std::lower_bound(all.begin(), all.end(), first);
  const auto has_value = [&](const Written& write) {
    return write.key == first.key && write.value == first.value;
  };
  const bool is_single = all.end() - begin > 1 && has_value(begin[0]) && !has_value(begin[1]);
  return {begin, is_single ? begin + 1 : std::partition_point(begin, all.end(), has_value)};
}

std::vector<OperationId> SessionSources::candidates(OperationId read, std::size_t count_max) const {
  const Operation& reader = history_.operation(read);
  const auto writes = writes_of_value(written_, read);
  const auto later = std::ranges::partition_point(writes, [&](const Written& write) {
    return history_.operation(write.id).invoke_event < reader.complete_event;
  });
  std::vector<OperationId> all;
  const auto has_capacity = [&] { return all.size() < count_max; };
  for (const bool allows_own : {false, true}) {
    const auto add = [&](OperationId id) {
      const bool is_own = id >= read && history_.operation(id).process == reader.process;
      if (allows_own || !is_own) all.push_back(id);
    };
    for (auto at = later; at != writes.begin() && has_capacity();) add((--at)->id);
    if (value_seen(reader) == semantics_.initial_of(reader.key)) all.push_back(kInitialSource);
    for (auto at = later; at != writes.end() && has_capacity(); ++at) add(at->id);
    if (!all.empty()) break;
  }
  return all;
}

std::vector<SessionMember> SessionSources::part(std::span<const OperationId> ids) const {
  const auto is_there = [&](OperationId source) {
    return source == kInitialSource || std::ranges::binary_search(ids, source);
  };
  std::vector<SessionMember> members;
  for (const OperationId id : ids) {
    const OperationId source = all_members_[id].source;
    const bool counts = is_ambiguous_[id]
                            ? std::ranges::all_of(candidates(id, ids.size() + 2), is_there)
                            : source == kMissingSource || is_there(source);
    members.push_back({id, counts ? source : kUnknownSource});
  }
  return members;
}

OperationId SessionSources::failed_write(OperationId read) const {
  const auto writes = writes_of_value(failed_, read);
  return writes.empty() ? kNoNode : writes.front().id;
}

}  // namespace ordeal::checkers
