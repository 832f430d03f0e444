#pragma once
// Defines the messages and trace events. Calls carry a trace context, as in W3C Trace Context.

#include <boost/describe.hpp>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::services {

/// Identifies a span. A trace has the id of its root span, which is the client's request.
using SpanId = std::uint64_t;

enum class Status : std::uint8_t {
  // Responses after a worker has processed the request:
  ok,
  degraded,  ///< A success that lacks the result of a failed call.
  error,
  // Responses without processing:
  shed,       ///< The queue was full, or the request waited too long.
  throttled,  ///< A limit or quota was exceeded.
  expired,    ///< The propagated deadline passed in the queue, or came too close.
  // No response:
  timeout,
  refused,  ///< The replica's process is down.
  // The attempt was not sent:
  breaker_open,
  bulkhead_full,
  deadline_exceeded,
};
BOOST_DESCRIBE_ENUM(Status, ok, degraded, error, shed, throttled, expired, timeout, refused,
                    breaker_open, bulkhead_full, deadline_exceeded)

inline bool is_success(Status status) { return status <= Status::degraded; }
inline bool was_processed(Status status) { return status <= Status::error; }
inline bool was_sent(Status status) { return status <= Status::refused; }
inline const char* status_text(Status status) {
  return boost::describe::enum_to_string(status, "?");
}

struct Response {
  Status status = Status::ok;
};
BOOST_DESCRIBE_STRUCT(Response, (), (status))

/// One attempt of a call.
struct Call {
  using Reply = Response;
  SpanId trace = 0;
  SpanId span = 0;
  std::uint32_t request_class = 0;
  std::string key;
  /// How long the caller will wait, as in gRPC's `grpc-timeout`. It needs no synchronized clocks,
  /// but does not count the time in the network.
  std::optional<sim::Duration> time_left;
};
BOOST_DESCRIBE_STRUCT(Call, (), (trace, span, request_class, key, time_left))

struct Healthy {};
BOOST_DESCRIBE_STRUCT(Healthy, (), ())

struct Probe {
  using Reply = Healthy;
};
BOOST_DESCRIBE_STRUCT(Probe, (), ())

/// A span that ends with the event that holds it.
struct Span {
  SpanId trace = 0;
  SpanId id = 0;
  SpanId parent = 0;
  sim::Duration elapsed{};  ///< In simulation time, whatever the node's clock does.
  Status status = Status::ok;
};
BOOST_DESCRIBE_STRUCT(Span, (), (trace, id, parent, elapsed, status))

/// A client's request has ended, after all its attempts.
struct RequestEnded {
  std::uint32_t edge = 0;
  Span span;
};
BOOST_DESCRIBE_STRUCT(RequestEnded, (), (edge, span))

struct AttemptSent {
  std::uint32_t edge = 0;
  std::int64_t attempt = 1;
  SpanId parent = 0;
  sim::Duration timeout{};
};
BOOST_DESCRIBE_STRUCT(AttemptSent, (), (edge, attempt, parent, timeout))

/// An attempt has ended, whether or not it was sent.
struct AttemptEnded {
  std::uint32_t edge = 0;
  std::int64_t attempt = 1;
  Span span;
};
BOOST_DESCRIBE_STRUCT(AttemptEnded, (), (edge, attempt, span))

/// The last attempt of a call has failed.
struct CallFailed {
  std::uint32_t edge = 0;
  bool lacked_budget = false;  ///< Only the retry budget prevented another attempt.
};
BOOST_DESCRIBE_STRUCT(CallFailed, (), (edge, lacked_budget))

struct DeadlineReceived {
  SpanId span = 0;
  sim::Duration time_left{};
};
BOOST_DESCRIBE_STRUCT(DeadlineReceived, (), (span, time_left))

/// A replica has sent a response.
struct Responded {
  Span span;
  sim::Duration queued{};
  bool is_cache_hit = false;
};
BOOST_DESCRIBE_STRUCT(Responded, (), (span, queued, is_cache_hit))

struct LoadChanged {
  std::int64_t busy = 0;
  std::int64_t queued = 0;
};
BOOST_DESCRIBE_STRUCT(LoadChanged, (), (busy, queued))

enum class BreakerState : std::uint8_t { closed, open, half_open };
BOOST_DESCRIBE_ENUM(BreakerState, closed, open, half_open)

struct BreakerChanged {
  std::uint32_t edge = 0;
  std::string name;  ///< Edge::name
  BreakerState state = BreakerState::closed;
};
BOOST_DESCRIBE_STRUCT(BreakerChanged, (), (edge, name, state))

}  // namespace ordeal::protocols::services
