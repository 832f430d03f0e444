#include <algorithm>

#include "checkers/verify/access_table.hpp"

namespace ordeal::checkers {

std::vector<KeyAccess> AccessTable::external_reads(OperationId id) const {
  std::vector<KeyAccess> reads;
  std::set<Value> touched;
  for (const KeyAccess& step : steps(id)) {
    if (!step.writes && !step.misses_own && !touched.contains(step.key)) reads.push_back(step);
    if (step.writes && !are_lists()) touched.insert(step.key);
  }
  return reads;
}

bool AccessTable::has_duplicate_element(const KeyAccess& read) const {
  const auto list = elements(read.value);
  std::vector<Value> sorted(list.begin(), list.end());
  std::ranges::sort(sorted);
  return are_lists() && std::ranges::adjacent_find(sorted) != sorted.end();
}

std::optional<std::vector<OperationId>> AccessTable::sources(const KeyAccess& read) const {
  std::vector<Value> values = {read.value};
  if (are_lists()) {
    const auto list = external_elements(read);
    values.assign(list.begin(), list.end());
  } else if (is_initial(read)) {
    values.clear();
  }
  std::vector<OperationId> all;
  bool is_complete = true;  // the last value is its writer's final write
  for (const Value value : values) {
    const auto only = writer(read.key, value);
    if (!only || *only == kNoWriter) return std::nullopt;
    all.push_back(*only);
    std::size_t times = 0;
    for (const KeyAccess& write : writes(*only)) {
      if (write.key != read.key) continue;
      is_complete = write.value == value;
      times += is_complete ? 1 : 0;
    }
    if (times != 1) return std::nullopt;
  }
  return is_complete ? std::optional(all) : std::nullopt;
}

std::optional<Value> AccessTable::last_write(OperationId id, Value key) const {
  const auto all = steps(id);
  const auto last = std::find_if(all.rbegin(), all.rend(), [&](const KeyAccess& step) {
    return step.writes && step.key == key;
  });
  return last == all.rend() ? std::nullopt : std::optional(last->value);
}

std::vector<OperationId> AccessTable::writers(Value key, Value value) const {
  std::vector<OperationId> all;
  auto at = std::ranges::lower_bound(written(), Written{key, value, 0});
  for (; at != written().end() && at->key == key && at->value == value; ++at) all.push_back(at->id);
  return all;
}

std::optional<OperationId> AccessTable::writer(Value key, Value value) const {
  if (is_initial({false, key, value})) return kNoWriter;
  // A value that equals the initial value but was also written is attributed to the write.
  std::optional<OperationId> only;
  for (const OperationId id : writers(key, value)) {
    if (never_happened(id)) continue;
    if (only && *only != id) return std::nullopt;
    only = id;
  }
  return only;
}

std::vector<OperationId> AccessTable::candidates(OperationId reader, const KeyAccess& read) const {
  std::vector<OperationId> own;
  std::vector<OperationId> others;
  for (const OperationId id : writers(read.key, read.value)) {
    const bool is_afterwards = process_of(id) == process_of(reader) && id >= reader;
    (is_afterwards ? own : others).push_back(id);
  }
  if (read.value == initial_of(read.key)) others.push_back(kNoWriter);
  return others.empty() ? own : others;
}

std::optional<OperationId> AccessTable::source(OperationId reader, const KeyAccess& read) const {
  const auto supposed = sources_.find(reader);
  if (supposed == sources_.end()) {
    const auto all = candidates(reader, read);
    return all.size() == 1 ? std::optional(all.front()) : std::nullopt;
  }
  const OperationId writer = supposed->second;
  const bool is_specified =
      writer == kNoWriter
          ? read.value == initial_of(read.key)
          : std::ranges::binary_search(written(), Written{read.key, read.value, writer});
  if (!is_specified) return std::nullopt;
  const bool is_simple =
      writer == kNoWriter || writer < reader || process_of(writer) != process_of(reader);
  if (is_simple) return writer;
  const auto all = candidates(reader, read);
  return std::ranges::find(all, writer) != all.end() ? std::optional(writer) : std::nullopt;
}

bool AccessTable::is_initial(const KeyAccess& read) const {
  const bool is_nothing = read.value.is_nil() || read.value == initial_of(read.key);
  return is_nothing && std::ranges::all_of(writers(read.key, read.value),
                                           [&](OperationId id) { return never_happened(id); });
}

}  // namespace ordeal::checkers
