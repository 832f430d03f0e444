#include "tools/core/run/request_log.hpp"

#include <algorithm>
#include <array>

#include "sim/core/hash.hpp"

namespace ordeal::tools {

std::uint32_t RequestLog::function_index(std::string_view name) {
  const auto index = std::ranges::find(functions, name) - functions.begin();
  if (index == std::ssize(functions)) functions.emplace_back(name);
  return static_cast<std::uint32_t>(index);
}

void RequestLog::close(sim::Time end) {
  std::size_t donor = 0;
  for (LoggedRequest& request : requests) {
    if (!request.is_finished()) request.ended = end;
    if (request.function == LoggedRequest::kNoFunction)
      request.function = requests[donor++].function;
  }
}

std::vector<LoggedRequest> RequestLog::select(const std::string& function,
                                              bool accepts_degraded) const {
  const auto index = std::ranges::find(functions, function) - functions.begin();
  std::vector<LoggedRequest> selected;
  for (LoggedRequest request : requests) {
    if (request.is_degraded && !accepts_degraded) request.state = LoggedRequest::State::failed;
    if (function.empty() || request.function == index) selected.push_back(request);
  }
  return selected;
}

std::span<const LoggedRequest> arrived_between(std::span<const LoggedRequest> requests,
                                               sim::Duration from, sim::Duration to) {
  const auto first_at = [&](sim::Duration time) {
    return std::ranges::lower_bound(requests, sim::Time{time}, {}, &LoggedRequest::arrived);
  };
  return {first_at(from), first_at(std::max(from, to))};
}

RequestFate fate_of(const LoggedRequest& request, sim::Duration deadline) {
  const bool is_overdue = request.latency() > deadline;
  if (!request.is_finished()) return is_overdue ? RequestFate::unanswered : RequestFate::undecided;
  if (request.state != LoggedRequest::State::served) return RequestFate::failed;
  return is_overdue ? RequestFate::late : RequestFate::good;
}

RequestCounts count_requests(std::span<const LoggedRequest> requests, sim::Duration deadline) {
  RequestCounts counts;
  const std::array by_fate = {&counts.good, &counts.late, &counts.failed, &counts.unanswered,
                              &counts.undecided};
  for (const LoggedRequest& request : requests) {
    ++*by_fate[static_cast<std::size_t>(fate_of(request, deadline))];
    if (request.state == LoggedRequest::State::waiting) ++counts.never_started;
    if (request.is_degraded) ++counts.degraded;
  }
  return counts;
}

std::int64_t hundredths_per_second(std::uint64_t count, sim::Duration span) {
  return static_cast<std::int64_t>(sim::int128{100'000'000'000} * count / span.count());
}

}  // namespace ordeal::tools
