#include "sim/process/inspect/flag_names.hpp"

#include <fcntl.h>
#include <linux/futex.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <charconv>
#include <ctime>
#include <span>

namespace ordeal::sim::process {
namespace {

// The name applies if the bits of `mask` have this value, and no earlier name has covered them.
struct FlagName {
  std::uint32_t mask;
  std::uint32_t value;
  const char* name;
};

// clang-format off
#define FLAG(name) FlagName{name, name, #name}
#define FIELD(mask, name) FlagName{mask, name, #name}
#define EXACT(name) FlagName{~0U, name, #name}
constexpr FlagName kOpenNames[] = {
    FIELD(3, O_RDONLY), FIELD(3, O_WRONLY), FIELD(3, O_RDWR), FLAG(O_CREAT), FLAG(O_EXCL),
    FLAG(O_TRUNC), FLAG(O_APPEND), FLAG(O_NONBLOCK), FLAG(O_SYNC), FLAG(O_DSYNC), FLAG(O_DIRECT),
    FLAG(O_TMPFILE), FLAG(O_DIRECTORY), FLAG(O_NOFOLLOW), FLAG(O_PATH), FLAG(O_CLOEXEC)};
constexpr FlagName kStatNames[] = {FLAG(AT_SYMLINK_NOFOLLOW), FLAG(AT_EMPTY_PATH)};
constexpr FlagName kAccessNames[] = {EXACT(F_OK), FLAG(R_OK), FLAG(W_OK), FLAG(X_OK)};
constexpr FlagName kSeekNames[] = {EXACT(SEEK_SET), EXACT(SEEK_CUR), EXACT(SEEK_END)};
constexpr FlagName kControlNames[] = {
    EXACT(F_DUPFD), EXACT(F_DUPFD_CLOEXEC), EXACT(F_GETFD), EXACT(F_SETFD), EXACT(F_GETFL),
    EXACT(F_SETFL), EXACT(F_GETLK), EXACT(F_SETLK), EXACT(F_SETLKW), EXACT(F_OFD_SETLK),
    EXACT(F_OFD_SETLKW)};
constexpr FlagName kProtectionNames[] = {
    EXACT(PROT_NONE), FLAG(PROT_READ), FLAG(PROT_WRITE), FLAG(PROT_EXEC)};
constexpr FlagName kMapNames[] = {
    FLAG(MAP_SHARED), FLAG(MAP_PRIVATE), FLAG(MAP_FIXED), FLAG(MAP_ANONYMOUS), FLAG(MAP_DENYWRITE),
    FLAG(MAP_NORESERVE), FLAG(MAP_POPULATE), FLAG(MAP_STACK)};
constexpr FlagName kFutexNames[] = {
    FIELD(127, FUTEX_WAIT), FIELD(127, FUTEX_WAKE), FIELD(127, FUTEX_WAIT_BITSET),
    FIELD(127, FUTEX_WAKE_BITSET), FIELD(127, FUTEX_CMP_REQUEUE), FLAG(FUTEX_PRIVATE_FLAG),
    FLAG(FUTEX_CLOCK_REALTIME)};
constexpr FlagName kFamilyNames[] = {
    EXACT(AF_UNIX), EXACT(AF_INET), EXACT(AF_INET6), EXACT(AF_NETLINK), EXACT(AF_PACKET),
    EXACT(AF_VSOCK)};
constexpr FlagName kSocketNames[] = {
    FIELD(15, SOCK_STREAM), FIELD(15, SOCK_DGRAM), FIELD(15, SOCK_RAW), FIELD(15, SOCK_SEQPACKET),
    FLAG(SOCK_NONBLOCK), FLAG(SOCK_CLOEXEC)};
constexpr FlagName kMessageNames[] = {
    FLAG(MSG_PEEK), FLAG(MSG_DONTWAIT), FLAG(MSG_WAITALL), FLAG(MSG_NOSIGNAL), FLAG(MSG_MORE)};
constexpr FlagName kEpollNames[] = {
    EXACT(EPOLL_CTL_ADD), EXACT(EPOLL_CTL_DEL), EXACT(EPOLL_CTL_MOD)};
constexpr FlagName kClockNames[] = {
    EXACT(CLOCK_REALTIME), EXACT(CLOCK_MONOTONIC), EXACT(CLOCK_BOOTTIME)};
constexpr FlagName kWaitNames[] = {FLAG(WNOHANG), FLAG(WUNTRACED)};
#undef FLAG
#undef FIELD
#undef EXACT
// clang-format on

struct NamedParameter {
  std::uint64_t call;
  std::size_t index;
  std::span<const FlagName> names;
};

constexpr NamedParameter kNamedParameters[] = {{SYS_open, 1, kOpenNames},
                                               {SYS_openat, 2, kOpenNames},
                                               {SYS_newfstatat, 3, kStatNames},
                                               {SYS_access, 1, kAccessNames},
                                               {SYS_faccessat, 2, kAccessNames},
                                               {SYS_faccessat2, 2, kAccessNames},
                                               {SYS_lseek, 2, kSeekNames},
                                               {SYS_fcntl, 1, kControlNames},
                                               {SYS_mmap, 2, kProtectionNames},
                                               {SYS_mmap, 3, kMapNames},
                                               {SYS_mprotect, 2, kProtectionNames},
                                               {SYS_futex, 1, kFutexNames},
                                               {SYS_socket, 0, kFamilyNames},
                                               {SYS_socket, 1, kSocketNames},
                                               {SYS_socketpair, 0, kFamilyNames},
                                               {SYS_socketpair, 1, kSocketNames},
                                               {SYS_accept4, 3, kSocketNames},
                                               {SYS_sendto, 3, kMessageNames},
                                               {SYS_recvfrom, 3, kMessageNames},
                                               {SYS_sendmsg, 2, kMessageNames},
                                               {SYS_recvmsg, 2, kMessageNames},
                                               {SYS_epoll_ctl, 1, kEpollNames},
                                               {SYS_clock_gettime, 0, kClockNames},
                                               {SYS_clock_nanosleep, 0, kClockNames},
                                               {SYS_timerfd_create, 0, kClockNames},
                                               {SYS_wait4, 2, kWaitNames}};

std::string names_in(std::span<const FlagName> names, std::uint32_t value) {
  std::string text;
  std::uint32_t covered = 0;
  for (const FlagName& flag : names) {
    if ((flag.mask & covered) != 0 || (value & flag.mask) != flag.value) continue;
    covered |= flag.mask;
    text += (text.empty() ? "" : "|") + std::string(flag.name);
  }
  const std::uint32_t rest = value & ~covered;
  if (text.empty()) return hex_text(rest);
  return rest == 0 ? text : text + '|' + hex_text(rest);
}

}  // namespace

std::optional<std::string> flag_names(std::uint64_t number, std::size_t index,
                                      std::uint32_t value) {
  for (const NamedParameter& parameter : kNamedParameters) {
    if (parameter.call == number && parameter.index == index)
      return names_in(parameter.names, value);
  }
  return std::nullopt;
}

std::string hex_text(std::uint64_t value) {
  char digits[16];
  char* end = std::to_chars(digits, digits + sizeof digits, value, 16).ptr;
  return (value == 0 ? "" : "0x") + std::string(digits, end);
}

}  // namespace ordeal::sim::process
