#pragma once
// The client sends each command to one server and follows redirects. It retries with the same
// serial number until the command is served or the operation times out.

#include <cstdint>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/primary_backup/server.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::primary_backup {

class PrimaryBackupClient final : public Client {
 public:
  /// `process` must be unique within the run, because the client's session id is derived from it.
  PrimaryBackupClient(const Cluster& cluster, sim::Node& machine, int process,
                      const Options& options, const ClientOptions& client);

  /// Runs one operation. On timeout, a read returns `fail` because it has no effect, and any other
  /// operation returns `info`. An operation that names a server in `through` is sent only to that
  /// server.
  Outcome perform(const Operation& operation) override;

 private:
  /// An index into `Options::servers`.
  using Target = std::size_t;

  void choose_next(Target& target, const std::optional<ClientReply>& refusal) const;
  Outcome outcome_of(const ClientReply& reply) const;

  sim::Node& machine_;
  const Options options_;
  const ClientOptions client_;
  Target reader_;  // server to contact for reads
  Target writer_;  // server to contact for all other operations
  const std::uint64_t session_;
  std::uint64_t serial_ = 0;
};

}  // namespace ordeal::protocols::primary_backup
