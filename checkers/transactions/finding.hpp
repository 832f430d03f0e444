#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <vector>

#include "checkers/transactions/anomaly.hpp"
#include "checkers/transactions/transaction_table.hpp"
#include "checkers/verify/certificate.hpp"

namespace ordeal::checkers {

// A version order that a read forces: `reader` depends on `from` and read what `to` wrote to the
// key, so `from` wrote the key first.
struct ForcedOrder {
  TxnId from = kNone;
  TxnId to = kNone;
  TxnId reader = kNone;
  std::uint32_t key = 0;
  std::vector<DependencyStep> path;  // from `from` to `reader`, by reads and process order
};

// An assumption about keys orders two versions: the one that `from` wrote precedes the one that
// `to` wrote, because `earlier` accessed the first and `later` accessed the second afterwards.
struct AssumedOrder {
  TxnId from = kNone;
  TxnId to = kNone;
  std::uint32_t key = 0;
  TxnId earlier = kNone;
  TxnId later = kNone;
};

// One occurrence of an anomaly, as data. explain_transactions makes words of it, and check_level a
// certificate.
struct Finding {
  Anomaly anomaly{};
  std::vector<TxnId> transactions = {};  // T1, T2, ... of the sentences; a reader comes first
  // An anomaly that needs no cycle concerns a key, and up to two writes.
  std::uint32_t key = kNone;
  WriteId write = kNone;
  WriteId other_write = kNone;
  std::vector<DependencyStep> cycle = {};
  std::vector<ForcedOrder> forced = {};    // the ww steps of the cycle that no single read shows
  std::vector<AssumedOrder> assumed = {};  // of the key, if its versions form the cycle
  std::vector<CertifiedCase> cases = {};   // or a cycle for each order of some writes
  std::vector<TxnId> evidence = {};        // other transactions that the anomaly needs
};

// The findings of an analysis. Counts every occurrence and keeps the first of each anomaly: a
// history with a million aborted reads is reported as fast as a history with one.
class FindingLog {
 public:
  // Counts an occurrence. Returns its finding to be completed if it is the first, else null.
  Finding* add(Anomaly anomaly, std::initializer_list<TxnId> transactions = {},
               std::uint32_t key = kNone, WriteId write = kNone, WriteId other_write = kNone) {
    if (counts_[static_cast<std::size_t>(anomaly)]++ > 0) return nullptr;
    found_ = found_ | anomaly;
    Finding& finding = findings_.emplace_back(Finding{anomaly, {}, key, write, other_write});
    for (const TxnId txn : transactions) involve(finding, txn);
    return &finding;
  }
  Finding* add_cycle(Anomaly anomaly, const std::vector<DependencyStep>& cycle) {
    Finding* finding = add(anomaly);
    if (finding == nullptr) return nullptr;
    finding->cycle = cycle;
    for (const DependencyStep& step : cycle) finding->transactions.push_back(step.from);
    return finding;
  }

  AnomalySet found() const { return found_; }
  bool has_any(AnomalySet anomalies) const { return !(found_ & anomalies).empty(); }
  std::uint64_t count(Anomaly anomaly) const { return counts_[static_cast<std::size_t>(anomaly)]; }
  const std::vector<Finding>& findings() const { return findings_; }

 private:
  static void involve(Finding& finding, TxnId txn) {
    const bool is_new = std::ranges::count(finding.transactions, txn) == 0;
    if (txn != kNone && is_new) finding.transactions.push_back(txn);
  }

  std::array<std::uint64_t, kAnomalyCount> counts_{};
  AnomalySet found_;
  std::vector<Finding> findings_;
};

}  // namespace ordeal::checkers
