// Implements TCP sockets on the node's Transport. Source: tcp(7).

#include <netinet/tcp.h>

#include <algorithm>

#include "sim/process/net/inet_socket.hpp"
#include "sim/process/net/tcp_info.hpp"

namespace ordeal::sim::process {
namespace {

int error_number(StreamError error) {
  constexpr int kNumbers[] = {0, ECONNREFUSED, ECONNRESET, EPIPE, ETIMEDOUT};
  return kNumbers[static_cast<std::size_t>(error)];
}

// Returns the client's record of a connection that has reached `host`. C++ clients use IPv4.
Ports::Handshake take_handshake(NetworkStack& host, const Connection& connection) {
  const SocketAddress& peer = connection.peer();
  if (NetworkStack* client = host.stack_of(host.kernel.node.world().node(peer.node))) {
    const auto entry =
        client->ports.handshakes.extract({peer.port, host.kernel.node.id(), connection.port()});
    if (entry) return entry.mapped();
  }
  return {{{IpAddress::of(peer.node, true), peer.port},
           {IpAddress::of(host.kernel.node.id(), true), connection.port()}}};
}

class TcpSocket final : public InetSocket {
 public:
  TcpSocket(NetworkStack& network, int socket_family)
      : InetSocket(network, socket_family, IPPROTO_TCP) {}
  ~TcpSocket() override {
    stop_listening();
    if (!connection_) return;
    connection_->on_change = nullptr;
    const auto setting = object_from<linger>(options[{SOL_SOCKET, SO_LINGER}]);
    setting.l_onoff != 0 && setting.l_linger == 0 ? connection_->abort() : connection_->close();
  }

  Result listen(int backlog) override {
    if (connection_) return -EINVAL;
    occupy_port();
    const std::vector<TcpSocket*> others = listeners_on(network(), local_.port);
    listener_ =
        others.empty() ? transport().listen(local_.port, Interfaces::all) : others[0]->listener_;
    if (!listener_) return -EADDRINUSE;
    kernel().scheduler.caller->process.listened_ports.insert(local_.port);
    network().listened_ports.insert(local_.port);
    listener_->on_change = [&host = network(), shared = listener_.get()] {
      hand_over(host, *shared);
    };
    backlog_ = std::min<std::size_t>(static_cast<unsigned>(backlog), SOMAXCONN);
    update_listener();
    apply_options();
    return 0;
  }

  Result accept(std::shared_ptr<Socket>& accepted) override {
    if (!listener_) return -EINVAL;
    if (pending_.empty()) return -EAGAIN;
    const auto [connection, handshake] = take_pending();
    const auto socket = std::make_shared<TcpSocket>(network(), family);
    socket->options = options;
    socket->receive_timeout = receive_timeout;
    socket->send_timeout = send_timeout;
    socket->has_reported_connection_ = true;
    socket->attach(connection, handshake.route.reversed());
    socket->statistics_.round_trip = handshake.round_trip;
    accepted = socket;
    return 0;
  }

  Result connect(const SocketName& name) override {
    if (is_unspecified(name)) return disconnect();
    if (listener_ || has_reported_connection_) return -EISCONN;
    if (connection_) return finish_connecting();
    Route route = route_to(name, local_.address);
    const auto& forwarded = kernel().options.forwarded_ports;
    if (route.to.address.is_loopback() && forwarded.contains(route.to.port) &&
        !transport().is_listening(route.to.port)) {
      const auto [node, port] = forwarded.at(route.to.port);
      route = route_to(IpEndpoint{IpAddress::of(node, true), port}, local_.address);
    }
    if (local_.port == 0) route.from.port = transport().ephemeral_port();
    const SocketAddress peer{node_at(route.to.address), route.to.port,
                             route.to.address.is_loopback()};
    network().ports.handshakes[{route.from.port, peer.node, peer.port}] = {route};
    handshake_start_ = now();
    attach(transport().connect(peer, route.from.port, connection_options()), route);
    deliver_locally();
    return -EINPROGRESS;
  }

