#include "tools/core/run/check_load.hpp"

#include <algorithm>

#include "sim/core/qualified_name.hpp"
#include "sim/faults/fault_text.hpp"
#include "tools/core/run/check_cost.hpp"
#include "tools/core/run/latencies.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using LoggedRequests = std::span<const LoggedRequest>;

// Returns the goodput that `check` requires, which is zero if its kind requires none.
GoodputTarget target_of(const Check& check) {
  if (const auto* recovery = check.get_if<RecoveryTimeCheck>()) return recovery->goodput;
  return check.is<GoodputCheck>() ? check.get_if<GoodputCheck>()->at_least : GoodputTarget{};
}

// Measures the figure of one check on the requests that it selects.
class LoadMeter {
 public:
  LoadMeter(const Scenario& scenario, const Check& check, const RunResult& result)
      : scenario_(scenario),
        check_(check),
        limit_(*check.load()),
        target_(target_of(check)),
        recovery_(check.get_if<RecoveryTimeCheck>()),
        result_(result),
        requests_(result.clients.request_log.select(limit_.function, limit_.accepts_degraded)),
        from_(std::max(limit_.from.value_or(sim::Duration()),
                       result.clients.ready_at.time_since_epoch())),
        to_(std::min(limit_.to.value_or(scenario.run_time), scenario.run_time)),
        deadline_(limit_.deadline.value_or(scenario.clients.timeout)) {}

  Measurement goodput() const;
  Measurement latency(sim::Duration at_most) const;
  Measurement amplification(const AmplificationCheck& check) const;
  Measurement recovery() const;

 private:
  // An undisturbed period in which the service must recover.
  struct QuietPeriod {
    sim::Duration start;
    sim::Duration end;
    std::string event;  // Describes its start.
  };

  Measurement without_requests() const {
    return Measurement::unknown("there is no request" + load_scope_text(limit_) + " to measure" +
                                (decided_end() < to_ ? "; increase time.recover" : ""));
  }
  RequestCounts counts_between(sim::Duration from, sim::Duration to) const {
    return count_requests(arrived_between(requests_, from, to), deadline_);
  }
  sim::Duration decided_end() const;
  bool meets_target(const RequestCounts& counts, sim::Duration span) const;
  std::string goodput_text(const RequestCounts& counts, sim::Duration span) const;
  std::string fates_text(const RequestCounts& counts) const;
  std::string degraded_text(const RequestCounts& counts) const;
  QuietPeriod last_period() const;
  std::optional<QuietPeriod> period_after(const sim::FaultRecord& fault) const;
  Measurement recovery_in(const QuietPeriod& period) const;
  std::optional<sim::Duration> recovered_at(sim::Duration start, sim::Duration end) const;

  const Scenario& scenario_;
  const Check& check_;
  const LoadCheck& limit_;
  const GoodputTarget target_;
  const RecoveryTimeCheck* recovery_;  // Null for the other kinds.
  const RunResult& result_;
  const std::vector<LoggedRequest> requests_;
  const sim::Duration from_;
  const sim::Duration to_;
  const sim::Duration deadline_;
};

// Returns the end of the window for goodput. If the run ended while requests could still meet the
// deadline, all requests of that period are left out: only the fast ones among them have finished.
sim::Duration LoadMeter::decided_end() const {
  if (counts_between(from_, to_).undecided == 0) return to_;
  return std::min(to_, result_.simulated - deadline_);
}

