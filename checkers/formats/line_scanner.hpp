#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "checkers/formats/reading.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {

// The last value of a file that does not end with a newline: a longer value may have been cut off.
struct LastWord {
  Place place;
  Value key;  // in a transaction
  Value value;
  std::string_view other = {};  // a word that may stand there instead of a value
};

//   The last line is `write x 1`, and elsewhere x is 12: perhaps this was 12, too.
//
// Refuses the history if some value in it (of that key, in transactions) is longer than the last
// word and begins with it. Looks at every value once, and only if there is a last word.
void refuse_if_cut(const History& history, const std::optional<LastWord>& last);

// A cursor over one line of an input after the other, for formats of lines:
//
//   while (lines.next_line()) {
//     lines.expect(lines.take("put "), "expected put");
//     ...
//
// A carriage return before the newline is no part of a line. Promises: one of the two, or a '\0',
// follows the line in memory. Memory: that of the window, which holds the longest line.
class LineScanner : public TextCursor {
 public:
  explicit LineScanner(ByteSource& bytes) : bytes_(bytes) {}

  // Moves to the beginning of the next line, and makes the texts of this one invalid. Returns false
  // at the end of the input.
  bool next_line();
  // Whether the line is the last one and has no newline: it may have been cut off.
  bool is_unterminated() const { return is_unterminated_; }
  // The place of this byte of the line.
  Place place(std::size_t byte) const;

  // Refuses the input at this byte of the line, and says so if the line may have been cut off.
  template <class... Texts>
  [[noreturn]] void refuse_at(std::size_t byte, const Texts&... texts) const {
    place(byte).refuse(texts..., is_unterminated_ ? kPerhapsCut : "");
  }
  // Refuses the input at the cursor unless `holds`.
  template <class... Texts>
  void expect(bool holds, const Texts&... texts) const {
    if (!holds) refuse_at(at(), texts...);
  }
  void expect_utf8() const;
  // Refuses a line that goes on with anything but blanks.
  void expect_end() const;
  // Refuses a last line without a newline, for formats in which any line may have been longer.
  void expect_newline() const;
  // As take_number<std::int64_t>(), but faster.
  std::optional<std::int64_t> take_integer() {
    const ShortNumber digits(text().data() + at());
    if (!digits.is_plain) return take_number<std::int64_t>();
    move_to(static_cast<std::size_t>(digits.end - text().data()));
    return digits.number;
  }
  // Takes an integer. `what` names it in the error: "the key".
  Value integer(std::string_view what);

 private:
  static constexpr std::string_view kPerhapsCut =
      " (in the last line: the file was perhaps cut off)";

  ByteSource& bytes_;
  std::uint64_t number_ = 0;
  bool is_unterminated_ = false;
};

}  // namespace ordeal::checkers
