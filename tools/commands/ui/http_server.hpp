#pragma once
// Serves HTTP on the loopback interface, using Boost.Beast. The server has one thread and handles
// one request at a time, so a handler may fork.

#include <cstdint>
#include <functional>
#include <string>

namespace ordeal::tools {

struct HttpRequest {
  std::string method;  ///< E.g. "GET".
  std::string target;  ///< The path, not decoded.
  std::string host;    ///< The headers Host and Origin; empty if absent.
  std::string origin;
  std::string body;
};

struct HttpResponse {
  unsigned status = 200;
  std::string content_type;
  std::string body;
  /// The Content-Security-Policy. By default, the response may load and run nothing.
  std::string policy = "default-src 'none'";
};

/// Listens on 127.0.0.1:`port`, or on any free port if `port` is 0, and passes the port to
/// `on_listening`. Then answers requests with `handler` until SIGINT or SIGTERM arrives. Requests
/// with a body of more than 1 MiB are dropped. Throws std::runtime_error if the port is not
/// available.
void serve_http(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                const std::function<HttpResponse(const HttpRequest&)>& handler);

}  // namespace ordeal::tools
