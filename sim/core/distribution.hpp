#pragma once
// Implements probability distributions using only 64- and 128-bit integer arithmetic. The <random>
// distributions differ between standard libraries, and libm results differ between CPUs (measured:
// log, exp, pow and sin return different bits with FMA). A latency sampled through either would not
// replay identically on every machine.

#include <cstdint>

#include "sim/core/hash.hpp"
#include "sim/core/time.hpp"

namespace ordeal::sim {

/// A probability in units of 2^-32. The default is zero, for which callers can skip the random draw
/// (see is_never()).
struct Probability {
  std::uint64_t per_2_32 = 0;  ///< In [0, 2^32].

  /// Returns the probability parts / 1,000,000.
  /// REQUIRES: parts <= 1,000,000.
  static constexpr Probability per_million(std::uint32_t parts) {
    return {((static_cast<std::uint64_t>(parts) << 32) + 500'000) / 1'000'000};
  }
  /// Returns true with this probability if `bits` is uniformly distributed.
  constexpr bool holds(std::uint64_t bits) const { return (bits >> 32) < per_2_32; }
  constexpr bool is_never() const { return per_2_32 == 0; }
  /// Returns true if the probability is strictly between 0 and 1.
  constexpr bool is_uncertain() const { return !is_never() && per_2_32 >> 32 == 0; }
  bool operator==(const Probability&) const = default;
  /// Returns true if the probability is greater than 1/2.
  constexpr bool is_likely() const { return per_2_32 > std::uint64_t{1} << 31; }
};

/// A probability distribution over durations. It is a copyable, comparable value type.
struct Distribution {
  enum class Kind : std::uint8_t { constant, uniform, exponential, lognormal };

  Kind kind = Kind::constant;
  /// constant: the value; uniform: the minimum; otherwise an offset added to each sample.
  Duration low{};
  /// uniform: the inclusive maximum; exponential: the mean; lognormal: the median.
  Duration high{};
  /// lognormal only: standard deviation of the logarithm in thousandths, in [0, 4000].
  std::uint32_t sigma_per_mille = 0;

  static constexpr Distribution constant(Duration value) { return {Kind::constant, value, {}, 0}; }
  static constexpr Distribution uniform(Duration least, Duration greatest) {
    return {Kind::uniform, least, greatest, 0};
  }
  static constexpr Distribution exponential(Duration mean, Duration least = {}) {
    return {Kind::exponential, least, mean, 0};
  }
  static constexpr Distribution lognormal(Duration median, std::uint32_t sigma_per_mille) {
    return {Kind::lognormal, {}, median, sigma_per_mille};
  }

  /// Maps 64 uniform random bits to a sample. The result is the same on every machine, is below
  /// 2^62 ns, and is non-negative if `low` and `high` are. Exponential samples are truncated at 44
  /// times the mean.
  Duration sample(std::uint64_t bits) const {
    if (kind == Kind::uniform) return uniform_sample(bits);  // The common case is inline.
    return sample_slow_path(bits);
  }

  /// Returns the value used when randomness is disabled (Randomness::none): the midpoint of a
  /// uniform distribution, the mean of an exponential one, or the median of a lognormal one.
  constexpr Duration middle() const {
    return kind == Kind::constant  ? low
           : kind == Kind::uniform ? low + (high - low) / 2
                                   : low + high;
  }

  bool operator==(const Distribution&) const = default;

 private:
  Duration uniform_sample(std::uint64_t bits) const {
    const auto width = static_cast<std::uint64_t>((high - low).count()) + 1;
    const auto offset = static_cast<std::uint64_t>((static_cast<uint128>(bits) * width) >> 64);
    return low + Duration{static_cast<std::int64_t>(offset)};
  }
  Duration sample_slow_path(std::uint64_t bits) const;
};

/// Maps 64 uniform random bits to an integer in [0, count), with a bias below count / 2^64.
/// REQUIRES: count > 0.
constexpr std::uint64_t below(std::uint64_t bits, std::uint64_t count) {
  return static_cast<std::uint64_t>((static_cast<uint128>(bits) * count) >> 64);
}

/// Returns -ln(x / 2^64) in units of 2^-32, with an error below 2^-30. Used for exponential
/// sampling.
/// REQUIRES: x >= 1.
std::uint64_t minus_ln_q32(std::uint64_t x);

/// Returns exp(x / 2^32) in units of 2^-32, saturating at 2^62. The error is below 2^-28 of the
/// result plus one unit.
std::uint64_t exp_q32(std::int64_t x);

/// Maps 64 uniform random bits to a standard normal sample in units of 2^-32, within 9.5 standard
/// deviations. Uses the Box-Muller transform (Box and Muller 1958) in integer arithmetic.
std::int64_t normal_q32(std::uint64_t bits);

}  // namespace ordeal::sim
