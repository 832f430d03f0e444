// Handles the system calls that read and change the ids of a process.

#include <algorithm>

#include "sim/process/fs/owners.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {
namespace {

using Ids = Credentials::Ids;
using IdKind = Ids Credentials::*;
constexpr IdKind kUserIds = &Credentials::users, kGroupIds = &Credentials::groups;

template <IdKind kKind, std::size_t kIndex>
Result sys_get_id(Call& call) {
  return (call.process.credentials.*kKind)[kIndex];
}

template <IdKind kKind>
Result sys_get_ids(Call& call, Pointer<uid_t> real, Pointer<uid_t> effective,
                   Pointer<uid_t> saved) {
  const Ids& ids = call.process.credentials.*kKind;
  real.put(ids[0]);
  effective.put(ids[1]);
  saved.put(ids[2]);
  return 0;
}

template <IdKind kKind>
Result sys_set_ids(Call& call, uid_t real, uid_t effective, uid_t saved) {
  Credentials& credentials = call.process.credentials;
  Ids wanted = {real, effective, saved};
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    if (wanted[i] == kKeepId) wanted[i] = (credentials.*kKind)[i];
    if (!credentials.is_privileged() && !std::ranges::contains(credentials.*kKind, wanted[i]))
      return -EPERM;
  }
  credentials.*kKind = wanted;
  return 0;
}

template <IdKind kKind>
Result sys_set_id(Call& call, uid_t id) {
  if (id == kKeepId) return -EINVAL;
  const uid_t others = call.process.credentials.is_privileged() ? id : kKeepId;
  return sys_set_ids<kKind>(call, others, id, others);
}

template <IdKind kKind>
Result sys_set_two_ids(Call& call, uid_t real, uid_t effective) {
  const Ids& ids = call.process.credentials.*kKind;
  const bool saves = real != kKeepId || (effective != kKeepId && effective != ids[0]);
  const uid_t new_effective = effective != kKeepId ? effective : ids[1];
  return sys_set_ids<kKind>(call, real, effective, saves ? new_effective : kKeepId);
}

Result sys_getgroups(Call& call, int size, Pointer<gid_t> out) {
  const std::vector<gid_t>& groups = call.process.credentials.supplementary_groups;
  if (size != 0 && size < std::ssize(groups)) return -EINVAL;
  for (std::size_t i = 0; size != 0 && i < groups.size(); ++i) out.at(i).put(groups[i]);
  return std::ssize(groups);
}

Result sys_setgroups(Call& call, unsigned size, Pointer<gid_t> given) {
  constexpr unsigned kGroupsMax = 65536;
  if (!call.process.credentials.is_privileged()) return -EPERM;
  if (size > kGroupsMax) return -EINVAL;
  std::vector<gid_t> groups(size);
  if (size != 0) given.read(groups.data(), size * sizeof(gid_t));
  std::ranges::sort(groups);
  call.process.credentials.supplementary_groups = std::move(groups);
  return 0;
}

constexpr CallSpec kUserCalls[] = {
    handled<sys_get_id<kUserIds, 0>>(SYS_getuid),
    handled<sys_get_id<kUserIds, 1>>(SYS_geteuid),
    handled<sys_get_id<kGroupIds, 0>>(SYS_getgid),
    handled<sys_get_id<kGroupIds, 1>>(SYS_getegid),
    handled<sys_get_ids<kUserIds>>(SYS_getresuid),
    handled<sys_get_ids<kGroupIds>>(SYS_getresgid),
    handled<sys_getgroups>(SYS_getgroups),
    handled<sys_set_id<kUserIds>>(SYS_setuid),
    handled<sys_set_id<kGroupIds>>(SYS_setgid),
    handled<sys_set_two_ids<kUserIds>>(SYS_setreuid),
    handled<sys_set_two_ids<kGroupIds>>(SYS_setregid),
    handled<sys_set_ids<kUserIds>>(SYS_setresuid),
    handled<sys_set_ids<kGroupIds>>(SYS_setresgid),
    handled<sys_setgroups>(SYS_setgroups),
    passed_through<Pointer<>, Pointer<>>(SYS_capget),
    passed_through<Pointer<>, Pointer<>>(SYS_capset),
    passed_through<uid_t>(SYS_setfsuid),
    passed_through<gid_t>(SYS_setfsgid),
};

}  // namespace

std::span<const CallSpec> user_calls() { return kUserCalls; }

bool needs_simulated_users(long call_number) {
  constexpr long kCalls[] = {SYS_getuid,    SYS_geteuid,   SYS_getgid,   SYS_getegid,
                             SYS_getresuid, SYS_getresgid, SYS_setgroups};
  return std::ranges::contains(kCalls, call_number);
}

}  // namespace ordeal::sim::process
