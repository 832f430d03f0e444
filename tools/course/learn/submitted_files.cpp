#include "tools/course/learn/submitted_files.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <map>

#include "tools/core/support/atomic_file.hpp"
#include "tools/course/learn/submission.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::uintmax_t kSubmissionBytesMax = 16 << 20;
constexpr std::array<std::string_view, 3> kGeneratedFolders = {"runs", "__pycache__", "__MACOSX"};
constexpr std::array<std::string_view, 8> kArchiveExtensions = {".zip", ".tar", ".gz",  ".tgz",
                                                                ".bz2", ".xz",  ".rar", ".7z"};

bool is_archive(const fs::path& file) {
  return std::ranges::contains(kArchiveExtensions, file.extension().string());
}

bool is_node_library(const fs::path& file) {
  return std::ranges::contains(course_languages(), file.filename().string(),
                               &CourseLanguage::library);
}

// Describes a submission whose `files` include none of the `expected` ones at the top.
std::string describe_missing(const std::vector<fs::path>& files,
                             const std::vector<std::string>& expected) {
  const std::string missing = "there is no " + alternatives_text(expected);
  if (files.empty()) return "the submission is empty: " + missing;
  for (const fs::path& file : files) {
    if (!std::ranges::contains(expected, file.filename().string())) continue;
    return file.filename().string() + " is in the subfolder " + file.parent_path().string() +
           "/; move it to the top of the submission";
  }
  if (const auto archive = std::ranges::find_if(files, is_archive); archive != files.end()) {
    return archive->string() + " is an archive; unpack it, and submit the files themselves";
  }
  for (const fs::path name : expected) {
    std::vector<std::string> candidates;  // e.g. echo.py or server.py.txt
    for (const fs::path& file : files) {
      const bool is_similar = file.extension() == name.extension() || file.stem() == name;
      if (is_similar && !is_node_library(file)) candidates.push_back(file);
    }
    if (candidates.size() != 1) continue;
    return candidates[0] + " has the wrong name; rename it to " + name.string();
  }
  return missing + "; the submission has " + files.front().string() +
         (files.size() > 1 ? " and " + std::to_string(files.size() - 1) + " more" : "");
}

// Returns one of `entries` that is a file with another name that is not among them, if there is
// any.
std::optional<fs::path> find_outside_hard_link(const std::vector<fs::path>& entries) {
  std::map<std::pair<dev_t, ino_t>, std::vector<fs::path>> names;
  for (const fs::path& entry : entries) {
    struct stat status {};
    if (::lstat(entry.c_str(), &status) == 0 && S_ISREG(status.st_mode))
      names[{status.st_dev, status.st_ino}].push_back(entry);
  }
  std::optional<fs::path> first;
  std::error_code ignored;
  for (const auto& [inode, paths] : names) {
    if (fs::hard_link_count(paths.front(), ignored) <= paths.size()) continue;
    if (!first || paths.front() < *first) first = paths.front();
  }
  return first;
}

}  // namespace

std::vector<fs::path> submitted_files(const fs::path& folder) {
  std::vector<fs::path> files;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (name.starts_with('.') || std::ranges::contains(kGeneratedFolders, name)) {
      entry.disable_recursion_pending();
    } else if (entry->is_regular_file(ignored)) {
      files.push_back(entry->path().lexically_relative(folder));
    }
  }
  std::ranges::sort(files);
  return files;
}

std::optional<std::string> reason_to_refuse(const fs::path& folder) {
  std::error_code error;
  if (fs::is_symlink(folder, error)) return "its folder is a symbolic link";
  const fs::path root = fs::canonical(folder, error);
  std::vector<fs::path> entries;
  if (!error) {
    for (fs::recursive_directory_iterator entry(root, error), end; !error && entry != end;
         entry.increment(error)) {
      entries.push_back(entry->path());
    }
  }
  if (error) return "it cannot be read: " + error.message();
  std::ranges::sort(entries);
  for (const fs::path& entry : entries) {
    const std::string name = entry.lexically_relative(root).string();
    const fs::path target = fs::canonical(entry, error);
    if (error || std::ranges::mismatch(root, target).in1 != root.end()) {
      return name + " is a symbolic link that leaves the submission; submit the file itself";
    }
    if (!fs::is_regular_file(target, error) && !fs::is_directory(target, error)) {
      return name + " is neither a regular file nor a folder; remove it";
    }
  }
  if (const std::optional<fs::path> link = find_outside_hard_link(entries)) {
    return link->lexically_relative(root).string() +
           " is a hard link to a file outside the submission; submit a copy";
  }
  std::uintmax_t size = 0;
  for (const fs::path& file : submitted_files(root)) {
    size += fs::file_size(root / file, error);
    if (size > kSubmissionBytesMax) return "it is larger than 16 MB; submit only your source files";
  }
  return std::nullopt;
}

std::optional<std::string> misplacement(const fs::path& folder,
                                        const std::vector<std::string>& expected) {
  std::error_code ignored;
  for (const std::string& name : expected) {
    if (!fs::is_regular_file(folder / name, ignored)) continue;
    const std::string text = read_file_or_empty(folder / name);
    if (text.find_first_not_of(" \t\r\n") == std::string::npos) return name + " is empty";
    return std::nullopt;
  }
  if (!fs::is_regular_file(folder, ignored)) {
    return describe_missing(submitted_files(folder), expected);
  }
  return folder.filename().string() + (is_archive(folder)
                                           ? " is an archive; unpack it into a folder of its own"
                                           : " is a file; put it into a folder of its own");
}

std::string alternatives_text(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) {
    text += (text.empty() ? "" : &name == &names.back() ? " or " : ", ") + name;
  }
  return text;
}

}  // namespace ordeal::tools