  NodeId peer_node() const override { return peer_ ? node_at(peer_->address) : kNoNode; }

  Result shut_down(bool reading, bool writing) override {
    if (listener_) {
      if (reading) stop_listening();
    } else if (is(Connection::State::connecting)) {
      connection_->abort();
    } else if (is(Connection::State::established)) {
      if (writing) connection_->shut_down();
      is_read_shut_ |= reading;
      deliver_locally();
    } else {
      return -ENOTCONN;
    }
    changed(POLLIN | POLLOUT | POLLHUP);
    return 0;
  }

  std::uint32_t poll(Thread&) override {
    if (listener_) return pending_.empty() ? 0 : POLLIN;
    if (!connection_) return POLLOUT | POLLHUP | (error_ != 0 ? POLLERR : 0U);
    if (is(Connection::State::connecting)) return 0;
    const bool is_closed = is(Connection::State::closed);
    const bool input_ended = is_closed || is_read_shut_ || connection_->has_peer_closed();
    const bool output_ended = is_closed || connection_->is_shut_down();
    return (input_ended ? POLLIN | POLLRDHUP : 0U) | (readable_bytes() > 0 ? POLLIN : 0U) |
           (output_ended || !connection_->is_congested() ? POLLOUT : 0U) |
           (input_ended && output_ended ? POLLHUP : 0U) | (error_ != 0 ? POLLERR : 0U);
  }

  Result read(std::string& out, std::size_t limit, bool peek) override {
    if (!connection_) return error_ != 0 ? -take_error() : -ENOTCONN;
    out = connection_->readable().substr(0, limit);
    const bool has_input = readable_bytes() > 0;
    if (has_input && !peek) {
      connection_->consume(out.size());
      statistics_.read_bytes += out.size();
    }
    describe_read(has_input);
    if (has_input || connection_->has_peer_closed()) return std::ssize(out);
    if (is(Connection::State::closed)) return -take_error();
    return is_read_shut_ ? 0 : -EAGAIN;
  }

  Result send(std::string_view bytes, const Envelope&) override {
    if (const int error = take_error()) return -error;
    if (is(Connection::State::connecting)) return -EAGAIN;
    if (!is(Connection::State::established) || connection_->is_shut_down()) return -EPIPE;
    if (connection_->writable() == 0 && !bytes.empty()) return -EAGAIN;
    const std::size_t count = connection_->write(bytes);
    statistics_.written_bytes += count;
    statistics_.last_write = now();
    deliver_locally();
    return static_cast<Result>(count);
  }

  std::size_t readable_bytes() const override {
    return connection_ ? connection_->readable().size() : 0;
  }
  std::string peer_name(bool even_if_closed) const override {
    const bool has_peer = is(Connection::State::established) || (connection_ && even_if_closed);
    return has_peer ? peer_->name(family) : "";
  }
  bool is_listening() const override { return listener_ != nullptr; }
  std::size_t unsent_bytes() const override {
    return connection_ ? connection_->unacknowledged() : 0;
  }

  void apply_options() override {
    if (connection_) connection_->set_options(connection_options());
    if (listener_) listener_->options = connection_options();
  }
  std::optional<std::string> computed_option(int level, int name) const override {
    if (level != IPPROTO_TCP || name != TCP_INFO) return InetSocket::computed_option(level, name);
    if (connection_) return connection_info(*connection_, statistics_, now());
    return listener_ ? idle_info(TCP_LISTEN, pending_.size(), backlog_)
                     : idle_info(TCP_CLOSE, 0, 0);
  }

 private:
  using Pending = std::pair<std::shared_ptr<Connection>, Ports::Handshake>;

  bool is_receiving() const override { return is_listening(); }
  bool is(Connection::State state) const { return connection_ && connection_->state() == state; }
  Time now() const { return kernel().node.world().now(); }

