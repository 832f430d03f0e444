// Translates the operations of io_uring_enter(2) into system calls.

#include <sys/epoll.h>
#include <sys/socket.h>

#include <algorithm>

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/syscalls/nested_calls.hpp"
#include "sim/process/syscalls/ring_request.hpp"
#include "sim/process/system/control_messages.hpp"
#include "sim/process/system/disk_sync.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

// One try of a request.
struct Attempt {
  // Makes a system call whose first argument is the descriptor.
  template <class... Integers>
  Result on_file(long number, Integers... arguments) const {
    return invoke_call(call, number, descriptor, arguments...);
  }
  // Posts a completion that more will follow.
  void post_more(Result result) const {
    ring.post({entry.user_data, static_cast<std::int32_t>(result), IORING_CQE_F_MORE});
  }

  Call& call;
  IoRing& ring;
  RingRequest& request;
  const io_uring_sqe& entry;
  int descriptor;
};

// Transfers

// Ends a send that would block once it has made progress. A call would wait for the rest.
Result or_partial_count(const Attempt& attempt, Result result) {
  const Wait& wait = attempt.call.wait;
  const bool is_partial = result == kBlock && wait.transferred > 0 && !wait.is_syncing;
  return is_partial ? static_cast<Result>(wait.transferred) : result;
}

// Runs preadv2(2) or pwritev2(2). A stream ignores the offset.
Result transfer_pieces(const Attempt& attempt, long number, Address pieces, std::size_t count) {
  RingRequest& request = attempt.request;
  request.full_size = 0;
  for (const iovec& piece : attempt.call.pieces_at(pieces, count))
    request.full_size += static_cast<Result>(std::min<std::size_t>(piece.iov_len, INT32_MAX));
  const bool is_stream = request.file && request.file->is_stream();
  const off_t offset = is_stream ? -1 : static_cast<off_t>(attempt.entry.off);
  return or_partial_count(
      attempt, attempt.on_file(number, pieces, count, offset, 0, attempt.entry.rw_flags));
}

template <long kNumber>
Result transfer_vector(const Attempt& attempt) {
  return transfer_pieces(attempt, kNumber, attempt.entry.addr, attempt.entry.len);
}

template <long kNumber>
Result transfer_buffer(const Attempt& attempt) {
  const iovec piece{reinterpret_cast<void*>(attempt.entry.addr), attempt.entry.len};
  attempt.call.tracee.put(kScratchAddress, piece);
  return transfer_pieces(attempt, kNumber, kScratchAddress, 1);
}

template <long kNumber>
Result transfer_registered_buffer(const Attempt& attempt) {
  const io_uring_sqe& entry = attempt.entry;
  if (entry.buf_index >= attempt.ring.buffers.size()) return -EFAULT;
  const iovec& buffer = attempt.ring.buffers[entry.buf_index];
  const Address skipped = entry.addr - reinterpret_cast<Address>(buffer.iov_base);
  if (skipped > buffer.iov_len || entry.len > buffer.iov_len - skipped) return -EFAULT;
  return transfer_buffer<kNumber>(attempt);
}

// Runs sendto(2), recvfrom(2), sendmsg(2) or recvmsg(2).
template <long kNumber>
Result transfer_on_socket(const Attempt& attempt) {
  const io_uring_sqe& entry = attempt.entry;
  if (kNumber == SYS_sendto && entry.addr2 != 0)
    return attempt.call.refuse("IORING_OP_SEND with an address", EINVAL);
  constexpr bool kHasHeader = kNumber == SYS_sendmsg || kNumber == SYS_recvmsg;
  const std::uint32_t flags = entry.msg_flags | MSG_NOSIGNAL;
  const Result result = kHasHeader ? attempt.on_file(kNumber, entry.addr, flags)
                                   : attempt.on_file(kNumber, entry.addr, entry.len, flags, 0, 0);
  if ((flags & MSG_WAITALL) == 0) return or_partial_count(attempt, result);
  if (!kHasHeader) attempt.request.full_size = entry.len;
  return result;
}

