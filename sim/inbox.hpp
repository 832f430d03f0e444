#pragma once
// Provides Inbox, which lets a fiber receive messages with a blocking call instead of through a
// handler. It suits sequential code, such as a loop that waits for the next token.

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "sim/node.hpp"

namespace ordeal::sim {

/// The type-erased base of Inbox. Each node keeps its inboxes in an intrusive linked list.
class AnyInbox {
 public:
  AnyInbox(const AnyInbox&) = delete;
  AnyInbox& operator=(const AnyInbox&) = delete;
  const PayloadType& type() const { return type_; }
  /// Queues a delivered message. Called by the node.
  virtual void put(Payload&& message, NodeId from) = 0;
  AnyInbox* next = nullptr;  ///< The next list element; managed by the node.

 protected:
  explicit AnyInbox(const PayloadType& type) : type_(type) {}
  ~AnyInbox() = default;

 private:
  const PayloadType& type_;
};

/// A received message and its sender.
template <class M>
struct Envelope {
  M message;
  NodeId from;
};

/// An unbounded queue of the messages of type M that a node receives. While the inbox exists, those
/// messages bypass the program's handlers. It should be owned by the program that reads it.
template <Described M>
class Inbox final : public AnyInbox {
 public:
  explicit Inbox(Node& node) : AnyInbox(payload_type<M>), node_(node) { node_.add_inbox(*this); }
  ~Inbox() { node_.remove_inbox(*this); }

  /// Blocks until a message is available, then removes and returns it. Messages are returned in
  /// arrival order.
  /// REQUIRES: no other fiber is waiting on this inbox.
  Envelope<M> receive() {
    while (size() == 0) {
      if (node_.kernel().is_ending()) {
        node_.kernel().abort_wait();
        return {};  // Called from a destructor during a crash.
      }
      wait();
    }
    return take();
  }
  /// Like receive(), but returns nullopt if no message arrives within `timeout` on the node's
  /// clock.
  std::optional<Envelope<M>> receive(Duration timeout) {
    if (size() == 0) {
      Kernel& kernel = node_.kernel();
      if (kernel.is_ending()) {
        kernel.abort_wait();
        return std::nullopt;
      }
      const EventHandle deadline =
          kernel.wake_at(kernel.now() + node_.clock().world_span(timeout), kernel.waiter());
      if (wait() == WakeReason::notified) kernel.cancel(deadline);
    }
    if (size() == 0) return std::nullopt;
    return take();
  }
  /// Returns the number of queued messages.
  std::size_t size() const { return messages_.size() - taken_; }

  void put(Payload&& message, NodeId from) override {
    messages_.emplace_back(std::move(message), from);
    if (reader_.fiber != nullptr) {
      const Waiter reader = std::exchange(reader_, Waiter{});
      node_.kernel().wake_now(reader, WakeReason::notified);
    }
  }

 private:
  WakeReason wait() {
    require(reader_.fiber == nullptr, "only one fiber at a time may read an inbox");
    reader_ = node_.kernel().waiter();
    const WakeReason why = node_.kernel().block();
    reader_ = Waiter{};
    return why;
  }
  Envelope<M> take() {
    const auto [message, from] = std::move(messages_[taken_++]);
    if (2 * taken_ >= messages_.size()) {
      messages_.erase(messages_.begin(), messages_.begin() + static_cast<std::ptrdiff_t>(taken_));
      taken_ = 0;
    }
    return {message.template get<M>(), from};
  }

  Node& node_;
  Waiter reader_;
  // Not a deque, which keeps moving to new memory even if it never holds more than one element.
  std::vector<std::pair<Payload, NodeId>> messages_;
  std::size_t taken_ = 0;  // Number of elements consumed from the front of messages_.
};

}  // namespace ordeal::sim
