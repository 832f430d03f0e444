#include "tools/commands/ui/request_process.hpp"

#include <sys/mman.h>
#include <sys/socket.h>

#include <csignal>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {
namespace {

using sim::process::checked;
using sim::process::reopening_path;

constexpr unsigned kRequestSecondsMax = 120;

void send_flag(const Descriptor& socket, bool flag) {
  ::send(socket.number(), &flag, 1, MSG_NOSIGNAL);
}

// Returns nullopt if the other end has been closed.
std::optional<bool> receive_flag(const Descriptor& socket) {
  bool flag = false;
  if (TEMP_FAILURE_RETRY(::read(socket.number(), &flag, 1)) != 1) return std::nullopt;
  return flag;
}

// The child would otherwise keep open the HTTP connections that the server closes.
void close_inherited_connections() {
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
    const int number = std::stoi(entry.path().filename());
    int domain = 0;
    socklen_t size = sizeof domain;
    ::getsockopt(number, SOL_SOCKET, SO_DOMAIN, &domain, &size);
    if (number > STDERR_FILENO && domain == AF_INET) ::close(number);
  }
}

// Ctrl-C kills a busy child. An idle child waits for its parent to end it, and then cleans up.
void set_child_busy(bool is_busy) {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, is_busy ? SIG_DFL : SIG_IGN);
  ::alarm(is_busy ? kRequestSecondsMax : 0);
}

std::string early_exit_text(ProcessEnd end) {
  if (end.signal == SIGALRM)
    return "the run did not finish within " + std::to_string(kRequestSecondsMax) + " s";
  if (end.signal != 0) return std::string("the run crashed: ") + ::strsignal(end.signal);
  if (end.exit_code == static_cast<int>(ExitCode::unavailable))
    return "a module could not be built; the terminal shows why";
  return "the run exited with code " + std::to_string(end.exit_code);
}

}  // namespace

RequestProcess::~RequestProcess() {
  socket_.close();
  child_.wait();
}

std::string RequestProcess::call(const std::string& request) {
  if (!child_.is_started() || child_.poll()) start();
  std::ofstream(reopening_path(buffer_), std::ios::binary) << request;
  send_flag(socket_, true);
  const std::optional<bool> is_ok = receive_flag(socket_);
  if (!is_ok) throw std::runtime_error(early_exit_text(child_.wait()));
  std::string response = read_file_or_empty(reopening_path(buffer_));
  if (!*is_ok) throw std::runtime_error(response);
  return response;
}

void RequestProcess::start() {
  buffer_ = Descriptor(checked(::memfd_create("request", MFD_CLOEXEC), "create a buffer"));
  int ends[2];
  checked(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends), "create a socket");
  socket_ = Descriptor(ends[0]);
  const Descriptor child_end(ends[1]);
  child_ = ForkedTask([&] { return serve(child_end); });
  checked(child_.pid(), "start a process");
}

int RequestProcess::serve(const Descriptor& socket) {
  socket_.close();
  close_inherited_connections();
  while (receive_flag(socket).has_value()) {
    set_child_busy(true);
    bool is_ok = true;
    std::string response;
    try {
      response = handler_(read_file_or_empty(reopening_path(buffer_)));
    } catch (const std::exception& error) {
      response = error.what();
      is_ok = false;
    }
    std::ofstream(reopening_path(buffer_), std::ios::binary) << response;
    set_child_busy(false);
    send_flag(socket, is_ok);
  }
  set_child_busy(true);
  handler_ = nullptr;
  return 0;
}

}  // namespace ordeal::tools
