// Reads history.bincode, the binary format that dbcop wrote in 2019 and that PolySI and AWDIT read.
// Numbers are 64-bit little-endian. The file holds five run parameters, three strings (description,
// start time, end time), and the sessions. Sessions, their transactions and their events are each
// preceded by a count. An event is:
//
//   is a write (0 or 1) | variable | value | succeeded (0 or 1)
//
// A transaction's events are followed by a flag that says whether it succeeded. Every variable is
// initially 0. The format has no timing information.

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/formats/register_transactions.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kParameterBytes = 5 * sizeof(std::uint64_t);

std::uint64_t little_endian(std::string_view bytes) {
  std::uint64_t number = 0;
  for (std::size_t i = 8; i > 0; --i)
    number = number << 8 | static_cast<unsigned char>(bytes[i - 1]);
  return number;
}

class DbcopReader {
 public:
  explicit DbcopReader(ByteSource& bytes) : bytes_(bytes), transactions_(bytes.size_hint()) {}

  HistoryFile read() {
    take(kParameterBytes, "the five parameters of the run");
    for (const char* text : {"the info text", "the time of the start", "the time of the end"}) {
      for (begin_count("bytes", text); has_next();) take(1, text);
    }
    std::int64_t session = 0;
    for (begin_count("sessions", "the history"); has_next(); ++session) {
      for (begin_count("transactions", "a session"); has_next();) {
        for (begin_count("events", "a transaction"); has_next();) read_event();
        transactions_.end(Value::integer(session), truth("whether the transaction succeeded"));
      }
    }
    if (!bytes_.ahead(1).empty()) {
      refuse_byte(bytes_.offset(), {"expected the end of the file after its last session"});
    }
    return transactions_.finish(Value::integer(0));
  }

 private:
  // An element count, and the byte offset at which it appears in the file.
  struct Count {
    std::uint64_t reported, left;
    const char* things;
    std::uint64_t byte;
  };

  void read_event() {
    const bool is_write = truth("whether the event is a write");
    const std::string_view numbers = take(16, "an event");
    const Value variable = transactions_.number(little_endian(numbers));
    const Value value = transactions_.number(little_endian(numbers.substr(8)));
    if (truth("whether the event succeeded")) return transactions_.add(!is_write, variable, value);
    if (is_write) transactions_.add_failed_write(variable, value);
  }

  // Reads an element count. Nothing is allocated for it, so it need not be checked against the
  // remaining size, which a stream may not report. A wrong count soon runs into the end of the
  // file.
  void begin_count(const char* things, const char* full) {
    constexpr std::uint64_t kCountMax = std::uint64_t{1} << 56;  // larger than any file
    const std::uint64_t start = bytes_.offset();
    if (bytes_.ahead(8).size() < 8) refuse_cut(joined({"the number of ", things, " of ", full}));
    const std::uint64_t count = little_endian(take(8, full));
    if (count > kCountMax) {
      refuse_byte(start, {full, " cannot have ", std::to_string(count), " ", things,
                          ": no file has so many bytes"});
    }
    counts_.push_back({count, count, things, start});
  }

  // Returns true if the innermost sequence has another element.
  bool has_next() {
    if (counts_.back().left-- > 0) return true;
    counts_.pop_back();
    return false;
  }

  bool truth(std::string_view description) {
    const auto byte = static_cast<unsigned char>(take(1, "a transaction")[0]);
    if (byte <= 1) return byte == 1;
    refuse_byte(bytes_.offset() - 1,
                {"expected 0 or 1, ", description, ", found ", std::to_string(byte)});
  }

  std::string_view take(std::size_t count, std::string_view full) {
    const std::string_view taken = bytes_.ahead(count);
    if (taken.size() < count) refuse_cut(full);
    bytes_.skip(count);
    return taken;
  }

  // Reports a premature end of file: either the file is truncated or one of the counts is corrupt.
  [[noreturn]] void refuse_cut(std::string_view full) const {
    std::string suspects;
    for (const Count& count : counts_) {
      suspects += joined({suspects.empty() ? ", or a number is wrong: " : ", ",
                          std::to_string(count.reported), " ", count.things, " (byte ",
                          std::to_string(count.byte), ")"});
    }
    refuse_byte(bytes_.offset() + bytes_.window().size(),
                {"the file ends inside ", full, ": it was cut off", suspects});
  }

  ByteSource& bytes_;
  RegisterTransactions transactions_;
  std::vector<Count> counts_;  // open sequences, outermost first
};

}  // namespace

// Recognizes the format by the start time (such as 2024-05-01T10:00:00Z), which follows a
// description of any length.
bool looks_like_dbcop(std::string_view beginning) {
  std::string_view text;
  beginning.remove_prefix(std::min(kParameterBytes, beginning.size()));
  for (int texts = 0; texts < 2; ++texts) {
    if (beginning.size() < 8 || little_endian(beginning) > beginning.size() - 8) return false;
    text = beginning.substr(8, little_endian(beginning));
    beginning.remove_prefix(8 + text.size());
  }
  return text.size() > 10 && text[4] == '-' && text[7] == '-' && text[10] == 'T';
}

HistoryFile read_dbcop(ByteSource& bytes) { return DbcopReader(bytes).read(); }

}  // namespace ordeal::checkers
