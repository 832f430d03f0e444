// Handles the system calls that map files on the disk, make such mappings writable, and sync them.
// The kernel's list of a process's mappings is the only record of their addresses, so munmap(2),
// mremap(2) and fork(2) need no handling.

#include <sys/mman.h>

#include <algorithm>

#include "sim/process/fs/disk_file.hpp"
#include "sim/process/kernel/traps.hpp"
#include "sim/process/syscalls/io_ring.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/disk_sync.hpp"

namespace ordeal::sim::process {
namespace {

// A part of a file on the disk that a process has mapped with MAP_SHARED.
struct SharedMapping {
  Journal::Extent extent;
  std::string path;
};

// Returns the mappings in `size` bytes from `address` on, cut to that range; see proc_pid_maps(5).
std::vector<SharedMapping> shared_mappings(System& system, const Tracee& tracee, Address address,
                                           std::uint64_t size) {
  std::vector<SharedMapping> found;
  for (const MemoryRegion& region : tracee.regions("s")) {
    const Address first = std::max(region.begin, address),
                  last = std::min(region.end, address + size);
    if (first >= last || !system.kernel.sandbox.is_data_device(region.device)) continue;
    const std::uint64_t offset = region.offset + first - region.begin;
    // Before Linux 6.8, a file that an overlay has copied is listed with the inode of the copy.
    struct stat status {};
    const bool is_copy =
        ::stat(system.kernel.sandbox.outside_path(region.path).c_str(), &status) == 0 &&
        system.kernel.sandbox.is_from_host(status);
    found.push_back(
        {{is_copy ? system.kernel.sandbox.file_id(status) : region.inode,
          {offset, offset + last - first}},
         system.kernel.sandbox.restored_path({region.device, region.inode}, region.path)});
  }
  return found;
}

// Notices mapped writes regularly, so that they are written back in time like all others, and stops
// watching the files that are no longer mapped.
void scan_mappings_later(System& system) {
  system.kernel.timers.add(system.kernel.clock.monotonic() + kJournalCommitDelay, [&system] {
    std::set<ino_t> in_use;
    std::set<pid_t> scanned;
    for (const Thread& thread : system.kernel.tasks.threads()) {
      if (thread.has_exited || !scanned.insert(thread.process.id).second) continue;
      for (const SharedMapping& mapping : shared_mappings(system, thread.tracee, 0, UINT64_MAX))
        in_use.insert(mapping.extent.inode);
    }
    system.file_system.journal.review_mappings(in_use);
    if (system.file_system.journal.watches_mappings()) scan_mappings_later(system);
  });
}

void watch_mapped_file(System& system, const std::shared_ptr<Journal::Inode>& inode) {
  if (!system.file_system.journal.watches_mappings()) scan_mappings_later(system);
  system.file_system.journal.watch_mappings(inode);
}

// The offsets that select the queues of an io_uring are not those of its memory.
Result map_ring(Call& call, const IoRing& ring) {
  const auto [start, size, protection, flags, descriptor, offset] = call.tracee.arguments();
  const Result real_offset = ring.mapped_offset(static_cast<off_t>(offset));
  if (real_offset < 0) return real_offset;
  return call.execute(SYS_mmap, start, size, protection, flags, descriptor, real_offset);
}

// Stops the process at each mprotect(2) with PROT_WRITE from now on.
void trap_mprotect(Call& call) {
  if (std::exchange(call.process.stops_at_mprotect, true)) return;
  if (!add_stop(call, SYS_mprotect, 2, BPF_JSET, PROT_WRITE))
    call.kernel.report_unsupported("writes to a mapping after mprotect (durable at once)");
}

// The seccomp filter stops at a private mapping only if it is of a file, and executable.
Result map_code(Call& call, std::size_t size) {
  const Result result = call.tracee.execute();
  const auto begin = static_cast<Address>(result);
  if (result >= 0) add_code(call.kernel, call.thread, begin, begin + size);
  return result;
}

// A read-only mapping, such as that of etcd's database, is not watched until it becomes writable.
Result sys_mmap(Call& call, Pointer<> /*start*/, std::size_t size, Flags protection, Flags flags,
                Fd descriptor, off_t /*offset*/) {
  if ((flags & MAP_SHARED) == 0) return map_code(call, size);
  const auto file = std::dynamic_pointer_cast<DiskFile>(call.file(descriptor));
  if (flags & MAP_ANONYMOUS) return kNative;
  if (const auto* ring = dynamic_cast<IoRing*>(call.file(descriptor).get()))
    return map_ring(call, *ring);
  if (!file) return kNative;
  const Result address = call.tracee.execute();
  if (address < 0) return address;
  (protection & PROT_WRITE) != 0 ? watch_mapped_file(call.system, file->inode())
                                 : trap_mprotect(call);
  return address;
}

// Handles mprotect(2) with PROT_WRITE, and madvise(2) with MADV_REMOVE, which zeroes a range of the
// file. Recent kernels permit the latter even while the mapping is read-only.
Result watch_mapped_range(Call& call, Pointer<> start, std::size_t size) {
  for (const SharedMapping& mapping :
       shared_mappings(call.system, call.tracee, start.address(), size)) {
    const auto inode =
        call.file_system.journal.find(call.kernel.sandbox.outside_path(mapping.path));
    if (inode) watch_mapped_file(call.system, inode);
  }
  return kNative;
}

Result sys_mprotect(Call& call, Pointer<> start, std::size_t size, Flags /*protection*/) {
  return watch_mapped_range(call, start, size);
}

Result sys_madvise(Call& call, Pointer<> start, std::size_t size, int /*advice*/) {
  return watch_mapped_range(call, start, size);
}

// On Linux, MS_ASYNC does nothing.
Result sys_msync(Call& call, Pointer<> start, std::size_t size, Flags flags) {
  if (call.wait.has_started) return sync_to_disk(call, {});
  if ((flags & MS_SYNC) == 0) return kNative;
  if (const Result error = call.tracee.execute()) return error;
  SyncRequest request;
  for (const SharedMapping& mapping :
       shared_mappings(call.system, call.tracee, start.address(), size)) {
    request.extents.push_back(mapping.extent);
    request.name = call.kernel.sandbox.name_on_disk(mapping.path).value_or("");
  }
  return request.extents.empty() ? 0 : sync_to_disk(call, request);
}

constexpr CallSpec kMappingCalls[] = {
    handled<sys_madvise>(SYS_madvise),
    handled<sys_mmap>(SYS_mmap),
    handled<sys_mprotect>(SYS_mprotect),
    passed_through<Pointer<>, std::size_t, std::size_t, Flags, Pointer<>>(SYS_mremap),
    handled<sys_msync>(SYS_msync),
    passed_through<Pointer<>, std::size_t>(SYS_munmap),
};

}  // namespace

std::span<const CallSpec> mapping_calls() { return kMappingCalls; }

}  // namespace ordeal::sim::process
