#pragma once
// Holds the state of a replica that may have to survive a crash, and its write-ahead log.

#include <span>

#include "protocols/algorithms/viewstamped/messages.hpp"
#include "protocols/algorithms/viewstamped/options.hpp"
#include "protocols/lib/record_file.hpp"

namespace ordeal::protocols::viewstamped {

/// One atomic change. A log and its normal view must change together.
struct StorageRecord {
  View view = 0;
  View normal_view = 0;
  std::optional<OpNumber> checkpoint = {};  ///< If set, the record replaces the log.
  std::string snapshot = {};
  std::string commands = {};  ///< Encoded, one after another.
};
BOOST_DESCRIBE_STRUCT(StorageRecord, (), (view, normal_view, checkpoint, snapshot, commands))

/// Changes are visible at once, and durable after sync(). With Options::is_log_in_memory, only the
/// view number is written.
class Storage {
 public:
  /// Reads the state of earlier incarnations. May block. The arguments must outlive this object.
  Storage(sim::Node& node, const Options& options, const rsm::CommandCodec& codec);

  /// Returns 0 if the replica has never taken part.
  View view() const { return view_; }
  View normal_view() const { return normal_view_; }
  const Log& log() const { return log_; }

  void set_view(View view);
  void append(std::span<const sim::Payload> commands);
  /// Replaces the log by one that the primary of `normal_view` has held.
  void replace(View normal_view, Log log);
  /// Discards the operations up to `op` from memory. `snapshot` is the state after them.
  void discard_through(OpNumber op, std::string snapshot);
  void sync() { file_.sync(); }

 private:
  void write(StorageRecord record, std::span<const sim::Payload> commands);

  const Options& options_;
  const rsm::CommandCodec& codec_;
  RecordFile<StorageRecord> file_;
  View view_ = 0;         // Never decreases.
  View normal_view_ = 0;  // At most `view_`.
  Log log_;  // A prefix of the log of the primary of `normal_view_`, and at least its initial log.
};

}  // namespace ordeal::protocols::viewstamped
