#include "tools/core/support/copied_folder.hpp"

#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

}  // namespace

std::string apply_renames(std::string text, const Renames& renames) {
  for (const auto& [from, to] : renames) {
    for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
      text.replace(at, from.size(), to);
    }
  }
  return text;
}

void write_into(FolderDraft& draft, const std::string& file, const std::string& text) {
  std::error_code ignored;
  fs::create_directories(draft.file(file).parent_path(), ignored);
  draft.write(file, text);
}

void copy_into(FolderDraft& draft, const fs::path& from, const fs::path& to,
               const Renames& renames) {
  const auto copy_file = [&](const fs::path& file, const fs::path& destination) {
    write_into(draft, apply_renames(destination.string(), renames),
               apply_renames(read_file_or_empty(file), renames));
  };
  if (!fs::is_directory(from)) return copy_file(from, to);
  for (const auto& entry : fs::recursive_directory_iterator(from)) {
    if (!entry.is_directory()) copy_file(entry.path(), to / fs::relative(entry.path(), from));
  }
}

}  // namespace ordeal::tools
