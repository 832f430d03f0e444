#pragma once
// Defines the format of every file that a protocol stores: a sequence of checksummed frames. A scan
// distinguishes a torn tail, which a power cut leaves and which is safe to discard, from damage to
// synced data, which is not. docs/design/storage.md explains the rules and their limits.
//
// A frame is a multiple of 8 bytes long, and its integers are little-endian:
//
//   header   8 bytes  the length of the body (40 bits), and a checksum of that length (24 bits)
//   body              a varint, the number of unsynced bytes before the frame; then the payload
//   padding           0 to 7 zero bytes
//   trailer  8 bytes  a checksum of the body and the padding
//
// Both checksums also cover the ids of the node and its disk, its component, the file's name and
// the frame's offset, so a frame is valid only where it was written.
//
// Source: R. Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018,
// on distinguishing crashes from corruption.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/node.hpp"

namespace ordeal::protocols {

/// The result of scanning a file.
struct FrameScan {
  struct Frame {
    std::uint64_t offset = 0;
    std::uint64_t payload_offset = 0;
    std::uint64_t payload_size = 0;
  };

  std::string bytes;          ///< The contents of the file.
  std::vector<Frame> frames;  ///< All intact frames, including those after `valid_size`.
  /// The offset of the first frame that is not intact, or the size of the file.
  std::uint64_t valid_size = 0;
  /// Empty if the bytes after `valid_size`, if any, are a torn tail.
  std::optional<sim::Damage> damage;
  /// True if no synced frame can have followed the last element of `frames`.
  bool is_end_known = true;

  std::string_view payload(const Frame& frame) const {
    return std::string_view(bytes).substr(frame.payload_offset, frame.payload_size);
  }
};

/// Encodes and decodes the frames of one file.
class FrameCodec {
 public:
  /// For a file that is going to be renamed, `name` is the name under which it will be read.
  FrameCodec(sim::Node& node, std::string_view name);

  /// Appends a frame to `out`. It must be stored at `offset` of the file, whose first `synced_size`
  /// bytes are durable. REQUIRES: `offset` is a multiple of 8, and synced_size <= offset.
  void encode(std::string& out, std::string_view payload, std::uint64_t offset = 0,
              std::uint64_t synced_size = 0) const;
  /// Scans the contents of a file, of which at least `synced_size` bytes were synced. Takes time
  /// linear in the size.
  FrameScan scan(std::string bytes, std::uint64_t synced_size = 0) const;

 private:
  std::uint64_t seed_;
};

/// Scans an append-only file on the disk of `node`. A file that was never written is empty.
FrameScan scan_file(sim::Node& node, const std::string& name);
/// Like scan_file(), for a file that was synced before it received its name. Such a file cannot be
/// empty or have a torn tail.
FrameScan scan_complete_file(sim::Node& node, const std::string& name);
/// Makes sim::Disk::recorded_size() cover a file that was recovered, so that its loss is detected.
/// Blocks if an earlier incarnation ended before the size was recorded.
void record_size(sim::Disk& disk, const std::string& name);

}  // namespace ordeal::protocols
