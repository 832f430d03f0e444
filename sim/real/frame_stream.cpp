#include "sim/real/frame_stream.hpp"

#include <netinet/tcp.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/write.hpp>

#include "sim/real/codec.hpp"

namespace ordeal::sim::real {
namespace {

using boost::system::error_code;

constexpr auto kHandshakeTimeout = std::chrono::seconds(2);
constexpr std::size_t kIncompleteBytesMax = 256 << 20;

// The bytes of incomplete frames in all connections of this thread.
thread_local std::size_t incomplete_bytes = 0;

// Without these options, a connection to a machine that has vanished stays open for 15 minutes or
// forever, and after a partition TCP waits up to two minutes before it retransmits.
void set_socket_options(int socket) {
  constexpr int kOptions[][3] = {{IPPROTO_TCP, TCP_NODELAY, 1},
                                 {IPPROTO_TCP, TCP_USER_TIMEOUT, 5'000},
                                 {IPPROTO_TCP, TCP_KEEPIDLE, 10},
                                 {IPPROTO_TCP, TCP_KEEPINTVL, 2},
                                 {SOL_SOCKET, SO_KEEPALIVE, 1}};
  for (const auto& [level, name, value] : kOptions)
    ::setsockopt(socket, level, name, &value, sizeof value);
}

}  // namespace

FrameStream::FrameStream(Socket socket, OnFrame on_frame, OnClose on_close)
    : socket_(std::move(socket)),
      resolver_(socket_.get_executor()),
      deadline_(socket_.get_executor()),
      on_frame_(std::move(on_frame)),
      on_close_(std::move(on_close)) {}

FrameStream::~FrameStream() { incomplete_bytes -= received_.size(); }

void FrameStream::dial(const Address& address, std::string handshake) {
  limit_handshake();
  const auto on_connect = [self = shared_from_this(), handshake](error_code error, auto&&...) {
    error || self->is_closed_ ? self->close(error.message()) : self->start(handshake);
  };
  error_code is_name;
  const auto numeric = boost::asio::ip::make_address(address.host, is_name);
  if (!is_name) return socket_.async_connect({numeric, address.port}, on_connect);
  resolver_.async_resolve(
      address.host, std::to_string(address.port),
      [self = shared_from_this(), on_connect](error_code error, const auto& endpoints) {
        if (error || self->is_closed_) return on_connect(error);
        boost::asio::async_connect(self->socket_, endpoints, on_connect);
      });
}

void FrameStream::start(std::string_view handshake) {
  error_code ignored;
  remote_host = socket_.remote_endpoint(ignored).address().to_string();
  set_socket_options(socket_.native_handle());
  limit_handshake();
  send(handshake);
  read();
}

void FrameStream::limit_handshake() {
  deadline_.expires_after(kHandshakeTimeout);
  deadline_.async_wait([self = shared_from_this()](error_code error) {
    if (!error && !self->is_established_) self->close("no handshake within 2 s");
  });
}

void FrameStream::read() {
  socket_.async_read_some(boost::asio::buffer(buffer_),
                          [self = shared_from_this()](error_code error, std::size_t n) {
                            if (error == boost::asio::error::eof)
                              return self->close("closed by the peer");
                            if (error) return self->close(error.message());
                            self->received_.append(self->buffer_.data(), n);
                            incomplete_bytes += n;
                            self->take_frames();
                            if (!self->is_closed_) self->read();
                          });
}

void FrameStream::take_frames() {
  std::string_view rest = received_;
  try {
    while (!is_closed_) {
      const auto body = take_frame(rest, is_established_ ? kFrameBytesMax : kHelloBytesMax);
      if (!body) break;
      on_frame_(*this, *body);
      is_established_ = true;
    }
  } catch (const MalformedInput& error) {
    close(error.what(), true);
  }
  const std::size_t taken = received_.size() - rest.size();
  incomplete_bytes -= taken;
  received_.erase(0, taken);
  if (taken > 4 * buffer_.size()) received_.shrink_to_fit();
  // Short frames are exempt, so that heartbeats and ordinary requests still arrive.
  if (incomplete_bytes > kIncompleteBytesMax && received_.size() > buffer_.size())
    close("incomplete frames occupy more than 256 MiB", true);
}

void FrameStream::send(std::string_view frames) {
  if (is_closed_ || frames.empty()) return;
  if (backlog() == 0)
    boost::asio::post(socket_.get_executor(), [self = shared_from_this()] { self->write(); });
  queued_ += frames;
}

void FrameStream::write() {
  writing_.swap(queued_);
  boost::asio::async_write(socket_, boost::asio::buffer(writing_),
                           [self = shared_from_this()](error_code error, std::size_t) {
                             self->writing_.clear();
                             if (error) return self->close(error.message());
                             if (!self->queued_.empty()) self->write();
                           });
}

void FrameStream::close(const std::string& reason, bool is_peer_at_fault) {
  if (std::exchange(is_closed_, true)) return;
  const auto keeps_alive = shared_from_this();
  error_code ignored;
  socket_.close(ignored);
  resolver_.cancel();
  deadline_.cancel();
  on_close_(*this, reason, is_peer_at_fault);
}

}  // namespace ordeal::sim::real