bool LoadMeter::meets_target(const RequestCounts& counts, sim::Duration span) const {
  if (target_.per_minute == 0)
    return counts.good * 1'000'000 >= counts.decided() * target_.share_ppm;
  return sim::int128{60'000'000'000} * counts.good >=
         sim::int128{target_.per_minute} * span.count();
}

std::string LoadMeter::goodput_text(const RequestCounts& counts, sim::Duration span) const {
  if (target_.per_minute == 0) return percent_text(counts.good, counts.decided());
  return hundredths_text(hundredths_per_second(counts.good, span)) + "/s";
}

// Returns e.g. "of 900 requests, 400 were served within 200ms, 20 were served later and 480
// failed".
std::string LoadMeter::fates_text(const RequestCounts& counts) const {
  std::vector<std::string> parts = {grouped(counts.good) + " were served within " +
                                    sim::duration_text(deadline_)};
  if (counts.late != 0) parts.push_back(grouped(counts.late) + " were served later");
  const std::uint64_t degraded = limit_.accepts_degraded ? 0 : counts.degraded;
  if (degraded != 0) parts.push_back(grouped(degraded) + " were degraded");
  if (counts.failed != degraded)
    parts.push_back(grouped(counts.failed - degraded) + " failed or timed out");
  if (counts.unanswered != 0) parts.push_back(grouped(counts.unanswered) + " never finished");
  return "of " + counted(counts.decided(), "request") + ", " + enumerated(parts);
}

// Returns the remark on a pass that relies on degraded responses, or "" if it does not.
std::string LoadMeter::degraded_text(const RequestCounts& counts) const {
  if (!limit_.accepts_degraded || counts.degraded == 0) return "";
  return " (" + percent_text(counts.degraded, counts.decided()) + " degraded)";
}

Measurement LoadMeter::goodput() const {
  const sim::Duration span = decided_end() - from_;
  const RequestCounts counts = counts_between(from_, from_ + span);
  const bool is_share = target_.per_minute == 0;
  if (is_share ? counts.decided() == 0 : span <= sim::Duration::zero()) return without_requests();
  const std::int64_t figure =
      is_share ? counts.good_share() : hundredths_per_second(counts.good, span);
  const std::string text = goodput_text(counts, span), target = goodput_target_text(target_);
  if (meets_target(counts, span)) {
    return {RunVerdict::pass,
            text + " >= " + target + load_scope_text(limit_) + degraded_text(counts), figure};
  }
  return Measurement::violation(
      "goodput" + load_scope_text(limit_) + " is " + text + ", below the required " + target,
      fates_text(counts), figure);
}

Measurement LoadMeter::latency(sim::Duration at_most) const {
  const LoggedRequests requests = arrived_between(requests_, from_, to_);
  const RequestCounts counts = count_requests(requests, sim::Duration::zero());
  std::vector<std::int64_t> latencies = request_latencies(requests, scenario_.clients.timeout);
  if (latencies.empty()) {
    return requests.empty() ? without_requests()
                            : Measurement::unknown("every request failed before the timeout");
  }
  const std::int64_t figure = latency_figure(latencies, cost_figure_of(check_).per_mille);
  const std::string text = latency_text(figure);
  const std::string limit = sim::duration_text(at_most);
  if (figure <= at_most.count()) {
    const std::uint64_t left_out = requests.size() - latencies.size();
    return {RunVerdict::pass,
            text + " <= " + limit + load_scope_text(limit_) +
                (left_out == 0 ? ""
                               : " (without " + grouped(left_out) + " of " +
                                     grouped(requests.size()) + " that failed)"),
            figure};
  }
  const auto slow = std::ranges::count_if(latencies, [&](auto ns) { return ns > at_most.count(); });
  std::string details = grouped(static_cast<std::uint64_t>(slow)) + " of " +
                        counted(latencies.size(), "request") + " took longer";
  if (counts.never_started != 0) details += "; " + grouped(counts.never_started) + " never started";
  return Measurement::violation(
      check_.name + load_scope_text(limit_) + " is " + text + ", above the limit of " + limit,
      details, figure);
}

// Without `to`, the window includes the recovery phase, in which the last requests still retry.
Measurement LoadMeter::amplification(const AmplificationCheck& check) const {
  const RequestCounts counts = counts_between(from_, limit_.to.value_or(sim::Duration::max()));
  const std::uint64_t started = counts.all() - counts.never_started;
  if (started == 0) return without_requests();
  const std::uint64_t messages =
      result_.cluster.message_counts[static_cast<std::size_t>(&check_ - scenario_.checks.data())];
  const auto figure = static_cast<std::int64_t>((messages * 100 + started - 1) / started);
  const std::string text = hundredths_text(figure),
                    limit = sim::factor_text(check.at_most_hundredths);
  if (figure <= check.at_most_hundredths) {
    return {RunVerdict::pass, text + " <= " + limit + load_scope_text(limit_), figure};
  }
  return Measurement::violation(
      "amplification" + load_scope_text(limit_) + " is " + text + ", above the limit of " + limit,
      counted(started, "request") + " led to " + counted(messages, "message") + " of type " +
          amplified_messages_text(check),
      figure);
}

LoadMeter::QuietPeriod LoadMeter::last_period() const {
  const sim::Duration end = decided_end();
  if (recovery_->after) return {*recovery_->after, end, sim::duration_text(*recovery_->after)};
  QuietPeriod last{from_, end, limit_.from ? sim::duration_text(from_) : "the start of the run"};
  const auto add = [&](sim::Duration time, const std::string& event) {
    if (time >= last.start && time < to_)
      last = {time, end, event + " at " + sim::seconds_text(time)};
  };
  for (const sim::FaultRecord& fault : result_.faults) {
    if (!fault.affected_any_node) continue;
    if (fault.ended && *fault.ended < sim::Time{to_}) {
      add(fault.ended->time_since_epoch(), "the end of the last fault");
    } else {
      add(fault.began.time_since_epoch(), "the start of a lasting fault");
    }
  }
  const std::optional<Arrivals>& arrivals = scenario_.workload.arrivals;
  if (const auto change = arrivals ? last_load_change(*arrivals, to_) : std::nullopt) {
    add(*change, "the last change of load");
  }
  return last;
}

// Returns the period from the end of `fault` until requests may be affected by the next fault, if
// it is long enough to check. Returns nullopt if another fault overlaps it, or if the load has
// changed and may itself be the disturbance.
std::optional<LoadMeter::QuietPeriod> LoadMeter::period_after(const sim::FaultRecord& fault) const {
  if (!fault.affected_any_node || !fault.ended || *fault.ended < sim::Time{from_}) return {};
  sim::Duration next = to_;
  for (const sim::FaultRecord& other : result_.faults) {
    if (!other.affected_any_node || (other.ended && *other.ended <= *fault.ended)) continue;
    next = std::min(next, other.began.time_since_epoch());
  }
  const sim::Duration start = fault.ended->time_since_epoch(), end = next - deadline_;
  const std::optional<Arrivals>& arrivals = scenario_.workload.arrivals;
  if (next == to_ || end - start < recovery_->within + recovery_->interval ||
      (arrivals && last_load_change(*arrivals, next))) {
    return {};
  }
  return QuietPeriod{start, end, "the end of a fault at " + sim::seconds_text(start)};
}

// Returns the start of the first interval that meets the target and is not followed by one that
// misses it. An interval without requests says nothing about a share. The last interval includes
// the remainder, because a shorter one would be too noisy.
std::optional<sim::Duration> LoadMeter::recovered_at(sim::Duration start, sim::Duration end) const {
  // After `time.run`, the load stops and faults are healed, so a response then proves nothing.
  const auto is_served_after_load = [&](const LoggedRequest& request) {
    return request.state == LoggedRequest::State::served &&
           request.ended >= sim::Time{scenario_.run_time};
  };
  std::optional<sim::Duration> recovered;
  sim::Duration candidate = start;
  for (sim::Duration from = start, to = start; from < end; from = to) {
    to = end - from < 2 * recovery_->interval ? end : from + recovery_->interval;
    const RequestCounts counts = counts_between(from, to);
    if (target_.per_minute == 0 && counts.decided() == 0) continue;
    if (!meets_target(counts, to - from)) {
      recovered.reset();
      candidate = to;
    } else if (std::ranges::none_of(arrived_between(requests_, from, to), is_served_after_load)) {
      recovered = candidate;
    }
  }
  return recovered;
}

// A later fault must not hide a slow recovery from an earlier one.
Measurement LoadMeter::recovery() const {
  for (const sim::FaultRecord& fault : result_.faults) {
    const std::optional<QuietPeriod> period = recovery_->after ? std::nullopt : period_after(fault);
    if (!period) continue;
    const Measurement earlier = recovery_in(*period);
    if (earlier.verdict == RunVerdict::violation) return earlier;
  }
  return recovery_in(last_period());
}

Measurement LoadMeter::recovery_in(const QuietPeriod& period) const {
  const auto& [start, end, event] = period;
  const RequestCounts counts = counts_between(start, end);
  if (counts.decided() == 0) return Measurement::unknown("there is no request after " + event);
  const std::optional<sim::Duration> recovered = recovered_at(start, end);
  const sim::Duration taken = recovered.value_or(end) - start, allowed = recovery_->within;
  const std::string limit = sim::duration_text(allowed), text = sim::seconds_text(taken);
  if (recovered && taken <= allowed) {
    return {RunVerdict::pass,
            text + " <= " + limit + load_scope_text(limit_) + ", counted from " +
                sim::seconds_text(start) + degraded_text(counts_between(*recovered, end)),
            taken.count()};
  }
  const std::string subject = "goodput" +
                              (limit_.function.empty() ? "" : " of " + limit_.function) +
                              (limit_.accepts_degraded ? "" : " without degraded responses");
  const std::string target = goodput_target_text(target_);
  if (recovered) {
    return {RunVerdict::violation,
            subject + " returned to " + target + " only " + text + " after " + event +
                ", but the limit is " + limit,
            taken.count()};
  }
  const std::string state = subject + " was still below " + target + " at " +
                            sim::seconds_text(end) + ", " + text + " after " + event;
  if (taken <= allowed) {
    return Measurement::unknown(state + ", when the requests ended; increase time.run");
  }
  return Measurement::violation(state + ", and the limit is " + limit, fates_text(counts),
                                taken.count(), true);
}

}  // namespace

