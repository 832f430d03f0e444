#include "tools/core/scenario/site_source.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "tools/core/scenario/source_text.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Paths = std::vector<std::filesystem::path>;

struct SiteLocation {
  std::string file;
  std::size_t line;
  std::size_t begin, end;  // Of the line number in the site.
};

std::vector<SiteLocation> locations_in(const std::string& site) {
  std::vector<SiteLocation> locations;
  for (std::size_t colon = 0; (colon = site.find(':', colon + 1)) != site.npos;) {
    const std::size_t end = std::min(site.find_first_not_of("0123456789", colon + 1), site.size());
    const std::size_t begin = site.find_last_of(" ,/", colon) + 1;
    const std::string file = site.substr(begin, colon - begin);
    if (end > colon + 1 && file.find('.') != file.npos && file.find(':') == file.npos &&
        site.rfind('[', colon) == site.npos)
      locations.push_back({file, std::strtoul(&site[colon + 1], nullptr, 10), colon + 1, end});
  }
  return locations;
}

// Searches breadth first, in a limited number of folders.
Paths files_below(const std::filesystem::path& root, const std::string& name) {
  constexpr std::size_t kFoldersMax = 5'000;
  Paths folders = {root}, files;
  std::error_code error;
  for (std::size_t i = 0; i < std::min(folders.size(), kFoldersMax); ++i) {
    if (is_regular_file(folders[i] / name, error)) files.push_back(folders[i] / name);
    Paths inner;
    for (std::filesystem::directory_iterator next(folders[i], error), end; !error && next != end;
         next.increment(error)) {
      const std::string inner_name = next->path().filename();
      if (next->is_directory(error) && !next->is_symlink(error) && !inner_name.starts_with('.') &&
          !contains({"runs", "build", "node_modules", "venv"}, inner_name))
        inner.push_back(next->path());
    }
    std::ranges::sort(inner);
    folders.insert(folders.end(), inner.begin(), inner.end());
  }
  return files;
}

Paths files_named(const std::string& name, const std::filesystem::path& folder) {
  const Paths files = files_below(folder / ".", name);
  return files.empty() ? files_below(".", name) : files;
}

// Returns the lines without their indentation and their comments.
std::vector<std::string> lines_of_source(const std::filesystem::path& file) {
  const bool has_hash_comments = contains({".py", ".rb", ".sh", ".pl"}, file.extension().string());
  std::vector<std::string> lines = split_at(read_file_or_empty(file), '\n');
  for (std::string& line : lines) {
    line.insert(0, " ");
    line.resize(std::min(line.size(), has_hash_comments
                                          ? line.find(" #")
                                          : std::min(line.find(" //"), line.find(" /*"))));
    line.erase(line.find_last_not_of(" \t\r") + 1);
    line.erase(0, line.find_first_not_of(" \t"));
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

std::string unique_source(std::size_t line, const std::vector<std::string>& lines) {
  constexpr std::size_t kLinesMax = 8;
  std::string source;
  for (std::size_t first = line; first > 0 && line <= lines.size() && line - first < kLinesMax;
       --first) {
    if (significant_text(lines[first - 1]).empty()) continue;
    source = lines[first - 1] + (source.empty() ? "" : '\n' + source);
    if (lines_with(source, lines) == std::vector{line}) return source;
  }
  return "";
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
    const Paths files = files_named(location.file, folder);
    if (files.empty()) {
      warning = "there is no file " + location.file + ", so \"source\" has no effect";
      continue;
    }
    std::vector<std::size_t> found;
    for (const std::filesystem::path& file : files) {
      const std::vector<std::size_t> own = lines_with(pattern.source[i], lines_of_source(file));
      found.insert(found.end(), own.begin(), own.end());
    }
    if (std::ranges::count(found, location.line) != 0) continue;
    pattern.site.replace(location.begin, location.end - location.begin,
                         std::to_string(found.size() == 1 ? found.front() : 0));
    if (found.size() == 1) continue;
    warning = location.file + (found.empty() ? " no longer has" : " has several copies of") +
              " this source code, so the pattern matches nothing";
  }
  return warning;
}

bool is_same_source(const std::vector<std::string>& first, const std::vector<std::string>& second) {
  return std::ranges::equal(first, second, {}, significant_text, significant_text);
}

std::string without_column(const std::string& site) {
  const std::vector<SiteLocation> locations = locations_in(site);
  const std::size_t colon = site.rfind(':');
  return !locations.empty() && locations.back().end == colon ? site.substr(0, colon) + ":*" : site;
}

std::size_t count_locations(const std::string& site) { return locations_in(site).size(); }

}  // namespace ordeal::tools
