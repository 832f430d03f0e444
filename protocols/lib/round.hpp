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

/// One round of parallel RPCs. It must be owned by a shared_ptr (see ask_all()), because the fibers
/// that wait for responses keep running after the caller has reached its quorum.
template <sim::Called Question>
class Round : public std::enable_shared_from_this<Round<Question>> {
 public:
  using Reply = typename Question::Reply;
  struct Answer {
    sim::NodeId from;
    Reply reply;
  };

  explicit Round(sim::Node& node) : node_(node), changed_(node) {}

  /// Sends `question` once to each node in `whom`, each call with the given timeout. Does not
  /// block.
  void ask(const std::vector<sim::NodeId>& whom, const Question& question, sim::Duration timeout) {
    pending_ += whom.size();
    for (const sim::NodeId to : whom) {
      node_.spawn("round", [self = this->shared_from_this(), to, question, timeout] {
        auto reply = self->node_.call(to, question, timeout);
        --self->pending_;
        if (reply) {
          self->answers_.push_back({to, std::move(*reply)});
        } else {
          self->silent_.push_back(to);
        }
        self->changed_.notify_all();
      });
    }
  }
  /// Adds a response without an RPC, typically the caller's own.
  void add(sim::NodeId from, Reply reply) { answers_.push_back({from, std::move(reply)}); }

  /// Blocks until there are `count` responses in total or all calls have finished. Returns true if
  /// there are at least `count` responses.
  bool wait_for(std::size_t count) {
    changed_.wait([&] { return answers_.size() >= count || pending_ == 0; });
    return answers_.size() >= count;
  }
  /// Blocks until every call has been answered or has timed out.
  void wait_for_all() {
    changed_.wait([&] { return pending_ == 0; });
  }

  /// Returns the responses so far, in arrival order.
  const std::vector<Answer>& answers() const { return answers_; }
  /// Returns the nodes whose calls have ended without a response.
  const std::vector<sim::NodeId>& silent() const { return silent_; }

 private:
  sim::Node& node_;
  sim::Condition changed_;
  std::size_t pending_ = 0;
  std::vector<Answer> answers_;
  std::vector<sim::NodeId> silent_;
};

/// Starts and returns a Round that sends `question` to each node in `whom`, using fibers of `node`.
/// Does not block.
template <sim::Called Question>
std::shared_ptr<Round<Question>> ask_all(sim::Node& node, const std::vector<sim::NodeId>& whom,
                                         const Question& question, sim::Duration timeout) {
  auto round = std::make_shared<Round<Question>>(node);
  round->ask(whom, question, timeout);
  return round;
}

}  // namespace ordeal::protocols
