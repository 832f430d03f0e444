#include "tools/core/support/printable.hpp"

#include <random>
#include <utility>

namespace ordeal::tools {
namespace {

int escaping_streams = 0;

std::string unicode_escape(char32_t code) {
  constexpr std::string_view kHex = "0123456789abcdef";
  if (code == CodePoint::kInvalid) code = 0xFFFD;
  return {'\\',           'u', kHex[code >> 12 & 15], kHex[code >> 8 & 15], kHex[code >> 4 & 15],
          kHex[code & 15]};
}

// The white space that GitHub's runner trims from a line before it looks for a command.
bool is_unicode_space(char32_t code) {
  return code == U' ' || code == U'\t' || code == 0xA0 || code == 0x1680 ||
         (code >= 0x2000 && code <= 0x200D) || code == 0x202F || code == 0x205F || code == 0x3000 ||
         code == 0xFEFF;
}

// Returns true if more bytes may turn the text into one UTF-8 sequence.
bool is_incomplete_utf8(std::string_view text) {
  const auto lead = static_cast<unsigned char>(text[0]);
  if (lead < 0xC2 || text.size() >= (lead >= 0xF0 ? 4U : lead >= 0xE0 ? 3U : 2U)) return false;
  for (const char byte : text.substr(1)) {
    if ((static_cast<unsigned char>(byte) & 0xC0U) != 0x80) return false;
  }
  return true;
}

}  // namespace

std::string without_line_feeds(std::string_view text) {
  std::string line;
  for (const char c : text) c == '\n' ? line += "\\n" : line += c;
  return line;
}

std::string_view verbatim_marker() {
  // The number never reaches any output, so runs stay deterministic.
  static const std::string marker = [] {
    std::random_device random;
    return '\x1b' + std::to_string(random()) + std::to_string(random());
  }();
  return escaping_streams > 0 ? marker : std::string_view();
}

std::string control_sequence(std::string_view body) {
  return std::string(verbatim_marker()).append("\x1b[").append(body);
}

std::string erase_line() { return std::string(verbatim_marker()) + '\r' + control_sequence("K"); }

// Advances the state by one character. Returns true if it is the last one of a command prefix.
bool Escaper::completes_command(char32_t code) {
  const bool completes =
      (code == U':' && line_ == Line::after_colon) || (code == U'[' && hashes_ == 2);
  if (code == U'\n') {
    line_ = Line::blank;
  } else if (line_ != Line::blank || !is_unicode_space(code)) {
    line_ = line_ == Line::blank && code == U':' ? Line::after_colon : Line::text;
  }
  if (code == U'#') {
    hashes_ = hashes_ == 0 ? 1 : 2;
  } else if (hashes_ != 2 || code < U'a' || code > U'z') {
    hashes_ = 0;
  }
  return completes;
}

std::string Escaper::escape(std::string_view piece) {
  const std::string whole = std::exchange(incomplete_, {}).append(piece);
  const std::string_view marker = verbatim_marker();
  std::string out;
  out.reserve(whole.size());
  for (std::string_view rest = whole; !rest.empty();) {
    if (rest[0] == '\x1b' && !marker.empty() && rest.size() > marker.size() &&
        rest.starts_with(marker)) {
      out += rest[marker.size()];
      line_ = Line::text;
      rest.remove_prefix(marker.size() + 1);
      continue;
    }
    const auto [code, bytes] = code_point_at(rest, 0);
    if (code == CodePoint::kInvalid && is_incomplete_utf8(rest)) {
      incomplete_ = rest;
      break;
    }
    if (completes_command(code) || (is_unprintable(code) && code != U'\n' && code != U'\t')) {
      out += unicode_escape(code);
    } else {
      out.append(rest.data(), bytes);
    }
    rest.remove_prefix(bytes);
  }
  return out;
}

EscapingStream::EscapingStream(std::ostream& target) : std::ostream(this), target_(target) {
  ++escaping_streams;
}

EscapingStream::~EscapingStream() { --escaping_streams; }

std::streamsize EscapingStream::xsputn(const char* text, std::streamsize size) {
  return target_ << escaper_.escape({text, static_cast<std::size_t>(size)}) ? size : 0;
}

int EscapingStream::overflow(int byte) {
  using Traits = std::char_traits<char>;
  if (byte == Traits::eof()) return Traits::not_eof(byte);
  const char c = Traits::to_char_type(byte);
  return xsputn(&c, 1) == 1 ? byte : Traits::eof();
}

int EscapingStream::sync() { return target_.flush() ? 0 : -1; }

}  // namespace ordeal::tools
