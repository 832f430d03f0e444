#include "sim/net/transport.hpp"

#include <utility>

#include "sim/world.hpp"

namespace ordeal::sim {
namespace {

// Segment::endpoint of a datagram, and of the reset that reports a closed UDP port.
constexpr std::uint64_t kNoEndpoint = 0;

Interfaces interface_of(const SocketAddress& peer) {
  return peer.is_loopback ? Interfaces::loopback : Interfaces::external;
}

// Returns the socket that is open on `port` on one of `interfaces`, or null.
template <class Socket>
std::shared_ptr<Socket> find_port(const std::multimap<std::uint16_t, std::weak_ptr<Socket>>& ports,
                                  std::uint16_t port, Interfaces interfaces) {
  for (auto [entry, end] = ports.equal_range(port); entry != end; ++entry) {
    std::shared_ptr<Socket> socket = entry->second.lock();
    if (!socket) continue;
    if (static_cast<int>(socket->interfaces) & static_cast<int>(interfaces)) return socket;
  }
  return nullptr;
}

template <class Socket>
std::shared_ptr<Socket> open_port(std::multimap<std::uint16_t, std::weak_ptr<Socket>>& ports,
                                  std::uint16_t port, Interfaces interfaces) {
  if (find_port(ports, port, interfaces)) return nullptr;
  std::erase_if(ports, [](const auto& entry) { return entry.second.expired(); });
  auto socket = std::make_shared<Socket>();
  socket->interfaces = interfaces;
  ports.emplace(port, socket);
  return socket;
}

}  // namespace

void Listener::reset_pending() {
  for (const std::shared_ptr<Connection>& connection : pending) connection->abort();
  pending.clear();
}

std::uint16_t Transport::ephemeral_port() {
  constexpr std::uint64_t kFirst = 32768, kCount = 28232;  // ip_local_port_range
  while (true) {
    const auto port = static_cast<std::uint16_t>(kFirst + ports_taken_++ % kCount);
    if (!is_listening(port) && !find_port(datagram_ports_, port, Interfaces::all)) return port;
  }
}

bool Transport::is_listening(std::uint16_t port, Interfaces interfaces) const {
  return find_port(listeners_, port, interfaces) != nullptr;
}

std::shared_ptr<Listener> Transport::listen(std::uint16_t port, Interfaces interfaces) {
  return open_port(listeners_, port, interfaces);
}

std::shared_ptr<Connection> Transport::connect(SocketAddress peer, std::uint16_t port,
                                               const ConnectionOptions& options) {
  const std::uint64_t endpoint = std::uint64_t{node_.value} << 40 | ++connections_made_ << 1;
  auto connection = std::make_shared<Connection>(*this, endpoint, port, peer);
  connections_[endpoint] = connection;
  connection->open(Connection::State::connecting, options);
  return connection;
}

std::shared_ptr<DatagramPort> Transport::bind(std::uint16_t port, Interfaces interfaces) {
  return open_port(datagram_ports_, port, interfaces);
}

void Transport::send_datagram(std::uint16_t port, SocketAddress to, std::string bytes) {
  send(to.node, {SegmentKind::datagram, kNoEndpoint, port, to.port, to.is_loopback, 0, 0, 0,
                 std::move(bytes)});
}

void Transport::stagger(Duration delay_max, const std::string& name) {
  constexpr std::uint64_t kFirstSegmentsMax = 5;
  // Delivers the backlog up to its `count`-th segment with data, and keeps any rest deferred.
  const auto release_first = [this](std::uint64_t endpoint, std::uint64_t count) {
    auto backlog = deferred_.extract(endpoint);
    if (!backlog) return;
    auto& segments = backlog.mapped();
    auto next = segments.begin();
    for (; next != segments.end() && count > 0 && !is_paused(); ++next) {
      count -= next->second.bytes.empty() ? 0 : 1;
      receive(next->first, next->second);
    }
    segments.erase(segments.begin(), next);
    if (!segments.empty()) deferred_.insert(std::move(backlog));
  };
  std::uint64_t number = 0;
  for (const auto& entry : connections_) {
    const std::uint64_t endpoint = entry.first;
    const std::string decision = name + "/connection/" + std::to_string(++number);
    const std::string split = decision + "/first_segments";
    Duration delay = kernel_.decisions().duration(
        Name::parse(decision), Distribution::uniform({}, delay_max), [&] { return decision; });
    const std::uint64_t count =
        kernel_.decisions().index(Name::parse(split), kFirstSegmentsMax + 1, [&] { return split; });
    deferred_[endpoint];
    if (count != 0) {
      kernel_.at(kernel_.now() + std::exchange(delay, delay_max),
                 [=] { release_first(endpoint, count); });
    }
    kernel_.at(kernel_.now() + delay, [this, endpoint] { release_deferred(endpoint); });
  }
}

// If the node has been paused again, the peer retransmits.
void Transport::release_deferred(std::uint64_t endpoint) {
  const auto waiting = deferred_.extract(endpoint);
  if (!waiting || is_paused()) return;
  for (const auto& [from, segment] : waiting.mapped()) receive(from, segment);
}

void Transport::receive(NodeId from, const Segment& segment) {
  const SocketAddress peer{from, segment.source_port, segment.is_loopback};
  if (segment.endpoint == kNoEndpoint) return receive_datagram(peer, segment);
  const std::uint64_t endpoint = segment.endpoint ^ 1;
  if (const auto waiting = deferred_.find(endpoint); waiting != deferred_.end())
    return waiting->second.push_back({from, segment});
  if (const auto found = connections_.find(endpoint); found != connections_.end()) {
    return std::shared_ptr(found->second)->receive(segment);  // The copy keeps it alive.
  }
  const auto listener = find_port(listeners_, segment.port, interface_of(peer));
  if (segment.kind != SegmentKind::syn || !listener) return refuse(from, segment);
  if (listener->pending.size() > listener->backlog) return;
  auto connection = std::make_shared<Connection>(*this, endpoint, segment.port, peer);
  connections_[endpoint] = connection;
  connection->open(Connection::State::accepting, listener->options);
}

void Transport::receive_datagram(const SocketAddress& from, const Segment& segment) {
  const auto port = find_port(datagram_ports_, segment.port, interface_of(from));
  if (!port) return refuse(from.node, segment);
  if (segment.kind == SegmentKind::reset) {
    if (port->on_refused) port->on_refused(from);
  } else if (port->queued.size() < DatagramPort::kQueuedMax) {
    port->queued.push_back({from, segment.bytes});
    if (port->on_change) port->on_change();
  }
}

void Transport::refuse(NodeId from, const Segment& segment) {
  if (segment.kind == SegmentKind::reset) return;
  const std::uint64_t endpoint = segment.endpoint == kNoEndpoint ? 0 : segment.endpoint ^ 1;
  send(from, {SegmentKind::reset, endpoint, segment.port, segment.source_port, segment.is_loopback,
              0, 0, 0, ""});
}

bool Transport::offer(const std::shared_ptr<Connection>& connection) {
  const auto listener = find_port(listeners_, connection->port(), interface_of(connection->peer()));
  if (!listener) {
    connection->send(SegmentKind::reset);
    connection->abort();
    return false;
  }
  if (listener->pending.size() > listener->backlog) return false;
  listener->pending.push_back(connection);
  if (listener->on_change) listener->on_change();
  return true;
}

void Transport::crash() {
  for (const auto& [port, weak] : listeners_) {
    if (const std::shared_ptr<Listener> listener = weak.lock()) listener->reset_pending();
  }
  listeners_.clear();
  deferred_.clear();
  datagram_ports_.clear();
  const bool is_machine_running = kernel_.machine(node_).refuses_calls;
  for (const auto& [endpoint, connection] : std::map(connections_)) {
    connection->on_change = nullptr;
    if (is_machine_running) {
      connection->close();
    } else {
      connection->finish(StreamError::none);
    }
  }
}

bool Transport::is_paused() const { return kernel_.machine(node_).paused; }

void Transport::record_read(NodeId peer) { last_reads_[peer] = kernel_.now(); }

std::optional<Time> Transport::last_read(NodeId peer) const {
  const auto found = last_reads_.find(peer);
  return found == last_reads_.end() ? std::nullopt : std::optional(found->second);
}

void Transport::send(NodeId to, Segment segment) {
  const Machine& machine = kernel_.machine(node_);
  if (!machine.up && !machine.refuses_calls) return;
  kernel_.world->network().send(node_, to, segment_payload(std::move(segment)),
                                CallTag{CallTag::kSegment});
}

}  // namespace ordeal::sim