// Linux syncs the bytes from `off` up to and including `off + len`, or all if both are 0.
Result sync_range(const Attempt& attempt) {
  const std::uint64_t first = attempt.entry.off, last = first + attempt.entry.len;
  const ByteRange range = static_cast<off_t>(last) > 0 ? ByteRange{first, last + 1} : ByteRange{};
  const Result result = sync_file(attempt.call, attempt.descriptor, range);
  return result == kNative ? attempt.on_file(SYS_fsync) : result;
}

// Descriptors

// Moves a new descriptor to a slot of the registered files, if the entry asks for that.
Result place_descriptor(const Attempt& attempt, Result descriptor) {
  const std::uint32_t wanted = attempt.entry.file_index;
  if (descriptor < 0 || wanted == 0) return descriptor;
  const auto& files = attempt.ring.files;
  const bool allocates = wanted == IORING_FILE_INDEX_ALLOC;
  const auto slot = allocates ? std::ranges::find(files, nullptr) - files.begin() : wanted - 1;
  const bool exists = slot < std::ssize(files);
  if (exists)
    attempt.ring.set_file(attempt.call, static_cast<std::size_t>(slot),
                          static_cast<int>(descriptor));
  invoke_call(attempt.call, SYS_close, descriptor);
  if (!exists) return files.empty() ? -ENXIO : (allocates ? -ENFILE : -EINVAL);
  return allocates ? slot : 0;
}

Result accept_connections(const Attempt& attempt) {
  const io_uring_sqe& entry = attempt.entry;
  while (true) {
    const Result result = place_descriptor(
        attempt, attempt.on_file(SYS_accept4, entry.addr, entry.addr2, entry.accept_flags));
    const bool repeats = (entry.ioprio & IORING_ACCEPT_MULTISHOT) != 0;
    if (result < 0 || !repeats || attempt.ring.is_overflowing()) return result;
    attempt.post_more(result);
  }
}

Result close_descriptor_or_slot(const Attempt& attempt) {
  if (attempt.entry.file_index == 0) return attempt.on_file(SYS_close);
  const std::size_t slot = attempt.entry.file_index - 1;
  if (slot >= attempt.ring.files.size()) return -EINVAL;
  return std::exchange(attempt.ring.files[slot], nullptr) ? 0 : -EBADF;
}

// Waiting

Result poll_for_events(const Attempt& attempt) {
  Call& call = attempt.call;
  if (attempt.entry.len & ~IORING_POLL_ADD_MULTI) return -EINVAL;
  const std::shared_ptr<File> file = any_file(call, Fd{attempt.descriptor});
  const std::uint32_t events = with_aliases(file->poll(call.thread)) &
                               (attempt.entry.poll32_events | POLLERR | POLLHUP | POLLRDHUP);
  const bool repeats = attempt.entry.len != 0 && file->type() != 0;
  if (events != 0 && (!repeats || attempt.ring.is_overflowing())) return events;
  if (events != 0) attempt.post_more(events);
  call.wait.files = {file};
  return kBlock;
}

Result await_timeout(const Attempt& attempt) {
  const io_uring_sqe& entry = attempt.entry;
  const std::uint64_t completions = attempt.ring.posted - attempt.ring.timeouts;
  if (entry.len != 1 ||
      (entry.opcode == IORING_OP_LINK_TIMEOUT && attempt.request.guarded.expired()))
    return -EINVAL;
  if (entry.off != 0 && completions - attempt.request.completions_before >= entry.off) return 0;
  const Duration time = duration_of(attempt.call.tracee.get<timespec>(entry.addr));
  if ((entry.timeout_flags & IORING_TIMEOUT_ABS) == 0) return attempt.call.block(time, -ETIME);
  const bool is_wall_clock = (entry.timeout_flags & IORING_TIMEOUT_REALTIME) != 0;
  return attempt.call.block_until(time, is_wall_clock, -ETIME);
}

