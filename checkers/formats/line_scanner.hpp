#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "checkers/formats/reading.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {

/// The last value in a file that lacks a final newline. It may be a truncated longer value.
struct TrailingToken {
  TextPosition position;
  Value key;  ///< the value's key, in a transaction
  Value value;
  std::string_view other = {};  ///< a token allowed there instead of a value
};

/// Detects a possibly truncated last value. For example, if the last line is `write x 1` and x is
/// 12 elsewhere, the value may have been 12.
///
/// Throws ReadError if `last` is a proper prefix of another value in the history (for transactions,
/// a value of the same key). Scans the history once, and does nothing if `last` is empty.
void reject_if_truncated(const History& history, const std::optional<TrailingToken>& last);

/// A cursor that reads the input line by line, for line-oriented formats:
///
///   while (lines.next_line()) {
///     lines.expect(lines.take("put "), "expected put");
///     ...
///
/// A carriage return before the newline is not part of the line. In memory, the line is always
/// followed by '\r', '\n' or '\0'. The only buffer is the ByteSource window, which grows to hold
/// the longest line.
class LineScanner : public TextCursor {
 public:
  explicit LineScanner(ByteSource& bytes) : bytes_(bytes) {}

  /// Moves to the start of the next line and invalidates views into the current line. Returns false
  /// at the end of the input.
  bool next_line();
  /// Returns true if this is the last line and it has no newline, so it may be truncated.
  bool is_unterminated() const { return is_unterminated_; }
  /// Returns the line and column of the given byte offset in the current line.
  TextPosition position(std::size_t byte) const;

  /// Throws a ReadError at the given byte offset in the line. The message notes if the line may be
  /// truncated.
  template <class... Texts>
  [[noreturn]] void refuse_at(std::size_t byte, const Texts&... texts) const {
    position(byte).refuse(texts..., is_unterminated_ ? kTruncationHint : "");
  }
  /// Throws a ReadError at the cursor unless `holds` is true.
  template <class... Texts>
  void expect(bool holds, const Texts&... texts) const {
    if (!holds) refuse_at(at(), texts...);
  }
  void expect_utf8() const;
  /// Throws unless the rest of the line is blank.
  void expect_end() const;
  /// Throws if the line lacks a final newline. For formats in which a truncated line could still
  /// parse.
  void expect_newline() const;
  /// A faster equivalent of take_number<std::int64_t>().
  std::optional<std::int64_t> take_integer() {
    const ShortNumber digits(text().data() + at());
    if (!digits.is_simple) return take_number<std::int64_t>();
    move_to(static_cast<std::size_t>(digits.end - text().data()));
    return digits.number;
  }
  /// Consumes an integer or throws. `description` names it in the error message, e.g. "the key".
  Value integer(std::string_view description);

 private:
  static constexpr std::string_view kTruncationHint =
      " (in the last line: the file was perhaps cut off)";

  ByteSource& bytes_;
  std::uint64_t number_ = 0;
  bool is_unterminated_ = false;
};

}  // namespace ordeal::checkers