  ConnectionOptions connection_options() const {
    using std::chrono::seconds;
    ConnectionOptions tuned;
    tuned.keep_alive = is_set(SOL_SOCKET, SO_KEEPALIVE);
    tuned.keep_alive_idle = seconds(option(IPPROTO_TCP, TCP_KEEPIDLE, kKeepAliveIdleSeconds));
    tuned.keep_alive_interval =
        seconds(option(IPPROTO_TCP, TCP_KEEPINTVL, kKeepAliveIntervalSeconds));
    tuned.keep_alive_probes = option(IPPROTO_TCP, TCP_KEEPCNT, kKeepAliveProbes);
    tuned.user_timeout = std::chrono::milliseconds(option(IPPROTO_TCP, TCP_USER_TIMEOUT, 0));
    tuned.send_buffer_bytes =
        static_cast<std::size_t>(option(SOL_SOCKET, SO_SNDBUF, kSocketBufferBytes));
    tuned.receive_buffer_bytes =
        static_cast<std::size_t>(option(SOL_SOCKET, SO_RCVBUF, kSocketBufferBytes));
    return tuned;
  }

  void describe_read(bool has_input) {
    received_controls.clear();
    if (has_input) add_timestamp(arrival_);
    if (!is_set(IPPROTO_TCP, TCP_INQ)) return;
    // The end of the stream counts as a byte, so that the program reads again.
    const std::size_t left =
        std::max<std::size_t>(readable_bytes(), connection_->has_peer_closed());
    received_controls.push_back({IPPROTO_TCP, TCP_CM_INQ, bytes_of(static_cast<int>(left))});
  }

  // Listening. All listeners on a port share one Listener, which holds all their connections.

  static std::vector<TcpSocket*> listeners_on(NetworkStack& host, std::uint16_t port) {
    std::vector<TcpSocket*> listeners;
    for (InetSocket* socket : sockets_on(host, IPPROTO_TCP, port)) {
      if (socket->is_listening()) listeners.push_back(static_cast<TcpSocket*>(socket));
    }
    return listeners;
  }

  void update_listener() const {
    std::size_t places = 0;
    int interfaces = 0;
    for (const TcpSocket* socket : listeners_on(network(), local_.port)) {
      const IpAddress& address = socket->local_.address;
      interfaces |= static_cast<int>(address.is_any()        ? Interfaces::all
                                     : address.is_loopback() ? Interfaces::loopback
                                                             : Interfaces::external);
      places += socket->backlog_ + 1;
      socket->listener_->interfaces = static_cast<Interfaces>(interfaces);
      socket->listener_->backlog = places - 1;
    }
  }

  // Assigns the newest connection of `shared` to a socket.
  static void hand_over(NetworkStack& host, Listener& shared) {
    const std::shared_ptr<Connection> connection = shared.pending.back();
    const Ports::Handshake handshake = take_handshake(host, *connection);
    if (auto* socket = static_cast<TcpSocket*>(receiver_of(host, IPPROTO_TCP, handshake.route))) {
      socket->pending_.emplace_back(connection, handshake);
      return socket->changed(POLLIN);
    }
    shared.pending.pop_back();
    // The connection can send a reset only when it has finished processing the handshake.
    Kernel& kernel = host.kernel.node.kernel();
    kernel.at(kernel.now(), [weak = std::weak_ptr(connection)] {
      if (const auto unwanted = weak.lock()) unwanted->abort();
    });
  }

  Pending take_pending() {
    Pending oldest = std::move(pending_.front());
    pending_.pop_front();
    const auto entry = std::ranges::find(listener_->pending, oldest.first);
    if (entry != listener_->pending.end()) listener_->pending.erase(entry);  // Not after a crash.
    return oldest;
  }

  void stop_listening() {
    if (!listener_) return;
    while (!pending_.empty()) take_pending().first->abort();
    listener_.reset();
    update_listener();
  }

  // Connecting

