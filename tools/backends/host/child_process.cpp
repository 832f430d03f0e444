#include "tools/backends/host/child_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

#include "tools/core/support/log.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::microseconds;

Pipe make_child_pipe() {
  std::optional<Pipe> ends = open_pipe();
  if (!ends) throw std::system_error(errno, std::generic_category(), "a pipe to a program");
  return std::move(*ends);
}

bool has_unread(const Descriptor& pipe) {
  int bytes = 0;
  return ::ioctl(pipe.number(), FIONREAD, &bytes) == 0 && bytes > 0;
}

}  // namespace

ChildProcess::ChildProcess(const std::vector<std::string>& command,
                           const std::vector<std::string>& variables, int errors,
                           const std::string& folder)
    : buffer_(std::size_t{64} * 1024) {
  Pipe to_child = make_child_pipe();
  Pipe from_child = make_child_pipe();
  id_ = start_subprocess(
      {.argv = command,
       .directory = folder,
       .environment = environment_with(variables),
       .stdio = {to_child.read_end.number(), from_child.write_end.number(), errors},
       .group = ProcessGroup::new_group,  // only the parent handles Ctrl-C
       .default_signals = {SIGINT, SIGTERM, SIGHUP, SIGPIPE},
       .dies_with_parent = true});
  if (id_ < 0) throw std::system_error(errno, std::generic_category(), command.front());
  log_info("started process ", id_, ": ", command_for_log(command));
  ::fcntl(to_child.write_end.number(), F_SETFL, O_NONBLOCK);
  ::fcntl(from_child.read_end.number(), F_SETFL, O_NONBLOCK);
  input_ = std::move(to_child.write_end);
  stdin_read_end_ = std::move(to_child.read_end);
  output_ = std::move(from_child.read_end);
  threads_ = std::make_unique<ThreadMonitor>(id_);
}

ChildProcess::~ChildProcess() {
  log_debug("stopping process ", id_);
  ::kill(-id_, SIGKILL);
  if (!has_ended_) ::waitpid(id_, nullptr, 0);
}

void ChildProcess::write_line(std::string line) {
  unwritten_ += line;
  unwritten_ += '\n';
  while (!flush_input() && !stops_at_output_) {  // it may be blocked until we read its output
    wait_for_output(microseconds(100));
    read_output();
    poll_exit();
  }
}

// Returns false if the pipe is full.
bool ChildProcess::flush_input() {
  while (!unwritten_.empty() && !has_ended_) {
    const ssize_t written = ::write(input_.number(), unwritten_.data(), unwritten_.size());
    if (written >= 0) {
      unwritten_.erase(0, static_cast<std::size_t>(written));
    } else if (errno == EAGAIN) {
      return false;
    } else if (errno != EINTR) {
      throw std::system_error(errno, std::generic_category(), "writing to a program");
    }
  }
  return true;
}

