#pragma once
// Implements a node's write-ahead log, which its coordinator and participant roles share (Gray
// 1978, section 5.8; Mohan, Lindsay and Obermarck 1986, section 3).

#include <cstdint>
#include <vector>

#include "protocols/algorithms/two_phase_commit/messages.hpp"
#include "protocols/lib/record_file.hpp"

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
};
BOOST_DESCRIBE_ENUM(RecordKind, incarnation, prepared, committed, aborted, decided, ended)

struct Record {
  RecordKind kind = RecordKind::incarnation;
  TransactionId transaction;
  std::uint64_t branch = 0;          ///< for `prepared`
  std::vector<sim::NodeId> writers;  ///< for `prepared` and `decided`
  Writes writes;                     ///< for `prepared`
};
BOOST_DESCRIBE_STRUCT(Record, (), (kind, transaction, branch, writers, writes))

/// An append-only log of bounded size, in which space must be reserved before it is used.
class Wal {
 public:
  /// `records_max` is the capacity in records, excluding `incarnation` records. Written plus
  /// reserved records never exceed it, across all incarnations, except through force_reserve().
  Wal(sim::Node& node, std::uint64_t records_max) : file_(node, "wal"), records_max_(records_max) {}

  /// Calls `visit` for each record of earlier incarnations, in order, then starts a new
  /// incarnation.
  /// REQUIRES: called once, before any other method.
  template <class Visitor>
  void recover(Visitor visit) {
    file_.recover([&](Record record) {
      if (record.kind == RecordKind::incarnation) {
        ++incarnation_;
      } else {
        ++count_;
        visit(std::move(record));
      }
    });
    ++incarnation_;
    file_.append(Record{});
    file_.sync();
  }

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
    file_.append(record);
    ++count_;
  }
  /// Blocks until all records appended before the call are durable.
  void sync() { file_.sync(); }

 private:
  RecordFile<Record> file_;
  const std::uint64_t records_max_;
  std::uint64_t count_ = 0;
  std::uint64_t reserved_ = 0;
  std::uint64_t incarnation_ = 0;
};

}  // namespace ordeal::protocols::two_phase_commit
