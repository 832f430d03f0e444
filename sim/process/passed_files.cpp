#include "sim/process/passed_files.hpp"

#include <cstring>

namespace ordeal::sim::process {
namespace {

// A message without data that holds one descriptor, as it is laid out in memory.
struct DescriptorMessage {
  msghdr header;
  std::uint64_t length = CMSG_LEN(sizeof(int));  // This and the rest are the control message.
  int level = SOL_SOCKET;
  int type = SCM_RIGHTS;
  int descriptor = -1;
};

DescriptorMessage descriptor_message_at(Address address) {
  const auto control = reinterpret_cast<void*>(address + sizeof(msghdr));
  return {{nullptr, 0, nullptr, 0, control, CMSG_SPACE(sizeof(int)), 0}};
}

}  // namespace

// Sends the descriptor over a temporary real socket pair.
Result inject_descriptor(Call& call, const Descriptor& real, bool close_on_exec) {
  Tracee& tracee = call.tracee;
  if (const Result error =
          tracee.execute(SYS_socketpair, {AF_UNIX, SOCK_DGRAM, 0, kScratchAddress}))
    return error;
  const auto ends = tracee.get<std::array<unsigned, 2>>(kScratchAddress);
  DescriptorMessage sent = descriptor_message_at(0);
  sent.header.msg_control = &sent.length;
  sent.descriptor = real.number();
  checked(::sendmsg(call.borrow(static_cast<int>(ends[0])).number(), &sent.header, 0),
          "pass a descriptor");
  tracee.put(kScratchAddress, descriptor_message_at(kScratchAddress));
  tracee.execute(SYS_recvmsg, {ends[1], kScratchAddress, MSG_DONTWAIT});
  const auto received =
      static_cast<unsigned>(tracee.get<DescriptorMessage>(kScratchAddress).descriptor);
  const Result result =
      tracee.execute(SYS_dup3, {received, ends[0], close_on_exec ? unsigned{O_CLOEXEC} : 0U});
  tracee.execute(SYS_close, {ends[1]});
  tracee.execute(SYS_close, {result < 0 ? ends[0] : received});
  return result;
}

PassedFiles read_passed_files(const Call& call, const msghdr& header) {
  PassedFiles files;
  const auto begin = reinterpret_cast<Address>(header.msg_control);
  for (std::size_t at = 0; at + sizeof(cmsghdr) <= header.msg_controllen;) {
    const auto control = call.tracee.get<cmsghdr>(begin + at);
    if (control.cmsg_len < sizeof control || control.cmsg_len > header.msg_controllen - at)
      throw CallError{EINVAL};
    if (control.cmsg_level != SOL_SOCKET || control.cmsg_type != SCM_RIGHTS) {
      call.refuse("control message " + std::to_string(control.cmsg_type) + " at level " +
                      std::to_string(control.cmsg_level),
                  EOPNOTSUPP);
      throw CallError{EOPNOTSUPP};
    }
    for (std::size_t i = sizeof control; i + sizeof(int) <= control.cmsg_len; i += sizeof(int)) {
      const int descriptor = call.tracee.get<int>(begin + at + i);
      auto real = std::make_shared<Descriptor>(call.borrow(descriptor));
      if (!*real) throw CallError{EBADF};
      files.push_back({std::move(real), call.file(descriptor)});
    }
    at += CMSG_ALIGN(control.cmsg_len);
  }
  return files;
}

void deliver_passed_files(Call& call, const PassedFiles& files, msghdr& header,
                          bool close_on_exec) {
  const std::size_t space = std::exchange(header.msg_controllen, 0);
  std::string descriptors;
  for (const PassedFile& passed : files) {
    const bool fits = CMSG_LEN(descriptors.size() + sizeof(int)) <= space;
    const Result descriptor = fits ? inject_descriptor(call, *passed.real, close_on_exec) : -1;
    if (call.install(descriptor, passed.file) < 0) {
      header.msg_flags |= MSG_CTRUNC;
      break;
    }
    descriptors += bytes_of(static_cast<int>(descriptor));
  }
  if (descriptors.empty()) return;
  const cmsghdr control{CMSG_LEN(descriptors.size()), SOL_SOCKET, SCM_RIGHTS};
  call.tracee.write(reinterpret_cast<Address>(header.msg_control), bytes_of(control) + descriptors);
  header.msg_controllen = std::min(space, CMSG_SPACE(descriptors.size()));
}

}  // namespace ordeal::sim::process
