#include "sim/real/frame_stream.hpp"

#include <netinet/tcp.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/write.hpp>

#include "sim/real/codec.hpp"

namespace ordeal::sim::real {
namespace {

using boost::system::error_code;

constexpr auto kHandshakeTimeout = std::chrono::seconds(2);
constexpr std::size_t kIncompleteBytesMax = 256 << 20;

// A TLS record with the fatal alert "handshake failure" (RFC 8446, sections 5.1 and 6). OpenSSL
// sends nothing to a peer that does not use TLS, which could then not report the reason.
constexpr std::array<char, 7> kTlsAlert = {21, 3, 3, 0, 2, 2, 40};

// Returns true if `bytes` begins with a TLS alert or handshake record. The third byte is a minor
// version of TLS, but is 0 in the length of a handshake frame.
bool is_tls_record(std::string_view bytes) {
  static_assert(kHelloBytesMax < 1 << 16);
  return (bytes.starts_with("\x15\x03") || bytes.starts_with("\x16\x03")) && bytes.size() > 2 &&
         bytes[2] != 0;
}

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

FrameStream::FrameStream(Socket socket, const TlsCredentials* credentials, OnFrame on_frame,
                         OnClose on_close)
    : socket_(std::move(socket)),
      resolver_(socket_.get_executor()),
      deadline_(socket_.get_executor()),
      on_frame_(std::move(on_frame)),
      on_close_(std::move(on_close)) {
  if (credentials != nullptr) tls_.emplace(socket_, credentials->context());
}

FrameStream::~FrameStream() { incomplete_bytes -= received_.size(); }

void FrameStream::dial(const Address& address, std::string handshake) {
  limit_handshake();
  const auto on_connect = [self = shared_from_this(), handshake](error_code error, auto&&...) {
    error || self->is_closed_ ? self->close(error.message()) : self->start(Side::client, handshake);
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

void FrameStream::accept(std::string handshake) { start(Side::server, std::move(handshake)); }

void FrameStream::start(Side side, std::string handshake) {
  error_code ignored;
  remote_host = socket_.remote_endpoint(ignored).address().to_string();
  set_socket_options(socket_.native_handle());
  limit_handshake();
  const auto begin = [self = shared_from_this(), side, handshake](error_code error) {
    if (self->is_closed_) return;
    if (error && side == Side::server) {
      ::send(self->socket_.native_handle(), kTlsAlert.data(), kTlsAlert.size(),
             MSG_DONTWAIT | MSG_NOSIGNAL);
    }
    if (error) return self->fail(error);
    self->send(handshake);
    self->read();
  };
  tls_ ? tls_->async_handshake(side, begin) : begin({});
}

std::vector<std::string> FrameStream::peer_names() {
  return certified_names(SSL_get0_peer_certificate(tls_->native_handle()));
}

void FrameStream::fail(error_code error) {
  if (error == boost::asio::error::eof || error == boost::asio::ssl::error::stream_truncated)
    return close("closed by the peer");
  if (error.category() != boost::asio::error::get_ssl_category()) return close(error.message());
  if (const long result = SSL_get_verify_result(tls_->native_handle()); result != X509_V_OK) {
    return close(std::string("the peer's certificate is not trusted: ") +
                     X509_verify_cert_error_string(result),
                 true);
  }
  const int reason = ERR_GET_REASON(static_cast<unsigned>(error.value()));
  const bool is_plain =
      reason == SSL_R_WRONG_VERSION_NUMBER || reason == SSL_R_PACKET_LENGTH_TOO_LONG;
  close(is_plain ? "the peer does not use TLS" : "TLS failed: " + error.message(), true);
}

void FrameStream::limit_handshake() {
  deadline_.expires_after(kHandshakeTimeout);
  deadline_.async_wait([self = shared_from_this()](error_code error) {
    if (!error && !self->is_established_) self->close("no handshake within 2 s");
  });
}

void FrameStream::read() {
  const auto on_read = [self = shared_from_this()](error_code error, std::size_t size) {
    if (error) return self->fail(error);
    self->received_.append(self->buffer_.data(), size);
    incomplete_bytes += size;
    self->take_frames();
    if (!self->is_closed_) self->read();
  };
  const auto buffer = boost::asio::buffer(buffer_);
  tls_ ? tls_->async_read_some(buffer, on_read) : socket_.async_read_some(buffer, on_read);
}

void FrameStream::take_frames() {
  std::string_view rest = received_;
  if (!is_established_ && is_tls_record(rest))
    return close("the peer uses TLS, but this process has no certificate", true);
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
  const auto on_written = [self = shared_from_this()](error_code error, std::size_t) {
    self->writing_.clear();
    if (error) return self->fail(error);
    if (!self->queued_.empty()) self->write();
  };
  const auto buffer = boost::asio::buffer(writing_);
  tls_ ? async_write(*tls_, buffer, on_written) : async_write(socket_, buffer, on_written);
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
