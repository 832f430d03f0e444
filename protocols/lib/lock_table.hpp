#pragma once
// Implements a single node's lock table, with shared and exclusive locks, and deadlock detection on
// the wait-for graph. Source: K. Eswaran, J. Gray, R. Lorie and I. Traiger, 1976.

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ordeal::protocols {

/// A wait-for graph, as a list of (waiter, holder) edges.
template <class Transaction>
using WaitsFor = std::vector<std::pair<Transaction, Transaction>>;

/// Tracks the locks that transactions hold and wait for. Its methods never block. `Transaction`
/// must be ordered by age, with younger transactions comparing greater. `Item` identifies a
/// lockable object.
template <class Transaction, class Item = std::string>
class LockTable {
 public:
  /// Tries to lock `item` in shared or exclusive mode, and returns true on success. Otherwise
  /// records the transaction as waiting until one of its later requests succeeds or it calls
  /// release(). There is no wait queue: the first transaction to retry after a release gets the
  /// lock. Edges of the wait-for graph therefore always point to holders.
  bool acquire(const Transaction& transaction, const Item& item, bool exclusive) {
    if (!is_free_for(transaction, item, exclusive)) return false;
    bool& holds_for_writing = held_[item][transaction];
    holds_for_writing = holds_for_writing || exclusive;
    return true;
  }
  /// Like acquire(), for a lock that is released immediately. Returns true if no other transaction
  /// holds a conflicting lock, and otherwise records the transaction as waiting.
  bool is_free_for(const Transaction& transaction, const Item& item, bool exclusive) {
    const auto holders = held_.find(item);
    const bool is_free =
        holders == held_.end() || std::ranges::all_of(holders->second, [&](const auto& holder) {
          return holder.first == transaction || (!exclusive && !holder.second);
        });
    if (is_free) {
      waiting_.erase(transaction);
    } else {
      waiting_.insert_or_assign(transaction, Request{item, exclusive});
    }
    return is_free;
  }
  /// Releases all locks of the transaction and cancels its wait, if any.
  void release(const Transaction& transaction) {
    waiting_.erase(transaction);
    for (auto& [item, holders] : held_) holders.erase(transaction);
    std::erase_if(held_, [](const auto& lock) { return lock.second.empty(); });
  }
  /// Releases only the transaction's shared locks.
  void release_reads(const Transaction& transaction) {
    for (auto& [item, holders] : held_) {
      const auto holder = holders.find(transaction);
      if (holder != holders.end() && !holder->second) holders.erase(holder);
    }
  }

  /// Returns the transactions whose locks block `waiter`. Empty if it is not waiting.
  std::vector<Transaction> blockers_of(const Transaction& waiter) const {
    std::vector<Transaction> blockers;
    const auto request = waiting_.find(waiter);
    if (request == waiting_.end()) return blockers;
    const auto lock = held_.find(request->second.item);
    if (lock == held_.end()) return blockers;
    for (const auto& [holder, exclusive] : lock->second) {
      if (holder != waiter && (exclusive || request->second.exclusive)) {
        blockers.push_back(holder);
      }
    }
    return blockers;
  }
  /// Returns the current wait-for graph.
  WaitsFor<Transaction> edges() const {
    WaitsFor<Transaction> edges;
    for (const auto& [waiter, request] : waiting_) {
      for (const Transaction& holder : blockers_of(waiter)) edges.emplace_back(waiter, holder);
    }
    return edges;
  }

  /// Returns the holders of each item. The bool is true for an exclusive lock.
  const std::map<Item, std::map<Transaction, bool>>& held() const { return held_; }

 private:
  struct Request {
    Item item;
    bool exclusive;
  };
  std::map<Item, std::map<Transaction, bool>> held_;
  std::map<Transaction, Request> waiting_;
};

/// Returns true if `waiter` is the youngest transaction in some cycle of the graph, which makes it
/// the deadlock victim. Each cycle has exactly one youngest member, so transactions that examine
/// the same graph agree on which one aborts.
template <class Transaction>
bool is_deadlock_victim(const WaitsFor<Transaction>& edges, const Transaction& waiter) {
  // Depth-first search from `waiter`, passing only through older transactions.
  std::set<Transaction> reached;
  std::vector<Transaction> stack{waiter};
  while (!stack.empty()) {
    const Transaction at = stack.back();
    stack.pop_back();
    for (const auto& [from, holder] : edges) {
      if (from != at) continue;
      if (holder == waiter) return true;
      if (holder < waiter && reached.insert(holder).second) stack.push_back(holder);
    }
  }
  return false;
}

}  // namespace ordeal::protocols
