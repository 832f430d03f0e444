#include "tools/analysis/explain/memory_snapshot.hpp"

#include <fcntl.h>
#include <malloc.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <fstream>
#include <ios>
#include <new>
#include <string>

#include "sim/core/failure.hpp"
#include "sim/core/sanitizer.hpp"

namespace ordeal::tools {
namespace {

// Bits of an entry in /proc/self/pagemap.
constexpr std::uint64_t kPresent = std::uint64_t{1} << 63;
constexpr std::uint64_t kSwapped = std::uint64_t{1} << 62;
constexpr std::uint64_t kExclusive = std::uint64_t{1} << 56;
constexpr std::uint64_t kWritten = kExclusive | kSwapped;  // possibly written since the fork

std::size_t page_size() {
  static const auto size = static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
  return size;
}

// Returns the page fault count. The first write to a shared page and the first use of a new page
// each cause a fault.
long page_faults() {
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  return usage.ru_minflt + usage.ru_majflt;
}

}  // namespace

void MemorySnapshot::prepare() {
  constexpr int kHeapGrowth = 4 << 20;
  ::mallopt(M_MMAP_MAX, 0);
  ::mallopt(M_TRIM_THRESHOLD, -1);
  ::mallopt(M_TOP_PAD, kHeapGrowth);
  // Grow the stack now, because later growth would look like newly mapped memory.
  std::array<volatile char, 1 << 20> stack;
  stack.front() = 0;
}

MemorySnapshot::MemorySnapshot()
    : page_map_(::open("/proc/self/pagemap", O_RDONLY | O_CLOEXEC)),
      sizes_(::open("/proc/self/statm", O_RDONLY | O_CLOEXEC)) {}

MemorySnapshot::~MemorySnapshot() {
  if (saved_ != nullptr) ::munmap(saved_, saved_size_);
  for (const int file : {page_map_, sizes_}) {
    if (file >= 0) ::close(file);
  }
}

// Collects the private writable mappings, except the current stack. Returns false if that stack is
// not the main thread's, because its mapping would then contain other data too.
bool MemorySnapshot::find_ranges() {
  const auto here = reinterpret_cast<std::uintptr_t>(__builtin_frame_address(0));
  bool is_on_main_stack = false;
  do {
    heap_end_ = ::sbrk(0);
    ranges_.clear();
    std::ifstream maps("/proc/self/maps");
    std::uintptr_t begin = 0;
    std::uintptr_t end = 0;
    char dash = 0;
    std::string permissions;
    std::string rest;
    while (maps >> std::hex >> begin >> dash >> end >> permissions && std::getline(maps, rest)) {
      if (begin <= here && here < end) {
        is_on_main_stack = rest.ends_with("[stack]");
      } else if (permissions == "rw-p") {
        ranges_.push_back({reinterpret_cast<std::byte*>(begin), end - begin, nullptr});
      }
    }
  } while (::sbrk(0) != heap_end_);
  return is_on_main_stack;
}

// Allocates snapshot space for all ranges.
bool MemorySnapshot::map() {
  if (saved_ != nullptr) ::munmap(saved_, saved_size_);
  saved_ = nullptr;
  if (!find_ranges()) return false;
  std::size_t size = 0;
  for (const Range& range : ranges_) size += range.size;
  saved_size_ = size + size / page_size() * sizeof(Page);
  void* memory = ::mmap(nullptr, saved_size_, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED) throw std::bad_alloc();
  saved_ = static_cast<std::byte*>(memory);
  written_ = reinterpret_cast<Page*>(saved_ + size);
  std::byte* next = saved_;
  for (Range& range : ranges_) {
    range.saved = next;
    next += range.size;
  }
  address_space_ = address_space();
  faults_ = -1;
  return true;
}

template <class Visit>
void MemorySnapshot::for_each_page(Visit visit) const {
  std::array<std::uint64_t, 512> entries;
  for (const Range& range : ranges_) {
    const std::size_t first = reinterpret_cast<std::uintptr_t>(range.begin) / page_size();
    const std::size_t count = range.size / page_size();
    for (std::size_t done = 0; done < count; done += entries.size()) {
      const std::size_t some = std::min(entries.size(), count - done);
      const auto bytes = static_cast<ssize_t>(some * sizeof entries[0]);
      const auto from = static_cast<off_t>((first + done) * sizeof entries[0]);
      sim::require(::pread(page_map_, entries.data(), some * sizeof entries[0], from) == bytes,
                   "the kernel reports the state of every page");
      for (std::size_t i = 0; i < some; ++i) {
        const std::size_t at = (done + i) * page_size();
        visit(entries[i], Page{range.begin + at, range.saved + at});
      }
    }
  }
}

void MemorySnapshot::find_written() {
  const long faults = page_faults();
  if (faults == faults_) return;
  faults_ = faults;
  written_count_ = 0;
  for_each_page([this](std::uint64_t entry, const Page& page) {
    if ((entry & kWritten) != 0) written_[written_count_++] = page;
  });
}

// Returns the size of the address space in pages.
std::size_t MemorySnapshot::address_space() const {
  std::array<char, 32> text{};
  std::size_t pages = 0;
  const ssize_t length = ::pread(sizes_, text.data(), text.size(), 0);
  std::from_chars(text.data(), text.data() + std::max<ssize_t>(length, 0), pages);
  return pages;
}

bool MemorySnapshot::has_moved() const {
  return ::sbrk(0) != heap_end_ || address_space() != address_space_;
}

bool MemorySnapshot::save() {
  if (sim::kAddressSanitized || page_map_ < 0 || sizes_ < 0) return false;
  if (has_moved()) {
    if (!map()) return false;
    for_each_page([](std::uint64_t entry, const Page& page) {
      if ((entry & (kPresent | kSwapped)) == 0) return;
      std::memcpy(page.saved, page.address, page_size());
    });
  }
  find_written();
  for (std::size_t i = 0; i < written_count_; ++i) {
    std::memcpy(written_[i].saved, written_[i].address, page_size());
  }
  return written_count_ > 0;  // find_ranges() alone writes some pages
}

bool MemorySnapshot::restore() {
  if (::sbrk(0) != heap_end_ && ::brk(heap_end_) != 0) return false;
  if (has_moved()) return false;
  find_written();
  for (std::size_t i = 0; i < written_count_; ++i) {
    std::memcpy(written_[i].address, written_[i].saved, page_size());
  }
  return true;
}

}  // namespace ordeal::tools
