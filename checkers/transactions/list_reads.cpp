#include <algorithm>

#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {
namespace {

using Elements = std::span<const Value>;

class ListReads {
 public:
  ListReads(TransactionTable& table, AnomalyLog& log)
      : table_(table),
        log_(log),
        facts_{table},
        longest_(table.key_count()),
        touches_(table.key_count()) {}

  TransactionFacts run() {
    find_longest_lists();
    facts_.position.assign(table_.write_count(), kNone);
    for (std::uint32_t key = 0; key < table_.key_count(); ++key) lay_out_versions(key);
    for (std::uint32_t key = 0; key < table_.key_count(); ++key) examine_versions(key);
    find_turned_appends();
    for (TxnId txn = 0; txn < table_.size(); ++txn) {
      if (table_.is_ok(txn)) examine(txn);
      facts_.reads.end_row();
    }
    facts_.unobserved = {table_.key_count(), [&](const auto& add) { each_unobserved(add); }};
    return std::move(facts_);
  }

 private:
  // The current transaction's accesses to a key so far.
  struct Touch {
    TxnId txn = kNone;             // the entry is stale if this is another transaction
    std::uint32_t latest = kNone;  // latest micro-operation on the key
    WriteId own = kNone;           // latest append to the key
    // Index in the open row of the latest external read that fits the version order.
    std::uint32_t read = kNone;
  };

  Elements elements_of(const MicroOperation& read) const {
    return read.target == kNone ? Elements() : table_.elements(read.target);
  }
  Value value_of(WriteId write) const { return table_.write(write).value; }

  void find_longest_lists() {
    facts_.longest_reader.assign(table_.key_count(), kNone);
    for (TxnId txn = 0; txn < table_.size(); ++txn) {
      facts_.happened.push_back(table_.is_ok(txn));
      for (const MicroOperation& micro : table_.micro_operations(txn)) {
        if (micro.kind != MicroKind::read) continue;
        if (elements_of(micro).size() <= longest_[micro.key].size()) continue;
        longest_[micro.key] = elements_of(micro);
        facts_.longest_reader[micro.key] = txn;
      }
    }
  }

  // Logs a garbage or aborted read if the element has no writer or its writer failed. Otherwise
  // marks the writer as committed.
  void examine_element(TxnId reader, WriteId write) {
    const auto [writer, key, value] = table_.write(write);
    if (table_.is_written(write)) {
      facts_.happened[writer] = true;
    } else {
      log_.add(writer == kNone ? Anomaly::garbage_read : Anomaly::g1a, {reader, writer}, key,
               write);
    }
  }

  void lay_out_versions(std::uint32_t key) {
    for (std::uint32_t position = 0; position < longest_[key].size(); ++position) {
      const WriteId write = table_.write_of(key, longest_[key][position]);
      facts_.versions.add(write);
      facts_.position.resize(table_.write_count(), kNone);
      if (facts_.position[write] != kNone) {
        log_.add(Anomaly::duplicate_elements, {facts_.longest_reader[key], table_.writer(write)},
                 key, write);
      }
      facts_.position[write] = std::min(facts_.position[write], position);
    }
    facts_.versions.end_row();
  }

  void examine_versions(std::uint32_t key) {
    const TxnId reader = facts_.longest_reader[key];
    WriteId aborted = kNone;
    for (const WriteId write : facts_.versions[key]) {
      examine_element(reader, write);
      const TxnId writer = table_.writer(write);
      if (writer == kNone) continue;
      if (table_.is_failed(writer)) aborted = write;
      if (aborted == kNone || !table_.is_ok(writer)) continue;
      log_.add(Anomaly::dirty_update, {table_.writer(aborted), writer, reader}, key, aborted,
               write);
      aborted = kNone;
    }
  }

  // Logs appends by one transaction to one list that appear in the list out of program order.
  void find_turned_appends() {
    for (WriteId write = 0; write < facts_.position.size(); ++write) {
      const auto [writer, key, value] = table_.write(write);
      if (writer == kNone || table_.is_final(write) || !facts_.happened[writer]) continue;
      bool is_after = false;
      for (const MicroOperation& micro : table_.micro_operations(writer)) {
        if (micro.kind != MicroKind::write || micro.key != key) continue;
        if (is_after && facts_.position[micro.target] < facts_.position[write]) {
          log_.add(Anomaly::cyclic_versions, {facts_.longest_reader[key], writer}, key, write,
                   micro.target);
        }
        is_after = is_after || micro.target == write;
      }
    }
  }

  template <class Add>
  void each_unobserved(const Add& add) const {
    for (TxnId txn = 0; txn < table_.size(); ++txn) {
      for (const MicroOperation& micro : table_.micro_operations(txn)) {
        const bool is_it = micro.kind == MicroKind::write && facts_.position[micro.target] == kNone;
        if (is_it && facts_.happened[txn] && table_.is_final(micro.target)) add(micro.key, txn);
      }
    }
  }

  void examine(TxnId txn) {
    const auto all = table_.micro_operations(txn);
    previous_.resize(all.size());
    for (std::uint32_t at = 0; at < all.size(); ++at) {
      Touch& touch = touches_[all[at].key];
      if (touch.txn != txn) touch = {txn};
      previous_[at] = std::exchange(touch.latest, at);
      if (all[at].kind == MicroKind::read) examine_read(txn, at, touch);
      if (all[at].kind != MicroKind::write) continue;
      if (touch.own == kNone && touch.read != kNone) fact_of(touch).is_replaced = true;
      touch.own = all[at].target;
    }
  }

