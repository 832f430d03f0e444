#include "protocols/systems/zookeeper/history.hpp"

#include <algorithm>

#include "protocols/systems/zookeeper/events.hpp"
#include "sim/core/bytes.hpp"

namespace ordeal::protocols::zookeeper {

History::History(sim::Node& node, const Rules& rules)
    : node_(node), rules_(rules), file_(node, "history"), transactions_(1), fingerprints_(1) {
  file_.recover([this](const LogRecord& record) { apply(record); });
}

std::uint64_t History::position_of(const Zxid& zxid) const {
  const auto next = std::ranges::upper_bound(transactions_, zxid, {}, &Transaction::zxid);
  return static_cast<std::uint64_t>(next - transactions_.begin()) - 1;
}

std::vector<Transaction> History::after(const Zxid& zxid) const {
  return {transactions_.begin() + static_cast<std::ptrdiff_t>(position_of(zxid)) + 1,
          transactions_.end()};
}

void History::promise(Epoch epoch) {
  write({epoch, current_, last(), {}});
  node_.reached("promise_unsynced");
  if (rules_.promise_is_synced) sync();
}

// The new epoch and its history must be persisted atomically. A server that crashes with the new
// epoch but its old history appears the most up to date and can win the next election. The
// transactions that it never received are then truncated from every server. ZooKeeper had this bug
// (ZOOKEEPER-4643).
void History::adopt(const NewLeader& start) {
  if (!rules_.store_epoch_with_history) {
    write({promised_, start.epoch, last(), {}});
    sync();
  }
  const std::uint64_t kept = rules_.truncate_divergent_tail ? position_of(start.after) : size();
  if (kept < size()) node_.emit(HistoryTruncated{size() - kept});
  write({promised_, start.epoch, end(kept), start.transactions});
  node_.reached("history_unsynced");
  sync();
}

void History::append(const std::vector<Transaction>& transactions) {
  write({promised_, current_, last(), transactions});
}

void History::write(const LogRecord& record) {
  apply(record);
  file_.append(record);
}

void History::apply(const LogRecord& record) {
  promised_ = record.promised;
  current_ = record.current;
  transactions_.resize(position_of(record.after) + 1);
  fingerprints_.resize(transactions_.size());
  for (const Transaction& transaction : record.transactions) {
    transactions_.push_back(transaction);
    fingerprints_.push_back(sim::fold(fingerprints_.back(), sim::hash_of(transaction)));
  }
}

}  // namespace ordeal::protocols::zookeeper
