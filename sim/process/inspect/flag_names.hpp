#pragma once
// Names the most common flags and constants in the arguments of system calls.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace ordeal::sim::process {

/// Returns e.g. "O_RDWR|O_CREAT" for the `value` of the parameter `index` of the call `number`.
/// Returns nothing if the values of that parameter have no names.
std::optional<std::string> flag_names(std::uint64_t number, std::size_t index, std::uint32_t value);

/// Returns e.g. "0x1f", and "0" for zero.
std::string hex_text(std::uint64_t value);

}  // namespace ordeal::sim::process
