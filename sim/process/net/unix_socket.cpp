// Implements Unix sockets. Source: unix(7).

#include <sys/un.h>

#include <cstdio>
#include <deque>

#include "sim/process/kernel/lifecycle.hpp"
#include "sim/process/kernel/pipe.hpp"
#include "sim/process/net/socket.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kUnixBufferBytes = 208 * 1024;  // net.core.wmem_default

// Holds the name of a socket, and the origins of its input.
class UnixSocket : public Socket {
 public:
  UnixSocket(NetworkStack& network, int socket_kind, pid_t creator)
      : Socket(network, AF_UNIX, socket_kind) {
    owner = creator;
  }

  Result bind(const SocketName& name) override {
    if (name.bytes.size() < sizeof(sa_family_t) || name.bytes.size() > sizeof(sockaddr_un) + 1) {
      return -EINVAL;
    }
    const bool is_automatic = name.bytes.size() == sizeof(sa_family_t);
    if (!name_.empty()) return is_automatic ? 0 : -EINVAL;
    const SocketName chosen = is_automatic ? automatic_name() : name;
    std::weak_ptr<Socket>& entry = network().unix_names[chosen.key];
    if (!entry.expired()) return -EADDRINUSE;
    entry = weak_from_this();
    name_ = chosen.bytes;
    return 0;
  }

  std::string local_name() const override {
    return name_.empty() ? std::string{AF_UNIX, 0} : name_;
  }
  std::string peer_name(bool) const override { return peer_name_; }

 protected:
  // A message, or consecutive bytes of a stream that one process has sent.
  struct Origin {
    std::size_t size;
    pid_t process;
    std::string name;
    Duration time;
  };

  // Returns the socket that has `name`. Throws CallError if there is none of this kind.
  template <class Peer>
  std::shared_ptr<Peer> find_peer(const SocketName& name) const {
    const std::shared_ptr<Socket> found = network().unix_names[name.key].lock();
    if (!found || found->kind != kind) throw CallError{found ? EPROTOTYPE : ECONNREFUSED};
    return std::static_pointer_cast<Peer>(found);
  }

  // Writes to `channel`, which is the input of `receiver`.
  Result send_through(Channel& channel, UnixSocket& receiver, std::string_view bytes,
                      const Envelope& envelope) const {
    const Result count = channel.write(bytes, 0, envelope.files);
    if (count < 0 || (count == 0 && kind == SOCK_STREAM)) return count;
    const pid_t process = envelope.sender != 0 ? envelope.sender : owner;
    std::deque<Origin>& origins = receiver.origins_;
    if (kind != SOCK_STREAM || origins.empty() || origins.back().process != process) {
      origins.push_back({0, process, name_, kernel().clock.wall()});
    }
    origins.back().size += static_cast<std::size_t>(count);
    return count;
  }

  Result read_from(Channel& channel, std::string& out, std::size_t limit, bool peek) {
    if (!channel.has_input()) return channel.read(out, limit, peek);
    require(!origins_.empty(), "all input of a Unix socket has an origin");
    received_controls.clear();
    if (kind != SOCK_STREAM) add_timestamp(origins_.front().time);
    if (is_set(SOL_SOCKET, SO_PASSCRED)) {
      const auto [user, group] = ids_of_process(kernel(), origins_.front().process);
      const ucred sender{origins_.front().process, user, group};
      received_controls.push_back({SOL_SOCKET, SCM_CREDENTIALS, bytes_of(sender)});
      limit = std::min(limit, origins_.front().size);
    }
    const Result count = channel.read(out, limit, peek);
    if (!peek) consume_origins(static_cast<std::size_t>(count));
    return count;
  }

  std::string name_;
  std::string peer_name_;
  std::deque<Origin> origins_;

 private:
  SocketName automatic_name() const {
    char digits[6];
    std::snprintf(digits, sizeof digits, "%05lx", kernel().sequence.next() & 0xfffff);
    const std::string bytes = std::string{AF_UNIX, 0, 0} + digits;
    return {bytes, bytes};
  }

  void consume_origins(std::size_t count) {
    do {
      const std::size_t taken = std::min(count, origins_.front().size);
      count -= taken;
      if ((origins_.front().size -= taken) == 0) origins_.pop_front();
    } while (count > 0);
  }
};

