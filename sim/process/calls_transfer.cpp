// Handles the system calls that read and write data, on files and sockets alike.

#include <sys/socket.h>
#include <sys/uio.h>

#include <csignal>
#include <numeric>

#include "sim/process/call.hpp"
#include "sim/process/disk_file.hpp"
#include "sim/process/passed_files.hpp"
#include "sim/process/socket.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

using Pieces = std::vector<iovec>;

// The most that is copied from a program before it is known how much the file accepts. It exceeds
// the size of every message.
constexpr std::size_t kChunkBytes = 256 * 1024;
constexpr std::size_t kWriteBytesMax = 0x7ffff000;  // As in Linux.
constexpr int kKnownMessageFlags = MSG_PEEK | MSG_DONTWAIT | MSG_WAITALL | MSG_TRUNC |
                                   MSG_NOSIGNAL | MSG_MORE | MSG_EOR | MSG_CONFIRM |
                                   MSG_CMSG_CLOEXEC | MSG_WAITFORONE;

Pieces one_piece(const Call& call) { return {{reinterpret_cast<void*>(call[1]), call[2]}}; }

Pieces many_pieces(const Call& call) { return call.pieces_at(call[1], call[2]); }

std::size_t total_size(const Pieces& pieces) {
  return std::accumulate(pieces.begin(), pieces.end(), std::size_t{0},
                         [](std::size_t sum, const iovec& piece) { return sum + piece.iov_len; });
}

// A blocked call keeps its file even if another thread closes the descriptor.
std::shared_ptr<File> file_in_use(const Call& call) {
  return call.wait.files.empty() ? call.file(call.integer(0)) : call.wait.files.front();
}

std::shared_ptr<Socket> socket_in_use(const Call& call, int flags) {
  if (const int unknown = flags & ~kKnownMessageFlags) {
    call.refuse("message flags " + std::to_string(unknown), EOPNOTSUPP);
    throw CallError{EOPNOTSUPP};
  }
  if (call.wait.files.empty()) return call.file_as<Socket>(call.integer(0), ENOTSOCK);
  return std::static_pointer_cast<Socket>(call.wait.files.front());
}

// Returns the bytes transferred so far if there are any and the call ends, and otherwise `result`.
Result or_transferred(const Call& call, Result result) {
  const bool has_progress = result != kBlock && call.wait.transferred > 0;
  return has_progress ? static_cast<Result>(call.wait.transferred) : result;
}

// Returns the full length of a message, even if it was truncated. Stores passed descriptors in
// `files`.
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
    call.tracee.scatter(pieces, transferred, bytes);
    transferred += static_cast<std::size_t>(count);
    if (!fills || transferred >= size || !files.empty()) return static_cast<Result>(transferred);
  }
}

Result read_file(Call& call, Pieces (*get_pieces)(const Call&)) {
  const std::shared_ptr<File> file = file_in_use(call);
  if (!file || dynamic_cast<DiskFile*>(file.get()) != nullptr) return kNative;
  if (dynamic_cast<SignalFile*>(file.get()) != nullptr) {
    return file->poll(call.thread) != 0 ? kNative : call.block_on(file, {});
  }
  const Pieces pieces = get_pieces(call);
  const auto size = static_cast<Result>(total_size(pieces));
  PassedFiles discarded;
  return size == 0 ? 0 : std::min(receive(call, file, pieces, 0, discarded), size);
}

void raise_sigpipe(Call& call, const File& file) {
  const auto* socket = dynamic_cast<const Socket*>(&file);
  if (socket != nullptr && socket->kind != SOCK_STREAM) return;
  ::syscall(SYS_tgkill, call.process.host_id, call.tracee.id(), SIGPIPE);
  call.system.notice_signal(call.process, &call.thread);
}

// Writes all of `pieces` unless the call must not block. `to` is the address of a datagram.
Result transmit(Call& call, const std::shared_ptr<File>& file, const Pieces& pieces, int flags,
                const SocketName* to = nullptr, const PassedFiles& files = {}) {
  const std::size_t size = total_size(pieces);
  std::size_t& transferred = call.wait.transferred;
  // A fault that is triggered by a send must take effect before the thread goes on.
  Node& node = call.system.node();
  if (file->type() == S_IFSOCK && node.world().network().interrupts_senders()) {
    call.system.defer([&node] { node.sleep({}); });
  }
  do {
    const std::string bytes = call.tracee.gather(pieces, transferred, kChunkBytes);
    const Result count = !files.empty() && transferred == 0
                             ? static_cast<Socket&>(*file).send_files(bytes, files)
                         : to != nullptr ? static_cast<Socket&>(*file).send_to(bytes, *to)
                                         : file->write(bytes);
    if (count == -EAGAIN && (flags & MSG_DONTWAIT) == 0) {
      return or_transferred(call, call.block_on(file, file->send_timeout));
    }
    if (count == -EPIPE && transferred == 0 && (flags & MSG_NOSIGNAL) == 0)
      raise_sigpipe(call, *file);
    if (count < 0) return or_transferred(call, count);
    transferred += static_cast<std::size_t>(count);
  } while (transferred < size);
  return static_cast<Result>(transferred);
}

