#pragma once
// Implements an append-only file of checksummed records, for use as a write-ahead log that a node
// replays after a restart.

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "protocols/lib/stable_file.hpp"
#include "sim/core/bytes.hpp"

namespace ordeal::protocols {

/// A log of `Record` values in one file on the node's disk.
template <sim::Described Record>
class RecordFile {
 public:
  /// May block; see StableFile.
  RecordFile(sim::Node& node, const char* name) : file_(node, name) {}

  /// Calls `on_record` for each record written by earlier incarnations, up to the first torn or
  /// missing one, and truncates the file there. The discarded records were never acknowledged,
  /// provided that callers acknowledge only after sync().
  /// REQUIRES: called once, before the first append().
  ///
  /// Each checksum also covers the previous checksum, because independent per-record checksums are
  /// not enough. Suppose that recovery truncates some records, new records of the same size are
  /// appended, and the node crashes again. If the disk keeps the new bytes but not the truncation,
  /// the truncated records reappear after the new ones, each with a valid checksum.
  template <class Callback>
  void recover(Callback on_record) {
    const std::string bytes = file_.read();
    std::string_view rest = bytes;
    std::uint64_t valid_size = 0;
    while (true) {
      Record record;
      std::uint64_t checksum = 0;
      if (!sim::decode(rest, record) || !sim::decode(rest, checksum)) break;
      if (checksum != sim::fold(checksum_, sim::hash_of(record))) break;
      checksum_ = checksum;
      valid_size = bytes.size() - rest.size();
      on_record(std::move(record));
    }
    if (valid_size < bytes.size()) file_.truncate(valid_size);
  }

  /// Appends a record. It is not guaranteed to be durable until sync() returns.
  void append(const Record& record) {
    checksum_ = sim::fold(checksum_, sim::hash_of(record));
    std::string bytes;
    sim::encode(bytes, record);
    sim::encode(bytes, checksum_);
    file_.append(bytes);
  }
  /// Blocks until all records appended before the call are durable. Returns immediately if they
  /// already are.
  void sync() { file_.sync(); }

 private:
  StableFile file_;
  std::uint64_t checksum_ = 0;  // Checksum of the last record.
};

}  // namespace ordeal::protocols
