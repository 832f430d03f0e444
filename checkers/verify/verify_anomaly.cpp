#include <algorithm>

#include "checkers/verify/replay_state.hpp"
#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

// Checks a non-cycle anomaly against the transactions that the certificate names for it.
class ShownAnomaly {
 public:
  ShownAnomaly(const AccessTable& txns, const std::vector<OperationId>& shown_by)
      : txns_(txns),
        first_(shown_by.front()),
        second_(shown_by[shown_by.size() > 1 ? 1 : 0]),
        third_(shown_by[shown_by.size() > 2 ? 2 : 0]) {}

  // Returns the family of the anomaly called `name` and whether the transactions exhibit it, or
  // nullopt if the name is unknown.
  std::optional<std::pair<ReferenceLevel::Family, bool>> look_for(std::string_view name) const {
    using enum ReferenceLevel::Family;
    const auto has_twice = [&](const KeyAccess& read) { return txns_.has_duplicate_element(read); };
    const auto has_half = [&](const KeyAccess& read) { return is_half(read); };
    if (name == "own-write-missed") return {{shape, any_value(&KeyAccess::misses_own)}};
    if (name == "duplicate-elements") return {{shape, any_value(has_twice)}};
    if (name == "cyclic-versions") return {{shape, turns_appends()}};
    if (name == "G1a") return {{dirty, txns_.never_happened(second_) && sees_only(second_)}};
    if (name == "G1b") return {{dirty, any_value(has_half)}};
    if (name == "garbage-read") return {{dirty, reads_garbage()}};
    if (name == "future-read") return {{dirty, reads_its_future()}};
    if (name == "incompatible-order") return {{dirty, txns_.are_lists() && reads_differ()}};
    if (name == "dirty-update") return {{dirty, builds_on_aborted()}};
    if (name == "non-monotonic-read") return {{non_monotonic, sees_half(true)}};
    if (name == "fractured-read") return {{fractured, sees_half(false)}};
    if (name == "non-repeatable-read") return {{fractured, has_non_repeatable_read(txns_, first_)}};
    if (name == "internal") return {{internal, contradicts_itself(txns_, first_)}};
    if (name == "lost-update") return {{lost_update, loses_update()}};
    return std::nullopt;
  }

 private:
  template <class Condition>
  bool any_value(Condition&& is_so) const {
    return std::ranges::any_of(txns_.reads(first_), is_so);
  }

  // Returns true if a transaction other than `but_by` may have committed `value` to `key`.
  bool is_written(Value key, Value value, OperationId but_by) const {
    return std::ranges::any_of(txns_.writers(key, value), [&](OperationId id) {
      return id != but_by && !txns_.never_happened(id);
    });
  }

  // Returns true if the first transaction observed a write that only `writer` can have made.
  bool sees_only(OperationId writer) const {
    return std::ranges::any_of(txns_.writes(writer), [&](const KeyAccess& write) {
      return !is_written(write.key, write.value, writer) && any_value([&](const KeyAccess& read) {
        return read.key == write.key && txns_.sees(read, write.value) &&
               (txns_.are_lists() || !txns_.is_initial(read));
      });
    });
  }

  // Returns true if `read` observed an intermediate write of the second transaction.
  bool is_half(const KeyAccess& read) const {
    const auto list = txns_.external_elements(read);
    const Value last = !txns_.are_lists() ? read.value : list.empty() ? Value() : list.back();
    bool updates_overwrite = false;
    bool is_theirs = false;
    for (const KeyAccess& write : txns_.writes(second_)) {
      if (write.key != read.key) continue;
      updates_overwrite = is_theirs;
      is_theirs |= write.value == last;
    }
    return first_ != second_ && updates_overwrite && !is_written(read.key, last, second_);
  }

  bool reads_garbage() const {
    return any_value([&](const KeyAccess& read) {
      const auto is_unwritten = [&](Value value) { return txns_.writers(read.key, value).empty(); };
      if (!txns_.are_lists()) return is_unwritten(read.value) && !txns_.is_initial(read);
      return std::ranges::any_of(txns_.elements(read.value), is_unwritten);
    });
  }

  bool reads_its_future() const {
    std::vector<KeyAccess> read;
    for (const KeyAccess& step : txns_.steps(first_)) {
      if (!step.writes) read.push_back(step);
      if (!step.writes || is_written(step.key, step.value, first_)) continue;
      for (const KeyAccess& earlier : read) {
        if (earlier.key == step.key && txns_.sees(earlier, step.value)) return true;
      }
    }
    return false;
  }

