#include "tools/core/run/check_availability.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "tools/core/run/evidence.hpp"
#include "tools/core/run/healthy_nodes.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

std::uint64_t microseconds(sim::Duration span) {
  return static_cast<std::uint64_t>(span / std::chrono::microseconds(1));
}

// Checks the uptime share and the longest outage against their limits. Returns a description of the
// violation, or fills in `summary` and returns an empty string.
std::string describe_slow_recovery(const AvailabilityCheck& check, const Availability& found,
                                   std::string& summary) {
  const std::uint64_t served = microseconds(found.measured - found.down);
  const std::uint64_t measured = microseconds(found.measured);
  const std::string share = measured == 0 ? "100.0%" : percent_text(served, measured);
  const std::string wanted = std::to_string(check.at_least_percent) + "%";
  const std::optional<Outage> outage = found.longest();
  const sim::Duration longest = outage ? outage->length() : sim::Duration{};
  const std::string lasted = sim::seconds_text(longest);
  const auto at_least = static_cast<std::uint64_t>(check.at_least_percent);
  const bool is_below_share = served * 100 < at_least * measured;
  const bool is_too_long = check.outage_at_most && longest > *check.outage_at_most;
  if (!is_below_share && !is_too_long) {
    if (at_least > 0) summary = share + " >= " + wanted;
    if (!check.outage_at_most) return "";
    summary += (at_least > 0 ? ", " : "") + ("longest outage " + lasted) +
               " <= " + sim::duration_text(*check.outage_at_most);
    return "";
  }
  std::string text = "clients were served " + share + " of the time";
  if (is_below_share) text += ", " + wanted + " is required";
  text += "; the longest outage lasted " + lasted + ", from " + instant_text(outage->began) + " on";
  if (is_too_long) {
    text += ", and " + sim::duration_text(*check.outage_at_most) + " are allowed";
  }
  return text;
}

// A liveness violation: enough nodes were healthy for the whole time bound of the check, yet no
// client was served during that time.
struct LivenessViolation {
  Outage outage;  // the part since the nodes in `healthy` became healthy
  std::vector<sim::NodeId> healthy;
};

// A sliding window over the faults and role changes of a run. It keeps the cost of examining an
// interval independent of the length of the run.
class RunWindow {
 public:
  explicit RunWindow(const RunResult& run) : run_(run) {
    part_.node_names = run.node_names;
    part_.cluster.leader_condition = run.cluster.leader_condition;
  }

  // Returns a result with only the faults and roles that matter from `begin` until before `end`.
  // REQUIRES: neither time is earlier than in the previous call.
  const RunResult& move_to(sim::Time begin, sim::Time end) {
    const auto is_over = [&](const sim::FaultRecord& fault) {
      return fault.ended && *fault.ended <= begin;
    };
    std::erase_if(part_.faults, is_over);
    for (; faults_seen_ < run_.faults.size(); ++faults_seen_) {
      const sim::FaultRecord& fault = run_.faults[faults_seen_];
      if (fault.began >= end) break;
      if (fault.affected_any_node && !is_over(fault) && !is_repetition(fault)) {
        part_.faults.push_back(fault);
      }
    }
    for (; roles_seen_ < run_.cluster.roles.size() && run_.cluster.roles[roles_seen_].time < end;
         ++roles_seen_) {
      part_.cluster.roles.push_back(run_.cluster.roles[roles_seen_]);
    }
    // Keep only the last change of each node or component up to `begin`.
    std::set<std::string> holders;
    const auto is_superseded = [&](const RoleChange& change) {
      return change.time <= begin && !holders.insert(change.holder()).second;
    };
    part_.cluster.roles.erase(
        part_.cluster.roles.begin(),
        std::remove_if(part_.cluster.roles.rbegin(), part_.cluster.roles.rend(), is_superseded)
            .base());
    return part_;
  }

 private:
  // Returns true if an earlier permanent fault of the same kind, such as a clock step, affects the
  // same nodes.
  bool is_repetition(const sim::FaultRecord& fault) const {
    return fault.victims.links.empty() &&
           std::ranges::any_of(part_.faults, [&](const sim::FaultRecord& earlier) {
             return !earlier.ended && earlier.kind == fault.kind && earlier.victims.links.empty() &&
                    earlier.victims.nodes == fault.victims.nodes;
           });
  }

  const RunResult& run_;
  RunResult part_;
  std::size_t faults_seen_ = 0;
  std::size_t roles_seen_ = 0;
};

// Returns the times, in ascending order, at which the cluster may have become able to serve.
std::vector<sim::Time> recovery_times(const RunResult& result) {
  std::vector<sim::Time> times;
  for (const sim::FaultRecord& fault : result.faults) {
    if (fault.ended) times.push_back(*fault.ended);
  }
  for (const RoleChange& change : result.cluster.roles) times.push_back(change.time);
  std::ranges::sort(times);
  return times;
}

