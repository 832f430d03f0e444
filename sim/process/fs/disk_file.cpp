#include "sim/process/fs/disk_file.hpp"

namespace ordeal::sim::process {

Result DiskFile::write_at(std::string_view bytes, std::optional<off_t> offset) {
  require((flags & O_ACCMODE) != O_RDONLY, "only files that are open for writing are journaled");
  const off_t old_size = size();
  const off_t begin = (flags & O_APPEND) != 0 ? old_size
                      : offset                ? *offset
                                              : ::lseek(shared().number(), 0, SEEK_CUR);
  if (begin < 0) return -EINVAL;
  if (bytes.empty()) return 0;
  if (begin > kFileBytesMax - std::ssize(bytes)) return -EFBIG;
  if (begin + std::ssize(bytes) > old_size && refuses_growth()) return -ENOSPC;
  file_system().journal.before_write(inode_, begin, bytes);
  Node& node = kernel().node;
  node.kernel().record(EventKind::disk, node.id(), kNoNode,
                       fold(static_cast<std::uint64_t>(begin), hash_bytes(bytes)),
                       NamePart("write"));
  const Result count = RealFile::write_at(bytes, offset);
  if (count < 0) return count;
  last_write_ = {static_cast<std::uint64_t>(begin), static_cast<std::uint64_t>(begin + count)};
  return count;
}

Result DiskFile::truncate(off_t new_size) {
  if (new_size < 0) return -EINVAL;
  file_system().journal.before_truncation(inode_, new_size);
  return RealFile::truncate(new_size);
}

Result DiskFile::punch_hole(off_t offset, off_t length) {
  file_system().journal.before_zeroing(inode_, offset, length);
  return RealFile::punch_hole(offset, length);
}

// Other threads keep running during the sync, so it has a fiber of its own.
void start_sync(FileSystem& file_system, const SyncRequest& request,
                std::function<void(bool)> on_end) {
  file_system.kernel.node.spawn(
      "fsync", [&file_system, sync = file_system.journal.begin_sync(request.extents),
                name = request.name, on_end = std::move(on_end)] {
        file_system.kernel.node.reached(kBeforeSync);
        const bool has_failed = !file_system.kernel.node.disk().try_sync(name);
        if (has_failed) file_system.journal.roll_back(sync);
        const bool is_durable = !has_failed && file_system.journal.commit(sync);
        if (is_durable) file_system.kernel.node.reached(kAfterSync);
        on_end(is_durable);
      });
}

}  // namespace ordeal::sim::process
