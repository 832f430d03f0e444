#include "tools/core/run/record_encoding.hpp"

#include <boost/pfr/core.hpp>

#include "sim/core/bytes.hpp"

namespace ordeal::tools {
namespace {

template <class Mapped>
struct MapEntry {
  std::string key;
  Mapped mapped;
};

// Passes each integer and string in `value` to `transfer`, which writes or reads it. Returns false
// as soon as `transfer` does. Aggregates are traversed by reflection, so new fields need no code
// here.
template <class T>
bool transfer_fields(T& value, const auto& transfer) {
  using Plain = std::remove_const_t<T>;
  constexpr bool kIsRead = !std::is_const_v<T>;
  if constexpr (std::is_scalar_v<Plain> || std::is_same_v<Plain, std::string>) {
    return transfer(value);
  } else if constexpr (requires { value.has_value(); }) {
    bool is_set = value.has_value();
    if (!transfer(is_set)) return false;
    if constexpr (kIsRead) {
      if (is_set) value.emplace(typename Plain::value_type{});
    }
    return !is_set || transfer_fields(*value, transfer);
  } else if constexpr (requires { typename Plain::mapped_type; }) {
    // A map travels as the list of its entries.
    using Entries = std::vector<MapEntry<typename Plain::mapped_type>>;
    Entries entries;
    for (const auto& [key, mapped] : value) entries.push_back({key, mapped});
    std::conditional_t<kIsRead, Entries, const Entries>& transferred = entries;
    if (!transfer_fields(transferred, transfer)) return false;
    if constexpr (kIsRead) {
      for (auto& entry : entries) value.emplace(std::move(entry.key), std::move(entry.mapped));
    }
    return true;
  } else if constexpr (requires { value.size(); }) {
    std::size_t size = value.size();
    if (!transfer(size)) return false;
    if constexpr (kIsRead) value.resize(size);
    for (auto& element : value) {
      if (!transfer_fields(element, transfer)) return false;
    }
    return true;
  } else {
    bool is_valid = true;
    boost::pfr::for_each_field(
        value, [&](auto& field) { is_valid = is_valid && transfer_fields(field, transfer); });
    return is_valid;
  }
}

}  // namespace

std::string encode_record(const RunRecord& record) {
  std::string bytes;
  transfer_fields(record, [&](const auto& field) {
    sim::encode(bytes, field);
    return true;
  });
  return bytes;
}

std::optional<RunRecord> decode_record(std::string_view bytes) {
  RunRecord record;
  if (!transfer_fields(record, [&](auto& field) { return sim::decode(bytes, field); })) return {};
  return record;
}

}  // namespace ordeal::tools
