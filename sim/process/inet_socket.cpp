// Implements TCP and UDP sockets on the node's Transport.

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <cstring>

#include "sim/net/transport.hpp"
#include "sim/process/socket.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kDatagramBytesMax = 65507;

int error_number(StreamError error) {
  constexpr int kNumbers[] = {0, ECONNREFUSED, ECONNRESET, EPIPE, ETIMEDOUT};
  return kNumbers[static_cast<std::size_t>(error)];
}

std::string inet_name(std::uint32_t address, std::uint16_t port) {
  const sockaddr_in name{AF_INET, htons(port), {htonl(address)}, {}};
  return {reinterpret_cast<const char*>(&name), sizeof name};
}

std::string inet_name(const SocketAddress& peer) {
  return inet_name(peer.is_loopback ? INADDR_LOOPBACK : ip_address_of(peer.node), peer.port);
}

// Holds the local address, and translates the addresses of the program.
class InetSocket : public Socket {
 public:
  InetSocket(System& system, int socket_kind) : Socket(system, AF_INET, socket_kind) {}
  std::string local_name() const override { return inet_name(address_, port_); }

 protected:
  Transport& transport() const { return system().node().transport(); }

  Result parse(const SocketName& name, SocketAddress& out, bool& is_any) const {
    sockaddr_in parsed{};
    if (name.bytes.size() < sizeof parsed) return -EINVAL;
    std::memcpy(&parsed, name.bytes.data(), sizeof parsed);
    if (parsed.sin_family != AF_INET) return -EAFNOSUPPORT;
    const std::uint32_t address = ntohl(parsed.sin_addr.s_addr);
    is_any = address == INADDR_ANY;
    const bool is_loopback = is_any || address >> 24 == IN_LOOPBACKNET;
    const NodeId node = is_loopback ? system().node().id() : NodeId{address - ip_address_of({0})};
    out = {node, ntohs(parsed.sin_port), is_loopback};
    return node.value < system().node().world().node_count() ? 0 : -ENETUNREACH;
  }
  Result parse_peer(const SocketName& name, SocketAddress& peer) const {
    bool is_any = false;
    return parse(name, peer, is_any);
  }

  Result set_local_address(const SocketName& name) {
    SocketAddress local;
    bool is_any = false;
    const Result parsed = parse(name, local, is_any);
    if (parsed != 0 && parsed != -ENETUNREACH) return parsed;
    if (local.node != system().node().id()) return -EADDRNOTAVAIL;
    if (port_ != 0) return -EINVAL;
    address_ = is_any              ? INADDR_ANY
               : local.is_loopback ? INADDR_LOOPBACK
                                   : ip_address_of(local.node);
    port_ = local.port;
    ensure_port();
    return 0;
  }
  void ensure_port() {
    if (port_ == 0) port_ = transport().ephemeral_port();
  }
  void take_address_towards(const SocketAddress& peer) {
    address_ = peer.is_loopback ? INADDR_LOOPBACK : ip_address_of(system().node().id());
  }
  Interfaces interfaces() const {
    if (address_ == INADDR_ANY) return Interfaces::all;
    return address_ == INADDR_LOOPBACK ? Interfaces::loopback : Interfaces::external;
  }

  std::uint32_t address_ = INADDR_ANY;
  std::uint16_t port_ = 0;
};

class TcpSocket final : public InetSocket {
 public:
  explicit TcpSocket(System& system) : InetSocket(system, SOCK_STREAM) {}
  ~TcpSocket() override {
    if (listener_) listener_->on_change = nullptr;
    if (!connection_) return;
    connection_->on_change = nullptr;
    const linger abortive{1, 0};
    const std::string& setting = options[{SOL_SOCKET, SO_LINGER}];
    const bool aborts = setting == std::string_view(reinterpret_cast<const char*>(&abortive), 8);
    aborts ? connection_->abort() : connection_->close();
  }

