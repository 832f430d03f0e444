#include "protocols/runtime/supervision.hpp"

#include <sys/socket.h>

#include <sstream>

namespace ordeal::protocols::runtime {
namespace {

// Returns the bytes that have arrived, without blocking. Control lines arrive atomically.
std::string read_available(int socket) {
  std::string bytes;
  for (char byte = 0; ::recv(socket, &byte, 1, MSG_DONTWAIT) == 1;) bytes += byte;
  return bytes;
}

}  // namespace

void send_control_line(int socket, const std::string& line) {
  const std::string bytes = line + '\n';
  ::send(socket, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
}

Supervisor::Supervisor(Host& host) {
  // A server that restarts within a partition starts cut off. The reactor must not read these
  // lines: it would also accept peers, before Gateway::check_directories() has been called.
  std::istringstream pending(read_available(STDIN_FILENO));
  for (std::string line; std::getline(pending, line);) on_line(line);
  reader_.emplace(host.reactor(), STDIN_FILENO, std::bind_front(&Supervisor::on_line, this));
  host.gateway().filter(std::bind_front(&Supervisor::drops, this));
  host.world().watch_roles([](sim::Node& node) {
    send_control_line(STDIN_FILENO,
                      "role " + node.role() + ' ' + std::to_string(node.role_number()));
  });
  send_control_line(STDIN_FILENO, "ready");
}

void Supervisor::on_line(const std::optional<std::string>& line) {
  has_ended_ = !line;
  std::istringstream tokens(line.value_or(""));
  std::string command;
  if (!(tokens >> command) || command != "cut") return;
  cut_.clear();
  for (std::uint32_t id = 0; tokens >> id;) cut_[id] = false;
}

bool Supervisor::drops(sim::NodeId to) {
  const auto found = cut_.find(to.value);
  if (found == cut_.end()) return false;
  if (!std::exchange(found->second, true))
    send_control_line(STDIN_FILENO, "dropped " + std::to_string(to.value));
  return true;
}

}  // namespace ordeal::protocols::runtime
