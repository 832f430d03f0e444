#include "tools/backends/servers/test_sources.hpp"

#include <algorithm>
#include <filesystem>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the words of `text` between single spaces. Minitest joins them with underscores.
std::string words_of(const std::string& text) {
  static const LogPattern separator("[[:punct:][:space:]]+");
  return separator.replace_all(' ' + text + ' ', " ");
}

// Generators such as ddt append an index and the arguments to the name of a method.
bool declares_function(const std::string& line, const std::string& name) {
  static const LogPattern definition("(def|class) +([A-Za-z0-9_]+)"),
      function("([A-Za-z0-9_]+)(\\[.*)?$"), index("^(_[0-9].*)?$");
  const std::vector<std::string> defined = definition.groups(line);
  const std::optional<std::string> wanted = defined.empty() ? std::nullopt : function.match(name);
  return wanted && wanted->starts_with(defined[2]) &&
         index.match(wanted->substr(defined[2].size()));
}

// A title is the first argument of a call such as it(), or of the one that it.each() returns. Of
// one with placeholders, only the beginning is known.
bool declares_title(std::string text, const std::string& name_words) {
  static const LogPattern call(
      "((^|[^A-Za-z0-9_])(it|its|test|specify|example|scenario|should)(\\.[A-Za-z]+)*[ (]|[)`]\\()"
      " *(\"(([^\"\\]|\\\\.)*)\"|'(([^'\\]|\\\\.)*)'|`([^`]*)`)( *\\+)?"),
      placeholder("(%[a-z#]|[$#][{]|\\$[a-z#]).*");
  for (std::vector<std::string> parts; !(parts = call.groups(text)).empty();) {
    const std::string title = parts[6] + parts[8] + parts[10];
    const std::string words = words_of(placeholder.replace_all(title, ""));
    const bool is_generated = placeholder.match(title) || !parts[11].empty();
    if (is_generated ? name_words.find(words.substr(0, words.size() - 1)) != std::string::npos
                     : words != " " && name_words.ends_with(words))
      return true;
    text.erase(0, text.find(parts[0]) + parts[0].size());
  }
  return false;
}

bool declares(const std::string& source, const std::string& name) {
  // The title is computed, or RSpec derives it from the matcher.
  static const LogPattern unknown_title(
      "(^|[^A-Za-z0-9_.])((it|specify|test) ?\\( *[A-Za-z_][^(),]*,|define_method|setattr\\()"),
      matcher(" (is expected|should) |example at ");
  constexpr std::size_t kLineBytesMax = 2'000;  // Longer ones are data, or minified code.
  const std::string name_words = words_of(name);
  const bool may_be_derived = matcher.match(name).has_value();
  std::string previous;
  for (const std::string& line : split_at(source, '\n')) {
    if (line.size() > kLineBytesMax) continue;
    if (declares_function(line, name) || unknown_title.match(line) ||
        declares_title(previous.ends_with('(') ? previous + line : line, name_words) ||
        (may_be_derived && line.find("it {") != line.npos))
      return true;
    previous = line;
  }
  return false;
}

}  // namespace

void TestSources::on_file_read(const std::string& path) {
  static const LogPattern source("\\.(pyc?|rb|[cm]?[jt]sx?)$"),
      library("/(node_modules|lib/python[0-9.]*|lib/ruby|gems|rubygems-integration|share/nodejs)/"),
      compiled("^(.*/)__pycache__/([^./]+)\\.[^/]*$");
  if (!source.match(path) || library.match(path)) return;
  const std::vector<std::string> parts = compiled.groups(path);
  paths_.insert(parts.empty() ? path : parts[1] + parts[2] + ".py");
}

// A file that cannot be loaded counts as a test.
bool TestSources::lacks_test(const std::string& name, const FileReader& read_file) const {
  return !paths_.empty() && std::ranges::none_of(paths_, [&](const std::string& path) {
    const std::string stem = std::filesystem::path(path).stem();
    return path.ends_with('/' + name) || name == stem || name.ends_with('.' + stem) ||
           declares(read_file(path).value_or(""), name);
  });
}

}  // namespace ordeal::tools