// Cancels the first started request for which `matches` is true, or all, which are then counted.
template <class Predicate>
Result cancel_matching(const Attempt& attempt, bool cancels_all, Predicate matches) {
  Result count = 0;
  for (const auto& other : std::list(attempt.ring.requests)) {
    if (other.get() == &attempt.request || !matches(*other)) continue;
    const Result result = cancel_request(other);
    if (result == -ENOENT) continue;
    if (!cancels_all) return result;
    ++count;
  }
  return cancels_all ? count : -ENOENT;
}

template <int kOpcode>
Result remove_request(const Attempt& attempt) {
  if ((kOpcode == IORING_OP_TIMEOUT ? attempt.entry.timeout_flags : attempt.entry.len) != 0)
    return attempt.call.refuse("updating a poll or a timeout of io_uring", EINVAL);
  return cancel_matching(attempt, false, [&](const RingRequest& other) {
    return other.entry->opcode == kOpcode && other.entry->user_data == attempt.entry.addr;
  });
}

Result cancel_requests(const Attempt& attempt) {
  constexpr std::uint32_t kSeveral = IORING_ASYNC_CANCEL_ALL | IORING_ASYNC_CANCEL_ANY;
  const std::uint32_t flags = attempt.entry.cancel_flags;
  if (flags & ~(kSeveral | IORING_ASYNC_CANCEL_FD | IORING_ASYNC_CANCEL_FD_FIXED)) return -EINVAL;
  std::shared_ptr<File> file;
  if (flags & IORING_ASYNC_CANCEL_FD) {
    const auto slot = static_cast<std::size_t>(attempt.descriptor);
    if ((flags & IORING_ASYNC_CANCEL_FD_FIXED) == 0) {
      file = any_file(attempt.call, Fd{attempt.descriptor});
    } else if (slot >= attempt.ring.files.size() || !(file = attempt.ring.files[slot])) {
      return -EBADF;
    }
  }
  return cancel_matching(attempt, (flags & kSeveral) != 0, [&](const RingRequest& other) {
    if (flags & IORING_ASYNC_CANCEL_ANY) return true;
    return file ? other.file == file : other.entry->user_data == attempt.entry.addr;
  });
}

// The table

// The data that an entry references in `addr` and `addr2`, apart from the bytes of a transfer.
enum class Inputs : std::uint8_t {
  none,
  pieces,
  sent_message,
  received_message,
  name,
  time,
  event,
  path,
  two_paths,
};

struct OperationSpec {
  const char* name;
  Result (*run)(const Attempt&) = nullptr;  // Null if the operation is refused.
  bool uses_file = false;  // `fd` is a file that may be registered, and that the request keeps.
  Inputs inputs = Inputs::none;
};

// Runs a call whose arguments are the descriptor and these fields of the entry.
template <long kNumber, auto... kFields>
Result as_call(const Attempt& attempt) {
  return attempt.on_file(kNumber, attempt.entry.*kFields...);
}

template <long kNumber, auto... kFields>
Result as_opening_call(const Attempt& attempt) {
  return place_descriptor(attempt, as_call<kNumber, kFields...>(attempt));
}

Result make_symbolic_link(const Attempt& attempt) {
  return invoke_call(attempt.call, SYS_symlinkat, attempt.entry.addr, attempt.descriptor,
                     attempt.entry.addr2);
}

// Each operation has its own names for the unions of these fields.
constexpr auto kAddr = &io_uring_sqe::addr;
constexpr auto kOff = &io_uring_sqe::off;
constexpr auto kLen = &io_uring_sqe::len;
constexpr auto kOpFlags = &io_uring_sqe::rw_flags;

