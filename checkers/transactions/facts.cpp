#include "checkers/transactions/facts.hpp"

#include <algorithm>

namespace ordeal::checkers {

std::span<const TxnId> TransactionFacts::sources_of(const ExternalRead& read) const {
  if (read.version == kNone) return {};
  if (writers_of_value.row_count() > 0) return writers_of_value[read.version];
  if (!table.is_final(read.version)) return {};
  return {&table.write(read.version).writer, 1};
}

WriteId TransactionFacts::final_write(TxnId txn, std::uint32_t key) const {
  const auto all = writes[txn];
  const auto write = std::ranges::lower_bound(all, key, {}, &FinalWrite::key);
  return write != all.end() && write->key == key ? write->version : kNone;
}

bool TransactionFacts::replaces(TxnId writer, const ExternalRead& read) const {
  const auto is_same = [&](const ExternalRead& other) {
    return other.key == read.key && other.version == read.version;
  };
  return std::ranges::any_of(reads[writer], is_same) && final_write(writer, read.key) != kNone;
}

void gather_writes(TransactionFacts& facts) {
  const TransactionTable& table = facts.table;
  facts.writes = {};
  std::vector<TxnId> last_writer(table.key_count(), kNone);
  for (TxnId txn = 0; txn < table.size(); ++txn) {
    const auto all = table.micro_operations(txn);
    for (auto micro = all.rbegin(); micro != all.rend() && facts.happened[txn]; ++micro) {
      if (micro->kind == MicroKind::write && std::exchange(last_writer[micro->key], txn) != txn) {
        facts.writes.add({micro->key, micro->target});
      }
    }
    std::ranges::sort(facts.writes.open_row(), {}, &FinalWrite::key);
    facts.writes.end_row();
  }
  facts.writers = {table.key_count(), [&](const auto& add) {
                     for (TxnId txn = 0; txn < table.size(); ++txn) {
                       for (const FinalWrite& write : facts.writes[txn]) add(write.key, txn);
                     }
                   }};
}

TransactionFacts certain_facts(const TransactionFacts& facts) {
  const TransactionTable& table = facts.table;
  std::vector<bool> is_repeated(table.write_count());
  for (const auto& duplicate : table.duplicate_writes()) is_repeated[duplicate.write] = true;
  TransactionFacts certain{table, std::vector<bool>(table.size())};
  for (TxnId txn = 0; txn < table.size(); ++txn) {
    if (table.is_ok(txn)) certain.happened[txn] = true;
    for (const ExternalRead& read : facts.reads[txn]) {
      if (read.version != kNone && (read.may_be_initial || is_repeated[read.version])) continue;
      certain.reads.add(read);
      if (read.version != kNone) certain.happened[table.writer(read.version)] = true;
    }
    certain.reads.end_row();
  }
  gather_writes(certain);
  return certain;
}

void find_lost_updates(const TransactionFacts& facts, AnomalyLog& log) {
  const TransactionTable& table = facts.table;
  // Indexed by `WriteId`, followed by one entry per key for its initial version.
  std::vector<TxnId> replacers(table.write_count() + table.key_count(), kNone);
  for (const ExternalRead& read : facts.reads.all()) {
    if (!read.is_replaced) continue;
    TxnId& first = replacers[read.version == kNone ? table.write_count() + read.key : read.version];
    if (first != kNone) log.add(Anomaly::lost_update, {first, read.txn}, read.key);
    if (first == kNone) first = read.txn;
  }
}

std::vector<std::pair<std::uint32_t, std::uint32_t>> real_time_pairs(
    const TransactionTable& table, std::span<const TxnId> transactions) {
  const auto begin_of = [&](std::uint32_t at) { return table.invoked(transactions[at]); };
  const auto end_of = [&](std::uint32_t at) { return table.completed(transactions[at]); };
  std::vector<std::uint32_t> by_end;
  for (std::uint32_t at = 0; at < transactions.size(); ++at) {
    if (table.is_ok(transactions[at])) by_end.push_back(at);
  }
  std::ranges::sort(by_end, {}, end_of);
  std::vector<std::pair<std::uint32_t, std::uint32_t>> pairs;
  std::vector<std::uint32_t> latest;  // completed transactions that precede no other completed one
  auto next = by_end.begin();
  for (std::uint32_t at = 0; at < transactions.size(); ++at) {
    for (; next != by_end.end() && end_of(*next) < begin_of(at); ++next) {
      std::erase_if(latest, [&](std::uint32_t other) { return end_of(other) < begin_of(*next); });
      latest.push_back(*next);
    }
    for (const std::uint32_t earlier : latest) pairs.emplace_back(earlier, at);
  }
  return pairs;
}

}  // namespace ordeal::checkers
