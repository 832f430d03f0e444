#include "tools/core/support/forked_task.hpp"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <iostream>

#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {

void flush_streams() {
  std::cout.flush();
  std::fflush(stdout);
  std::fflush(stderr);
}

ForkedTask::ForkedTask(const std::function<int()>& work, bool dies_with_parent) {
  flush_streams();  // or the child would write the buffers a second time
  pid_ = ::fork();
  if (pid_ != 0) return;
  if (dies_with_parent) ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  try {
    ::_exit(work());
  } catch (...) {
    ::_exit(static_cast<int>(ExitCode::bug));
  }
}

ForkedTask& ForkedTask::operator=(ForkedTask&& other) noexcept {
  std::swap(pid_, other.pid_);
  std::swap(end_, other.end_);
  return *this;
}

ForkedTask::~ForkedTask() {
  kill(SIGKILL);
  wait();
}

void ForkedTask::kill(int signal) const {
  if (is_started() && !end_) ::kill(pid_, signal);
}

const std::optional<ProcessEnd>& ForkedTask::poll() {
  reap(WNOHANG);
  return end_;
}

ProcessEnd ForkedTask::wait() {
  reap(0);
  return end_.value_or(ProcessEnd{});
}

void ForkedTask::reap(int flags) {
  if (!is_started() || end_) return;
  int status = 0;
  pid_t reaped = 0;
  while ((reaped = ::waitpid(pid_, &status, flags)) < 0 && errno == EINTR) continue;
  if (reaped == 0) return;
  end_ = WIFSIGNALED(status) ? ProcessEnd{WTERMSIG(status), 0} : ProcessEnd{0, WEXITSTATUS(status)};
}

}  // namespace ordeal::tools
