// Writes the core file of a stopped process. The kernel would write one only where the machine's
// core_pattern says, and gdb cannot attach to a process that is already traced.
// Sources: core(5), elf(5), proc_pid_pagemap(5).

#include <elf.h>
#include <fcntl.h>
#include <sys/procfs.h>

#include <algorithm>
#include <cstring>
#include <fstream>
#include <iterator>

#include "sim/process/inspection.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {
namespace {

// Larger regions are reservations, such as the shadow memory of a sanitizer.
constexpr std::uint64_t kCoreRegionMax = std::uint64_t{64} << 30;

std::string core_note(Elf64_Word type, std::string contents) {
  const Elf64_Nhdr header{sizeof "CORE", static_cast<Elf64_Word>(contents.size()), type};
  contents.resize((contents.size() + 3) / 4 * 4);
  return bytes_of(header) + std::string("CORE\0\0\0\0", 8) + contents;
}

// The other threads of a process that exits are already dying, and have no vector state.
std::string thread_notes(Thread& thread) {
  elf_prstatus status{};
  status.pr_pid = thread.id;
  status.pr_ppid = thread.process.parent;
  status.pr_cursig = static_cast<short>(thread.signal_to_deliver);
  std::memcpy(status.pr_reg, &thread.tracee.registers(), sizeof status.pr_reg);
  std::string vectors = thread.tracee.vector_state();
  vectors.resize(sizeof(elf_fpregset_t));  // The area of `xsave` begins with that of `fxsave`.
  return core_note(NT_PRSTATUS, bytes_of(status)) + core_note(NT_FPREGSET, vectors);
}

std::string proc_file(const Tracee& tracee, const char* name) {
  std::ifstream file(tracee.proc_path(name), std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

std::string process_notes(const Thread& thread, const std::vector<MemoryRegion>& regions) {
  elf_prpsinfo summary{};
  summary.pr_pid = thread.process.id;
  std::string arguments = proc_file(thread.tracee, "cmdline");
  std::ranges::replace(arguments, '\0', ' ');
  arguments.copy(summary.pr_psargs, sizeof summary.pr_psargs - 1);
  const std::string name = proc_file(thread.tracee, "comm");
  name.copy(summary.pr_fname, std::min(name.find('\n'), sizeof summary.pr_fname - 1));
  std::string ranges, paths;
  std::uint64_t count = 0;
  for (const MemoryRegion& region : regions) {
    if (!region.path.starts_with('/') || region.access.ends_with('s')) continue;
    ranges += bytes_of(std::array{region.begin, region.end, region.offset / kPageBytes});
    paths += region.path + '\0';
    ++count;
  }
  return core_note(NT_PRPSINFO, bytes_of(summary)) +
         core_note(NT_AUXV, proc_file(thread.tracee, "auxv")) +
         core_note(NT_FILE, bytes_of(std::array{count, kPageBytes}) + ranges + paths);
}

// A debugger reads code from its file, where it also lacks the tracer's breakpoints.
Elf64_Phdr segment_of(const MemoryRegion& region, std::uint64_t offset) {
  const std::uint64_t size = region.end - region.begin;
  const bool is_code = region.access == "r-xp" && region.inode != 0;
  const Elf64_Word flags =
      PF_R | (region.access[1] == 'w' ? PF_W : 0U) | (region.access[2] == 'x' ? PF_X : 0U);
  return {PT_LOAD, flags, offset, region.begin, 0, is_code ? 0 : size, size, kPageBytes};
}

void write_at(const Descriptor& core, std::uint64_t offset, std::string_view bytes) {
  for (ssize_t count = 0; !bytes.empty(); offset += static_cast<std::uint64_t>(count)) {
    count = ::pwrite(core.number(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
    checked(count, "write the core file");
    bytes.remove_prefix(static_cast<std::size_t>(count));
  }
}

// Anonymous pages that the process has never touched are not read, because there can be billions.
void write_segment(const Descriptor& core, const Tracee& tracee, const MemoryRegion& region,
                   const Elf64_Phdr& segment) {
  constexpr std::uint64_t kPresentOrSwapped = std::uint64_t{3} << 62;
  const Descriptor page_map(::open(tracee.proc_path("pagemap").c_str(), O_RDONLY | O_CLOEXEC));
  std::vector<std::uint64_t> pages(segment.p_filesz / kPageBytes, kPresentOrSwapped);
  if (region.inode == 0 && region.path != "[vdso]") {
    std::ignore = ::pread(page_map.number(), pages.data(), 8 * pages.size(),
                          static_cast<off_t>(region.begin / kPageBytes * 8));
  }
  std::string page(kPageBytes, '\0');
  for (std::uint64_t i = 0; i < pages.size(); ++i) {
    if ((pages[i] & kPresentOrSwapped) == 0) continue;
    try {
      tracee.read(region.begin + i * kPageBytes, page.data(), page.size());
    } catch (const BadAddress&) {
      return;  // The mapping extends beyond its file.
    }
    if (page.find_first_not_of('\0') != std::string::npos)
      write_at(core, segment.p_offset + i * kPageBytes, page);
  }
}

Elf64_Ehdr core_header(std::size_t segment_count) {
  Elf64_Ehdr header{};
  header.e_type = ET_CORE;
  header.e_machine = EM_X86_64;
  header.e_version = EV_CURRENT;
  header.e_phoff = header.e_ehsize = sizeof header;
  header.e_phentsize = sizeof(Elf64_Phdr);
  header.e_phnum = static_cast<Elf64_Half>(segment_count);
  constexpr unsigned char kIdentity[] = {ELFMAG0,    ELFMAG1,     ELFMAG2,   ELFMAG3,
                                         ELFCLASS64, ELFDATA2LSB, EV_CURRENT};
  std::ranges::copy(kIdentity, header.e_ident);
  return header;
}

}  // namespace

void write_core_file(Host& host, const ListedProcess& process, const std::string& path) {
  Thread& first = *host.system().kernel.tasks.find_thread(process.thread);
  std::vector<MemoryRegion> regions = first.tracee.regions();
  std::erase_if(regions, [](const MemoryRegion& region) {
    return !region.access.starts_with('r') || region.end - region.begin > kCoreRegionMax;
  });
  regions.resize(std::min<std::size_t>(regions.size(), PN_XNUM - 2));
  std::string notes = thread_notes(first) + process_notes(first, regions);
  for (Thread& thread : host.system().kernel.tasks.threads()) {
    if (&thread.process == &first.process && &thread != &first && !thread.has_exited)
      notes += thread_notes(thread);
  }
  const Descriptor core(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  checked(core.number(), "create the core file");
  const std::uint64_t notes_at = sizeof(Elf64_Ehdr) + (regions.size() + 1) * sizeof(Elf64_Phdr);
  std::string headers = bytes_of(core_header(regions.size() + 1)) +
                        bytes_of(Elf64_Phdr{PT_NOTE, 0, notes_at, 0, 0, notes.size(), 0, 4});
  std::uint64_t end = (notes_at + notes.size()) / kPageBytes * kPageBytes + kPageBytes;
  for (const MemoryRegion& region : regions) {
    const Elf64_Phdr segment = segment_of(region, end);
    write_segment(core, first.tracee, region, segment);
    headers += bytes_of(segment);
    end += segment.p_filesz;
  }
  write_at(core, 0, headers + notes);
  checked(::ftruncate(core.number(), static_cast<off_t>(end)), "write the core file");
}

}  // namespace ordeal::sim::process
