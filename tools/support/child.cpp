#include "tools/support/child.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

#include "tools/support/inherited_descriptors.hpp"
#include "tools/support/log.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::microseconds;

struct Pipe {
  Descriptor reads;
  Descriptor writes;
};

Pipe make_child_pipe() {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    throw std::system_error(errno, std::generic_category(), "a pipe to a program");
  }
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

std::vector<char*> pointers_to(const std::vector<std::string>& words) {
  std::vector<char*> pointers;
  for (const std::string& word : words) pointers.push_back(const_cast<char*>(word.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

std::vector<std::string> environment_with(const std::vector<std::string>& variables) {
  std::vector<std::string> all = variables;
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string_view variable(*each);
    const std::string_view name = variable.substr(0, variable.find('=') + 1);
    const bool is_given = std::ranges::any_of(
        variables, [&](const std::string& given) { return given.starts_with(name); });
    if (!is_given) all.emplace_back(variable);
  }
  return all;
}

bool has_unread(const Descriptor& pipe) {
  int bytes = 0;
  return ::ioctl(pipe.number(), FIONREAD, &bytes) == 0 && bytes > 0;
}

// Runs in the child between fork and exec, so it must not allocate.
[[noreturn]] void become(char* const* command, char* const* environment,
                         const std::array<int, 3>& stdio_fds, int failure, pid_t parent,
                         const char* folder) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(1);  // the parent has already died
  ::setpgid(0, 0);                        // only the parent handles Ctrl-C
  for (int i = 0; i < 3; ++i) ::dup2(stdio_fds[static_cast<std::size_t>(i)], i);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) ::signal(signal, SIG_DFL);
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  close_descriptors_on_exec();
  if (::chdir(folder) == 0) ::execvpe(command[0], command, environment);
  const int error = errno;
  ::_exit(::write(failure, &error, sizeof error) == sizeof error ? 127 : 126);
}

}  // namespace

Child::Child(const std::vector<std::string>& command, const std::vector<std::string>& variables,
             int errors, const std::string& folder)
    : buffer_(std::size_t{64} * 1024) {
  Pipe down = make_child_pipe();
  Pipe up = make_child_pipe();
  Pipe failure = make_child_pipe();
  const std::vector<std::string> environment = environment_with(variables);
  const std::vector<char*> words = pointers_to(command);
  const std::vector<char*> all_variables = pointers_to(environment);
  const pid_t parent = ::getpid();
  id_ = ::fork();
  if (id_ == 0) {
    become(words.data(), all_variables.data(), {down.reads.number(), up.writes.number(), errors},
           failure.writes.number(), parent, folder.c_str());
  }
  const int fork_error = errno;
  failure.writes.close();
  int error = id_ < 0 ? fork_error : 0;
  if (id_ > 0 && ::read(failure.reads.number(), &error, sizeof error) > 0) {
    ::waitpid(id_, nullptr, 0);
  }
  if (error != 0) throw std::system_error(error, std::generic_category(), command.front());
  log_info("started process ", id_, ": ", command_for_log(command));
  ::setpgid(id_, id_);  // the child does this too; either may run first
  ::fcntl(down.writes.number(), F_SETFL, O_NONBLOCK);
  ::fcntl(up.reads.number(), F_SETFL, O_NONBLOCK);
  input_ = std::move(down.writes);
  kept_open_ = std::move(down.reads);
  output_ = std::move(up.reads);
  threads_ = std::make_unique<Threads>(id_);
}

Child::~Child() {
  log_debug("stopping process ", id_);
  ::kill(-id_, SIGKILL);
  if (!has_ended_) ::waitpid(id_, nullptr, 0);
}

void Child::write_line(std::string line) {
  line += '\n';
  std::string_view rest = line;
  while (!rest.empty() && !has_ended_) {
    const ssize_t written = ::write(input_.number(), rest.data(), rest.size());
    if (written >= 0) {
      rest.remove_prefix(static_cast<std::size_t>(written));
    } else if (errno == EAGAIN) {  // it may be blocked until we read its output
      wait_for_output(microseconds(100));
      read_output();
      look_for_end();
    } else if (errno != EINTR) {
      throw std::system_error(errno, std::generic_category(), "writing to a program");
    }
  }
}

