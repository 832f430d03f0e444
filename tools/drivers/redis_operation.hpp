#pragma once
// The Redis commands of each operation of the workloads, and the meaning of their replies.

#include <string>
#include <vector>

#include "tools/drivers/redis_connection.hpp"

namespace ordeal::tools {

struct RedisRequest {
  std::vector<RedisConnection::Command>
      commands;  ///< to be pipelined; the last reply is the result
  /// All keys of the request are in the cluster's hash slot of this text. The keys of transactions
  /// share one hash tag, because Redis Cluster has no transactions across slots.
  std::string hash_tag;
};

/// The commands that execute `operation` atomically. If `id` is not empty, the server saves the
/// result under it for an hour, and answers a repeated request with the saved result.
RedisRequest redis_request(const protocols::Operation& operation, const std::string& workload,
                           const std::string& id);

/// The outcome for the last reply to such a request. REQUIRES: the reply is not an error.
protocols::Outcome redis_outcome(const protocols::Operation& operation, const RedisReply& reply);

}  // namespace ordeal::tools
