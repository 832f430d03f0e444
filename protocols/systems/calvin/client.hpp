#pragma once
// The Calvin client submits a transaction to the sequencer and collects the results from the
// schedulers that own its keys. Optionally, read-only transactions bypass the log and run as
// snapshot reads at a single log position.

#include <cstdint>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/calvin/messages.hpp"
#include "protocols/systems/calvin/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::calvin {

class CalvinClient final : public Client {
 public:
  /// `process` must be unique within the run, because the client's session id is derived from it.
  CalvinClient(sim::Node& machine, int process, const ClientOptions& client,
               const Options& options);

  /// Runs a transaction. A sequenced transaction executes even if the client stops waiting, so a
  /// timeout returns `info`, or `fail` if the transaction is read-only.
  /// REQUIRES: `operation` is a transaction.
  Outcome perform(const Operation& operation) override;

 private:
  Outcome snapshot_read(const std::vector<MicroOperation>& parts);
  Outcome execute(const std::vector<MicroOperation>& parts);

  sim::Node& machine_;
  const ClientOptions client_;
  const Options options_;
  const std::uint64_t session_;
  std::uint64_t serial_ = 0;
  Index position_ = 0;        // highest log position this client has observed
  sim::Duration deadline_{};  // deadline of the current operation
};

}  // namespace ordeal::protocols::calvin
