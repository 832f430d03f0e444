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

// A class, or a block such as describe() with a constant title.
struct Group {
  std::size_t indent;
  std::string title;
  bool is_class;
};

// Makes `groups` those that enclose `line`, judging by its indentation.
void enter_line(const std::string& line, std::vector<Group>& groups) {
  static const LogPattern block(
      "^[ \t]*(RSpec\\.)?(describe|context|suite)[ (] *(\"([^\"#$%\\]*)\"|'([^'%\\]*)') "
      "*([,)]|do)"),
      type("^[ \t]*class ([A-Za-z0-9_]+)[ (:]");
  const std::size_t indent = line.find_first_not_of(" \t");
  if (indent == line.npos) return;
  while (!groups.empty() && groups.back().indent >= indent) groups.pop_back();
  // The examples below run in other groups.
  if (has_word(line, "shared_examples") || has_word(line, "shared_examples_for")) groups.clear();
  if (const auto parts = block.groups(line); !parts.empty())
    groups.push_back({indent, parts[4] + parts[5], false});
  if (const auto name = type.match(line)) groups.push_back({indent, *name, true});
}

// Returns true if another class may inherit from the class `name`.
bool is_referenced(const std::string& name, const std::vector<std::string>& all_lines) {
  return std::ranges::count_if(all_lines, [&](auto& line) { return has_word(line, name); }) > 1;
}

bool declares(const std::vector<std::string>& lines, const ReportedTest& test) {
  // The title is computed, or RSpec derives it from the matcher.
  static const LogPattern unknown_title(
      "(^|[^A-Za-z0-9_.])((it|specify|test) ?\\( *[A-Za-z_][^(),]*,|define_method|setattr\\()"),
      matcher(" (is expected|should) |example at ");
  const std::string name_words = words_of(test.name),
                    all_words = words_of(test.suite + ' ' + test.name);
  const bool may_be_derived = matcher.match(test.name).has_value();
  std::vector<Group> groups;
  const auto may_contain_test = [&](const Group& group) {
    return all_words.find(words_of(group.title)) != std::string::npos ||
           (group.is_class && is_referenced(group.title, lines));
  };
  // Older keys of Mocha's tests have no suite.
  const auto is_whole_name = [&](const std::string& call) {
    return test.suite.empty() && words_of(call).find(name_words) != std::string::npos;
  };
  std::string previous;
  for (const std::string& line : lines) {
    enter_line(line, groups);
    const std::string call = previous.ends_with('(') ? previous + line : line;
    previous = line;
    if ((declares_function(line, test.name) || unknown_title.match(line) ||
         declares_title(call, name_words) || (may_be_derived && line.find("it {") != line.npos)) &&
        (std::ranges::all_of(groups, may_contain_test) || is_whole_name(call)))
      return true;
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

bool TestSources::lacks_test(const ReportedTest& test, const FileReader& read_file) const {
  constexpr std::size_t kLineBytesMax = 2'000;  // Longer ones are data, or minified code.
  std::vector<std::string> lines;
  for (const std::string& path : paths_) {
    // A file that cannot be loaded counts as a test.
    const std::string stem = std::filesystem::path(path).stem();
    if (path.ends_with('/' + test.name) || test.name == stem || test.name.ends_with('.' + stem))
      return false;
    std::ranges::copy_if(split_at(read_file(path).value_or(""), '\n'), std::back_inserter(lines),
                         [](const std::string& line) { return line.size() <= kLineBytesMax; });
  }
  return !paths_.empty() && !declares(lines, test);
}

}  // namespace ordeal::tools
