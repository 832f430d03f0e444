#include "tools/backends/host/thread_monitor.hpp"

#include <doctest/doctest.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <functional>
#include <thread>

namespace ordeal::tools {
namespace {

struct TokenPipe {
  TokenPipe() { std::ignore = ::pipe(ends); }
  TokenPipe(const TokenPipe&) = delete;
  ~TokenPipe() {
    for (const int end : ends) ::close(end);
  }
  void send() const { std::ignore = ::write(ends[1], "x", 1); }
  void receive() const {
    char token = 0;
    std::ignore = ::read(ends[0], &token, 1);
  }

  int ends[2] = {};
};

// Runs `work` in a process group of its own, until the object is destroyed.
class MonitoredProgram {
 public:
  explicit MonitoredProgram(const std::function<void()>& work) : id_(::fork()) {
    REQUIRE(id_ >= 0);
    ::setpgid(id_, id_);
    if (id_ != 0) {
      started_.receive();
      return;
    }
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    started_.send();
    work();
    ::_exit(0);
  }
  MonitoredProgram(const MonitoredProgram&) = delete;
  ~MonitoredProgram() {
    ::kill(-id_, SIGKILL);
    ::waitpid(id_, nullptr, 0);
  }

  // Returns true if one of `count` samples is idle.
  bool is_ever_idle(int count) const {
    ThreadMonitor monitor(id_);
    while (count-- > 0) {
      if (monitor.sample_activity() == Activity::idle) return true;
    }
    return false;
  }

 private:
  TokenPipe started_;
  pid_t id_;
};

// Two threads pass a token back and forth, and then both wait for it.
void pass_token(std::uint64_t rounds) {
  const TokenPipe there, back;
  const std::thread peer([&] {
    for (;;) {
      there.receive();
      back.send();
    }
  });
  while (rounds-- > 0) {
    there.send();
    back.receive();
  }
  back.receive();
}

TEST_CASE("thread monitor: threads that wait for each other become idle") {
  CHECK(MonitoredProgram([] { pass_token(10); }).is_ever_idle(10'000'000));
}

TEST_CASE("thread monitor: a thread that wakes another during a sample is busy") {
  CHECK_FALSE(MonitoredProgram([] { pass_token(UINT64_MAX); }).is_ever_idle(20'000));
}

TEST_CASE("thread monitor: a process that starts during a sample is busy") {
  const MonitoredProgram program([] {
    while (::fork() != 0) ::wait(nullptr);
  });
  CHECK_FALSE(program.is_ever_idle(20'000));
}

}  // namespace
}  // namespace ordeal::tools
