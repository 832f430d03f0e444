#include "checkers/text/utf8.hpp"

#include <algorithm>
#include <cstring>

namespace ordeal::checkers {
namespace {

std::uint8_t byte_of(char c) { return static_cast<std::uint8_t>(c); }

// Returns the length of the sequence that starts with `lead`, or 0 if it is not a valid lead byte.
std::size_t size_by_lead(std::uint8_t lead) {
  if (lead < 0xC2) return lead < 0x80 ? 1 : 0;
  return lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : lead < 0xF5 ? 4 : 0;
}

}  // namespace

std::size_t broken_code_point_size(std::string_view text) {
  const std::uint8_t lead = byte_of(text[0]);
  // The range of the second byte excludes overlong forms, surrogates and code points above
  // U+10FFFF.
  std::uint8_t low = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
  std::uint8_t high = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
  std::size_t size = 1;
  for (; size < std::min(size_by_lead(lead), text.size()); ++size, low = 0x80, high = 0xBF) {
    if (byte_of(text[size]) < low || byte_of(text[size]) > high) break;
  }
  return size;
}

std::size_t code_point_size(std::string_view text) {
  const std::size_t size = size_by_lead(byte_of(text[0]));
  return size <= 1 || size == broken_code_point_size(text) ? size : 0;
}

bool is_utf8(std::string_view text) {
  constexpr std::uint64_t kBeyondAscii = 0x8080808080808080ULL;
  while (!text.empty()) {
    std::uint64_t word = kBeyondAscii;
    if (text.size() >= sizeof word) std::memcpy(&word, text.data(), sizeof word);
    const std::size_t size = (word & kBeyondAscii) == 0 ? sizeof word : code_point_size(text);
    if (size == 0) return false;
    text.remove_prefix(size);
  }
  return true;
}

std::uint64_t code_points_of(std::string_view text) {
  const auto begins_code_point = [](char c) { return (byte_of(c) & 0xC0) != 0x80; };
  return static_cast<std::uint64_t>(std::ranges::count_if(text, begins_code_point));
}

void append_utf8(std::string& text, std::uint32_t code) {
  constexpr std::uint32_t kLeads[] = {0, 0xC0, 0xE0, 0xF0};
  int behind = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  text += static_cast<char>(kLeads[behind] | code >> 6 * behind);
  while (behind-- > 0) text += static_cast<char>(0x80 | (code >> 6 * behind & 0x3F));
}

std::string excerpt_of(std::string_view bytes) {
  std::string shown = "'";
  for (const char c : bytes.substr(0, std::min(bytes.find('\n'), kExcerptBytes))) {
    shown += byte_of(c) < 0x20 || byte_of(c) >= 0x7f ? '?' : c;
  }
  return shown + '\'';
}

}  // namespace ordeal::checkers
