// Implements Unix sockets. Datagram sockets work only as pairs.

#include <deque>

#include "sim/process/pipe.hpp"
#include "sim/process/socket.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kUnixBufferBytes = 208 * 1024;  // net.core.wmem_default

class UnixSocket final : public Socket {
 public:
  UnixSocket(System& system, int socket_kind, pid_t creator)
      : Socket(system, AF_UNIX, socket_kind) {
    owner = creator;
  }
  ~UnixSocket() override {
    if (!input_) return;
    const auto peer = peer_.lock();
    if (peer && kind != SOCK_DGRAM && (input_->has_input() || is_pending_))
      peer->error_ = ECONNRESET;
    input_->close_reader();
    output_->close_writer();
    input_->attachments.clear();
  }

  static void join(const std::shared_ptr<UnixSocket>& first,
                   const std::shared_ptr<UnixSocket>& second) {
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

  Result bind(const SocketName& name) override {
    if (!name_.empty()) return -EINVAL;
    std::weak_ptr<Socket>& entry = system().unix_names[name.key];
    if (!entry.expired()) return -EADDRINUSE;
    entry = weak_from_this();
    name_ = name.bytes;
    return 0;
  }

  Result listen(int /*backlog*/) override {
    if (kind == SOCK_DGRAM) return -EOPNOTSUPP;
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
    const auto listener =
        std::static_pointer_cast<UnixSocket>(system().unix_names[name.key].lock());
    if (listener && listener->kind != kind) return -EPROTOTYPE;
    if (listener && kind == SOCK_DGRAM) {
      system().report_unsupported("Unix datagram sockets with names (refused)");
    }
    if (!listener || !listener->is_listening_) return -ECONNREFUSED;
    const auto other = std::make_shared<UnixSocket>(system(), kind, listener->owner);
    other->is_pending_ = true;
    other->name_ = listener->name_;
    join(std::static_pointer_cast<UnixSocket>(shared_from_this()), other);
    listener->pending_.push_back(other);
    listener->changed(POLLIN);
    return 0;
  }

  Result send_to(std::string_view bytes, const SocketName& name) override {
    if (kind == SOCK_STREAM) return input_ ? -EISCONN : -EOPNOTSUPP;
    return input_ ? write(bytes) : connect(name);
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
    if (!input_) return kind == SOCK_DGRAM ? POLLOUT : POLLOUT | POLLHUP;
    if (has_lost_datagram_peer()) return POLLOUT | (input_->has_input() ? POLLIN : 0U);
    const auto has_ended = [](const Channel& channel) {
      return channel.reader == nullptr || channel.writer == nullptr;
    };
    const bool has_space = has_ended(*output_) || output_->bytes.size() <= kUnixBufferBytes / 4;
    return (input_->has_input() ? POLLIN : 0U) | (has_ended(*input_) ? POLLIN | POLLRDHUP : 0U) |
           (has_space ? POLLOUT : 0U) | (has_ended(*input_) && has_ended(*output_) ? POLLHUP : 0U) |
           (error_ != 0 ? POLLERR : 0U);
  }

  Result read(std::string& out, std::size_t limit, bool peek) override {
    if (!input_) return kind == SOCK_DGRAM ? -EAGAIN : -EINVAL;
    if (!input_->has_input() && error_ != 0) return -take_error();
    if (!input_->has_input() && has_lost_datagram_peer()) return -EAGAIN;
    return input_->read(out, limit, peek);
  }
  PassedFiles take_passed_files() override {
    return input_ ? std::exchange(input_->received, {}) : PassedFiles{};
  }
  Result write(std::string_view bytes) override { return send_files(bytes, {}); }
  Result send_files(std::string_view bytes, const PassedFiles& files) override {
    if (!output_) return -ENOTCONN;
    return has_lost_datagram_peer() ? -ECONNREFUSED : output_->write(bytes, 0, files);
  }

  std::size_t unsent_bytes() const override { return output_ ? output_->bytes.size() : 0; }
  std::size_t readable_bytes() const override { return input_ ? input_->bytes.size() : 0; }
  std::string local_name() const override {
    return name_.empty() ? std::string{AF_UNIX, 0} : name_;
  }
  std::string peer_name(bool) const override { return peer_name_; }
  int take_error() override { return std::exchange(error_, 0); }
  bool is_listening() const override { return is_listening_; }

 private:
  // Datagram sockets have no end of stream.
  bool has_lost_datagram_peer() const {
    return kind == SOCK_DGRAM && peer_.expired() && input_->reader != nullptr;
  }

  std::string name_;
  std::string peer_name_;
  std::weak_ptr<UnixSocket> peer_;
  std::shared_ptr<Channel> input_;
  std::shared_ptr<Channel> output_;
  std::deque<std::shared_ptr<UnixSocket>> pending_;
  bool is_pending_ = false;  // Not yet accepted.
  bool is_listening_ = false;
  int error_ = 0;
};

}  // namespace

std::shared_ptr<Socket> make_unix_socket(System& system, int kind, pid_t owner) {
  return std::make_shared<UnixSocket>(system, kind, owner);
}

std::pair<std::shared_ptr<File>, std::shared_ptr<File>> make_socket_pair(System& system, int kind,
                                                                         pid_t owner) {
  const auto first = std::make_shared<UnixSocket>(system, kind, owner);
  const auto second = std::make_shared<UnixSocket>(system, kind, owner);
  UnixSocket::join(first, second);
  return {first, second};
}

}  // namespace ordeal::sim::process
