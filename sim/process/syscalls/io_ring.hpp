#pragma once
// Emulates the queues of an io_uring(7) instance. They are in a memfd, which the tracer and the
// program both map; the program's descriptor refers to it. ring_request.hpp runs the requests.

#include <linux/io_uring.h>

#include <deque>
#include <list>
#include <memory>
#include <optional>
#include <vector>

#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

struct RingRequest;

class IoRing final : public File {
 public:
  /// The layout of `struct io_uring_cqe`.
  struct Completion {
    std::uint64_t user_value;
    std::int32_t result;
    std::uint32_t flags = 0;
  };

  /// Lays out the queues in the empty file `memory`. Takes their sizes and the flags from
  /// `parameters`, and stores their offsets there.
  IoRing(GuestKernel& kernel, const Descriptor& memory, io_uring_params& parameters);
  ~IoRing() override;

  std::uint32_t poll(Thread& thread) override;
  /// Returns the offset in the memfd for an offset of mmap(2), or -EINVAL.
  Result mapped_offset(off_t offset) const;

  /// Removes the next entry of the submission queue and returns it, if there is one.
  std::optional<io_uring_sqe> take_submission();
  /// Adds a completion. If the queue is full, it is kept until there is space.
  void post(Completion completion);
  /// Returns true if the completion queue is full or holds `count` entries.
  bool has_completions(std::uint32_t count);
  bool is_overflowing() const { return !overflow_.empty(); }

  /// Makes a slot of `files` refer to the file of `descriptor`, or to none if that is -1. Throws
  /// CallError if either does not exist.
  void set_file(Call& call, std::size_t slot, int descriptor);

  const std::uint32_t setup_flags;
  std::vector<std::shared_ptr<File>> files;  ///< The registered files; null for an empty slot.
  std::vector<iovec> buffers;                ///< The registered buffers.
  std::shared_ptr<File> event_counter;       ///< The registered eventfd, or null.
  std::list<std::shared_ptr<RingRequest>> requests;  ///< The unfinished ones, oldest first.
  bool uses_drain = false;                           ///< A request has had IOSQE_IO_DRAIN.
  std::uint64_t posted = 0;                          ///< The number of completions so far.
  std::uint64_t timeouts = 0;                        ///< The part of `posted` that is timeouts.

 private:
  struct Header;

  template <class T>
  T* array_at(std::size_t offset) const {
    return static_cast<T*>(static_cast<void*>(memory_ + offset));
  }
  Header& header() const { return *array_at<Header>(0); }
  void flush_overflow();

  // The copies of these in the header are not trusted, because the program can change them.
  std::uint32_t submission_slots_;
  std::uint32_t completion_slots_;
  std::size_t indices_offset_;
  std::size_t entries_offset_;
  std::size_t size_bytes_;
  char* memory_ = nullptr;
  std::deque<Completion> overflow_;
};

}  // namespace ordeal::sim::process
