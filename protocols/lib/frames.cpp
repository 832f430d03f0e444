#include "protocols/lib/frames.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/bytes.hpp"
#include "sim/core/hash.hpp"

namespace ordeal::protocols {
namespace {

constexpr std::uint64_t kWord = 8;
constexpr std::uint64_t kLengthBits = 40;
constexpr std::uint64_t kLengthMax = (std::uint64_t{1} << kLengthBits) - 1;

std::uint64_t padded(std::uint64_t size) { return (size + kWord - 1) / kWord * kWord; }

std::uint64_t header_of(std::uint64_t key, std::uint64_t length) {
  return sim::fold(key, length) << kLengthBits | length;
}

void store_word(char* out, std::uint64_t word) {
  for (std::uint64_t i = 0; i < kWord; ++i) out[i] = static_cast<char>(word >> (8 * i));
}

// Returns true if the bytes [begin, end) have only zeros in some sector. That is how a lost append
// reads. The header and the trailer keep the first and last sector of a frame from being all zeros.
bool has_unwritten_sector(std::string_view file, std::uint64_t begin, std::uint64_t end) {
  while (begin < end) {
    const std::uint64_t next = std::min(end, (begin / sim::Disk::kSector + 1) * sim::Disk::kSector);
    if (file.substr(begin, next - begin).find_first_not_of('\0') == file.npos) return true;
    begin = next;
  }
  return false;
}

enum class FrameState : std::uint8_t { intact, torn, corrupt };

struct ParsedFrame {
  FrameState state = FrameState::torn;
  FrameScan::Frame frame = {};
  std::uint64_t end = 0;
  std::uint64_t synced_size = 0;  // of the file, when the frame was written
};

ParsedFrame parse_frame(std::string_view file, std::uint64_t offset, std::uint64_t seed) {
  if (file.size() - offset < kWord) return {FrameState::torn};
  const std::uint64_t key = sim::fold(seed, offset);
  const std::uint64_t header = sim::word_of_bytes(&file[offset], kWord);
  const std::uint64_t length = header & kLengthMax;
  if (header == 0) return {FrameState::torn};
  if (header != header_of(key, length)) return {FrameState::corrupt};
  const std::uint64_t end = offset + padded(length) + 2 * kWord;
  if (end > file.size()) return {FrameState::torn};
  std::string_view body = file.substr(offset + kWord, padded(length));
  if (sim::word_of_bytes(&file[end - kWord], kWord) != sim::fold(key, sim::hash_bytes(body)))
    return {has_unwritten_sector(file, offset, end) ? FrameState::torn : FrameState::corrupt};
  body = body.substr(0, length);
  std::uint64_t unsynced = 0;
  if (!sim::decode_integer(body, unsynced) || unsynced > offset) return {FrameState::corrupt};
  const FrameScan::Frame frame{offset, offset + kWord + length - body.size(), body.size()};
  return {FrameState::intact, frame, end, offset - unsynced};
}

}  // namespace

FrameCodec::FrameCodec(sim::Node& node, std::string_view name)
    : seed_(sim::fold(sim::fold(node.id().value, sim::hash_bytes(node.component_name())),
                      sim::hash_bytes(name)) ^
            node.disk().id()) {}

void FrameCodec::encode(std::string& out, std::string_view payload, std::uint64_t offset,
                        std::uint64_t synced_size) const {
  const std::uint64_t body = out.size() + kWord;
  out.resize(body);
  sim::encode_integer(out, offset - synced_size);
  out += payload;
  const std::uint64_t length = out.size() - body;
  out.resize(body + padded(length) + kWord);
  const std::uint64_t key = sim::fold(seed_, offset);
  store_word(&out[body - kWord], header_of(key, length));
  store_word(&out[out.size() - kWord],
             sim::fold(key, sim::hash_bytes({&out[body], padded(length)})));
}

FrameScan FrameCodec::scan(std::string bytes, std::uint64_t synced_size) const {
  FrameScan scan;
  scan.bytes = std::move(bytes);
  const std::uint64_t size = scan.bytes.size();
  std::uint64_t intact_end = 0;  // of the last intact frame
  bool is_gap_corrupt = false;   // the frame at valid_size
  bool is_tail_corrupt = false;  // the frame at intact_end
  for (std::uint64_t offset = 0; offset < size;) {
    const ParsedFrame parsed = parse_frame(scan.bytes, offset, seed_);
    const bool is_corrupt = parsed.state == FrameState::corrupt;
    if (parsed.state != FrameState::intact) {
      if (offset == scan.valid_size) is_gap_corrupt = is_corrupt;
      if (offset == intact_end) is_tail_corrupt = is_corrupt;
      offset += kWord;
      continue;
    }
    scan.frames.push_back(parsed.frame);
    synced_size = std::max(synced_size, parsed.synced_size);
    if (offset == scan.valid_size) scan.valid_size = parsed.end;
    offset = intact_end = parsed.end;
    is_tail_corrupt = false;
  }
  scan.is_end_known = !is_tail_corrupt && intact_end >= synced_size;
  if (is_gap_corrupt) {
    scan.damage = {scan.valid_size, "a checksum does not match"};
  } else if (size < synced_size) {
    scan.damage = {scan.valid_size, "it has " + std::to_string(size) + " bytes, but " +
                                        std::to_string(synced_size) + " were synced"};
  } else if (scan.valid_size < synced_size) {
    scan.damage = {scan.valid_size, "synced data is missing"};
  }
  return scan;
}

FrameScan scan_file(sim::Node& node, const std::string& name) {
  const sim::Disk& disk = node.disk();
  return FrameCodec(node, name).scan(disk.read(name), disk.recorded_size(name).value_or(0));
}

FrameScan scan_complete_file(sim::Node& node, const std::string& name) {
  const sim::Disk& disk = node.disk();
  const std::uint64_t size = disk.exists(name) ? std::max(disk.size(name), kWord) : 0;
  return FrameCodec(node, name)
      .scan(disk.read(name), std::max(size, disk.recorded_size(name).value_or(0)));
}

void record_size(sim::Disk& disk, const std::string& name) {
  const std::optional<std::uint64_t> recorded = disk.recorded_size(name);
  if (recorded && *recorded < disk.size(name)) disk.sync(name);
}

}  // namespace ordeal::protocols
