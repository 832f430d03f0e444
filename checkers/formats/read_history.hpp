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
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// A parse error and its location. Lines and columns are 1-based, and columns count code points, as
/// editors do. Line 0 means that the error concerns the entire input, or a byte offset in a binary
/// input.
struct ReadError {
  std::uint64_t line = 0;
  std::uint64_t column = 0;
  std::string message;
  std::optional<std::uint64_t> byte = {};  ///< 0-based offset

  bool has_position() const { return line > 0 || byte.has_value(); }
  /// Formats the error as "12:34: message" or "byte 56: message".
  std::string text() const;
};

/// A fault injected during the recording, as described by the nemesis, e.g. "kill -STOP 71". It
/// appears in reports only and never affects a verdict.
struct RecordedFault {
  EventNumber before = 0;  ///< the first event after the fault
  std::int64_t time_ns = 0;
  std::string text;
  bool heals = false;  ///< true if it heals an earlier fault
};

/// The result of reading a history file: either a history or the first error, never both. A file
/// with a malformed line is not checked at all.
struct HistoryFile {
  std::optional<History> history;
  ReadError error;     ///< set if `history` is empty
  std::string format;  ///< name of the format used
  /// The conventions of the projects that use this format (meaning of fail, nil reads and so on).
  /// Users may override them.
  Semantics semantics;
  std::string header;                      ///< verbatim header line, if the format has one
  std::vector<RecordedFault> faults = {};  ///< in order, if the format records faults
};

/// Describes a supported input format. To add one, add an entry to the table in read_history.cpp.
struct HistoryFormat {
  std::string_view name;
  std::string_view about;
  /// Returns true if a file with this prefix is very likely in this format.
  bool (*looks_like)(std::string_view beginning);
  HistoryFile (*read)(ByteSource& bytes);  ///< may throw; use through read_history()
  bool is_streamable = false;              ///< the reader calls a HistoryObserver
};

std::span<const HistoryFormat> history_formats();
/// Returns true if read_history() accepts `name`. This includes `test`, AWDIT's name for `plume`.
bool is_history_format(std::string_view name);

/// Reads a complete history. If `format` is empty, uses the first format that recognizes the start
/// of the input. An unknown name or unrecognized input yields an error that lists the formats.
/// `plume` also accepts `polysi` text, which Plume and AWDIT call by that name.
///
/// Bad input is reported in HistoryFile::error; only std::bad_alloc may be thrown. Besides the
/// history, memory use is a window of 256 KiB, or of the longest line or token.
///
/// With an `observer`, events are parsed as soon as they arrive. Pass a `format` then, because the
/// first bytes to arrive may be too few to detect it.
HistoryFile read_history(std::istream& input, std::string_view format = {},
                         HistoryObserver* observer = nullptr);

/// Returns the format that read_history() would use for a file with these contents, or null if it
/// would report an error. Only the first kFormatSniffBytes after any leading comments matter.
const HistoryFormat* detect_format(std::string_view contents, std::string_view format = {});

/// One reader per format. Each throws ReadError on bad input.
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

/// Detectors for the formats that a few keywords cannot identify.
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
