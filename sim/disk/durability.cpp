#include "sim/disk/durability.hpp"

#include <algorithm>

namespace ordeal::sim {

std::uint64_t FileSurvival::block_size() const { return tears() ? Disk::kSector : kCachePage; }

bool FileSurvival::keeps(std::uint64_t number, std::optional<std::uint64_t> sector) const {
  if (selection_) return selection_(number, sector);
  return sector ? disk_.keeps_sector(number, *sector) : disk_.keeps(number, rule_);
}

// On ext4, the page cache merges writes, so a block that has lost one write has also lost all later
// ones. With `data=ordered`, the size on the disk never covers appended data that is not there.
std::vector<ByteRange> FileSurvival::kept_parts(std::uint64_t number, ByteRange written,
                                                std::uint64_t old_size) {
  const bool is_ext4 = disk_.semantics() == DiskSemantics::ext4;
  const std::uint64_t block = block_size();
  const auto stale = stale_blocks_.lower_bound(written.begin / block);
  const bool is_kept =
      !tears() && (stale == stale_blocks_.end() || *stale * block >= written.end) && keeps(number);
  if (is_kept && written.end <= size_limit_) return {written};
  std::vector<ByteRange> parts;
  for (std::uint64_t at = written.begin, sector = 0; at < written.end; ++sector) {
    const std::uint64_t next = std::min(written.end, (at / block + 1) * block);
    const bool survives = at < size_limit_ && !stale_blocks_.contains(at / block) &&
                          (tears() ? keeps(number, sector) : is_kept);
    if (survives) {
      parts.push_back({at, std::min(next, size_limit_)});
    } else if (is_ext4) {
      stale_blocks_.insert(at / block);
      if (next > old_size) size_limit_ = std::min(size_limit_, std::max(at, old_size));
    }
    at = next;
  }
  return parts;
}

// On ext4, truncations are journaled in order, and later writes beyond the cut go to new blocks.
bool FileSurvival::keeps_truncation(std::uint64_t number, std::uint64_t size,
                                    std::uint64_t old_size, bool is_synced) {
  if (is_synced || (!has_lost_truncation_ && keeps(number))) {
    size_limit_ = UINT64_MAX;
    refresh({size, UINT64_MAX});
    return true;
  }
  if (disk_.semantics() == DiskSemantics::ext4 && size != old_size) {
    has_lost_truncation_ = true;
    size_limit_ = std::min({size_limit_, size, old_size});
  }
  return false;
}

void FileSurvival::note_synced(ByteRange range, std::uint64_t old_size) {
  size_limit_ = range.end >= old_size ? UINT64_MAX : std::max(size_limit_, range.end);
  refresh(range);
}

// Lets the blocks that begin within `range` keep writes again.
void FileSurvival::refresh(ByteRange range) {
  std::erase_if(stale_blocks_, [&](std::uint64_t block) {
    return range.begin <= block * block_size() && block * block_size() < range.end;
  });
}

}  // namespace ordeal::sim
