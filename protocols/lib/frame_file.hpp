#pragma once
// Implements an append-only file of checksummed frames (see frames.hpp). RecordFile and Raft's log
// are built on it.

#include <string>
#include <string_view>

#include "protocols/lib/frames.hpp"
#include "protocols/lib/stable_file.hpp"

namespace ordeal::protocols {

/// The treatment of a file in which synced data is damaged.
enum class OnDamage : std::uint8_t {
  stop,  ///< Stop the node and leave the file as it is; see sim::Node::report_damage().
  /// Discard the file from the damage on. This loses acknowledged data unless the caller restores
  /// it from another copy.
  truncate,
};

class FrameFile : private StableFile {
 public:
  /// May block; see StableFile.
  FrameFile(sim::Node& node, const char* name)
      : StableFile(node, name), node_(node), codec_(node, name) {}

  /// Returns the frames that earlier incarnations wrote, up to a torn tail. Blocks while it removes
  /// that tail, which was never acknowledged, provided that callers acknowledge only after sync().
  /// REQUIRES: called once, before the first add().
  FrameScan recover(OnDamage on_damage = OnDamage::stop);
  /// Stops the node, because the intact `frame` does not hold the data that the caller expects.
  void reject(const FrameScan::Frame& frame) const;

  /// Adds a frame to those that the next flush() writes.
  void add(std::string_view payload) {
    codec_.encode(buffer_, payload, size() + buffer_.size(), synced_size());
  }
  /// Appends the added frames with one write. They are not durable until sync().
  /// REQUIRES: no other method was called, and the fiber has not blocked, since the first add().
  void flush() {
    append(buffer_);
    buffer_.clear();
  }

  using StableFile::changes;
  using StableFile::is_durable;
  using StableFile::remove;
  using StableFile::size;
  using StableFile::sync;
  using StableFile::try_sync;

 private:
  sim::Node& node_;
  FrameCodec codec_;
  std::string buffer_;
};

}  // namespace ordeal::protocols
