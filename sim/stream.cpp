#include "sim/stream.hpp"

#include <utility>

namespace ordeal::sim {

Stream::Stream(Node& node, NodeId server, std::uint16_t port)
    : Stream(node, node.transport().connect({server, port}, node.transport().ephemeral_port())) {}

Stream::Stream(Node& node, std::shared_ptr<Connection> connection)
    : node_(node), connection_(std::move(connection)), changed_(std::make_unique<Condition>(node)) {
  connection_->on_change = [changed = changed_.get()](unsigned) { changed->notify_all(); };
}

Stream::~Stream() {
  if (!connection_) return;
  connection_->on_change = nullptr;
  // In a crash, Transport::crash() decides whether the peer is notified.
  if (!node_.kernel().is_ending()) connection_->close();
}

std::optional<std::string> Stream::read(std::size_t limit, Duration timeout) {
  Connection& connection = *connection_;
  const auto has_input = [&] {
    return !connection.readable().empty() || connection.has_peer_closed();
  };
  changed_->wait(timeout,
                 [&] { return has_input() || connection.state() == Connection::State::closed; });
  if (!has_input()) return std::nullopt;
  std::string bytes(connection.readable().substr(0, limit));
  connection.consume(bytes.size());
  return bytes;
}

std::size_t Stream::write(std::string_view bytes, Duration timeout) {
  Connection& connection = *connection_;
  std::size_t written = 0;
  changed_->wait(timeout, [&] {
    if (connection.state() == Connection::State::connecting) return false;
    if (connection.state() == Connection::State::closed || connection.is_shut_down()) return true;
    written += connection.write(bytes.substr(written));
    return written == bytes.size();
  });
  return written;
}

Acceptor::Acceptor(Node& node, std::uint16_t port)
    : node_(node), changed_(node), listener_(node.transport().listen(port, Interfaces::all)) {
  require(listener_ != nullptr, "only one Acceptor may listen on a port");
  listener_->on_change = [this] { changed_.notify_all(); };
}

Stream Acceptor::accept() {
  changed_.wait([this] { return !listener_->pending.empty(); });
  if (listener_->pending.empty()) throw FiberKilled{};
  Stream stream(node_, std::move(listener_->pending.front()));
  listener_->pending.pop_front();
  return stream;
}

}  // namespace ordeal::sim
