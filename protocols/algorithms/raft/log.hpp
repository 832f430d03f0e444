#pragma once
// Stores one server's replicated log (Ongaro and Ousterhout 2014, section 5.3) in memory and on
// disk. A log file is a sequence of frames, each with one LogRecord. Files are only appended to: a
// record for an index that is in use replaces that entry and removes all later ones.
//
// To support compaction (section 7), the log alternates between two files. When a snapshot covers
// every entry in the older file, that file is deleted and becomes the newer file.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/algorithms/raft/indexed_deque.hpp"
#include "protocols/algorithms/raft/messages.hpp"
#include "protocols/lib/frame_file.hpp"
#include "protocols/lib/replicated_log.hpp"

namespace ordeal::protocols::raft {

/// An entry as it is stored. It identifies its own position, so it stays useful if the records
/// before it are damaged.
struct LogRecord {
  Prefix previous;
  Entry entry;

  Position position() const { return {entry.term, previous.last.index + 1}; }
  /// Returns nullopt if `payload` is not the encoding of a record.
  static std::optional<LogRecord> decode(std::string_view payload, const rsm::CommandCodec& codec);
};

class Log {
 public:
  static constexpr std::array<const char*, 2> kFileNames = {"log", "log.2"};

  /// Recovers the log from disk, up to a torn tail. No later entry can have been acknowledged,
  /// because an acknowledgment waits for sync(). If the recovered log does not contain the prefix
  /// `snapshot`, it is discarded and restarts after the snapshot. May block.
  /// REQUIRES: `codec` outlives the log.
  Log(sim::Node& node, const rsm::CommandCodec& codec, const Prefix& snapshot = {},
      OnDamage on_damage = OnDamage::stop);

  /// Returns the index just before the first retained entry, or 0 if nothing has been compacted.
  LogIndex before_first() const { return records_.first(); }
  LogIndex last_index() const { return records_.last(); }
  Position last() const { return {records_.back().entry.term, last_index()}; }
  /// Returns the term of the entry at `index`, or 0 for index 0.
  /// REQUIRES: before_first() <= index <= last_index(), as do checksum() and prefix().
  Term term_at(LogIndex index) const { return records_[index].entry.term; }
  /// Returns the entry at `index`. REQUIRES: before_first() < index <= last_index().
  const Entry& operator[](LogIndex index) const { return records_[index].entry; }
  /// Returns a checksum of all entries up to and including `index`. Two logs with equal checksums
  /// at an index are identical up to that index.
  std::uint64_t checksum(LogIndex index) const { return records_[index].checksum; }
  Prefix prefix(LogIndex index) const { return {{term_at(index), index}, checksum(index)}; }
  /// Returns true if the log has an entry with this term and index. By the Log Matching Property,
  /// both logs then agree up to that index. Compacted positions always match: they are committed,
  /// so every legitimate leader has the same entries there.
  bool has(const Position& position) const {
    return position.index < before_first() ||
           (position.index <= last_index() && term_at(position.index) == position.term);
  }
  /// Returns the encoded size of `entry`, in bytes.
  std::size_t size_of(const Entry& entry) const;
  /// Returns the first retained index that has the same term as `index`. Takes time linear in the
  /// number of entries of that term.
  LogIndex first_of_term_at(LogIndex index) const;
  /// Returns true if all entries up to and including `index` are certain to survive a crash. Used
  /// by properties.
  bool is_durable(LogIndex index) const {
    return index <= last_index() && file_of(index).is_durable(records_[index].write_number);
  }

  /// Appends `entry`. The entry is not durable until sync().
  void append(const Entry& entry);

  /// The changes that store() made.
  struct StoreResult {
    LogIndex truncated_from = 0;  ///< first index removed, or 0 if none
    LogIndex appended_from = 0;   ///< first index appended, or 0 if none
  };
  /// Stores `entries` after index `previous`, as the AppendEntries receiver does. Skips entries
  /// that are already present, deletes the first conflicting entry and all that follow it, and
  /// appends the rest. Never truncates without a conflict, because the request may be an old one
  /// that newer requests have overtaken. The changes are not durable until sync().
  StoreResult store(LogIndex previous, const std::vector<Entry>& entries);

  /// Blocks until all changes made before the call are durable.
  void sync() {
    for (FrameFile& file : files_) file.sync();
  }

  /// Like sync(), but for callers that survive a disk error. On error, removes the entries that are
  /// not durable and returns false.
  bool try_sync();

  /// Discards the entries up to and including `index`.
  /// REQUIRES: a durable snapshot covers them.
  void compact_through(LogIndex index);
  /// Discards all entries and continues the log after `snapshot`.
  /// REQUIRES: the snapshot is durable.
  void reset_to_snapshot(const Prefix& snapshot);

 private:
  struct Record {
    Entry entry;
    std::uint64_t checksum = 0;      // covers the entry and the previous checksum
    std::uint64_t write_number = 0;  // the file's change number; 0 if recovered from disk
  };

  /// The decoded contents of one log file.
  struct FileContents {
    Prefix base;
    std::vector<Record> records;
  };

  FileContents recover(FrameFile& file, OnDamage on_damage) const;
  void adopt_file(std::size_t file, FileContents& contents);
  void add_record(const Entry& entry);
  void truncate_from(LogIndex index);
  void begin_file(std::size_t file);
  const FrameFile& file_of(LogIndex index) const {
    return files_[index > file_base_index_[newer_] ? newer_ : 1 - newer_];
  }

  const rsm::CommandCodec& codec_;
  std::array<FrameFile, 2> files_;
  std::array<LogIndex, 2> file_base_index_{};  // the index before each file's first entry
  std::size_t newer_ = 0;                      // the file that receives appends
  IndexedDeque<Record> records_;
  mutable std::string payload_;  // scratch buffer for one record
};

}  // namespace ordeal::protocols::raft
