#include "tools/backends/record/missing_elements.hpp"

#include <algorithm>

namespace ordeal::tools {

void MissingElements::add(const protocols::Operation& operation, const protocols::Outcome& outcome,
                          sim::Time now) {
  using enum protocols::Function;
  Elements& key = keys_[operation.key];
  const protocols::Function function = operation.function;
  if (function == enqueue || function == send || (is_set_ && function != read)) {
    if (key.dequeued.erase(operation.value) == 0) key.expected.insert(operation.value);
    return;
  }
  if (function == dequeue && outcome.value && key.expected.erase(*outcome.value) == 0)
    key.dequeued.insert(*outcome.value);
  if (!last_progress_) return;
  // A read of a set returns all elements at once; dequeues and polls return them bit by bit.
  if (function == poll) {
    for (const std::vector<std::int64_t>& message : outcome.parts)
      key.expected.erase(message.back());
  }
  key.missing = key.expected.size();
  if (function == read) {
    auto absent = key.expected;
    for (const std::int64_t value : outcome.values) absent.erase(value);
    key.missing = absent.size();
  }
  if (key.missing >= key.fewest_missing) return;
  key.fewest_missing = key.missing;
  last_progress_ = key.found_at = now;
}

std::optional<sim::Duration> MissingElements::after_final_read(const std::string& key,
                                                               sim::Time now) {
  using namespace std::chrono_literals;
  const Elements& elements = keys_[key];
  const sim::Duration waited = now - elements.found_at;
  last_progress_ = now;
  if (elements.missing > 0 && waited < settle_)
    return std::min(std::clamp<sim::Duration>(waited / 8, 50ms, 2s), settle_ - waited);
  lost_ += elements.missing;
  return std::nullopt;
}

}  // namespace ordeal::tools