  void attach(std::shared_ptr<Connection> connection, const Route& route) {
    require(!connection_ && !listener_, "only an unused TCP socket gets a connection");
    connection_ = std::move(connection);
    local_ = route.from;
    peer_ = route.to;
    error_ = error_number(connection_->take_error());
    statistics_ = {.last_write = now(), .last_arrival = now()};
    arrival_ = wall_time();
    connection_->on_change = [this](unsigned changes) { on_change(changes); };
    apply_options();
  }

  void on_change(unsigned changes) {
    if (const auto start = std::exchange(handshake_start_, std::nullopt)) end_handshake(*start);
    if (const int error = error_number(connection_->take_error())) error_ = error;
    if (changes == kReadable) {
      statistics_.last_arrival = now();
      statistics_.has_closed_first = connection_->is_shut_down();
      arrival_ = wall_time();
    }
    const bool has_ended = is(Connection::State::closed) || connection_->has_peer_closed();
    changed(((changes & kReadable) != 0 ? POLLIN : 0U) |
            ((changes & kWritable) != 0 ? POLLOUT : 0U) | (has_ended ? POLLHUP : 0U));
  }

  // The peer's Transport answers a handshake if any socket listens on the port. If none listens on
  // the address, the answer is treated as the reset that Linux would have sent in its place.
  void end_handshake(Time start) {
    if (!is(Connection::State::established)) return;
    const SocketAddress& peer = connection_->peer();
    const Route route{local_, *peer_};
    // The first retransmission comes after a second and makes the sample ambiguous (RFC 6298).
    if (now() - start < std::chrono::seconds(1)) statistics_.round_trip = now() - start;
    network().ports.handshakes[{local_.port, peer.node, peer.port}] = {route,
                                                                       statistics_.round_trip};
    NetworkStack* server = network().stack_of(kernel().node.world().node(peer.node));
    if (server == nullptr || listeners_on(*server, peer.port).empty()) return;
    if (receiver_of(*server, IPPROTO_TCP, route) != nullptr) return;
    error_ = ECONNREFUSED;
    connection_->abort();
  }

  // A second connect() reports the outcome of the first. After a failure, the socket can try again.
  Result finish_connecting() {
    if (is(Connection::State::connecting)) return -EALREADY;
    const bool was_refused = error_ == ECONNREFUSED || error_ == ETIMEDOUT;
    has_reported_connection_ = !was_refused && (is(Connection::State::established) || error_ != 0);
    if (has_reported_connection_) return 0;
    const int error = take_error();
    disconnect();
    return error != 0 ? -error : -ECONNABORTED;
  }

  Result disconnect() {
    stop_listening();
    if (!connection_) return 0;
    connection_->on_change = nullptr;
    if (is(Connection::State::established)) error_ = ECONNRESET;
    std::exchange(connection_, nullptr)->abort();
    has_reported_connection_ = is_read_shut_ = false;
    forget_peer();
    changed(POLLIN | POLLOUT | POLLHUP);
    return 0;
  }

  // In Linux, a segment for the same machine has arrived when the call that sent it returns. The
  // Network delivers such segments 1 ns apart, so the processor waits long enough for 100 of them.
  void deliver_locally() const {
    if (connection_->peer().node != own_node()) return;
    kernel().scheduler.defer(
        [&node = kernel().node] { node.sleep(std::chrono::nanoseconds(100)); });
  }

  std::shared_ptr<Listener> listener_;
  std::deque<Pending> pending_;
  std::size_t backlog_ = 0;
  std::shared_ptr<Connection> connection_;
  std::optional<Time> handshake_start_;  // Only while connecting.
  TcpStatistics statistics_;
  Duration arrival_{};  // The time of day at which data last arrived.
  bool has_reported_connection_ = false;
  bool is_read_shut_ = false;
};

}  // namespace

std::shared_ptr<Socket> make_tcp_socket(NetworkStack& network, int family) {
  return std::make_shared<TcpSocket>(network, family);
}

}  // namespace ordeal::sim::process
