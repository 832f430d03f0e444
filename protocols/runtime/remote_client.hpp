#pragma once
// Runs a protocol's own client against a real cluster.

#include <memory>
#include <string>

#include "protocols/runtime/host.hpp"

namespace ordeal::protocols::runtime {

/// A blocking client. Must be used from one thread.
class RemoteClient {
 public:
  /// `name` is one of c1 to c1000. Clients that run at the same time need different names.
  /// REQUIRES: `spec` outlives this object.
  RemoteClient(const ProtocolSpec& spec, const ClusterConfig& config, const std::string& name,
               ClientOptions options);
  ~RemoteClient();

  /// Performs `operation`, blocking for at most about ClientOptions::timeout. The first call, and
  /// the first after an indeterminate outcome, also waits up to 250 ms to begin a new session.
  /// Throws std::runtime_error if the protocol's client fails a check or throws.
  Outcome perform(const Operation& operation);

  /// A client that keeps a session alive needs calls of Host::turn() between operations.
  Host& host() { return host_; }

 private:
  int next_process();

  const ProtocolSpec& spec_;
  ClientOptions options_;
  Host host_;
  std::unique_ptr<Client> client_;
};

}  // namespace ordeal::protocols::runtime
