#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace ordeal::checkers {

/// The transactional anomalies: Adya's phenomena (Adya 1999, "Weak Consistency") under Elle's
/// names, plus others that a recorded history can exhibit. The first fifteen are cycles in the
/// dependency graph: five classes, each in three variants (dependencies only, with process order,
/// and with real-time order).
enum class Anomaly : std::uint8_t {
  g0,             ///< write cycle: ww only
  g1c,            ///< circular information flow: ww and wr
  g_single,       ///< read skew: exactly one rw
  g_nonadjacent,  ///< several rw, no two of them adjacent (long fork)
  g2,             ///< anti-dependency cycle: any rw (write skew)
  g0_process,
  g1c_process,
  g_single_process,
  g_nonadjacent_process,
  g2_process,
  g0_realtime,
  g1c_realtime,
  g_single_realtime,
  g_nonadjacent_realtime,
  g2_realtime,
  g1a,                  ///< aborted read
  g1b,                  ///< intermediate read
  dirty_update,         ///< a committed version is based on an aborted version
  lost_update,          ///< two transactions read the same version and both overwrite it
  fractured_read,       ///< only some of a transaction's writes were observed
  non_repeatable_read,  ///< two reads of a key in one transaction differ (fuzzy read)
  internal,             ///< a read contradicts its own transaction's reads or writes
  own_write_missed,     ///< a transaction did not observe its own latest write
  future_read,          ///< a transaction read a value before writing it
  garbage_read,         ///< a read returned a value that no transaction wrote
  duplicate_elements,   ///< a list contains the same element twice
  incompatible_order,   ///< neither of two reads of a list is a prefix of the other
  cyclic_versions,      ///< the version order of a key has a cycle
  non_monotonic_read,   ///< a later read in a transaction observed an older state
  causality_violation,  ///< a transaction missed a write that it causally depends on
  prefix_violation,     ///< a write was observed without all earlier commits
  no_order,             ///< no order of the transactions explains their reads
};
inline constexpr std::size_t kAnomalyCount = 32;

/// The edges that a cycle may use in addition to ww, wr and rw dependencies.
enum class CycleVariant : std::uint8_t { dependencies_only, process, realtime };

/// Returns the given variant of a cycle class.
/// REQUIRES: `base_class` is one of `g0` through `g2`.
constexpr Anomaly cycle_anomaly(Anomaly base_class, CycleVariant variant) {
  return static_cast<Anomaly>(static_cast<int>(base_class) + 5 * static_cast<int>(variant));
}

/// The name and diagnostic code of an anomaly.
struct AnomalySpec {
  Anomaly anomaly;
  std::string_view name;  ///< Elle's name, e.g. "G-single-item-realtime", "lost-update"
  std::string_view code;  ///< e.g. "TXN203"; titles are in codes.cpp
};

/// Returns the descriptors of all anomalies, in enum order.
std::span<const AnomalySpec> anomalies();
const AnomalySpec& spec_of(Anomaly anomaly);

/// A set of anomalies, stored as a 64-bit mask.
class AnomalySet {
 public:
  constexpr AnomalySet() = default;
  constexpr AnomalySet(Anomaly anomaly)
      : bits_(std::uint64_t{1} << static_cast<unsigned>(anomaly)) {}
  constexpr bool has(Anomaly anomaly) const { return !(AnomalySet(anomaly) & *this).empty(); }
  constexpr bool empty() const { return bits_ == 0; }
  constexpr bool contains(AnomalySet other) const { return (other.bits_ & ~bits_) == 0; }
  constexpr AnomalySet without(Anomaly anomaly) const {
    return of(bits_ & ~AnomalySet(anomaly).bits_);
  }
  friend constexpr AnomalySet operator|(AnomalySet a, AnomalySet b) {
    return of(a.bits_ | b.bits_);
  }
  friend constexpr AnomalySet operator&(AnomalySet a, AnomalySet b) {
    return of(a.bits_ & b.bits_);
  }
  friend constexpr bool operator==(AnomalySet, AnomalySet) = default;

 private:
  static constexpr AnomalySet of(std::uint64_t bits) {
    AnomalySet set;
    set.bits_ = bits;
    return set;
  }
  std::uint64_t bits_ = 0;
};
constexpr AnomalySet operator|(Anomaly a, Anomaly b) { return AnomalySet(a) | AnomalySet(b); }

}  // namespace ordeal::checkers
