#pragma once
// Implements a node's write-ahead log, which its coordinator and participant roles share (Gray
// 1978; Mohan, Lindsay and Obermarck 1986).
//
// The log alternates between two files. A checkpoint is the first frame of the other file, and
// later records follow it there, so transactions need not wait for a checkpoint. Recovery uses the
// file with the latest intact checkpoint.

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "protocols/algorithms/two_phase_commit/messages.hpp"
#include "protocols/lib/frame_file.hpp"

namespace ordeal::protocols::two_phase_commit {

/// The log record types. A forced record is synced before the node acts on it.
enum class RecordKind : std::uint8_t {
  incarnation,  ///< A new incarnation starts. Forced.
  prepared,     ///< The participant can commit or abort, and will follow the decision. Forced.
  committed,    ///< The participant committed. Forced before the acknowledgment.
  aborted,  ///< The participant aborted. Not forced: if it is lost, the participant inquires again.
  /// The coordinator decided to commit. Forced before Commit is sent. Abort decisions are not
  /// logged.
  decided,
  ended,  ///< All writers acknowledged the commit. Not forced: if it is lost, Commit is resent.
  committed_in_one_phase,  ///< The only participant committed. Forced before locks are released.
  checkpoint,  ///< A Checkpoint follows in the same frame. Forced before the old log is deleted.
};
BOOST_DESCRIBE_ENUM(RecordKind, incarnation, prepared, committed, aborted, decided, ended,
                    committed_in_one_phase, checkpoint)

struct Record {
  RecordKind kind = RecordKind::incarnation;
  TransactionId transaction;
  std::uint64_t branch = 0;          ///< for `prepared`
  std::vector<sim::NodeId> writers;  ///< for `prepared` and `decided`
  Writes writes;                     ///< for `prepared` and `committed_in_one_phase`
};
BOOST_DESCRIBE_STRUCT(Record, (), (kind, transaction, branch, writers, writes))

/// The effect of all earlier records of the log.
struct Checkpoint {
  std::uint64_t number = 0;       ///< from 1; set by the Wal
  std::uint64_t incarnation = 0;  ///< set by the Wal
  Writes store;
  std::map<TransactionId, bool> outcomes;
  /// The `prepared` and `decided` records of unfinished transactions. Only these count toward the
  /// log's capacity.
  std::vector<Record> records;
};
BOOST_DESCRIBE_STRUCT(Checkpoint, (), (number, incarnation, store, outcomes, records))

/// An append-only log of bounded size, in which space must be reserved before it is used.
class Wal {
 public:
  /// `records_max` is the capacity in records, excluding `incarnation` records. Written plus
  /// reserved records never exceed it, across all incarnations, except through force_reserve().
  Wal(sim::Node& node, std::uint64_t records_max);

  /// Calls `load` for the latest checkpoint, if any, and `visit` for each record in and after it,
  /// in order. Then starts a new incarnation. Stops the node if the log is damaged. REQUIRES:
  /// called once, before any other method.
  void recover(
      const std::function<void(const Record&)>& visit,
      const std::function<void(const Checkpoint&)>& load = [](const Checkpoint&) {});

  /// Continues the log in the other file, starting with `checkpoint`. Does not block.
  /// REQUIRES: `checkpoint` reflects every appended record, and the previous checkpoint has ended.
  void begin_checkpoint(Checkpoint checkpoint);
  /// Deletes the old file and frees its space. Blocks.
  /// REQUIRES: sync() was called after begin_checkpoint().
  void end_checkpoint();
  /// Returns true if records follow the latest checkpoint.
  bool has_new_records() const { return count_ > checkpoint_records_; }

  /// Returns the node's incarnation number, starting at 1.
  std::uint64_t incarnation() const { return incarnation_; }

  /// Reserves space for `records` records. Returns false, and reserves nothing, if they do not fit.
  bool reserve(std::uint64_t records) {
    if (count_ + reserved_ + records > records_max_) return false;
    reserved_ += records;
    return true;
  }
  /// Reserves space without checking the capacity. Used to restore reservations after recovery.
  void force_reserve(std::uint64_t records) { reserved_ += records; }
  /// Releases reserved space that is no longer needed.
  void release(std::uint64_t records) { reserved_ -= records; }

  std::uint64_t reserved() const { return reserved_; }

  /// Appends `record`, consuming one reservation. The record is not durable until sync().
  void append(const Record& record) {
    --reserved_;
    write(record);
    ++count_;
  }
  /// Blocks until all records appended before the call are durable.
  void sync() { file().sync(); }

 private:
  FrameFile& file() { return files_[checkpoint_number_ % 2]; }
  FrameFile& other_file() { return files_[(checkpoint_number_ + 1) % 2]; }
  void write(const Record& record, const Checkpoint* checkpoint = nullptr);

  sim::Disk& disk_;
  std::array<FrameFile, 2> files_;
  std::string payload_;                   // scratch buffer
  std::uint64_t checkpoint_number_ = 0;   // 0 before the first checkpoint
  std::uint64_t checkpoint_records_ = 0;  // records in the latest checkpoint
  std::uint64_t obsolete_records_ = 0;    // records that end_checkpoint() frees
  const std::uint64_t records_max_;
  std::uint64_t count_ = 0;
  std::uint64_t reserved_ = 0;
  std::uint64_t incarnation_ = 0;
};

}  // namespace ordeal::protocols::two_phase_commit
