#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "checkers/formats/micro_operations.hpp"
#include "checkers/formats/reading.hpp"
#include "checkers/formats/value_spellings.hpp"

namespace ordeal::checkers {

/// The syntax to scan. JSON is parsed as EDN in which null means nil and a colon is whitespace. A
/// table cell may hold either syntax, so in `cell` null means nil and a colon starts a keyword.
enum class Notation : std::uint8_t { edn, json, cell };

/// A streaming parser for EDN, the Clojure data notation in which Jepsen and related tools write
/// histories. Its methods throw ReadError on unexpected input.
///
///   scanner.expect('{', "an event");
///   while (scanner.has_next('}')) {
///     if (scanner.name("a member") == "time") time = scanner.field(); else scanner.value();
///   }
///
/// Forms are converted to Values:
/// - A list, vector or set becomes a list (sorted, for a set). A map becomes a list of [key value]
///   pairs sorted by key. Duplicate set elements or map keys are errors.
/// - A keyword becomes a string that includes the colon, except at the head of a micro-operation:
///   [[:append 9 2]] becomes [["append" 9 2]].
/// - Symbols and booleans become strings as written. Characters (\a, \newline) are decoded. For
///   numbers, see edn_number().
/// - Tags (#inst), metadata and forms after #_ are skipped.
///
/// Nesting is limited to 64 levels.
class EdnScanner {
 public:
  /// If `bytes` is null, the scanner parses the text passed to restart().
  EdnScanner(ByteSource* bytes, ValuePool& pool, Notation notation);
  /// Starts scanning `text`, which begins at position `position` of the input.
  /// REQUIRES: `text` is followed by '\0' and stays alive while it is scanned.
  void restart(std::string_view text, TextPosition position);

  /// Skips whitespace, commas, comments and forms after #_. Returns the next byte, or '\0' at the
  /// end of the input.
  char peek() {
    const char* next = at_;
    while (is(blank, *next)) ++next;
    at_ = next;
    return is(may_be_skipped, *next) ? skip_more() : *next;
  }
  bool at_end() { return peek() == '\0' && at_ == end_; }
  /// Returns the position of the next form.
  TextPosition position() {
    peek();
    return here();
  }
  /// Like peek(), but also skips tags (#jepsen.history.Op) and metadata.
  char skip_tags();

  /// Consumes the opening `bracket`. `description` names the expected form in the error message.
  void expect(char bracket, std::string_view description);
  /// If `close` is next, consumes it and returns false; otherwise returns true. If `description` is
  /// not empty, the end of the input is an error, and `description` names the list in the message.
  bool has_next(char close, std::string_view description = {});
  /// The records of a history appear either at top level or inside one enclosing list.
  /// open_records() consumes the list's opening bracket and returns the matching closing bracket,
  /// or '\0' if there is no list. Pass that result to has_record(), which returns true if another
  /// record follows.
  char open_records();
  bool has_record(char close);
  /// Throws if any input follows the history.
  void expect_end();

  /// Returns the buffered input from the next byte on. It holds the rest of the line, or at least
  /// `count` bytes, and is valid until the next call of any other method.
  std::string_view ahead(std::ptrdiff_t count);
  /// Returns the number of bytes before the next one.
  /// REQUIRES: the scanner reads from a ByteSource.
  std::uint64_t offset() const {
    return bytes_->offset() + static_cast<std::uint64_t>(at_ - begin_);
  }
  /// REQUIRES: the next `count` bytes are buffered, and are ASCII characters other than a newline.
  void skip(std::size_t count) { at_ += count; }

  /// Consumes the keyword `name` and returns true if it is next.
  /// REQUIRES: `name` is ASCII.
  bool take_keyword(std::string_view name);
  /// Read a keyword and return it without the colon; name() also accepts a string. The result is
  /// valid until the next call.
  std::string_view keyword(std::string_view description);
  std::string_view name(std::string_view description);
  /// Parses the next form, of any type.
  Value value();
  /// Parses the next form and returns it with its position.
  Field field() {
    const TextPosition start = position();
    return {true, value(), start};
  }
  /// Like field(), for the key, input or output of an operation. Appends the values that are
  /// stored as strings to `spellings`. JSON has only one type of number, so there 3.0 is read as
  /// the integer 3.
  Field data_field(ValueSpellings::Occurrences& spellings);
  /// Returns true if the last value() was a list consisting only of micro-operations.
  bool is_transaction() const { return is_transaction_; }

  /// Throws a ReadError saying that `description` was expected instead of the next form or the end
  /// of the input.
  [[noreturn]] void refuse_next(std::string_view description);

 private:
  // Byte classes, as bit flags. `continuation` is a UTF-8 continuation byte.
  enum ByteClass : std::uint8_t {
    continuation = 1,
    beyond_ascii = 2,
    in_token = 4,
    blank = 8,
    may_be_skipped = 16
  };
  struct ByteClasses;
  static constexpr std::size_t kDepthMax = 64;

  bool is(ByteClass kind, char c) const {
    return (classes_[static_cast<unsigned char>(c)] & kind) != 0;
  }
  TextPosition here() const {
    return {line_, static_cast<std::uint64_t>(at_ - begin_ - column_0_)};
  }
  bool refill(const char*& start);
  bool has(std::ptrdiff_t count);
  void step();
  char skip_more();
  void skip_form();
  void deeper();
  std::string_view token();
  Value form(bool is_head = false);
  Value number();
  Value recorded(Value value, ValueSpellings::Spelling spelling, TextPosition position);
  Value string(bool is_raw = false);
  Value character();
  Value bare_token(bool is_head = false);
  Value hash_form();
  Value printed_object();

  // Defined in edn_lists.cpp.
  bool take_integers();
  bool take_micro_operation();
  std::size_t push_forms(char close, bool has_head, std::string_view kind);
  void sort_from(std::size_t first, bool is_map, TextPosition opening);
  void index_micro_operations(std::size_t first);
  Value sequence(char close);
  Value map(std::string_view name_space = {});

  ByteSource* bytes_;
  ValuePool& pool_;
  MicroOperations micro_;
  Notation notation_;
  ValueSpellings::Occurrences* spellings_ = nullptr;  // set during data_field()
  const std::uint8_t* classes_;
  const char* begin_ = nullptr;  // start of the buffered input
  const char* at_ = nullptr;
  const char* end_ = nullptr;
  std::uint64_t line_ = 1;
  // offset of column 0 from begin_, counting each code point as one byte
  std::ptrdiff_t column_0_ = -1;
  std::size_t depth_ = 0;
  std::size_t value_depth_ = 0;       // depth at which value() started
  std::size_t micro_operations_ = 0;  // count directly inside that value
  bool is_transaction_ = false;
  bool has_appends_ = false;  // if so, reads return list versions
  std::vector<Value> stack_;  // elements of the currently open lists
};

}  // namespace ordeal::checkers
