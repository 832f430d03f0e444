#pragma once

#include <cstdint>
#include <istream>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/formats/byte_source.hpp"
#include "checkers/history/history.hpp"
#include "checkers/models/semantics.hpp"

namespace ordeal::checkers {

// Where and why a history cannot be read. Lines and columns count from 1; columns count code
// points, as editors do. Line 0 means the input as a whole, or a byte of one that is no text.
struct ReadError {
  std::uint64_t line = 0;
  std::uint64_t column = 0;
  std::string message;
  std::optional<std::uint64_t> byte = {};  // counts from 0

  bool has_place() const { return line > 0 || byte.has_value(); }
  // "12:34: message", "byte 56: message"
  std::string text() const;
};

// A fault that was injected meanwhile, in the words of whoever did it: "kill -STOP 71". It serves
// people; no verdict rests on it.
struct FaultNote {
  EventNumber before = 0;  // the first event after it
  std::int64_t time_ns = 0;
  std::string text;
  bool heals = false;  // it ended an earlier fault
};

// Either a history or the first error, never both: nothing is judged after a malformed line.
struct HistoryFile {
  std::optional<History> history;
  ReadError error;     // meaningful when there is no history
  std::string format;  // which reader read it
  // How the projects that use this format understand fail, a nil read and so on; users override it.
  Semantics semantics;
  std::string header;                  // the first line as written, for formats that have one
  std::vector<FaultNote> faults = {};  // in their order, of formats that tell them
};

// A format that can be read. The table is in read_history.cpp; a new format is one row.
struct HistoryFormat {
  std::string_view name;
  std::string_view about;
  // Whether a file with this beginning is (very likely) of the format.
  bool (*looks_like)(std::string_view beginning);
  HistoryFile (*read)(ByteSource& bytes);  // for read_history() alone: it may throw
};

std::span<const HistoryFormat> history_formats();
// Whether read_history() accepts this name. `test` is AWDIT's name for `plume`, and accepted too.
bool is_history_format(std::string_view name);

// Reads a whole history. Without a format name it takes the first row that recognises the
// beginning; an unknown name or beginning is an error that lists the formats. `plume` also accepts
// the text of `polysi`, which Plume and AWDIT call so. Never throws on bad input (std::bad_alloc
// apart). Memory: the history, and a window of 256 KiB, or the longest line or token.
HistoryFile read_history(std::istream& input, std::string_view format = {});

// The rows of the table, one function per format. They throw the ReadError of bad input.
HistoryFile read_jsonl(ByteSource& bytes);
HistoryFile read_jepsen_edn(ByteSource& bytes);
HistoryFile read_jepsen_json(ByteSource& bytes);
HistoryFile read_porcupine(ByteSource& bytes);
HistoryFile read_jepsen_log(ByteSource& bytes);
HistoryFile read_call_return(ByteSource& bytes);
HistoryFile read_plume(ByteSource& bytes);
HistoryFile read_polysi(ByteSource& bytes);
HistoryFile read_dbcop(ByteSource& bytes);
HistoryFile read_dbcop_json(ByteSource& bytes);
HistoryFile read_dbcop_text(ByteSource& bytes);
HistoryFile read_cobra(ByteSource& bytes);
HistoryFile read_viper(ByteSource& bytes);
HistoryFile read_operations(ByteSource& bytes);
HistoryFile read_polylin(ByteSource& bytes);
HistoryFile read_lanes(ByteSource& bytes);
HistoryFile read_schedule(ByteSource& bytes);

// How they are recognised where a few words do not tell.
bool looks_like_dbcop(std::string_view beginning);
bool looks_like_dbcop_json(std::string_view beginning);
bool looks_like_dbcop_text(std::string_view beginning);
bool looks_like_cobra(std::string_view beginning);
bool looks_like_viper(std::string_view beginning);
bool looks_like_operations(std::string_view beginning);
bool looks_like_polylin(std::string_view beginning);
bool looks_like_lanes(std::string_view beginning);
bool looks_like_schedule(std::string_view beginning);

}  // namespace ordeal::checkers
