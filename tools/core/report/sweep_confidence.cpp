#include "tools/core/report/sweep_confidence.hpp"

#include <cmath>

namespace ordeal::tools {
namespace {

constexpr double kDoubt = 0.05;

}  // namespace

double failure_bound(std::uint64_t clean_seeds) {
  return 1 - std::pow(kDoubt, 1 / static_cast<double>(clean_seeds));
}

std::uint64_t clean_seeds_needed(std::uint64_t failed, std::uint64_t run) {
  if (failed == run) return 1;
  const double share = static_cast<double>(failed) / static_cast<double>(run);
  return static_cast<std::uint64_t>(std::ceil(std::log(kDoubt) / std::log1p(-share)));
}

}  // namespace ordeal::tools