  bool reads_differ() const {
    return any_value([&](const KeyAccess& a) {
      return std::ranges::any_of(txns_.reads(second_), [&](const KeyAccess& b) {
        const auto x = txns_.elements(a.value);
        const auto y = txns_.elements(b.value);
        const auto [end, other] = std::ranges::mismatch(x, y);
        return a.key == b.key && end != x.end() && other != y.end();
      });
    });
  }

  // Returns the transaction's last external read of `key`, or nullopt if there is none or the
  // transaction did not write the key.
  std::optional<KeyAccess> replaced(OperationId id, Value key) const {
    std::optional<KeyAccess> last;
    for (const KeyAccess& read : txns_.external_reads(id)) {
      if (read.key == key && read.own == 0) last = read;
    }
    return txns_.writes_key(id, key) ? last : std::nullopt;
  }

  // Returns true if both transactions read the same version of a key and both overwrote it.
  bool loses_update() const {
    return first_ != second_ &&
           std::ranges::any_of(txns_.writes(first_), [&](const KeyAccess& write) {
             const auto by_first = replaced(first_, write.key);
             const auto by_second = replaced(second_, write.key);
             return by_first && by_second && observe_same_version(txns_, *by_first, *by_second) &&
                    (txns_.are_lists() || txns_.writer(write.key, by_first->value));
           });
  }

  // Returns true if the third transaction read a list in which an append of the second follows an
  // append of the first, which aborted.
  bool builds_on_aborted() const {
    if (!txns_.never_happened(first_) || txns_.never_happened(second_)) return false;
    for (const KeyAccess& read : txns_.external_reads(third_)) {
      bool is_dirty = false;
      for (const Value element : txns_.elements(read.value)) {
        const auto writers = txns_.writers(read.key, element);
        if (is_dirty && std::ranges::count(writers, second_) > 0) return true;
        is_dirty |=
            std::ranges::count(writers, first_) > 0 && !is_written(read.key, element, first_);
      }
    }
    return false;
  }

  // Returns true if a list contains an append of the second transaction that is not preceded by one
  // of that transaction's earlier appends.
  bool turns_appends() const {
    if (!txns_.are_lists() || txns_.never_happened(second_)) return false;
    const auto all = txns_.writes(second_);
    return any_value([&](const KeyAccess& read) {
      const auto list = txns_.elements(read.value);
      for (std::size_t later = 0; later < all.size(); ++later) {
        const auto at = std::ranges::find(list, all[later].value);
        const bool is_theirs = all[later].key == read.key && at != list.end() &&
                               !is_written(read.key, all[later].value, second_);
        for (std::size_t i = 0; i < later && is_theirs; ++i) {
          const bool is_same = all[i].key == read.key && all[i].value != all[later].value;
          if (is_same && std::find(list.begin(), at, all[i].value) == at) return true;
        }
      }
      return false;
    });
  }

  // Returns true if the first transaction observed one append of the second and missed another. If
  // `only_later` is true, the miss must occur in a later read.
  bool sees_half(bool only_later) const {
    if (!txns_.are_lists() || first_ == second_) return false;
    bool has_seen = !only_later && sees_only(second_);
    for (const KeyAccess& read : txns_.external_reads(first_)) {
      bool reproduces = false;
      for (const KeyAccess& write : txns_.writes(second_)) {
        if (write.key != read.key) continue;
        const bool is_there = txns_.sees(read, write.value);
        if (has_seen && !is_there) return true;
        reproduces |= is_there && !is_written(write.key, write.value, second_);
      }
      has_seen |= reproduces;
    }
    return false;
  }

  const AccessTable& txns_;
  OperationId first_;
  OperationId second_;
  OperationId third_;
};

}  // namespace

MaybeError check_anomaly_certificate(const AccessTable& txns, const ReferenceLevel& level,
                                     const Certificate& certificate) {
  if (certificate.shown_by.empty()) return "the certificate does not support the verdict";
  for (const OperationId id : certificate.shown_by)
    if (id >= txns.size()) return name(id) + " does not exist";
  const auto seen = ShownAnomaly(txns, certificate.shown_by).look_for(certificate.anomaly);
  if (!seen || !level.forbids(seen->first)) return "the level allows " + certificate.anomaly;
  return seen->second ? MaybeError() : certificate.anomaly + " is not there";
}

}  // namespace ordeal::checkers
