#pragma once
// Implements a minimal client for the Redis protocol (RESP2). The packaged client library would add
// a dependency for every program that links Ordeal without saving any code.

#include <cstdint>
#include <string>
#include <vector>

#include "tools/backends/drivers/driver.hpp"

namespace ordeal::tools {

struct RedisReply {
  enum class Kind { text, number, nothing, list, error };
  Kind kind = Kind::nothing;
  std::string text{};
  std::int64_t number = 0;
  std::vector<RedisReply> elements{};

  bool is_error() const { return kind == Kind::error; }
};

class RedisConnection {
 public:
  /// The connection is opened by the first call to `execute()`.
  RedisConnection(std::string host, int port, SocketWait& waiting);
  RedisConnection(const RedisConnection&) = delete;
  RedisConnection& operator=(const RedisConnection&) = delete;
  ~RedisConnection();

  using Command = std::vector<std::string>;
  /// Sends `commands` as a pipeline and returns their replies. Returns fewer replies than commands
  /// if the connection is lost.
  std::vector<RedisReply> execute(const std::vector<Command>& commands);
  /// Sends one command. A lost connection is returned as an error reply.
  RedisReply execute(const Command& command);

  /// Returns the reason why the connection was lost, e.g. "127.0.0.1:6379: Connection refused".
  const std::string& why() const { return why_; }
  std::string node() const { return host_ + ':' + std::to_string(port_); }

 private:
  bool connect();
  void disconnect(const std::string& why);
  bool send(std::string_view text);
  bool receive_more();
  bool read_reply(RedisReply& reply);
  bool read_line(std::string_view& line);

  SocketWait& waiting_;
  std::string host_;
  int port_;
  int socket_ = -1;
  bool is_connected_ = false;
  bool is_lost_ = false;
  std::string why_;
  std::string received_;
  std::size_t read_ = 0;  // bytes of `received_` already parsed
};

}  // namespace ordeal::tools
