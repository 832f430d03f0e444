#include "tools/backends/record/local_server.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <thread>

#include "tools/backends/record/stderr_capture.hpp"
#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {
namespace {

constexpr std::chrono::seconds kSignalTimeout{10};
constexpr std::chrono::seconds kShutdownTimeout{30};
constexpr std::chrono::seconds kListenTimeout{60};
constexpr std::chrono::seconds kDirectoryTimeout{2};  // a daemon may listen before its chdir()

template <class Condition>
bool wait_until(std::chrono::seconds timeout, Condition holds) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  while (!holds()) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return true;
}

std::string within(std::chrono::seconds timeout) {
  return " within " + std::to_string(timeout.count()) + " s";
}

}  // namespace

Result<LocalServer> LocalServer::find(int port) {
  LocalServer server;
  server.port_ = port;
  server.sockets_ = listening_sockets(port);
  const std::string place = "port " + std::to_string(port) + " of this machine";
  if (server.sockets_.empty()) return usage_error("CLI006", "no process is listening on " + place);
  const pid_t owner = owner_of(server.sockets_);
  if (owner == 0 || ::kill(owner, 0) != 0) {
    return usage_error("CLI006", "the process at " + place +
                                     " belongs to another user: run sim as that user or as root");
  }
  server.processes_ = process_tree(owner);
  server.image_ = ProcessImage(owner);
  return server;
}

std::string LocalServer::name() const {
  return image_.name() + " at port " + std::to_string(port_);
}

// Returns whether the server itself got the signal.
bool LocalServer::signal_all(int signal) {
  const bool is_sent = ::kill(processes_.front(), signal) == 0;
  for (std::size_t i = 1; i < processes_.size(); ++i) ::kill(processes_[i], signal);
  return is_sent;
}

// kill() only queues the signal: on a busy machine, threads go on serving requests and forking for
// some time. So the descendants are listed again after all known ones have stopped. A thread in an
// uninterruptible wait stops when the wait ends, which for the parent in vfork() is never.
StepState LocalServer::pause() {
  const auto all_are = [this](std::string_view states) {
    return std::ranges::all_of(processes_, [&](pid_t pid) { return all_threads_are(pid, states); });
  };
  for (std::vector<pid_t> stopped; stopped != processes_;) {
    if (!signal_all(SIGSTOP)) return {StepState::Kind::failed, name() + " has already exited"};
    if (!wait_until(std::chrono::seconds(1), [&] { return all_are("TtZX"); }) &&
        !wait_until(kSignalTimeout, [&] { return all_are("TtZXD"); })) {
      return {StepState::Kind::failed, name() + " did not stop" + within(kSignalTimeout)};
    }
    stopped = std::exchange(processes_, process_tree(processes_.front()));
  }
  return {};
}

void LocalServer::resume() { signal_all(SIGCONT); }

// A process keeps its port until the kernel has freed its memory. start() would take it for a
// server that a supervisor has restarted.
bool LocalServer::is_gone() const {
  const auto is_old = [this](const std::string& socket) { return sockets_.contains(socket); };
  return has_exited(processes_.front()) && std::ranges::none_of(listening_sockets(port_), is_old);
}

StepState LocalServer::kill() {
  pause();  // or its children would notice its death and clean up
  if (!signal_all(SIGKILL)) return {StepState::Kind::failed, name() + " has already exited"};
  const auto is_over = [this] { return std::ranges::all_of(processes_, has_exited) && is_gone(); };
  if (wait_until(kSignalTimeout, is_over) || has_exited(processes_.front())) return {};
  return {StepState::Kind::failed, name() + " did not exit" + within(kSignalTimeout)};
}

// After SIGTERM, PostgreSQL waits until all clients have disconnected; ours never do.
void LocalServer::shut_down(int signal) {
  const bool is_postgres = image_.name() == "postgres" || image_.name() == "postmaster";
  ::kill(processes_.front(), signal != 0 ? signal : is_postgres ? SIGINT : SIGTERM);
  resume();  // A paused server would exit only when its pause ends, and never be restarted.
  deadline_ = Clock::now() + kShutdownTimeout;
}

