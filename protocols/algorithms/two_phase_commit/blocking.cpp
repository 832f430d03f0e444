#include "protocols/algorithms/two_phase_commit/blocking.hpp"

#include <algorithm>

namespace ordeal::protocols::two_phase_commit {
namespace {

const char* source_text(OutcomeSource source) {
  switch (source) {
    case OutcomeSource::coordinator:
      return "the coordinator sent the decision";
    case OutcomeSource::inquiry:
      return "it asked the coordinator";
    case OutcomeSource::peer:
      return "another participant knew the outcome";
    case OutcomeSource::unilateral:
      return "it aborted unilaterally";
    case OutcomeSource::guess:
      return "it guessed";
    case OutcomeSource::heuristic:
      return "the operator decided";
  }
  return "";
}

std::string at(sim::Time time) { return sim::seconds_text(time.time_since_epoch()); }

}  // namespace

std::string transaction_name(const sim::World& world, const TransactionId& transaction) {
  std::string name = world.node(transaction.coordinator).name() + "/";
  if (transaction.incarnation > 1) name += std::to_string(transaction.incarnation) + "/";
  return name + std::to_string(transaction.number);
}

BlockingWindows::BlockingWindows(sim::World& world) : world_(world) {
  world_.watch<Locked>([this](const Locked& event, sim::Node& node) { on_locked(event, node); });
  world_.watch<Unlocked>([this](const Unlocked& event, sim::Node& node) {
    if (!event.only_reads) locked_.erase({node.id(), event.transaction});
  });
  world_.watch<Blocked>([this](const Blocked& event, sim::Node& node) { on_blocked(event, node); });
  world_.watch<Voted>([this](const Voted& event, sim::Node& node) {
    if (event.yes && event.is_writer) open({node.id(), event.transaction});
  });
  world_.watch<Resolved>(
      [this](const Resolved& event, sim::Node& node) { on_resolved(event, node); });
  world_.watch<Recovered>(
      [this](const Recovered& event, sim::Node& node) { on_recovered(event, node); });
}

void BlockingWindows::on_locked(const Locked& event, const sim::Node& node) {
  if (!event.exclusive) return;
  const BranchId branch{node.id(), event.transaction};
  locked_[branch].insert(event.key);
  const auto window = open_.find(branch);
  if (window != open_.end()) window->second.keys.insert(event.key);
}

void BlockingWindows::open(const BranchId& branch) {
  open_.try_emplace(branch, Window{branch, world_.now(), {}, std::nullopt, locked_[branch], {}});
}

void BlockingWindows::on_blocked(const Blocked& event, const sim::Node& node) {
  for (const TransactionId& holder : event.holders) {
    const auto window = open_.find({node.id(), holder});
    if (window == open_.end()) continue;
    std::vector<Waiter>& waiters = window->second.waiters;
    const bool is_known = std::any_of(waiters.begin(), waiters.end(), [&](const Waiter& waiter) {
      return waiter.transaction == event.transaction;
    });
    if (!is_known) waiters.push_back({event.transaction, event.key, world_.now()});
  }
}

void BlockingWindows::on_resolved(const Resolved& event, const sim::Node& node) {
  const auto found = open_.find({node.id(), event.transaction});
  if (found == open_.end()) return;
  Window window = std::move(found->second);
  open_.erase(found);
  window.until = world_.now();
  window.source = event.source;
  keep_if_longest(longest_, std::move(window));
}

// A transaction stays in doubt across a restart if its prepare record survived. Its locks are
// cleared here and recorded again when the node reacquires them.
void BlockingWindows::on_recovered(const Recovered& event, const sim::Node& node) {
  std::erase_if(locked_, [&](const auto& entry) { return entry.first.first == node.id(); });
  std::erase_if(open_, [&](const auto& entry) {
    return entry.first.first == node.id() && std::find(event.in_doubt.begin(), event.in_doubt.end(),
                                                       entry.first.second) == event.in_doubt.end();
  });
  for (const TransactionId& transaction : event.in_doubt) open({node.id(), transaction});
}

void BlockingWindows::keep_if_longest(std::vector<Window>& windows, Window window) {
  if (window.until - window.since < kMinDuration) return;
  windows.push_back(std::move(window));
  if (windows.size() <= kMaxReported) return;
  windows.erase(std::min_element(
      windows.begin(), windows.end(),
      [](const Window& a, const Window& b) { return a.until - a.since < b.until - b.since; }));
}

std::vector<std::string> BlockingWindows::lines() const {
  std::vector<Window> windows = longest_;
  for (const auto& [branch, window] : open_) {
    Window lasting = window;
    lasting.until = world_.now();
    keep_if_longest(windows, std::move(lasting));
  }
  std::stable_sort(windows.begin(), windows.end(),
                   [](const Window& a, const Window& b) { return a.since < b.since; });
  std::vector<std::string> lines;
  for (const Window& window : windows) describe_window(window, lines);
  return lines;
}

void BlockingWindows::describe_window(const Window& window, std::vector<std::string>& lines) const {
  std::string line = world_.node(window.branch.first).name() + " is in doubt about " +
                     transaction_name(world_, window.branch.second) + " from " + at(window.since);
  line += window.source ? " to " + at(window.until) + ": " + source_text(*window.source)
                        : ", and still is";
  lines.push_back(std::move(line));
  std::string keys;
  for (const std::string& key : window.keys) keys += " " + key;
  lines.push_back("  locked:" + keys);
  for (const Waiter& waiter : window.waiters) {
    lines.push_back("  " + transaction_name(world_, waiter.transaction) + " waits for " +
                    waiter.key + " from " + at(waiter.since));
  }
}

}  // namespace ordeal::protocols::two_phase_commit
