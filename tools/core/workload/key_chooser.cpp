#include "tools/core/workload/key_chooser.hpp"

#include <algorithm>
#include <array>
#include <bit>

namespace ordeal::tools {
namespace {

// Fixed-point numbers have this many fractional bits, so that a product of two numbers below 4 fits
// into 64 bits.
constexpr unsigned kFractionBits = 30;
constexpr std::uint64_t kFixedOne = std::uint64_t{1} << kFractionBits;

constexpr std::uint64_t square_root(std::uint64_t n) {
  std::uint64_t root = n;
  while (root > n / root) root = (root + n / root) / 2;
  return root;
}

// The i-th element is 2^(-1 / 2^(i + 1)).
constexpr auto kRootsOfHalf = [] {
  std::array<std::uint64_t, kFractionBits> roots{};
  std::uint64_t previous = kFixedOne / 2;
  for (std::uint64_t& root : roots) previous = root = square_root(previous << kFractionBits);
  return roots;
}();

// Returns log2(k) in fixed point. Each squaring yields one fractional bit.
std::uint64_t fixed_log2(std::uint64_t k) {
  auto log = static_cast<std::uint64_t>(std::bit_width(k)) - 1;
  std::uint64_t mantissa = (k << kFractionBits) >> log;
  for (unsigned i = 0; i < kFractionBits; ++i) {
    mantissa = mantissa * mantissa >> kFractionBits;
    const std::uint64_t bit = mantissa >> (kFractionBits + 1);
    mantissa >>= bit;
    log = 2 * log + bit;
  }
  return log;
}

// Returns 1 / k^s in fixed point, but at least the smallest positive number.
std::uint64_t zipf_weight(std::uint64_t k, std::int64_t exponent_milli) {
  const std::uint64_t power = fixed_log2(k) * static_cast<std::uint64_t>(exponent_milli) / 1000;
  std::uint64_t weight = kFixedOne;
  for (unsigned i = 0; i < kFractionBits; ++i) {
    if ((power >> (kFractionBits - 1 - i) & 1) != 0) {
      weight = weight * kRootsOfHalf[i] >> kFractionBits;
    }
  }
  return std::max<std::uint64_t>(weight >> std::min<std::uint64_t>(power >> kFractionBits, 63), 1);
}

bool is_skewed(const KeyDistribution& distribution, std::uint64_t count) {
  if (distribution.kind == KeyDistribution::Kind::uniform) return false;
  const bool is_zipf = distribution.kind == KeyDistribution::Kind::zipf;
  return count > static_cast<std::uint64_t>(is_zipf ? 1 : distribution.hot_keys);
}

}  // namespace

bool has_skewed_keys(const Workload& workload) {
  return !workload.is_script_only() &&
         std::ranges::any_of(workload.numbers, [&](const auto& number) {
           return (number.first == "keys" || number.first == "accounts") &&
                  is_skewed(workload.key_distribution, static_cast<std::uint64_t>(number.second));
         });
}

KeyChooser::KeyChooser(const Workload& workload, std::uint64_t count) : count_(count) {
  const KeyDistribution& distribution = workload.key_distribution;
  if (!has_skewed_keys(workload) || !is_skewed(distribution, count)) return;
  const auto hot = static_cast<std::uint64_t>(distribution.hot_keys);
  const auto percent = static_cast<std::uint64_t>(distribution.hot_percent);
  std::uint64_t sum = 0;
  for (std::uint64_t k = 1; k <= count; ++k) {
    if (distribution.kind == KeyDistribution::Kind::zipf) {
      sum += zipf_weight(k, distribution.exponent_milli);
    } else {
      sum += k <= hot ? percent * (count - hot) : (100 - percent) * hot;
    }
    cumulative_weights_.push_back(sum);
  }
}

std::uint64_t KeyChooser::draw(sim::Node& machine, sim::NamePart purpose) const {
  if (cumulative_weights_.empty()) return machine.draw_below(purpose, count_);
  const std::uint64_t point = machine.draw_below(purpose, cumulative_weights_.back());
  return static_cast<std::uint64_t>(std::ranges::upper_bound(cumulative_weights_, point) -
                                    cumulative_weights_.begin());
}

}  // namespace ordeal::tools