// Polls with exponential backoff. A program that has just written is usually almost done, so it is
// polled again immediately. The timeout is measured in the program's CPU time and in the number of
// polls, never in wall-clock time, because both processes make slow progress on a loaded machine.
Activity Child::settle(std::chrono::nanoseconds settle_timeout,
                       std::chrono::nanoseconds once_written) {
  constexpr auto kFirstPause = microseconds(30);
  constexpr auto kLongestPause = microseconds(1'000);
  constexpr int kLooksAtOnce = 3;
  std::optional<std::chrono::nanoseconds> used;     // CPU time at the first slow poll
  std::optional<std::chrono::nanoseconds> written;  // CPU time when output was first seen
  std::chrono::nanoseconds looked{};
  for (auto pause = kFirstPause;; pause = std::min(2 * pause, kLongestPause)) {
    const std::size_t known = read_.size();
    Activity activity = glance(pause);
    if (has_stopped_) return activity;
    for (int i = 0; activity == Activity::works && read_.size() != known && i < kLooksAtOnce; ++i) {
      ::sched_yield();
      activity = glance({});
    }
    if (activity != Activity::works || has_ended_ || is_full()) return activity;
    looked += pause;
    if (pause < kLongestPause) continue;
    look_for_end();
    if (stops_at_output_) go_on();  // a process in the group may have stopped late
    const std::chrono::nanoseconds now = threads_->time_used();
    if (!used) used = now;
    if (!written && read_.find('\n', taken_) != std::string::npos) written = now;
    if (now - *used >= settle_timeout || (written && now - *written >= once_written))
      return activity;
    if (looked >= 2 * settle_timeout) return activity;
  }
}

Activity Child::glance(std::chrono::nanoseconds wait) {
  if (wait > std::chrono::nanoseconds::zero()) wait_for_output(wait);
  Activity activity = threads_->look();
  // If stdin has unread data, the program is blocked on something else, as wrapper scripts are, and
  // is not idle.
  if (activity == Activity::rests && has_unread(kept_open_)) activity = Activity::works;
  read_output();  // must follow look(): an idle program has written all its output
  return has_stopped_ ? Activity::works : activity;
}

void Child::wait_for_output(std::chrono::nanoseconds span) const {
  pollfd wanted = {output_.number(), POLLIN, 0};
  const timespec time = {0, static_cast<long>(span.count())};
  ::ppoll(&wanted, 1, &time, nullptr);
}

// Caps the buffer at 16 MiB. A program that writes endlessly then blocks on its pipe instead of
// exhausting our memory.
bool Child::is_full() const { return read_.size() - taken_ >= std::size_t{16} << 20; }

bool Child::read_output() {
  if (taken_ == read_.size()) {
    read_.clear();
    taken_ = 0;
  }
  bool has_read = false;
  while (!is_full()) {
    const ssize_t size = ::read(output_.number(), buffer_.data(), buffer_.size());
    if (size == 0) look_for_end();
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return has_read;
    read_.append(buffer_.data(), static_cast<std::size_t>(size));
    has_read = true;
    if (stops_at_output_ && !has_stopped_) wait_for_stop();
    if (static_cast<std::size_t>(size) < buffer_.size()) return true;
  }
  return has_read;
}

// The kernel sends SIGSTOP from within write(2), so the writer cannot run past that call.
void Child::stop_at_output() {
  stops_at_output_ = true;
  ::fcntl(output_.number(), F_SETOWN, -id_);
  ::fcntl(output_.number(), F_SETSIG, SIGSTOP);
  ::fcntl(output_.number(), F_SETFL, O_NONBLOCK | O_ASYNC);
}

// Waits a bounded time for the program to stop. Output can be readable just before the signal is
// sent, and the signal never reaches processes that have left the program's process group.
void Child::wait_for_stop() {
  constexpr int kLooks = 2'000;
  for (int i = 0; i < kLooks && !has_stopped_ && !has_ended_; ++i) {
    if (i > 0) std::this_thread::sleep_for(microseconds(50));
    if (::waitpid(id_, &status_, WNOHANG | WUNTRACED) != id_) continue;
    has_stopped_ = WIFSTOPPED(status_);
    has_ended_ = !has_stopped_;
  }
}

void Child::look_for_end() {
  if (!has_ended_) has_ended_ = ::waitpid(id_, &status_, WNOHANG) == id_;
}

bool Child::take_line(std::string& line) {
  const std::size_t end = read_.find('\n', taken_);
  if (end == std::string::npos) return false;
  line.assign(read_, taken_, end - taken_);
  taken_ = end + 1;
  return true;
}

std::string Child::ending() const {
  const int code = WIFEXITED(status_) ? WEXITSTATUS(status_) : 0;
  const bool encodes_signal = code > 128 && code <= 128 + SIGSYS;  // shells exit with 128 + signal
  if (WIFEXITED(status_) && !encodes_signal) return "exit code " + std::to_string(code);
  const int signal = encodes_signal ? code - 128 : WTERMSIG(status_);
  return "signal " + std::to_string(signal) + " (" + ::strsignal(signal) + ")";
}

void Child::close_input() {
  input_.close();
  kept_open_.close();
}

void Child::stop() const { ::kill(-id_, SIGSTOP); }
void Child::go_on() {
  has_stopped_ = false;
  ::kill(-id_, SIGCONT);
}

}  // namespace ordeal::tools