  Result bind(const SocketName& name) override {
    if (const Result error = set_local_address(name)) return error;
    if (!transport().is_listening(port_, interfaces()) && !is_port_reserved()) {
      system().bound_sockets.push_back(weak_from_this());
      return 0;
    }
    if (option(SOL_SOCKET, SO_REUSEPORT, 0) != 0) {
      system().report_unsupported("several listeners on one port with SO_REUSEPORT (refused)");
    }
    port_ = 0;
    return -EADDRINUSE;
  }

  Result listen(int backlog) override {
    if (connection_) return -EINVAL;
    ensure_port();
    if (!listener_) listener_ = transport().listen(port_, interfaces());
    if (!listener_) return -EADDRINUSE;
    listener_->backlog = std::min<std::size_t>(static_cast<unsigned>(backlog), SOMAXCONN);
    listener_->on_change = [this] { changed(POLLIN); };
    apply_options();
    return 0;
  }

  Result accept(std::shared_ptr<Socket>& accepted) override {
    if (!listener_) return -EINVAL;
    if (listener_->pending.empty()) return -EAGAIN;
    const auto socket = std::make_shared<TcpSocket>(system());
    socket->options = options;
    socket->receive_timeout = receive_timeout;
    socket->send_timeout = send_timeout;
    socket->port_ = port_;
    socket->has_reported_connection_ = true;
    socket->attach(std::move(listener_->pending.front()));
    listener_->pending.pop_front();
    accepted = socket;
    return 0;
  }

  Result connect(const SocketName& name) override {
    if (listener_ || has_reported_connection_) return -EISCONN;
    if (connection_) return finish_connecting();
    SocketAddress peer;
    if (const Result error = parse_peer(name, peer)) return error;
    ensure_port();
    attach(transport().connect(peer, port_, connection_options()));
    return -EINPROGRESS;
  }

  Result shut_down(bool reading, bool writing) override {
    if (listener_) {
      if (reading) listener_.reset();
    } else if (is(Connection::State::connecting)) {
      connection_->abort();
    } else if (is(Connection::State::established)) {
      if (writing) connection_->shut_down();
      is_read_shut_ |= reading;
    } else {
      return -ENOTCONN;
    }
    changed(POLLIN | POLLOUT | POLLHUP);
    return 0;
  }

  std::uint32_t poll(Thread&) override {
    if (listener_) return listener_->pending.empty() ? 0 : POLLIN;
    if (!connection_) return POLLOUT | POLLHUP;
    if (is(Connection::State::connecting)) return 0;
    const bool is_closed = is(Connection::State::closed);
    const bool input_ended = is_closed || is_read_shut_ || connection_->has_peer_closed();
    const bool output_ended = is_closed || connection_->is_shut_down();
    return (input_ended ? POLLIN | POLLRDHUP : 0U) | (readable_bytes() > 0 ? POLLIN : 0U) |
           (output_ended || !connection_->is_congested() ? POLLOUT : 0U) |
           (input_ended && output_ended ? POLLHUP : 0U) |
           (connection_->error() != StreamError::none ? POLLERR : 0U);
  }

  Result read(std::string& out, std::size_t limit, bool peek) override {
    if (!connection_) return -ENOTCONN;
    if (readable_bytes() > 0) {
      out = connection_->readable().substr(0, limit);
      if (!peek) connection_->consume(out.size());
      return static_cast<Result>(out.size());
    }
    if (connection_->has_peer_closed()) return 0;
    if (is(Connection::State::closed)) return -take_error();
    return is_read_shut_ ? 0 : -EAGAIN;
  }

  Result write(std::string_view bytes) override {
    if (const int error = take_error()) return -error;
    if (is(Connection::State::connecting)) return -EAGAIN;
    if (!is(Connection::State::established) || connection_->is_shut_down()) return -EPIPE;
    if (connection_->writable() == 0 && !bytes.empty()) return -EAGAIN;
    return static_cast<Result>(connection_->write(bytes));
  }

