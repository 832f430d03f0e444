#include "tools/backends/containers/variables.hpp"

#include <algorithm>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kWhiteSpace = " \t\r\n";

Error syntax_failure(std::string message) { return {ExitCode::invalid_file, std::move(message)}; }

// Removes at most `length` characters from the start of `text`, and returns them.
std::string_view take_prefix(std::string_view& text, std::size_t length) {
  const std::string_view prefix = text.substr(0, length);
  text.remove_prefix(prefix.size());
  return prefix;
}

std::string take_variable_name(std::string_view& text) {
  if (text.empty() || (!is_letter(text[0]) && text[0] != '_')) return "";
  std::size_t length = 0;
  while (length < text.size() && is_word_character(text[length], "_")) ++length;
  return std::string(take_prefix(text, length));
}

// Returns the position of the brace that closes the one at the start of `text`, or npos.
std::size_t closing_brace(std::string_view text) {
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '{') ++depth;
    if (text[i] == '}' && --depth == 0) return i;
  }
  return std::string_view::npos;
}

// Removes the first word of `text`, and returns it without its quotes.
Result<std::string> take_shell_word(std::string_view& text, Interpolator* variables) {
  std::string word;
  char quote = 0;
  while (!text.empty() && (quote != 0 || !kWhiteSpace.contains(text[0]))) {
    if (text[0] == '$' && quote != '\'' && variables != nullptr) {
      const std::string value = ORDEAL_TRY(variables->take_reference(text));
      word += value;
      continue;
    }
    const char c = take_prefix(text, 1)[0];
    if (c == '\\' && (quote == 0 || (quote == '"' && text.find_first_of("\"\\$`\n") == 0))) {
      const std::string_view escaped = take_prefix(text, 1);
      if (escaped != "\n") word += escaped;
    } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else {
      word += c;
    }
  }
  if (quote != 0) return syntax_failure(std::string("the quote ") + quote + " is never closed");
  return word;
}

// Returns the replacement of a backslash and `c` within `quote`, or nullopt if both are literal.
std::optional<std::string> env_escape(char c, char quote) {
  if (c == quote) return std::string(1, c);
  if (quote == '\'') return c == '\\' ? std::optional<std::string>("\\\\") : std::nullopt;
  if (c == '$') return "$$";
  const std::size_t index = std::string_view("nrt\\").find(c);
  if (index == std::string_view::npos) return std::nullopt;
  return std::string(1, "\n\r\t\\"[index]);
}

// Removes a quoted value and the rest of its last line from `text`.
Result<std::string> take_quoted_env_value(std::string_view& text) {
  const char quote = take_prefix(text, 1)[0];
  std::string value;
  while (!text.empty() && text[0] != quote) {
    const char c = take_prefix(text, 1)[0];
    if (const auto escape =
            c == '\\' && !text.empty() ? env_escape(text[0], quote) : std::nullopt) {
      value += *escape;
      text.remove_prefix(1);
    } else {
      value.append(c == '$' && quote == '\'' ? 2 : 1, c);
    }
  }
  if (text.empty()) return syntax_failure(std::string("the quote ") + quote + " is never closed");
  const std::string_view rest = without_blanks(take_prefix(text, text.find('\n')).substr(1));
  if (!rest.empty() && rest[0] != '#')
    return syntax_failure("text follows the closing quote: quote the whole value");
  return value;
}

}  // namespace

std::optional<std::string> find_variable(const VariableList& variables, const std::string& name) {
  const auto found = std::ranges::find(variables, name, &VariableList::value_type::first);
  return found == variables.end() ? std::nullopt : std::optional(found->second);
}

std::string escape_placeholders(const std::string& text) {
  std::string escaped;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool may_open = text[at] == '{' && !escaped.ends_with('$') &&
                          (is_letter(text[at + 1]) || text[at + 1] == '_');
    escaped += may_open ? "{lbrace}" : text.substr(at, 1);
  }
  return escaped;
}

void assign_variable(VariableList& variables, const std::string& name, std::string value) {
  const auto found = std::ranges::find(variables, name, &VariableList::value_type::first);
  if (found == variables.end()) {
    variables.emplace_back(name, std::move(value));
  } else {
    found->second = std::move(value);
  }
}

