// Tests the parts of the simulated kernel that start no process.
#include <doctest/doctest.h>

#include "sim/process/kernel/futexes.hpp"
#include "sim/world.hpp"

namespace ordeal::sim::process::kernel_test {

using namespace std::chrono_literals;

struct Parts {
  Parts() {
    world.start(node.id());
    clock.update();
  }

  Process& add_process(pid_t id) {
    return tasks.add(Process{id, 0, 0, id, std::make_shared<Job>(Job{sequence.next(), {}})});
  }

  Thread& add_waiter(pid_t id, Process& owner, std::optional<Duration> timeout = {}) {
    Thread& thread = tasks.add(Thread{Tracee(0), id, owner});
    thread.is_in_call = true;
    if (timeout) thread.wait.deadline = clock.monotonic() + *timeout;
    scheduler.block(thread);
    return thread;
  }

  void pass(Duration span) {
    clock.advance(span);
    timers.expire();
  }

  World world{WorldOptions{}};
  Node& node = world.add_node("n1");
  SharedClock page{};
  GuestClock clock{node, page};
  Sequence sequence;
  Timers timers{clock, sequence};
  ProcessTable tasks;
  Scheduler scheduler{node, clock, timers, tasks};
  Futexes futexes{tasks, scheduler, sequence};
  Process& first = add_process(2);
};

TEST_CASE_FIXTURE(Parts, "the clock stays ahead of the node's after a thread has run") {
  clock.advance(5us);
  CHECK(clock.update() == 0s);
  CHECK(clock.elapsed() == 5us);
  CHECK(clock.wall() == GuestClock::kEpoch + 5us);
}

TEST_CASE_FIXTURE(Parts, "timers expire by due time and then by age") {
  std::string order;
  const auto add = [&](Duration delay, char name) {
    return timers.add(clock.monotonic() + delay, [&order, name] { order += name; });
  };
  add(2ms, 'a');
  add(1ms, 'b');
  add(2ms, 'c');
  add(3ms, 'd');
  std::optional<TimerId> cancelled = add(1ms, 'e');
  timers.cancel(cancelled);
  pass(2ms);
  CHECK(order == "bac");
  CHECK(timers.next_due() == clock.monotonic() + 1ms);
}

TEST_CASE_FIXTURE(Parts, "only an absolute timer follows a step of the wall clock") {
  std::uint64_t absolute_periods = 0, relative_periods = 0;
  IntervalTimer absolute(timers, true, [&](std::uint64_t count) { absolute_periods += count; });
  IntervalTimer relative(timers, true, [&](std::uint64_t count) { relative_periods += count; });
  absolute.set({timespec_of(1s), timespec_of(clock.wall() + 10s)}, true);
  relative.set({timespec_of(1s), timespec_of(10s)}, false);
  timers.follow_step(9s);
  pass(3s);
  CHECK(absolute_periods == 3);
  CHECK(relative_periods == 0);
}

TEST_CASE_FIXTURE(Parts, "a thread that is woken twice is queued once") {
  Thread& thread = add_waiter(2, first, 1ms);
  CHECK(scheduler.is_idle(999us));
  CHECK_FALSE(scheduler.is_idle(1ms));
  pass(1ms);
  scheduler.wake(thread);
  CHECK(&scheduler.pick() == &thread);
  CHECK_FALSE(scheduler.has_queued());
}

TEST_CASE_FIXTURE(Parts, "a wake-up does not shorten a hold") {
  Thread& thread = tasks.add(Thread{Tracee(0), 2, first});
  scheduler.hold(thread, 1ms);
  scheduler.wake_all();
  CHECK_FALSE(scheduler.has_queued());
  pass(1ms);
  CHECK(scheduler.has_queued());
}

TEST_CASE_FIXTURE(Parts, "a removed thread leaves neither a timer nor an entry of the run queue") {
  Thread& thread = add_waiter(2, first, 1ms);
  scheduler.wake(thread);
  scheduler.forget(thread);
  tasks.remove(thread);
  tasks.remove(first);
  CHECK_FALSE(scheduler.has_queued());
  CHECK_FALSE(timers.next_due());
  CHECK(tasks.jobs().empty());
}

TEST_CASE_FIXTURE(Parts,
                  "a private futex wakes the first waiter of its process with a matching bit") {
  Thread& last = add_waiter(2, first);
  Thread& second = add_waiter(3, first);
  Thread& other_bit = add_waiter(4, first);
  Thread& foreign = add_waiter(5, add_process(5));
  futexes.enqueue(other_bit.wait, 64, false, 2);
  for (Thread* thread : {&foreign, &second, &last}) futexes.enqueue(thread->wait, 64, false, 1);
  CHECK(futexes.wake(&first, 64, 1, 1) == 1);
  CHECK(&scheduler.pick() == &second);
  CHECK(futexes.requeue(&first, 64, 128, 9) == 2);
  CHECK(futexes.wake(&first, 64, 9) == 0);
  CHECK(futexes.wake(&first, 128, 9) == 2);
  CHECK(foreign.is_blocked);
}

TEST_CASE_FIXTURE(Parts, "a shared futex is identified by its offset within a page") {
  Thread& thread = add_waiter(2, first);
  futexes.enqueue(thread.wait, kPageBytes + 64, true, 1);
  CHECK(futexes.wake(&first, kPageBytes + 64, 1) == 0);
  CHECK(futexes.wake(nullptr, 5 * kPageBytes + 64, 1) == 1);
}

}  // namespace ordeal::sim::process::kernel_test
