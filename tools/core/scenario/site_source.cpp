#include "tools/core/scenario/site_source.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <ranges>

#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/source_text.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Paths = std::vector<std::filesystem::path>;

struct SiteLocation {
  std::string file;
  std::size_t line;
  std::size_t begin, end;  // Its position in the site.
};

std::vector<SiteLocation> locations_in(const std::string& site) {
  std::vector<SiteLocation> locations;
  for (std::size_t colon = 0; (colon = site.find(':', colon + 1)) != site.npos;) {
    const std::size_t end = std::min(site.find_first_not_of("0123456789", colon + 1), site.size());
    const std::size_t begin = site.find_last_of(" ,", colon) + 1;
    const std::string file = site.substr(begin, colon - begin);
    if (end > colon + 1 && file.contains('.') && !file.contains(':') &&
        site.rfind('[', colon) == site.npos)
      locations.push_back({file, std::strtoul(&site[colon + 1], nullptr, 10), begin, end});
  }
  return locations;
}

// Returns `root` and a limited number of the folders below it, breadth first.
Paths folders_below(const std::filesystem::path& root) {
  constexpr std::size_t kFoldersMax = 5'000;
  Paths folders = {root};
  std::error_code error;
  for (std::size_t i = 0; i < folders.size() && folders.size() < kFoldersMax; ++i) {
    Paths inner;
    for (std::filesystem::directory_iterator next(folders[i], error), end; !error && next != end;
         next.increment(error)) {
      const std::string inner_name = next->path().filename();
      if (next->is_directory(error) && !next->is_symlink(error) && !inner_name.starts_with('.') &&
          !contains({"runs", "build", "target", "node_modules", "venv"}, inner_name))
        inner.push_back(next->path());
    }
    std::ranges::sort(inner);
    folders.insert(folders.end(), inner.begin(), inner.end());
  }
  return folders;
}

Paths files_below(const std::filesystem::path& root, const std::string& name) {
  Paths files;
  std::error_code ignored;
  for (const std::filesystem::path& folder : folders_below(root)) {
    if (is_regular_file(folder / name, ignored)) files.push_back(folder / name);
  }
  return files;
}

Paths files_of_type(const std::filesystem::path& root, const std::filesystem::path& extension) {
  Paths files;
  std::error_code error;
  for (const std::filesystem::path& folder : folders_below(root)) {
    for (std::filesystem::directory_iterator next(folder, error), end; !error && next != end;
         next.increment(error)) {
      if (next->path().extension() == extension && next->is_regular_file(error))
        files.push_back(next->path());
    }
  }
  return files;
}

bool is_script(const std::filesystem::path& file) {
  return contains({".py", ".js", ".cjs", ".mjs", ".ts", ".rb"}, file.extension().string());
}

// The site of a script includes its folders, so a namesake in a subfolder is another file.
Paths files_named(const std::string& name, const std::filesystem::path& folder) {
  std::error_code ignored;
  if (is_script(name) && is_regular_file(folder / name, ignored)) return {folder / name};
  Paths files = files_below(folder / ".", name);
  if (files.empty()) files = files_below(".", name);
  if (files.empty() || !is_script(name)) return files;
  const std::string first = files.front(), root = first.substr(0, first.size() - name.size());
  std::erase_if(files, [&](const std::filesystem::path& file) {
    return file != first && file.native().starts_with(root);
  });
  return files;
}

// Returns `line` with underscores in place of its quoted texts.
std::string without_texts(std::string line) {
  char quote = 0;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    const bool is_in_number = c == '\'' && i > 0 && line[i - 1] >= '0' && line[i - 1] <= '9';
    const bool opens = (c == '"' || c == '\'') && !is_in_number && line.find(c, i + 1) != line.npos;
    if (quote == 0 && !opens) continue;
    quote = quote == 0 ? c : c == quote ? '\0' : quote;
    line[i] = '_';
    if (c == '\\' && i + 1 < line.size()) line[++i] = '_';
  }
  return line;
}

// Returns the lines without their comments.
std::vector<std::string> lines_of_source(const std::filesystem::path& file) {
  const bool has_hash_comments = contains({".py", ".rb", ".sh", ".pl"}, file.extension().string());
  std::vector<std::string> lines = split_at(read_file_or_empty(file), '\n');
  for (std::string& line : lines) {
    line.insert(0, " ");
    const std::string code = without_texts(line);
    const std::size_t comment =
        has_hash_comments ? code.find(" #") : std::min(code.find(" //"), code.find(" /*"));
    line.resize(std::min(line.size(), comment));
    line.erase(line.find_last_not_of(" \t\r") + 1);
  }
  return lines;
}

