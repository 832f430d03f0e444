#include "tools/core/run/latencies.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <span>

#include "sim/core/hash.hpp"

namespace ordeal::tools {
namespace {

// Returns the elements that a successful read returned or a successful add added.
std::span<const checkers::Value> elements_shown_by(const checkers::History& history,
                                                   const checkers::Operation& operation) {
  if (!operation.is_ok()) return {};
  if (operation.function == checkers::Function::add) return {&operation.input, 1};
  if (operation.function != checkers::Function::read || !operation.output.is_list()) return {};
  return history.values().elements_of(operation.output);
}

// Appends the stable latencies of the set whose operations are `ids`, in invocation order.
void add_stable_latencies(const checkers::History& history,
                          const std::vector<checkers::OperationId>& ids,
                          std::vector<std::int64_t>& latencies) {
  std::map<checkers::Value, std::int64_t> known_ns;
  std::vector<const checkers::Operation*> reads;
  for (const checkers::OperationId id : ids) {
    const checkers::Operation& operation = history.operation(id);
    if (operation.is_ok() && operation.function == checkers::Function::read) {
      reads.push_back(&operation);
    }
    for (const checkers::Value element : elements_shown_by(history, operation)) {
      std::int64_t& since = known_ns.try_emplace(element, operation.completed_ns).first->second;
      since = std::min(since, operation.completed_ns);
    }
  }
  if (reads.empty()) return;
  std::erase_if(known_ns,
                [&](const auto& known) { return known.second > reads.back()->invoked_ns; });
  // Going backwards, the first read that lacks an element determines its latency.
  for (auto read = reads.rbegin(); read != reads.rend() && !known_ns.empty(); ++read) {
    const auto shown = elements_shown_by(history, **read);
    std::vector<checkers::Value> present(shown.begin(), shown.end());
    std::sort(present.begin(), present.end());
    std::erase_if(known_ns, [&](const auto& known) {
      if (std::binary_search(present.begin(), present.end(), known.first)) return false;
      latencies.push_back(std::max<std::int64_t>((*read)->invoked_ns - known.second, 0));
      return true;
    });
  }
  latencies.insert(latencies.end(), known_ns.size(), 0);
}

}  // namespace

std::vector<std::int64_t> request_latencies(std::span<const LoggedRequest> requests,
                                            sim::Duration timeout) {
  std::vector<std::int64_t> latencies;
  latencies.reserve(requests.size());
  for (const LoggedRequest& request : requests) {
    if (request.state == LoggedRequest::State::failed && request.latency() < timeout) continue;
    latencies.push_back(request.latency().count());
  }
  return latencies;
}

std::int64_t latency_figure(std::vector<std::int64_t> latencies, std::size_t per_mille) {
  if (per_mille == 0) {
    const sim::int128 sum = std::accumulate(latencies.begin(), latencies.end(), sim::int128{0});
    return static_cast<std::int64_t>(sum / std::ssize(latencies));
  }
  const auto rank = static_cast<std::ptrdiff_t>((latencies.size() * per_mille + 999) / 1000);
  const auto place = latencies.begin() + rank - 1;
  std::ranges::nth_element(latencies, place);
  return *place;
}

std::vector<std::int64_t> stable_latencies(const checkers::History& history) {
  std::vector<std::int64_t> latencies;
  for (const auto& ids : history.by_key()) add_stable_latencies(history, ids, latencies);
  std::ranges::sort(latencies);
  return latencies;
}

}  // namespace ordeal::tools
