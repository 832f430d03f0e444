#include "sim/process/code/go_functions.hpp"

#include <algorithm>

#include "sim/process/object_bytes.hpp"

namespace ordeal::sim::process {
namespace {

using namespace std::string_view_literals;

struct GoTableHeader {
  std::uint64_t magic, function_count, file_count, text_start;
  std::uint64_t names, units, files, lines, functions;  // Offsets from the header.
};

struct GoTableEntry {
  std::uint32_t begin;    // From the first function.
  std::uint32_t details;  // From GoTableHeader::functions. The second word there locates the name.
};

// Returns zeros if `bytes` is too short.
template <class T>
T value_at(std::string_view bytes, std::uint64_t offset) {
  const bool fits = offset <= bytes.size() && sizeof(T) <= bytes.size() - offset;
  return fits ? object_from<T>(bytes.substr(offset)) : T{};
}

// The header has the address of the first function only for some versions and linkers. That
// function follows the C library's start-up code, and nearly all others follow `int3` as padding.
std::optional<std::size_t> find_first_function(const std::vector<GoFunction>& functions,
                                               std::string_view text) {
  constexpr std::size_t kSamples = 64, kAlignment = 16, kOffsetMax = 1 << 20;
  for (std::size_t offset = 0; offset < std::min(kOffsetMax, text.size()); offset += kAlignment) {
    std::size_t padded = 0;
    for (std::size_t i = 0; i < kSamples; ++i) {
      const Address begin = offset + functions[i * functions.size() / kSamples].begin;
      const auto around = value_at<std::array<std::uint8_t, 2>>(text, begin - 1);
      padded += around[0] == 0xcc && around[1] != 0xcc;
    }
    if (padded >= kSamples * 3 / 4) return offset;
  }
  return std::nullopt;
}

}  // namespace

std::vector<GoFunction> read_go_functions(std::string_view section, std::string_view text,
                                          Address text_address) {
  const std::size_t start = std::min(section.find("\xf0\xff\xff\xff\0\0\1\x08"sv),   // Go 1.18
                                     section.find("\xf1\xff\xff\xff\0\0\1\x08"sv));  // Go 1.20
  const std::string_view table = section.substr(std::min(start, section.size()));
  const auto header = value_at<GoTableHeader>(table, 0);
  if (header.function_count == 0 || header.function_count > table.size()) return {};
  std::vector<GoFunction> functions;
  for (std::uint64_t i = 0; i < header.function_count; ++i) {
    const auto [own, next] =
        value_at<std::array<GoTableEntry, 2>>(table, header.functions + i * sizeof(GoTableEntry));
    const std::uint64_t name =
        header.names + value_at<std::uint32_t>(table, header.functions + own.details + 4);
    if (next.begin < own.begin || name >= table.size()) return {};
    functions.push_back({own.begin, next.begin, table.substr(name, table.find('\0', name) - name)});
  }
  const std::optional<std::size_t> offset = find_first_function(functions, text);
  if (!offset) return {};
  for (GoFunction& function : functions) {
    function.begin += text_address + *offset;
    function.end += text_address + *offset;
  }
  return functions;
}

}  // namespace ordeal::sim::process