// The operations of Linux 6.1, by their number.
constexpr OperationSpec kRingOperations[] = {
    {"NOP", [](const Attempt&) { return Result{0}; }},
    {"READV", transfer_vector<SYS_preadv2>, true, Inputs::pieces},
    {"WRITEV", transfer_vector<SYS_pwritev2>, true, Inputs::pieces},
    {"FSYNC", sync_range, true},
    {"READ_FIXED", transfer_registered_buffer<SYS_preadv2>, true},
    {"WRITE_FIXED", transfer_registered_buffer<SYS_pwritev2>, true},
    {"POLL_ADD", poll_for_events, true},
    {"POLL_REMOVE", remove_request<IORING_OP_POLL_ADD>},
    {"SYNC_FILE_RANGE", as_call<SYS_sync_file_range, kOff, kLen, kOpFlags>, true},
    {"SENDMSG", transfer_on_socket<SYS_sendmsg>, true, Inputs::sent_message},
    {"RECVMSG", transfer_on_socket<SYS_recvmsg>, true, Inputs::received_message},
    {"TIMEOUT", await_timeout, false, Inputs::time},
    {"TIMEOUT_REMOVE", remove_request<IORING_OP_TIMEOUT>},
    {"ACCEPT", accept_connections, true},
    {"ASYNC_CANCEL", cancel_requests},
    {"LINK_TIMEOUT", await_timeout, false, Inputs::time},
    {"CONNECT", as_call<SYS_connect, kAddr, kOff>, true, Inputs::name},
    {"FALLOCATE", as_call<SYS_fallocate, kLen, kOff, kAddr>, true},
    {"OPENAT", as_opening_call<SYS_openat, kAddr, kOpFlags, kLen>, false, Inputs::path},
    {"CLOSE", close_descriptor_or_slot},
    {"FILES_UPDATE"},
    {"STATX", as_call<SYS_statx, kAddr, kOpFlags, kLen, kOff>, false, Inputs::path},
    {"READ", transfer_buffer<SYS_preadv2>, true},
    {"WRITE", transfer_buffer<SYS_pwritev2>, true},
    {"FADVISE", as_call<SYS_fadvise64, kOff, kLen, kOpFlags>, true},
    {"MADVISE"},
    {"SEND", transfer_on_socket<SYS_sendto>, true},
    {"RECV", transfer_on_socket<SYS_recvfrom>, true},
    {"OPENAT2"},
    {"EPOLL_CTL", as_call<SYS_epoll_ctl, kLen, kOff, kAddr>, false, Inputs::event},
    {"SPLICE"},
    {"PROVIDE_BUFFERS"},
    {"REMOVE_BUFFERS"},
    {"TEE"},
    {"SHUTDOWN", as_call<SYS_shutdown, kLen>, true},
    {"RENAMEAT", as_call<SYS_renameat2, kAddr, kLen, kOff, kOpFlags>, false, Inputs::two_paths},
    {"UNLINKAT", as_call<SYS_unlinkat, kAddr, kOpFlags>, false, Inputs::path},
    {"MKDIRAT", as_call<SYS_mkdirat, kAddr, kLen>, false, Inputs::path},
    {"SYMLINKAT", make_symbolic_link, false, Inputs::two_paths},
    {"LINKAT", as_call<SYS_linkat, kAddr, kLen, kOff, kOpFlags>, false, Inputs::two_paths},
    {"MSG_RING"},
    {"FSETXATTR"},
    {"SETXATTR"},
    {"FGETXATTR"},
    {"GETXATTR"},
    {"SOCKET", as_opening_call<SYS_socket, kOff, kLen>},
    {"URING_CMD"},
    {"SEND_ZC"},
    {"SENDMSG_ZC"},
};
static_assert(std::size(kRingOperations) == IORING_OP_SENDMSG_ZC + 1);

// Running

// Runs an operation on RingRequest::file. If the program has closed all its descriptors for that,
// it gets one meanwhile. A request waits even for a file with O_NONBLOCK.
Result run_on_kept_file(const OperationSpec& operation, Attempt attempt) {
  Call& call = attempt.call;
  const std::shared_ptr<File> file = attempt.request.file;
  bool is_temporary = false;
  if (call.file(attempt.descriptor) != file && !call.wait.is_syncing) {
    const auto& files = call.process.files;
    const auto found = std::ranges::find(files, file, [](const auto& each) { return each.second; });
    const auto* real = dynamic_cast<const RealFile*>(file.get());
    is_temporary = found == files.end();
    attempt.descriptor = static_cast<int>(
        !is_temporary     ? found->first
        : real != nullptr ? call.install(inject_descriptor(call, real->shared(), true), file)
                          : call.open(file, O_CLOEXEC));
    if (attempt.descriptor < 0) return attempt.descriptor;
  }
  const int flags = std::exchange(file->flags, file->flags & ~O_NONBLOCK);
  const Result result = result_of([&] { return operation.run(attempt); });
  file->flags = flags;
  if (is_temporary) attempt.on_file(SYS_close);
  return result;
}