// Returns the characters that a formatter does not change.
std::string significant_text(std::string text) {
  std::erase_if(
      text, [](char c) { return std::string_view(" \t\n\"',;()").find(c) != std::string::npos; });
  return text;
}

// Returns the numbers of the `lines` at which the last line of `source` begins. A formatter may
// have wrapped or joined the lines.
std::vector<std::size_t> lines_with(const std::string& source,
                                    const std::vector<std::string>& lines) {
  const std::string wanted = significant_text(source);
  const std::size_t last_size = significant_text(source.substr(source.rfind('\n') + 1)).size();
  if (last_size == 0) return {};
  std::string text;
  std::vector<std::size_t> starts, found;
  for (const std::string& line : lines) {
    starts.push_back(text.size());
    text += significant_text(line);
  }
  starts.push_back(text.size());
  for (std::size_t at = text.find(wanted); at != text.npos; at = text.find(wanted, at + 1)) {
    const std::size_t end = at + wanted.size();
    if (!std::ranges::binary_search(starts, at) || !std::ranges::binary_search(starts, end))
      continue;
    const auto next = std::ranges::upper_bound(starts, end - last_size);
    found.push_back(static_cast<std::size_t>(next - starts.begin()));
  }
  return found;
}

std::size_t indentation(const std::string& line) {
  return std::min(line.find_first_not_of(" \t"), line.size());
}

// Returns the statement that begins at `line`, up to the end of its open brackets, as one line.
std::string statement_at(std::size_t line, const std::vector<std::string>& lines) {
  constexpr std::size_t kLinesMax = 12;
  std::string text;
  std::ptrdiff_t open = 0;
  for (std::size_t i = line - 1; i < std::min(lines.size(), line - 1 + kLinesMax); ++i) {
    text += (text.empty() || lines[i].empty() ? "" : " ") + lines[i].substr(indentation(lines[i]));
    for (const char c : without_texts(lines[i]))
      open += int{c == '(' || c == '['} - int{c == ')' || c == ']'};
    if (open <= 0) return text;
  }
  return lines[line - 1].substr(indentation(lines[line - 1]));
}

std::string unique_source(std::size_t line, const std::vector<std::string>& lines) {
  constexpr std::size_t kLinesMax = 8;
  if (line == 0 || line > lines.size()) return "";
  std::string source = statement_at(line, lines);
  for (std::size_t first = line; lines_with(source, lines) != std::vector{line}; --first) {
    if (first == 1 || line - first == kLinesMax) return "";
    const std::string& before = lines[first - 2];
    if (!before.empty()) source.insert(0, before.substr(indentation(before)) + '\n');
  }
  return source;
}

// Counts the functions and classes around `line` that the subject or the cause of `pattern` names.
int count_named_scopes(std::size_t line, const std::vector<std::string>& lines,
                       const FailurePattern& pattern) {
  std::string words = ' ' + pattern.subject + ' ' + pattern.cause + ' ';
  std::ranges::replace_if(
      words, [](char c) { return !is_word_character(c, "_"); }, ' ');
  std::size_t depth = indentation(lines[line - 1]);
  int count = 0;
  for (std::size_t i = line - 1; i-- > 0;) {
    const std::string& header = lines[i];
    const std::size_t end = header.find('(');
    if (end == header.npos || indentation(header) >= depth) continue;
    depth = indentation(header);
    const std::size_t begin = header.find_last_of(" \t*&:", end) + 1;
    if (begin < end && words.contains(' ' + header.substr(begin, end - begin) + ' ')) ++count;
  }
  return count;
}

struct SourceMatch {
  std::filesystem::path file;
  std::size_t line;
  int scopes;  // See count_named_scopes().
};

// Returns the lines of `files` that have `source`. Among several, the function decides.
std::vector<SourceMatch> find_source(const std::string& source, const Paths& files,
                                     const FailurePattern& pattern) {
  std::map<int, std::vector<SourceMatch>> by_scopes = {{0, {}}};
  for (const std::filesystem::path& file : files) {
    const std::vector<std::string> lines = lines_of_source(file);
    for (const std::size_t line : lines_with(source, lines)) {
      const int scopes = count_named_scopes(line, lines, pattern);
      by_scopes[scopes].push_back({file, line, scopes});
    }
  }
  return by_scopes.rbegin()->second;
}

