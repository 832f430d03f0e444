#include "tests/checkers/transaction_oracle.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <optional>
#include <vector>

#include "tests/checkers/oracle_transactions.hpp"

namespace ordeal::checkers::testing {
namespace {

using reference::Database;
using reference::Micro;
using reference::Txn;

class TransactionOracle {
 public:
  explicit TransactionOracle(const History& history) : history_(history) {
    for (const Operation& operation : history.operations()) {
      Txn txn{&operation, reference::micro_of(history, operation)};
      for (const Micro& micro : txn.micro) is_list_ = is_list_ || micro.kind == 'a';
      (operation.is_ok() ? ok_ : operation.is_info() ? doubtful_ : failed_).push_back(txn);
    }
  }

  // Returns true if `accepts` holds for some subset of the indeterminate transactions.
  bool for_some_choice(const std::function<bool()>& accepts) {
    for (std::uint32_t mask = 0; mask < (1U << doubtful_.size()); ++mask) {
      txns_ = ok_;
      for (std::size_t i = 0; i < doubtful_.size(); ++i) {
        if ((mask >> i & 1) != 0) txns_.push_back(doubtful_[i]);
      }
      if (accepts()) return true;
    }
    return false;
  }

  bool serializable(bool realtime) {
    return some_permutation([&](const std::vector<std::size_t>& order) {
      Database database;
      for (std::size_t i = 0; i < order.size(); ++i) {
        for (std::size_t j = i + 1; j < order.size(); ++j) {
          if (must_precede(order[j], order[i], realtime)) return false;
        }
        if (!execute(database, txns_[order[i]])) return false;
      }
      return true;
    });
  }

  // Without predicate reads, repeatable read is equivalent to serializability.
  bool repeatable() {
    sessions_ = !is_list_;
    return serializable(false);
  }

  // Like snapshot isolation, except that two writers of the same key may overlap. For lists,
  // process order applies only if the level requires it.
  bool prefix_consistent() {
    exclusive_ = false;
    sessions_ = !is_list_;
    return snapshot_isolated(false);
  }

  bool snapshot_isolated(bool realtime) {
    std::vector<int> stage(txns_.size(), 0);
    Database database;
    std::vector<Database> snapshots(txns_.size());
    return snapshot_step(stage, database, snapshots, realtime);
  }

  // Adya's PL-1: the version orders of all keys agree with one order of the transactions. Reads
  // may observe anything, except that a transaction sees its own writes.
  bool read_uncommitted() {
    for (const Txn& txn : doubtful_) {
      const auto is_it = [&](const Txn& other) { return other.operation == txn.operation; };
      if (is_observed(txn) && std::ranges::none_of(txns_, is_it)) return false;
    }
    if (!std::ranges::all_of(ok_, [&](const Txn& txn) { return sees_own_writes(txn); })) {
      return false;
    }
    return some_permutation([&](const std::vector<std::size_t>& order) {
      return is_list_ ? explains_lists(order) : explains_registers(order);
    });
  }

  // `level` is 0 for read committed, 1 for read atomic, 2 for causal and 3 for parallel snapshot
  // isolation.
  bool weak(int level) { return link_reads(level) && weak_for_some_sources(level, 0); }

 private:
  // Returns the elements of a list that was read, or the value of a register.
  std::vector<Value> values_read(const Micro& read) const {
    if (read.kind != 'r' || !read.is_known || read.value.is_nil()) return {};
    if (!read.value.is_list()) return {read.value};
    const auto elements = history_.values().elements_of(read.value);
    return {elements.begin(), elements.end()};
  }

  static bool wrote(const Txn& txn, Value value) {
    return std::ranges::any_of(
        txn.micro, [&](const Micro& micro) { return micro.kind != 'r' && micro.value == value; });
  }

  bool is_observed(const Txn& writer) const {
    for (const Txn& reader : ok_) {
      for (const Micro& micro : reader.micro) {
        for (const Value value : values_read(micro)) {
          if (wrote(writer, value)) return true;
        }
      }
    }
    return false;
  }

  bool sees_own_writes(const Txn& txn) const {
    std::map<Value, Value> own;
    for (const Micro& micro : txn.micro) {
      if (micro.kind != 'r') own[micro.key] = micro.value;
      if (micro.kind != 'r' || !own.contains(micro.key)) continue;
      const std::vector<Value> values = values_read(micro);
      if (values.empty() || values.back() != own[micro.key]) return false;
    }
    return true;
  }

  // Each list that was read, without the appends that failed, is a prefix of the final list.
  bool explains_lists(const std::vector<std::size_t>& order) const {
    Database database;
    for (const std::size_t txn : order) {
      for (const Micro& micro : txns_[txn].micro) {
        if (micro.kind != 'r') database[micro.key].push_back(micro.value);
      }
    }
    for (const Txn& reader : ok_) {
      for (const Micro& micro : reader.micro) {
        std::vector<Value> list = values_read(micro);
        std::erase_if(list, [&](Value value) {
          return std::ranges::any_of(failed_, [&](const Txn& txn) { return wrote(txn, value); });
        });
        if (std::ranges::mismatch(list, database[micro.key]).in1 != list.end()) return false;
      }
    }
    return true;
  }

