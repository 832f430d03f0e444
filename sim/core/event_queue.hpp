#pragma once
// Implements the priority queue of pending events, ordered by time. It is a radix heap (Ahuja,
// Mehlhorn, Orlin, Tarjan 1990) over base-64 digits of the time, with contiguous buckets. In
// benchmarks against heaps, timing wheels, ladder queues and calendar queues it was at or near the
// best from 100 to a million pending events, and the only one whose cost stayed flat. A radix heap
// requires that no event is pushed earlier than the last one popped, which virtual time guarantees
// anyway. A bucket that is small when it comes due is sorted instead of being redistributed to
// lower levels, which saves two or three moves per event in a sparse queue.
//
// Simultaneous events are ordered by rank, which is a named decision (see decision.hpp), rather
// than by insertion order. Otherwise their interleaving would be an accident of the code. Ranks are
// computed only when two events are due at the same time.
//
// In a run without randomness, most ranks are equal. Of such events, the one pushed last comes
// first, except that an event pushed during its own instant follows those that are still due. That
// order must not depend on the layout of the queue, or pausing a run would change it.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/core/event_slots.hpp"
#include "sim/core/time.hpp"

namespace ordeal::sim {

class Kernel;
struct Event;

/// The callbacks that define one kind of event. Each kind has one constant instance.
struct EventType {
  /// Executes the event, which has already left the queue. The callee takes ownership of any
  /// resources that Event::words refers to.
  void (*fire)(Kernel& kernel, Event& event);
  /// Releases the resources of an event that will never fire.
  void (*discard)(Event& event);
  /// Returns the event's rank among simultaneous events, normally a named decision. Lower ranks
  /// fire first.
  std::uint64_t (*rank)(Kernel& kernel, const Event& event);
  /// True if the due time is measured on the node's clock, so that the event must be rescheduled
  /// when the clock's rate changes.
  bool uses_node_clock = false;
  /// Called when the event comes due at a paused or slow node. Returns true if the event reaches
  /// the node and should be held there. Returns false if the event is lost, in which case the
  /// callee has released its resources. A null pointer means always true.
  bool (*reaches_node)(Kernel& kernel, Event& event) = nullptr;
};

/// A pending event. It is trivially copyable and occupies one cache line.
struct alignas(64) Event {
  const EventType* type = nullptr;
  /// Sequence number defined by the event type; part of the name of the rank decision.
  std::uint64_t number = 0;
  std::uint64_t cause = 0;  ///< Index of the trace event during which this event was scheduled.
  /// The owning node. Its events are held while it is paused and dropped when their incarnation
  /// ends.
  std::uint32_t node = 0;
  /// The owning incarnation, or 0 if any incarnation may receive the event.
  std::uint32_t incarnation = 0;
  /// Maintained by the queue to distinguish successive uses of a slot.
  std::uint32_t generation = 0;
  /// Nonzero if the event was held at a paused or slow node and then released; gives its position
  /// in the release order.
  std::uint32_t release_order = 0;
  /// Data whose meaning is defined by the event type.
  std::array<std::uint64_t, 3> words{};
};
static_assert(sizeof(Event) == 64);

/// Identifies a pending event for cancel(). Remains safe to use after the event has fired or been
/// cancelled.
struct EventHandle {
  std::uint32_t slot = 0;
  std::uint32_t generation = 0;  ///< 0 means no event.
};

/// A monotone priority queue that supports cancellation. Uses 64 bytes per pending event plus 16 to
/// 32 bytes per queue entry. Entries of cancelled events are removed once they outnumber the live
/// ones.
class EventQueue {
 public:
  /// The rank of an event that ends its instant, and does not affect the order of the others.
  static constexpr std::uint64_t kLastRank = ~std::uint64_t{0};

  explicit EventQueue(Kernel& kernel) : kernel_(kernel) {}
  EventQueue(const EventQueue&) = delete;
  EventQueue& operator=(const EventQueue&) = delete;
  ~EventQueue();

  /// Schedules a copy of `pushed` at `when` and returns its handle. The function is inline and
  /// copies field by field so that the compiler can build a new event directly in its slot.
  /// REQUIRES: `when` is not earlier than the last popped event.
  EventHandle push(Time when, const Event& pushed) {
    const std::uint32_t slot = free_slot_ == kNoSlot ? slots_.add() : take_free_slot();
    Event& stored = event(slot);
    stored.type = pushed.type;
    stored.number = pushed.number;
    stored.cause = pushed.cause;
    stored.node = pushed.node;
    stored.incarnation = pushed.incarnation;
    stored.release_order = pushed.release_order;
    stored.words = pushed.words;
    if (stored.generation == 0) stored.generation = 1;
    ++live_;
    insert({when.time_since_epoch().count(), slot, stored.generation});
    return {slot, stored.generation};
  }

  /// Removes the event and calls its discard callback. Returns false if the event is no longer
  /// pending. The callback may re-enter the queue.
  bool cancel(EventHandle handle);

  /// Returns the pending event, or null if it is no longer pending. The pointer is valid until the
  /// next push().
  const Event* find(EventHandle handle) const;
  /// Moves the next event into `taken` and its due time into `when`. Returns false if the queue is
  /// empty.
  bool pop(Time& when, Event& taken);

  /// Returns a time before which no event is due, or kEndOfTime if the queue is empty. It is the
  /// due time of the next event, or of an earlier one that has been cancelled.
  Time earliest() const;