void watch_amplification(sim::World& world, const Scenario& scenario,
                         std::vector<std::uint64_t>& counts) {
  counts.resize(scenario.checks.size());
  for (std::size_t i = 0; i < counts.size(); ++i) {
    if (!scenario.checks[i].is<AmplificationCheck>()) continue;
    const auto& limit = *scenario.checks[i].get_if<AmplificationCheck>();
    std::vector<bool> is_target(scenario.nodes.size());
    for (const std::string& name : limit.nodes) is_target[world.find(name)->id().value] = true;
    world.network().watch_messages(
        [&world, &limit, is_target, count = &counts[i]](
            sim::MessagePhase phase, std::string_view type, sim::NodeId, sim::NodeId to) {
          if (phase != sim::MessagePhase::sent) return;
          if (!limit.nodes.empty() && (to.value >= is_target.size() || !is_target[to.value]))
            return;
          const sim::Duration now = world.now().time_since_epoch();
          if (now < limit.from || (limit.to && now >= *limit.to)) return;
          if (sim::matches_name(limit.message, type) || limit.message == "all") ++*count;
        });
  }
}

// This is conservative: the check counts from the latest of these times, or from an earlier one.
bool violates_recovery_check(const Scenario& scenario, const std::vector<sim::FaultRecord>& faults,
                             const Outage& outage) {
  sim::Duration start = outage.began.time_since_epoch();
  for (const sim::FaultRecord& fault : faults) {
    const bool has_ended = fault.ended && *fault.ended < sim::Time{scenario.run_time};
    start = std::max(start, (has_ended ? *fault.ended : fault.began).time_since_epoch());
  }
  if (const std::optional<Arrivals>& arrivals = scenario.workload.arrivals)
    start = std::max(start, last_load_change(*arrivals, scenario.run_time).value_or(start));
  return std::ranges::any_of(scenario.checks, [&](const Check& check) {
    const auto* recovery = check.get_if<RecoveryTimeCheck>();
    if (recovery == nullptr || recovery->to) return false;
    const sim::Duration counted_from =
        std::max({start, recovery->after.value_or(start), recovery->from.value_or(start)});
    return counted_from + recovery->within < scenario.run_time;
  });
}

CheckResult check_load(const Scenario& scenario, const Check& check, const RunResult& result) {
  const LoadMeter meter(scenario, check, result);
  const auto* latency = check.get_if<LatencyCheck>();
  const auto* amplification = check.get_if<AmplificationCheck>();
  return result_of_limit(check, check_spec_of(check).load_code,
                         latency != nullptr         ? meter.latency(latency->at_most)
                         : amplification != nullptr ? meter.amplification(*amplification)
                         : check.is<GoodputCheck>() ? meter.goodput()
                                                    : meter.recovery());
}

}  // namespace ordeal::tools