// REQUIRES: `outages` are disjoint and in chronological order.
std::optional<LivenessViolation> find_liveness_violation(const std::vector<Outage>& outages,
                                                         sim::Duration within,
                                                         const ClusterSize& machines,
                                                         const RunResult& result) {
  const std::vector<sim::Time> times = recovery_times(result);
  const auto time_after = [&](sim::Time time) {
    const auto next = std::ranges::upper_bound(times, time);
    return next == times.end() ? sim::kEndOfTime : *next;
  };
  RunWindow window(result);
  for (const Outage& outage : outages) {
    for (sim::Time begin = outage.began; begin < outage.ended - within; begin = time_after(begin)) {
      const RunResult& part = window.move_to(begin, begin + within);
      std::vector<sim::NodeId> healthy =
          healthy_nodes(part.faults, machines, begin, begin + within);
      if (!are_enough(healthy, result.cluster.nodes_needed)) continue;
      if (gray_failure_of_leader(part, begin, begin + within) != nullptr) continue;
      return {{{begin, outage.ended}, std::move(healthy)}};
    }
  }
  return std::nullopt;
}

// Returns the intervals during which clients waited for a response. If there is an idle period
// between the workload's last response and the first final read, also adds a successful wait of
// zero length at the start of the final reads. It ends any outage at that instant, because no
// request was made in the idle period that could show that the cluster was still unavailable.
std::vector<ClientWait> waits_split_at_final_reads(const RunResult& result) {
  sim::Time final_reads = sim::kEndOfTime;
  sim::Time workload_ended{};
  for (const ClientWait& wait : result.clients.waits) {
    if (wait.began >= result.clients.recovery.workload_end) {
      final_reads = std::min(final_reads, wait.began);
    } else {
      workload_ended = std::max(workload_ended, wait.ended);
    }
  }
  std::vector<ClientWait> waits = result.clients.waits;
  if (final_reads != sim::kEndOfTime && workload_ended < final_reads) {
    waits.push_back({final_reads, final_reads, true});
  }
  return waits;
}

// Ends the waits, and any outage, at `held_from`; see RecoveryService.
std::vector<ClientWait> without_hold(std::vector<ClientWait> waits, sim::Time held_from) {
  if (held_from == sim::kEndOfTime) return waits;
  for (ClientWait& wait : waits) {
    if (wait.began < held_from && held_from < wait.ended) wait = {wait.began, held_from, false};
  }
  waits.push_back({held_from, held_from, true});
  return waits;
}

// Returns the disjoint periods from a known exit to the first response after the node's restart.
std::vector<Outage> known_outages(const RunResult& result) {
  std::vector<Outage> downtimes = result.known_downtimes, outages;
  std::ranges::stable_sort(downtimes, {}, &Outage::began);
  for (const Outage& down : downtimes) {
    sim::Time returned = sim::kEndOfTime;
    for (const ClientWait& wait : result.clients.waits) {
      if (wait.is_served && wait.began >= down.ended) returned = std::min(returned, wait.ended);
    }
    if (outages.empty() || outages.back().ended < down.began) outages.push_back(down);
    outages.back().ended = std::max(outages.back().ended, returned);
  }
  return outages;
}

// Like availability_of(), but leaves out the known_outages().
Availability measure_availability(std::vector<ClientWait> waits, sim::Time end,
                                  std::optional<sim::Duration> allowed, const RunResult& result) {
  const std::vector<Outage> known = known_outages(result);
  for (const Outage& outage : known) {
    std::erase_if(waits, [&](const ClientWait& wait) {
      return outage.began <= wait.began && wait.began < outage.ended;
    });
    waits = without_hold(std::move(waits), outage.began);
  }
  Availability found = availability_of(waits, end, allowed, result.clients.ready_at);
  const sim::Time begin = std::min(end - found.measured, end);
  for (const Outage& outage : known)
    found.measured -= std::clamp(outage.ended, begin, end) - std::clamp(outage.began, begin, end);
  return found;
}

// After the exit of an `exec` node, the run may last until the faults end. A later outage is its
// consequence.
sim::Duration measured_time(const Scenario& scenario, const RunResult& result) {
  return result.failure && scenario.traits().runs_processes
             ? result.failure->time.time_since_epoch()
             : result.simulated;
}

