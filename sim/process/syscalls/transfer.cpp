// Handles the system calls that read and write data, on files and sockets alike.

#include <sys/socket.h>
#include <sys/uio.h>

#include <csignal>
#include <numeric>

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/kernel/job_control.hpp"
#include "sim/process/kernel/pipe.hpp"
#include "sim/process/kernel/signals.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/net/socket.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/control_messages.hpp"
#include "sim/process/system/disk_sync.hpp"

namespace ordeal::sim::process {
namespace {

using Pieces = std::vector<iovec>;

// The most that is copied from a program before it is known how much the file accepts. It exceeds
// the size of every message.
constexpr std::size_t kChunkBytes = 256 * 1024;
constexpr int kKnownMessageFlags = MSG_PEEK | MSG_DONTWAIT | MSG_WAITALL | MSG_TRUNC |
                                   MSG_NOSIGNAL | MSG_MORE | MSG_EOR | MSG_CONFIRM |
                                   MSG_CMSG_CLOEXEC | MSG_WAITFORONE | MSG_ERRQUEUE |
                                   MSG_DONTROUTE | MSG_CTRUNC | MSG_BATCH | MSG_ZEROCOPY;

// The program's memory for a transfer: `count` bytes, or an array of `count` pieces. The array is
// read only if the simulator makes the transfer.
struct TransferMemory {
  TransferMemory(Buffer buffer, std::size_t size) : address(buffer.address()), count(size) {}
  TransferMemory(Pointer<iovec> array, std::size_t size)
      : address(array.address()), count(size), is_array(true) {}

  Pieces pieces(const Call& call) const {
    if (is_array) return call.pieces_at(address, count);
    return {{reinterpret_cast<void*>(address), count}};
  }