// Ends a call that has written `count` bytes to `file`, after it has synced them if that is
// required.
Result finish_disk_write(Call& call, const DiskFile& file, Result count, bool syncs = false) {
  if (!call.wait.has_started) {
    if (count <= 0 || (!syncs && (file.flags & O_DSYNC) == 0)) return count;
    call.wait.transferred = static_cast<std::size_t>(count);
  }
  const Result result = sync_to_disk(call, file.last_write());
  return result == 0 ? static_cast<Result>(call.wait.transferred) : result;
}

Result write_file(Call& call, Pieces (*get_pieces)(const Call&),
                  std::optional<off_t> offset = std::nullopt, bool syncs = false) {
  const std::shared_ptr<File> file = file_in_use(call);
  if (!file) return kNative;
  if (auto* on_disk = dynamic_cast<DiskFile*>(file.get())) {
    call.wait.files = {file};
    if (call.wait.has_started) return finish_disk_write(call, *on_disk, 0);
    const std::string bytes = call.tracee.gather(get_pieces(call), 0, kWriteBytesMax);
    return finish_disk_write(call, *on_disk, on_disk->write_at(bytes, offset), syncs);
  }
  return offset ? -ESPIPE : transmit(call, file, get_pieces(call), 0);
}

Result sys_pwritev2(Call& call) {
  if (call[5] & ~std::uint64_t{RWF_DSYNC | RWF_SYNC | RWF_HIPRI}) {
    return call.refuse("pwritev2 flags " + std::to_string(call[5]), EOPNOTSUPP);
  }
  const auto offset = static_cast<off_t>(call[3]);
  return write_file(call, many_pieces, offset == -1 ? std::nullopt : std::optional(offset),
                    (call[5] & (RWF_DSYNC | RWF_SYNC)) != 0);
}

Result sys_sendfile(Call& call) {
  const std::shared_ptr<File> target = file_in_use(call);
  if (!target) return kNative;
  const auto* on_disk = dynamic_cast<const DiskFile*>(target.get());
  if (on_disk != nullptr && call.wait.has_started) return finish_disk_write(call, *on_disk, 0);
  const std::shared_ptr<File> emulated_source = call.file(call.integer(1));
  if (emulated_source && emulated_source->type() != 0) return -EINVAL;
  const Descriptor source = call.borrow(call.integer(1));
  if (!source) return -EBADF;
  const off_t begin =
      call[2] != 0 ? call.tracee.get<off_t>(call[2]) : ::lseek(source.number(), 0, SEEK_CUR);
  const std::string bytes =
      read_range(source, begin, static_cast<off_t>(std::min<std::size_t>(call[3], kChunkBytes)));
  const Result count = bytes.empty() ? 0 : target->write(bytes);
  if (count == -EAGAIN) return call.block_on(target, target->send_timeout);
  if (count == -EPIPE) raise_sigpipe(call, *target);
  if (count > 0 && call[2] != 0) call.tracee.put(call[2], begin + count);
  if (count > 0 && call[2] == 0) ::lseek(source.number(), begin + count, SEEK_SET);
  call.wait.files = {target};
  return on_disk != nullptr ? finish_disk_write(call, *on_disk, count) : count;
}

// Sockets

// Fills in the buffers, the name and the flags of `header`, which is a copy of the program's.
Result receive_message(Call& call, const Pieces& pieces, msghdr& header, int flags) {
  const std::shared_ptr<Socket> socket = socket_in_use(call, flags);
  const std::string sender = socket->sender_name();
  if (socket->kind != SOCK_STREAM) flags &= ~MSG_WAITALL;
  PassedFiles files;
  const Result count = receive(call, socket, pieces, flags, files);
  if (count < 0) return count;
  if (header.msg_name != nullptr) {
    call.tracee.write(reinterpret_cast<Address>(header.msg_name),
                      sender.substr(0, header.msg_namelen));
  }
  const auto size = static_cast<Result>(total_size(pieces));
  header.msg_namelen = static_cast<socklen_t>(sender.size());
  header.msg_flags = count > size ? MSG_TRUNC : 0;
  deliver_passed_files(call, files, header, (flags & MSG_CMSG_CLOEXEC) != 0);
  return (flags & MSG_TRUNC) != 0 ? count : std::min(count, size);
}

