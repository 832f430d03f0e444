// Reads histories of concurrent objects in PolyLin's format: one operation per line, with its call
// and return times but no client. A removal from an empty object has the value -1.
//   # queue
//   enq 1 495500 878870
//   deq -1 663507 2411943
// Also reads the format of its successor Fptlin, which starts with the client: 0 495500 878870 ENQ
// 1.

#include <span>

#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/operation_records.hpp"
#include "checkers/text/utf8.hpp"

namespace ordeal::checkers {
namespace {

constexpr OperationField kPolyLinOrder[] = {OperationField::function, OperationField::value,
                                            OperationField::call, OperationField::return_};
constexpr OperationField kFptlinOrder[] = {OperationField::client, OperationField::call,
                                           OperationField::return_, OperationField::function,
                                           OperationField::value};

Value read_polylin_token(LineScanner& line, OperationField field_id, ValuePool& pool) {
  const std::size_t start = line.at();
  const std::string_view token = line.take_until(" \t");
  const auto number = number_in<std::int64_t>(token);
  if (field_id == OperationField::function) {
    if (token.empty() || number || !is_utf8(token))
      line.refuse_at(start, "expected a method, such as enq");
    return pool.string(token);
  }
  if (!number)
    line.refuse_at(start,
                   "expected a whole number: an operation is a line `METHOD VALUE START END`");
  return field_id == OperationField::value && number == -1 ? Value::nil() : Value::integer(*number);
}

}  // namespace

bool looks_like_polylin(std::string_view beginning) {
  TextCursor line(TextCursor(beginning).take_until("\r\n"));
  if (!line.take('#')) return false;
  line.skip_blanks();
  if (!line.take("queue") && !line.take("stack")) return false;
  line.skip_blanks();
  return line.at_end();
}

HistoryFile read_polylin(ByteSource& bytes) {
  LineScanner line(bytes);
  OperationRecordBuilder operations;
  while (line.next_line()) {
    line.skip_blanks();
    if (line.at_end() || line.peek() == '#') continue;
    ParsedOperation& operation = operations.begin(line.position(line.at()));
    for (const OperationField field_id :
         is_digit(line.peek()) ? kFptlinOrder : std::span<const OperationField>(kPolyLinOrder)) {
      const TextPosition position = line.position(line.at());
      operation.set_field({field_id}, read_polylin_token(line, field_id, operations.values()),
                          position);
      line.skip_blanks();
    }
    line.expect_end();
    if (line.is_unterminated()) operations.allow_truncated_time();
    operations.end();
  }
  return operations.finish();
}

}  // namespace ordeal::checkers