// A socket of the kind SOCK_STREAM or SOCK_SEQPACKET.
class UnixStreamSocket final : public UnixSocket {
 public:
  using UnixSocket::UnixSocket;
  ~UnixStreamSocket() override {
    if (!input_) return;
    const auto peer = peer_.lock();
    if (peer && (input_->has_input() || is_pending_)) peer->error_ = ECONNRESET;
    input_->close_reader();
    output_->close_writer();
    input_->attachments.clear();
  }

  static void join(const std::shared_ptr<UnixStreamSocket>& first,
                   const std::shared_ptr<UnixStreamSocket>& second) {
    require(!first->input_ && !second->input_, "a Unix socket is connected at most once");
    require(first->kind == second->kind, "connected Unix sockets are of the same kind");
    for (const auto& [from, to] : {std::pair{first, second}, std::pair{second, first}}) {
      from->output_ = to->input_ = std::make_shared<Channel>(
          Channel{kUnixBufferBytes, from->kind != SOCK_STREAM, to.get(), from.get()});
      from->peer_ = to;
      from->peer_owner = to->owner;
      from->peer_name_ = to->local_name();
    }
  }

  Result listen(int /*backlog*/) override {
    is_listening_ = !name_.empty() && !input_;
    return is_listening_ ? 0 : -EINVAL;
  }

  Result accept(std::shared_ptr<Socket>& accepted) override {
    if (!is_listening_) return -EINVAL;
    if (pending_.empty()) return -EAGAIN;
    require(pending_.front()->is_pending_, "a connection is accepted only once");
    pending_.front()->is_pending_ = false;
    accepted = std::move(pending_.front());
    pending_.pop_front();
    return 0;
  }

  Result connect(const SocketName& name) override {
    if (input_) return -EISCONN;
    const auto listener = find_peer<UnixStreamSocket>(name);
    if (!listener->is_listening_) return -ECONNREFUSED;
    const auto other = std::make_shared<UnixStreamSocket>(network(), kind, listener->owner);
    other->options = listener->options;
    other->is_pending_ = true;
    other->name_ = listener->name_;
    join(std::static_pointer_cast<UnixStreamSocket>(shared_from_this()), other);
    listener->pending_.push_back(other);
    listener->changed(POLLIN);
    return 0;
  }

  Result shut_down(bool reading, bool writing) override {
    if (input_ && reading) input_->close_reader();
    if (input_ && writing) output_->close_writer();
    is_listening_ &= !reading;
    changed(POLLIN | POLLOUT | POLLHUP);
    return 0;
  }

  std::uint32_t poll(Thread&) override {
    if (is_listening_) return pending_.empty() ? 0 : POLLIN;
    if (!input_) return POLLOUT | POLLHUP;
    const auto has_ended = [](const Channel& channel) {
      return channel.reader == nullptr || channel.writer == nullptr;
    };
    const bool has_space = has_ended(*output_) || output_->bytes.size() <= kUnixBufferBytes / 4;
    return (input_->has_input() ? POLLIN : 0U) | (has_ended(*input_) ? POLLIN | POLLRDHUP : 0U) |
           (has_space ? POLLOUT : 0U) | (has_ended(*input_) && has_ended(*output_) ? POLLHUP : 0U) |
           (error_ != 0 ? POLLERR : 0U);
  }

  Result read(std::string& out, std::size_t limit, bool peek) override {
    if (!input_) return -EINVAL;
    if (!input_->has_input() && error_ != 0) return -take_error();
    return read_from(*input_, out, limit, peek);
  }
  PassedFiles take_passed_files() override {
    return input_ ? std::exchange(input_->received, {}) : PassedFiles{};
  }
  Result send(std::string_view bytes, const Envelope& envelope) override {
    if (envelope.to && kind == SOCK_STREAM) return input_ ? -EISCONN : -EOPNOTSUPP;
    if (!output_) return -ENOTCONN;
    const auto peer = peer_.lock();
    return peer ? send_through(*output_, *peer, bytes, envelope) : -EPIPE;
  }

  std::size_t unsent_bytes() const override { return output_ ? output_->bytes.size() : 0; }
  std::size_t readable_bytes() const override { return input_ ? input_->bytes.size() : 0; }
  int take_error() override { return std::exchange(error_, 0); }
  bool is_listening() const override { return is_listening_; }

 private:
  std::weak_ptr<UnixStreamSocket> peer_;
  std::shared_ptr<Channel> input_;
  std::shared_ptr<Channel> output_;
  std::deque<std::shared_ptr<UnixStreamSocket>> pending_;
  bool is_pending_ = false;  // Not yet accepted.
  bool is_listening_ = false;
  int error_ = 0;
};

