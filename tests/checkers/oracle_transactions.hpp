#pragma once

#include <algorithm>
#include <map>
#include <span>
#include <vector>

#include "checkers/history/history.hpp"

// The transactions and the database of the reference implementation in transaction_oracle.cpp.
namespace ordeal::checkers::testing::reference {

struct Micro {
  char kind = 'r';  // r, w, a
  Value key;
  Value value;
  bool is_known = true;
};

struct Txn {
  const Operation* operation = nullptr;
  std::vector<Micro> micro;
};

using Database = std::map<Value, std::vector<Value>>;

inline std::vector<Micro> micro_of(const History& history, const Operation& operation) {
  std::vector<Micro> all;
  const Value list = operation.is_ok() ? operation.output : operation.input;
  for (const Value value : history.values().elements_of(list)) {
    const auto parts = history.values().elements_of(value);
    const char kind = history.values().text_of(parts[0])[0];
    all.push_back({kind, parts[1], parts[2], operation.is_ok() || kind != 'r'});
  }
  return all;
}

// Returns whether the read agrees with the current state of its key.
inline bool reads_right(const History& history, const Database& database, const Micro& micro,
                        bool is_list) {
  if (!micro.is_known) return true;
  const auto at = database.find(micro.key);
  const std::vector<Value> now = at == database.end() ? std::vector<Value>() : at->second;
  if (!is_list) return micro.value == (now.empty() ? Value::nil() : now.back());
  const auto seen =
      micro.value.is_nil() ? std::span<const Value>() : history.values().elements_of(micro.value);
  return std::ranges::equal(seen, now);
}

}  // namespace ordeal::checkers::testing::reference
