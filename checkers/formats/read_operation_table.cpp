// Reads a table with one operation per row and a header that names the columns:
//   client,call,return,op,key,input,output,outcome
//   1,12.5,13.1,write,x,3,,ok
// Cells are separated by commas, semicolons or tabs, and may be quoted.

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/formats/operation_records.hpp"

namespace ordeal::checkers {
namespace {

struct Cell {
  std::string text;
  std::size_t start = 0;  // byte offset in the line
  bool is_quoted = false;
};

std::vector<Cell> cells_of(std::string_view line, char separator) {
  std::vector<Cell> cells(1);
  bool in_quotes = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    if (c == '"' && in_quotes && line.substr(at + 1).starts_with('"')) {
      cells.back().text += line[++at];
    } else if (c == '"' && (in_quotes || cells.back().text.empty())) {
      in_quotes = !in_quotes;
      cells.back().is_quoted = true;
    } else if (c == separator && !in_quotes) {
      cells.push_back({"", at + 1});
    } else {
      cells.back().text += c;
    }
  }
  return cells;
}

struct TableHeader {
  explicit TableHeader(std::string_view line) {
    if (const std::size_t at = line.find_first_of(",;\t"); at != line.npos) separator = line[at];
    for (const Cell& cell : cells_of(line, separator)) {
      const OperationField field_id = columns.emplace_back(field_named(cell.text)).field_id;
      has_function_column = has_function_column || field_id == OperationField::function ||
                            field_id == OperationField::type;
      if (field_id != OperationField::ignored) ++known;
    }
  }

  char separator = ',';
  std::vector<FieldName> columns;
  std::size_t known = 0;  // number of recognized columns
  bool has_function_column = false;
};

// Parses a cell as nil, a JSON list, an integer or a string.
Value value_of(const Cell& cell, TextPosition position, EdnScanner& scanner,
               const ValueAccessor& accessor) {
  if (is_one_of(" None null nil NULL ", cell.text) || (cell.text.empty() && !cell.is_quoted))
    return Value::nil();
  if (!cell.text.starts_with('[')) return accessor.integer_or_string(cell.text);
  scanner.restart(cell.text, position);
  const Value list = scanner.value();
  if (!scanner.at_end()) scanner.position().refuse("expected the end of the cell");
  return list;
}

}  // namespace

// The header must have at least three recognized columns, including the function, and no character
// that starts an EDN form.
bool looks_like_operation_table(std::string_view beginning) {
  TextCursor text(beginning);
  text.take_while([](char c) { return c == '\r' || c == '\n'; });
  const std::string_view line = text.take_until("\r\n");
  if (line.find_first_of("{}[]():") != line.npos) return false;
  const TableHeader header(line);
  return header.has_function_column && header.known >= 3;
}

std::optional<TrailingToken> read_operation_table(ByteSource& bytes,
                                                  OperationRecordBuilder& operations) {
  LineScanner line(bytes);
  EdnScanner scanner(nullptr, operations.values(), Notation::cell);
  std::optional<TableHeader> header;
  std::optional<TrailingToken> last_token;
  while (line.next_line()) {
    if (std::ranges::all_of(line.text(), is_blank)) continue;
    line.expect_utf8();
    if (!header) {
      line.expect(header.emplace(line.text()).has_function_column,
                  "expected the names of the columns, such as client,call,return,op,key,input");
      continue;
    }
    const std::vector<Cell> cells = cells_of(line.text(), header->separator);
    if (cells.size() != header->columns.size()) {
      line.refuse_at(line.text().size(), "expected ", std::to_string(header->columns.size()),
                     " cells, as the header has, found ", std::to_string(cells.size()));
    }
    ParsedOperation& operation = operations.begin(line.position(0));
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const TextPosition position = line.position(cells[i].start);
      operation.set_field(header->columns[i],
                          value_of(cells[i], position, scanner, {operations.values()}), position);
    }
    // The last cell of an unterminated line may be a truncated time or value.
    const OperationField last =
        line.is_unterminated() ? header->columns.back().field_id : OperationField::ignored;
    if (last == OperationField::return_ || last == OperationField::duration)
      operations.allow_truncated_time();
    if ((last == OperationField::input || last == OperationField::output ||
         last == OperationField::value) &&
        !operation.field(last).value.is_list()) {
      last_token = {line.position(cells.back().start), Value::nil(), operation.field(last).value};
    }
    operations.end();
  }
  return last_token;
}

}  // namespace ordeal::checkers
