#pragma once
// Translates workload operations into Redis commands, and their replies into outcomes.

#include <string>
#include <vector>

#include "tools/backends/drivers/redis_connection.hpp"

namespace ordeal::tools {

struct RedisRequest {
  /// The commands, to be sent as one pipeline. The reply to the last one is the result.
  std::vector<RedisConnection::Command> commands;
  /// The Redis Cluster hash tag that determines the hash slot of all keys in the request. The keys
  /// of transactions share one hash tag, because Redis Cluster has no transactions across slots.
  std::string hash_tag;
};

/// Returns the commands that execute `operation` atomically. If `id` is not empty, the server saves
/// the result under `id` for an hour, and responds to a repeated request with the saved result.
RedisRequest redis_request(const protocols::Operation& operation, const std::string& workload,
                           const std::string& id);

/// Returns the outcome of `operation`, given the reply to the last command of its request.
/// REQUIRES: `reply` is not an error.
protocols::Outcome redis_outcome(const protocols::Operation& operation, const RedisReply& reply);

}  // namespace ordeal::tools
