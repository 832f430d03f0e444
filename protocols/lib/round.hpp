#pragma once
// Sends one request to several nodes in parallel and collects the responses as they arrive. This is
// the basic step of quorum protocols.

#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols {

/// One round of parallel RPCs. It must be owned by a shared_ptr (see call_all()), because the
/// fibers that wait for responses keep running after the caller has reached its quorum.
template <sim::RpcRequest Message>
class Round : public std::enable_shared_from_this<Round<Message>> {
 public:
  using Reply = typename Message::Reply;
  struct Response {
    sim::NodeId from;
    Reply reply;
  };

  explicit Round(sim::Node& node) : node_(node), changed_(node) {}

  /// Sends `request` once to each node in `targets`, each call with the given timeout. Does not
  /// block.
  void call(const std::vector<sim::NodeId>& targets, const Message& request,
            sim::Duration timeout) {
    pending_ += targets.size();
    for (const sim::NodeId to : targets) {
      node_.spawn("round", [self = this->shared_from_this(), to, request, timeout] {
        auto reply = self->node_.call(to, request, timeout);
        --self->pending_;
        if (reply) {
          self->responses_.push_back({to, std::move(*reply)});
        } else {
          self->unresponsive_.push_back(to);
        }
        self->changed_.notify_all();
      });
    }
  }
  /// Adds a response without an RPC, typically the caller's own.
  void add(sim::NodeId from, Reply reply) { responses_.push_back({from, std::move(reply)}); }

  /// Blocks until there are `count` responses in total or all calls have finished. Returns true if
  /// there are at least `count` responses.
  bool wait_for(std::size_t count) {
    changed_.wait([&] { return responses_.size() >= count || pending_ == 0; });
    return responses_.size() >= count;
  }
  /// Blocks until every call has been answered or has timed out.
  void wait_for_all() {
    changed_.wait([&] { return pending_ == 0; });
  }

  /// Returns the responses so far, in arrival order.
  const std::vector<Response>& responses() const { return responses_; }
  /// Returns the nodes whose calls have ended without a response.
  const std::vector<sim::NodeId>& unresponsive() const { return unresponsive_; }

 private:
  sim::Node& node_;
  sim::Condition changed_;
  std::size_t pending_ = 0;
  std::vector<Response> responses_;
  std::vector<sim::NodeId> unresponsive_;
};

/// Starts and returns a Round that sends `request` to each node in `targets`, using fibers of
/// `node`. Does not block.
template <sim::RpcRequest Message>
std::shared_ptr<Round<Message>> call_all(sim::Node& node, const std::vector<sim::NodeId>& targets,
                                         const Message& request, sim::Duration timeout) {
  auto round = std::make_shared<Round<Message>>(node);
  round->call(targets, request, timeout);
  return round;
}

}  // namespace ordeal::protocols
