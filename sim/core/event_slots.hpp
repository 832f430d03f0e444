#pragma once
// Stores pending events in a memory-mapped array that grows by mremap() instead of copying. A large
// array requests huge pages, because events are accessed in order of due time rather than creation,
// and a million events span more small pages than the TLB can hold. (Measured: setting, cancelling
// and firing a million timers takes three quarters of the time with huge pages.)

#include <cstddef>
#include <cstdint>

namespace ordeal::sim {

struct Event;

/// A growable array of Event objects, indexed by slot number.
class EventSlots {
 public:
  EventSlots() = default;
  EventSlots(const EventSlots&) = delete;
  EventSlots& operator=(const EventSlots&) = delete;
  ~EventSlots();

  std::uint32_t size() const { return size_; }
  /// Appends a zero-initialized slot and returns its index. Invalidates all references to events.
  std::uint32_t add() {
    if (size_ == capacity_) grow();
    return size_++;
  }
  Event* events() const { return events_; }

 private:
  void grow();

  Event* events_ = nullptr;
  std::uint32_t size_ = 0;
  std::uint32_t capacity_ = 0;
};

}  // namespace ordeal::sim
