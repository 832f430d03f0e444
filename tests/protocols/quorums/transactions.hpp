#pragma once
// Builds transactions for tests of transactional protocols.

#include <string>
#include <utility>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/node.hpp"

namespace ordeal::tests::quorums {

inline protocols::Operation transaction(std::vector<protocols::MicroOperation> parts) {
  protocols::Operation operation{protocols::Function::transaction, "", 0, 0};
  operation.parts = std::move(parts);
  return operation;
}
inline protocols::MicroOperation reads(const std::string& key) {
  return {protocols::MicroFunction::read, key, 0};
}
inline protocols::MicroOperation writes(const std::string& key, std::int64_t value) {
  return {protocols::MicroFunction::write, key, value};
}
inline protocols::MicroOperation appends(const std::string& key, std::int64_t value) {
  return {protocols::MicroFunction::append, key, value};
}
inline protocols::MicroOperation adds(const std::string& key, std::int64_t value) {
  return {protocols::MicroFunction::add, key, value};
}

/// Returns a random transaction: either up to four reads and appends over three keys, or a transfer
/// between two accounts. `fresh` must be unique.
inline protocols::Operation random_transaction(sim::Node& machine, std::int64_t fresh) {
  const auto draw_key = [&] {
    return std::string(1, static_cast<char>('x' + machine.draw_below("key", 3)));
  };
  if (machine.draw_below("kind", 4) == 0) {
    const std::string from = "account_" + draw_key();
    return transaction({adds("account_w", 1), adds(from, -1)});
  }
  std::vector<protocols::MicroOperation> parts;
  const std::uint64_t count = 1 + machine.draw_below("parts", 4);
  for (std::uint64_t i = 0; i < count; ++i) {
    const std::string key = draw_key();
    const bool is_read = machine.draw_below("function", 2) == 0;
    parts.push_back(is_read ? reads(key) : appends(key, fresh * 10 + static_cast<std::int64_t>(i)));
  }
  return transaction(std::move(parts));
}

}  // namespace ordeal::tests::quorums
