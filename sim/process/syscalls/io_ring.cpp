#include "sim/process/syscalls/io_ring.hpp"

#include <sys/mman.h>

#include <algorithm>

#include "sim/process/fs/real_file.hpp"
#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {

// The memory holds this header, the completions, the indices of the submitted entries, and from the
// next page on those entries.
struct alignas(64) IoRing::Header {
  struct Queue {
    std::uint32_t head, tail, mask, slots, flags, lost;

    std::uint32_t size() const { return tail - head; }
  };
  Queue submissions, completions;
};

IoRing::IoRing(GuestKernel& kernel, const Descriptor& memory, io_uring_params& parameters)
    : File(kernel),
      setup_flags(parameters.flags),
      submission_slots_(parameters.sq_entries),
      completion_slots_(parameters.cq_entries),
      indices_offset_(sizeof(Header) + completion_slots_ * sizeof(Completion)),
      entries_offset_(((indices_offset_ + submission_slots_ * 4) / kPageBytes + 1) * kPageBytes),
      size_bytes_(entries_offset_ + submission_slots_ * sizeof(io_uring_sqe)) {
  checked(::ftruncate(memory.number(), static_cast<off_t>(size_bytes_)), "create an io_uring");
  checked(::fcntl(memory.number(), F_ADD_SEALS, F_SEAL_SHRINK), "create an io_uring");
  void* mapped =
      ::mmap(nullptr, size_bytes_, PROT_READ | PROT_WRITE, MAP_SHARED, memory.number(), 0);
  checked(mapped == MAP_FAILED ? -1 : 0, "map an io_uring");
  memory_ = static_cast<char*>(mapped);
  // The polling thread of IORING_SETUP_SQPOLL is always asleep, so programs enter the kernel.
  const std::uint32_t state = (setup_flags & IORING_SETUP_SQPOLL) != 0 ? IORING_SQ_NEED_WAKEUP : 0;
  header() = {{0, 0, submission_slots_ - 1, submission_slots_, state, 0},
              {0, 0, completion_slots_ - 1, completion_slots_, 0, 0}};
  const auto describe = [this](auto& offsets, const Header::Queue& queue, std::uint32_t& lost) {
    const auto at = [this](const std::uint32_t& field) {
      return static_cast<std::uint32_t>(reinterpret_cast<const char*>(&field) - memory_);
    };
    offsets = {};
    offsets.head = at(queue.head);
    offsets.tail = at(queue.tail);
    offsets.ring_mask = at(queue.mask);
    offsets.ring_entries = at(queue.slots);
    offsets.flags = at(queue.flags);
    lost = at(queue.lost);
  };
  describe(parameters.sq_off, header().submissions, parameters.sq_off.dropped);
  describe(parameters.cq_off, header().completions, parameters.cq_off.overflow);
  parameters.sq_off.array = static_cast<std::uint32_t>(indices_offset_);
  parameters.cq_off.cqes = sizeof(Header);
}

IoRing::~IoRing() { ::munmap(memory_, size_bytes_); }

std::uint32_t IoRing::poll(Thread&) {
  return (header().completions.size() > 0 || is_overflowing() ? POLLIN : 0U) |
         (header().submissions.size() < submission_slots_ ? POLLOUT : 0U);
}

Result IoRing::mapped_offset(off_t offset) const {
  if (offset == IORING_OFF_SQES) return static_cast<Result>(entries_offset_);
  return offset == IORING_OFF_SQ_RING || offset == IORING_OFF_CQ_RING ? 0 : -EINVAL;
}

std::optional<io_uring_sqe> IoRing::take_submission() {
  Header::Queue& queue = header().submissions;
  if (queue.size() == 0) return std::nullopt;
  const auto index = array_at<std::uint32_t>(indices_offset_)[queue.head++ % submission_slots_];
  if (index < submission_slots_) return array_at<io_uring_sqe>(entries_offset_)[index];
  ++queue.lost;
  return std::nullopt;
}

void IoRing::post(Completion completion) {
  ++posted;
  overflow_.push_back(completion);
  flush_overflow();
  changed(POLLIN);
  if (event_counter && (header().completions.flags & IORING_CQ_EVENTFD_DISABLED) == 0)
    event_counter->write(bytes_of(std::uint64_t{1}));
}

void IoRing::flush_overflow() {
  Header::Queue& queue = header().completions;
  for (; is_overflowing() && queue.size() < completion_slots_; overflow_.pop_front())
    array_at<Completion>(sizeof(Header))[queue.tail++ % completion_slots_] = overflow_.front();
  std::uint32_t& state = header().submissions.flags;
  state = is_overflowing() ? state | IORING_SQ_CQ_OVERFLOW : state & ~IORING_SQ_CQ_OVERFLOW;
}

bool IoRing::has_completions(std::uint32_t count) {
  flush_overflow();
  return header().completions.size() >= std::min(count, completion_slots_);
}

// The descriptor is observed from now on, so that requests can use it for as long as it is open.
void IoRing::set_file(Call& call, std::size_t slot, int descriptor) {
  if (slot >= files.size()) throw CallError{EINVAL};
  const std::shared_ptr<File> file = descriptor == -1 ? nullptr : any_file(call, Fd{descriptor});
  if (dynamic_cast<IoRing*>(file.get()) != nullptr) throw CallError{EBADF};
  call.install(descriptor, file);
  files[slot] = file;
}

}  // namespace ordeal::sim::process
