#include "sim/core/wire.hpp"

#include <utility>

#include "sim/core/payload.hpp"

namespace ordeal::sim {

std::uint64_t Wire::transmit_number(std::string_view field, std::uint64_t value, unsigned bits) {
  ++size_;
  for (std::uint64_t rest = value; rest >= 0x80; rest >>= 7) ++size_;
  if (protection_ > 0 || (!field_.empty() && field != field_)) return value;
  const std::uint64_t first = std::exchange(bit_count_, bit_count_ + bits);
  if (!flip_ || *flip_ < first || *flip_ >= bit_count_) return value;
  const std::uint64_t flipped = value ^ std::uint64_t{1} << (*flip_ - first);
  damage_ = std::string(field) + " " + std::to_string(static_cast<std::int64_t>(value)) +
            " arrives as " + std::to_string(static_cast<std::int64_t>(flipped));
  return flipped;
}

void Wire::transmit_string(std::string_view field, std::string& text, unsigned bits) {
  transmit_count(text.size(), 1);
  const std::uint64_t size_at_end = size_ + text.size();
  for (std::size_t i = 0; bits > 0 && i < text.size(); ++i) {
    text[i] = static_cast<char>(transmit_number(field, static_cast<unsigned char>(text[i]), bits));
  }
  size_ = size_at_end;  // Values above 127 were counted as varints of two bytes.
}

std::size_t Wire::transmit_count(std::size_t count, std::size_t /*element_bytes*/) {
  return transmit_number({}, count, 0);
}

void Wire::transmit_node(NodeId& node) { transmit_number({}, node.value, 0); }

void Wire::transmit_payload(Payload& payload) {
  if (payload) payload = payload.transmit(*this);
}

}  // namespace ordeal::sim
