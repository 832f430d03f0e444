#pragma once

#include <string>

#include "checkers/core/verdict.hpp"
#include "checkers/formats/read_history.hpp"

namespace ordeal::checkers::testing {

// Parses `text` and returns the result, which may be an error.
HistoryFile read_text(const std::string& text, std::string_view format = {});

// Parses `text` and returns its history. Fails the test on a parse error.
History history_read(const std::string& text, std::string_view format = {});

// Parses `text` and returns one line per operation, such as "c1 cas x 3 -> 7 ok" or "c1 txn [...] =
// [...]". The result follows "=". A trailing "?" marks an indeterminate operation and "!" a failed
// one.
std::string operations_read(const std::string& text, std::string_view format = {});

// Parses `text`, which must be well formed, and returns its linearizability verdict under the
// semantics of its format.
Verdict verdict_read(const std::string& text);

// Parses malformed `text` and returns the error message. The last '@' in `text` marks the expected
// error location and is removed before parsing. Without a marker, the error must refer to the whole
// file.
std::string error_read(std::string text, std::string_view format = {});

}  // namespace ordeal::checkers::testing
