// Reads dbcop's text format for hand-written histories. Each line holds one or more transactions of
// a session. In `[x:=1 y==0] [z==?]!`, the first transaction writes x and reads y, the second reads
// z as unwritten, and `!` marks it as aborted. `---` starts the next session and `//` starts a
// comment. Every variable is initially 0, unless a transaction writes 0 to it.

#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/register_transactions.hpp"
#include "checkers/text/utf8.hpp"

namespace ordeal::checkers {
namespace {

bool is_variable_character(char c) {
  return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
         static_cast<unsigned char>(c) >= 0x80;
}

// Skips blanks and returns true if the rest of the line is empty or a comment.
bool is_uninformative(TextCursor& line) {
  line.skip_blanks();
  return line.at_end() || line.take("//");
}

bool is_separator(TextCursor line) {
  const bool has_dashes = line.take_all('-');
  line.skip_blanks();
  return has_dashes && line.at_end();
}

void read_dbcop_step(LineScanner& line, RegisterTransactions& transactions) {
  const std::size_t start = line.at();
  const std::string_view name = line.take_while(is_variable_character);
  line.expect(!name.empty(), "expected a variable, such as in x:=1, x==1 or x==?");
  if (!is_utf8(name)) line.refuse_at(start, "the variable is not UTF-8");
  const Value variable = transactions.values().string(name);
  const bool is_read = line.take("==");
  line.expect(is_read || line.take(":="), "expected := or == after the variable");
  if (is_read && line.take('?')) return transactions.add(true, variable, Value::nil());
  const auto version = line.take_number<std::uint64_t>();
  line.expect(version.has_value(), "expected a version, an unsigned 64-bit integer");
  transactions.add(is_read, variable, transactions.number(*version));
}

}  // namespace

bool looks_like_dbcop_text(std::string_view beginning) {
  for (TextCursor text(beginning); !text.at_end(); text.take('\n')) {
    const std::string_view full = text.take_until("\n");
    TextCursor line(full.substr(0, full.size() - (full.ends_with('\r') ? 1 : 0)));
    if (is_uninformative(line) || is_separator(line)) continue;
    if (!line.take('[')) return false;
    line.skip_blanks();
    return !line.take_while(is_variable_character).empty() && (line.take(":=") || line.take("=="));
  }
  return false;
}

HistoryFile read_dbcop_text(ByteSource& bytes) {
  LineScanner line(bytes);
  RegisterTransactions transactions(bytes.size_hint());
  for (std::int64_t session = 0; line.next_line();) {
    if (is_uninformative(line)) continue;
    line.expect_newline();  // a trailing ! may have been truncated
    if (is_separator(line)) {
      ++session;
      continue;
    }
    for (; !line.at_end(); line.skip_blanks()) {
      line.expect(line.take('['), "expected [, which begins a transaction, or ---");
      for (line.skip_blanks(); !line.take(']');) {
        line.expect(!line.at_end(), "expected ], which ends the transaction");
        read_dbcop_step(line, transactions);
        line.expect(line.skip_blanks() || line.at_end() || line.peek() == ']',
                    "expected a blank or ], which ends the transaction");
      }
      transactions.end(Value::integer(session), !line.take('!'));
    }
  }
  return transactions.finish(Value::integer(0));
}

}  // namespace ordeal::checkers
