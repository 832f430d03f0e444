#include "sim/process/net/socket.hpp"

namespace ordeal::sim::process {

std::optional<std::string_view> Envelope::find(int level, int type) const {
  for (const ControlMessage& control : controls) {
    if (control.level == level && control.type == type) return control.value;
  }
  return std::nullopt;
}

Duration Socket::wall_time() const {
  kernel().clock.update();
  return kernel().clock.wall();
}

void Socket::add_timestamp(Duration arrival) {
  const timespec time = timespec_of(arrival);
  if (is_set(SOL_SOCKET, SO_TIMESTAMPNS)) {
    received_controls.push_back({SOL_SOCKET, SCM_TIMESTAMPNS, bytes_of(time)});
  } else if (is_set(SOL_SOCKET, SO_TIMESTAMP)) {
    const timeval coarse{time.tv_sec, time.tv_nsec / 1000};
    received_controls.push_back({SOL_SOCKET, SCM_TIMESTAMP, bytes_of(coarse)});
  }
}

int Socket::option(int level, int name, int default_value) const {
  const auto found = options.find({level, name});
  return found == options.end() ? default_value : object_from<int>(found->second);
}

}  // namespace ordeal::sim::process
