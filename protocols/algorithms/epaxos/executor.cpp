#include "protocols/algorithms/epaxos/executor.hpp"

namespace ordeal::protocols::epaxos {

void Executor::add(std::size_t row, const Proposal& proposal) {
  const Entry entry{row, ++committed_[row], &proposal};
  if (!proposal.request) return;
  if (!options_.rules.executes_dependencies_first) return execute(entry, false);
  Queue& queue = waiting_[proposal.request->command.key];
  queue.insert(std::ranges::upper_bound(queue, row, {}, &Entry::row), entry);
}

void Executor::execute_ready() {
  for (auto it = waiting_.begin(); it != waiting_.end();) {
    if (execute_component(it->second)) continue;
    it = it->second.empty() ? waiting_.erase(it) : std::next(it);
  }
}

std::uint64_t Executor::executed(std::size_t row) const {
  std::uint64_t number = committed_[row];
  for (const auto& [key, queue] : waiting_) {
    const auto first = std::ranges::find(queue, row, &Entry::row);
    if (first != queue.end()) number = std::min(number, first->number - 1);
  }
  return number;
}

// Returns `start` and its transitive dependencies in `queue`, or nullopt if one is not committed.
std::optional<Executor::Queue> Executor::reachable_from(const Entry& start,
                                                        const Queue& queue) const {
  Frontier frontier = start.proposal->deps;
  frontier[start.row] = std::max(frontier[start.row], start.number);
  Queue reached;
  while (std::ranges::equal(frontier, committed_, std::less_equal<>())) {
    const std::size_t count_before = reached.size();
    reached.clear();
    for (std::size_t row = 0; row < frontier.size(); ++row) {
      auto entry = std::ranges::lower_bound(queue, row, {}, &Entry::row);
      for (; entry != queue.end() && entry->row == row && entry->number <= frontier[row]; ++entry) {
        reached.push_back(*entry);
        extend(frontier, entry->proposal->deps);
      }
    }
    if (reached.size() == count_before) return reached;
  }
  return std::nullopt;
}

// Executes one component that depends on no other, or returns false. Every entry reaches the first
// of its row, so the smallest set that one of those reaches is such a component.
bool Executor::execute_component(Queue& queue) {
  Queue component;
  for (auto first = queue.begin(); first != queue.end() && component.size() != 1;
       first = std::ranges::upper_bound(queue, first->row, {}, &Entry::row)) {
    std::optional<Queue> reached = reachable_from(*first, queue);
    if (reached && (component.empty() || reached->size() < component.size()))
      component = std::move(*reached);
  }
  for (const Entry& entry : component) {
    queue.erase(std::ranges::lower_bound(queue, entry.row, {}, &Entry::row));
    execute(entry, component.size() > 1);
  }
  return !component.empty();
}

void Executor::execute(const Entry& entry, bool in_cycle) {
  const Request& request = entry.proposal->request.value();
  KeyState& key = keys_[request.command.key];
  const Executed event{{options_.replicas[entry.row], entry.number}, key.version, in_cycle};
  if (request.is_read()) return on_executed_(event, store_.query({request.command.key}));
  ++key.version;
  Session& session = key.sessions[request.session];
  if (request.serial > session.serial || !options_.rules.retry_applies_once)
    session = {request.serial, store_.apply(request.command)};
  // If the request is older than the session's latest, its client no longer waits for this reply.
  on_executed_(event, session.reply);
}

}  // namespace ordeal::protocols::epaxos
