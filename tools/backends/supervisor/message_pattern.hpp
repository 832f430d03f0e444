#pragma once
// Reduces an error message to the words that do not vary between its occurrences.

#include <cstddef>
#include <string>
#include <string_view>

namespace ordeal::tools {

/// Returns the beginning of the last line of `output` that is not empty.
std::string last_line(std::string_view output);

/// Returns the first constant words of `line`, and of its last clause.
std::string message_pattern(const std::string& line, std::size_t words_max = 4);

/// Returns message_pattern() for the last line of `output`, unless that is a routine log message.
/// It distinguishes the fatal errors of one function, or of a script without a stack.
std::string exit_message_pattern(std::string_view output);

}  // namespace ordeal::tools
