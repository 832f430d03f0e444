#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "checkers/core/value.hpp"

namespace ordeal::checkers {

/// Parses a token that starts like a number, following Clojure's reader. Integers that fit in 64
/// bits (+7, 7N, 0x1F, 2r101, 14/2) become integer values. Other numbers become strings in a
/// canonical form, so that equal numbers compare equal: larger integers lose the + sign and N
/// suffix, 0.1 equals 1e-1, 1/2 equals 2/4, and 1.5M equals 1.50M but not 1.5. A token that is not
/// a number or is out of range is kept verbatim as a string.
///
/// Returns nullopt for an integer with a leading 0, which EDN forbids and Clojure reads as octal.
std::optional<Value> edn_number(std::string_view token, ValuePool& pool);

/// Decodes the contents of an EDN or JSON string literal, given without its quotes. Returns nullopt
/// on an invalid escape or an unpaired surrogate.
std::optional<std::string> edn_string(std::string_view raw);

/// Decodes the Clojure character literal \name, such as \a, \newline, \u0041 or \o101. Returns
/// nullopt if there is no such character.
/// REQUIRES: `name` is valid UTF-8.
std::optional<std::string> edn_character(std::string_view name);

}  // namespace ordeal::checkers
