#pragma once
// Performs the operations of the workloads through the client library of api.hpp.
//
// Values are strings. An integer is stored as decimal text, and a list as its elements separated by
// spaces. A read returns an integer if the text is one, and otherwise the text.

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/retry_transaction.hpp"
#include "protocols/systems/etcd/api.hpp"

namespace ordeal::protocols::etcd {

/// The settings that affect only the workload's clients.
struct WorkloadOptions {
  bool serializable_reads = false;
  bool uses_one_endpoint = false;
  sim::Duration lease_ttl = std::chrono::seconds(1);
};

class WorkloadClient final : public protocols::Client {
 public:
  WorkloadClient(sim::Node& machine, ProcessNumber process, const Config& config,
                 const WorkloadOptions& options, const ClientOptions& client);
  Outcome perform(const Operation& operation) override;

 private:
  Outcome dispatch(const Operation& operation);
  Outcome read(const std::string& key);
  Outcome write(const Operation& operation);
  Outcome acquire(const std::string& name);
  Outcome release(const std::string& name);
  Outcome watch(const Operation& operation);
  Outcome change(const Operation& operation);
  AttemptResult attempt_transaction(const Operation& operation, sim::Duration deadline);
  sim::Duration now() const { return etcd_->node().clock().monotonic(); }

  const WorkloadOptions options_;
  const ClientOptions client_;
  const sim::Duration rpc_timeout_;
  const std::shared_ptr<etcd::Client> etcd_;
  std::optional<Session> session_;
  std::map<std::string, Lock> locks_;  // by name
};

}  // namespace ordeal::protocols::etcd
