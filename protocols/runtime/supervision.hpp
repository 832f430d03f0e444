#pragma once
// Defines how `sim cluster` supervises a server. They exchange lines of text on a socket, which is
// the server's standard input. Nodes are given by their ids.
//
//   to the server     cut 1 2 5       from now on, drop the messages for exactly these nodes
//   from the server   ready           it is listening
//                     role leader 3   it has taken this role, in this term
//                     dropped 2       it has dropped a message for this node since the last `cut`
//                     object 4096 /kv it has loaded this file with this bias
//                     frame 8192      the next address of the stack of its crash
//                     signal 11       the crash is this signal
//                     address 0       the signal is due to an access of this address
//                     message TEXT    the next line of the crash's message
//                     crash 4         it has crashed, with this sim::FailureKind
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
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;
  ~Supervisor();

  bool has_ended() const { return has_ended_; }
  /// Reports the failure that ends the server. Fatal signals and exit() are reported automatically.
  static void report(const sim::Failure& failure);

 private:
  void on_line(const std::optional<std::string>& line);
  bool drops(sim::NodeId to);

  std::map<std::uint32_t, bool> cut_;  // The value is true once a drop has been reported.
  bool has_ended_ = false;
  std::optional<sim::real::LineReader> reader_;
};

}  // namespace ordeal::protocols::runtime
