#pragma once
// Reduces an error message to the words that do not vary between its occurrences.

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace ordeal::tools {

/// Returns the beginning of the last line of `output` that is not empty.
std::string last_line(std::string_view output);

/// Returns the first constant words of `line`, and of its last clause.
std::string message_pattern(const std::string& line, std::size_t words_max = 4);

/// Returns `line` with a digit in place of each name, such as that of a user, so that
/// message_pattern() omits it. A name is a single word that `program_text` lacks. Several such
/// words, or a capitalized one, may be the message of a library. `line` is unchanged unless a
/// phrase of it is in that text. REQUIRES: `program_text` is in lower case.
std::string without_values(const std::string& line, std::string_view program_text);

/// Applies without_values() to a line.
using ValueMask = std::function<std::string(const std::string& line)>;

/// Returns message_pattern() for the last line of `output`, unless that is a routine log message.
/// It distinguishes the fatal errors of one function, or of a script without a stack.
std::string exit_message_pattern(std::string_view output, const ValueMask& mask = {});

/// Returns the source location that an error message gives, or else the request of HTTP or the name
/// that has failed. A general handler prints the same words for all such errors. Unless `line`
/// `is_message` for certain, only the location of Perl's `die` counts. The result may be empty.
std::string site_in_message(const std::string& line, bool is_message);

}  // namespace ordeal::tools
