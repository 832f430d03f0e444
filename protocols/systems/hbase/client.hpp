#pragma once
// Translates the operations of the workloads into calls of the client library. A key is a row, or
// a column of a row as in "x_a". A cas is HBase's checkAndPut.
//
// HBase has no transactions. The client sends one as a batch, with one request for each sequence of
// reads or writes of the same row, so only those are atomic.

#include "protocols/api/client.hpp"
#include "protocols/systems/hbase/table.hpp"

namespace ordeal::protocols::hbase {

class WorkloadClient final : public Client {
 public:
  WorkloadClient(sim::Node& machine, Config config, ProcessNumber process,
                 const ClientOptions& options)
      : machine_(machine),
        config_(std::move(config)),
        timeout_(options.timeout),
        session_(machine, config_.zookeeper, 0),
        table_(machine, config_, session_, process, options.retries) {}
  Outcome perform(const Operation& operation) override;

 private:
  Outcome batch(const std::vector<MicroOperation>& parts, sim::Duration deadline);

  sim::Node& machine_;
  const Config config_;
  const sim::Duration timeout_;
  zookeeper::Session session_;
  Table table_;
};

}  // namespace ordeal::protocols::hbase
