#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "checkers/core/intern_index.hpp"

namespace ordeal::checkers {

/// A table of fixed-width rows stored in chunks. Rows never move, so growing needs memory only for
/// the new rows.
template <class Word>
class Rows {
 public:
  explicit Rows(std::size_t width) : width_(width) {
    while ((width_ << (shift_ + 1)) <= kChunkWords) ++shift_;
  }

  std::size_t size() const { return count_; }
  std::uint64_t bytes() const { return std::uint64_t{count_} * width_ * sizeof(Word); }
  Word* row(std::size_t at) {
    return chunks_[at >> shift_].get() + (at & ((std::size_t{1} << shift_) - 1)) * width_;
  }
  const Word* row(std::size_t at) const {
    return chunks_[at >> shift_].get() + (at & ((std::size_t{1} << shift_) - 1)) * width_;
  }
  /// Appends an uninitialized row and returns it.
  Word* add() {
    if (count_ >> shift_ == chunks_.size()) {
      chunks_.push_back(std::make_unique_for_overwrite<Word[]>(width_ << shift_));
    }
    return row(count_++);
  }

 private:
  static constexpr std::size_t kChunkWords = 8192;

  std::size_t width_;
  int shift_ = 0;  // a chunk has 2^shift_ rows
  std::size_t count_ = 0;
  std::vector<std::unique_ptr<Word[]>> chunks_;
};

/// Memoizes the search configurations that are dead ends (Lowe 2017, "Testing for
/// linearizability"), which makes the Wing and Gong search practical.
///
/// A configuration consists of a rank (see Frontier), a model state, the set of overlapping
/// operations that have been linearized, and the set of optional operations that have been
/// linearized. It is a dead end if a cached configuration is identical except that it used a subset
/// of the optional operations. For example, if using optional operation a failed, then using a and
/// b fails too.
///
/// Lookups are exact: hashes only locate entries, which are then compared in full. Memory is
/// limited to `bytes_max`, including the space for rehashing. It is computed from stored sizes, so
/// the limit is reached at the same point on every platform.
class ConfigurationCache {
 public:
  enum class Visit : std::uint8_t { inserted, seen, full };

  /// `live` and `used` are the bit sets of the linearized overlapping and optional operations.
  /// REQUIRES: the `live` and `used` spans passed to visit() always have these sizes.
  ConfigurationCache(std::size_t live_words, std::size_t used_words, std::uint64_t bytes_max)
      : used_words_(used_words),
        bytes_max_(bytes_max),
        keys_(1 + live_words),
        used_(used_words == 0 ? 1 : used_words) {}

  /// Inserts the configuration and returns `inserted`. Returns `seen` if it is a known dead end, or
  /// `full` if the memory limit is reached.
  Visit visit(std::uint32_t rank, std::uint32_t state, std::span<const std::uint64_t> live,
              std::span<const std::uint64_t> used);

  std::uint64_t size() const { return count_; }
  /// Returns the number of comparisons between sets of optional operations, which count as search
  /// steps.
  std::uint64_t comparisons() const { return comparisons_; }
  std::uint64_t bytes() const;
  /// Returns the extra memory needed if the next insertion doubles the index, or 0 if it does not.
  std::uint64_t bytes_to_grow() const { return bytes_to_grow(index_, keys_.size()); }
  /// As above, for any index that holds `ids` ids.
  static std::uint64_t bytes_to_grow(const InternIndex& index, std::size_t ids) {
    const bool grows = (ids + 1) * 10 * kSlotBytes > index.bytes() * 7;
    return grows ? 2 * index.bytes() : 0;
  }

 private:
  static constexpr std::size_t kSlotBytes = 8;  // per InternIndex slot; load factor at most 70%

  bool covers(std::uint32_t entry, std::span<const std::uint64_t> used) const;

  std::size_t used_words_;
  std::uint64_t bytes_max_;
  std::uint64_t count_ = 0;
  std::uint64_t comparisons_ = 0;
  InternIndex index_;
  Rows<std::uint64_t> keys_;
  // A linked list per key of the sets of optional operations used. Empty if there are no optional
  // operations.
  Rows<std::uint32_t> newest_{1};  // per key: list head
  Rows<std::uint32_t> older_{1};   // per entry: next in the list
  Rows<std::uint64_t> used_;       // per entry: the set
};

}  // namespace ordeal::checkers
