// Implements commit-time validation for the levels that do not use locks. Each level checks the
// transaction against those that committed since it began. The levels differ in which read and
// write sets they compare.
#include <algorithm>

#include "protocols/algorithms/isolation/store.hpp"

namespace ordeal::protocols::isolation {
namespace {

/// Returns true if the two maps have a key in common.
template <class A, class B>
bool keys_intersect(const std::map<std::string, A>& a, const std::map<std::string, B>& b) {
  auto left = a.begin();
  auto right = b.begin();
  while (left != a.end() && right != b.end()) {
    if (left->first == right->first) return true;
    if (left->first < right->first) {
      ++left;
    } else {
      ++right;
    }
  }
  return false;
}

}  // namespace

Status Store::validate(Transaction& transaction) {
  const auto no_conflict_since = [&](const auto& conflicts) {
    for (auto other = committed_.rbegin(); other != committed_.rend(); ++other) {
      if (other->ended <= transaction.began) break;
      if (conflicts(*other)) return false;
    }
    return true;
  };
  switch (options_.isolation.validation) {
    case Validation::none:
      return Status::done;
    case Validation::versions:
      return std::ranges::all_of(
                 transaction.reads,
                 [&](const auto& read) { return is_latest(read.first, read.second); })
                 ? Status::done
                 : Status::conflict;
    case Validation::times:
      // Select transactions by commit time. Checking only those that began after this one would
      // miss any that began earlier and committed while it was running.
      return no_conflict_since([&](const Transaction& other) {
        const bool counts =
            options_.rules.validate_by_commit_time || other.began > transaction.began;
        return counts && keys_intersect(other.writes, transaction.reads);
      })
                 ? Status::done
                 : Status::conflict;
    case Validation::writers:
    case Validation::pivots:
      break;
  }
  const bool is_first = no_conflict_since(
      [&](const Transaction& other) { return keys_intersect(other.writes, transaction.writes); });
  if (!is_first && options_.rules.first_committer_wins) return Status::conflict;
  const bool checks_pivots = options_.isolation.validation == Validation::pivots;
  return checks_pivots && creates_pivot(transaction) ? Status::pivot : Status::done;
}

bool Store::is_latest(const std::string& key, Timestamp version) const {
  const Version* last = versions_.newest(key);
  return version == (last == nullptr ? 0 : last->committed);
}

// Returns true if committing `transaction` would create a pivot. Otherwise records its
// anti-dependencies and returns false.
//
// Two concurrent transactions have a read-write anti-dependency if one reads a version that the
// other overwrites. The reader must then precede the writer in any serial order. Every
// non-serializable execution under snapshot isolation has a dependency cycle containing a pivot: a
// transaction with both an incoming and an outgoing anti-dependency (Fekete et al. 2005).
// Forbidding pivots therefore ensures serializability. Not every pivot lies on a cycle, so some
// aborts are unnecessary.
//
// An anti-dependency is fully known when the second of its two transactions commits, so each
// transaction is checked only at its own commit.
bool Store::creates_pivot(Transaction& transaction) {
  std::vector<Transaction*> readers;
  std::vector<Transaction*> writers;
  for (auto other = committed_.rbegin(); other != committed_.rend(); ++other) {
    if (other->ended <= transaction.began) break;
    if (keys_intersect(other->reads, transaction.writes)) readers.push_back(&*other);
    if (keys_intersect(other->writes, transaction.reads)) writers.push_back(&*other);
  }
  if (!readers.empty() && !writers.empty()) return true;
  // A committed transaction can still become a pivot, but can no longer be aborted. For example, in
  // the read-only transaction anomaly, a withdrawal begins before a deposit and commits after it. A
  // reader that sees the deposit but not the withdrawal makes the committed withdrawal a pivot, so
  // the reader must abort even though it writes nothing.
  if (options_.rules.detect_committed_pivots) {
    if (std::ranges::any_of(readers, [](const Transaction* other) { return other->in_conflict; }) ||
        std::ranges::any_of(writers,
                            [](const Transaction* other) { return other->out_conflict; })) {
      return true;
    }
  }
  for (Transaction* reader : readers) reader->out_conflict = true;
  for (Transaction* writer : writers) writer->in_conflict = true;
  transaction.in_conflict = !readers.empty();
  transaction.out_conflict = !writers.empty();
  return false;
}

}  // namespace ordeal::protocols::isolation
