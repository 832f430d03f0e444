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

/// A ww dependency implied by a read: `reader` depends on `from` but read the version of `key` that
/// `to` wrote, so `from` wrote the key before `to`.
struct ForcedOrder {
  TxnId from = kNone;
  TxnId to = kNone;
  TxnId reader = kNone;
  std::uint32_t key = 0;
  std::vector<DependencyStep> path;  ///< from `from` to `reader`, by wr and process order
};

/// A ww dependency implied by an assumption about keys (see `assume_orders()`): the version of
/// `from` precedes the version of `to`, because `earlier` accessed the version of `from`
/// before `later` accessed that of `to`.
struct AssumedOrder {
  TxnId from = kNone;
  TxnId to = kNone;
  std::uint32_t key = 0;
  TxnId earlier = kNone;
  TxnId later = kNone;
};

/// One occurrence of an anomaly. `explain_anomaly()` turns it into text, and `certificate_of()`
/// into a certificate.
struct AnomalyInstance {
  Anomaly anomaly{};
  std::vector<TxnId> transactions = {};  ///< T1, T2, ... in the explanation; a reader comes first
  /// A non-cycle anomaly concerns one key and up to two writes.
  std::uint32_t key = kNone;
  WriteId write = kNone;
  WriteId other_write = kNone;
  std::vector<DependencyStep> cycle = {};
  std::vector<ForcedOrder> forced = {};    ///< ww steps of `cycle` that no single read shows
  std::vector<AssumedOrder> assumed = {};  ///< the key's assumed orders, for a version cycle
  /// Replaces `cycle` if the order of some writes is unknown: one cycle for each possible order.
  std::vector<CertifiedCase> cases = {};
  std::vector<TxnId> evidence = {};  ///< other transactions needed to show the anomaly
};

/// Collects the anomalies found by an analysis. Counts every occurrence but stores only the first
/// of each kind, so a history with a million aborted reads is reported as fast as a history with
/// one.
class AnomalyLog {
 public:
  /// Counts an occurrence of `anomaly`. If it is the first, returns the new `AnomalyInstance` for
  /// the caller to complete; otherwise returns null.
  AnomalyInstance* add(Anomaly anomaly, std::initializer_list<TxnId> transactions = {},
                       std::uint32_t key = kNone, WriteId write = kNone,
                       WriteId other_write = kNone) {
    if (counts_[static_cast<std::size_t>(anomaly)]++ > 0) return nullptr;
    found_ = found_ | anomaly;
    AnomalyInstance& instance =
        instances_.emplace_back(AnomalyInstance{anomaly, {}, key, write, other_write});
    for (const TxnId txn : transactions) involve(instance, txn);
    return &instance;
  }
  /// Like `add()`, for an anomaly that is shown by `cycle`.
  AnomalyInstance* add_cycle(Anomaly anomaly, const std::vector<DependencyStep>& cycle) {
    AnomalyInstance* instance = add(anomaly);
    if (instance == nullptr) return nullptr;
    instance->cycle = cycle;
    for (const DependencyStep& step : cycle) instance->transactions.push_back(step.from);
    return instance;
  }

  AnomalySet found() const { return found_; }
  bool has_any(AnomalySet anomalies) const { return !(found_ & anomalies).empty(); }
  std::uint64_t count(Anomaly anomaly) const { return counts_[static_cast<std::size_t>(anomaly)]; }
  const std::vector<AnomalyInstance>& instances() const { return instances_; }

 private:
  static void involve(AnomalyInstance& instance, TxnId txn) {
    const bool is_new = std::ranges::count(instance.transactions, txn) == 0;
    if (txn != kNone && is_new) instance.transactions.push_back(txn);
  }

  std::array<std::uint64_t, kAnomalyCount> counts_{};
  AnomalySet found_;
  std::vector<AnomalyInstance> instances_;
};

}  // namespace ordeal::checkers
