#include "protocols/lib/frame_file.hpp"

namespace ordeal::protocols {

FrameScan FrameFile::recover(OnDamage on_damage) {
  FrameScan scan = scan_file(node_, name());
  if (scan.damage && on_damage == OnDamage::stop) {
    node_.report_damage(name(), *scan.damage, sim::DamageResponse::stop);
    return {};
  }
  std::erase_if(scan.frames, [&](const auto& frame) { return frame.offset >= scan.valid_size; });
  // Pitfall: the truncation must be durable before the next append. Otherwise a power cut could mix
  // new frames with the discarded ones, which would look like damage or bring old frames back.
  if (scan.damage || scan.valid_size < size()) {
    truncate(scan.valid_size);
    sync();
  }
  record_size(node_.disk(), name());
  return scan;
}

void FrameFile::reject(const FrameScan::Frame& frame) const {
  node_.report_damage(name(),
                      {frame.offset,
                       "a record has a valid checksum but cannot be read, so another version of "
                       "the program may have written it"},
                      sim::DamageResponse::stop);
}

}  // namespace ordeal::protocols
