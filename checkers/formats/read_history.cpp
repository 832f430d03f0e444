#include "checkers/formats/read_history.hpp"

#include <algorithm>
#include <array>
#include <sstream>

#include "checkers/formats/initial_values.hpp"
#include "checkers/formats/reading.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {
namespace {

// Returns `text` without leading whitespace and EDN comments.
std::string_view without_comments(std::string_view text) {
  while (true) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n,"), text.size()));
    if (!text.starts_with(';')) return text;
    text.remove_prefix(std::min(text.find('\n'), text.size()));
  }
}

bool looks_like_jsonl(std::string_view beginning) {
  const std::string_view text = without_comments(beginning);
  return text.starts_with('{') && contains(text.substr(0, text.find('\n')), "\"format\"");
}

// Returns true if `text` starts with a tagged form, #_ or metadata. A # followed by a space is a
// comment.
bool begins_tagged_form(std::string_view text) {
  if (text.starts_with("^{") || text.starts_with("^:")) return true;
  return text.size() > 1 && text[0] == '#' &&
         (text[1] == '_' || (text[1] >= 'a' && text[1] <= 'z'));
}

bool looks_like_edn(std::string_view beginning) {
  std::string_view text = without_comments(beginning);
  if (text.starts_with('[') || text.starts_with('(')) text = without_comments(text.substr(1));
  if (text.empty() || text.starts_with(']') || text.starts_with(')')) return true;
  if (begins_tagged_form(text)) return true;
  text = text.starts_with('{') ? without_comments(text.substr(1)) : std::string_view();
  return text.starts_with(':');
}

// Detects the JSON accepted by Elle's command line: {"type": "invoke", "f": "txn", ...}, optionally
// in an array.
bool looks_like_jepsen_json(std::string_view beginning) {
  std::string_view text = without_comments(beginning);
  if (text.starts_with('[')) text = without_comments(text.substr(1));
  if (!text.starts_with('{')) return false;
  text = without_comments(text.substr(1));
  return text.starts_with('"') && contains(beginning, "\"type\"") &&
         (contains(beginning, "\"invoke\"") || contains(beginning, "\"ok\"") ||
          contains(beginning, "\":invoke\""));
}

bool looks_like_porcupine(std::string_view beginning) {
  return looks_like_edn(beginning) && contains(beginning, ":key ") &&
         (contains(beginning, ":f :get") || contains(beginning, ":f :put"));
}

// Jepsen and Elle histories have an :index. Those of Knossos and of early Jepsen do not.
bool looks_like_jepsen_edn(std::string_view beginning) {
  return looks_like_edn(beginning) && (contains(beginning, ":index ") ||
                                       contains(beginning, ":txn") || contains(beginning, "[:r "));
}

// Detects history.txt, even if copying it from a terminal turned tabs into spaces.
bool begins_with_event(std::string_view text) {
  text = without_comments(text);
  const std::string_view process = text.substr(0, text.find_first_of(" \t\n"));
  text = without_comments(text.substr(process.size()));
  return !process.empty() && (text.starts_with(":invoke") || text.starts_with(":info"));
}

bool looks_like_jepsen_log(std::string_view beginning) {
  return contains(beginning, "jepsen.") || contains(beginning, "\t:invoke\t:") ||
         begins_with_event(beginning);
}

bool looks_like_call_return(std::string_view beginning) {
  return contains(beginning, "# @object ") || contains(beginning, "[1] call ");
}

bool looks_like_plume(std::string_view beginning) {
  const std::string_view line = beginning.substr(0, beginning.find('\n'));
  return line.starts_with("r ") || line.starts_with("w ") || line.starts_with("-----") ||
         line.starts_with("=====");
}

bool looks_like_polysi(std::string_view beginning) {
  return beginning.starts_with("r(") || beginning.starts_with("w(");
}

// Magic numbers of containers and encodings that often hold a history, each with advice for the
// user.
constexpr std::string_view kUtf16 =
    "the file is UTF-16, not UTF-8: iconv -f UTF-16 -t UTF-8 FILE | sim check -";
constexpr std::pair<std::string_view, std::string_view> kContainers[] = {
    {"\x1F\x8B", "the file is compressed by gzip: gunzip -c FILE | sim check -"},
    {"\x28\xB5\x2F\xFD", "the file is compressed by zstd: zstd -dc FILE | sim check -"},
    {"PK\x03\x04", "the file is a zip archive: unpack it first"},
    {"JEPSEN",
     "this is the binary store of a Jepsen test: take the history.edn or history.txt that Jepsen "
     "writes beside it"},
    {"\xFF\xFE", kUtf16},
    {"\xFE\xFF", kUtf16}};

