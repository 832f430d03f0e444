#include "tools/run/run_numbers.hpp"

#include <algorithm>
#include <map>

#include "tools/run/availability.hpp"

namespace ordeal::tools {
namespace {

constexpr int kPartsMax = 100;

void add_count(std::vector<Number>& numbers, std::string name, std::uint64_t count) {
  numbers.push_back({std::move(name), Unit::count, static_cast<std::int64_t>(count)});
}

// Uses successful operations only: the latency of a failed one reflects the client's timeout.
void add_latencies(std::vector<Number>& numbers, const checkers::History& history) {
  std::vector<std::int64_t> latencies;
  for (const checkers::Operation& operation : history.operations()) {
    if (operation.is_ok()) latencies.push_back(operation.completed_ns - operation.invoked_ns);
  }
  if (latencies.empty()) return;
  std::ranges::sort(latencies);
  numbers.push_back({"latency, median", Unit::nanoseconds, quantile(latencies, 50)});
  numbers.push_back({"latency, 95%", Unit::nanoseconds, quantile(latencies, 95)});
  numbers.push_back({"latency, 99%", Unit::nanoseconds, quantile(latencies, 99)});
  numbers.push_back({"latency, longest", Unit::nanoseconds, latencies.back()});
}

// Throughput covers only the period in which clients start new operations. At the end of a run they
// merely finish pending ones.
void add_operations(std::vector<Number>& numbers, const Scenario& scenario,
                    const RunResult& result) {
  std::uint64_t ok = 0, failed = 0, in_doubt = 0, ok_while_asked = 0;
  const std::int64_t asked_ns = std::min(scenario.run_time, result.simulated).count();
  for (const checkers::Operation& operation : result.history.operations()) {
    ++(operation.is_ok() ? ok : operation.is_fail() ? failed : in_doubt);
    if (operation.is_ok() && operation.invoked_ns < asked_ns) ++ok_while_asked;
  }
  add_count(numbers, "operations ok", ok);
  add_count(numbers, "operations failed", failed);
  add_count(numbers, "operations indeterminate", in_doubt);
  if (asked_ns == 0) return;
  const auto milliseconds = std::max<std::int64_t>(asked_ns / 1'000'000, 1);
  numbers.push_back({"operations ok per second", Unit::hundredths,
                     static_cast<std::int64_t>(ok_while_asked) * 100'000 / milliseconds});
}

void add_messages(std::vector<Number>& numbers, const RunResult& result, const RunCounts& counts) {
  add_count(numbers, "messages", counts.messages());
  const std::uint64_t operations = result.history.operations().size();
  if (operations != 0) {
    numbers.push_back({"messages per operation", Unit::hundredths,
                       static_cast<std::int64_t>(counts.messages() * 100 / operations)});
  }
  add_count(numbers, "messages lost", counts.lost());
  for (const RunCounts::Sent& sent : counts.sent()) {
    add_count(numbers, "sent " + std::string(sent.type), sent.all);
  }
}

}  // namespace

sim::Duration part_of(const Scenario& scenario) {
  const sim::Duration all = scenario.run_time + scenario.recovery_time;
  for (sim::Duration unit = std::chrono::microseconds(1);; unit *= 10) {
    for (const int factor : {1, 2, 5}) {
      if (all <= unit * factor * kPartsMax) return unit * factor;
    }
  }
}

RunCounts::Sent& RunCounts::sent_of(std::string_view type) {
  const auto place = std::ranges::lower_bound(sent_, type, {}, &Sent::type);
  if (place != sent_.end() && place->type == type) return *place;
  return *sent_.insert(place, {type, 0, {}});
}

void RunCounts::add(const sim::TraceEvent& event) {
  if (event.kind == sim::EventKind::drop) ++lost_;
  if (event.kind == sim::EventKind::disk && event.label == "sync") ++syncs_;
  if (event.kind != sim::EventKind::send || !event.payload) return;
  Sent& sent = sent_of(event.payload.type().name);
  const auto part = static_cast<std::size_t>(event.time.time_since_epoch() / part_);
  if (sent.by_part.size() <= part) sent.by_part.resize(part + 1);
  ++sent.by_part[part];
  ++sent.all;
}

std::uint64_t RunCounts::messages() const {
  std::uint64_t all = 0;
  for (const Sent& sent : sent_) all += sent.all;
  return all;
}

std::int64_t quantile(const std::vector<std::int64_t>& in_order, std::size_t percent) {
  const std::size_t rank = (in_order.size() * percent + 99) / 100;
  return in_order[std::max<std::size_t>(rank, 1) - 1];
}

std::vector<Number> numbers_of(const Scenario& scenario, const RunResult& result,
                               const RunCounts& counts) {
  std::vector<Number> numbers;
  if (result.has_asked) {
    add_operations(numbers, scenario, result);
    add_latencies(numbers, result.history);
    const sim::Time end = sim::Time{} + std::min(scenario.run_time, result.simulated);
    const Availability found = availability_of(result.waits, end);
    const std::optional<Outage> longest = found.longest();
    numbers.push_back(
        {"longest outage", Unit::nanoseconds, longest ? longest->length().count() : 0});
  }
  add_messages(numbers, result, counts);
  std::map<std::string, std::uint64_t> taken;
  for (const RoleChange& change : result.roles) ++taken[change.role];
  for (const auto& [role, times] : taken) add_count(numbers, "became " + role, times);
  add_count(numbers, "disk syncs", counts.syncs());
  return numbers;
}

const Number* find_number(const std::vector<Number>& numbers, std::string_view name) {
  const auto found = std::ranges::find(numbers, name, &Number::name);
  return found == numbers.end() ? nullptr : &*found;
}

}  // namespace ordeal::tools
