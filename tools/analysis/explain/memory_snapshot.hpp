#pragma once
// Takes and restores snapshots of this process's memory. This serves the same purpose as calling
// fork() for each attempt from one state, at about a hundredth of the cost. Only pages written
// since the process was forked are copied; the kernel can identify them because copy-on-write has
// made them private.
//
// Purely computational code, such as a simulated run, cannot detect a restore. Kernel state (files,
// timers) is not restored, and neither is the main thread's stack. The caller must run on that
// stack, and state that needs restoring must not be stored there.
//
// Pitfall: the compiler treats restore() as an ordinary function. It may keep a heap value whose
// address never escaped in a register, where the restore does not affect it.

#include <cstddef>
#include <cstdint>
#include <vector>

namespace ordeal::tools {

class MemorySnapshot {
 public:
  /// Configures the allocator never to unmap memory. Call this right after fork().
  static void prepare();

  /// REQUIRES: the process was forked and has a single thread, and this object is on its stack.
  MemorySnapshot();
  MemorySnapshot(const MemorySnapshot&) = delete;
  MemorySnapshot& operator=(const MemorySnapshot&) = delete;
  ~MemorySnapshot();

  /// Takes a snapshot. The first call copies every page; later calls copy only written pages.
  /// Returns false if snapshots are unavailable: under AddressSanitizer, which keeps its own
  /// metadata; in a process forked from a thread other than the main thread; or if the kernel does
  /// not report written pages.
  [[nodiscard]] bool save();
  /// Restores the snapshot; may be called repeatedly. Returns false if anything other than the
  /// allocator has mapped memory since save(). The process state is then inconsistent, and the
  /// process must exit.
  [[nodiscard]] bool restore();

 private:
  struct Range {
    std::byte* begin;
    std::size_t size;
    std::byte* saved;
  };
  struct Page {
    std::byte* address;
    std::byte* saved;
  };

  bool has_moved() const;
  bool find_ranges();
  bool map();
  void find_written();
  std::size_t address_space() const;
  template <class Visit>
  void for_each_page(Visit visit) const;

  int page_map_;
  int sizes_;
  void* heap_end_ = nullptr;
  std::size_t address_space_ = 0;
  std::vector<Range> ranges_;   // is itself restored, so only save() may change it
  std::byte* saved_ = nullptr;  // copies of all ranges, followed by space for written_
  std::size_t saved_size_ = 0;
  Page* written_ = nullptr;
  std::size_t written_count_ = 0;
  long faults_ = -1;  // page fault count when written_ was computed
};

}  // namespace ordeal::tools
