#pragma once
// Escaping of untrusted text: histories, file names, scenario files and the output of programs.
// It happens once, at the output boundary: the command line wraps stdout and stderr in an
// EscapingStream, so code that prints text does not have to know where the text came from.

#include <cstddef>
#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>

#include "sim/core/unicode.hpp"

namespace ordeal::tools {

using sim::code_point_at;
using sim::CodePoint;
using sim::is_unprintable;

/// Returns the text with each line feed replaced by `\n`. An EscapingStream has to let line feeds
/// pass, so the layout functions of style.hpp call this for text that belongs on one line.
std::string without_line_feeds(std::string_view text);

/// Returns a prefix that makes an EscapingStream write the following byte unchanged, and that the
/// stream removes. It is ESC and a random number, so input cannot forge it. Empty while no
/// EscapingStream exists.
std::string_view verbatim_marker();

/// Returns the ANSI control sequence "ESC [ `body`" in a form that passes an EscapingStream.
std::string control_sequence(std::string_view body);

/// Returns the sequence that erases the current line of a terminal, likewise.
std::string erase_line();

/// Escapes a stream of text that arrives in pieces.
///
/// Unprintable characters other than line feed and tab become `\uXXXX`, and invalid UTF-8 becomes
/// `\ufffd`. So does the last character of anything that a CI runner would execute as a command:
/// `::` at the start of a line (GitHub), and `##[` or `##NAME[` anywhere (GitHub, Azure, TeamCity).
/// JSON stays valid and keeps its meaning, as these characters occur only inside its strings.
class Escaper {
 public:
  /// Returns the escaped piece. An incomplete UTF-8 sequence at its end waits for the next piece.
  std::string escape(std::string_view piece);

 private:
  enum class Line { blank, after_colon, text };
  bool completes_command(char32_t code);

  std::string incomplete_;
  Line line_ = Line::blank;
  int hashes_ = 0;  // 1 after "#"; 2 after "##" and any letters
};

/// An unbuffered stream that writes to `target` through an Escaper, and fails when `target` does.
/// Requires: `target` outlives it.
class EscapingStream final : private std::streambuf, public std::ostream {
 public:
  explicit EscapingStream(std::ostream& target);
  ~EscapingStream() override;

 private:
  std::streamsize xsputn(const char* text, std::streamsize size) override;
  int overflow(int byte) override;
  int sync() override;

  std::ostream& target_;
  Escaper escaper_;
};

}  // namespace ordeal::tools
