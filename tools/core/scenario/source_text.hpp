#pragma once
// Provides access to a file's text by line and column. Columns are 1-based and count UTF-8
// characters, matching what an editor shows.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ordeal::tools {

/// Splits UTF-8 text into one string per character. Each invalid byte becomes "?".
std::vector<std::string> characters_of(std::string_view text);

/// Returns the offset of the first invalid UTF-8 sequence or NUL byte, or nullopt if there is none.
std::optional<std::size_t> first_bad_byte(std::string_view text);

class SourceText {
 public:
  /// `name` is the path as the user gave it, for messages. A leading byte order mark is removed.
  SourceText(std::string name, std::string text);

  const std::string& name() const { return name_; }
  const std::string& text() const { return text_; }
  /// Returns the 1-based line `number` without its line break, or an empty string if out of range.
  const std::string& line(int number) const;
  int line_count() const { return static_cast<int>(lines_.size()); }
  /// Returns the 1-based column of the byte at the 0-based `offset` in line `number`.
  int column(int number, std::size_t offset) const;
  /// Returns the line and column of the byte at `offset` in the entire text.
  std::pair<int, int> location_of(std::size_t offset) const;

 private:
  std::string name_;
  std::string text_;
  std::vector<std::string> lines_;
};

}  // namespace ordeal::tools
