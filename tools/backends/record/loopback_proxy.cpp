#include "tools/backends/record/loopback_proxy.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <thread>

namespace ordeal::tools {
namespace {

// The proxy process closes all descriptors but this one, so any others are its connections.
constexpr int kProxyListener = 3;

sockaddr_in loopback(int port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

void forward_bytes(int from, int to) {
  std::array<char, 65536> buffer;  // NOLINT: filled by read()
  const int on = 1;
  ::setsockopt(to, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  for (ssize_t size = 0; (size = ::read(from, buffer.data(), buffer.size())) > 0;) {
    for (ssize_t sent = 0; sent < size;) {
      const ssize_t written =
          ::write(to, buffer.data() + sent, static_cast<std::size_t>(size - sent));
      if (written <= 0) return;
      sent += written;
    }
  }
}

// Relays one connection in both directions. When either side closes, the other is shut down.
void serve_link(int client, int to) {
  const int server = ::socket(AF_INET, SOCK_STREAM, 0);
  const sockaddr_in place = loopback(to);
  if (::connect(server, reinterpret_cast<const sockaddr*>(&place), sizeof place) == 0) {
    std::thread back([&] {
      forward_bytes(server, client);
      ::shutdown(client, SHUT_RDWR);
    });
    forward_bytes(client, server);
    ::shutdown(server, SHUT_RDWR);
    back.join();
  }
  ::close(server);
  ::close(client);
}

}  // namespace

Status LoopbackProxy::start(int from, int to) {
  const int listening_socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  listener_ = Descriptor(listening_socket);
  const int on = 1;
  ::setsockopt(listening_socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  const sockaddr_in place = loopback(from);
  if (::bind(listening_socket, reinterpret_cast<const sockaddr*>(&place), sizeof place) != 0 ||
      ::listen(listening_socket, SOMAXCONN) != 0) {
    return usage_error(
        "CLI006", "cannot listen at port " + std::to_string(from) + ": " + std::strerror(errno));
  }
  process_ = ForkedTask([&]() -> int {
    ::setpgid(0, 0);
    ::signal(SIGPIPE, SIG_IGN);
    ::dup2(listening_socket, kProxyListener);
    ::close_range(0, kProxyListener - 1, 0);
    ::close_range(kProxyListener + 1, ~0U, 0);
    while (true) {
      const int client = ::accept(kProxyListener, nullptr, nullptr);
      if (client >= 0) std::thread(serve_link, client, to).detach();
    }
  });
  if (process_.is_started()) return {};
  return usage_error("CLI006",
                     std::string("cannot start a process for the link: ") + std::strerror(errno));
}

// Waits until the process has stopped. Its threads keep running until one of them handles the
// signal, which can take a long time under load.
void LoopbackProxy::cut() {
  process_.kill(SIGSTOP);
  siginfo_t stop{};
  while (::waitid(P_PID, static_cast<id_t>(process_.pid()), &stop, WSTOPPED | WEXITED | WNOWAIT) !=
             0 &&
         errno == EINTR) {
  }
}

bool LoopbackProxy::is_in_use() const {
  pollfd waiting = {listener_.number(), POLLIN, 0};
  std::error_code ignored;
  const std::filesystem::directory_iterator open("/proc/" + std::to_string(process_.pid()) + "/fd",
                                                 ignored);
  return ::poll(&waiting, 1, 0) > 0 || std::distance(begin(open), end(open)) > 1;
}

void LoopbackProxy::heal_fault() { process_.kill(SIGCONT); }

}  // namespace ordeal::tools
