// Implements install_vdso().

#include <elf.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include "sim/process/platform/call_result.hpp"
#include "sim/process/platform/initial_stack.hpp"
#include "sim/process/platform/vdso.hpp"

namespace ordeal::sim::process {
namespace {

// Replaces the kernel's vDSO and random bytes in the auxiliary vector. Returns the path that was
// passed to execve(2).
std::string rewrite_auxiliary_vector(Tracee& tracee, Address vdso,
                                     const std::string& random_bytes) {
  std::string path;
  for (Address at = find_auxiliary_vector(tracee);; at += sizeof(Elf64_auxv_t)) {
    const auto entry = tracee.get<Elf64_auxv_t>(at);
    if (entry.a_type == AT_NULL) return path;
    if (entry.a_type == AT_EXECFN) path = tracee.read_string(entry.a_un.a_val);
    if (entry.a_type == AT_SYSINFO_EHDR) tracee.put(at + 8, vdso);
    if (entry.a_type == AT_RANDOM) tracee.write(entry.a_un.a_val, random_bytes);
  }
}

void map_clock(Tracee& tracee) {
  const Address path = tracee.registers().rsp - 512;
  write_to_stack(tracee, path, std::string(kClockFile) + '\0');
  const auto file = static_cast<std::uint64_t>(tracee.execute(SYS_open, {path, O_RDWR}));
  const Result mapped =
      tracee.execute(SYS_mmap, {kClockAddress, kClockFileBytes, PROT_READ | PROT_WRITE | PROT_EXEC,
                                MAP_SHARED | MAP_FIXED, file, 0});
  if (mapped != kClockAddress) throw std::runtime_error("only x86-64 programs can be traced");
  tracee.execute(SYS_close, {file});
  tracee.store_registers();
}

}  // namespace

std::string install_vdso(Tracee& tracee, const std::string& random_bytes, bool is_hidden) {
  std::string path = rewrite_auxiliary_vector(tracee, is_hidden ? 0 : kVdsoAddress, random_bytes);
  map_clock(tracee);
  return path;
}

}  // namespace ordeal::sim::process