  ExternalRead& fact_of(const Touch& touch) { return facts_.reads.open_row()[touch.read]; }

  void examine_read(TxnId txn, std::uint32_t at, Touch& touch) {
    const auto all = table_.micro_operations(txn);
    const std::uint32_t key = all[at].key;
    const Elements elements = elements_of(all[at]);
    // Fast path: versions of a list share their storage.
    const bool fits = elements.data() == longest_[key].data() ||
                      std::equal(elements.begin(), elements.end(), longest_[key].begin());
    if (!fits) report_misfit(txn, key, elements);
    if (!agrees_with_itself(all, at)) {
      if (!examine_contradiction(txn, at, touch)) return;
    } else if (touch.read != kNone) {
      fact_of(touch).last_at = at;
      return;
    }
    const Elements of_others = without_own_appends(all, at);
    const auto length = static_cast<std::uint32_t>(of_others.size());
    const WriteId version = length == 0 ? kNone
                            : fits      ? facts_.versions[key][length - 1]
                                        : table_.write_of(key, of_others.back());
    record({txn, key, version, at, at, fits ? length : kNone, length == 0}, touch);
  }

  void record(const ExternalRead& read, Touch& touch) {
    const TxnId source = facts_.source_of(read);
    if (source == read.txn) {
      // An earlier append at this position is duplicated or out of order; that is logged elsewhere.
      const bool is_future = shows_later_append(table_.micro_operations(read.txn), read.first_at);
      if (is_future) log_.add(Anomaly::future_read, {read.txn}, read.key);
      return;
    }
    if (touch.read != kNone && read.length < fact_of(touch).length) {
      const WriteId lost = facts_.versions[read.key][read.length];
      const TxnId writer = table_.writer(lost);
      if (writer != kNone && writer != read.txn) {
        log_.add(Anomaly::non_monotonic_read, {read.txn, writer}, read.key, lost, lost);
      }
    }
    if (read.length != kNone)
      touch.read = static_cast<std::uint32_t>(facts_.reads.open_row().size());
    facts_.reads.add(read);
    if (source != kNone && table_.is_written(read.version) && !table_.is_final(read.version)) {
      log_.add(Anomaly::g1b, {read.txn, source}, read.key, read.version);
    }
  }

  // Returns true if the read is internally consistent: it returns the transaction's previous read
  // of the list, followed by its appends since then.
  bool agrees_with_itself(std::span<const MicroOperation> all, std::uint32_t read) const {
    Elements rest = elements_of(all[read]);
    std::uint32_t at = previous_[read];
    for (; at != kNone && all[at].kind == MicroKind::write; at = previous_[at]) {
      if (rest.empty() || rest.back() != value_of(all[at].target)) return false;
      rest = rest.first(rest.size() - 1);
    }
    return at == kNone || all[at].kind == MicroKind::unknown_read ||
           std::ranges::equal(elements_of(all[at]), rest);
  }

  Elements without_own_appends(std::span<const MicroOperation> all, std::uint32_t read) const {
    Elements rest = elements_of(all[read]);
    for (std::uint32_t at = previous_[read]; at != kNone && !rest.empty(); at = previous_[at]) {
      if (all[at].kind != MicroKind::write) continue;
      if (rest.back() != value_of(all[at].target)) break;
      rest = rest.first(rest.size() - 1);
    }
    return rest;
  }

  bool shows_later_append(std::span<const MicroOperation> all, std::uint32_t read) const {
    return std::ranges::any_of(all.subspan(read), [&](const MicroOperation& later) {
      return later.kind == MicroKind::write && later.key == all[read].key &&
             std::ranges::count(elements_of(all[read]), value_of(later.target)) > 0;
    });
  }

  // Logs the anomalies of an internally inconsistent read. Returns true if the read is still usable
  // as evidence of other transactions' appends.
  bool examine_contradiction(TxnId txn, std::uint32_t at, const Touch& touch) {
    const auto all = table_.micro_operations(txn);
    const std::uint32_t key = all[at].key;
    const Elements elements = elements_of(all[at]);
    const bool is_future = shows_later_append(all, at);
    const bool is_own_missed =
        touch.own != kNone && (elements.empty() || elements.back() != value_of(touch.own));
    if (touch.own == kNone) log_.add(Anomaly::non_repeatable_read, {txn}, key);
    log_.add(Anomaly::internal, {txn}, key);
    if (is_future) log_.add(Anomaly::future_read, {txn}, key);
    if (is_own_missed) log_.add(Anomaly::own_write_missed, {txn}, key);
    return !is_future && !is_own_missed;
  }

  void report_misfit(TxnId txn, std::uint32_t key, Elements elements) {
    log_.add(Anomaly::incompatible_order, {txn, facts_.longest_reader[key]}, key);
    std::vector<WriteId> seen;
    for (const Value element : elements) seen.push_back(table_.write_of(key, element));
    for (const WriteId write : seen) examine_element(txn, write);
    std::ranges::sort(seen);
    const auto twice = std::ranges::adjacent_find(seen);
    if (twice == seen.end()) return;
    log_.add(Anomaly::duplicate_elements, {txn, table_.writer(*twice)}, key, *twice);
  }

  TransactionTable& table_;
  AnomalyLog& log_;
  TransactionFacts facts_;
  std::vector<Elements> longest_;        // by key
  std::vector<Touch> touches_;           // by key
  std::vector<std::uint32_t> previous_;  // by micro-operation: the previous one on its key
};

}  // namespace

TransactionFacts analyze_lists(TransactionTable& table, AnomalyLog& log) {
  return ListReads(table, log).run();
}

}  // namespace ordeal::checkers
