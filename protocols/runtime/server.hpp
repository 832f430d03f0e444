#pragma once
// Runs one server of a protocol on TCP, real files and real clocks. A production program is:
//
//   int main(int argc, char** argv) {
//     return ordeal::protocols::runtime::server_main(argc, argv, my_protocol());
//   }
//
// It links ordeal::runtime, which needs neither the tools nor the checkers.

#include <optional>
#include <string>

#include "protocols/runtime/cluster_config.hpp"

namespace ordeal::protocols::runtime {

struct ServerOptions {
  std::string node;                    ///< The name of this server.
  std::string data_directory;          ///< Created if it does not exist.
  std::optional<Address> listen = {};  ///< Default: the server's own address.
  /// If true, the server obeys `sim cluster` on standard input; see supervision.hpp.
  bool is_supervised = false;
  /// Must be true to listen beyond loopback without TLS, and false with TLS.
  bool is_insecure = false;
  /// If true, the server joins its peers even if its directory was emptied or replaced.
  bool is_rejoining = false;
};

/// Serves until SIGTERM, SIGINT or SIGHUP arrives, and logs to standard error. Returns 0 after a
/// clean shutdown, or 3 if the protocol threw an exception, failed a require() check or had an I/O
/// error. Throws SetupError if the server cannot start.
int serve(const ProtocolSpec& spec, const ClusterConfig& config, const ServerOptions& options);

/// Parses the address of the flag --listen. Throws SetupError if it is malformed.
Address parse_listen_address(const std::string& text);

/// Parses a command line (see --help), calls serve(), prints any error, and returns the exit code.
int server_main(int argc, char** argv, const ProtocolSpec& spec);

}  // namespace ordeal::protocols::runtime