class UnixDatagramSocket final : public UnixSocket {
 public:
  using UnixSocket::UnixSocket;
  ~UnixDatagramSocket() override { wake_senders(); }

  static void join(const std::shared_ptr<UnixDatagramSocket>& first,
                   const std::shared_ptr<UnixDatagramSocket>& second) {
    first->set_peer(second);
    second->set_peer(first);
    first->peer_owner = second->peer_owner = first->owner;
  }

  Result connect(const SocketName& name) override {
    set_peer(is_unspecified(name) ? nullptr : find_peer<UnixDatagramSocket>(name));
    return 0;
  }

  Result shut_down(bool reading, bool writing) override {
    is_read_shut_ |= reading;
    is_write_shut_ |= writing;
    changed(POLLIN | POLLOUT | POLLHUP);
    wake_senders();
    return 0;
  }

  std::uint32_t poll(Thread&) override {
    const auto peer = peer_.lock();
    const bool is_full = peer && peer->input_.space() < kUnixBufferBytes / 2;
    if (is_full) peer->add_waiting_sender(*this);
    return (input_.has_input() ? POLLIN : 0U) | (is_read_shut_ ? POLLIN | POLLRDHUP : 0U) |
           (is_full ? 0U : POLLOUT) | (is_read_shut_ && is_write_shut_ ? POLLHUP : 0U);
  }

  Result read(std::string& out, std::size_t limit, bool peek) override {
    if (!input_.has_input()) return is_read_shut_ ? 0 : -EAGAIN;
    const Result count = read_from(input_, out, limit, peek);
    wake_senders();
    return count;
  }
  PassedFiles take_passed_files() override { return std::exchange(input_.received, {}); }

  Result send(std::string_view bytes, const Envelope& envelope) override {
    if (!envelope.to && peer_name_.empty()) return -ENOTCONN;
    const auto peer = envelope.to ? find_peer<UnixDatagramSocket>(*envelope.to) : peer_.lock();
    if (!peer) {
      set_peer(nullptr);
      return -ECONNREFUSED;
    }
    if (!peer->peer_name_.empty() && peer->peer_.lock().get() != this) return -EPERM;
    if (is_write_shut_ || peer->is_read_shut_) return -EPIPE;
    const Result count = send_through(peer->input_, *peer, bytes, envelope);
    if (count == -EAGAIN) peer->add_waiting_sender(*this);
    return count;
  }

  std::size_t readable_bytes() const override {
    return origins_.empty() ? 0 : origins_.front().size;
  }
  std::string sender_name() const override { return origins_.empty() ? "" : origins_.front().name; }

 private:
  void set_peer(const std::shared_ptr<UnixDatagramSocket>& peer) {
    peer_ = peer;
    peer_name_ = peer ? peer->local_name() : "";
  }

  void add_waiting_sender(Socket& sender) {
    std::erase_if(waiting_, [&](const auto& each) { return each.lock().get() == &sender; });
    waiting_.push_back(sender.weak_from_this());
  }
  void wake_senders() {
    for (const std::weak_ptr<Socket>& each : std::exchange(waiting_, {})) {
      if (const std::shared_ptr<Socket> sender = each.lock()) sender->changed(POLLOUT);
    }
  }

  Channel input_{kUnixBufferBytes, true, this, this};
  std::weak_ptr<UnixDatagramSocket> peer_;
  std::vector<std::weak_ptr<Socket>> waiting_;  // For space in `input_`.
  bool is_read_shut_ = false;
  bool is_write_shut_ = false;
};

template <class Kind>
std::pair<std::shared_ptr<File>, std::shared_ptr<File>> joined_pair(NetworkStack& network, int kind,
                                                                    pid_t owner) {
  const auto first = std::make_shared<Kind>(network, kind, owner);
  const auto second = std::make_shared<Kind>(network, kind, owner);
  Kind::join(first, second);
  return {first, second};
}

}  // namespace

std::shared_ptr<Socket> make_unix_socket(NetworkStack& network, int kind, pid_t owner) {
  if (kind == SOCK_DGRAM) return std::make_shared<UnixDatagramSocket>(network, kind, owner);
  return std::make_shared<UnixStreamSocket>(network, kind, owner);
}

std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_socket_pair(NetworkStack& network,
                                                                         int kind, pid_t owner) {
  if (kind == SOCK_DGRAM) return joined_pair<UnixDatagramSocket>(network, kind, owner);
  return joined_pair<UnixStreamSocket>(network, kind, owner);
}

}  // namespace ordeal::sim::process
