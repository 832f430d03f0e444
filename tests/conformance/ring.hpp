#pragma once
// Drives an io_uring(7) instance with raw system calls.

#include <linux/io_uring.h>

#include "tests/conformance/case.hpp"

namespace conformance {

class Ring {
 public:
  explicit Ring(unsigned slots = 8, unsigned flags = 0) {
    layout_.flags = flags;
    descriptor = MUST(syscall(SYS_io_uring_setup, slots, &layout_));
    submissions_ = map(IORING_OFF_SQ_RING, layout_.sq_off.array + 4 * layout_.sq_entries);
    completions_ = map(IORING_OFF_CQ_RING, layout_.cq_off.cqes + 16 * layout_.cq_entries);
    entries_ = map(IORING_OFF_SQES, sizeof(io_uring_sqe) * layout_.sq_entries);
  }

  /// Queues a request. Its user value is the number of earlier requests.
  io_uring_sqe& add(int opcode, int file = 0, const void* address = nullptr, unsigned length = 0,
                    std::uint64_t offset = 0) {
    const unsigned slot = count_ % layout_.sq_entries;
    io_uring_sqe& entry = reinterpret_cast<io_uring_sqe*>(entries_)[slot];
    memset(&entry, 0, sizeof entry);
    entry.opcode = opcode;
    entry.fd = file;
    entry.addr = reinterpret_cast<std::uintptr_t>(address);
    entry.len = length;
    entry.off = offset;
    entry.user_data = count_;
    word(submissions_, layout_.sq_off.array + 4 * slot) = slot;
    word(submissions_, layout_.sq_off.tail) = ++count_;
    return entry;
  }
  long submit() {
    const unsigned queued = count_ - word(submissions_, layout_.sq_off.head);
    return syscall(SYS_io_uring_enter, descriptor, queued, 0, 0, nullptr, 0);
  }
  /// Submits, waits for the next completion of `request`, and returns its result.
  long result(std::uint64_t request) {
    MUST(submit());
    while (!has_result_[request]) {
      MUST(syscall(SYS_io_uring_enter, descriptor, 0, 1, IORING_ENTER_GETEVENTS, nullptr, 0));
      volatile unsigned& head = word(completions_, layout_.cq_off.head);
      const auto* queue = reinterpret_cast<io_uring_cqe*>(completions_ + layout_.cq_off.cqes);
      const io_uring_cqe& completion = queue[head % layout_.cq_entries];
      results_[completion.user_data] = completion.res;
      has_result_[completion.user_data] = true;
      head = head + 1;
    }
    has_result_[request] = false;
    return results_[request];
  }
  /// Returns the result of the request that was added last.
  long result() { return result(count_ - 1); }
  /// Makes no system call.
  bool has_completion() const {
    return word(completions_, layout_.cq_off.head) != word(completions_, layout_.cq_off.tail);
  }
  long enroll(int operation, const void* argument, unsigned count) const {
    return syscall(SYS_io_uring_register, descriptor, operation, argument, count);
  }

  int descriptor;

 private:
  char* map(off_t offset, std::size_t size) const {
    void* address = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, offset);
    MUST(address == MAP_FAILED ? -1 : 0);
    return static_cast<char*>(address);
  }
  static volatile unsigned& word(char* memory, unsigned offset) {
    return *reinterpret_cast<unsigned*>(memory + offset);
  }

  io_uring_params layout_{};
  char *submissions_, *completions_, *entries_;
  unsigned count_ = 0;
  long results_[64] = {};
  bool has_result_[64] = {};
};

}  // namespace conformance
