#pragma once
// Implements an append-only file of checksummed records, for use as a write-ahead log that a node
// replays after a restart.

#include <string>
#include <string_view>
#include <utility>

#include "protocols/lib/frame_file.hpp"
#include "sim/core/bytes.hpp"

namespace ordeal::protocols {

/// A log of `Record` values in one file on the node's disk.
template <sim::Described Record>
class RecordFile {
 public:
  /// Reads the file and removes a torn tail. By default, stops the node if synced records are
  /// damaged. May block, so construct it before the program starts any fiber that needs it.
  RecordFile(sim::Node& node, const char* name, OnDamage on_damage = OnDamage::stop)
      : file_(node, name), recovered_(file_.recover(on_damage)) {}

  /// Calls `on_record` for each record written by earlier incarnations. These include all synced
  /// records. Stops the node if one is not an encoding of `Record`.
  /// REQUIRES: called once, before the first append().
  template <class Callback>
  void recover(Callback on_record) {
    const FrameScan scan = std::move(recovered_);
    for (const FrameScan::Frame& frame : scan.frames) {
      std::string_view payload = scan.payload(frame);
      Record record;
      if (!sim::decode(payload, record) || !payload.empty()) return file_.reject(frame);
      on_record(std::move(record));
    }
  }

  /// Appends a record. It is not guaranteed to be durable until sync() returns.
  void append(const Record& record) {
    payload_.clear();
    sim::encode(payload_, record);
    file_.add(payload_);
    file_.flush();
  }
  /// Blocks until all records appended before the call are durable. Returns immediately if they
  /// already are.
  void sync() { file_.sync(); }

 private:
  FrameFile file_;
  FrameScan recovered_;  // Until recover().
  std::string payload_;  // Scratch buffer.
};

}  // namespace ordeal::protocols
