#include "sim/process/kernel/scheduler.hpp"

#include <algorithm>

#include "sim/process/kernel/file.hpp"

namespace ordeal::sim::process {

void Scheduler::start() {
  require(!is_started() && queue_.empty(), "an incarnation begins without threads");
  idle_.emplace(node_);
}

void Scheduler::enqueue(Thread& thread) {
  require(!thread.is_queued, "a thread is in the run queue at most once");
  require(!thread.is_blocked && !thread.has_exited, "a queued thread can run");
  thread.is_queued = true;
  queue_.push_back(&thread);
  if (idle_) idle_->wake_one();
}

Thread& Scheduler::pick() {
  require(has_queued(), "a thread is picked only if one can run");
  const std::size_t count = queue_.size();
  const std::uint64_t index = count == 1 ? 0 : node_.draw_below("thread", count);
  auto chosen = queue_.begin() + static_cast<std::ptrdiff_t>(index);
  // Any thread that runs takes a signal to its process, but Linux offers it to the first thread.
  // Programs such as Python rely on that.
  if (Process& process = (*chosen)->process; std::exchange(process.prefers_first_thread, false)) {
    const auto first = std::ranges::find(queue_, process.id, &Thread::id);
    if (first != queue_.end()) chosen = first;
  }
  Thread& thread = **chosen;
  queue_.erase(chosen);
  thread.is_queued = false;
  return thread;
}

void Scheduler::block(Thread& thread) {
  require(thread.is_in_call && !thread.is_queued, "only a running thread blocks in a call");
  Wait& wait = thread.wait;
  thread.is_blocked = true;
  if (wait.timer && wait.timer->first != wait.deadline) timers_.cancel(wait.timer);
  if (wait.deadline && !wait.timer)
    wait.timer = timers_.add(*wait.deadline, [this, &thread] { wake(thread); });
}

void Scheduler::hold(Thread& thread, Duration span) {
  require(!thread.is_queued && !thread.is_blocked && !thread.wait.timer,
          "only a running thread is held");
  thread.wait.timer = timers_.add(clock_.monotonic() + span, [this, &thread] {
    thread.wait.timer.reset();
    enqueue(thread);
  });
}

void Scheduler::wake(Thread& thread) {
  if (!thread.has_exited && std::exchange(thread.is_blocked, false)) enqueue(thread);
}

void Scheduler::wake_waiters_of(const File& file) {
  for (Thread& thread : tasks_.threads()) {
    if (!thread.is_blocked) continue;
    for (const std::shared_ptr<File>& awaited : thread.wait.files) {
      if (awaited.get() == &file) wake(thread);
    }
  }
}

void Scheduler::wake_all() {
  for (Thread& thread : tasks_.threads()) wake(thread);
  if (idle_) idle_->wake_one();
}

void Scheduler::forget(Thread& thread) {
  timers_.cancel(thread.wait.timer);
  std::erase(queue_, &thread);
  thread.is_queued = thread.is_blocked = false;
  thread.wait = {};  // Closing its files may wake other threads.
}

void Scheduler::run_deferred() {
  while (!deferred_.empty()) {
    const std::function<void()> action = std::move(deferred_.front());
    deferred_.pop_front();
    action();
  }
}

bool Scheduler::is_idle(Duration span) const {
  const auto is_waiting = [](const Thread& each) { return each.is_blocked || each.has_exited; };
  const std::optional<Duration> due = timers_.next_due();
  return deferred_.empty() && std::ranges::all_of(tasks_.threads(), is_waiting) &&
         (!due || *due > clock_.monotonic() + span);
}

void Scheduler::await_work() {
  require(is_started() && !has_queued() && !has_deferred(), "a host sleeps only if it has no work");
  const std::optional<Duration> due = timers_.next_due();
  due ? void(idle_->wait(clock_.until(*due))) : idle_->wait();
}

}  // namespace ordeal::sim::process
