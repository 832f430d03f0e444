#pragma once
// Defines Task, a one-shot callable that avoids heap allocation for small captures. A Task is
// created for every timer and spawn, and std::function costs three to five times as much per event.

#include <cstddef>
#include <cstring>
#include <new>
#include <type_traits>
#include <utility>

namespace ordeal::sim {

/// A move-only `void()` callable. Captures of up to kInlineSize bytes are stored inline, larger
/// ones on the heap.
class Task {
 public:
  static constexpr std::size_t kInlineSize = 40;

  Task() = default;
  template <class F>
  requires(!std::is_same_v<std::remove_cvref_t<F>, Task> && std::is_invocable_v<F&>)
      Task(F&& callable) {  // NOLINT: a lambda should convert by itself
    make(std::forward<F>(callable));
  }
  Task(Task&& other) noexcept { take(other); }
  Task& operator=(Task&& other) noexcept {
    if (this != &other) {
      reset();
      take(other);
    }
    return *this;
  }
  ~Task() { reset(); }

  explicit operator bool() const { return vtable_ != nullptr; }
  /// REQUIRES: the task is not empty.
  void operator()() { vtable_->call(storage_); }
  void reset() {
    const Vtable* vtable = std::exchange(vtable_, nullptr);
    if (vtable != nullptr && vtable->destroy != nullptr) vtable->destroy(storage_);
  }
  /// Replaces the stored callable by constructing `callable` in place, which avoids the moves of
  /// passing a Task by value.
  template <class F>
  void set(F&& callable) {
    reset();
    if constexpr (std::is_same_v<F, Task>) {
      take(callable);
    } else {
      make(std::forward<F>(callable));
    }
  }

 private:
  /// The operations for one callable type. A null `move` means copy the bytes; a null `destroy`
  /// means there is nothing to destroy.
  struct Vtable {
    void (*call)(void* storage);
    void (*move)(void* to, void* from);
    void (*destroy)(void* storage);
  };

  template <class Callable>
  static constexpr bool fits = sizeof(Callable) <= kInlineSize &&
                               alignof(Callable) <= alignof(std::max_align_t) &&
                               std::is_nothrow_move_constructible_v<Callable>;

  template <class Callable>
  static Callable& callable(void* storage) {
    if constexpr (fits<Callable>)
      return *std::launder(static_cast<Callable*>(storage));
    else
      return **static_cast<Callable**>(storage);
  }

  template <class Callable>
  static void call(void* storage) {
    callable<Callable>(storage)();
  }
  template <class Callable>
  static void move(void* to, void* from) {
    new (to) Callable(std::move(callable<Callable>(from)));
    callable<Callable>(from).~Callable();
  }
  template <class Callable>
  static void destroy(void* storage) {
    if constexpr (fits<Callable>)
      callable<Callable>(storage).~Callable();
    else
      delete &callable<Callable>(storage);
  }

  template <class Callable>
  static constexpr Vtable vtable_for{
      &call<Callable>,
      fits<Callable> && !std::is_trivially_copyable_v<Callable> ? &move<Callable> : nullptr,
      fits<Callable>&& std::is_trivially_destructible_v<Callable> ? nullptr : &destroy<Callable>};

  template <class F>
  void make(F&& callable) {
    using Callable = std::remove_cvref_t<F>;
    if constexpr (fits<Callable>) {
      new (storage_) Callable(std::forward<F>(callable));
    } else {
      *reinterpret_cast<Callable**>(storage_) = new Callable(std::forward<F>(callable));
    }
    vtable_ = &vtable_for<Callable>;
  }
  void take(Task& other) {
    vtable_ = std::exchange(other.vtable_, nullptr);
    if (vtable_ == nullptr) return;
    if (vtable_->move != nullptr) {
      vtable_->move(storage_, other.storage_);
    } else {
      std::memcpy(storage_, other.storage_, kInlineSize);
    }
  }

  // Zeroed because take() may copy all of it.
  alignas(std::max_align_t) std::byte storage_[kInlineSize]{};
  const Vtable* vtable_ = nullptr;
};

}  // namespace ordeal::sim
