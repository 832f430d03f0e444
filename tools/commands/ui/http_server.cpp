#include "tools/commands/ui/http_server.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/beast/http/write.hpp>
#include <csignal>
#include <memory>

namespace ordeal::tools {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using HttpHandler = std::function<HttpResponse(const HttpRequest&)>;

// Answers one request. Browsers open connections in advance, so an idle one must not block the
// others.
struct HttpConnection : std::enable_shared_from_this<HttpConnection> {
  HttpConnection(asio::ip::tcp::socket accepted, const HttpHandler& on_request)
      : socket(std::move(accepted)), handler(on_request) {}

  void read() {
    http::async_read(socket, buffer, request,
                     [self = shared_from_this()](boost::system::error_code error, std::size_t) {
                       if (!error) self->respond();
                     });
  }

  void respond() {
    HttpResponse result =
        handler({std::string(request.method_string()), std::string(request.target()),
                 std::string(request[http::field::host]), std::string(request[http::field::origin]),
                 request.body()});
    response.result(result.status);
    response.set(http::field::content_type, result.content_type);
    response.set(http::field::cache_control, "no-store");
    response.set("Content-Security-Policy", result.policy + "; frame-ancestors 'none'");
    response.set("Referrer-Policy", "same-origin");
    response.set("X-Content-Type-Options", "nosniff");
    response.keep_alive(false);
    response.body() = std::move(result.body);
    response.prepare_payload();
    http::async_write(socket, response,
                      [self = shared_from_this()](boost::system::error_code, std::size_t) {});
  }

  asio::ip::tcp::socket socket;
  const HttpHandler& handler;
  boost::beast::flat_buffer buffer;
  http::request<http::string_body> request;
  http::response<http::string_body> response;
};

void accept_next(asio::ip::tcp::acceptor& acceptor, const HttpHandler& handler) {
  acceptor.async_accept([&](boost::system::error_code error, asio::ip::tcp::socket socket) {
    if (!error) std::make_shared<HttpConnection>(std::move(socket), handler)->read();
    accept_next(acceptor, handler);
  });
}

}  // namespace

void serve_http(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                const HttpHandler& handler) {
  asio::io_context context(1);
  asio::ip::tcp::acceptor acceptor(context, {asio::ip::address_v4::loopback(), port});
  asio::signal_set signals(context, SIGINT, SIGTERM);
  signals.async_wait([&](boost::system::error_code, int) { context.stop(); });
  accept_next(acceptor, handler);
  on_listening(acceptor.local_endpoint().port());
  context.run();
}

}  // namespace ordeal::tools
