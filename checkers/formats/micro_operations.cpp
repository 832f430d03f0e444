#include "checkers/formats/micro_operations.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace ordeal::checkers {
namespace {

// Returns true if `value` is a non-empty list and `fits` accepts the elements of each entry.
template <class Fits>
bool is_list_of(const ValueAccessor& accessor, Value value, Fits fits) {
  const auto parts = accessor.parts(value);
  return !parts.empty() &&
         std::ranges::all_of(parts, [&](Value part) { return fits(accessor.parts(part)); });
}

// Returns the canonical head (r, w or append) of a micro-operation in any spelling, or nil if
// `items` is not a micro-operation.
Value usual_head(const MicroOperations& micro, std::span<const Value> items) {
  const std::string_view name =
      items.size() == 2 || items.size() == 3 ? micro.name_of(items[0]) : "";
  if (name == "r" || name == "read") return micro.read;
  if (name == "w" || name == "write") return micro.write;
  return name == "append" ? micro.append : Value::nil();
}

}  // namespace

bool MicroOperations::is_transaction(Value value) const {
  return is_list_of(*this, value, [&](auto items) { return is_micro_operation(items); });
}

Value MicroOperations::read_or_write(bool is_read, Value key, Value value) const {
  return pool.unindexed_list(std::array{is_read ? read : write, key, value});
}

Value MicroOperations::in_canonical_notation(Value value) const {
  const auto has_head = [&](auto items) { return !usual_head(*this, items).is_nil(); };
  const auto is_spelled_out = [&](auto items) {
    return has_head(items) && (items[0] == long_read || items[0] == long_write);
  };
  const bool is_keyed = is_pair(value) && is_list_of(*this, parts(value)[1], has_head);
  if (!is_keyed && !is_list_of(*this, value, is_spelled_out)) return value;
  std::vector<Value> rebuilt;
  for (const Value part : parts(is_keyed ? parts(value)[1] : value)) {
    std::vector<Value> items(parts(part).begin(), parts(part).end());
    items[0] = usual_head(*this, items);
    if (is_keyed) items[1] = pool.list(std::array{parts(value)[0], items[1]});
    rebuilt.push_back(pool.unindexed_list(items));
  }
  return pool.unindexed_list(rebuilt);
}

Value MicroOperations::filled_in(Value transaction, bool is_request) const {
  const auto is_filled = [&](auto items) {
    return items.size() == 3 && (!is_request || items[0] != read || items[2].is_nil());
  };
  if (is_list_of(*this, transaction, is_filled)) return transaction;
  if (!is_list_of(*this, transaction, [](auto items) { return items.size() >= 2; }))
    return transaction;
  std::vector<Value> rebuilt;
  rebuilt.reserve(parts(transaction).size());
  for (const Value part : parts(transaction)) {
    const auto items = parts(part);
    rebuilt.push_back(pool.unindexed_list(
        std::array{items[0], items[1], is_filled(items) ? items[2] : Value::nil()}));
  }
  return pool.unindexed_list(rebuilt);
}

bool MicroOperations::are_same(Value requested, Value done) const {
  const auto is_same = [&](Value a, Value b) {
    if (a == b) return true;
    const auto was = parts(a);
    const auto did = parts(b);
    if (was.size() < 2 || did.size() < 2 || did[0] != was[0] || did[1] != was[1]) return false;
    return did[0] == read || (did.size() == was.size() && did.back() == was.back());
  };
  return requested.is_list() && done.is_list() &&
         std::ranges::equal(parts(requested), parts(done), is_same);
}

bool MicroOperations::are_kafka_operations(Value value) const {
  return is_list_of(*this, value, [&](auto items) {
    return !items.empty() && items.size() <= 3 && items[0] == (items.size() == 3 ? send : poll);
  });
}

bool MicroOperations::are_same_kafka_operations(Value requested, Value done) const {
  const auto is_same = [&](Value a, Value b) {
    const auto was = parts(a);
    const auto did = parts(b);
    if (did[0] == poll || was[0] == poll) return was[0] == did[0];
    return did[1] == was[1] &&
           (did[2] == was[2] || (is_pair(did[2]) && parts(did[2])[1] == was[2]));
  };
  return are_kafka_operations(requested) && are_kafka_operations(done) &&
         std::ranges::equal(parts(requested), parts(done), is_same);
}

}  // namespace ordeal::checkers
