#include <algorithm>
#include <bit>
#include <functional>
#include <utility>

#include "checkers/core/intern_index.hpp"
#include "checkers/transactions/value_order.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kLooksMax = 64;   // processes whose next transaction is considered
constexpr std::size_t kChoicesMax = 8;  // candidates kept per choice point
// The backtracking budget: the steps earned per newly ordered transaction, and the cap.
constexpr std::size_t kStepsEach = 2;
constexpr std::size_t kStepsAtOnce = 10'000;

// Builds an order by greedily interleaving the processes, with bounded backtracking.
//
// A transaction can come next if its reads are explained and it overwrites no value that is still
// to be read. If the value will be written again, only reads by the next transaction of each
// process count. If no transaction qualifies, the search backtracks. Dead ends are memoized by the
// set of ordered transactions (S. Biswas and C. Enea, "On the complexity of checking transactional
// consistency", 2019).
class SideBySide {
 public:
  explicit SideBySide(const TransactionFacts& facts)
      : facts_(facts),
        table_(facts.table),
        readers_(table_.write_count()),
        writers_(table_.write_count()),
        readers_of_initial_(table_.key_count()),
        latest_(table_.key_count(), kNone),
        queues_(table_.history().process_count()),
        done_(queues_.size()),
        awaited_(queues_.size()),
        dead_(std::bit_ceil(std::min(4 * kStepsEach * table_.size(), 2 * kStepsAtOnce))) {
    for (TxnId txn = 0; txn < table_.size(); ++txn) {
      if (!facts.happened[txn]) continue;
      for (const ExternalRead& read : facts.reads[txn]) ++readers_of(read).all;
      for (const FinalWrite& write : facts.writes[txn]) ++writers_[write.version];
      queues_[process_of(txn)].push_back(txn);
    }
    for (std::size_t process = 0; process < queues_.size(); ++process) queue_next(process);
  }

  std::vector<TxnId> run() {
    while (!next_.empty()) {
      std::vector<TxnId> candidates = was_here() ? std::vector<TxnId>() : find_candidates();
      if (candidates.empty()) {
        if (go_back()) continue;
        choices_.clear();
        candidates.push_back(lowest_penalty());
      }
      const TxnId txn = candidates.back();
      candidates.pop_back();
      if (!candidates.empty()) choices_.push_back({order_.size(), std::move(candidates)});
      perform(txn);
      if (order_.size() > furthest_) {
        furthest_ = order_.size();
        steps_left_ = std::min(steps_left_ + kStepsEach, kStepsAtOnce);
      }
    }
    return std::move(order_);
  }

 private:
  using Due = std::pair<std::uint64_t, std::size_t>;  // (due time of next transaction, process)

  // Counts the remaining reads of a value: in total, and in the next transaction of each process.
  struct Readers {
    int all = 0;
    int next = 0;
  };
  struct Choice {
    std::size_t done = 0;
    std::vector<TxnId> others;  // untried candidates; the last is tried next
  };

  Readers& readers_of(const ExternalRead& read) {
    return read.version == kNone ? readers_of_initial_[read.key] : readers_[read.version];
  }
  std::size_t process_of(TxnId txn) const { return static_cast<std::size_t>(table_.process(txn)); }

  // Returns the priority of the process's next transaction: its completion time or, without real
  // time, the fraction of the process that is done. Indeterminate transactions wait until a read
  // needs them.
  Due due(std::size_t process) const {
    const std::vector<TxnId>& queue = queues_[process];
    const TxnId txn = queue[done_[process]];
    if (!table_.is_ok(txn)) return {~std::uint64_t{0}, process};
    if (table_.history().has_real_time()) return {table_.completed(txn), process};
    return {(std::uint64_t{2 * done_[process] + 1} << 31) / queue.size(), process};
  }