// Polls with exponential backoff. A program that has just written is usually almost done, so it is
// polled again immediately. The timeout is measured in the program's CPU time and in the number of
// polls, never in wall-clock time, because both processes make slow progress on a loaded machine.
Activity ChildProcess::settle(std::chrono::nanoseconds settle_timeout,
                              std::chrono::nanoseconds timeout_after_output) {
  constexpr auto kFirstPause = microseconds(30);
  constexpr auto kLongestPause = microseconds(1'000);
  constexpr int kImmediatePolls = 3;
  std::optional<std::chrono::nanoseconds> used;     // CPU time at the first slow poll
  std::optional<std::chrono::nanoseconds> written;  // CPU time when output was first seen
  std::chrono::nanoseconds polled_for{};
  for (auto pause = kFirstPause;; pause = std::min(2 * pause, kLongestPause)) {
    const std::size_t known_size = output_buffer_.size();
    Activity activity = sample(pause);
    if (has_stopped_) return activity;
    for (int i = 0;
         activity == Activity::busy && output_buffer_.size() != known_size && i < kImmediatePolls;
         ++i) {
      ::sched_yield();
      activity = sample({});
    }
    if (activity != Activity::busy || has_ended_ || is_full()) return activity;
    polled_for += pause;
    if (pause < kLongestPause) continue;
    poll_exit();
    if (stops_at_output_) resume();  // a process in the group may have stopped late
    const std::chrono::nanoseconds now = threads_->cpu_time();
    if (!used) used = now;
    if (!written && output_buffer_.find('\n', consumed_) != std::string::npos) written = now;
    if (now - *used >= settle_timeout || (written && now - *written >= timeout_after_output))
      return activity;
    if (polled_for >= 2 * settle_timeout) return activity;
  }
}

Activity ChildProcess::sample(std::chrono::nanoseconds wait) {
  const bool is_flushed = flush_input();
  if (wait > std::chrono::nanoseconds::zero()) wait_for_output(wait);
  Activity activity = threads_->sample_activity();
  // If stdin has unread data, the program is blocked on something else, as wrapper scripts are, and
  // is not idle.
  if (activity == Activity::idle && has_unread(stdin_read_end_)) activity = Activity::busy;
  read_output();  // must follow sample_activity(): an idle program has written all its output
  return has_stopped_ || !is_flushed ? Activity::busy : activity;
}

void ChildProcess::wait_for_output(std::chrono::nanoseconds span) const {
  pollfd wanted = {output_.number(), POLLIN, 0};
  const timespec time = {0, static_cast<long>(span.count())};
  ::ppoll(&wanted, 1, &time, nullptr);
}

// Caps the buffer at 16 MiB. A program that writes endlessly then blocks on its pipe instead of
// exhausting our memory.
bool ChildProcess::is_full() const {
  return output_buffer_.size() - consumed_ >= std::size_t{16} << 20;
}

bool ChildProcess::read_output() {
  if (consumed_ == output_buffer_.size()) {
    output_buffer_.clear();
    consumed_ = 0;
  }
  bool has_read = false;
  while (!is_full()) {
    const ssize_t size = ::read(output_.number(), buffer_.data(), buffer_.size());
    if (size == 0) poll_exit();
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return has_read;
    output_buffer_.append(buffer_.data(), static_cast<std::size_t>(size));
    has_read = true;
    if (stops_at_output_ && !has_stopped_) wait_for_stop();
    if (static_cast<std::size_t>(size) < buffer_.size()) return true;
  }
  return has_read;
}

// The kernel sends SIGSTOP from within write(2), so the writer cannot run past that call.
void ChildProcess::stop_at_output() {
  stops_at_output_ = true;
  ::fcntl(output_.number(), F_SETOWN, -id_);
  ::fcntl(output_.number(), F_SETSIG, SIGSTOP);
  ::fcntl(output_.number(), F_SETFL, O_NONBLOCK | O_ASYNC);
}

// Waits a bounded time for the program to stop. Output can be readable just before the signal is
// sent, and the signal never reaches processes that have left the program's process group.
void ChildProcess::wait_for_stop() {
  constexpr int kPollsMax = 2'000;
  for (int i = 0; i < kPollsMax && !has_stopped_ && !has_ended_; ++i) {
    if (i > 0) std::this_thread::sleep_for(microseconds(50));
    if (::waitpid(id_, &status_, WNOHANG | WUNTRACED) != id_) continue;
    has_stopped_ = WIFSTOPPED(status_);
    has_ended_ = !has_stopped_;
  }
}

void ChildProcess::poll_exit() {
  if (!has_ended_) has_ended_ = ::waitpid(id_, &status_, WNOHANG) == id_;
}

bool ChildProcess::take_line(std::string& line) {
  const std::size_t end = output_buffer_.find('\n', consumed_);
  if (end == std::string::npos) return false;
  line.assign(output_buffer_, consumed_, end - consumed_);
  consumed_ = end + 1;
  return true;
}

std::pair<int, int> ChildProcess::exit_status() const {
  const int code = WIFEXITED(status_) ? WEXITSTATUS(status_) : 0;
  const bool encodes_signal = code > 128 && code <= 128 + SIGSYS;  // shells exit with 128 + signal
  if (WIFEXITED(status_) && !encodes_signal) return {code, 0};
  return {0, encodes_signal ? code - 128 : WTERMSIG(status_)};
}

std::string ChildProcess::exit_description() const {
  const auto [code, signal] = exit_status();
  if (signal == 0) return "exit code " + std::to_string(code);
  return "signal " + std::to_string(signal) + " (" + ::strsignal(signal) + ")";
}

void ChildProcess::close_input() {
  unwritten_.clear();
  input_.close();
  stdin_read_end_.close();
}

void ChildProcess::stop() const { ::kill(-id_, SIGSTOP); }
void ChildProcess::resume() {
  has_stopped_ = false;
  ::kill(-id_, SIGCONT);
}

}  // namespace ordeal::tools
