#pragma once

#include <sstream>
#include <string>
#include <vector>

#include "checkers/core/value.hpp"

namespace ordeal::checkers::testing {

// Parses a value such as "[1 2]", "3" or "nil".
inline Value result_of(const std::string& text, ValuePool& pool) {
  if (text == "nil") return Value::nil();
  if (text.front() != '[') return Value::integer(std::stoll(text));
  std::istringstream tokens(text.substr(1, text.size() - 2));
  std::vector<Value> elements;
  for (std::string token; tokens >> token;) elements.push_back(Value::integer(std::stoll(token)));
  return pool.list(elements);
}

// Parses comma-separated micro-operations. Returns their completed form if `results` is true, and
// otherwise their invoked form, in which reads have the value nil.
inline Value micro_operations_of(const std::string& text, ValuePool& pool, bool results) {
  std::vector<Value> all;
  std::istringstream parts(text);
  for (std::string part; std::getline(parts, part, ',');) {
    std::istringstream tokens(part);
    std::string kind;
    std::string key;
    std::string value;
    tokens >> kind >> key;
    std::getline(tokens >> std::ws, value);
    const bool is_known = kind != "r" || results;
    all.push_back(pool.list(std::vector<Value>{pool.string(kind), pool.string(key),
                                               is_known ? result_of(value, pool) : Value::nil()}));
  }
  return pool.list(all);
}

}  // namespace ordeal::checkers::testing
