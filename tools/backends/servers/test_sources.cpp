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

// The name may have a prefix that ends with `#` or `::`, and parameters in brackets. Generators
// such as ddt append an index and the arguments, and a doctest has the path of its function.
bool declares_function(const std::string& line, const std::string& name) {
  static const LogPattern definition("(def|class) +([^ (;:]+)|^ *(test[^ (=]*) *= "),
      function("([^#:.[]+)(\\[.*)?$"), index("^_[0-9]"), has_parameters("\\(self, ");
  const std::vector<std::string> parts = definition.groups(line);
  const std::optional<std::string> wanted = parts.empty() ? std::nullopt : function.match(name);
  if (!wanted) return false;
  const std::string defined = parts[2] + parts[3];
  return *wanted == defined || (wanted->starts_with(defined) && has_parameters.match(line) &&
                                index.match(wanted->substr(defined.size())));
}

// Returns true if `name` ends with the words of `title`, which is without its quotes. If that has
// placeholders or is continued, it must have constant parts, which may be anywhere in the name.
bool is_title_of(const std::string& title, bool is_continued, const std::string& name) {
  static const LogPattern placeholder("%[a-z#]|[$#][{][^}]*}|\\$[a-z#][A-Za-z0-9_.]*");
  const std::string constant = placeholder.replace_all(title, "\n"), name_words = words_of(name);
  if (constant.find_first_not_of(" \n") == constant.npos) return false;
  if (!is_continued && constant == title && words_of(title) != " ")
    return name_words.ends_with(words_of(title));
  return std::ranges::all_of(split_at(constant, '\n'), [&](const std::string& part) {
    const std::string words = words_of(part);
    return words == " " ? name.find(part) != name.npos
                        : name_words.find(words.substr(1, words.size() - 2)) != name.npos;
  });
}

// A title is the first argument of a call such as it() or dbTest(), or of the one that it.each()
// returns. The name of a hook of Mocha may end with the title of its suite.
bool declares_title(std::string text, const std::string& name) {
  static const LogPattern call(
      "((^|[^A-Za-z0-9_])(its?|[a-z]*[tT]est|specify|example|scenario|should|describe)"
      "(\\.[A-Za-z]+)*[ (]|[)`]\\() *(\"([^\"\\]|\\\\.)*\"|'([^'\\]|\\\\.)*'|`[^`]*`)( *\\+)?");
  for (std::vector<std::string> parts; !(parts = call.groups(text)).empty();) {
    const bool is_candidate = parts[3] != "describe" || name.find("\" hook") != text.npos;
    if (is_candidate &&
        is_title_of(parts[5].substr(1, parts[5].size() - 2), !parts[8].empty(), name))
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

// Updates `groups` to the blocks and classes that enclose `line`, based on its indentation.
void enter_line(const std::string& line, std::vector<Group>& groups) {
  static const LogPattern block(
      "^[ \t]*(RSpec\\.)?(describe|context|suite)"
      "([ (] *(\"[^\"#$%\\]*\"|'[^'%\\]*')| [A-Z][A-Za-z0-9_:]*) *([,)]|do)"),
      type("^[ \t]*class ([A-Za-z0-9_]+)[ (:]");
  const std::size_t indent = line.find_first_not_of(" \t");
  if (indent == line.npos) return;
  while (!groups.empty() && groups.back().indent >= indent) groups.pop_back();
  // The examples below run in other groups.
  if (has_word(line, "shared_examples") || has_word(line, "shared_examples_for")) groups.clear();
  if (const auto parts = block.groups(line); !parts.empty())
    groups.push_back({indent, parts[3], false});
  if (const auto name = type.match(line)) groups.push_back({indent, *name, true});
}

bool is_base_class(const std::string& name, const std::vector<std::string>& all_lines) {
  static const LogPattern bases("^[ \t]*class [A-Za-z0-9_:]+ *[(<](.*)");
  return std::ranges::any_of(all_lines, [&](const std::string& line) {
    return line.find(name) != line.npos && has_word(bases.match(line).value_or(""), name);
  });
}

// Returns true if `line` declares tests whose names it computes, or RSpec derives from a matcher.
bool may_generate(const std::string& line, const std::string& name) {
  static const LogPattern computed(
      "(^|[^A-Za-z0-9_.])(it|specify|test) ?\\( *[A-Za-z_].*, *(async |\\(|function)|"
      "^ *(it|specify) [a-z_][^ ]* do *(\\||$)|(define_method|setattr\\().*test"),
      one_liner("^ *(it|specify|its\\(.*\\)) ([{]|do)"), derived(" is expected |example at ");
  const bool has_should = has_word(line, "should") && has_word(name, "should");
  return computed.match(line) || (one_liner.match(line) && (derived.match(name) || has_should));
}

bool declares(const std::vector<std::string>& lines, const ReportedTest& test) {
  static const LogPattern comment("^[ \t]*(#|//|/\\*|\\*)");
  const std::string name_words = words_of(test.name),
                    all_words = words_of(test.suite + ' ' + test.name);
  std::vector<Group> groups;
  const auto may_contain_test = [&](const Group& group) {
    return all_words.find(words_of(group.title)) != std::string::npos ||
           (group.is_class && is_base_class(group.title, lines));
  };
  // Older keys of Mocha's tests have no suite.
  const auto is_whole_name = [&](const std::string& call) {
    return test.suite.empty() && words_of(call).find(name_words) != std::string::npos;
  };
  std::string previous;
  for (const std::string& line : lines) {
    if (comment.match(line)) continue;
    enter_line(line, groups);
    const std::string call = previous.ends_with('(') ? previous + line : line;
    previous = line;
    if ((declares_function(line, test.name) || may_generate(line, test.name) ||
         declares_title(call, test.name)) &&
        (std::ranges::all_of(groups, may_contain_test) || is_whole_name(call)))
      return true;
  }
  return false;
}

// A runner gives the name of a file to its failure to load, and to the file's doctest.
bool is_named_after_file(const ReportedTest& test, const std::string& path,
                         const std::string& source) {
  const std::string stem = std::filesystem::path(path).stem();
  const bool has_stem =
      test.name == stem || test.name.ends_with('.' + stem) || test.name.ends_with("::" + stem);
  return path.ends_with('/' + test.name) ||
         (has_stem && (test.suite.ends_with("_FailedTest") || source.find(">>> ") != source.npos));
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
    const std::string source = read_file(path).value_or("");
    if (is_named_after_file(test, path, source)) return false;
    std::ranges::copy_if(split_at(source, '\n'), std::back_inserter(lines),
                         [](const std::string& line) { return line.size() <= kLineBytesMax; });
  }
  return !paths_.empty() && !declares(lines, test);
}

}  // namespace ordeal::tools
