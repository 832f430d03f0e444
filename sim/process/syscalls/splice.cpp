// Handles the system calls that move bytes between two descriptors: sendfile(2), splice(2), tee(2)
// and copy_file_range(2). Each peeks at its source, writes to its target, and then takes as many
// bytes from the source as the target has accepted.

#include <algorithm>

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/kernel/pipe.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/disk_sync.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

// The most that one call moves to a regular file, and to any other.
constexpr std::size_t kCopiedBytesMax = 1 << 30;
constexpr std::size_t kSplicedBytesMax = 256 * 1024;
constexpr int kSpliceFlags = SPLICE_F_MOVE | SPLICE_F_NONBLOCK | SPLICE_F_MORE | SPLICE_F_GIFT;

// The source or the target of a call.
struct SpliceEnd {
  // Throws CallError with EBADF if the descriptor has the access mode `wrong_mode`.
  SpliceEnd(const Call& call, Fd descriptor, Pointer<off_t> offset_argument, int wrong_mode)
      : file(any_file(call, descriptor)),
        real(dynamic_cast<RealFile*>(file.get())),
        offset(offset_argument) {
    if ((file->flags & O_ACCMODE) == wrong_mode) throw CallError{EBADF};
    if (real == nullptr) return;
    status = status_of(real->shared());
    position = offset ? offset.get() : ::lseek(real->shared().number(), 0, SEEK_CUR);
    if (position < 0) throw CallError{EINVAL};
  }

  bool is_pipe() const {
    return dynamic_cast<PipeEnd*>(file.get()) != nullptr ||
           dynamic_cast<OutputFile*>(file.get()) != nullptr;
  }
  bool is_regular() const { return S_ISREG(status.st_mode); }
  bool appends() const { return real != nullptr && (file->flags & O_APPEND) != 0; }

  Result peek(std::string& bytes, std::size_t limit) const {
    if (real == nullptr) return file->read(bytes, std::min(limit, kSplicedBytesMax), true);
    if (S_ISDIR(status.st_mode)) return -EINVAL;
    const off_t available = std::max<off_t>(status.st_size - position, kSplicedBytesMax);
    bytes = read_range(real->shared(), position, std::min(static_cast<off_t>(limit), available));
    return std::ssize(bytes);
  }

  void take(Result count) const {
    std::string taken;
    if (real == nullptr) {
      file->read(taken, static_cast<std::size_t>(count), false);
    } else if (offset) {
      offset.put(position + count);
    } else {
      ::lseek(real->shared().number(), position + count, SEEK_SET);
    }
  }

  Result write(std::string_view bytes) const {
    const Result count = offset ? real->write_at(bytes, position) : file->write(bytes);
    if (count > 0) offset.put(position + count);
    return count;
  }

  std::shared_ptr<File> file;
  RealFile* real;         // Null for an emulated file.
  Pointer<off_t> offset;  // Null for the file's own position.
  struct stat status {};
  off_t position = 0;
};

// `flags` are those of splice(2).
Result move_bytes(Call& call, const SpliceEnd& source, const SpliceEnd& target, std::size_t size,
                  int flags = 0, bool keeps_source = false) {
  if ((source.offset && source.real == nullptr) || (target.offset && target.real == nullptr))
    return -ESPIPE;
  if (size == 0) return 0;
  const auto wait_for = [&](const SpliceEnd& end, Duration timeout) {
    const bool may_block = (flags & SPLICE_F_NONBLOCK) == 0 || !end.is_pipe();
    return may_block ? call.block_on(end.file, timeout) : -EAGAIN;
  };
  std::string bytes;
  const Result available =
      source.peek(bytes, std::min(size, target.is_regular() ? kCopiedBytesMax : kSplicedBytesMax));
  if (available == -EAGAIN) return wait_for(source, source.file->receive_timeout);
  if (available <= 0) return available;
  const Result count = target.write(bytes);
  target.file->awaits_output |= count == -EAGAIN;
  if (count == -EAGAIN) return wait_for(target, target.file->send_timeout);
  if (count == -EPIPE) raise_sigpipe(call, *target.file);
  if (count > 0 && !keeps_source) source.take(count);
  return finish_write(call, target.file, count);
}

Result sys_sendfile(Call& call, Fd to, Fd from, Pointer<off_t> offset, std::size_t size) {
  if (call.wait.is_syncing) return resume_write(call);
  const SpliceEnd source(call, from, offset, O_WRONLY), target(call, to, {}, O_RDONLY);
  if (source.file->type() != 0 || target.appends()) return -EINVAL;
  return move_bytes(call, source, target, size);
}

bool can_splice(const SpliceEnd& source, const SpliceEnd& target, int flags) {
  const auto* reader = dynamic_cast<const PipeEnd*>(source.file.get());
  const auto* writer = dynamic_cast<const PipeEnd*>(target.file.get());
  if (reader != nullptr && writer != nullptr && reader->pipe() == writer->pipe()) return false;
  // Files such as an eventfd cannot be peeked at.
  const bool is_stream = source.is_pipe() || source.file->type() != S_IFIFO;
  return (flags & ~kSpliceFlags) == 0 && (source.is_pipe() || target.is_pipe()) && is_stream &&
         !target.appends();
}

Result sys_splice(Call& call, Fd from, Pointer<off_t> from_offset, Fd to, Pointer<off_t> to_offset,
                  std::size_t size, Flags flags) {
  if (call.wait.is_syncing) return resume_write(call);
  const SpliceEnd source(call, from, from_offset, O_WRONLY), target(call, to, to_offset, O_RDONLY);
  if (!can_splice(source, target, flags)) return -EINVAL;
  return move_bytes(call, source, target, size, flags);
}

Result sys_tee(Call& call, Fd from, Fd to, std::size_t size, Flags flags) {
  const SpliceEnd source(call, from, {}, O_WRONLY), target(call, to, {}, O_RDONLY);
  if (!can_splice(source, target, flags) || !source.is_pipe() || !target.is_pipe()) return -EINVAL;
  return move_bytes(call, source, target, size, flags, true);
}

Result sys_copy_file_range(Call& call, Fd from, Pointer<off_t> from_offset, Fd to,
                           Pointer<off_t> to_offset, std::size_t size, Flags flags) {
  if (call.wait.is_syncing) return resume_write(call);
  const SpliceEnd source(call, from, from_offset, O_WRONLY), target(call, to, to_offset, O_RDONLY);
  if (S_ISDIR(source.status.st_mode)) return -EISDIR;
  if (flags != 0 || !source.is_regular() || !target.is_regular()) return -EINVAL;
  if (target.appends()) return -EBADF;
  if (source.status.st_dev != target.status.st_dev) return -EXDEV;
  const off_t left = std::max<off_t>(source.status.st_size - source.position, 0);
  size = std::min(size, static_cast<std::size_t>(left));
  const auto distance = static_cast<std::size_t>(std::abs(source.position - target.position));
  if (source.status.st_ino == target.status.st_ino && distance < size) return -EINVAL;
  return move_bytes(call, source, target, size);
}

constexpr CallSpec kSpliceCalls[] = {
    handled<sys_copy_file_range>(SYS_copy_file_range),
    handled<sys_sendfile>(SYS_sendfile),
    handled<sys_splice>(SYS_splice),
    handled<sys_tee>(SYS_tee),
};

}  // namespace

std::span<const CallSpec> splice_calls() { return kSpliceCalls; }

}  // namespace ordeal::sim::process
