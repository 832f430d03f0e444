#pragma once

#include <cstdint>
#include <numeric>
#include <span>
#include <vector>

namespace ordeal::checkers {

// Rows of different lengths in one array (compressed sparse rows): the reads of each transaction,
// the edges of each node. Memory: the items, and 4 bytes a row. Bound: 2^32 - 1 items.
template <class Item>
class FlatRows {
 public:
  // No rows yet. They are made one after the other, by add() and end_row().
  FlatRows() = default;
  // Groups items by row, and keeps their order within a row. `each_item` is called twice, with a
  // function to which it passes every (row, item).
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
  // The items that were added since the last row ended.
  std::span<Item> open_row() { return std::span(items_).subspan(first_.back()); }
  void end_row() { first_.push_back(static_cast<std::uint32_t>(items_.size())); }

  std::uint32_t row_count() const { return static_cast<std::uint32_t>(first_.size() - 1); }
  std::span<const Item> operator[](std::size_t row) const {
    return {items_.data() + first_[row], first_[row + 1] - first_[row]};
  }
  // The items of all rows, in order.
  std::span<const Item> all() const { return items_; }
  // The index in all(). Requires: the reference is to one of these items.
  std::uint32_t index_of(const Item& item) const {
    return static_cast<std::uint32_t>(&item - items_.data());
  }

 private:
  std::vector<std::uint32_t> first_ = {0};  // by row; one more at the end
  std::vector<Item> items_;
};

}  // namespace ordeal::checkers