  void queue_next(std::size_t process) {
    if (done_[process] == queues_[process].size()) return;
    for (const auto& read : facts_.reads[queues_[process][done_[process]]]) {
      ++readers_of(read).next;
    }
    next_.insert(position_of(due(process)), due(process));
  }
  void take_from_queue(std::size_t process) {
    if (done_[process] == queues_[process].size()) return;
    for (const auto& read : facts_.reads[queues_[process][done_[process]]]) {
      --readers_of(read).next;
    }
    next_.erase(position_of(due(process)));
  }
  std::vector<Due>::iterator position_of(const Due& due) {
    return std::lower_bound(next_.begin(), next_.end(), due, std::greater<>());
  }

  // Calls `visit` on the next transaction of each process until it returns false. Skips
  // transactions that began after another of these had completed.
  template <class Visit>
  void each_next(Visit&& visit) {
    const std::uint64_t first_end = next_.back().first;
    std::size_t looks = 0;
    for (auto at = next_.rbegin(); at != next_.rend() && looks < kLooksMax; ++at, ++looks) {
      const TxnId txn = queues_[at->second][done_[at->second]];
      const bool is_later = table_.history().has_real_time() && first_end < table_.invoked(txn);
      if (!is_later && !visit(at->second, txn)) return;
    }
  }

  // Returns the transactions that can come next, best last. If a candidate is certainly safe,
  // returns only that candidate.
  std::vector<TxnId> find_candidates() {
    std::vector<TxnId> candidates;
    each_next([&](std::size_t process, TxnId txn) {
      if (penalty_of(process, txn) > 0) return true;
      const bool is_safe = std::ranges::all_of(
          facts_.writes[txn], [&](const auto& write) { return readers_[write.version].all == 0; });
      if (is_safe) candidates.clear();
      candidates.push_back(txn);
      return !is_safe && candidates.size() < kChoicesMax;
    });
    std::reverse(candidates.begin(), candidates.end());
    return candidates;
  }

  TxnId lowest_penalty() {
    TxnId best = kNone;
    int least = 0;
    each_next([&](std::size_t process, TxnId txn) {
      const int penalty = penalty_of(process, txn);
      if (best == kNone || penalty < least) {
        best = txn;
        least = penalty;
      }
      return true;
    });
    return best;
  }

  // `penalty_of()` returns the number of reads that would become unexplainable if `txn` came next.
  static constexpr int kMisses = 1'000'000;  // returned if its own reads are not explained
  int penalty_of(std::size_t process, TxnId txn) {
    // A read whose value is overwritten for good has failed already. Waiting for it would hold up
    // its process while the others run ahead, and so make ever more reads fail.
    const auto is_open = [&](const ExternalRead& read) {
      return !read.sees(latest_[read.key]) && read.version != kNone && writers_[read.version] > 0;
    };
    ExternalRead& awaited = awaited_[process];
    if (awaited.txn == txn && is_open(awaited)) return kMisses;
    const auto reads = facts_.reads[txn];
    if (const auto open = std::ranges::find_if(reads, is_open); open != reads.end()) {
      awaited = *open;
      return kMisses;
    }
    int penalty = 0;
    for (const FinalWrite& write : facts_.writes[txn]) {
      const WriteId lost = latest_[write.key];
      if (lost == write.version) continue;
      const Readers& readers = lost == kNone ? readers_of_initial_[write.key] : readers_[lost];
      const bool comes_again = lost != kNone && writers_[lost] > 0;
      const int waiting = comes_again ? readers.next : readers.all;
      if (waiting == 0) continue;
      const auto own = std::ranges::count_if(reads, [&](const ExternalRead& read) {
        return read.key == write.key && read.sees(lost);
      });
      penalty += std::max(0, waiting - static_cast<int>(own));
    }
    return std::min(penalty, kMisses - 1);
  }

