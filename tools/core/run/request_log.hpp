#pragma once
// Records when each request arrived and how it ended. Unlike the history, the log includes the time
// for which a request waited to start, and requests that never started, so its figures are free of
// coordinated omission. Source: Gil Tene, "How NOT to Measure Latency", 2013, and his tool wrk2.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::tools {

struct LoggedRequest {
  enum class State : std::uint8_t {
    waiting,        ///< has not started
    pending,        ///< has started and not ended
    served,         ///< ok, or refused by the application, as a cas may be
    failed,         ///< not served, and without effect
    indeterminate,  ///< not served, and possibly with an effect
  };
  static constexpr std::uint32_t kNoFunction = UINT32_MAX;

  sim::Time arrived{};                   ///< the intended start; in a closed loop, the actual start
  sim::Time ended{};                     ///< for an unfinished request, the end of the run
  std::uint32_t function = kNoFunction;  ///< an index into RequestLog::functions
  State state = State::waiting;
  bool is_degraded = false;  ///< the response was a fallback or stale

  sim::Duration latency() const { return ended - arrived; }
  bool is_finished() const { return state > State::pending; }
};

struct RequestLog {
  std::vector<LoggedRequest> requests;  ///< in order of arrival
  std::vector<std::string> functions;
  std::uint64_t delayed = 0;  ///< requests that arrived while `concurrency` was exhausted

  /// Returns the index of the function `name`, and adds it if it is new.
  std::uint32_t function_index(std::string_view name);
  /// Ends the unfinished requests at `end`. A request gets its function only when it starts, so
  /// those that never started take the functions of the others in turn.
  void close(sim::Time end);
  /// Returns the requests with the given function, or all of them if it is empty. Unless
  /// `accepts_degraded` is set, those with a degraded response are returned as failed.
  std::vector<LoggedRequest> select(const std::string& function, bool accepts_degraded) const;
};

/// Returns the requests that arrived in [from, to). REQUIRES: `requests` is in order of arrival.
std::span<const LoggedRequest> arrived_between(std::span<const LoggedRequest> requests,
                                               sim::Duration from, sim::Duration to);

/// The fate of a request with respect to a deadline.
enum class RequestFate : std::uint8_t {
  good,        ///< served within the deadline
  late,        ///< served after it
  failed,      ///< failed or indeterminate
  unanswered,  ///< unfinished, and older than the deadline
  undecided,   ///< unfinished, but the run ended before the deadline
};
RequestFate fate_of(const LoggedRequest& request, sim::Duration deadline);

/// The number of requests with each fate.
struct RequestCounts {
  std::uint64_t good = 0, late = 0, failed = 0, unanswered = 0, undecided = 0;
  std::uint64_t never_started = 0;  ///< a part of `unanswered` and `undecided`
  std::uint64_t degraded = 0;       ///< a part of `good`, `late` and `failed`

  std::uint64_t decided() const { return good + late + failed + unanswered; }
  std::uint64_t all() const { return decided() + undecided; }
  /// Returns the share of good requests in hundredths of a percent. REQUIRES: decided() > 0.
  std::int64_t good_share() const { return static_cast<std::int64_t>(good * 10'000 / decided()); }
};
RequestCounts count_requests(std::span<const LoggedRequest> requests, sim::Duration deadline);

/// Returns `count` per `span` in hundredths per second. REQUIRES: `span` is positive.
std::int64_t hundredths_per_second(std::uint64_t count, sim::Duration span);

}  // namespace ordeal::tools
