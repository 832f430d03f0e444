#pragma once

#include <cstdint>
#include <numeric>
#include <span>
#include <vector>

namespace ordeal::checkers {

/// Stores variable-length rows in one array (compressed sparse row layout), such as the reads of
/// each transaction or the edges of each node. Uses 4 bytes per row in addition to the items, and
/// holds at most 2^32 - 1 items.
template <class Item>
class FlatRows {
 public:
  /// Creates an empty table. Append rows with add() and end_row().
  FlatRows() = default;
  /// Groups items by row, preserving their order within each row. `each_item` is called twice, with
  /// a callback that it must invoke for every (row, item).
  template <class EachItem>
  FlatRows(std::size_t row_count, const EachItem& each_item) : first_(row_count + 2, 0) {
    each_item([&](std::size_t row, const Item&) { ++first_[row + 2]; });
    std::partial_sum(first_.begin(), first_.end(), first_.begin());
    items_.resize(first_.back());
    each_item([&](std::size_t row, const Item& item) { items_[first_[row + 1]++] = item; });
    first_.pop_back();
  }

  void reserve(std::size_t items) { items_.reserve(items); }
  void add(const Item& item) { items_.push_back(item); }
  /// Returns the items added since the last end_row().
  std::span<Item> open_row() { return std::span(items_).subspan(first_.back()); }
  void end_row() { first_.push_back(static_cast<std::uint32_t>(items_.size())); }

  std::uint32_t row_count() const { return static_cast<std::uint32_t>(first_.size() - 1); }
  std::span<const Item> operator[](std::size_t row) const {
    return {items_.data() + first_[row], first_[row + 1] - first_[row]};
  }
  /// Returns the items of all rows, in order.
  std::span<const Item> all() const { return items_; }
  /// Returns the index of `item` in all().
  /// REQUIRES: `item` refers to an element of this table.
  std::uint32_t index_of(const Item& item) const {
    return static_cast<std::uint32_t>(&item - items_.data());
  }

 private:
  std::vector<std::uint32_t> first_ = {0};  // start of each row, plus an end sentinel
  std::vector<Item> items_;
};

}  // namespace ordeal::checkers
