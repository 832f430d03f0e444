#include "tools/core/support/subprocess.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>

namespace ordeal::tools {
namespace {

// The arguments of exec. They are prepared beforehand, because a forked child must not allocate.
struct ExecArguments {
  const char* program;
  char* const* argv;
  char* const* environment;
};

std::vector<char*> null_terminated(const std::vector<std::string>& strings) {
  std::vector<char*> pointers;
  for (const std::string& text : strings) pointers.push_back(const_cast<char*>(text.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

// File streams and libraries open descriptors without the close-on-exec flag.
void close_descriptors_on_exec() {
  if (::close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC) == 0) return;
  constexpr int kDescriptorsMax = 4096;  // Linux before 5.11 lacks the flag
  for (int number = STDERR_FILENO + 1; number < kDescriptorsMax; ++number) {
    ::fcntl(number, F_SETFD, FD_CLOEXEC);
  }
}

sigset_t signal_set(const std::vector<int>& signals) {
  sigset_t set;
  ::sigemptyset(&set);
  for (const int signal : signals) ::sigaddset(&set, signal);
  return set;
}

pid_t start_with_spawn(const SubprocessOptions& options, const ExecArguments& exec) {
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  int target = STDIN_FILENO;
  for (const int source : options.stdio) {
    if (source >= 0) ::posix_spawn_file_actions_adddup2(&files, source, target);
    ++target;
  }
  const sigset_t defaults = signal_set(options.default_signals);
  sigset_t mask;
  ::sigprocmask(SIG_SETMASK, nullptr, &mask);
  for (const int signal : options.default_signals) ::sigdelset(&mask, signal);
  int flags = POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK;
  if (options.group == ProcessGroup::new_group) flags |= POSIX_SPAWN_SETPGROUP;
  if (options.group == ProcessGroup::new_session) flags |= POSIX_SPAWN_SETSID;
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setsigdefault(&attributes, &defaults);
  ::posix_spawnattr_setsigmask(&attributes, &mask);
  ::posix_spawnattr_setflags(&attributes, static_cast<short>(flags));
  close_descriptors_on_exec();
  pid_t pid = -1;
  const int error =
      ::posix_spawnp(&pid, exec.program, &files, &attributes, exec.argv, exec.environment);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  errno = error;
  return error == 0 ? pid : -1;
}

// Runs in the forked child. Returns only on failure, with the step that failed and errno set.
const char* exec_in_child(const SubprocessOptions& options, const ExecArguments& exec,
                          pid_t parent) {
  if (options.dies_with_parent) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent) ::_exit(1);  // the parent has already died
  }
  if (options.group == ProcessGroup::new_group) ::setpgid(0, 0);
  if (options.group == ProcessGroup::new_session) ::setsid();
  int target = STDIN_FILENO;
  for (const int source : options.stdio) {
    if (source >= 0) ::dup2(source, target);
    ++target;
  }
  for (const int signal : options.default_signals) ::signal(signal, SIG_DFL);
  const sigset_t defaults = signal_set(options.default_signals);
  ::sigprocmask(SIG_UNBLOCK, &defaults, nullptr);
  close_descriptors_on_exec();
  if (!options.directory.empty() && ::chdir(options.directory.c_str()) != 0) {
    return "cannot enter the working directory";
  }
  if (const char* step = options.before_exec ? options.before_exec() : nullptr) return step;
  ::execvpe(exec.program, exec.argv, exec.environment);
  return "cannot execute the program";
}

// The child prints a failure to its stderr.
pid_t fork_without_waiting(const SubprocessOptions& options, const ExecArguments& exec) {
  const pid_t parent = ::getpid();
  const pid_t pid = ::fork();
  if (pid != 0) return pid;
  const char* step = exec_in_child(options, exec, parent);
  for (const char* text : {"sim: ", step, ": ", ::strerrordesc_np(errno), "\n"}) {
    if (::write(STDERR_FILENO, text, std::strlen(text)) < 0) break;
  }
  ::_exit(127);
}

// The child reports a failure through a pipe, which a successful exec closes.
pid_t fork_and_await_exec(const SubprocessOptions& options, const ExecArguments& exec) {
  std::optional<Pipe> failure = open_pipe();
  if (!failure) return -1;
  const pid_t parent = ::getpid();
  const pid_t pid = ::fork();
  if (pid < 0) return -1;
  int error = 0;
  if (pid == 0) {
    exec_in_child(options, exec, parent);
    error = errno;
    ::_exit(::write(failure->write_end.number(), &error, sizeof error) > 0 ? 127 : 126);
  }
  failure->write_end.close();
  while (::read(failure->read_end.number(), &error, sizeof error) < 0 && errno == EINTR) continue;
  if (error == 0) return pid;
  wait_for_subprocess(pid);
  errno = error;
  return -1;
}

}  // namespace

std::optional<Pipe> open_pipe() {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return std::nullopt;
  return Pipe{Descriptor(ends[0]), Descriptor(ends[1])};
}

// Uses posix_spawn() if it supports the options. fork() copies the page tables, which would stall
// a recording with a large history each time a client is restarted.
pid_t start_subprocess(const SubprocessOptions& options) {
  const std::vector<char*> argv = null_terminated(options.argv);
  std::vector<char*> environment;
  if (options.environment) environment = null_terminated(*options.environment);
  const ExecArguments exec{options.program.empty() ? argv.front() : options.program.c_str(),
                           argv.data(), options.environment ? environment.data() : environ};
  if (options.before_exec) return fork_without_waiting(options, exec);
  const bool needs_fork = options.dies_with_parent || !options.directory.empty();
  return needs_fork ? fork_and_await_exec(options, exec) : start_with_spawn(options, exec);
}

bool wait_for_subprocess(pid_t pid) {
  int status = 0;
  while (::waitpid(pid, &status, 0) < 0) {
    if (errno != EINTR) return false;
  }
  return status == 0;
}

std::vector<std::string> environment_with(const std::vector<std::string>& variables) {
  std::vector<std::string> merged = variables;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view inherited(*entry);
    const std::string_view name = inherited.substr(0, inherited.find('=') + 1);
    const bool is_replaced = std::ranges::any_of(
        variables, [&](const std::string& variable) { return variable.starts_with(name); });
    if (!is_replaced) merged.emplace_back(inherited);
  }
  return merged;
}

}  // namespace ordeal::tools
