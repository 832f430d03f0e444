#pragma once
// Defines a sequence addressed by log index whose prefix can be discarded, as a log's prefix is
// after compaction.

#include <algorithm>
#include <boost/container/deque.hpp>
#include <cstddef>
#include <utility>

#include "protocols/algorithms/raft/messages.hpp"
#include "sim/core/failure.hpp"

namespace ordeal::protocols::raft {

/// Holds one value for each index in [first(), last()]. Never empty: the value at first() is a
/// sentinel that represents the whole discarded prefix.
template <class T>
class IndexedDeque {
 public:
  explicit IndexedDeque(LogIndex first = 0, T value = {}) { reset(first, std::move(value)); }

  LogIndex first() const { return first_; }
  LogIndex last() const { return last_; }
  /// Returns the value at `index`. REQUIRES: first() <= index <= last().
  T& operator[](LogIndex index) { return elements_[offset_of(index)]; }
  const T& operator[](LogIndex index) const { return elements_[offset_of(index)]; }
  T& back() { return elements_.back(); }
  const T& back() const { return elements_.back(); }

  void push_back(T&& value) {
    elements_.push_back(std::move(value));
    ++last_;
  }
  /// Makes `index` the last index, by removing later values or appending default values.
  /// REQUIRES: index >= first().
  void resize_to(LogIndex index) {
    elements_.resize(index - first_ + 1);
    last_ = index;
  }
  /// Discards the values before `index`. Always keeps the last value, even if `index` > last().
  void discard_before(LogIndex index) {
    index = std::min(index, last_);
    if (index <= first_) return;
    const auto begin = elements_.begin();
    elements_.erase(begin, begin + static_cast<std::ptrdiff_t>(index - first_));
    first_ = index;
  }
  /// Replaces the contents with the single sentinel `value` at index `first`.
  void reset(LogIndex first, T value) {
    first_ = last_ = first;
    elements_.clear();
    elements_.push_back(std::move(value));
  }

 private:
  std::size_t offset_of(LogIndex index) const {
    sim::require(index - first_ <= last_ - first_, "the index must lie within the log");
    return index - first_;
  }

  // A deque, because a growing vector would move a long log on every reallocation.
  boost::container::deque<T, void,
                          boost::container::deque_options_t<boost::container::block_size<64>>>
      elements_;
  LogIndex first_ = 0;
  LogIndex last_ = 0;
};

}  // namespace ordeal::protocols::raft
