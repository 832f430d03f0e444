#include "checkers/transactions/stale_reads.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "checkers/transactions/known_writes.hpp"

namespace ordeal::checkers {

StaleReads::StaleReads(const TransactionFacts& facts, const OrderRule& rule,
                       const OrderSolver& solver)
    : facts_(facts), solver_(solver), visibility_(rule.visibility) {
  if (rule.sessions && visibility_ == VisibilityRule::all_reads) {
    own_writer_.assign(facts.reads.all().size(), kNone);
    each_read_after_own_process(facts, [&](const ExternalRead& read, TxnId writer) {
      own_writer_[facts.reads.index_of(read)] = writer;
    });
  }
  for (TxnId txn = 0; txn < facts.table.size(); ++txn) {
    const auto reads = facts.reads[txn];
    by_key_.resize(by_key_.size() + reads.size());
    const auto indices = std::span(by_key_).last(reads.size());
    std::iota(indices.begin(), indices.end(), 0U);
    std::ranges::sort(indices, {}, [&](std::uint32_t at) { return std::pair(reads[at].key, at); });
  }
}

std::vector<TxnId> StaleReads::unexplained() {
  committed_.clear();
  latest_.assign(facts_.table.write_count(), kNone);
  std::vector<TxnId> readers;
  for (const NodeId txn : solver_.order()) {
    if (txn >= facts_.table.size()) continue;
    if (!has_sources(txn)) readers.push_back(txn);
    for (const FinalWrite& write : facts_.writes[txn]) {
      const auto next = static_cast<std::uint32_t>(committed_.size());
      committed_.push_back({txn, std::exchange(latest_[write.version], next)});
    }
  }
  steps_ += committed_.size();
  return readers;
}

bool StaleReads::has_sources(TxnId reader) {
  const auto reads = facts_.reads[reader];
  std::vector<TxnId> sources(reads.size());
  std::vector<std::uint32_t> next(reads.size());  // by read: the next older candidate source
  const auto take = [&](std::size_t at, std::uint32_t write) {
    sources[at] = write == kNone ? kNone : committed_[write].writer;
    if (write != kNone) next[at] = committed_[write].earlier;
    return write != kNone || reads[at].may_be_initial;
  };
  for (std::size_t at = 0; at < reads.size(); ++at) {
    if (!take(at, reads[at].version == kNone ? kNone : latest_[reads[at].version])) return false;
  }
  for (std::vector<Miss> all; !(all = misses(reader, sources)).empty();) {
    for (const Miss& miss : all) {
      if (miss.known_by == kNone) return false;
      const bool is_still = sources[miss.known_by] == miss.writer;
      if (is_still && !take(miss.known_by, next[miss.known_by])) return false;
    }
  }
  return true;
}

std::vector<StaleReads::Miss> StaleReads::misses(TxnId reader, std::span<const TxnId> sources) {
  const auto reads = facts_.reads[reader];
  steps_ += reads.size();
  if (reads.empty() || visibility_ == VisibilityRule::unconstrained) return {};
  const std::uint32_t first = facts_.reads.index_of(reads.front());
  const auto by_key = std::span(by_key_).subspan(first, reads.size());
  const auto key_of = [&](std::uint32_t at) { return reads[at].key; };
  std::vector<Miss> all;
  const auto compare = [&](TxnId writer, std::uint32_t at, std::uint32_t known_by) {
    if (visibility_ == VisibilityRule::earlier_reads &&
        reads[at].last_at <= reads[known_by].first_at)
      return;
    if (sources[at] == kNone || solver_.position(sources[at]) < solver_.position(writer)) {
      all.push_back({writer, at, known_by});
    }
  };
  for (std::uint32_t by = 0; by < reads.size(); ++by) {
    if (!own_writer_.empty() && own_writer_[first + by] != kNone) {
      compare(own_writer_[first + by], by, kNone);
    }
    const TxnId writer = sources[by];
    if (writer == kNone) continue;
    // Iterate over the shorter of the two lists.
    const auto writes = facts_.writes[writer];
    steps_ += std::min(writes.size(), reads.size());
    if (reads.size() <= writes.size()) {
      for (const std::uint32_t at : by_key) {
        if (facts_.final_write(writer, key_of(at)) != kNone) compare(writer, at, by);
      }
      continue;
    }
    for (const FinalWrite& write : writes) {
      auto at = std::ranges::lower_bound(by_key, write.key, {}, key_of);
      for (; at != by_key.end() && key_of(*at) == write.key; ++at) compare(writer, *at, by);
    }
  }
  return all;
}

std::vector<TxnId> possible_sources(const TransactionFacts& facts, const ExternalRead& read) {
  std::vector<TxnId> sources;
  for (const TxnId writer : facts.sources_of(read)) {
    if (writer != read.txn) sources.push_back(writer);
  }
  if (read.may_be_initial) sources.push_back(kNone);
  return sources;
}

}  // namespace ordeal::checkers
