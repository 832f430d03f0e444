#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace ordeal::checkers {

// The transactional anomalies: Adya's phenomena (Adya 1999, "Weak Consistency") under Elle's names,
// plus others that a recorded history can exhibit. The first fifteen are cycles in the dependency
// graph: five classes, each in three variants (dependencies only, with process order, and with
// real-time order).
enum class Anomaly : std::uint8_t {
  kG0,            // write cycle: ww only
  kG1c,           // circular information flow: ww and wr
  kGSingle,       // read skew: exactly one rw
  kGNonadjacent,  // several rw, no two of them adjacent (long fork)
  kG2,            // anti-dependency cycle: any rw (write skew)
  kG0Process,
  kG1cProcess,
  kGSingleProcess,
  kGNonadjacentProcess,
  kG2Process,
  kG0Realtime,
  kG1cRealtime,
  kGSingleRealtime,
  kGNonadjacentRealtime,
  kG2Realtime,
  kG1a,                 // aborted read
  kG1b,                 // intermediate read
  kDirtyUpdate,         // a committed version is based on an aborted version
  kLostUpdate,          // two transactions read the same version and both overwrite it
  kFracturedRead,       // only some of a transaction's writes were observed
  kNonRepeatableRead,   // two reads of a key in one transaction differ (fuzzy read)
  kInternal,            // a read contradicts its own transaction's reads or writes
  kOwnWriteMissed,      // a transaction did not observe its own latest write
  kFutureRead,          // a transaction read a value before writing it
  kGarbageRead,         // a read returned a value that no transaction wrote
  kDuplicateElements,   // a list contains the same element twice
  kIncompatibleOrder,   // neither of two reads of a list is a prefix of the other
  kCyclicVersions,      // the version order of a key has a cycle
  kNonMonotonicRead,    // a later read in a transaction observed an older state
  kCausalityViolation,  // a transaction missed a write that it causally depends on
  kPrefixViolation,     // a write was observed without all earlier commits
  kNoOrder,             // no order of the transactions explains their reads
};
inline constexpr std::size_t kAnomalyCount = 32;

// The edges that a cycle may use in addition to ww, wr and rw dependencies.
enum class CycleVariant : std::uint8_t { kDependenciesOnly, kProcess, kRealtime };

// Returns the given variant of a cycle class.
// REQUIRES: `base_class` is one of `kG0` through `kG2`.
constexpr Anomaly cycle_anomaly(Anomaly base_class, CycleVariant variant) {
  return static_cast<Anomaly>(static_cast<int>(base_class) + 5 * static_cast<int>(variant));
}
constexpr bool is_cycle(Anomaly anomaly) { return anomaly <= Anomaly::kG2Realtime; }

// The name and diagnostic code of an anomaly.
struct AnomalySpec {
  Anomaly anomaly;
  std::string_view name;  // Elle's name, e.g. "G-single-item-realtime", "lost-update"
  std::string_view code;  // e.g. "TXN203"; titles are in codes.cpp
};

// Returns the descriptors of all anomalies, in enum order.
std::span<const AnomalySpec> anomalies();
const AnomalySpec& spec_of(Anomaly anomaly);

// A set of anomalies, stored as a 64-bit mask.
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
