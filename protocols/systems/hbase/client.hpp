#pragma once
// Translates the operations of the workloads into calls of the client library. A key is a row, or
// a column of a row as in "x_a". A cas is HBase's checkAndPut.
//
// HBase has no transactions. The client sends one as a batch, with one request for each sequence of
// reads or writes of the same row, so only those are atomic.

#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/hbase/table.hpp"

namespace ordeal::protocols::hbase {

class WorkloadClient final : public ProtocolClient<Config> {
 public:
  using ProtocolClient::ProtocolClient;
  Outcome perform(const Operation& operation) override;

 private:
  Outcome batch(const std::vector<MicroOperation>& parts);

  zookeeper::Session session_{machine_, options_.zookeeper, 0};
  Table table_{machine_, options_, session_, process_, client_.retries};
};

}  // namespace ordeal::protocols::hbase