  // The order keeps process order, and a transaction that reads a final version and then writes
  // the key comes after the writer of that version.
  bool explains_registers(const std::vector<std::size_t>& order) const {
    for (std::size_t i = 0; i < order.size(); ++i) {
      for (std::size_t j = i + 1; j < order.size(); ++j) {
        if (same_process_before(order[j], order[i])) return false;
        for (const Micro& micro : txns_[order[i]].micro) {
          const bool is_replaced = !values_read(micro).empty() && writes(order[i], micro.key);
          if (is_replaced && leaves(order[j], micro.key, micro.value)) return false;
        }
      }
    }
    return true;
  }

  // Tries every choice of writer for the reads that have several candidates.
  bool weak_for_some_sources(int level, std::size_t next) {
    if (next == links_.size()) return weak_as_linked(level);
    for (const auto& source : std::vector(links_[next].sources)) {
      links_[next].from = source;
      if (weak_for_some_sources(level, next + 1)) return true;
    }
    return false;
  }

  bool weak_as_linked(int level) {
    close_causality();
    return some_permutation([&](const std::vector<std::size_t>& order) {
      std::vector<std::size_t> position(order.size());
      for (std::size_t i = 0; i < order.size(); ++i) position[order[i]] = i;
      for (std::size_t a = 0; a < txns_.size(); ++a) {
        for (std::size_t b = 0; b < txns_.size(); ++b) {
          if (causal_[a][b] && position[a] >= position[b]) return false;
        }
      }
      if (level == 3) close_parallel(position);
      return std::all_of(links_.begin(), links_.end(), [&](const Link& link) {
        for (std::size_t t = 0; t < txns_.size(); ++t) {
          if (t == link.from || t == link.reader || !writes(t, link.key) || !knows(level, t, link))
            continue;
          if (!link.from || position[t] > position[*link.from]) return false;
        }
        return true;
      });
    });
  }

  struct Link {
    std::size_t reader = 0;
    std::size_t at = 0;
    Value key;
    std::vector<std::optional<std::size_t>> sources;
    std::optional<std::size_t> from;
  };

