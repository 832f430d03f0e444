#include "protocols/systems/calvin/transaction.hpp"

#include <utility>

#include "protocols/lib/micro_operation.hpp"

namespace ordeal::protocols::calvin {

std::map<std::string, bool> lock_set(const Transaction& transaction) {
  std::map<std::string, bool> locks;
  for (const auto& [key, value] : transaction.expected) locks[key] = false;
  for (const MicroOperation& part : transaction.parts)
    locks[part.key] |= part.function != MicroFunction::read;
  for (const auto& [from, to] : transaction.moves) locks[from] = locks[to] = true;
  return locks;
}

std::set<std::string> shared_reads(const Transaction& transaction) {
  std::set<std::string> keys;
  for (const auto& [key, value] : transaction.expected) keys.insert(key);
  for (const MicroOperation& part : transaction.parts) {
    if (part.function == MicroFunction::add) keys.insert(part.key);
  }
  for (const auto& [from, to] : transaction.moves) keys.insert(from);
  return keys;
}

Effects evaluate(const Transaction& transaction, Values values) {
  Effects effects;
  for (const auto& [key, value] : transaction.expected) {
    if (values[key] != value) effects.is_stale = true;
  }
  for (const MicroOperation& part : transaction.parts) {
    Value& value = values[part.key];
    const bool is_read = part.function == MicroFunction::read;
    effects.reads.push_back(is_read ? value : Value{});
    if (!apply_micro_operation(part, value)) effects.overdrawn.push_back(part.key);
    if (!is_read) effects.writes[part.key] = value;
  }
  for (const auto& [from, to] : transaction.moves) {
    effects.writes[to] = std::move(values[from]);
    effects.writes[from] = {};
  }
  return effects;
}

}  // namespace ordeal::protocols::calvin
