#include <algorithm>
#include <map>

#include "checkers/verify/replay_state.hpp"
#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kNowhere = ~std::size_t{0};
constexpr std::size_t kClocksMax = 100'000'000;

// Checks a commit order (Biswas and Enea 2019). Each transaction reads committed data, which may be
// stale, but must miss no write of a transaction that it knows of. The known transactions depend on
// the level:
// - Read committed: the sources of its earlier reads.
// - Read atomic: the sources of all its reads and, if process order applies, the earlier
//   transactions of its process.
// - Causal: the transitive closure of those.
class CommitOrder {
 public:
  CommitOrder(const AccessTable& txns, const ReferenceLevel& level)
      : txns_(txns),
        level_(level),
        is_bound_(level.keeps_processes(txns.sessions_apply_to_all_levels())),
        is_atomic_(level.forbids(ReferenceLevel::fractured)),
        is_causal_(level.forbids(ReferenceLevel::causal)),
        position_(txns.size(), kNowhere),
        clocks_(is_causal_ ? txns.size() : 0) {}

  Verification verify(const std::vector<OperationId>& order) {
    if (clocks_.size() * process_count() > kClocksMax) {
      return not_verified("the order is too long to compute visibility");
    }
    MaybeError problem = check_positions(txns_.history(), order, txns_.occurrences(1), {is_bound_});
    for (std::size_t i = 0; i < order.size() && !problem; ++i) {
      problem = commit(order[i]);
      position_[order[i]] = i;
    }
    if (!problem && txns_.are_lists()) problem = check_list_prefixes(txns_, order);
    if (problem) return refused(*problem);
    return verified_unless(
        check_internal_consistency(txns_, order, level_.forbids(ReferenceLevel::internal)));
  }

 private:
  // An external read, with the writers that it observed (`seen`); the last is its source.
  struct Look {
    KeyAccess read;
    std::vector<OperationId> seen;
    std::vector<std::vector<OperationId>> older;  // alternatives to `seen`, oldest first
  };

  std::size_t process_count() const { return txns_.history().process_count(); }

  MaybeError commit(OperationId id) {
    std::vector<Look> looks;
    for (const KeyAccess& read : txns_.external_reads(id)) {
      auto all = possible_sources(read);
      if (all.empty()) return "the source of a read by " + name(id) + " is ambiguous";
      std::erase_if(all, [&](const auto& seen) {
        return std::ranges::any_of(seen, [&](OperationId by) { return position_[by] == kNowhere; });
      });
      if (all.empty()) return name(id) + " precedes a write that it read";
      looks.push_back({read, all.back(), {all.begin(), all.end() - 1}});
    }
    if (is_causal_) learn(id, looks);
    // If another read missed a write of some source, replace that source with an older one and
    // start over.
    for (std::size_t i = 0; i < looks.size();) {
      const std::size_t by = missed_by(id, looks, i++);
      if (by == kNowhere) continue;
      if (by == looks.size() || looks[by].older.empty())
        return name(id) + " missed a write that it depends on";
      looks[by].seen = looks[by].older.back();
      looks[by].older.pop_back();
      i = 0;
    }
    if (loses_update(id, looks)) return name(id) + " lost an update";
    for (const KeyAccess& write : txns_.writes(id)) {
      writes_[{write.key, txns_.process_of(id)}].push_back(id);
    }
    latest_[txns_.process_of(id)] = id;
    return std::nullopt;
  }

  // Returns the possible writer lists of `read`. There are several only for registers, at levels
  // where one transaction's observations do not constrain others.
  std::vector<std::vector<OperationId>> possible_sources(const KeyAccess& read) const {
    if (txns_.are_lists() || is_causal_ || level_.forbids(ReferenceLevel::lost_update)) {
      const auto only = txns_.sources(read);
      return only ? std::vector(1, *only) : std::vector<std::vector<OperationId>>();
    }
    std::vector<std::vector<OperationId>> all;
    if (read.value.is_nil() || read.value == txns_.initial_of(read.key)) all.emplace_back();
    std::vector<OperationId> writers = txns_.writers(read.key, read.value);
    std::ranges::sort(writers, {}, [&](OperationId writer) { return position_[writer]; });
    for (const OperationId writer : writers) {
      if (txns_.last_write(writer, read.key) == read.value) all.push_back({writer});
    }
    return all;
  }