  std::size_t readable_bytes() const override {
    return connection_ ? connection_->readable().size() : 0;
  }
  std::string peer_name(bool even_if_closed) const override {
    const bool has_peer = is(Connection::State::established) || (connection_ && even_if_closed);
    return has_peer ? inet_name(connection_->peer()) : "";
  }
  int take_error() override { return connection_ ? error_number(connection_->take_error()) : 0; }
  bool is_listening() const override { return listener_ != nullptr; }
  std::size_t unsent_bytes() const override {
    return connection_ ? connection_->unacknowledged() : 0;
  }

  void apply_options() override {
    if (connection_) connection_->set_options(connection_options());
    if (listener_) listener_->options = connection_options();
  }

 private:
  ConnectionOptions connection_options() const {
    using std::chrono::seconds;
    ConnectionOptions tuned;
    tuned.keep_alive = option(SOL_SOCKET, SO_KEEPALIVE, 0) != 0;
    tuned.keep_alive_idle = seconds(option(IPPROTO_TCP, TCP_KEEPIDLE, 7200));
    tuned.keep_alive_interval = seconds(option(IPPROTO_TCP, TCP_KEEPINTVL, 75));
    tuned.keep_alive_probes = option(IPPROTO_TCP, TCP_KEEPCNT, 9);
    tuned.user_timeout = std::chrono::milliseconds(option(IPPROTO_TCP, TCP_USER_TIMEOUT, 0));
    tuned.send_buffer_bytes = static_cast<std::size_t>(option(SOL_SOCKET, SO_SNDBUF, 256 * 1024));
    tuned.receive_buffer_bytes =
        static_cast<std::size_t>(option(SOL_SOCKET, SO_RCVBUF, 256 * 1024));
    return tuned;
  }

  // Returns true if another socket is bound to this one's port, and one of them does not share it.
  bool is_port_reserved() {
    std::erase_if(system().bound_sockets, [](const auto& weak) { return weak.expired(); });
    return std::ranges::any_of(system().bound_sockets, [this](const std::weak_ptr<Socket>& weak) {
      const auto other = std::static_pointer_cast<TcpSocket>(weak.lock());
      const auto both_set = [&](int name) {
        return option(SOL_SOCKET, name, 0) != 0 && other->option(SOL_SOCKET, name, 0) != 0;
      };
      const bool overlaps =
          address_ == other->address_ || address_ == INADDR_ANY || other->address_ == INADDR_ANY;
      return other->port_ == port_ && overlaps && !both_set(SO_REUSEADDR) &&
             !both_set(SO_REUSEPORT);
    });
  }

  bool is(Connection::State state) const { return connection_ && connection_->state() == state; }

  void attach(std::shared_ptr<Connection> connection) {
    require(!connection_ && !listener_, "only an unused TCP socket gets a connection");
    connection_ = std::move(connection);
    take_address_towards(connection_->peer());
    connection_->on_change = [this](unsigned changes) {
      const bool has_ended = is(Connection::State::closed) || connection_->has_peer_closed();
      changed(((changes & kReadable) != 0 ? POLLIN : 0U) |
              ((changes & kWritable) != 0 ? POLLOUT : 0U) | (has_ended ? POLLHUP : 0U));
    };
    apply_options();
  }

  // A second connect() reports the outcome of the first. After a failure, the socket can try again.
  Result finish_connecting() {
    if (is(Connection::State::connecting)) return -EALREADY;
    const bool was_refused = connection_->error() == StreamError::refused ||
                             connection_->error() == StreamError::timed_out;
    has_reported_connection_ = !was_refused && (is(Connection::State::established) ||
                                                connection_->error() != StreamError::none);
    if (has_reported_connection_) return 0;
    const int error = take_error();
    connection_.reset();
    return error != 0 ? -error : -ECONNABORTED;
  }

  std::shared_ptr<Listener> listener_;
  std::shared_ptr<Connection> connection_;
  bool has_reported_connection_ = false;
  bool is_read_shut_ = false;
};

class UdpSocket final : public InetSocket {
 public:
  explicit UdpSocket(System& system) : InetSocket(system, SOCK_DGRAM) {}

  Result bind(const SocketName& name) override {
    const Result error = set_local_address(name);
    return error != 0 ? error : open();
  }

