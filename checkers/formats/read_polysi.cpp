// Reads the text format of PolySI and Plume, with one read or write per line:
// `r(KEY,VALUE,SESSION,TXN)`. The transactions of a session are sequential, but lines of different
// sessions may interleave. Transaction -1 marks aborted operations. Every key is initially 0. There
// are no timestamps.

#include <map>
#include <vector>

#include "checkers/formats/line_scanner.hpp"
#include "checkers/formats/register_transactions.hpp"

namespace ordeal::checkers {
namespace {

struct PolysiSession {
  ValueIndex begun;          // the session's transactions; the last is open
  std::vector<Value> parts;  // micro-operations of the open transaction
};

// Consumes a number and the delimiter `close`. If `hashes` is not null, also accepts an unsigned
// 64-bit hash, as used for keys and values.
Value take_argument(LineScanner& line, std::string_view description, std::string_view close,
                    RegisterTransactions* hashes) {
  const auto number = line.take_integer();
  const auto hash = number || hashes == nullptr ? std::nullopt : line.take_number<std::uint64_t>();
  line.expect(number || hash, "expected ", description, ", a 64-bit integer");
  line.expect(line.take(close[0]), "expected '", close, "' after ", description);
  return number ? Value::integer(*number) : hashes->number(*hash);
}

}  // namespace

HistoryFile read_polysi(ByteSource& bytes) {
  constexpr Value kAborted = Value::integer(-1);
  LineScanner line(bytes);
  RegisterTransactions transactions(bytes.size_hint());
  std::map<Value, PolysiSession> sessions;
  while (line.next_line()) {
    if (line.at_end()) continue;
    const bool is_read = line.take("r(");
    line.expect(is_read || line.take("w("),
                "expected `r(KEY,VALUE,SESSION,TXN)` or `w(KEY,VALUE,SESSION,TXN)`");
    const Value key = take_argument(line, "the key", ",", &transactions);
    const Value value = take_argument(line, "the value", ",", &transactions);
    const Value name = take_argument(line, "the session", ",", nullptr);
    const Value transaction = take_argument(line, "the transaction", ")", nullptr);
    line.expect(line.at_end(), "expected the end of the line");
    const Value part = transactions.part(is_read, key, value);
    if (transaction == kAborted) {
      std::vector<Value> alone = {part};
      transactions.add_complete(name, false, alone);
      continue;
    }
    PolysiSession& session = sessions[name];
    const std::size_t begun = session.begun.size();
    const std::size_t position = session.begun.id_of(transaction);
    if (position + 1 < begun) {
      line.refuse_at(0, "transaction ", std::to_string(transaction.as_integer()), " of session ",
                     std::to_string(name.as_integer()),
                     " continues after the session's next transaction began");
    }
    if (position == begun) transactions.add_complete(name, true, session.parts);
    session.parts.push_back(part);
  }
  for (auto& [name, session] : sessions) transactions.add_complete(name, true, session.parts);
  return transactions.finish(Value::integer(0));
}

}  // namespace ordeal::checkers
