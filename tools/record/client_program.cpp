#include "tools/record/client_program.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "tools/support/inherited_descriptors.hpp"
#include "tools/support/log.hpp"

extern char** environ;  // NOLINT(readability-redundant-declaration): not every unistd.h has it

namespace ordeal::tools {
namespace {

// Returns the processes that were killed but not yet reaped. Waiting for one would stall all
// clients.
std::vector<pid_t>& killed_programs() {
  static std::vector<pid_t> pids;
  return pids;
}

// Both ends of a close-on-exec pipe.
struct Pipe {
  int read = -1;
  int write = -1;

  Pipe() {
    std::array<int, 2> ends = {-1, -1};
    if (::pipe2(ends.data(), O_CLOEXEC) == 0) read = ends[0], write = ends[1];
  }
};

}  // namespace

pid_t start_process(const std::vector<std::string>& command, int in, int out, int err,
                    std::string& error) {
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, in, STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&files, out, STDOUT_FILENO);
  ::posix_spawn_file_actions_adddup2(&files, err, STDERR_FILENO);
  // Restore the default signal dispositions. The child would otherwise inherit ignored signals, and
  // `client | head` would never end.
  sigset_t usual;
  ::sigemptyset(&usual);
  for (const int signal : {SIGPIPE, SIGINT, SIGTERM}) ::sigaddset(&usual, signal);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setsigdefault(&attributes, &usual);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF);
  std::vector<char*> words;
  for (const std::string& word : command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  pid_t pid = -1;
  close_descriptors_on_exec();
  const int failure = ::posix_spawnp(&pid, words[0], &files, &attributes, words.data(), environ);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  if (failure == 0) {
    log_info("started process ", pid, ": ", command_for_log(command));
    return pid;
  }
  error = command.front() + ": " + std::strerror(failure);
  return -1;
}

void reap_ended() {
  std::erase_if(killed_programs(), [](pid_t pid) { return ::waitpid(pid, nullptr, WNOHANG) != 0; });
}

ClientProgram::ClientProgram(const std::vector<std::string>& command, int stderr_fd,
                             std::string& error) {
  const Pipe requests;
  const Pipe answers;
  if (answers.read < 0) {
    error = "too many open files: use fewer clients or raise ulimit -n";
  } else {
    pid_ = start_process(command, requests.read, answers.write, stderr_fd, error);
  }
  for (const int end : {requests.read, answers.write}) {
    if (end >= 0) ::close(end);
  }
  to_ = requests.write;
  from_ = answers.read;
  if (from_ >= 0) ::fcntl(from_, F_SETFL, O_NONBLOCK);
}

ClientProgram::~ClientProgram() {
  if (pid_ > 0) {
    ::kill(-pid_, SIGKILL);
    killed_programs().push_back(pid_);
  }
  for (const int end : {to_, from_}) {
    if (end >= 0) ::close(end);
  }
}

// This does not block: a request is smaller than the pipe buffer, and at most one is outstanding.
bool ClientProgram::send_line(std::string_view line) {
  while (!line.empty()) {
    const ssize_t written = ::write(to_, line.data(), line.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return false;
    line.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

std::optional<std::string> ClientProgram::heard() {
  std::array<char, 65536> buffer;  // NOLINT: filled by read()
  while (true) {
    const ssize_t size = ::read(from_, buffer.data(), buffer.size());
    if (size < 0 && errno == EINTR) continue;
    if (size == 0) has_ended_ = true;
    if (size <= 0) break;
    text_.append(buffer.data(), static_cast<std::size_t>(size));
    if (static_cast<std::size_t>(size) < buffer.size()) break;
  }
  const std::size_t end = text_.find('\n');
  if (end == std::string::npos) return std::nullopt;
  std::string line = text_.substr(0, end);
  text_.erase(0, end + 1);
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

}  // namespace ordeal::tools
