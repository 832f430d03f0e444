#include "sim/real/reactor.hpp"

#include <fcntl.h>
#include <sys/random.h>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/signal_set.hpp>
#include <csignal>
#include <ctime>

namespace ordeal::sim::real {
namespace {

Duration read_clock(clockid_t clock) {
  timespec time{};
  ::clock_gettime(clock, &time);
  return std::chrono::seconds(time.tv_sec) + Duration(time.tv_nsec);
}

}  // namespace

Duration time_since_boot() { return read_clock(CLOCK_BOOTTIME); }

Duration time_since_1970() { return read_clock(CLOCK_REALTIME); }

std::uint64_t random_bits() {
  std::uint64_t bits = 0;
  process::checked(::getrandom(&bits, sizeof bits, 0), "get random bytes");
  return bits;
}

struct Reactor::State {
  boost::asio::io_context context{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> keeps_running{
      context.get_executor()};
  boost::asio::signal_set signals{context};
  int stop_signal = 0;
};

Reactor::Reactor(World& world, std::optional<Duration> origin)
    : world_(world), origin_(origin), state_(std::make_unique<State>()) {}

Reactor::~Reactor() = default;

boost::asio::io_context& Reactor::context() { return state_->context; }

void Reactor::correct_wall_clock(NodeId node) {
  const Duration expected = time_since_1970() - (now() - world_.now());
  const Duration error = expected - world_.node(node).clock().wall().time_since_epoch();
  if (std::chrono::abs(error) > std::chrono::milliseconds(1)) world_.step_wall(node, error);
}

void Reactor::wait() {
  const Time start = now();
  const Time end = start + std::chrono::milliseconds(100);
  wait_for(std::min(world_.kernel().queue().earliest(), end) - start);
}

void Reactor::wait_for(Duration timeout) {
  if (timeout > Duration::zero()) state_->context.run_one_for(timeout);
  // A busy connection always has another callback ready, and must not starve the World.
  for (int left = 64; left > 0 && state_->context.poll_one() != 0; --left) {
  }
}

void Reactor::catch_stop_signals() {
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    struct sigaction current {};
    ::sigaction(signal, nullptr, &current);
    if (signal != SIGHUP || current.sa_handler != SIG_IGN) state_->signals.add(signal);  // nohup
  }
  state_->signals.async_wait([this](boost::system::error_code error, int signal) {
    if (!error) state_->stop_signal = signal;
  });
}

int Reactor::stop_signal() const { return state_->stop_signal; }

struct LineReader::State : std::enable_shared_from_this<State> {
  State(Reactor& reactor, int descriptor, OnLine callback)
      : input(reactor.context(),
              process::checked(::fcntl(descriptor, F_DUPFD_CLOEXEC, 3), "duplicate a descriptor")),
        on_line(std::move(callback)) {}

  // Waits instead of using async_read(), which would make a terminal non-blocking for the shell
  // too. For a regular file the wait fails at once, and reading does not block.
  void await_input() {
    if (is_paused || has_ended || std::exchange(is_waiting, true)) return;
    input.async_wait(input.wait_read, [self = shared_from_this()](boost::system::error_code) {
      self->is_waiting = false;
      if (self->input.is_open() && !self->is_paused) self->read();
    });
  }

  void read() {
    char buffer[4096];
    const ssize_t count = ::read(input.native_handle(), buffer, sizeof buffer);
    if (count < 0 && (errno == EINTR || errno == EAGAIN)) return await_input();
    if (count > 0) partial.append(buffer, static_cast<std::size_t>(count));
    if (count <= 0 && !partial.empty()) partial += '\n';
    for (std::size_t end; input.is_open() && (end = partial.find('\n')) != std::string::npos;) {
      on_line(std::exchange(partial, partial.substr(end + 1)).substr(0, end));
    }
    has_ended = count <= 0;
    if (input.is_open()) count > 0 ? await_input() : on_line(std::nullopt);
  }

  boost::asio::posix::stream_descriptor input;
  OnLine on_line;
  std::string partial;
  bool is_waiting = false;
  bool is_paused = false;
  bool has_ended = false;
};

LineReader::LineReader(Reactor& reactor, int descriptor, OnLine on_line)
    : state_(std::make_shared<State>(reactor, descriptor, std::move(on_line))) {
  state_->await_input();
}

void LineReader::pause() { state_->is_paused = true; }

void LineReader::resume() {
  state_->is_paused = false;
  state_->await_input();
}

LineReader::~LineReader() {
  boost::system::error_code ignored;
  state_->input.close(ignored);
}

}  // namespace ordeal::sim::real