StepState LocalServer::poll_shutdown() {
  if (is_gone()) return {};
  if (Clock::now() < deadline_) return {StepState::Kind::running};
  return {StepState::Kind::failed,
          name() + " did not shut down" + within(kShutdownTimeout) +
              "; choose a signal with {restart: PORT, signal: INT}, or the node's `stop_signal`"};
}

// The init process of some containers reaps only every few seconds. Other parents reap at once or
// never.
bool LocalServer::is_awaiting_reaper() {
  const pid_t pid = processes_.front();
  ::waitpid(pid, nullptr, WNOHANG);  // it is our child if we have restarted it before
  const pid_t parent = parent_of(pid);
  if (parent == 0 || !has_exited(pid)) return false;
  if (!zombie_since_) zombie_since_ = Clock::now();
  return Clock::now() - *zombie_since_ < std::chrono::milliseconds(parent == 1 ? 5000 : 500);
}

void LocalServer::await_start() { deadline_ = Clock::now() + kListenTimeout; }

void LocalServer::start(const std::string& log_file) {
  await_start();
  if (!listening_sockets(port_).empty()) return;
  for (const int descriptor : {STDOUT_FILENO, STDERR_FILENO}) {
    const std::string file = image_.output(descriptor, log_file);
    if (!outputs_.empty() && outputs_.front().first == file) continue;
    struct stat about {};
    ::stat(file.c_str(), &about);
    outputs_.emplace_back(file, about.st_size);
  }
  child_ = image_.start(log_file);
}

StepState LocalServer::poll_start() {
  if (child_ < 0) return {StepState::Kind::failed, "cannot fork to restart " + name()};
  if (int status = 0; child_ > 0 && ::waitpid(child_, &status, WNOHANG) == child_) {
    child_ = 0;
    status_ = status;
  }
  if (restarted_ != 0 && !has_exited(restarted_)) return {};
  const std::set<std::string> sockets = listening_sockets(port_);
  if (!sockets.empty()) return verify_directory(owner_of(sockets));
  // The child exits with 0 before the server listens if it forks a daemon.
  if (status_.value_or(0) != 0 || (restarted_ != 0 && child_ == 0)) {
    const std::string how = status_.value_or(0) != 0 ? exit_text(*status_) : "exited";
    return {StepState::Kind::failed,
            name() + " was restarted and " + how + " again" + output_since_start()};
  }
  if (restarted_ != 0 || Clock::now() < deadline_) return {StepState::Kind::running};
  return {StepState::Kind::failed,
          name() + " did not listen again" + within(kListenTimeout) + output_since_start()};
}

// A server that we started in the wrong directory does not find its files, and would be blamed for
// losing them.
StepState LocalServer::verify_directory(pid_t pid) {
  if (pid == 0) return {};  // it belongs to another user now
  const std::string directory = ProcessImage(pid).directory();
  if (outputs_.empty() || directory == image_.directory()) {
    restarted_ = pid;
    return {};
  }
  if (!listens_since_) listens_since_ = Clock::now();
  if (Clock::now() < *listens_since_ + kDirectoryTimeout) return {StepState::Kind::running};
  return {StepState::Kind::tainted, name() + " ran in " + image_.directory() + " and now runs in " +
                                        directory +
                                        ": stop it, and use --heal COMMAND to start it"};
}

std::string LocalServer::output_since_start() const {
  std::vector<std::string> lines;
  for (const auto& [name, size] : outputs_) {
    const Descriptor file(::open(name.c_str(), O_RDONLY | O_CLOEXEC));
    for (std::string& line : last_lines(file.number(), size)) lines.push_back(std::move(line));
  }
  return quoted_output(lines);
}

}  // namespace ordeal::tools