  void learn(OperationId id, const std::vector<Look>& looks) {
    auto& clock = clocks_[id];
    clock.assign(process_count(), 0);
    const auto know = [&](OperationId other) {
      for (std::size_t i = 0; i < clock.size(); ++i) {
        clock[i] = std::max(clock[i], clocks_[other][i]);
      }
    };
    const auto before = latest_.find(txns_.process_of(id));
    if (before != latest_.end()) know(before->second);
    for (const Look& look : looks) std::ranges::for_each(look.seen, know);
    clock[txns_.process_of(id)] = id + 1;
  }

  // Looks for a transaction that is known at read `at`, wrote its key and committed after its
  // source. Returns the index of the read through which it is known, `looks.size()` if it is known
  // in another way, or `kNowhere` if there is none.
  std::size_t missed_by(OperationId id, const std::vector<Look>& looks, std::size_t at) const {
    const Look& look = looks[at];
    const auto is_newer = [&](OperationId known) {
      return look.seen.empty() || position_[known] > position_[look.seen.back()];
    };
    // Unless process order applies to every level, earlier reads count only for monotonic atomic
    // view and stronger levels.
    const bool is_free =
        !txns_.sessions_apply_to_all_levels() && !level_.forbids(ReferenceLevel::non_monotonic);
    const std::size_t binding = is_causal_ ? 0 : is_atomic_ ? looks.size() : is_free ? 0 : at;
    for (std::size_t i = 0; i < binding; ++i) {
      for (const OperationId writer : looks[i].seen) {
        if (is_newer(writer) && txns_.writes_key(writer, look.read.key)) return i;
      }
    }
    const std::size_t own = txns_.process_of(id);
    for (std::size_t process = 0; process < process_count(); ++process) {
      const bool is_known = is_causal_ || (is_atomic_ && is_bound_ && process == own);
      const auto all = writes_.find({look.read.key, process});
      if (!is_known || all == writes_.end()) continue;
      const OperationId end = process == own ? id : clocks_[id][process];
      const auto beyond = std::ranges::lower_bound(all->second, end);
      if (beyond != all->second.begin() && is_newer(*(beyond - 1))) return looks.size();
    }
    return kNowhere;
  }

  // Returns true if the level forbids lost updates and another transaction read and overwrote the
  // same version of a key.
  bool loses_update(OperationId id, const std::vector<Look>& looks) {
    if (!level_.forbids(ReferenceLevel::lost_update)) return false;
    std::map<Value, OperationId> versions;  // by key: the last version read
    for (const Look& look : looks) {
      const bool replaces = look.read.own == 0 && txns_.writes_key(id, look.read.key);
      if (replaces) versions[look.read.key] = look.seen.empty() ? kNoWriter : look.seen.back();
    }
    return std::ranges::any_of(versions, [&](const auto& version) {
      return replacers_.emplace(version, id).first->second != id;
    });
  }

  const AccessTable& txns_;
  const ReferenceLevel& level_;
  bool is_bound_;
  bool is_atomic_;
  bool is_causal_;
  std::vector<std::size_t> position_;  // by transaction: index in the commit order
  // By key and process: the writers, in commit order.
  std::map<std::pair<Value, std::size_t>, std::vector<OperationId>> writes_;
  std::map<std::size_t, OperationId> latest_;     // by process
  std::vector<std::vector<OperationId>> clocks_;  // by transaction: its vector clock
  std::map<std::pair<Value, OperationId>, OperationId> replacers_;  // by key and version
};

}  // namespace

Verification verify_commit_order(const AccessTable& txns, const ReferenceLevel& level,
                                 const Certificate& certificate) {
  using TimestampRule = ReferenceLevel::TimestampRule;
  if (level.timestamp_rule != TimestampRule::commit &&
      level.timestamp_rule != TimestampRule::versions) {
    return refused("a commit order does not prove this level");
  }
  if (certificate.orders.size() != 1) return refused("expected exactly one order");
  const auto& order = certificate.orders.front();
  if (level.timestamp_rule == TimestampRule::versions) {
    const MaybeError problem = check_version_order(txns, level, order);
    if (!problem) return verified_unless(problem);
    // If values repeat, only the read committed check can choose among sources. It is stricter, so
    // passing it suffices.
    const Verification stronger =
        CommitOrder(txns, *find_reference_level("read-committed")).verify(order);
    return stronger.outcome == Verification::Outcome::verified ? stronger : refused(*problem);
  }
  const bool has_parallel_snapshots = level.cycle == ReferenceLevel::Cycle::single_anti_dependency;
  return has_parallel_snapshots ? verify_parallel_order(txns, level, order)
                                : CommitOrder(txns, level).verify(order);
}

}  // namespace ordeal::checkers
