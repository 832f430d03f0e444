#include "sim/core/wire.hpp"

#include <utility>

namespace ordeal::sim {

std::uint64_t Wire::transmit_number(std::string_view field, std::uint64_t value, unsigned bits) {
  ++size_;
  for (std::uint64_t rest = value; rest >= 0x80; rest >>= 7) ++size_;
  if (!field_.empty() && field != field_) return value;
  const std::uint64_t first = std::exchange(bit_count_, bit_count_ + bits);
  if (!flip_ || *flip_ < first || *flip_ >= bit_count_) return value;
  const std::uint64_t flipped = value ^ std::uint64_t{1} << (*flip_ - first);
  damage_ = std::string(field) + " " + std::to_string(static_cast<std::int64_t>(value)) +
            " arrives as " + std::to_string(static_cast<std::int64_t>(flipped));
  return flipped;
}

}  // namespace ordeal::sim