Result<std::string> Interpolator::expand(std::string_view text) {
  std::string expanded;
  for (;;) {
    expanded += take_prefix(text, text.find('$'));
    if (text.empty()) return expanded;
    const std::string value = ORDEAL_TRY(take_reference(text));
    expanded += value;
  }
}

Result<std::string> Interpolator::take_reference(std::string_view& text) {
  text.remove_prefix(1);
  if (text.starts_with('$')) return std::string(take_prefix(text, 1));
  if (!text.starts_with('{')) {
    const std::string name = take_variable_name(text);
    return name.empty() ? std::string("$") : value_or_empty(name);
  }
  const std::size_t end = closing_brace(text);
  if (end == text.npos) return syntax_failure("a ${ is never closed: add }, or write $$ for a $");
  return expand_braces(take_prefix(text, end + 1).substr(1, end - 1));
}

Result<std::string> Interpolator::expand_braces(std::string_view body) {
  const std::string written = "${" + std::string(body) + '}';
  const std::string name = take_variable_name(body);
  if (!name.empty() && body.empty()) return value_or_empty(name);
  const bool has_colon = body.starts_with(':');
  if (has_colon) body.remove_prefix(1);
  if (name.empty() || body.find_first_of("-+?") != 0) {
    return syntax_failure(written +
                          " is malformed: write ${NAME} or ${NAME:-default}, or $$ for a $");
  }
  const char operation = take_prefix(body, 1)[0];
  const std::optional<std::string> value = lookup_(name);
  const bool is_set = value && !(has_colon && value->empty());
  if (operation == '+') return is_set ? expand(body) : std::string();
  if (is_set) return *value;
  if (operation == '-') return expand(body);
  const std::string reason = ORDEAL_TRY(expand(body));
  return syntax_failure("the variable " + name + " is required" +
                        (reason.empty() ? "" : " (" + reason + ')') +
                        ": set it in the environment or in .env");
}

std::string Interpolator::value_or_empty(const std::string& name) {
  const std::optional<std::string> value = lookup_(name);
  if (!value) unset_names_.push_back(name);
  return value.value_or("");
}

Result<std::vector<std::string>> split_shell_words(std::string_view text, Interpolator* variables) {
  std::vector<std::string> words;
  for (;;) {
    take_prefix(text, text.find_first_not_of(kWhiteSpace));
    if (text.empty()) return words;
    if (text.starts_with("\\\n")) {
      text.remove_prefix(2);
      continue;
    }
    std::string word = ORDEAL_TRY(take_shell_word(text, variables));
    words.push_back(std::move(word));
  }
}

std::string_view without_blanks(std::string_view text) {
  take_prefix(text, text.find_first_not_of(kWhiteSpace));
  return text.substr(0, text.find_last_not_of(kWhiteSpace) + 1);
}

bool skip_to_env_entry(std::string_view& text) {
  for (;;) {
    take_prefix(text, text.find_first_not_of(kWhiteSpace));
    if (!text.starts_with('#')) return !text.empty();
    take_prefix(text, text.find('\n'));
  }
}

Result<EnvFileEntry> take_env_entry(std::string_view& text) {
  if (text.starts_with("export ")) take_prefix(text, text.find(' '));
  const std::string name(without_blanks(take_prefix(text, text.find_first_of("=:\n"))));
  if (name.empty() || !has_only_word_characters(name, "_.-[]")) {
    return syntax_failure("this line is not an assignment: write NAME=value");
  }
  if (text.empty() || take_prefix(text, 1) == "\n") return EnvFileEntry{name, std::nullopt};
  if (const std::size_t start = text.find_first_not_of(" \t");
      start != text.npos && (text[start] == '"' || text[start] == '\'')) {
    text.remove_prefix(start);
    std::string value = ORDEAL_TRY(take_quoted_env_value(text));
    return EnvFileEntry{name, std::move(value)};
  }
  const std::string_view line = take_prefix(text, text.find('\n'));
  const std::size_t comment = std::min(line.find(" #"), line.find("\t#"));
  return EnvFileEntry{name, std::string(without_blanks(line.substr(0, comment)))};
}

}  // namespace ordeal::tools
