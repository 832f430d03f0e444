#include <algorithm>

#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {
namespace {

class RegisterReads {
 public:
  RegisterReads(const TransactionTable& table, const Semantics& semantics,
                const ParentHistory* selected, AnomalyLog& log)
      : table_(table), selected_(selected), log_(log), facts_{table}, keys_(table.key_count()) {
    // Histories recorded without timestamps start with a transaction that writes the initial
    // values.
    facts_.takes_initial_as_written =
        selected != nullptr ? selected->full.takes_initial_as_written
                            : !table.history().has_real_time() && table.duplicate_writes().empty();
    for (std::uint32_t key = 0; key < table.key_count(); ++key) {
      keys_[key].initial = semantics.initial_of(table.key_value(key));
    }
    for (WriteId id = 0; id < table.write_count(); ++id) {
      const WriteRecord& write = table.write(id);
      if (write.value.is_nil() && table.is_written(id)) keys_[write.key].write_of_nil = id;
    }
  }

  TransactionFacts run() {
    if (!table_.duplicate_writes().empty()) gather_writers_of_values();
    facts_.happened.assign(table_.size(), false);
    facts_.reads.reserve(table_.micro_end());
    for (TxnId txn = 0; txn < table_.size(); ++txn) {
      if (table_.is_ok(txn)) examine(txn);
      facts_.reads.end_row();
    }
    gather_writes(facts_);
    return std::move(facts_);
  }

 private:
  struct Key {
    Value initial;
    WriteId write_of_nil = kNone;
    // The current transaction's accesses to the key so far.
    TxnId txn = kNone;           // the entry is stale if this is another transaction
    WriteId version = kNone;     // the version that a read must return now
    bool is_own = false;         // the transaction wrote that version itself
    std::uint32_t read = kNone;  // index of its latest external read in the open row
  };

  void gather_writers_of_values() {
    facts_.is_ambiguous = true;
    for (TxnId txn = 0; txn < table_.size(); ++txn) {
      facts_.happened.push_back(!table_.is_failed(txn));
    }
    gather_writes(facts_);
    facts_.writers_of_value = {table_.write_count(), [&](const auto& add) {
                                 for (TxnId txn = 0; txn < table_.size(); ++txn) {
                                   for (const auto& write : facts_.writes[txn]) {
                                     add(write.version, txn);
                                   }
                                 }
                               }};
  }

  void examine(TxnId txn) {
    facts_.happened[txn] = true;
    const auto all = table_.micro_operations(txn);
    for (std::uint32_t at = 0; at < all.size(); ++at) {
      if (all[at].kind == MicroKind::unknown_read) continue;
      Key& key = keys_[all[at].key];
      const bool is_first = key.txn != txn;
      if (is_first) key = {key.initial, key.write_of_nil, txn};
      if (all[at].kind == MicroKind::read) {
        examine_read(read_of(txn, at), key, is_first);
        continue;
      }
      if (key.read != kNone) facts_.reads.open_row()[key.read].is_replaced = true;
      key = {key.initial, key.write_of_nil, txn, all[at].target, true};
    }
  }

  ExternalRead read_of(TxnId txn, std::uint32_t at) const {
    const MicroOperation& micro = table_.micro_operations(txn)[at];
    const Key& key = keys_[micro.key];
    ExternalRead read{txn, micro.key, micro.target, at, at};
    if (micro.target == kNone) {
      read.version = key.write_of_nil;
      read.may_be_initial = true;
    } else if (!key.initial.is_nil() && table_.write(micro.target).value == key.initial) {
      if (!table_.is_written(micro.target)) read.version = kNone;
      read.may_be_initial = read.version == kNone || !facts_.takes_initial_as_written;
    }
    return read;
  }

  void examine_read(const ExternalRead& read, Key& key, bool is_first) {
    if (!is_first && read.version == key.version) {
      if (key.read != kNone) facts_.reads.open_row()[key.read].last_at = read.last_at;
      return;
    }
    if (!is_first && !key.is_own) log_.add(Anomaly::non_repeatable_read, {read.txn}, read.key);
    if (!is_first) log_.add(Anomaly::internal, {read.txn}, read.key);
    if (key.is_own) log_.add(Anomaly::own_write_missed, {read.txn}, read.key);
    const bool is_fact = !is_explained_outside(read) && examine_source(read);
    if (key.is_own) return;
    key.version = read.version;
    key.read = is_fact ? static_cast<std::uint32_t>(facts_.reads.open_row().size()) : kNone;
    if (!is_fact) return;
    facts_.reads.add(read);
    facts_.is_ambiguous |= read.may_be_initial && read.version != kNone;
    for (const TxnId source : facts_.sources_of(read)) facts_.happened[source] = true;
  }

  bool is_explained_outside(const ExternalRead& read) const {
    if (selected_ == nullptr) return false;
    const auto reads = selected_->full.reads[selected_->ids[read.txn]];
    const auto same = std::ranges::find(reads, read.first_at, &ExternalRead::first_at);
    return same != reads.end() &&
           std::ranges::any_of(selected_->full.sources_of(*same), [&](TxnId source) {
             return !std::ranges::binary_search(selected_->ids, source);
           });
  }

  // Logs an anomaly if the value read is not another transaction's final write. Returns true if the
  // read is still usable as a dependency on its source.
  bool examine_source(const ExternalRead& read) {
    const auto is_other = [&](TxnId source) { return source != read.txn; };
    if (read.may_be_initial || std::ranges::any_of(facts_.sources_of(read), is_other)) return true;
    const TxnId writer = table_.writer(read.version);
    if (writer == read.txn && is_written_before(read)) return false;  // own write missed
    const Anomaly anomaly = writer == kNone            ? Anomaly::garbage_read
                            : writer == read.txn       ? Anomaly::future_read
                            : table_.is_failed(writer) ? Anomaly::g1a
                                                       : Anomaly::g1b;
    log_.add(anomaly, {read.txn, writer}, read.key, read.version);
    if (anomaly == Anomaly::g1b) facts_.happened[writer] = true;
    return anomaly == Anomaly::g1b;
  }

  bool is_written_before(const ExternalRead& read) const {
    const auto before = table_.micro_operations(read.txn).first(read.first_at);
    return std::ranges::any_of(before, [&](const MicroOperation& micro) {
      return micro.kind == MicroKind::write && micro.target == read.version;
    });
  }

  const TransactionTable& table_;
  const ParentHistory* selected_;
  AnomalyLog& log_;
  TransactionFacts facts_;
  std::vector<Key> keys_;
};

}  // namespace

TransactionFacts analyze_registers(const TransactionTable& table, const Semantics& semantics,
                                   const ParentHistory* selected, AnomalyLog& log) {
  return RegisterReads(table, semantics, selected, log).run();
}

}  // namespace ordeal::checkers
