#include "tools/backends/drivers/redis_connection.hpp"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <memory>
#include <utility>

namespace ordeal::tools {
namespace {

std::int64_t number_in(std::string_view text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

bool would_wait() { return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR; }

}  // namespace

RedisConnection::RedisConnection(std::string host, int port, SocketWait& waiting)
    : waiting_(waiting), host_(std::move(host)), port_(port) {}

bool RedisConnection::connect() {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const int unknown = ::getaddrinfo(host_.c_str(), std::to_string(port_).c_str(), &wanted, &found);
  if (unknown != 0) {
    disconnect(::gai_strerror(unknown));
    return false;
  }
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> candidates(found, &::freeaddrinfo);
  int error = 0;
  for (const addrinfo* candidate = found; candidate != nullptr && !is_connected_;
       candidate = candidate->ai_next) {
    if (socket_ >= 0) ::close(socket_);
    socket_ = ::socket(candidate->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    error = ::connect(socket_, candidate->ai_addr, candidate->ai_addrlen) == 0 ? 0 : errno;
    if (error == EINPROGRESS) {
      waiting_.for_socket(socket_, POLLOUT);
      socklen_t size = sizeof error;
      ::getsockopt(socket_, SOL_SOCKET, SO_ERROR, &error, &size);
    }
    is_connected_ = error == 0;
  }
  if (!is_connected_) disconnect(std::strerror(error));
  const int on = 1;
  ::setsockopt(socket_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  return is_connected_;
}

RedisConnection::~RedisConnection() {
  if (socket_ >= 0) ::close(socket_);
}

void RedisConnection::disconnect(const std::string& why) {
  is_lost_ = true;
  why_ = node() + ": " + why;
}

std::vector<RedisReply> RedisConnection::execute(const std::vector<Command>& commands) {
  std::string text;
  for (const Command& command : commands) {
    text += '*' + std::to_string(command.size()) + "\r\n";
    for (const std::string& word : command) {
      text += '$' + std::to_string(word.size()) + "\r\n" + word + "\r\n";
    }
  }
  std::vector<RedisReply> replies;
  if (is_lost_ || (!is_connected_ && !connect()) || !send(text)) return replies;
  received_.clear();
  read_ = 0;
  while (replies.size() < commands.size()) {
    RedisReply reply;
    if (!read_reply(reply)) break;
    replies.push_back(std::move(reply));
  }
  return replies;
}

RedisReply RedisConnection::execute(const Command& command) {
  std::vector<RedisReply> replies = execute(std::vector<Command>(1, command));
  if (replies.empty()) return {RedisReply::Kind::error, why_};
  return std::move(replies[0]);
}

bool RedisConnection::send(std::string_view text) {
  while (!text.empty()) {
    const ssize_t sent = ::send(socket_, text.data(), text.size(), MSG_NOSIGNAL);
    if (sent > 0) {
      text.remove_prefix(static_cast<std::size_t>(sent));
    } else if (would_wait()) {
      waiting_.for_socket(socket_, POLLOUT);
    } else {
      disconnect(std::strerror(errno));
      return false;
    }
  }
  return true;
}

bool RedisConnection::receive_more() {
  std::array<char, 16384> buffer;  // NOLINT: filled by recv()
  while (true) {
    waiting_.for_socket(socket_, POLLIN);
    const ssize_t size = ::recv(socket_, buffer.data(), buffer.size(), 0);
    if (size > 0) {
      received_.append(buffer.data(), static_cast<std::size_t>(size));
      return true;
    }
    if (size < 0 && would_wait()) continue;
    disconnect(size == 0 ? "closed the connection" : std::strerror(errno));
    return false;
  }
}

bool RedisConnection::read_line(std::string_view& line) {
  std::size_t end = 0;
  while ((end = received_.find("\r\n", read_)) == std::string::npos) {
    if (!receive_more()) return false;
  }
  line = std::string_view(received_).substr(read_, end - read_);
  read_ = end + 2;
  return true;
}

// Parses one reply. Returns false if the connection is lost first.
bool RedisConnection::read_reply(RedisReply& reply) {
  std::string_view line;
  if (!read_line(line)) return false;
  const char sort = line.empty() ? '-' : line[0];
  line.remove_prefix(std::min<std::size_t>(line.size(), 1));
  using Kind = RedisReply::Kind;
  if (sort == '+' || sort == '-') {
    reply.kind = sort == '+' ? Kind::text : Kind::error;
    reply.text = line;
    return true;
  }
  reply.number = number_in(line);
  reply.kind = sort == ':' ? Kind::number : reply.number < 0 ? Kind::nothing : Kind::list;
  if (sort == ':' || reply.number < 0) return true;
  const auto size = static_cast<std::size_t>(reply.number);
  if (sort == '*') {
    reply.elements.resize(size);
    for (RedisReply& element : reply.elements) {
      if (!read_reply(element)) return false;
    }
    return true;
  }
  while (received_.size() < read_ + size + 2) {
    if (!receive_more()) return false;
  }
  reply.kind = Kind::text;
  reply.text = received_.substr(read_, size);
  read_ += size + 2;
  return true;
}

}  // namespace ordeal::tools
