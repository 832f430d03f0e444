#include "sim/process/inspect/call_text.hpp"

#include <arpa/inet.h>
#include <linux/futex.h>
#include <sys/un.h>

#include <algorithm>
#include <charconv>
#include <cstring>

#include "sim/process/inspect/flag_names.hpp"
#include "sim/process/procfs/procfs_file.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kShownBytes = 64;
constexpr std::size_t kShownElements = 16;

struct ShownArgument {
  const Thread& thread;
  std::uint64_t value;
  std::uint64_t size;  // The next argument, or the number of bytes that the call has stored.
};

// Returns `bytes` as a string literal of C.
std::string string_literal(std::string_view bytes) {
  constexpr std::string_view kEscaped = "\"\\\n\r\t", kLetters = "\"\\nrt";
  constexpr const char* kDigits = "0123456789abcdef";
  std::string text = "\"";
  for (const char byte : bytes) {
    if (const std::size_t at = kEscaped.find(byte); at != kEscaped.npos) {
      text += {'\\', kLetters[at]};
    } else if (byte >= ' ' && byte <= '~') {
      text += byte;
    } else {
      text += {'\\', 'x', kDigits[byte >> 4 & 15], kDigits[byte & 15]};
    }
  }
  return text + '"';
}

std::string show_string(const ShownArgument& argument) {
  return string_literal(argument.thread.tracee.read_string(argument.value));
}

std::string show_bytes(const ShownArgument& argument) {
  std::string bytes(std::min<std::size_t>(argument.size, kShownBytes), '\0');
  argument.thread.tracee.read(argument.value, bytes.data(), bytes.size());
  return string_literal(bytes) + (argument.size > kShownBytes ? "..." : "");
}

std::string show_descriptor(const ShownArgument& argument) {
  const auto descriptor = static_cast<int>(argument.value);
  if (descriptor == AT_FDCWD) return "AT_FDCWD";
  const std::string number = std::to_string(descriptor);
  std::string path = argument.thread.tracee.path_of(descriptor);
  const auto& files = argument.thread.process.files;
  if (const auto found = files.find(descriptor); found != files.end()) {
    if (found->second->type() == S_IFSOCK) return number + "<socket>";
    if (const auto* generated = dynamic_cast<const procfs::GeneratedFile*>(found->second.get()))
      path = generated->location.path;
  }
  if (!path.starts_with('/')) return number;
  const std::string literal = string_literal(path);
  return number + '<' + literal.substr(1, literal.size() - 2) + '>';
}

template <class T>
std::string show_array(const ShownArgument& argument, std::size_t count, auto show_element) {
  std::string text;
  for (std::size_t i = 0; i < std::min(count, kShownElements); ++i) {
    text += (i == 0 ? "" : ", ") +
            show_element(argument.thread.tracee.get<T>(argument.value + i * sizeof(T)));
  }
  return '[' + text + (count > kShownElements ? ", ...]" : "]");
}

std::string show_command_line(const ShownArgument& argument) {
  std::size_t count = 0;
  while (count <= kShownElements &&
         argument.thread.tracee.get<Address>(argument.value + count * sizeof(Address)) != 0) {
    ++count;
  }
  return show_array<Address>(argument, count, [&](Address text) {
    return show_string({argument.thread, text, 0});
  });
}

std::string show_pieces(const ShownArgument& argument) {
  return show_array<iovec>(argument, argument.size, [&](const iovec& piece) {
    return show_bytes({argument.thread, reinterpret_cast<Address>(piece.iov_base), piece.iov_len});
  });
}

std::string show_polled(const ShownArgument& argument) {
  return show_array<pollfd>(argument, argument.size, [&](const pollfd& polled) {
    return show_descriptor({argument.thread, static_cast<std::uint64_t>(polled.fd), 0});
  });
}

std::string show_socket_name(const ShownArgument& argument) {
  const Tracee& tracee = argument.thread.tracee;
  const int family = tracee.get<sa_family_t>(argument.value);
  const Address rest = argument.value + sizeof(sa_family_t);
  if (family == AF_UNIX && tracee.get<char>(rest) != 0)
    return show_string({argument.thread, rest, 0});
  if (family != AF_INET && family != AF_INET6) return show_bytes(argument);
  char host[INET6_ADDRSTRLEN] = {};
  const std::string port = ':' + std::to_string(ntohs(tracee.get<in_port_t>(rest)));
  if (family == AF_INET) {
    const in_addr address = tracee.get<sockaddr_in>(argument.value).sin_addr;
    return ::inet_ntop(family, &address, host, sizeof host) + port;
  }
  const in6_addr address = tracee.get<sockaddr_in6>(argument.value).sin6_addr;
  return '[' + std::string(::inet_ntop(family, &address, host, sizeof host)) + ']' + port;
}

std::string show_time(const ShownArgument& argument) {
  const auto time = argument.thread.tracee.get<timespec>(argument.value);
  return '{' + std::to_string(time.tv_sec) + " s, " + std::to_string(time.tv_nsec) + " ns}";
}

std::string show_mode(const ShownArgument& argument) {
  char digits[8];
  char* end = std::to_chars(digits, digits + sizeof digits, argument.value & 07777, 8).ptr;
  return (digits[0] == '0' ? "" : "0") + std::string(digits, end);
}

std::string show_signal(const ShownArgument& argument) {
  return signal_name(static_cast<int>(argument.value));
}

// The parameters whose kind does not say enough.
struct ParameterFormat {
  std::uint64_t call;
  std::size_t index;
  std::string (*show)(const ShownArgument&);
};

