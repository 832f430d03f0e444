#include "sim/process/system/control_messages.hpp"

#include <algorithm>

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

struct ControlSpec {
  int level;
  int type;
  std::size_t size_min;
  std::size_t size_max = size_min;
};

// The control messages that programs may send.
constexpr ControlSpec kControlSpecs[] = {
    {SOL_SOCKET, SCM_CREDENTIALS, sizeof(ucred)},
    {SOL_SOCKET, SCM_RIGHTS, 0, 254 * sizeof(int) - 1},  // SCM_MAX_FD is 253.
    {IPPROTO_IP, IP_PKTINFO, sizeof(in_pktinfo)},
    {IPPROTO_IP, IP_TOS, 1, sizeof(int)},
    {IPPROTO_IP, IP_TTL, sizeof(int)},
    {IPPROTO_IPV6, IPV6_HOPLIMIT, sizeof(int)},
    {IPPROTO_IPV6, IPV6_PKTINFO, sizeof(in6_pktinfo), 2 * sizeof(in6_pktinfo)},
    {IPPROTO_IPV6, IPV6_TCLASS, sizeof(int)},
};

void check_control(const Call& call, int level, int type, std::size_t size) {
  for (const ControlSpec& spec : kControlSpecs) {
    if (spec.level != level || spec.type != type) continue;
    if (size < spec.size_min || size > spec.size_max) throw CallError{EINVAL};
    return;
  }
  call.refuse("control message " + std::to_string(type) + " at level " + std::to_string(level), 0);
  throw CallError{EOPNOTSUPP};
}

void add_passed_files(const Call& call, std::string_view descriptors, PassedFiles& files) {
  for (; descriptors.size() >= sizeof(int); descriptors.remove_prefix(sizeof(int))) {
    const int descriptor = object_from<int>(descriptors);
    auto real = std::make_shared<Descriptor>(call.borrow(descriptor));
    if (!*real) throw CallError{EBADF};
    files.push_back({std::move(real), call.file(descriptor)});
  }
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

Envelope read_control_messages(const Call& call, const msghdr& header) {
  Envelope envelope;
  const auto begin = reinterpret_cast<Address>(header.msg_control);
  for (std::size_t at = 0; at + sizeof(cmsghdr) <= header.msg_controllen;) {
    const auto control = call.tracee.get<cmsghdr>(begin + at);
    if (control.cmsg_len < sizeof control || control.cmsg_len > header.msg_controllen - at)
      throw CallError{EINVAL};
    check_control(call, control.cmsg_level, control.cmsg_type, control.cmsg_len - sizeof control);
    std::string value(control.cmsg_len - sizeof control, '\0');
    call.tracee.read(begin + at + sizeof control, value.data(), value.size());
    if (control.cmsg_level != SOL_SOCKET) {
      envelope.controls.push_back({control.cmsg_level, control.cmsg_type, value});
    } else if (control.cmsg_type == SCM_RIGHTS) {
      add_passed_files(call, value, envelope.files);
    } else if (const auto [user, group] = call.process.credentials.effective();
               value != bytes_of(ucred{call.process.id, user, group})) {
      throw CallError{EPERM};
    }
    at += CMSG_ALIGN(control.cmsg_len);
  }
  return envelope;
}

void deliver_control_messages(Call& call, const std::vector<ControlMessage>& controls,
                              const PassedFiles& files, msghdr& header, bool close_on_exec) {
  const std::size_t space = header.msg_control != nullptr ? header.msg_controllen : 0;
  std::string out;
  const auto add = [&](const ControlMessage& control) {
    const std::size_t left = space - out.size();
    if (left < CMSG_LEN(control.value.size())) header.msg_flags |= MSG_CTRUNC;
    if (left < sizeof(cmsghdr)) return;
    const std::string value = control.value.substr(0, left - sizeof(cmsghdr));
    out += bytes_of(cmsghdr{CMSG_LEN(value.size()), control.level, control.type}) + value;
    out.resize(std::min(space, CMSG_ALIGN(out.size())));
  };
  std::ranges::for_each(controls, add);
  std::string descriptors;
  for (const PassedFile& passed : files) {
    const bool fits = out.size() + CMSG_LEN(descriptors.size() + sizeof(int)) <= space;
    const Result descriptor = fits ? inject_descriptor(call, *passed.real, close_on_exec) : -1;
    if (call.install(descriptor, passed.file) < 0) {
      header.msg_flags |= MSG_CTRUNC;
      break;
    }
    descriptors += bytes_of(static_cast<int>(descriptor));
  }
  if (!descriptors.empty()) add({SOL_SOCKET, SCM_RIGHTS, descriptors});
  if (!out.empty()) call.tracee.write(reinterpret_cast<Address>(header.msg_control), out);
  header.msg_controllen = out.size();
}

std::string read_name_bytes(Buffer buffer, socklen_t size) {
  if (size > sizeof(sockaddr_storage)) throw CallError{EINVAL};
  std::string bytes(size, '\0');
  buffer.read(bytes.data(), bytes.size());
  return bytes;
}

std::string unix_path(const std::string& name) {
  return name.size() > sizeof(sa_family_t) ? name.c_str() + sizeof(sa_family_t) : "";
}

SocketName read_socket_name(const Call& call, const Socket& socket, Buffer name, socklen_t size) {
  const std::string bytes = read_name_bytes(name, size);
  const std::string path = unix_path(bytes);
  if (socket.family != AF_UNIX || path.empty()) return {bytes, bytes};
  const Descriptor file = call.kernel.sandbox.open(call.resolve(AT_FDCWD, path), O_PATH);
  struct stat status {};
  if (::fstat(file.number(), &status) != 0) throw CallError{ENOENT};
  return {bytes.substr(0, sizeof(sa_family_t)) + path + '\0',
          std::to_string(status.st_dev) + ':' + std::to_string(status.st_ino)};
}

}  // namespace ordeal::sim::process
