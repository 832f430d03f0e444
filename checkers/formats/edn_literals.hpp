#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "checkers/history/value.hpp"

namespace ordeal::checkers {

// The value that Clojure sees in a word that begins like a number. Whole numbers of 64 bits are
// integers: +7, 7N, 0x1F, 2r101, 14/2. Others are texts, the same for the same number: digits
// without a sign + and an N; 0.1 and 1e-1; 1/2 and 2/4; 1.5M and 1.50M, which is no 1.5. What is no
// number, or beyond all bounds, stays as it is written.
//
// Returns nullopt for a whole number with a leading 0: EDN has none, and Clojure reads it as octal.
std::optional<Value> edn_number(std::string_view word, ValuePool& pool);

// Decodes a string literal of EDN or JSON, without its quotes. Returns nullopt if an escape is
// invalid, or half of a surrogate pair.
std::optional<std::string> edn_string(std::string_view raw);

// The character that Clojure writes as \name: \a, \newline, \u0041, \o101. Requires: UTF-8.
std::optional<std::string> edn_character(std::string_view name);

}  // namespace ordeal::checkers