constexpr ParameterFormat kParameterFormats[] = {
    {SYS_execve, 1, show_command_line}, {SYS_writev, 1, show_pieces},
    {SYS_pwritev, 1, show_pieces},      {SYS_poll, 0, show_polled},
    {SYS_ppoll, 0, show_polled},        {SYS_bind, 1, show_socket_name},
    {SYS_connect, 1, show_socket_name}, {SYS_sendto, 4, show_socket_name},
    {SYS_nanosleep, 0, show_time},      {SYS_clock_nanosleep, 2, show_time},
    {SYS_futex, 3, show_time},          {SYS_ppoll, 2, show_time},
    {SYS_pselect6, 4, show_time},       {SYS_open, 2, show_mode},
    {SYS_openat, 3, show_mode},         {SYS_mkdir, 1, show_mode},
    {SYS_mkdirat, 2, show_mode},        {SYS_kill, 1, show_signal},
    {SYS_tkill, 1, show_signal},        {SYS_tgkill, 2, show_signal},
    {SYS_rt_sigaction, 0, show_signal}, {SYS_execveat, 2, show_command_line}};

// Returns nothing for an argument that is shown as an address.
std::optional<std::string> show_by_kind(ParameterKind kind, const ShownArgument& argument) {
  const std::uint64_t value = argument.value;
  switch (kind) {
    case ParameterKind::int32:
      return std::to_string(static_cast<std::int32_t>(value));
    case ParameterKind::uint32:
      return std::to_string(static_cast<std::uint32_t>(value));
    case ParameterKind::int64:
      return std::to_string(static_cast<std::int64_t>(value));
    case ParameterKind::uint64:
      return value >> 32 != 0 ? hex_text(value) : std::to_string(value);
    case ParameterKind::descriptor:
      return show_descriptor(argument);
    case ParameterKind::flags:
      return hex_text(static_cast<std::uint32_t>(value));
    case ParameterKind::long_flags:
      return hex_text(value);
    case ParameterKind::buffer:
      return value != 0 ? std::optional(show_bytes(argument)) : std::nullopt;
    case ParameterKind::path:
      return show_string(argument);
    default:
      return std::nullopt;
  }
}

std::optional<std::string> show_argument(const Thread& thread, const CallRequest& request,
                                         std::size_t index, std::optional<Result> result,
                                         bool is_pattern) try {
  const ParameterKind kind = find_call(request.number)->parameters[index];
  ShownArgument argument{thread, request.arguments[index],
                         index + 1 < request.arguments.size() ? request.arguments[index + 1] : 0};
  if (kind == ParameterKind::pointer && argument.value == 0) return std::nullopt;
  if (auto names = flag_names(request.number, index, static_cast<std::uint32_t>(argument.value)))
    return names;
  for (const ParameterFormat& format : kParameterFormats) {
    if (format.call != request.number || format.index != index) continue;
    return is_pattern && format.show == show_time ? "{...}" : format.show(argument);
  }
  if (kind == ParameterKind::buffer && fills_buffer(request.number)) {
    if (result.value_or(-1) < 0) return std::nullopt;
    argument.size = std::min(argument.size, static_cast<std::uint64_t>(*result));
  }
  return show_by_kind(kind, argument);
} catch (const BadAddress&) {
  return std::nullopt;
}

// The common operations of futex(2) leave arbitrary values in their last registers.
std::size_t shown_argument_count(const CallSpec& spec, const CallRequest& request) {
  if (request.number == SYS_futex) {
    const std::uint64_t operation = request.arguments[1] & 127;
    if (operation == FUTEX_WAKE) return 3;
    if (operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET) return 4;
  }
  return static_cast<std::size_t>(std::ranges::find(spec.parameters, ParameterKind::none) -
                                  spec.parameters.begin());
}

std::string show_call(const Thread& thread, const CallRequest& request,
                      std::optional<Result> result, bool is_pattern) {
  const CallSpec* spec = find_call(request.number);
  std::string text = call_name(request.number) + '(';
  if (spec == nullptr) return text + "...)";
  for (std::size_t i = 0; i < shown_argument_count(*spec, request); ++i) {
    const std::uint64_t value = request.arguments[i];
    const std::string address = value == 0 ? "NULL" : is_pattern ? "0x..." : hex_text(value);
    text += (i == 0 ? "" : ", ") +
            show_argument(thread, request, i, result, is_pattern).value_or(address);
  }
  return text + ')';
}

}  // namespace

bool fills_buffer(std::uint64_t number) {
  constexpr std::uint64_t kCalls[] = {SYS_read,       SYS_pread64,    SYS_recvfrom,   SYS_getrandom,
                                      SYS_getcwd,     SYS_readlink,   SYS_readlinkat, SYS_getdents,
                                      SYS_getdents64, SYS_getxattr,   SYS_lgetxattr,  SYS_fgetxattr,
                                      SYS_listxattr,  SYS_llistxattr, SYS_flistxattr};
  return std::ranges::contains(kCalls, number);
}

std::string call_text(const Thread& thread, const CallRequest& request,
                      std::optional<Result> result) {
  return show_call(thread, request, result, false);
}

std::string call_pattern(const Thread& thread, const CallRequest& request) {
  return show_call(thread, request, std::nullopt, true);
}

std::string result_text(Result result) {
  constexpr Result kErrorMax = 4095;
  if (result >= 0 || result < -kErrorMax) {
    return result >> 32 != 0 ? hex_text(static_cast<std::uint64_t>(result))
                             : std::to_string(result);
  }
  const auto error = static_cast<int>(-result);
  // The kernel's own numbers, such as ERESTARTSYS, have no name and never reach the program.
  if (::strerrorname_np(error) == nullptr) return "? (interrupted by a signal)";
  return std::string("-1 ") + ::strerrorname_np(error) + " (" + ::strerrordesc_np(error) + ')';
}

}  // namespace ordeal::sim::process