  Result connect(const SocketName& name) override {
    if (name.bytes.size() >= 2 && name.bytes[0] == AF_UNSPEC) {
      peer_.reset();
      return 0;
    }
    SocketAddress peer;
    if (const Result error = parse_peer(name, peer)) return error;
    open();
    peer_ = peer;
    take_address_towards(peer);
    return 0;
  }

  Result shut_down(bool reading, bool writing) override {
    is_read_shut_ |= reading;
    is_write_shut_ |= writing;
    changed(POLLIN);
    return peer_ ? 0 : -ENOTCONN;
  }

  std::uint32_t poll(Thread&) override {
    return POLLOUT | (has_input() || is_read_shut_ ? POLLIN : 0U) | (error_ != 0 ? POLLERR : 0U);
  }

  Result read(std::string& out, std::size_t limit, bool peek) override {
    if (const int error = take_error()) return -error;
    if (!has_input()) return is_read_shut_ ? 0 : -EAGAIN;
    const std::size_t size = readable_bytes();
    out = open_port_->queued.front().bytes.substr(0, limit);
    if (!peek) open_port_->queued.pop_front();
    return static_cast<Result>(size);
  }

  Result write(std::string_view bytes) override {
    return peer_ ? send(bytes, *peer_) : -EDESTADDRREQ;
  }
  Result send_to(std::string_view bytes, const SocketName& name) override {
    SocketAddress peer;
    const Result error = parse_peer(name, peer);
    if (error == -ENETUNREACH && (name.bytes[4] & 0xe0) == 0xe0) {
      system().report_unsupported("UDP multicast and broadcast (refused)");
    }
    return error != 0 ? error : send(bytes, peer);
  }

  std::size_t readable_bytes() const override {
    return has_input() ? open_port_->queued.front().bytes.size() : 0;
  }
  std::string peer_name(bool) const override { return peer_ ? inet_name(*peer_) : ""; }
  std::string sender_name() const override {
    return has_input() ? inet_name(open_port_->queued.front().from) : "";
  }
  int take_error() override { return std::exchange(error_, 0); }

 private:
  bool has_input() const { return open_port_ && !open_port_->queued.empty(); }
  bool is_peer(const SocketAddress& address) const {
    return peer_ && peer_->node == address.node && peer_->port == address.port;
  }

  Result open() {
    if (open_port_) return 0;
    ensure_port();
    open_port_ = transport().bind(port_, interfaces());
    if (!open_port_) {
      port_ = 0;
      return -EADDRINUSE;
    }
    open_port_->on_change = [this] {
      require(has_input(), "a port reports a change only when a datagram has arrived");
      if (peer_ && !is_peer(open_port_->queued.back().from)) return open_port_->queued.pop_back();
      changed(POLLIN);
    };
    open_port_->on_refused = [this](const SocketAddress& to) {
      if (!is_peer(to)) return;
      error_ = ECONNREFUSED;
      changed(POLLERR);
    };
    return 0;
  }

  Result send(std::string_view bytes, const SocketAddress& to) {
    if (bytes.size() > kDatagramBytesMax) return -EMSGSIZE;
    if (is_write_shut_) return -EPIPE;
    if (const int error = take_error()) return -error;
    open();
    transport().send_datagram(port_, to, std::string(bytes));
    return static_cast<Result>(bytes.size());
  }

  std::shared_ptr<DatagramPort> open_port_;
  std::optional<SocketAddress> peer_;
  int error_ = 0;
  bool is_write_shut_ = false;
  bool is_read_shut_ = false;
};

}  // namespace

int Socket::option(int level, int name, int default_value) const {
  const auto found = options.find({level, name});
  if (found != options.end()) std::memcpy(&default_value, found->second.data(), sizeof(int));
  return default_value;
}

std::shared_ptr<Socket> make_tcp_socket(System& system) {
  return std::make_shared<TcpSocket>(system);
}

std::shared_ptr<Socket> make_udp_socket(System& system) {
  return std::make_shared<UdpSocket>(system);
}

}  // namespace ordeal::sim::process