  Address address;
  std::size_t count;
  bool is_array = false;
};

std::size_t total_size(const Pieces& pieces) {
  return std::accumulate(pieces.begin(), pieces.end(), std::size_t{0},
                         [](std::size_t sum, const iovec& piece) { return sum + piece.iov_len; });
}

// A blocked call keeps its file even if another thread closes the descriptor.
std::shared_ptr<File> file_in_use(const Call& call, Fd descriptor) {
  return call.wait.files.empty() ? call.file(descriptor) : call.wait.files.front();
}

std::shared_ptr<Socket> socket_in_use(const Call& call, Fd descriptor, int flags) {
  if (const int unknown = flags & ~kKnownMessageFlags) {
    call.refuse("message flags " + std::to_string(unknown), EOPNOTSUPP);
    throw CallError{EOPNOTSUPP};
  }
  return call.awaited_file_as<Socket>(descriptor, ENOTSOCK);
}

// Returns the bytes transferred so far if there are any and the call ends, and otherwise `result`.
Result or_transferred(const Call& call, Result result) {
  const bool has_progress = result != kBlock && call.wait.transferred > 0;
  return has_progress ? static_cast<Result>(call.wait.transferred) : result;
}

// Returns the full length of a message, even if it was truncated. Stores passed descriptors in
// `files`. With MSG_TRUNC, the bytes are discarded.
Result receive(Call& call, const std::shared_ptr<File>& file, const Pieces& pieces, int flags,
               PassedFiles& files) {
  const std::size_t size = total_size(pieces);
  const bool fills = (flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL;
  std::size_t& transferred = call.wait.transferred;
  while (true) {
    std::string bytes;
    const Result count = file->read(bytes, size - transferred, (flags & MSG_PEEK) != 0);
    files = file->take_passed_files();
    if (count == -EAGAIN && (flags & MSG_DONTWAIT) == 0) {
      return or_transferred(call, call.block_on(file, file->receive_timeout));
    }
    if (count <= 0) return or_transferred(call, count);
    require(bytes.size() <= size - transferred, "a file returns no more bytes than were requested");
    if ((flags & MSG_TRUNC) == 0) call.tracee.scatter(pieces, transferred, bytes);
    const auto& notify = call.process.job->command.on_piped_input;
    if (notify && file->type() == S_IFIFO) notify(bytes, call.process.id);
    transferred += static_cast<std::size_t>(count);
    if (!fills || transferred >= size || !files.empty()) return static_cast<Result>(transferred);
  }
}

// REQUIRES: one of the file's signals is pending.
Result read_signals(Call& call, Fd descriptor, const SignalFile& file, TransferMemory memory) {
  if ((file.signals & signal_bit(SIGCHLD)) == 0) return kNative;
  const Pieces pieces = memory.pieces(call);
  const Result count = call.execute(memory.is_array ? SYS_readv : SYS_read, descriptor,
                                    memory.address, memory.count);
  if (count > 0) correct_signal_records(call.thread, pieces, static_cast<std::size_t>(count));
  return count;
}

// See Command::serves_script.
Result read_script(Call& call, Fd descriptor, const Pieces& pieces) {
  const Result offset = call.execute(SYS_lseek, descriptor, 0, SEEK_CUR);
  if (offset < 0) return offset;
  const std::string_view bytes = call.process.job->command.read_script(
      static_cast<std::size_t>(offset), total_size(pieces), call.process.id);
  call.tracee.scatter(pieces, 0, bytes);
  call.execute(SYS_lseek, descriptor, bytes.size(), SEEK_CUR);
  return static_cast<Result>(bytes.size());
}

Result read_file(Call& call, Fd descriptor, TransferMemory memory, int flags = 0) {
  const std::shared_ptr<File> file = file_in_use(call, descriptor);
  if (!file || dynamic_cast<RealFile*>(file.get()) != nullptr) {
    constexpr int kUserDescriptorMax = 9;
    const Command& command = call.process.job->command;
    if (!command.on_file_read) return kNative;
    const std::string path = call.tracee.path_of(descriptor);
    command.on_file_read(path, call.process.id);
    const bool is_script = descriptor > kUserDescriptorMax && command.serves_script &&
                           command.serves_script(path, descriptor, call.process.id);
    return is_script ? read_script(call, descriptor, memory.pieces(call)) : kNative;
  }
  if (const auto* signals = dynamic_cast<SignalFile*>(file.get())) {
    if (file->poll(call.thread) == 0) return call.block_on(file, {});
    return read_signals(call, descriptor, *signals, memory);
  }
  const Pieces pieces = memory.pieces(call);
  const auto size = static_cast<Result>(total_size(pieces));
  PassedFiles discarded;
  return size == 0 ? 0 : std::min(receive(call, file, pieces, flags, discarded), size);
}

Result sys_read(Call& call, Fd descriptor, Buffer buffer, std::size_t size) {
  return read_file(call, descriptor, {buffer, size});
}

Result sys_readv(Call& call, Fd descriptor, Pointer<iovec> pieces, std::size_t count) {
  return read_file(call, descriptor, {pieces, count});
}

// The kernel's answer to RWF_NOWAIT would depend on the host's page cache.
Result sys_preadv2(Call& call, Fd descriptor, Pointer<iovec> pieces, std::size_t count,
                   off_t offset, off_t /*offset_high*/, Flags flags) {
  const bool must_not_wait = (flags & RWF_NOWAIT) != 0;
  const Result result =
      offset != -1 ? kNative
                   : read_file(call, descriptor, {pieces, count}, must_not_wait ? MSG_DONTWAIT : 0);
  if (result != kNative || !must_not_wait) return result;
  return call.execute(SYS_preadv2, descriptor, pieces.address(), count, offset, 0,
                      flags & ~RWF_NOWAIT);
}

// Returns true if Command::on_redirected_output wants the bytes that are written to the simulated
// `file`.
bool is_observed_stream(const Process& process, const std::shared_ptr<File>& file) {
  const auto is_stream = [&](int number) {
    return process.files.contains(number) && process.files.at(number) == file;
  };
  return process.job->command.on_redirected_output && (is_stream(1) || is_stream(2)) &&
         (file->type() == S_IFSOCK || dynamic_cast<PipeEnd*>(file.get()) != nullptr);
}

// A file without a name is one in which a program captures its own output, as pytest does.
void observe_file_write(Call& call, Fd descriptor, TransferMemory memory) {
  const auto& notify = call.process.job->command.on_redirected_output;
  if (notify && (descriptor == 1 || descriptor == 2) &&
      !call.tracee.path_of(descriptor).ends_with(" (deleted)"))
    notify(call.tracee.gather(memory.pieces(call), 0, kWriteBytesMax), call.process.id);
}

// Writes all of `pieces` unless the call must not block. Only a socket uses `envelope`.
Result transmit(Call& call, const std::shared_ptr<File>& file, const Pieces& pieces, int flags,
                Envelope envelope = {}) {
  auto* socket = dynamic_cast<Socket*>(file.get());
  const auto& notify = call.process.job->command.on_network_use;
  if (notify && socket != nullptr && socket->family != AF_UNIX) notify(call.process.id);
  envelope.sender = call.process.id;
  const std::size_t size = total_size(pieces);
  std::size_t& transferred = call.wait.transferred;
  // A fault that is triggered by a send must take effect before the thread goes on.
  Node& node = call.kernel.node;
  if (file->type() == S_IFSOCK && node.world().network().interrupts_senders()) {
    call.kernel.scheduler.defer([&node] { node.sleep({}); });
  }
  do {
    const std::string bytes = call.tracee.gather(pieces, transferred, kChunkBytes);
    if (transferred > 0) envelope.files.clear();
    const Result count = socket != nullptr ? socket->send(bytes, envelope) : file->write(bytes);
    file->awaits_output |= count == -EAGAIN;
    if (count == -EAGAIN && (flags & MSG_DONTWAIT) == 0) {
      return or_transferred(call, call.block_on(file, file->send_timeout));
    }
    if (count == -EPIPE && transferred == 0 && (flags & MSG_NOSIGNAL) == 0)
      raise_sigpipe(call, *file);
    if (count < 0) return or_transferred(call, count);
    require(count <= std::ssize(bytes), "a file accepts no more bytes than were offered");
    if (is_observed_stream(call.process, file))
      call.process.job->command.on_redirected_output(
          {bytes.data(), static_cast<std::size_t>(count)}, call.process.id);
    transferred += static_cast<std::size_t>(count);
  } while (transferred < size);
  return static_cast<Result>(transferred);
}

Result write_file(Call& call, Fd descriptor, TransferMemory memory,
                  std::optional<off_t> offset = std::nullopt, bool syncs = false) {
  if (call.wait.is_syncing) return resume_write(call);
  const std::shared_ptr<File> file = file_in_use(call, descriptor);
  auto* real = dynamic_cast<RealFile*>(file.get());
  if (!file || real != nullptr) observe_file_write(call, descriptor, memory);
  if (!file) return kNative;
  if (real != nullptr && real->intercepts_writes()) {
    const std::string bytes = call.tracee.gather(memory.pieces(call), 0, kWriteBytesMax);
    return finish_write(call, file, real->write_at(bytes, offset), syncs);
  }
  if (real != nullptr) {
    if (memory.count > 0) real->note_write();
    return kNative;
  }
  return offset ? -ESPIPE : transmit(call, file, memory.pieces(call), 0);
}

Result sys_write(Call& call, Fd descriptor, Buffer buffer, std::size_t size) {
  return write_file(call, descriptor, {buffer, size});
}

Result sys_writev(Call& call, Fd descriptor, Pointer<iovec> pieces, std::size_t count) {
  return write_file(call, descriptor, {pieces, count});
}

Result sys_pwrite64(Call& call, Fd descriptor, Buffer buffer, std::size_t size, off_t offset) {
  return write_file(call, descriptor, {buffer, size}, offset);
}

Result sys_pwritev(Call& call, Fd descriptor, Pointer<iovec> pieces, std::size_t count,
                   off_t offset, off_t /*offset_high*/) {
  return write_file(call, descriptor, {pieces, count}, offset);
}

Result sys_pwritev2(Call& call, Fd descriptor, Pointer<iovec> pieces, std::size_t count,
                    off_t offset, off_t /*offset_high*/, LongFlags flags) {
  if (flags & ~std::uint64_t{RWF_DSYNC | RWF_SYNC | RWF_HIPRI}) {
    return call.refuse("pwritev2 flags " + std::to_string(flags), EOPNOTSUPP);
  }
  return write_file(call, descriptor, {pieces, count},
                    offset == -1 ? std::nullopt : std::optional(offset),
                    (flags & (RWF_DSYNC | RWF_SYNC)) != 0);
}

// Copies the bytes, whereas Linux lends the program's pages to the pipe. As in Linux, the call ends
// once it has moved any bytes, and it ignores O_NONBLOCK.
Result sys_vmsplice(Call& call, Fd descriptor, Pointer<iovec> array, std::size_t count,
                    Flags flags) {
  if (flags & ~(SPLICE_F_MOVE | SPLICE_F_NONBLOCK | SPLICE_F_MORE | SPLICE_F_GIFT)) return -EINVAL;
  const std::shared_ptr<File> file = file_in_use(call, descriptor);
  if (!file && !call.is_open(descriptor)) return -EBADF;
  const Pieces pieces = call.pieces_at(array.address(), count);
  if (total_size(pieces) == 0) return 0;
  const bool is_output = dynamic_cast<OutputFile*>(file.get()) != nullptr;
  if (!is_output && dynamic_cast<PipeEnd*>(file.get()) == nullptr) return -EBADF;
  PassedFiles discarded;
  const Result moved = is_output || (file->flags & O_ACCMODE) != O_RDONLY
                           ? transmit(call, file, pieces, MSG_DONTWAIT)
                           : receive(call, file, pieces, MSG_DONTWAIT, discarded);
  if (moved != -EAGAIN || (flags & SPLICE_F_NONBLOCK) != 0) return moved;
  call.wait.files = {file};
  call.wait.is_restartable = true;
  return kBlock;
}

// Sockets

// Implements MSG_ERRQUEUE, which never blocks.
Result receive_error(Call& call, Socket& socket, const Pieces& pieces, std::string& name) {
  std::string bytes;
  const Result count = socket.read_error(bytes, name);
  if (count > 0) call.tracee.scatter(pieces, 0, bytes.substr(0, total_size(pieces)));
  return count;
}

// Fills in the buffers, the name and the flags of `header`, which is a copy of the program's.
Result receive_message(Call& call, Fd descriptor, const Pieces& pieces, msghdr& header, int flags) {
  const std::shared_ptr<Socket> socket = socket_in_use(call, descriptor, flags);
  std::string sender = socket->sender_name();
  if (socket->kind != SOCK_STREAM) flags &= ~MSG_WAITALL;
  const int kept_flags = socket->protocol() == IPPROTO_TCP ? flags : flags & ~MSG_TRUNC;
  PassedFiles files;
  socket->received_controls.clear();
  const Result count = (flags & MSG_ERRQUEUE) != 0
                           ? receive_error(call, *socket, pieces, sender)
                           : receive(call, socket, pieces, kept_flags, files);
  if (count < 0) return count;
  if (header.msg_name != nullptr) {
    call.tracee.write(reinterpret_cast<Address>(header.msg_name),
                      sender.substr(0, header.msg_namelen));
  }
  const auto size = static_cast<Result>(total_size(pieces));
  header.msg_namelen = static_cast<socklen_t>(sender.size());
  header.msg_flags = (count > size ? MSG_TRUNC : 0) | (flags & MSG_ERRQUEUE);
  deliver_control_messages(call, socket->received_controls, files, header,
                           (flags & MSG_CMSG_CLOEXEC) != 0);
  return (flags & MSG_TRUNC) != 0 ? count : std::min(count, size);
}

Result sys_recvfrom(Call& call, Fd descriptor, Buffer buffer, std::size_t size, Flags flags,
                    Pointer<> name, Pointer<socklen_t> name_size) {
  msghdr header{};
  header.msg_name = reinterpret_cast<void*>(name.address());
  if (name) header.msg_namelen = name_size.get();
  const Pieces pieces = TransferMemory(buffer, size).pieces(call);
  const Result count = receive_message(call, descriptor, pieces, header, flags);
  if (count >= 0 && name) name_size.put(header.msg_namelen);
  return count;
}

Pieces pieces_of(const Call& call, const msghdr& header) {
  return call.pieces_at(reinterpret_cast<Address>(header.msg_iov), header.msg_iovlen);
}

Result sys_recvmsg(Call& call, Fd descriptor, Pointer<msghdr> message, Flags flags) {
  msghdr header = message.get();
  const Result count = receive_message(call, descriptor, pieces_of(call, header), header, flags);
  if (count >= 0) message.put(header);
  return count;
}

Result send_to_address(Call& call, Fd descriptor, const Pieces& pieces, int flags, Buffer name,
                       socklen_t size, Envelope envelope = {}) {
  const std::shared_ptr<Socket> socket = socket_in_use(call, descriptor, flags);
  if (name && size != 0) envelope.to = read_socket_name(call, *socket, name, size);
  return transmit(call, socket, pieces, flags, std::move(envelope));
}

Result sys_sendto(Call& call, Fd descriptor, Buffer buffer, std::size_t size, Flags flags,
                  Buffer name, socklen_t name_size) {
  const Pieces pieces = TransferMemory(buffer, size).pieces(call);
  return send_to_address(call, descriptor, pieces, flags, name, name_size);
}

Result sys_sendmsg(Call& call, Fd descriptor, Pointer<msghdr> message, Flags flags) {
  const msghdr header = message.get();
  const Buffer name(call.tracee, reinterpret_cast<Address>(header.msg_name));
  return send_to_address(call, descriptor, pieces_of(call, header), flags, name, header.msg_namelen,
                         read_control_messages(call, header));
}

// Implements sendmmsg(2) and recvmmsg(2). Wait::result counts the messages done. As in Linux, the
// timeout in Wait::retry_until is checked only after a message.
Result transfer_messages(Call& call, Fd descriptor, Pointer<mmsghdr> messages, int limit,
                         Flags flags, Result (*transfer)(Call&, Fd, Pointer<msghdr>, Flags)) {
  const int later_flags = (flags & MSG_WAITFORONE) != 0 ? MSG_DONTWAIT : 0;
  Result done = call.wait.result.value_or(0);
  for (; done < limit; ++done) {
    const Pointer<mmsghdr> message = messages.at(static_cast<std::size_t>(done));
    const Result count = transfer(call, descriptor, message.as<msghdr>(),
                                  Flags{flags | (done > 0 ? later_flags : 0)});
    if (count < 0) return done > 0 && count != kBlock ? done : count;
    message.as<unsigned>(offsetof(mmsghdr, msg_len)).put(static_cast<unsigned>(count));
    call.wait.transferred = 0;
    call.wait.result = done + 1;
    if (call.wait.retry_until && call.kernel.clock.monotonic() >= *call.wait.retry_until)
      return done + 1;
  }
  return done;
}

Result sys_sendmmsg(Call& call, Fd descriptor, Pointer<mmsghdr> messages, int count, Flags flags) {
  return transfer_messages(call, descriptor, messages, count, flags, sys_sendmsg);
}

Result sys_recvmmsg(Call& call, Fd descriptor, Pointer<mmsghdr> messages, int count, Flags flags,
                    Pointer<timespec> timeout) {
  std::optional<Duration>& end = call.wait.retry_until;
  if (timeout && !end) end = call.kernel.clock.monotonic() + duration_of(timeout.get());
  const Result done = transfer_messages(call, descriptor, messages, count, flags, sys_recvmsg);
  if (timeout && done > 0) timeout.put(timespec_of(*end - call.kernel.clock.monotonic()));
  return done;
}

constexpr CallSpec kTransferCalls[] = {
    passed_through<Fd, Buffer, std::size_t, off_t>(SYS_pread64),
    passed_through<Fd, Pointer<iovec>, std::size_t, off_t, off_t>(SYS_preadv),
    handled<sys_preadv2>(SYS_preadv2),
    handled<sys_pwrite64>(SYS_pwrite64),
    handled<sys_pwritev>(SYS_pwritev),
    handled<sys_pwritev2>(SYS_pwritev2),
    handled<sys_read>(SYS_read),
    handled<sys_readv>(SYS_readv),
    handled<sys_recvfrom>(SYS_recvfrom),
    handled<sys_recvmmsg>(SYS_recvmmsg),
    handled<sys_recvmsg>(SYS_recvmsg),
    handled<sys_sendmmsg>(SYS_sendmmsg),
    handled<sys_sendmsg>(SYS_sendmsg),
    handled<sys_sendto>(SYS_sendto),
    handled<sys_vmsplice>(SYS_vmsplice),
    handled<sys_write>(SYS_write),
    handled<sys_writev>(SYS_writev),
};

}  // namespace

void raise_sigpipe(Call& call, const File& file) {
  const auto* socket = dynamic_cast<const Socket*>(&file);
  if (socket != nullptr && socket->kind != SOCK_STREAM) return;
  ::syscall(SYS_tgkill, call.process.host_id, call.tracee.id(), SIGPIPE);
  notice_signal(call.kernel, call.process, &call.thread);
}

std::span<const CallSpec> transfer_calls() { return kTransferCalls; }

}  // namespace ordeal::sim::process
