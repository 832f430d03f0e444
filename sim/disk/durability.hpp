#pragma once
// Implements the rules of docs/design/durability.md that the disks of C++ programs and of traced
// programs share: how long changes stay unsynced, and which changes to a file survive a power cut.

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <vector>

#include "sim/disk/disk.hpp"

namespace ordeal::sim {

/// With ext4 semantics, changes to directories become durable after this time (`commit=5`).
inline constexpr Duration kJournalCommitDelay = std::chrono::seconds(5);
/// With ext4 semantics, changes to files become durable after this time (`dirty_expire_centisecs`).
inline constexpr Duration kWriteBackDelay = std::chrono::seconds(30);
/// The unit of the page cache, in bytes.
inline constexpr std::uint64_t kCachePage = 4096;

/// The bytes of a file from offset `begin` up to, but not including, `end`.
struct ByteRange {
  std::uint64_t begin = 0;
  std::uint64_t end = UINT64_MAX;
};

/// Decides which unsynced changes to one file survive a power cut. The caller presents all of them,
/// oldest first. `number` names the decisions of a change, and `old_size` is the size in bytes that
/// the program saw before it.
class FileSurvival {
 public:
  /// Replaces the disk's decisions; see keeps().
  using Selection = std::function<bool(std::uint64_t number, std::optional<std::uint64_t> sector)>;

  FileSurvival(Disk& disk, UnsyncedWrites rule, Selection selection = {})
      : disk_(disk), rule_(rule), selection_(std::move(selection)) {}

  bool tears() const { return rule_ == UnsyncedWrites::tear; }
  /// Returns true if a change, or one sector of it, survives unless an earlier loss prevents that.
  bool keeps(std::uint64_t number, std::optional<std::uint64_t> sector = {}) const;
  /// Returns the parts of a write that survive, in ascending order.
  std::vector<ByteRange> kept_parts(std::uint64_t number, ByteRange written,
                                    std::uint64_t old_size);
  /// Returns true if a truncation to `size` bytes survives, which it does if it `is_synced`.
  bool keeps_truncation(std::uint64_t number, std::uint64_t size, std::uint64_t old_size,
                        bool is_synced = false);
  /// Takes into account that the pages of `range`, and no others, were synced at this point.
  void note_synced(ByteRange range, std::uint64_t old_size);

 private:
  std::uint64_t block_size() const;
  void refresh(ByteRange range);

  Disk& disk_;
  UnsyncedWrites rule_;
  Selection selection_;
  // These change only with ext4 semantics.
  std::set<std::uint64_t> stale_blocks_;   // The blocks that have lost a write.
  std::uint64_t size_limit_ = UINT64_MAX;  // No write survives at or after this offset.
  bool has_lost_truncation_ = false;
};

}  // namespace ordeal::sim
