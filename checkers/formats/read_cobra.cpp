// Reads Cobra client logs, one file per session. Numbers are 64-bit big-endian:
//
//   S | transaction                           start
//   W | write | key | value                   write; keys and values are hashes
//   R | transaction | write | key | value     read of that transaction's write
//   C | transaction                           commit
//   A | transaction                           abort
//
// Write ids are unique, so the id serves as the value. If the clients assigned no ids, all writes
// share one id and the written value is used instead. Some logs have a 64-bit timestamp after S, C
// and A, with no marker to say so, and both layouts are tried on the first 4 KiB. The timestamps
// are ignored because client clocks are not synchronized. Uses 16 bytes per transaction in addition
// to the history.

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <utility>
#include <vector>

#include "checkers/formats/log_files.hpp"
#include "checkers/formats/register_transactions.hpp"

namespace ordeal::checkers {
namespace {

// Returns the `index`-th number after the record's type letter.
std::int64_t number_of(std::string_view record, std::size_t index) {
  std::uint64_t number = 0;
  for (const char c : record.substr(1 + 8 * index, 8))
    number = number << 8 | static_cast<unsigned char>(c);
  return static_cast<std::int64_t>(number);
}

// Tracks the record sequence of a log under one layout, with or without timestamps.
struct CobraLayout {
  enum class Fit : std::uint8_t { fits, cut, wrong_letter, wrong_transaction };

  std::size_t size_of(char letter) const {
    if (letter == 'S' || letter == 'C' || letter == 'A') return has_times ? 17 : 9;
    return letter == 'W' ? 25 : letter == 'R' ? 33 : 0;
  }
  // Advances past the record at the start of `bytes` if it is valid.
  // REQUIRES: `bytes` is not empty.
  Fit take(std::string_view bytes) {
    const char letter = bytes[0];
    if (size_of(letter) == 0 || (letter == 'S') == is_open) return Fit::wrong_letter;
    if (bytes.size() < size_of(letter)) return Fit::cut;
    const bool is_end = letter == 'C' || letter == 'A';
    if (is_end && number_of(bytes, 0) != transaction) return Fit::wrong_transaction;
    if (letter == 'S') transaction = number_of(bytes, 0);
    is_open = !is_end;
    end += size_of(letter);
    return Fit::fits;
  }
  // Advances past all valid records. Returns true if nothing contradicts the layout.
  bool take_all(std::string_view beginning) {
    Fit fit = Fit::fits;
    while (end < beginning.size() && fit == Fit::fits) fit = take(beginning.substr(end));
    return fit <= Fit::cut;
  }

  bool has_times = false;
  std::size_t end = 0;           // offset after the last record
  std::int64_t transaction = 0;  // most recently started
  bool is_open = false;
};

std::string hex(std::int64_t number) {
  std::array<char, 16> buffer{};
  const auto end = std::to_chars(buffer.data(), buffer.data() + buffer.size(),
                                 static_cast<std::uint64_t>(number), 16);
  return joined({"0x", {buffer.data(), end.ptr}});
}

class CobraLogs : public LogFiles {
 public:
  void read(ByteSource& bytes, std::string_view name) override {
    CobraLayout without{false};
    CobraLayout with{true};
    const std::string_view beginning = bytes.ahead(kFormatSniffBytes);
    layout_ = {!without.take_all(beginning) &&
               (with.take_all(beginning) || with.end > without.end)};
    sessions_.emplace_back(name);
    const Value session = transactions_.session_called(name);
    for (std::string_view record; !(record = bytes.ahead(kRecordMax)).empty() || layout_.is_open;) {
      const std::size_t start = layout_.end;
      const CobraLayout::Fit fit = record.empty() ? CobraLayout::Fit::cut : layout_.take(record);
      if (fit != CobraLayout::Fit::fits) refuse_record(record, fit);
      add_record(record, start, session);
      bytes.skip(layout_.end - start);
    }
  }

