#pragma once
// Defines how `sim cluster` supervises a server. They exchange lines of text on a socket, which is
// the server's standard input. Nodes are given by their ids.
//
//   to the server     cut 1 2 5       from now on, drop the messages for exactly these nodes
//   from the server   ready           it is listening
//                     role leader 3   it has taken this role, in this term
//                     dropped 2       it has dropped a message for this node since the last `cut`
//
// The server shuts down when the socket is closed.

#include <map>
#include <optional>
#include <string>

#include "protocols/runtime/host.hpp"

namespace ordeal::protocols::runtime {

/// Sends `line` and a line feed without blocking. Ignores errors: the peer may have been killed.
void send_control_line(int socket, const std::string& line);

/// The server's end of the channel.
class Supervisor {
 public:
  /// REQUIRES: `host` does not run after this object is destroyed.
  explicit Supervisor(Host& host);
  bool has_ended() const { return has_ended_; }

 private:
  void on_line(const std::optional<std::string>& line);
  bool drops(sim::NodeId to);

  std::map<std::uint32_t, bool> cut_;  // The value is true once a drop has been reported.
  bool has_ended_ = false;
  std::optional<sim::real::LineReader> reader_;
};

}  // namespace ordeal::protocols::runtime
