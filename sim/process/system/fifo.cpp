#include "sim/process/system/fifo.hpp"

#include "sim/process/kernel/pipe.hpp"

namespace ordeal::sim::process {
namespace {

// Returns the buffer of the FIFO that open(2) would reach, or null.
std::shared_ptr<Pipe> fifo_at(Call& call, PathArgument path, int flags) {
  const bool is_exclusive = (flags & O_CREAT) != 0 && (flags & O_EXCL) != 0;
  if (!call.file_system.has_fifos || is_exclusive || (flags & (O_PATH | O_DIRECTORY)) != 0)
    return nullptr;
  Descriptor file = call.kernel.sandbox.open(resolved(call, path), O_PATH | (flags & O_NOFOLLOW));
  result_of([&] {  // Only the thread can follow a link such as /dev/stdout.
    if (!file && (flags & O_NOFOLLOW) == 0) file = locate(call, path);
    return 0;
  });
  if (!file || !S_ISFIFO(status_of(file).st_mode)) return nullptr;
  FileRecord& record = call.file_system.metadata.of(status_of(file));
  std::shared_ptr<Pipe> pipe = record.fifo.lock();
  if (!pipe) record.fifo = pipe = std::make_shared<Pipe>();
  return pipe;
}

}  // namespace

// An end counts as open while the call waits for the other one.
std::optional<Result> open_fifo(Call& call, PathArgument path, int flags) {
  const int mode = flags & O_ACCMODE;
  const bool may_block = (flags & O_NONBLOCK) == 0;
  if (call.wait.files.empty()) {
    const std::shared_ptr<Pipe> pipe = fifo_at(call, path, flags);
    if (!pipe) return std::nullopt;
    if (mode == O_WRONLY && !may_block && pipe->readers.empty()) return -ENXIO;
    call.wait.files = {std::make_shared<PipeEnd>(call.kernel, pipe, mode)};
  }
  const auto end = std::static_pointer_cast<PipeEnd>(call.wait.files.front());
  call.wait.is_restartable = true;
  if (may_block && !end->has_had_partner()) return kBlock;
  end->flags |= flags & O_NONBLOCK;
  // The real FIFO serves fstat(2). The other process may have removed it while this one waited.
  const int real_flags = (mode == O_RDONLY ? O_RDONLY : O_RDWR) | O_NONBLOCK | (flags & O_CLOEXEC);
  const Result descriptor = call.execute(SYS_openat, path.folder, path.name.address(), real_flags);
  return descriptor == -ENOENT ? call.open(end, flags) : call.install(descriptor, end);
}

}  // namespace ordeal::sim::process
