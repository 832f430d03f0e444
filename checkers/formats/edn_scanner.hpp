#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "checkers/formats/micro_operations.hpp"
#include "checkers/formats/reading.hpp"

namespace ordeal::checkers {

// JSON is read as EDN in which null is nil, and a colon is a blank. The cell of a table may hold
// either, so there null is nil and a colon begins a keyword.
enum class Notation : std::uint8_t { kEdn, kJson, kCell };

// Reads EDN, the notation of Clojure, in which Jepsen and its kin write histories, as a stream. It
// throws a ReadError where the input is not what a function asks for.
//
//   scanner.expect('{', "an event");
//   while (scanner.goes_on('}')) {
//     if (scanner.name("a member") == "time") time = scanner.field(); else scanner.value();
//   }
//
// Forms become Values. A list, vector or set is a list (the elements of a set sorted), a map is a
// list of [key value] pairs sorted by key. A keyword is a string with its colon, but the head of a
// micro-operation is a word: [[:append 9 2]] is [["append" 9 2]]. Symbols and booleans are strings
// as written, characters (\a, \newline) what they stand for; for numbers see edn_number(). Tags
// (#inst), metadata and forms after #_ are skipped. A set or map with an element or key twice is an
// error. Depth: at most 64.
class EdnScanner {
 public:
  // Without `bytes` the scanner reads the texts that restart() is given.
  EdnScanner(ByteSource* bytes, ValuePool& pool, Notation notation);
  // Requires: a '\0' follows the text, and the text lives while it is scanned.
  void restart(std::string_view text, Place place);

  // Skips blanks, commas, comments and forms after #_. Returns the next byte; '\0' at the end.
  char peek() {
    const char* next = at_;
    while (is(kBlank, *next)) ++next;
    at_ = next;
    return is(kMayBeSkipped, *next) ? skip_more() : *next;
  }
  bool at_end() { return peek() == '\0' && at_ == end_; }
  // The place of the next form.
  Place place() {
    peek();
    return here();
  }
  // Skips tags (#jepsen.history.Op) and metadata, too. Returns the next byte.
  char skip_tags();

  // Takes the opening bracket of `what`.
  void expect(char bracket, std::string_view what);
  // Takes the closing bracket and returns false, if that bracket is next. If `what` names the list,
  // refuses the end of the input.
  bool goes_on(char close, std::string_view what = {});
  // The records of a history follow each other, or stand in one list. open_records() takes the
  // opening bracket of that list, if there is one; has_record() needs its result.
  char open_records();
  bool has_record(char close);
  // Refuses anything behind the history.
  void expect_end();

  // Takes the keyword with this name, if it is next. Requires: the name is ASCII.
  bool take_keyword(std::string_view name);
  // Reads a keyword, or a string, without its colon. The name is valid until the next call.
  std::string_view keyword(std::string_view what);
  std::string_view name(std::string_view what);
  // Reads any form.
  Value value();
  Field field() {
    const Place start = place();
    return {true, value(), start};
  }
  // Whether the latest value() was a list of nothing but micro-operations.
  bool is_transaction() const { return is_transaction_; }

  // Refuses the next form, or the end of the input, because `what` should come.
  [[noreturn]] void refuse_next(std::string_view what);

 private:
  // Classes of bytes, as bits. A continuation is a byte of UTF-8 that begins no code point.
  enum ByteClass : std::uint8_t {
    kContinuation = 1,
    kBeyondAscii = 2,
    kInToken = 4,
    kBlank = 8,
    kMayBeSkipped = 16
  };
  struct ByteClasses;
  static constexpr std::size_t kDepthMax = 64;

  bool is(ByteClass kind, char c) const {
    return (classes_[static_cast<unsigned char>(c)] & kind) != 0;
  }
  Place here() const { return {line_, static_cast<std::uint64_t>(at_ - begin_ - column_0_)}; }
  bool refill(const char*& start);
  bool has(std::ptrdiff_t count);
  void step();
  char skip_more();
  void skip_form();
  void deeper();
  std::string_view token();
  Value form(bool is_head = false);
  Value number();
  Value string(bool is_raw = false);
  Value character();
  Value word(bool is_head = false);
  Value hash_form();
  Value printed_object();

  // Defined in edn_lists.cpp.
  bool take_integers();
  bool take_micro_operation();
  std::size_t push_forms(char close, bool has_head, std::string_view kind);
  void sort_from(std::size_t first, bool is_map, Place opening);
  void index_micro_operations(std::size_t first);
  Value sequence(char close);
  Value map(std::string_view name_space = {});

  ByteSource* bytes_;
  ValuePool& pool_;
  MicroOperations micro_;
  Notation notation_;
  const std::uint8_t* classes_;
  const char* begin_ = nullptr;  // of what is in memory
  const char* at_ = nullptr;
  const char* end_ = nullptr;
  std::uint64_t line_ = 1;
  std::ptrdiff_t column_0_ = -1;  // from begin_, as if each code point of the line were one byte
  std::size_t depth_ = 0;
  std::size_t value_depth_ = 0;       // of the value that is read
  std::size_t micro_operations_ = 0;  // right inside that value
  bool is_transaction_ = false;
  bool has_appends_ = false;  // so that reads return versions of lists
  std::vector<Value> stack_;  // elements of the lists that are open
};

}  // namespace ordeal::checkers
