#include "tools/backends/record/client_program.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "tools/core/support/log.hpp"
#include "tools/core/support/subprocess.hpp"

namespace ordeal::tools {
namespace {

// Returns the processes that were killed but not yet reaped. Waiting for one would stall all
// clients.
std::vector<pid_t>& killed_programs() {
  static std::vector<pid_t> pids;
  return pids;
}

}  // namespace

Result<pid_t> start_process(const std::vector<std::string>& command, int in, int out, int err) {
  // With SIGPIPE still ignored, `client | head` would never end.
  const pid_t pid = start_subprocess({.argv = command,
                                      .stdio = {in, out, err},
                                      .group = ProcessGroup::new_group,
                                      .default_signals = {SIGPIPE, SIGINT, SIGTERM}});
  if (pid < 0) return Error{ExitCode::inconclusive, command.front() + ": " + std::strerror(errno)};

  log_info("started process ", pid, ": ", command_for_log(command));
  return pid;
}

void reap_killed_clients() {
  std::erase_if(killed_programs(), [](pid_t pid) { return ::waitpid(pid, nullptr, WNOHANG) != 0; });
}

Status ClientProcess::start(const std::vector<std::string>& command, int stderr_fd) {
  std::optional<Pipe> requests = open_pipe();
  std::optional<Pipe> responses = open_pipe();
  if (!requests || !responses) {
    return Error{ExitCode::inconclusive,
                 "too many open files: use fewer clients or raise ulimit -n"};
  }
  pid_ = ORDEAL_TRY(start_process(command, requests->read_end.number(),
                                  responses->write_end.number(), stderr_fd));
  to_ = std::move(requests->write_end);
  from_ = std::move(responses->read_end);
  ::fcntl(from_.number(), F_SETFL, O_NONBLOCK);
  return {};
}

ClientProcess::~ClientProcess() {
  if (pid_ > 0) {
    ::kill(-pid_, SIGKILL);
    killed_programs().push_back(pid_);
  }
}

// This does not block: a request is smaller than the pipe buffer, and at most one is outstanding.
bool ClientProcess::send_line(std::string_view line) {
  while (!line.empty()) {
    const ssize_t written = ::write(to_.number(), line.data(), line.size());
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return false;
    line.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

std::optional<std::string> ClientProcess::read_line() {
  std::array<char, 65536> buffer;  // NOLINT: filled by read()
  while (true) {
    const ssize_t size = ::read(from_.number(), buffer.data(), buffer.size());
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
