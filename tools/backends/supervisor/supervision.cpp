#include "tools/backends/supervisor/supervision.hpp"

#include <algorithm>

#include "tools/core/run/evidence.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

// An incarnation that becomes ready late is watched for this long, because it may crash at once.
constexpr sim::Duration kObservationTime = std::chrono::seconds(1);
constexpr int kCrashLoopExits = 3;

}  // namespace

SupervisionCheck::SupervisionCheck(sim::World& world, const Supervision& supervision,
                                   std::function<std::string(sim::NodeId)> unmet_condition)
    : world_(world), supervision_(supervision), unmet_condition_(std::move(unmet_condition)) {
  world.watch_lifecycle([this](sim::NodeId id) { on_lifecycle(id); });
}

// An incarnation that a fault ends may have been kept from becoming ready by other faults.
void SupervisionCheck::on_lifecycle(sim::NodeId id) {
  const auto found = supervision_.nodes.find(id);
  if (found == supervision_.nodes.end()) return;
  calm_since_ = world_.now();
  const std::optional<sim::Time>& since = found->second.unready_since;
  if (world_.is_up(id) || found->second.has_failed) return;
  if (const auto& child = found->second.unreplaced_child) {
    const bool may_respawn = world_.now() - found->second.unreplaced_since < kReadyTimeout / 2;
    warnings_.push_back({may_respawn ? kUnreadyProgramCode : kUnconfirmedFailureCode,
                         world_.node(id).name() +
                             " was dead behind its wrapper when it went down at " +
                             instant_text(world_.now()) + ": " + *child});
  }
  if (!since || world_.now() - *since < kReadyTimeout) return;
  warnings_.push_back({kUnreadyProgramCode, world_.node(id).name() + " was not ready from " +
                                                instant_text(*since) + " until it went down at " +
                                                instant_text(world_.now())});
}

bool Supervision::has_any_failed() const {
  return std::ranges::any_of(nodes, [](const auto& entry) { return entry.second.has_failed; });
}

bool Supervision::has_unknown_failure() const {
  return std::ranges::any_of(nodes, [](const auto& entry) {
    return entry.second.has_failed && !entry.second.is_failure_known;
  });
}

// Returns true if the program has become ready during the extension of the run.
bool SupervisionCheck::has_recovered(const SupervisedNode& node) const {
  return waiting_since_ && node.last_ready && *node.last_ready >= *waiting_since_;
}

// Programs that keep exiting may never be ready at the same time, so the wait for them is bounded.
bool SupervisionCheck::is_awaited(sim::NodeId id) const {
  const SupervisedNode& node = supervision_.nodes.at(id);
  const sim::Time last_start = *waiting_since_ + kReadyTimeout;
  if (!world_.is_up(id) || node.has_failed) return false;
  if (node.is_shutting_down) return world_.now() <= last_start;
  if (node.unready_since)
    return !is_overdue(id) && (*node.unready_since <= last_start || !has_recovered(node));
  if (node.restarts_at) return std::max(world_.now(), *node.restarts_at) <= last_start;
  if (world_.now() < node.stable_at && node.stable_at <= last_start + kStableUptime) return true;
  return node.first_ready && *node.first_ready > healed_at_ &&
         world_.now() - *node.first_ready < kObservationTime;
}

// Once the run has been extended, only the failures since then count.
bool SupervisionCheck::is_in_crash_loop(const SupervisedNode& node) const {
  const auto is_recent = [this](sim::Time at) {
    return at >= waiting_since_.value_or(sim::Time{});
  };
  return (node.restarts_at || world_.now() < node.stable_at) &&
         std::ranges::count_if(node.failed_exits, is_recent) >= kCrashLoopExits;
}

bool SupervisionCheck::is_overdue(sim::NodeId id) const {
  const SupervisedNode& node = supervision_.nodes.at(id);
  if (waiting_since_ && is_in_crash_loop(node) &&
      node.restarts_at.value_or(
          std::max(node.failed_exits.back(), node.stable_at - kStableUptime)) >
          *waiting_since_ + kReadyTimeout)
    return true;
  return waiting_since_ && node.unready_since && !node.is_shutting_down &&
         world_.now() - std::max(calm_since_, *node.unready_since) >= kReadyTimeout;
}