Result run_operation(const OperationSpec& operation, const Attempt& attempt) {
  std::shared_ptr<File>& file = attempt.request.file;
  if ((attempt.entry.flags & IOSQE_FIXED_FILE) != 0 && !file) {
    const auto slot = static_cast<std::size_t>(attempt.entry.fd);
    if (operation.uses_file && slot < attempt.ring.files.size()) file = attempt.ring.files[slot];
    if (!file) return -EBADF;
  }
  if (operation.uses_file && !file) file = attempt.call.file(attempt.entry.fd);
  if (file.get() == &attempt.ring) {
    file.reset();  // The ring would keep itself open.
    return attempt.call.refuse("a request of io_uring on its own ring", EBADF);
  }
  return file ? run_on_kept_file(operation, attempt) : operation.run(attempt);
}

}  // namespace

bool is_simulated_operation(unsigned opcode) {
  return opcode < std::size(kRingOperations) && kRingOperations[opcode].run != nullptr;
}

Result attempt_request(Call& call, IoRing& ring, RingRequest& request) {
  const io_uring_sqe& entry = *request.entry;
  if (entry.opcode >= std::size(kRingOperations) || entry.personality != 0) return -EINVAL;
  const OperationSpec& operation = kRingOperations[entry.opcode];
  if (operation.run == nullptr)
    return call.refuse(std::string("IORING_OP_") + operation.name, EINVAL);
  if (entry.flags & IOSQE_BUFFER_SELECT) return call.refuse("IOSQE_BUFFER_SELECT", EOPNOTSUPP);
  return result_of([&] {
    request.swap_inputs(call.tracee);
    const Result result = result_of([&] {
      return run_operation(operation, {call, ring, request, entry, entry.fd});
    });
    request.swap_inputs(call.tracee);
    return result;
  });
}

// An invalid address is reported when the request runs.
void save_inputs(const Call& call, RingRequest& request) {
  const io_uring_sqe& entry = *request.entry;
  if (!is_simulated_operation(entry.opcode)) return;
  const Inputs inputs = kRingOperations[entry.opcode].inputs;
  const auto save = [&](Address address, std::size_t size) {
    std::string bytes(std::min<std::size_t>(size, IOV_MAX * sizeof(iovec)), '\0');
    call.tracee.read(address, bytes.data(), bytes.size());
    if (size != 0) request.inputs.push_back({address, std::move(bytes)});
  };
  const auto save_path = [&](Address path) {
    save(path, call.tracee.read_string(path).size() + 1);
  };
  result_of([&] {
    if (inputs == Inputs::pieces) save(entry.addr, entry.len * sizeof(iovec));
    if (inputs == Inputs::name) save(entry.addr, entry.off);
    if (inputs == Inputs::time) save(entry.addr, sizeof(timespec));
    if (inputs == Inputs::event) save(entry.addr, sizeof(epoll_event));
    if (inputs == Inputs::path || inputs == Inputs::two_paths) save_path(entry.addr);
    if (inputs == Inputs::two_paths) save_path(entry.addr2);
    if (inputs != Inputs::sent_message && inputs != Inputs::received_message) return 0;
    const auto header = call.tracee.get<msghdr>(entry.addr);
    save(reinterpret_cast<Address>(header.msg_iov), header.msg_iovlen * sizeof(iovec));
    if (inputs == Inputs::received_message) return 0;  // The rest is for results.
    save(entry.addr, sizeof header);
    save(reinterpret_cast<Address>(header.msg_control), header.msg_controllen);
    save(reinterpret_cast<Address>(header.msg_name), header.msg_namelen);
    return 0;
  });
}

}  // namespace ordeal::sim::process
