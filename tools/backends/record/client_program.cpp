#include "tools/backends/record/client_program.hpp"

#include <fcntl.h>
#include <poll.h>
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
#include "tools/core/workload/line_protocol.hpp"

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

Status ProgramDriver::start(std::vector<std::string> command, std::size_t number) {
  constexpr std::string_view kPlaceholder = "{client}";
  for (std::string& argument : command) {
    for (std::size_t at = 0; (at = argument.find(kPlaceholder, at)) != std::string::npos;) {
      argument.replace(at, kPlaceholder.size(), std::to_string(number));
    }
  }
  std::optional<Pipe> requests = open_pipe();
  std::optional<Pipe> responses = open_pipe();
  if (!requests || !responses) {
    return Error{ExitCode::inconclusive,
                 "too many open files: use fewer clients or raise ulimit -n"};
  }
  pid_ = ORDEAL_TRY(start_process(command, requests->read_end.number(),
                                  responses->write_end.number(), context_.stderr_fd));
  to_ = std::move(requests->write_end);
  from_ = std::move(responses->read_end);
  ::fcntl(from_.number(), F_SETFL, O_NONBLOCK);
  return {};
}

ProgramDriver::~ProgramDriver() {
  if (pid_ > 0) {
    ::kill(-pid_, SIGKILL);
    killed_programs().push_back(pid_);
  }
}

protocols::Outcome ProgramDriver::run(const protocols::Operation& operation,
                                      const std::string& id) {
  using protocols::Outcome;
  constexpr std::uint64_t kRequestsPerPool = 1 << 10;
  constexpr std::size_t kMalformedMax = 3;
  if (++requests_ % kRequestsPerPool == 0) values_ = checkers::HistoryBuilder();
  const checkers::Invocation invocation = context_.encoder->invocation(values_, operation);
  const std::string request =
      request_line(values_, invocation, operation) + (context_.sends_ids ? " id=" + id : "") + '\n';
  // This does not block: a request is smaller than the pipe buffer, and at most one is outstanding.
  // If the program has exited, reading shows that.
  while (::write(to_.number(), request.data(), request.size()) < 0 && errno == EINTR) continue;
  std::optional<std::string> line;
  while (!line && !has_ended_) {
    waiting_.for_socket(from_.number(), POLLIN);
    line = read_line();
  }
  if (!line) return Outcome::in_doubt("the client exited");
  // A second line would be mistaken for the response to the next request.
  Outcome outcome = text_.empty() ? parse_response(operation, invocation.function, *line,
                                                   context_.has_text_values)
                                  : Outcome::in_doubt("more than one line: " + *line);
  auto& malformed = context_.malformed_responses;
  if (outcome.type == protocols::OutcomeType::info &&
      (malformed.size() < kMalformedMax || malformed.contains(*line))) {
    ++malformed[*line];
  }
  return outcome;
}

// Returns nullopt instead of blocking.
std::optional<std::string> ProgramDriver::read_line() {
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
