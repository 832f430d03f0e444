#pragma once
// Connects a World to real time and to the operating system's I/O. The owner alternates between
// wait() and World::run_until(now()).
//
// The World's time never exceeds real time, and each input is stamped with the real time at which
// it was read. A process that falls behind therefore behaves like a simulated node whose outgoing
// messages are delayed: a program never sees a clock reading from before its latest input.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/process/descriptor.hpp"
#include "sim/world.hpp"

namespace boost::asio {
class io_context;
}

namespace ordeal::sim::real {

using process::Descriptor;

/// Returns the time since the machine booted, including suspensions.
Duration time_since_boot();
/// Returns the time of day, since 1970.
Duration time_since_1970();
/// Returns 64 random bits from the operating system.
std::uint64_t random_bits();

/// An event loop on Boost.Asio. Callbacks run only inside wait(), on the calling thread.
class Reactor {
 public:
  /// `origin` is the reading of time_since_boot() that corresponds to the World's time zero.
  /// Without it, the clock stands still until start_clock().
  Reactor(World& world, std::optional<Duration> origin);
  Reactor(const Reactor&) = delete;
  Reactor& operator=(const Reactor&) = delete;
  ~Reactor();

  World& world() { return world_; }
  boost::asio::io_context& context();
  /// Returns the real time, on the World's scale, or the World's time before the clock starts.
  Time now() const { return origin_ ? Time{time_since_boot() - *origin_} : world_.now(); }
  /// Starts the clock at the World's time. REQUIRES: the constructor got no origin.
  void start_clock() { origin_ = time_since_boot() - world_.now().time_since_epoch(); }
  /// Steps the wall clock of `node` to the real time of day, if it is off by over a millisecond.
  void correct_wall_clock(NodeId node);

  /// Blocks until there is I/O, the World's next event is due, or 100 ms have passed. Runs the
  /// callbacks of that I/O.
  void wait();
  /// Runs the callbacks of I/O, if there is any within `timeout`.
  void wait_for(Duration timeout);

  /// Handles SIGINT, SIGTERM and SIGHUP for as long as this object lives.
  void catch_stop_signals();
  /// Returns the first of those signals that has arrived, or 0.
  int stop_signal() const;

 private:
  struct State;

  World& world_;
  std::optional<Duration> origin_;
  std::unique_ptr<State> state_;
};

/// Reads lines of text from a descriptor, which stays in blocking mode.
class LineReader {
 public:
  /// The reactor calls `on_line` with each line, without its line feed, and with nullopt at the end
  /// of the input. `reactor` must outlive this object.
  using OnLine = std::function<void(std::optional<std::string>)>;
  LineReader(Reactor& reactor, int descriptor, OnLine on_line);
  LineReader(const LineReader&) = delete;
  LineReader& operator=(const LineReader&) = delete;
  ~LineReader();

  /// Stops reading, which makes the writer wait. Lines that have been read are still delivered.
  void pause();
  void resume();

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace ordeal::sim::real
