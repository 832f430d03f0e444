#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Models a set of registers, like Knossos' multi-register. A transaction atomically executes its
/// reads and writes in order, and sees its own writes. Written values need not be unique.
struct MultiRegister {
  /// written registers as key, value, key, value, ..., sorted by key
  using State = std::vector<Value>;
  Semantics semantics;

  State initial() const { return {}; }

  bool step(State& registers, const Operation& operation) const {
    const bool has_results = operation.is_ok() && operation.output.is_list();
    for (const Value part : elements(has_results ? operation.output : operation.input)) {
      const auto items = elements(part);
      if (items.size() < 2) return false;
      const std::size_t at = index_of_key(registers, items[1]);
      const bool held = at < registers.size() && registers[at] == items[1];
      const Value value = items.size() == 3 ? items[2] : Value::nil();
      if (!reads(items[0])) {
        if (!held) registers.insert(registers.begin() + static_cast<std::ptrdiff_t>(at), 2, value);
        registers[at] = items[1];
        registers[at + 1] = value;
      } else if (has_results && !is_unread(value) &&
                 value != (held ? registers[at + 1] : semantics.initial_of(items[1]))) {
        return false;
      }
    }
    return true;
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const {
    return std::ranges::all_of(elements(operation.input), [&](Value part) {
      return !elements(part).empty() && reads(elements(part)[0]);
    });
  }

  /// A transaction needs its external reads, and changes each register to the last value that it
  /// wrote there.
  ValueDependencies uses(const Operation& operation) const {
    ValueDependencies uses;
    const bool has_results = operation.is_ok() && operation.output.is_list();
    for (const Value part : elements(has_results ? operation.output : operation.input)) {
      const auto items = elements(part);
      if (items.size() != 3) continue;
      const auto own = std::ranges::find(uses.changes, items[1], &ValueDependencies::Name::first);
      if (reads(items[0])) {
        const bool is_external = own == uses.changes.end() && has_results && !is_unread(items[2]);
        if (is_external) uses.needs.emplace_back(items[1], items[2]);
      } else if (own == uses.changes.end()) {
        uses.changes.emplace_back(items[1], items[2]);
      } else {
        own->second = items[2];
      }
    }
    return uses;
  }
  static constexpr bool kOverwrites = true;

  std::string text(const State& registers, const ValuePool& pool) const {
    std::string text = "{";
    for (std::size_t at = 0; at < registers.size(); at += 2) {
      text += (at > 0 ? ", " : "") + pool.plain(registers[at]) + ' ' + pool.text(registers[at + 1]);
    }
    return text + '}';
  }

 private:
  std::span<const Value> elements(Value list) const {
    const bool is_list = list.is_list() && semantics.values != nullptr;
    return is_list ? semantics.values->elements_of(list) : std::span<const Value>();
  }

  bool reads(Value head) const {
    if (!head.is_string()) return false;
    const std::string_view text = semantics.values->text_of(head);
    return text == "r" || text == "read";
  }

  // Returns true if `value` is a nil read result that matches any value.
  bool is_unread(Value value) const {
    return value.is_nil() && semantics.nil_read == NilRead::matches_anything;
  }

  // Returns the index of `key`, or the index at which to insert it.
  static std::size_t index_of_key(const State& registers, Value key) {
    std::size_t at = 0;
    while (at < registers.size() && registers[at] < key) at += 2;
    return at;
  }
};

}  // namespace ordeal::checkers
