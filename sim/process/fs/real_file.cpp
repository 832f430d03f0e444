#include "sim/process/fs/real_file.hpp"

#include <sys/file.h>

#include "sim/process/fs/file_events.hpp"

namespace ordeal::sim::process {

RealFile::RealFile(FileSystem& file_system, Descriptor shared)
    : File(file_system.kernel), file_system_(file_system), shared_(std::move(shared)) {
  flags = ::fcntl(shared_.number(), F_GETFL);
  const struct stat status = status_of(shared_);
  if ((flags & O_ACCMODE) == O_RDONLY || !S_ISREG(status.st_mode)) return;
  if (file_system.kernel.sandbox.is_host_device(status.st_dev)) return;
  written_ = &changing_record(file_system, shared_);
  ++written_->writers;
}

RealFile::~RealFile() {
  if (written_ == nullptr) return;
  --written_->writers;
  if (kernel().is_restored()) release_locks(shared_);  // The snapshot keeps the file open.
  note_file_event(file_system(), shared_, IN_CLOSE_WRITE);
}

void RealFile::note_write() {
  if (written_ != nullptr) note_file_event(file_system(), shared_, IN_MODIFY);
}

Result RealFile::end_change(Result result) {
  if (result < 0) return -errno;
  note_write();
  return result;
}

Result RealFile::write_at(std::string_view bytes, std::optional<off_t> offset) {
  return end_change(offset ? ::pwrite(shared_.number(), bytes.data(), bytes.size(), *offset)
                           : ::write(shared_.number(), bytes.data(), bytes.size()));
}

Result RealFile::truncate(off_t new_size) {
  return end_change(::ftruncate(shared_.number(), new_size));
}

Result RealFile::punch_hole(off_t offset, off_t length) {
  return end_change(
      ::fallocate(shared_.number(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, length));
}

void release_locks(const Descriptor& file) {
  struct flock whole {};
  whole.l_type = F_UNLCK;
  ::fcntl(file.number(), F_OFD_SETLK, &whole);
  ::flock(file.number(), LOCK_UN);
}

}  // namespace ordeal::sim::process