sim::Duration SupervisionCheck::extend_run() {
  if (!waiting_since_) waiting_since_ = world_.now();
  const bool waits = std::ranges::any_of(
      supervision_.nodes, [this](const auto& entry) { return is_awaited(entry.first); });
  return waits && !supervision_.has_unknown_failure() ? std::chrono::milliseconds(100)
                                                      : sim::Duration::zero();
}

bool SupervisionCheck::keeps_failing(const SupervisedNode& node) const {
  return is_in_crash_loop(node) &&
         (node.last_ready > node.failed_exits.front() || !node.unready_since);
}

std::string SupervisionCheck::describe(sim::NodeId id) const {
  const SupervisedNode& node = supervision_.nodes.at(id);
  const std::string& name = world_.node(id).name();
  if (node.unready_since && node.is_rechecked && !keeps_failing(node))
    return name + " is no longer ready: " + unmet_condition_(id);
  if (keeps_failing(node)) {
    return name + " keeps failing: it has ended " + counted(node.failed_exits.size(), "time") +
           " in a row, last with " + node.last_failure;
  }
  if (node.unready_since) {
    return name + " never became ready" + (node.last_ready ? " after its restart: " : ": ") +
           unmet_condition_(id);
  }
  if (node.is_shutting_down) return name + " is still shutting down";
  return name + " is down until its restart at " + instant_text(*node.restarts_at);
}

std::optional<std::vector<UnreadyNode>> SupervisionCheck::unready_nodes() const {
  if (supervision_.has_unknown_failure()) return std::nullopt;
  const std::string context = supervision_.has_any_failed() ? " while another server is down" : "";
  std::vector<UnreadyNode> unready;
  for (const auto& [id, node] : supervision_.nodes) {
    const bool is_stopped = node.is_shutting_down || (node.restarts_at && !node.unready_since);
    if (!world_.is_up(id) || node.has_failed ||
        (!is_stopped && !node.unready_since && !is_in_crash_loop(node)))
      continue;
    const sim::Duration usual = 2 * node.first_startup + std::chrono::seconds(1);
    const bool is_late = !waiting_since_ && node.unready_since && !world_.is_paused(id) &&
                         world_.now() - *node.unready_since > usual;
    const char* cause = keeps_failing(node)                       ? "crash loop"
                        : node.unready_since && node.is_rechecked ? "no longer ready"
                                                                  : "never ready";
    unready.push_back({id, describe(id), is_overdue(id), is_late,
                       is_stopped && !has_recovered(node), cause + context});
  }
  return unready;
}

// A program that exits regularly has shown that it starts again, even if it is down at the very
// end.
void SupervisionCheck::warn_of(const UnreadyNode& node) {
  const SupervisedNode& state = supervision_.nodes.at(node.id);
  if (has_recovered(state) && !state.is_rechecked && !is_in_crash_loop(state)) return;
  warnings_.push_back(
      {kUnreadyProgramCode,
       node.description + "; the run ended too soon to decide, so increase time.recover"});
}

void SupervisionCheck::warn_of(sim::NodeId node, const FailedChild& child) {
  const bool is_recent = world_.now() - child.at < kStableUptime / 2;
  warnings_.push_back({is_recent ? kUnreadyProgramCode : kUnconfirmedFailureCode,
                       world_.node(node).name() +
                           " shows no sign of life since a child process ended with " +
                           child.status + "; check it with ready.command, a client or a test"});
}

std::vector<protocols::Warning> SupervisionCheck::warnings() const {
  std::vector<protocols::Warning> warnings = warnings_;
  for (const auto& [id, node] : supervision_.nodes) {
    if (node.has_guarded_child_exit)
      warnings.push_back(
          {kUnconfirmedFailureCode, "a child process of " + world_.node(id).name() +
                                        " exits with an error, which may be the guarded one"});
  }
  if (supervision_.disk_error_exits > 0) {
    warnings.push_back(
        {"EVD028", "disk errors excused " + counted(supervision_.disk_error_exits, "exit")});
  }
  return warnings;
}

void SupervisionCheck::add_diagnostics(std::vector<protocols::Diagnostic>& diagnostics) const {
  if (supervision_.excused_exits.empty()) return;
  diagnostics.push_back({"Excused exits", supervision_.excused_exits});
}

}  // namespace ordeal::tools
