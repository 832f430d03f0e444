#pragma once
// Formats the value of a key for diagrams.

#include <cstdint>
#include <string>
#include <vector>

namespace ordeal::protocols {

/// Returns the key and its values as text, e.g. "x=1,2".
inline std::string state_cell(const std::string& key, const std::vector<std::int64_t>& value) {
  std::string cell = key + '=';
  for (const std::int64_t element : value) {
    cell += (cell.back() == '=' ? "" : ",") + std::to_string(element);
  }
  return cell;
}

}  // namespace ordeal::protocols
