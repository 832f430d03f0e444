#include "sim/net/connection.hpp"

#include <algorithm>

#include "sim/core/kernel.hpp"
#include "sim/net/transport.hpp"

namespace ordeal::sim {
namespace {

// The defaults of Linux 6.1; see tcp(7).
constexpr Duration kHandshakeTimeout = std::chrono::seconds(1);
constexpr Duration kRetransmissionTimeout = std::chrono::milliseconds(200);
constexpr Duration kRetransmissionTimeoutMax = std::chrono::seconds(120);
constexpr Duration kOrphanTimeout = std::chrono::seconds(60);  // tcp_fin_timeout
constexpr int kHandshakeRetries = 6;                           // tcp_syn_retries
constexpr int kDataRetries = 15;                               // tcp_retries2
constexpr std::uint64_t kSegmentBytesMax = 64 * 1024;

}  // namespace

Connection::Connection(Transport& transport, std::uint64_t endpoint, std::uint16_t port,
                       SocketAddress peer)
    : transport_(transport), endpoint_(endpoint), port_(port), peer_(peer) {}

void Connection::open(State state, const ConnectionOptions& options) {
  options_ = options;
  state_ = state;
  send(state == State::connecting ? SegmentKind::syn : SegmentKind::syn_ack);
  restart_timer();
}

void Connection::set_options(const ConnectionOptions& options) {
  options_ = options;
  start_keep_alive(options_.keep_alive_idle);
}

// The application's side

void Connection::consume(std::size_t count) {
  received_.erase(0, count);
  if (count > 0) transport_.record_read(peer_.node);
  const std::size_t half = options_.receive_buffer_bytes / 2;
  const bool is_window_low = advertised_end_ < next_expected_ + half;
  const bool has_space = received_.size() < half;
  if (state_ == State::established && is_window_low && has_space) send(SegmentKind::ack);
}

std::size_t Connection::writable() const {
  return options_.send_buffer_bytes - std::min(outgoing_.size(), options_.send_buffer_bytes);
}

std::size_t Connection::write(std::string_view bytes) {
  const bool was_waiting = is_waiting_for_peer();
  bytes = bytes.substr(0, writable());
  outgoing_ += bytes;
  send_queued();
  if (!was_waiting) restart_timer();
  return bytes.size();
}

void Connection::shut_down() {
  const bool was_waiting = is_waiting_for_peer();
  if (std::exchange(is_shut_down_, true) || state_ != State::established) return;
  send_queued();
  if (!was_waiting) restart_timer();
}

void Connection::close() {
  on_change = nullptr;
  if (std::exchange(is_orphan_, true)) return;
  if (state_ != State::established || !received_.empty()) return abort();
  shut_down();
  if (is_fin_acknowledged_) restart_timer();
}

void Connection::abort() {
  if (state_ == State::established) send(SegmentKind::reset);
  finish(StreamError::none);
}

// The network's side

void Connection::receive(const Segment& segment) {
  last_heard_ = transport_.kernel().now();
  probes_ = 0;
  if (segment.kind == SegmentKind::reset) {
    if (state_ == State::connecting) return finish(StreamError::refused);
    if (!has_peer_closed_) return finish(StreamError::reset);
    const bool has_lost_nothing = is_shut_down_ && outgoing_.empty();
    return finish(has_lost_nothing ? StreamError::none : StreamError::broken_pipe);
  }
  if (segment.kind == SegmentKind::syn) return send(SegmentKind::syn_ack);
  if (state_ != State::established) {
    if (state_ == State::accepting && !transport_.offer(shared_from_this())) return;
    state_ = State::established;
    restart_timer();
    start_keep_alive(options_.keep_alive_idle);
    notify(kWritable);
  }
  take_acknowledgment(segment);
  if (segment.kind == SegmentKind::syn_ack) send(SegmentKind::ack);
  if (segment.kind == SegmentKind::bytes || segment.kind == SegmentKind::fin) take_bytes(segment);
  if (has_peer_closed_ && is_fin_acknowledged_) finish(StreamError::none);
}

void Connection::take_acknowledgment(const Segment& segment) {
  peer_window_end_ = std::max(peer_window_end_, segment.window_end);
  if (segment.acknowledged > acknowledged_) {
    const bool was_congested = is_congested();
    const std::uint64_t count = segment.acknowledged - acknowledged_;
    is_fin_acknowledged_ = count > outgoing_.size();
    outgoing_.erase(0, count);
    acknowledged_ = segment.acknowledged;
    next_to_send_ = std::max(next_to_send_, acknowledged_);
    restart_timer();
    if (was_congested) notify(kWritable);
  } else if (next_to_send_ == acknowledged_) {
    // The peer has answered a probe of its closed window, so it is alive.
    retries_ = std::min(retries_, kDataRetries - 1);
  }
  send_queued();
}

void Connection::take_bytes(const Segment& segment) {
  if (is_orphan_ && segment.sequence + segment.bytes.size() > next_expected_ &&
      !segment.bytes.empty()) {
    return abort();
  }
  const std::uint64_t expected_before = next_expected_;
  const auto append = [this](const Segment& next) {
    if (next.sequence + next.bytes.size() < next_expected_) return;
    received_.append(next.bytes, next_expected_ - next.sequence);
    next_expected_ = next.sequence + next.bytes.size();
    if (next.kind != SegmentKind::fin) return;
    has_peer_closed_ = true;
    ++next_expected_;
  };
  if (segment.sequence > next_expected_) {
    out_of_order_[segment.sequence] = segment;
  } else {
    append(segment);
  }
  while (!out_of_order_.empty() && out_of_order_.begin()->first <= next_expected_) {
    append(out_of_order_.extract(out_of_order_.begin()).mapped());
  }
  send(SegmentKind::ack);
  if (next_expected_ != expected_before) notify(kReadable);
}

void Connection::send(SegmentKind kind, std::uint64_t sequence, std::string bytes) {
  // The window never shrinks, even if the buffer does.
  advertised_end_ =
      std::max(advertised_end_, next_expected_ - received_.size() + options_.receive_buffer_bytes);
  transport_.send(peer_.node, {kind, endpoint_, port_, peer_.port, peer_.is_loopback, sequence,
                               next_expected_, advertised_end_, std::move(bytes)});
}

void Connection::send_queued() {
  if (is_fin_acknowledged_) return;
  const std::uint64_t end = acknowledged_ + outgoing_.size();
  while (next_to_send_ < std::min(end, peer_window_end_)) {
    const std::uint64_t count =
        std::min(std::min(end, peer_window_end_) - next_to_send_, kSegmentBytesMax);
    send(SegmentKind::bytes, next_to_send_, outgoing_.substr(next_to_send_ - acknowledged_, count));
    next_to_send_ += count;
  }
  if (is_shut_down_ && next_to_send_ == end) send(SegmentKind::fin, next_to_send_++);
}

// Timers

bool Connection::is_waiting_for_peer() const {
  return state_ != State::established || !outgoing_.empty() ||
         (is_shut_down_ && !is_fin_acknowledged_);
}

void Connection::restart_timer() {
  retries_ = 0;
  waiting_since_ = transport_.kernel().now();
  if (is_waiting_for_peer()) {
    const bool is_open = state_ == State::established;
    schedule(timer_, is_open ? kRetransmissionTimeout : kHandshakeTimeout, &Connection::on_timeout);
  } else if (is_orphan_) {
    schedule(timer_, kOrphanTimeout, &Connection::abort);
  } else {
    transport_.kernel().cancel(timer_);
  }
}

void Connection::on_timeout() {
  const bool is_open = state_ == State::established;
  const bool has_limit = options_.user_timeout > Duration::zero();
  const Duration left = options_.user_timeout - (transport_.kernel().now() - waiting_since_);
  if (has_limit ? left <= Duration::zero()
                : retries_ >= (is_open ? kDataRetries : kHandshakeRetries)) {
    return finish(StreamError::timed_out);
  }
  if (is_open) {
    next_to_send_ = acknowledged_;
    send_queued();
    if (next_to_send_ == acknowledged_) send(SegmentKind::bytes, acknowledged_);  // Window probe.
  } else {
    send(state_ == State::connecting ? SegmentKind::syn : SegmentKind::syn_ack);
  }
  const Duration first = is_open ? kRetransmissionTimeout : kHandshakeTimeout;
  const Duration backoff =
      std::min(first * (1 << std::min(++retries_, kDataRetries)), kRetransmissionTimeoutMax);
  schedule(timer_, has_limit ? std::min(backoff, left) : backoff, &Connection::on_timeout);
}

void Connection::start_keep_alive(Duration delay) {
  transport_.kernel().cancel(keep_alive_timer_);
  if (!options_.keep_alive || state_ != State::established) return;
  schedule(keep_alive_timer_, delay, &Connection::on_keep_alive);
}

void Connection::on_keep_alive() {
  const Duration silence = transport_.kernel().now() - last_heard_;
  if (is_waiting_for_peer()) return start_keep_alive(options_.keep_alive_idle);
  if (silence < options_.keep_alive_idle) {
    return start_keep_alive(options_.keep_alive_idle - silence);
  }
  const bool has_limit = options_.user_timeout > Duration::zero();
  if (has_limit ? probes_ > 0 && silence >= options_.user_timeout
                : probes_ >= options_.keep_alive_probes) {
    send(SegmentKind::reset);
    return finish(StreamError::timed_out);
  }
  ++probes_;
  send(SegmentKind::bytes, acknowledged_);
  start_keep_alive(options_.keep_alive_interval);
}

// The timers are not the node's, because the connections of a killed process outlive it. A paused
// machine does nothing, so its timers are postponed.
void Connection::schedule(EventHandle& timer, Duration delay, void (Connection::*action)()) {
  Kernel& kernel = transport_.kernel();
  kernel.cancel(timer);
  timer = kernel.at(kernel.now() + delay, [weak = weak_from_this(), &timer, action] {
    const std::shared_ptr<Connection> self = weak.lock();
    if (!self) return;
    if (self->transport_.is_paused()) return self->schedule(timer, kRetransmissionTimeout, action);
    (*self.*action)();
  });
}

void Connection::finish(StreamError error) {
  if (std::exchange(state_, State::closed) == State::closed) return;
  const std::shared_ptr<Connection> self = shared_from_this();
  error_ = error;
  outgoing_.clear();
  transport_.kernel().cancel(timer_);
  transport_.kernel().cancel(keep_alive_timer_);
  transport_.forget(endpoint_);
  notify(kReadable | kWritable);
}

void Connection::notify(unsigned changes) const {
  if (on_change) on_change(changes);
}

}  // namespace ordeal::sim