// Formats are tried in this order, the most distinctive first.
constexpr std::array kFormats = {
    HistoryFormat{"jsonl",
                  "native JSON Lines: {\"format\":\"sim-history\",...}, then one event per line",
                  &looks_like_jsonl, &read_jsonl, true},
    HistoryFormat{"viper", "Viper: a folder of logs J1.log, ..., of {:value [[:w KEY VALUE true]]}",
                  &looks_like_viper, &read_viper},
    HistoryFormat{"operations",
                  "generic: {\"client\":1,\"call\":12.5,\"return\":13.1,...}, or a table",
                  &looks_like_operations, &read_operations},
    HistoryFormat{"porcupine",
                  "Porcupine's key-value logs: EDN maps, get, put and append of a :key",
                  &looks_like_porcupine, &read_porcupine, true},
    HistoryFormat{"jepsen-edn", "Jepsen, Maelstrom, Elle: EDN maps with an :index",
                  &looks_like_jepsen_edn, &read_jepsen_edn, true},
    HistoryFormat{"jepsen-json", "the same as JSON: objects with type, process, f and value",
                  &looks_like_jepsen_json, &read_jepsen_json, true},
    HistoryFormat{"knossos-edn", "Knossos: EDN maps without an :index", &looks_like_edn,
                  &read_jepsen_edn, true},
    HistoryFormat{"jepsen-log", "Jepsen's text: history.txt, or INFO jepsen.util lines in a log",
                  &looks_like_jepsen_log, &read_jepsen_log, true},
    HistoryFormat{"polylin", "PolyLin, Fptlin: # queue, then enq VALUE START END",
                  &looks_like_polylin, &read_polylin},
    HistoryFormat{"call-return", "LiMo: [1] call enq(7), [1] return", &looks_like_call_return,
                  &read_call_return},
    HistoryFormat{"plume", "AWDIT's test: r KEY VALUE, w KEY VALUE, -----, =====; no real time",
                  &looks_like_plume, &read_plume},
    HistoryFormat{"polysi", "Plume, PolySI, AWDIT's plume: r(KEY,VALUE,SESSION,TXN); initially 0",
                  &looks_like_polysi, &read_polysi},
    HistoryFormat{"dbcop", "dbcop, PolySI, AWDIT: history.bincode; values begin at 0",
                  &looks_like_dbcop, &read_dbcop},
    HistoryFormat{"dbcop-json", "dbcop: sessions of {\"events\":[...],\"committed\":true}",
                  &looks_like_dbcop_json, &read_dbcop_json},
    HistoryFormat{"dbcop-text", "dbcop: [x:=1 y==0] [x==?]!, --- between sessions",
                  &looks_like_dbcop_text, &read_dbcop_text},
    HistoryFormat{"cobra", "Cobra, PolySI: a folder of logs T0.log, T1.log, ..., one per session",
                  &looks_like_cobra, &read_cobra},
    HistoryFormat{"lanes", "handwritten: wx1 rx3 | wx3 rx1, or [wx1 ry0] | [wy3 rx0]; initially 0",
                  &looks_like_lanes, &read_lanes},
    HistoryFormat{"schedule", "textbook notation: r1[x=50] w1[x=10] r2[x=10] c2 a1",
                  &looks_like_schedule, &read_schedule},
};

constexpr std::string_view kAwditsOwn = "test";

// Returns the format called `name` or, if `name` is empty, the first format that recognizes the
// input. Throws if there is none.
const HistoryFormat& format_of(const ByteSource& bytes, std::string_view name) {
  const std::string_view beginning = without_comments(bytes.window()).substr(0, kFormatSniffBytes);
  // The first bytes of a binary dbcop file can resemble any text format.
  if (name.empty() && looks_like_dbcop(bytes.window())) name = "dbcop";
  if (name != "dbcop") {
    if (beginning.empty() && bytes.is_complete()) TextPosition{}.refuse("the file is empty");
    for (const auto& [first_bytes, advice] : kContainers) {
      if (bytes.window().starts_with(first_bytes)) TextPosition{}.refuse(advice);
    }
  }
  // AWDIT's `plume` is the text written by Plume and PolySI (our `polysi`), and its `test` is our
  // `plume`.
  if (name == "plume" && looks_like_polysi(beginning)) name = "polysi";
  if (name == kAwditsOwn) name = "plume";
  std::string names;
  for (const HistoryFormat& candidate : kFormats) {
    if (name.empty() ? candidate.looks_like(beginning) : candidate.name == name) return candidate;
    names.append(names.empty() ? "; formats: " : ", ").append(candidate.name);
  }
  if (name.empty())
    TextPosition{}.refuse("the beginning of the file matches no known format", names);
  TextPosition{}.refuse("no history format is called \"", name, "\"", names);
}

}  // namespace

std::string ReadError::text() const {
  if (byte) return "byte " + std::to_string(*byte) + ": " + message;
  if (line == 0) return message;
  return std::to_string(line) + ':' + std::to_string(column) + ": " + message;
}

std::span<const HistoryFormat> history_formats() { return kFormats; }

bool is_history_format(std::string_view name) {
  return name == kAwditsOwn ||
         std::ranges::find(kFormats, name, &HistoryFormat::name) != std::ranges::end(kFormats);
}

const HistoryFormat* detect_format(std::string_view contents, std::string_view format) {
  std::istringstream input{std::string(contents)};
  try {
    return &format_of(ByteSource(input), format);
  } catch (const ReadError&) {
    return nullptr;
  }
}

HistoryFile read_history(std::istream& input, std::string_view format, HistoryObserver* observer) {
  ByteSource bytes(input, observer);
  HistoryFile file;
  std::string_view name;
  try {
    const HistoryFormat& chosen = format_of(bytes, format);
    name = chosen.name;
    file = chosen.read(bytes);
  } catch (const ReadError& error) {
    file.error = error;
  }
  file.format = name;
  if (file.history && !file.semantics.is_initial_specified &&
      find_initial_values(*file.history, FirstReads::never_written) > 0) {
    file.semantics.initial_of_keys = &file.history->initial_values();
  }
  return file;
}

}  // namespace ordeal::checkers