  bool some_permutation(const std::function<bool(const std::vector<std::size_t>&)>& accepts) {
    std::vector<std::size_t> order(txns_.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    do {
      if (accepts(order)) return true;
    } while (std::next_permutation(order.begin(), order.end()));
    return false;
  }

  bool same_process_before(std::size_t a, std::size_t b) const {
    return txns_[a].operation->process == txns_[b].operation->process &&
           txns_[a].operation->invoke_event < txns_[b].operation->invoke_event;
  }

  bool must_precede(std::size_t a, std::size_t b, bool realtime) const {
    const Operation& first = *txns_[a].operation;
    return (sessions_ && same_process_before(a, b)) ||
           (realtime && first.is_ok() && first.complete_event < txns_[b].operation->invoke_event);
  }

  bool execute(Database& database, const Txn& txn) const {
    for (const Micro& micro : txn.micro) {
      if (micro.kind != 'r') {
        database[micro.key].push_back(micro.value);
      } else if (!reads_right(history_, database, micro, is_list_)) {
        return false;
      }
    }
    return true;
  }

  bool writes(std::size_t txn, Value key) const {
    return std::any_of(txns_[txn].micro.begin(), txns_[txn].micro.end(),
                       [&](const Micro& micro) { return micro.kind != 'r' && micro.key == key; });
  }

  bool conflict(std::size_t a, std::size_t b) const {
    return std::any_of(txns_[a].micro.begin(), txns_[a].micro.end(), [&](const Micro& micro) {
      return micro.kind != 'r' && writes(b, micro.key);
    });
  }

  // `stage` holds, per transaction, 0 (not started), 1 (started) or 2 (finished).
  bool snapshot_step(std::vector<int>& stage, const Database& database,
                     std::vector<Database>& snapshots, bool realtime) {
    bool all_over = true;
    for (std::size_t t = 0; t < txns_.size(); ++t) {
      if (stage[t] == 2) continue;
      all_over = false;
      if (stage[t] == 0) {
        bool may = true;
        for (std::size_t o = 0; o < txns_.size(); ++o) {
          if (stage[o] < 2 && o != t && must_precede(o, t, realtime)) may = false;
          if (stage[o] == 1 && exclusive_ && conflict(o, t)) may = false;
        }
        Database snapshot = database;
        if (!may || !execute(snapshot, txns_[t])) continue;
        stage[t] = 1;
        if (snapshot_step(stage, database, snapshots, realtime)) return true;
        stage[t] = 0;
      } else {
        Database after = database;
        for (const Micro& micro : txns_[t].micro) {
          if (micro.kind != 'r') after[micro.key].push_back(micro.value);
        }
        stage[t] = 2;
        if (snapshot_step(stage, after, snapshots, realtime)) return true;
        stage[t] = 1;
      }
    }
    return all_over;
  }

  // Finds the candidate writers of each read. Returns false if a read is impossible at `level`.
  bool link_reads(int level) {
    links_.clear();
    for (std::size_t t = 0; t < txns_.size(); ++t) {
      std::map<Value, Value> own;
      std::map<Value, Value> seen;
      for (std::size_t i = 0; i < txns_[t].micro.size(); ++i) {
        const Micro& micro = txns_[t].micro[i];
        if (micro.kind != 'r') {
          own[micro.key] = micro.value;
          seen[micro.key] = micro.value;
          continue;
        }
        if (!micro.is_known) continue;
        const bool contradicts = seen.count(micro.key) != 0 && seen[micro.key] != micro.value;
        if (contradicts && (level > 0 || own.count(micro.key) != 0)) return false;
        if (own.count(micro.key) != 0) continue;
        std::vector<std::optional<std::size_t>> sources;
        if (micro.value.is_nil()) sources.emplace_back();
        for (std::size_t writer = 0; writer < txns_.size(); ++writer) {
          if (writer != t && leaves(writer, micro.key, micro.value)) sources.emplace_back(writer);
        }
        if (sources.empty()) return false;
        seen[micro.key] = micro.value;
        links_.push_back({t, i, micro.key, sources, {}});
      }
    }
    return true;
  }

  bool leaves(std::size_t txn, Value key, Value value) const {
    const Micro* last = nullptr;
    for (const Micro& micro : txns_[txn].micro) {
      if (micro.kind != 'r' && micro.key == key) last = &micro;
    }
    return last != nullptr && last->value == value;
  }

  void close_causality() {
    const std::size_t n = txns_.size();
    direct_.assign(n, std::vector<bool>(n, false));
    for (std::size_t a = 0; a < n; ++a) {
      for (std::size_t b = 0; b < n; ++b) direct_[a][b] = same_process_before(a, b);
    }
    for (const Link& link : links_) {
      if (link.from) direct_[*link.from][link.reader] = true;
    }
    causal_ = direct_;
    close(causal_);
  }

  // Computes visibility for parallel snapshot isolation: a transaction sees every earlier
  // transaction that wrote one of its keys.
  void close_parallel(const std::vector<std::size_t>& position) {
    parallel_ = direct_;
    for (std::size_t a = 0; a < txns_.size(); ++a) {
      for (std::size_t b = 0; b < txns_.size(); ++b) {
        if (position[a] < position[b] && conflict(a, b)) parallel_[a][b] = true;
      }
    }
    close(parallel_);
  }

  static void close(std::vector<std::vector<bool>>& leads) {
    const std::size_t n = leads.size();
    for (std::size_t k = 0; k < n; ++k) {
      for (std::size_t a = 0; a < n; ++a) {
        for (std::size_t b = 0; b < n; ++b) {
          if (leads[a][k] && leads[k][b]) leads[a][b] = true;
        }
      }
    }
  }

  bool knows(int level, std::size_t txn, const Link& link) const {
    if (level == 1) return direct_[txn][link.reader];
    if (level == 2) return causal_[txn][link.reader];
    if (level == 3) return parallel_[txn][link.reader];
    return std::any_of(links_.begin(), links_.end(), [&](const Link& other) {
      return other.reader == link.reader && other.at < link.at && other.from == txn;
    });
  }

  const History& history_;
  bool is_list_ = false;
  bool exclusive_ = true;
  bool sessions_ = true;
  std::vector<Txn> ok_;
  std::vector<Txn> doubtful_;
  std::vector<Txn> failed_;
  std::vector<Txn> txns_;
  std::vector<Link> links_;
  std::vector<std::vector<bool>> direct_;
  std::vector<std::vector<bool>> causal_;
  std::vector<std::vector<bool>> parallel_;
};

}  // namespace

bool oracle_accepts(const History& history, const std::string& level) {
  TransactionOracle oracle(history);
  return oracle.for_some_choice([&] {
    if (level == "strict-serializable") return oracle.serializable(true);
    if (level == "repeatable-read") return oracle.repeatable();
    if (level == "strong-session-serializable") return oracle.serializable(false);
    if (level == "strong-snapshot-isolation") return oracle.snapshot_isolated(true);
    if (level == "strong-session-snapshot-isolation") return oracle.snapshot_isolated(false);
    if (level == "prefix-consistency") return oracle.prefix_consistent();
    if (level == "read-uncommitted") return oracle.read_uncommitted();
    if (level == "read-committed") return oracle.weak(0);
    if (level == "parallel-snapshot-isolation") return oracle.weak(3);
    return oracle.weak(level == "read-atomic" ? 1 : 2);
  });
}

}  // namespace ordeal::checkers::testing