Result sys_recvfrom(Call& call) {
  msghdr header{};
  header.msg_name = reinterpret_cast<void*>(call[4]);
  if (call[4] != 0) header.msg_namelen = call.tracee.get<socklen_t>(call[5]);
  const Result count = receive_message(call, one_piece(call), header, call.integer(3));
  if (count >= 0 && call[4] != 0) call.tracee.put(call[5], header.msg_namelen);
  return count;
}

Pieces pieces_of(const Call& call, const msghdr& header) {
  return call.pieces_at(reinterpret_cast<Address>(header.msg_iov), header.msg_iovlen);
}

Result receive_into_header(Call& call, Address address, int flags) {
  auto header = call.tracee.get<msghdr>(address);
  const Result count = receive_message(call, pieces_of(call, header), header, flags);
  if (count >= 0) call.tracee.put(address, header);
  return count;
}

Result send_to_address(Call& call, const Pieces& pieces, int flags, Address name,
                       std::uint64_t size, const PassedFiles& files = {}) {
  const std::shared_ptr<Socket> socket = socket_in_use(call, flags);
  if (name == 0 || size == 0) return transmit(call, socket, pieces, flags, nullptr, files);
  const SocketName to = read_socket_name(call, *socket, name, size);
  return transmit(call, socket, pieces, flags, &to, files);
}

Result send_from_header(Call& call, Address address, int flags) {
  const auto header = call.tracee.get<msghdr>(address);
  return send_to_address(call, pieces_of(call, header), flags,
                         reinterpret_cast<Address>(header.msg_name), header.msg_namelen,
                         read_passed_files(call, header));
}

// Implements sendmmsg(2) and recvmmsg(2). Wait::result counts the messages done.
Result transfer_messages(Call& call, Result (*transfer)(Call&, Address, int)) {
  const int later_flags = (call[3] & MSG_WAITFORONE) != 0 ? MSG_DONTWAIT : 0;
  Result done = call.wait.result.value_or(0);
  for (; done < call.integer(2); ++done) {
    const Address address = call[1] + static_cast<Address>(done) * sizeof(mmsghdr);
    const Result count = transfer(call, address, call.integer(3) | (done > 0 ? later_flags : 0));
    if (count < 0) return done > 0 && count != kBlock ? done : count;
    call.tracee.put(address + offsetof(mmsghdr, msg_len), static_cast<unsigned>(count));
    call.wait.transferred = 0;
    call.wait.result = done + 1;
  }
  return done;
}

Result sys_recvmmsg(Call& call) {
  if (call[4] != 0) call.system.report_unsupported("the timeout of recvmmsg (ignored)");
  return transfer_messages(call, receive_into_header);
}

constexpr CallSpec kTransferCalls[] = {
    {SYS_pread64, nullptr},
    {SYS_preadv, nullptr},
    {SYS_preadv2,
     [](Call& call) { return call.integer(3) == -1 ? read_file(call, many_pieces) : kNative; }},
    {SYS_pwrite64,
     [](Call& call) { return write_file(call, one_piece, static_cast<off_t>(call[3])); }},
    {SYS_pwritev,
     [](Call& call) { return write_file(call, many_pieces, static_cast<off_t>(call[3])); }},
    {SYS_pwritev2, sys_pwritev2},
    {SYS_read, [](Call& call) { return read_file(call, one_piece); }},
    {SYS_readv, [](Call& call) { return read_file(call, many_pieces); }},
    {SYS_recvfrom, sys_recvfrom},
    {SYS_recvmmsg, sys_recvmmsg},
    {SYS_recvmsg, [](Call& call) { return receive_into_header(call, call[1], call.integer(2)); }},
    {SYS_sendfile, sys_sendfile},
    {SYS_sendmmsg, [](Call& call) { return transfer_messages(call, send_from_header); }},
    {SYS_sendmsg, [](Call& call) { return send_from_header(call, call[1], call.integer(2)); }},
    {SYS_sendto,
     [](Call& call) {
       return send_to_address(call, one_piece(call), call.integer(3), call[4], call[5]);
     }},
    {SYS_write, [](Call& call) { return write_file(call, one_piece); }},
    {SYS_writev, [](Call& call) { return write_file(call, many_pieces); }},
};

}  // namespace

std::span<const CallSpec> transfer_calls() { return kTransferCalls; }

}  // namespace ordeal::sim::process
