#pragma once
// Implements the reader and writer of ABD (Attiya, Bar-Noy and Dolev 1995). Every operation has two
// phases. Each phase sends a request to all replicas and waits for a majority, and any two
// majorities intersect.
// - A write queries for the greatest tag, then stores its value under a greater tag.
// - A read queries for the greatest tag, then writes that tag and value back before it returns.
//
// Without the write-back, the returned value might be on only a minority. A later read from a
// different majority could then return an older value.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/abd/messages.hpp"
#include "protocols/algorithms/abd/replica.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/lib/round.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::abd {

struct Options {
  std::vector<sim::NodeId> replicas;
  /// A phase is retried if no majority replies within this time. Must exceed one round trip plus
  /// one sync.
  sim::Duration round_timeout = std::chrono::milliseconds(100);
  Rules rules;
};

/// A client process that reads and writes ABD registers. Its number is the writer id in its tags.
class Process final : public ProtocolClient<Options> {
 public:
  Process(sim::Node& machine, ProcessNumber number, const Options& options,
          const ClientOptions& client);

  /// Performs `operation` and blocks until it completes or times out.
  /// - A read that gets no majority is `fail`: its write-back only propagates an existing write.
  /// - A write that times out is `fail` in phase 1, and `info` in phase 2, since it may take
  ///   effect.
  /// - An operation with `through` set is `fail`, because ABD has no coordinator.
  ///
  /// REQUIRES: `operation` is a read or a write.
  Outcome perform(const Operation& operation) override;

 private:
  Outcome read(const std::string& key);
  Outcome write(const std::string& key, std::int64_t value);
  std::optional<Tagged> query(const std::string& key);
  bool update(const std::string& key, const Tagged& tagged);
  template <class Request>
  std::shared_ptr<Round<Request>> call_majority(const Request& request);

  const std::size_t quorum_;
  std::uint64_t last_tag_number_ = 0;              // number of the last tag chosen
  std::map<std::string, std::uint64_t> in_doubt_;  // by key: tag number of the last write in doubt
};

}  // namespace ordeal::protocols::abd
