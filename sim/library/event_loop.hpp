#pragma once
// Defines EventLoop, which runs one handler at a time on a node, as libuv or libevent would.
//
// Normally, a node starts another handler whenever one blocks, for example in Disk::sync(). A
// single-threaded library does not expect to be entered again in the middle of a call. Its adapter
// therefore holds an EventLoop and passes every entry into the library through it:
//
//   auto enter_handler() { return loop_.enter(); }  // Covers all message handlers.
//   void start() {
//     const auto turn = loop_.enter();
//     library_start(&library_);
//     loop_.every(10ms, [this] { library_tick(&library_); });
//   }

#include <cstdint>
#include <deque>
#include <exception>
#include <functional>
#include <map>
#include <mutex>
#include <utility>

#include "sim/sync.hpp"

namespace ordeal::sim {

/// Serializes the message handlers, timers and completions of one program. Waiting handlers run in
/// the order of their arrival. A crash discards them.
/// REQUIRES: the object is a member of the program.
class EventLoop {
 public:
  /// The exclusive right to run, which ends when the object is destroyed.
  class [[nodiscard]] Turn {
   public:
    explicit Turn(EventLoop& loop) : loop_(loop), lock_(loop.mutex_) {}
    // A fault that the observer triggers may crash the node, which unwinds this fiber.
    ~Turn() noexcept(false) {
      if (std::uncaught_exceptions() == 0) loop_.observe();
    }

   private:
    EventLoop& loop_;
    std::lock_guard<Mutex> lock_;
  };
  /// Identifies a timer for cancel(). Never 0.
  using TimerId = std::uint64_t;

  /// If given, `after_each` is called at the end of every turn. It suits reports of the library's
  /// state, such as Node::take_role().
  explicit EventLoop(Node& node, std::function<void()> after_each = {})
      : node_(node), after_each_(std::move(after_each)), mutex_(node) {}

  Node& node() const { return node_; }

  /// Blocks until no other handler is running, and returns the turn.
  /// REQUIRES: the calling fiber does not have a turn; otherwise it blocks forever.
  Turn enter() { return Turn(*this); }

  /// Runs `handler` in a later turn at the current time, after the handlers posted before it.
  void post(Task handler) {
    posted_.push_back(std::move(handler));
    // Simultaneous fibers start in random order, so each one takes the oldest handler.
    node_.spawn("posted handler", [this] {
      const Turn turn = enter();
      Task oldest = std::move(posted_.front());
      posted_.pop_front();
      oldest();
    });
  }

  /// Runs `handler` once, after `delay` on the node's clock.
  TimerId after(Duration delay, std::function<void()> handler) {
    return arm(++last_timer_, delay, false, std::move(handler));
  }
  /// Runs `handler` repeatedly, with `interval` between the end of one call and the next call.
  TimerId every(Duration interval, std::function<void()> handler) {
    return arm(++last_timer_, interval, true, std::move(handler));
  }
  /// Stops a timer, even if it is already due and waiting for its turn. Returns false if the timer
  /// has already ended.
  bool cancel(TimerId timer) {
    const auto entry = timers_.extract(timer);
    if (entry) node_.cancel(entry.mapped());
    return !entry.empty();
  }

  /// Lets other handlers run until `future` is set, and returns its value in a new turn. A request
  /// handler uses this to wait for a callback of the library.
  /// REQUIRES: the calling fiber has the turn and is not inside a call to the library.
  template <class T>
  const T& await(Future<T>& future) {
    observe();
    mutex_.unlock();
    const T& value = future.get();
    mutex_.lock();
    return value;
  }

 private:
  void observe() {
    if (after_each_ && !node_.kernel().is_ending()) after_each_();
  }

  TimerId arm(TimerId id, Duration delay, bool repeats, std::function<void()> handler) {
    timers_[id] = node_.after(delay, [=, this, handler = std::move(handler)]() mutable {
      const Turn turn = enter();
      if (!timers_.contains(id)) return;
      if (!repeats) timers_.erase(id);
      handler();
      if (timers_.contains(id)) arm(id, delay, repeats, std::move(handler));
    });
    return id;
  }

  Node& node_;
  std::function<void()> after_each_;
  Mutex mutex_;
  std::deque<Task> posted_;
  std::map<TimerId, Timer> timers_;
  TimerId last_timer_ = 0;
};

}  // namespace ordeal::sim
