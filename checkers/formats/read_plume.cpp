// Reads the text format for weak isolation histories that AWDIT calls `test`. Each line is a read
// or write, `r KEY VALUE` or `w KEY VALUE`, with `-----` between transactions and `=====` between
// sessions. There are no timestamps. Each session is a process, and there is no real-time order
// between sessions.

#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/register_transactions.hpp"

namespace ordeal::checkers {

HistoryFile read_plume(ByteSource& bytes) {
  LineScanner line(bytes);
  RegisterTransactions transactions(bytes.size_hint());
  std::optional<TrailingToken> last_token;
  std::int64_t session = 0;
  while (line.next_line()) {
    line.skip_blanks();
    if (line.at_end()) continue;
    const std::size_t start = line.at();
    const char letter = line.peek();
    const bool is_rule = line.take_all('-') || line.take_all('=');
    const bool is_step = !is_rule && (line.take('r') || line.take('w'));
    if (!(line.skip_blanks() && is_step) && !(is_rule && line.at_end())) {
      line.refuse_at(start, "expected `r KEY VALUE`, `w KEY VALUE`, ----- or =====");
    }
    if (is_rule) {
      transactions.end(Value::integer(letter == '=' ? session++ : session));
      continue;
    }
    const Value key = line.integer("the key");
    line.expect(line.skip_blanks(), "expected a blank and the value");
    const std::size_t value_start = line.at();
    const Value value = line.integer("the value");
    line.expect_end();
    if (line.is_unterminated()) last_token = {line.position(value_start), key, value};
    transactions.add(letter == 'r', key, value);
  }
  transactions.end(Value::integer(session));
  HistoryFile file = transactions.finish();
  reject_if_truncated(*file.history, last_token);
  return file;
}

}  // namespace ordeal::checkers
