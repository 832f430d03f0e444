#include "protocols/patterns/messaging/messages.hpp"

#include "sim/core/hash.hpp"

namespace ordeal::protocols::messaging {
namespace {

std::uint32_t checksum_of(const Message& message) {
  std::uint64_t hash = sim::fold(sim::hash_bytes(message.id), sim::hash_bytes(message.key));
  hash = sim::fold(hash, static_cast<std::uint64_t>(message.function));
  return static_cast<std::uint32_t>(sim::fold(hash, static_cast<std::uint64_t>(message.value)));
}

// Returns the XOR of the positions, from 1, of the bits that are set. One flipped bit changes the
// result by its position (Hamming 1950). The checksum shows whether the error is in the value.
std::uint8_t parity_of(std::int64_t value) {
  int parity = 0;
  for (auto bits = static_cast<std::uint64_t>(value); bits != 0; bits &= bits - 1)
    parity ^= std::countr_zero(bits) + 1;
  return static_cast<std::uint8_t>(parity);
}

}  // namespace

std::string Message::text() const {
  const std::string command = operation_text({function, key, value});
  return id.empty() ? command : id + " (" + command + ")";
}

Message sealed(Message message) {
  message.checksum = checksum_of(message);
  message.parity = parity_of(message.value);
  return message;
}

Message forwarded(const Options& options, Message message) {
  return options.checksum == Checksum::per_hop ? sealed(std::move(message)) : message;
}

std::optional<Message> verified(sim::Node& node, const Options& options, Message message) {
  if (options.checksum == Checksum::none) return message;
  const int syndrome = message.parity ^ parity_of(message.value);
  if (message.checksum == checksum_of(message)) {
    message.parity = parity_of(message.value);  // the error may be in the check bits
    return message;
  }
  if (options.corrects_errors && syndrome >= 1 && syndrome <= 64) {
    Message corrected = message;
    corrected.value ^= static_cast<std::int64_t>(std::uint64_t{1} << (syndrome - 1));
    if (corrected.checksum == checksum_of(corrected)) {
      node.emit(Progress{Stage::corrected, corrected});
      return corrected;
    }
  }
  node.emit(Progress{Stage::rejected, message});
  return std::nullopt;
}

}  // namespace ordeal::protocols::messaging