  /// Retains the event just returned by pop() without scheduling it, e.g. because its node is
  /// paused. The event's original handle becomes valid again, so it can still be cancelled.
  /// REQUIRES: no push() since that pop().
  EventHandle set_aside(const Event& popped);
  /// Removes an event that was set aside and copies it to `taken`. Returns false if the event no
  /// longer exists.
  bool take_out(EventHandle handle, Event& taken);
  /// Schedules an event that was set aside at `when` and sets its `release_order` field. Does
  /// nothing if the event no longer exists.
  void put_back(EventHandle handle, Time when, std::uint32_t release_order);

  /// Returns the handles of all scheduled events for which chosen(event) is true, the latest first.
  /// Scans the whole queue.
  template <class Chosen>
  std::vector<EventHandle> pending(const Chosen& chosen) const;

  /// Reschedules every scheduled event at the time returned by change(event, when). Used when a
  /// node's clock changes rate or resumes. Takes linear time.
  template <class Change>
  void retime(const Change& change);

  std::size_t size() const { return live_; }

 private:
  static constexpr unsigned kDigitBits = 6;
  static constexpr std::size_t kDigits = 1 << kDigitBits;
  static constexpr std::size_t kLevels = 11;

  struct Entry {
    std::int64_t when;
    std::uint32_t slot;
    std::uint32_t generation;
  };
  struct Ranked {
    std::uint64_t rank;
    std::uint64_t arrival;  // Breaks the ties between equal ranks.
    Entry entry;
  };
  static bool is_later(const Entry& a, const Entry& b) { return a.when > b.when; }
  static bool later(const Ranked& a, const Ranked& b) {
    return a.rank != b.rank ? a.rank > b.rank : a.arrival > b.arrival;
  }

  static constexpr std::uint32_t kNoSlot = ~std::uint32_t{0};
  static constexpr std::size_t kNearFill = 96;  // Buckets up to this size are sorted into near_.
  // Below this size, near_ also accepts an entry later than all of its others.
  static constexpr std::size_t kNearWorthIt = 16;
  static constexpr std::size_t kNearMax = 384;  // Above this size, near_ spills into the buckets.

  Event& event(std::uint32_t slot) { return slots_.events()[slot]; }
  const Event& event(std::uint32_t slot) const { return slots_.events()[slot]; }
  bool is_live(const Entry& entry) const {
    return event(entry.slot).generation == entry.generation;
  }
  void insert(const Entry& entry);
  void insert_near(const Entry& entry);
  void insert_ranked(const Entry& entry);
  void insert_radix(const Entry& entry);
  void rank_nearest_instant();
  void advance_to_next_bucket();
  void sort_into_near(const std::vector<Entry>& bucket);
  void take(const Entry& entry, Time& when, Event& taken);
  std::uint32_t take_free_slot() {
    return std::exchange(free_slot_, static_cast<std::uint32_t>(event(free_slot_).number));
  }
  void release(std::uint32_t slot);
  void drop_dead(std::vector<Entry>& entries);
  void sweep();

  Kernel& kernel_;
  std::int64_t last_ = 0;       // Time of the last pop.
  std::int64_t base_ = 0;       // Origin of the buckets; no entry in them is earlier.
  std::uint64_t near_end_ = 0;  // Earlier entries are in near_, all others in the buckets.
  std::size_t live_ = 0;
  std::size_t entries_ = 0;
  std::uint64_t arrivals_ = 0;
  EventSlots slots_;
  std::uint32_t free_slot_ = kNoSlot;  // Head of the free list, linked through Event::number.
  // Heap by rank of the events due at last_; used once there are two or more.
  std::vector<Ranked> instant_;
  std::vector<Entry> near_;        // The next events, sorted with the earliest last.
  std::uint32_t levels_used_ = 0;  // Bit l is set if used_[l] != 0.
  // Bit d of used_[l] is set if bucket (l, d) may be non-empty.
  std::array<std::uint64_t, kLevels> used_{};
  std::array<std::array<std::vector<Entry>, kDigits>, kLevels> buckets_;
};

template <class Chosen>
std::vector<EventHandle> EventQueue::pending(const Chosen& chosen) const {
  std::vector<Entry> entries;
  const auto look = [&](const Entry& entry) {
    if (is_live(entry) && chosen(event(entry.slot))) entries.push_back(entry);
  };
  std::vector<Ranked> instant = instant_;
  std::sort(instant.begin(), instant.end(), later);
  for (const Ranked& ranked : instant) look(ranked.entry);
  for (const Entry& entry : near_) look(entry);
  for (const auto& level : buckets_) {
    for (const auto& bucket : level) {
      for (const Entry& entry : bucket) look(entry);
    }
  }
  std::stable_sort(entries.begin(), entries.end(), is_later);
  std::vector<EventHandle> handles;
  for (const Entry& entry : entries) handles.push_back({entry.slot, entry.generation});
  return handles;
}

template <class Change>
void EventQueue::retime(const Change& change) {
  std::vector<Entry> all;
  const auto collect = [&](const Entry& entry) {
    if (is_live(entry)) all.push_back(entry);
  };
  std::sort(instant_.begin(), instant_.end(), later);
  for (const Ranked& ranked : instant_) collect(ranked.entry);
  instant_.clear();
  for (const Entry& entry : near_) collect(entry);
  near_.clear();
  for (std::size_t level = 0; level < kLevels; ++level) {
    for (auto& bucket : buckets_[level]) {
      for (const Entry& entry : bucket) collect(entry);
      bucket.clear();
    }
    used_[level] = 0;
  }
  levels_used_ = 0;
  entries_ = 0;
  std::stable_sort(all.begin(), all.end(), is_later);
  for (Entry& entry : all) {
    entry.when = change(event(entry.slot), Time{Duration{entry.when}}).time_since_epoch().count();
    insert(entry);
  }
}

}  // namespace ordeal::sim