  void perform(TxnId txn) {
    const std::size_t process = process_of(txn);
    take_from_queue(process);
    for (const ExternalRead& read : facts_.reads[txn]) --readers_of(read).all;
    for (const FinalWrite& write : facts_.writes[txn]) {
      --writers_[write.version];
      lost_.push_back(std::exchange(latest_[write.key], write.version));
    }
    ++done_[process];
    queue_next(process);
    order_.push_back(txn);
    print_ ^= mix64(txn);
  }

  void undo() {
    const TxnId txn = order_.back();
    const std::size_t process = process_of(txn);
    take_from_queue(process);
    --done_[process];
    const auto writes = facts_.writes[txn];
    for (auto write = writes.rbegin(); write != writes.rend(); ++write) {
      latest_[write->key] = lost_.back();
      lost_.pop_back();
      ++writers_[write->version];
    }
    for (const ExternalRead& read : facts_.reads[txn]) ++readers_of(read).all;
    queue_next(process);
    order_.pop_back();
    print_ ^= mix64(txn);
  }

  // Backtracks to the latest choice point and takes its next alternative. Returns false if there is
  // none or the budget is exhausted.
  bool go_back() {
    if (choices_.empty()) return false;
    Choice& choice = choices_.back();
    const std::size_t steps = order_.size() - choice.done + 1;
    if (steps_left_ < steps) return false;
    steps_left_ -= steps;
    while (order_.size() > choice.done) {
      dead_end() = print_;
      undo();
    }
    const TxnId other = choice.others.back();
    choice.others.pop_back();
    if (choice.others.empty()) choices_.pop_back();
    perform(other);
    return true;
  }

  // Returns true if the current set of ordered transactions is a known dead end.
  bool was_here() { return dead_end() == print_ && !order_.empty(); }
  std::uint64_t& dead_end() { return dead_[print_ & (dead_.size() - 1)]; }

  const TransactionFacts& facts_;
  const TransactionTable& table_;
  std::vector<Readers> readers_;             // by `WriteId`
  std::vector<std::uint32_t> writers_;       // by `WriteId`: remaining writes
  std::vector<Readers> readers_of_initial_;  // by key
  std::vector<WriteId> latest_;              // by key
  std::vector<std::vector<TxnId>> queues_;   // by process
  std::vector<std::size_t> done_;            // by process
  std::vector<ExternalRead> awaited_;        // by process: the read that last blocked it
  std::vector<Due> next_;                    // sorted, earliest last
  std::vector<TxnId> order_;
  std::vector<WriteId> lost_;  // undo log: the version that each write replaced
  std::vector<Choice> choices_;
  std::uint64_t print_ = 0;          // hash of the set of ordered transactions
  std::vector<std::uint64_t> dead_;  // direct-mapped cache of dead-end hashes
  std::size_t furthest_ = 0;
  std::size_t steps_left_ = 0;
};

}  // namespace

std::vector<TxnId> likely_order(const TransactionFacts& facts) { return SideBySide(facts).run(); }

bool is_serial(const TransactionFacts& facts, const OrderRule& rule, std::span<const Edge> versions,
               const std::vector<TxnId>& likely) {
  const TransactionTable& table = facts.table;
  std::vector<std::uint32_t> position(table.size());
  std::vector<WriteId> latest(table.key_count(), kNone);
  EventNumber latest_begin = 0;
  for (std::uint32_t at = 0; at < likely.size(); ++at) {
    const TxnId txn = likely[at];
    position[txn] = at;
    if (rule.realtime && table.is_ok(txn) && table.completed(txn) < latest_begin) return false;
    latest_begin = std::max(latest_begin, table.invoked(txn));
    const auto is_explained = [&](const ExternalRead& read) { return read.sees(latest[read.key]); };
    if (!std::ranges::all_of(facts.reads[txn], is_explained)) return false;
    for (const FinalWrite& write : facts.writes[txn]) latest[write.key] = write.version;
  }
  return std::ranges::all_of(versions, [&](const Edge& edge) {
    return position[edge.from] < position[edge.out_edge.to()];
  });
}

}  // namespace ordeal::checkers
