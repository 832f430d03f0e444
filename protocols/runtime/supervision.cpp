#include "protocols/runtime/supervision.hpp"

#include <sys/socket.h>

#include <sstream>

namespace ordeal::protocols::runtime {

void send_control_line(int socket, const std::string& line) {
  const std::string bytes = line + '\n';
  ::send(socket, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
}

Supervisor::Supervisor(Host& host)
    : reader_(host.reactor(), STDIN_FILENO, std::bind_front(&Supervisor::on_line, this)) {
  host.gateway().filter(std::bind_front(&Supervisor::drops, this));
  host.world().watch_roles([](sim::Node& node) {
    send_control_line(STDIN_FILENO,
                      "role " + node.role() + ' ' + std::to_string(node.role_number()));
  });
  host.reactor().wait_for({});  // A server that restarts within a partition starts cut off.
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
