#pragma once
// The line protocol of client programs: one request line, one response line.
//
//   read x           ok 17          a value, or `nil` if the key is absent
//   write x 17       ok
//   cas x 17 23      ok             or `fail` if the value was not 17
//   read s           ok [17 23]     of a set: all its elements
//   txn r x w y 17   ok 23          the results of the reads, in order: values, `nil` or [lists]
//   enqueue q 17     ok
//   dequeue q        ok 17          or `nil` from an empty queue
//   acquire l        ok 5           with the lock's fencing token, if it has one
//   release l        ok
//   send k 17        ok 4           with the message's offset in log k, if it is known
//   poll k 4         ok 4 17 5 23   the offset and value of messages from offset 4 on; `ok []`
//   generate id      ok 17          a number, or any other single token
//   transfer a b 5   ok             or `fail` if account a has less than 5
//   read a b c       ok 95 105 100  the balances of these accounts
//   put x 17         ok 5           of the `watch` workload: the revision of the change
//   del x            ok 6           or `ok 0` if the key was absent
//   watch x 5        ok [5 x 17] [6 x nil] [8]   the events from revision 5 on, with the key `all`
//                                   for every key; [8] reports progress; `fail compacted 7` gives
//                                   the oldest revision that is left
//   ANY COMMAND      ok ANY TEXT    in the `commands` workload
//
// In a scenario with text values, a register's value is one token as from line_token(), such as
// `write x "v17"`, and the response to a read returns that token: `ok "v17"`.
//
// `fail` means that the operation never takes effect. After any other response, or none, it is
// indeterminate. An optional ` @` suffix names the serving node: `ok 17 @n2`.

#include <optional>
#include <string>
#include <string_view>

#include "checkers/history/history.hpp"
#include "protocols/api/operation.hpp"

namespace ordeal::tools {

/// Formats `value` like Value::to_text(), but without spaces: "a\x20b", [1,"c"].
std::string line_token(const protocols::Value& value);

/// Returns the request line without a newline.
std::string request_line(checkers::HistoryBuilder& history, const checkers::Invocation& invocation,
                         const protocols::Operation& operation);

/// Parses a response line. A malformed line is an indeterminate outcome with the line as its error.
/// A generated id that is not a number is returned in `error` of an ok outcome without a value.
/// If `has_text_values` is true, a read may return any protocols::Value.
protocols::Outcome parse_response(const protocols::Operation& operation,
                                  checkers::Function function, std::string_view line,
                                  bool has_text_values = false);

/// Returns the operation that a request line of `workload` stands for. Returns nothing if the line
/// is malformed, deletes a register, or belongs to the `queue`, `lock` or `commands` workload.
std::optional<protocols::Operation> parse_request(const std::string& line,
                                                  std::string_view workload);

/// Returns the response line, without a newline, for an operation of parse_request() or a user's
/// command. A refusal is a bare `fail`, as a recorder expects, unless `explains_refusal` is true.
std::string response_line(const protocols::Operation& operation, const protocols::Outcome& outcome,
                          bool explains_refusal = false);

/// Returns true if `operation` moves money between two accounts of the bank workload.
bool is_bank_transfer(const protocols::Operation& operation);

/// Returns true if `operation` changes no data, so that a read-only replica can serve it.
bool is_read_only(const protocols::Operation& operation);

/// Returns the refusal of a request that the data does not allow, such as a duplicate key. Its
/// response is `fail precondition: REASON`.
protocols::Outcome failed_precondition(const std::string& reason);
/// Returns true if the error of `outcome` has that form. The reason is optional.
bool is_failed_precondition(const protocols::Outcome& outcome);

}  // namespace ordeal::tools
