#include "tools/exec/supervision.hpp"

#include <algorithm>

#include "tools/support/numbers.hpp"

namespace ordeal::tools {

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
  if (!since || world_.now() - *since < kReadyTimeout) return;
  warnings_.push_back("EVD029: " + world_.node(id).name() + " was not ready from " +
                      sim::seconds_text(since->time_since_epoch()) + " until it went down at " +
                      sim::seconds_text(world_.now().time_since_epoch()));
}

bool SupervisionCheck::has_any_failed() const {
  return std::ranges::any_of(supervision_.nodes,
                             [](const auto& entry) { return entry.second.has_failed; });
}

// Programs that keep exiting and restarting need not be ready at the same time.
bool SupervisionCheck::is_awaited(sim::NodeId id) const {
  const SupervisedNode& node = supervision_.nodes.at(id);
  const bool was_ready = waiting_since_ && node.last_ready && *node.last_ready >= *waiting_since_;
  return world_.is_up(id) && node.unready_since && !was_ready;
}

bool SupervisionCheck::is_overdue(sim::NodeId id) const {
  const sim::Time since = std::max(calm_since_, *supervision_.nodes.at(id).unready_since);
  return waiting_since_ && world_.now() - since >= kReadyTimeout;
}

sim::Duration SupervisionCheck::extend_run() {
  if (!waiting_since_) waiting_since_ = world_.now();
  const bool waits = std::ranges::any_of(supervision_.nodes, [this](const auto& entry) {
    return is_awaited(entry.first) && !is_overdue(entry.first);
  });
  return waits && !has_any_failed() ? std::chrono::milliseconds(100) : sim::Duration::zero();
}

std::optional<std::vector<UnreadyNode>> SupervisionCheck::unready_nodes() const {
  if (has_any_failed()) return std::nullopt;
  std::vector<UnreadyNode> unready;
  for (const auto& [id, node] : supervision_.nodes) {
    if (!is_awaited(id)) continue;
    const sim::Duration usual = 2 * node.first_startup + std::chrono::seconds(1);
    unready.push_back({id,
                       world_.node(id).name() + " never became ready" +
                           (node.last_ready ? " after its restart: " : ": ") + unmet_condition_(id),
                       is_overdue(id),
                       !world_.is_paused(id) && world_.now() - *node.unready_since > usual});
  }
  return unready;
}

void SupervisionCheck::warn_of(const UnreadyNode& node) {
  warnings_.push_back("EVD029: " + node.description +
                      "; the run ended too soon to decide, so increase time.recover");
}

std::vector<std::string> SupervisionCheck::warnings() const {
  std::vector<std::string> warnings = warnings_;
  if (supervision_.disk_error_exits > 0) {
    warnings.push_back("EVD028: disk errors excused " +
                       counted(supervision_.disk_error_exits, "exit"));
  }
  return warnings;
}

void SupervisionCheck::add_diagnostics(std::vector<protocols::Diagnostic>& diagnostics) const {
  if (supervision_.excused_exits.empty()) return;
  diagnostics.push_back({"Excused exits", supervision_.excused_exits});
}

}  // namespace ordeal::tools
