#include "tools/backends/servers/test_sources.hpp"

#include <algorithm>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the words of `text` between single spaces. Minitest joins them with underscores.
std::string words_of(const std::string& text) {
  static const LogPattern separator("[[:punct:][:space:]]+");
  return separator.replace_all(' ' + text + ' ', " ");
}

// The name may have a prefix that ends with `#` or `::`, and parameters in brackets.
bool declares_function(const std::string& line, const std::string& name) {
  static const LogPattern definition("def +([^ (;]+)"), function("([^#:[]+)(\\[.*)?$");
  const std::optional<std::string> defined = definition.match(line);
  return defined && defined == function.match(name);
}

bool declares_title(std::string text, const std::string& name_words) {
  static const LogPattern call(
      "(^|[^A-Za-z0-9_])(it|test|specify|example|scenario|should)(\\.[A-Za-z]+)*[ (] *"
      "(\"(([^\"\\]|\\\\.)*)\"|'(([^'\\]|\\\\.)*)'|`([^`]*)`)");
  for (std::vector<std::string> parts; !(parts = call.groups(text)).empty();) {
    const std::string words = words_of(parts[4]);
    if (words != " " && name_words.ends_with(words)) return true;
    text.erase(0, text.find(parts[0]) + parts[0].size());
  }
  return false;
}

// A class, or a block such as describe() with a constant title.
struct Group {
  std::size_t indent;
  std::string title;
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
  if (const auto parts = block.groups(line); !parts.empty())
    groups.push_back({indent, parts[4] + parts[5]});
  if (const auto name = type.match(line)) groups.push_back({indent, *name});
}

bool declares(const std::string& source, const ReportedTest& test) {
  constexpr std::size_t kLineBytesMax = 2'000;  // Longer ones are data, or minified code.
  const std::string name_words = words_of(test.name),
                    all_words = words_of(test.suite + ' ' + test.name);
  const auto contains_test = [&](const Group& group) {
    return all_words.find(words_of(group.title)) != std::string::npos;
  };
  std::vector<Group> groups;
  std::string previous;
  for (const std::string& line : split_at(source, '\n')) {
    if (line.size() > kLineBytesMax) continue;
    enter_line(line, groups);
    const std::string call = previous.ends_with('(') ? previous + line : line;
    previous = line;
    if ((declares_function(line, test.name) || declares_title(call, name_words)) &&
        std::ranges::all_of(groups, contains_test))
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
  return !paths_.empty() && std::ranges::none_of(paths_, [&](const std::string& path) {
    return declares(read_file(path).value_or(""), test);
  });
}

}  // namespace ordeal::tools
