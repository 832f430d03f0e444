#include "sim/process/fs/metadata.hpp"

#include "sim/process/kernel/guest_clock.hpp"
#include "sim/process/platform/call_result.hpp"

namespace ordeal::sim::process {

FileRecord& Metadata::of(dev_t device, ino_t inode) {
  FileRecord*& record = by_real_id_[{device, device == proc_device ? 0 : inode}];
  if (record == nullptr) {
    const timespec start = timespec_of(GuestClock::kEpoch);
    record = &records_.emplace_back(FileRecord{records_.size() + 1, start, start, start, start});
  }
  return *record;
}

void Metadata::replace(ino_t original, const struct stat& copy) {
  by_real_id_[{copy.st_dev, copy.st_ino}] = &of(copy.st_dev, original);
}

}  // namespace ordeal::sim::process