  HistoryFile make_history() override {
    std::ranges::sort(ids_);
    const auto twice = std::ranges::adjacent_find(ids_, {}, &TransactionId::first);
    if (twice == ids_.end()) return transactions_.finish();
    const std::string& first = sessions_[twice[0].second];
    const std::string where =
        joined({", in the logs of ", first, " and ", sessions_[twice[1].second]});
    TextPosition{}.refuse("transaction ", hex(twice->first), " appears twice",
                          first.empty() ? "" : where);
  }

 private:
  using TransactionId = std::pair<std::int64_t, std::size_t>;  // (id, session index)
  static constexpr std::size_t kRecordMax = 33;                // bytes
  // Ids of the initial state: `kInitial` is the writer of a value that no Cobra client wrote, and
  // `kNothing` the writer of an absent value.
  static constexpr std::int64_t kInitial = 0xbebeebee;
  static constexpr std::int64_t kNothing = 0xdeadbeef;
  // The id shared by all writes that were not assigned one.
  static constexpr std::int64_t kUnnumbered = 0xabddefee;
  // Markers that Cobra's verifier writes to the database to garbage-collect old transactions.
  static constexpr std::int64_t kMarkTrue = 0x23332333;
  static constexpr std::int64_t kMarkFalse = 0x66666666;

  void add_record(std::string_view record, std::size_t start, Value session) {
    const char letter = record[0];
    const std::int64_t first = number_of(record, 0);
    if (letter == 'S') return ids_.push_back({first, sessions_.size() - 1});
    if (letter == 'C' || letter == 'A') return transactions_.end(session, letter == 'C');
    const bool is_read = letter == 'R';
    const std::int64_t write = is_read ? number_of(record, 1) : first;
    const bool is_initial = is_read && (write == kInitial || write == kNothing);
    if (is_read && first == kInitial && (write == kMarkTrue || write == kMarkFalse)) return;
    if (is_read && is_initial != (first == kInitial || first == kNothing)) {
      refuse_byte(
          start, {"transaction ", hex(first), " and write ", hex(write),
                  " cannot belong together: only one belongs to the initial state", layout_text()});
    }
    const std::int64_t value = write == kUnnumbered ? number_of(record, is_read ? 3 : 2) : write;
    transactions_.add(is_read, Value::integer(number_of(record, is_read ? 2 : 1)),
                      is_initial ? Value::nil() : Value::integer(value));
  }

  [[noreturn]] void refuse_record(std::string_view record, CobraLayout::Fit fit) const {
    const std::string open =
        layout_.is_open ? "transaction " + hex(layout_.transaction) : "a transaction";
    if (fit == CobraLayout::Fit::cut) {
      refuse_byte(layout_.end + record.size(),
                  {"the file ends inside ", open, ": it was cut off", layout_text()});
    }
    if (fit == CobraLayout::Fit::wrong_transaction) {
      refuse_byte(layout_.end, {"transaction ", hex(number_of(record, 0)), " ends inside ", open,
                                layout_text()});
    }
    refuse_byte(layout_.end,
                {layout_.is_open ? "expected W, R, C or A, of " : "expected S, which begins ", open,
                 layout_text()});
  }

  // Every error names the detected layout, since a wrong guess may be the cause.
  std::string_view layout_text() const {
    return layout_.has_times ? " (read as a log with timestamps; it fits worse without them)"
                             : " (read as a log without timestamps)";
  }

  RegisterTransactions transactions_;
  CobraLayout layout_;
  std::vector<std::string> sessions_;
  std::vector<TransactionId> ids_;
};

}  // namespace

// Non-text bytes together with two complete records are unlikely to occur by chance.
bool looks_like_cobra(std::string_view beginning) {
  const auto is_text = [](char c) { return (c >= '\t' && c <= '\r') || (c >= ' ' && c <= '~'); };
  for (CobraLayout layout : {CobraLayout{false}, CobraLayout{true}}) {
    layout.take_all(beginning);
    if (layout.end > layout.size_of('S')) return !std::ranges::all_of(beginning, is_text);
  }
  return false;
}

std::unique_ptr<LogFiles> cobra_logs() { return std::make_unique<CobraLogs>(); }

}  // namespace ordeal::checkers