void check_liveness(const Scenario& scenario, sim::Duration within, const RunResult& result,
                    CheckResult& outcome) {
  const ClusterSize machines{scenario.nodes.size(), result.node_names.size()};
  const sim::Time end{measured_time(scenario, result)};
  const Availability found = measure_availability(
      without_hold(waits_split_at_final_reads(result), result.clients.recovery.held_from), end,
      within, result);
  std::vector<std::string> requirements;
  for (const NodesNeeded& group : result.cluster.nodes_needed) {
    requirements.push_back(
        std::to_string(group.count) + " of " +
        counted(group.nodes.size(), group.kind + (group.kind.empty() ? "node" : " node")));
  }
  const std::string needed = enumerated(requirements);
  const auto broken = find_liveness_violation(found.outages, within, machines, result);
  if (!broken) {
    outcome.summary += (outcome.summary.empty() ? "" : ", ") +
                       ("served within " + sim::duration_text(within)) + " while " + needed +
                       " were healthy";
    const std::optional<Outage> longest = found.longest();
    if (!longest || longest->length() <= within) return;
    outcome.summary +=
        "; an outage of " + sim::seconds_text(longest->length()) + " was outside the guarantee";
    if (const auto* fault = gray_failure_of_leader(result, longest->began, longest->ended)) {
      outcome.summary += " (gray failure of a leader or candidate: " + fault->text + ")";
    }
    return;
  }
  std::vector<std::string> healthy;
  for (const sim::NodeId node : broken->healthy) healthy.push_back(result.node_names[node.value]);
  outcome.verdict = RunVerdict::violation;
  outcome.code = kLivenessCode;
  outcome.outage = broken->outage;
  outcome.short_title = "no client was served for " + sim::seconds_text(broken->outage.length()) +
                        ", from " + instant_text(broken->outage.began) + " on, though " +
                        enumerated(healthy) + " were healthy";
  outcome.title = outcome.short_title + ": " + scenario.protocol + " promises to serve with " +
                  needed + ", and " + sim::duration_text(within) + " are allowed";
}

// Returns true if failed probes are left to the rule of evidence.
bool has_other_explanation(const Scenario& scenario, const RunResult& result) {
  const auto is_reported = [&](const protocols::Property& property) {
    return property.is_violated() && std::ranges::any_of(scenario.checks, [&](const Check& check) {
             return selects_property(check, property);
           });
  };
  const bool rejects_command =
      !result.clients.recovery.is_silent &&
      std::ranges::contains(result.warnings, kFailingCommandCode, &protocols::Warning::code);
  return may_stay_down(scenario, result) || rejects_command ||
         std::ranges::any_of(result.protocol.properties, is_reported) ||
         is_known(scenario.known_failures, {hang_code(scenario, result)});
}

}  // namespace

CheckResult check_progress(const Scenario& scenario, const Check& check, const RunResult& result) {
  const RecoveryService& service = result.clients.recovery;
  CheckResult outcome = check_result(check);
  outcome.evidence = service.served;
  if (service.missing_service && !has_other_explanation(scenario, result)) {
    set_verdict(outcome, RunVerdict::violation, kNoProgressCode, *service.missing_service);
    outcome.outage = {*service.probes_began, sim::Time{result.simulated}};
  }
  if (!service.is_stalled()) return outcome;
  const bool is_refuted = service.probes_began && outcome.verdict == RunVerdict::pass;
  const Outage outage{service.waiting_since,
                      is_refuted ? *service.probes_began : sim::Time{result.simulated}};
  outcome.title = std::string(service.is_update_pending ? "no update" : "no final read") +
                  " was served for " + sim::seconds_text(outage.length()) + ", from " +
                  instant_text(outage.began) + " on, although all faults were healed" +
                  last_error_text(service.last_error);
  if (outage.length() < kProgressTimeout) {
    set_verdict(outcome, RunVerdict::inconclusive, kUndecidedCode,
                outcome.title + kLongerRecoveryAdvice);
    return outcome;
  }
  outcome.verdict = RunVerdict::violation;
  outcome.code = kNoProgressCode;
  outcome.outage = outage;
  return outcome;
}

CheckResult check_availability(const Scenario& scenario, const Check& check,
                               const RunResult& result) {
  CheckResult outcome = check_result(check);
  outcome.name = "available";
  if (result.clients.waits.empty()) {
    set_verdict(outcome, RunVerdict::inconclusive, kNoEvidenceCode,
                "no client sent a request, so availability is unknown");
    return outcome;
  }
  const sim::Time end{std::min(scenario.run_time, measured_time(scenario, result))};
  AvailabilityCheck limits = std::get<AvailabilityCheck>(check.kind);
  const Availability found =
      measure_availability(result.clients.waits, end, limits.outage_at_most, result);
  outcome.outage = found.longest();
  outcome.evidence = static_cast<std::uint64_t>(
      std::ranges::count_if(result.clients.waits, &ClientWait::is_served));
  // The share applies to all of time.run, so it is unknown if the run ended earlier.
  if (end < sim::Time{scenario.run_time}) limits.at_least_percent = 0;
  const std::string details = describe_slow_recovery(limits, found, outcome.summary);
  if (!details.empty()) {
    outcome.short_title = "not available";
    outcome.title = outcome.short_title + ": " + details;
    outcome.verdict = RunVerdict::violation;
    outcome.code = kOutageCode;
  } else if (limits.served_within) {
    check_liveness(scenario, *limits.served_within, result, outcome);
  }
  return outcome;
}

}  // namespace ordeal::tools
