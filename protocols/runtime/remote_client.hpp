#pragma once
// Runs a protocol's own client against a real cluster.

#include <memory>
#include <string>

#include "protocols/runtime/client_identity.hpp"
#include "protocols/runtime/host.hpp"

namespace ordeal::protocols::runtime {

/// A blocking client. Must be used from one thread.
class RemoteClient {
 public:
  /// `name` is one of c1 to c1000, or empty for any free one; see ClientIdentity. With TLS,
  /// empty means the first name in the certificate. Clients on different machines must be given
  /// different names. `options.timeout` must be positive. REQUIRES: `spec` outlives this object.
  RemoteClient(const ProtocolSpec& spec, const ClusterConfig& config, const std::string& name,
               ClientOptions options);
  ~RemoteClient();

  /// Performs `operation`, blocking for at most about ClientOptions::timeout.
  /// Throws std::runtime_error if the protocol's client fails a check or throws; every later call
  /// then throws too.
  Outcome perform(const Operation& operation);

  /// Issues an admin command, and returns or fails as AdminCommands::run_command and perform() do.
  /// REQUIRES: the command is CommandSpec::is_remote, and has valid arguments.
  CommandStatus run_command(const Command& command);

  /// A client that keeps a session alive needs calls of Host::turn() between operations.
  Host& host() { return host_; }

 private:
  void run_on_fiber(const std::function<void()>& task);

  const ProtocolSpec& spec_;
  ClientOptions options_;
  ClientIdentity identity_;
  Host host_;
  std::unique_ptr<Client> client_;
};

}  // namespace ordeal::protocols::runtime
