// Handles kernel AIO; see io_setup(2). A request transfers its data when it is submitted. If it
// must be durable, it completes when the sync does, and otherwise at once.

#include <linux/aio_abi.h>

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/syscalls/nested_calls.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/disk_sync.hpp"

namespace ordeal::sim::process {

/// Queues the events of completed requests. No descriptor refers to it.
class AsyncContext final : public File {
 public:
  using File::File;
  std::deque<io_event> completed;
};

namespace {

std::shared_ptr<AsyncContext> context_argument(const Call& call, aio_context_t id) {
  const auto found = call.process.async_contexts.find(id);
  if (found == call.process.async_contexts.end()) throw CallError{EINVAL};
  return found->second;
}

// libaio reads the memory at a context's id, and makes a system call if it finds no ring there.
Result sys_io_setup(Call& call, int capacity, Pointer<aio_context_t> out) {
  if (capacity <= 0 || out.get() != 0) return -EINVAL;
  Address id = kVdsoAddress;
  while (call.process.async_contexts.contains(id)) ++id;
  if (id > kScratchAddress) return -EAGAIN;
  call.process.async_contexts[id] = std::make_shared<AsyncContext>(call.kernel);
  out.put(id);
  return 0;
}

Result sys_io_destroy(Call& call, aio_context_t id) {
  context_argument(call, id)->changed(POLLIN);
  call.process.async_contexts.erase(id);
  return 0;
}

// Performs the read or write of a request. `file` is null unless it is observed.
Result transfer_async(Call& call, const iocb& request, RealFile* file) {
  const std::uint64_t buffer = request.aio_buf, size = request.aio_nbytes;
  const auto execute = [&](long number) {
    return invoke_call(call, number, request.aio_fildes, buffer, size, request.aio_offset, 0);
  };
  const auto write = [&](const std::vector<iovec>& pieces) {
    return file->write_at(call.tracee.gather(pieces, 0, kWriteBytesMax), request.aio_offset);
  };
  switch (request.aio_lio_opcode) {
    case IOCB_CMD_PREAD:
      return execute(SYS_pread64);
    case IOCB_CMD_PREADV:
      return execute(SYS_preadv);
    case IOCB_CMD_PWRITE:
      return file ? write({{reinterpret_cast<void*>(buffer), size}}) : execute(SYS_pwrite64);
    case IOCB_CMD_PWRITEV:
      return file ? write(call.pieces_at(buffer, size)) : execute(SYS_pwritev);
    case IOCB_CMD_FSYNC:
    case IOCB_CMD_FDSYNC:
      return 0;
    default:
      call.refuse("AIO operation " + std::to_string(request.aio_lio_opcode), EINVAL);
      throw CallError{EINVAL};
  }
}

void submit_async(Call& call, const std::shared_ptr<AsyncContext>& context, Address address) {
  const auto request = call.tracee.get<iocb>(address);
  const auto descriptor = static_cast<int>(request.aio_fildes);
  if (!call.file(descriptor) && !is_open_for_io(call, descriptor)) throw CallError{EBADF};
  if (request.aio_rw_flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_NOWAIT)) {
    call.refuse("AIO flags " + std::to_string(request.aio_rw_flags), EOPNOTSUPP);
    throw CallError{EOPNOTSUPP};
  }
  std::shared_ptr<File> counter;
  if (request.aio_flags & IOCB_FLAG_RESFD) {
    counter = call.file_as<EventFile>(static_cast<int>(request.aio_resfd), EINVAL);
  }
  const auto real = std::dynamic_pointer_cast<RealFile>(call.file(descriptor));
  const auto file = std::dynamic_pointer_cast<DiskFile>(real);
  const io_event event{request.aio_data, address, transfer_async(call, request, real.get()), 0};
  const auto complete = [context, counter, event](bool is_durable) {
    context->completed.push_back(event);
    if (!is_durable) context->completed.back().res = -EIO;
    context->changed(POLLIN);
    if (counter) counter->write(bytes_of(std::uint64_t{1}));
  };
  const int operation = request.aio_lio_opcode;
  if (operation == IOCB_CMD_FSYNC || operation == IOCB_CMD_FDSYNC) {
    if (const std::optional<SyncRequest> wanted = sync_request_of(call, descriptor))
      return start_sync(call.file_system, *wanted, complete);
    if (!real && call.execute(SYS_fsync, descriptor) != 0) throw CallError{EINVAL};
  }
  const bool syncs = file && event.res > 0 &&
                     (operation == IOCB_CMD_PWRITE || operation == IOCB_CMD_PWRITEV) &&
                     ((file->flags & O_DSYNC) || (request.aio_rw_flags & (RWF_DSYNC | RWF_SYNC)));
  syncs ? start_sync(call.file_system, file->last_write(), complete) : complete(true);
}

Result sys_io_submit(Call& call, aio_context_t id, long count, Pointer<Address> requests) {
  const std::shared_ptr<AsyncContext> context = context_argument(call, id);
  if (count < 0) return -EINVAL;
  for (Result submitted = 0; submitted < count; ++submitted) {
    const Result error = result_of([&] {
      submit_async(call, context, requests.at(static_cast<std::size_t>(submitted)).get());
      return 0;
    });
    if (error != 0) return submitted > 0 ? submitted : error;
  }
  return count;
}

// A call whose context is destroyed fails, even if a new context has taken its id.
Result sys_io_getevents(Call& call, aio_context_t id, long minimum, long maximum,
                        Pointer<io_event> events, Pointer<timespec> timeout) {
  const std::shared_ptr<AsyncContext> context = context_argument(call, id);
  if (!call.wait.files.empty() && call.wait.files.front() != context) return -EINVAL;
  if (minimum < 0 || minimum > maximum) return -EINVAL;
  std::deque<io_event>& completed = context->completed;
  call.wait.files = {context};
  if (std::ssize(completed) < minimum && call.block(timeout_at(timeout), 0) == kBlock)
    return kBlock;
  Result count = 0;
  for (; count < maximum && !completed.empty(); ++count) {
    events.at(static_cast<std::size_t>(count)).put(completed.front());
    completed.pop_front();
  }
  return count;
}

// `mask` points to the address of a signal set, which is followed by its size.
Result sys_io_pgetevents(Call& call, aio_context_t id, long minimum, long maximum,
                         Pointer<io_event> events, Pointer<timespec> timeout,
                         Pointer<Address> mask) {
  if (mask) call.wait.signal_mask = mask.get();
  return sys_io_getevents(call, id, minimum, maximum, events, timeout);
}

constexpr CallSpec kAsyncIoCalls[] = {
    // Cancellation fails, as for all reads and writes of files.
    returning<-EINVAL, aio_context_t, Pointer<iocb>, Pointer<io_event>>(SYS_io_cancel),
    handled<sys_io_destroy>(SYS_io_destroy),
    handled<sys_io_getevents>(SYS_io_getevents),
    handled<sys_io_pgetevents>(SYS_io_pgetevents),
    handled<sys_io_setup>(SYS_io_setup),
    handled<sys_io_submit>(SYS_io_submit),
};

}  // namespace

std::span<const CallSpec> async_io_calls() { return kAsyncIoCalls; }

}  // namespace ordeal::sim::process