bool has_named_scopes(const std::filesystem::path& file, int count, const FailurePattern& pattern) {
  const std::vector<std::string> lines = lines_of_source(file);
  for (std::size_t line = 1; line <= lines.size(); ++line) {
    if (count_named_scopes(line, lines, pattern) >= count) return true;
  }
  return false;
}

// Returns a pattern for the location of `source` in another file than `name`, or an empty string.
// That file has the same base name, or a function that `pattern` names.
// If one of `old_files` still has the function, the code was edited there, and the other is a copy.
std::string moved_location(const std::string& name, const std::string& source,
                           const Paths& old_files, const FailurePattern& pattern,
                           const std::filesystem::path& root) {
  const std::filesystem::path old_file = name;
  const Paths files = files_of_type(root, old_file.extension());
  const std::vector<SourceMatch> found = find_source(source, files, pattern);
  if (found.size() != 1) return "";
  const SourceMatch& match = found.front();
  if (match.scopes == 0 && match.file.filename() != old_file.filename()) return "";
  if (std::ranges::any_of(old_files, [&](const std::filesystem::path& file) {
        return has_named_scopes(file, match.scopes, pattern);
      }))
    return "";
  const std::string file = match.file.filename(), line = ':' + std::to_string(match.line);
  if (!is_script(file)) return file + line;
  // The project of the scenario need not be its folder.
  const bool is_unique = 1 == std::ranges::count_if(files, [&](const std::filesystem::path& other) {
                           return other.native().ends_with(file);
                         });
  return (is_unique ? '*' + file : match.file.lexically_relative(root).string()) + line;
}

}  // namespace

std::vector<std::string> source_of_site(const std::string& site,
                                        const std::filesystem::path& folder) {
  std::vector<std::string> texts;
  for (const SiteLocation& location : locations_in(site)) {
    const Paths files = files_named(location.file, folder);
    if (files.size() != 1) return {};
    texts.push_back(unique_source(location.line, lines_of_source(files.front())));
    if (texts.back().empty() || first_bad_byte(texts.back())) return {};
  }
  return texts;
}

std::string follow_source(FailurePattern& pattern, const std::filesystem::path& folder) {
  const std::vector<SiteLocation> locations = locations_in(pattern.site);
  std::string warning;
  for (std::size_t i = locations.size(); i-- > 0;) {
    const SiteLocation& location = locations[i];
    const std::string name = location.file.substr(location.file.starts_with('*') ? 1 : 0);
    const Paths files = files_named(name, folder);
    const std::vector<SourceMatch> found = find_source(pattern.source[i], files, pattern);
    std::string text =
        found.size() == 1 ? location.file + ':' + std::to_string(found.front().line) : "";
    for (const std::filesystem::path& root : {folder / ".", std::filesystem::path(".")}) {
      if (!found.empty() || !text.empty()) break;
      text = moved_location(name, pattern.source[i], files, pattern, root);
      if (!text.empty() && warning.empty())
        warning = "this code has moved from " + name + " to " + text;
    }
    if (text.empty() && files.empty()) {
      warning = "there is no file " + name + ", so \"source\" has no effect";
      continue;
    }
    if (text.empty()) {
      text = location.file + ":0";
      warning = name + (found.empty() ? " no longer has" : " has several copies of") +
                " this source code, so the pattern matches nothing";
    }
    pattern.site.replace(location.begin, location.end - location.begin, text);
  }
  return warning;
}

bool is_same_source(const std::vector<std::string>& first, const std::vector<std::string>& second) {
  const auto [left, right] =
      std::ranges::mismatch(first, second, {}, significant_text, significant_text);
  return left == first.end() || right == second.end();
}

std::string without_columns(std::string site) {
  for (const SiteLocation& location : std::views::reverse(locations_in(site))) {
    if (location.end == site.size() || site[location.end] != ':') continue;
    const std::size_t column = location.end + 1;
    site.replace(column, site.find_first_not_of("0123456789", column) - column, "*");
  }
  return site;
}

std::size_t count_locations(const std::string& site) { return locations_in(site).size(); }

}  // namespace ordeal::tools
