// Implements the part of the Journal that describes what a power cut has undone.

#include <algorithm>

#include "sim/process/journal.hpp"
#include "sim/process/thread_events.hpp"
#include "sim/world.hpp"

namespace ordeal::sim::process {
namespace {

// Returns e.g. "bytes 0 to 511 and 1024 to 1030". REQUIRES: `ranges` is not empty.
std::string byte_ranges_text(std::vector<ByteRange> ranges) {
  constexpr std::size_t kRangesMax = 3;
  std::ranges::sort(ranges, {}, &ByteRange::begin);
  std::vector<ByteRange> merged = {ranges.front()};
  for (const ByteRange range : ranges) {
    if (range.begin > merged.back().end) merged.push_back(range);
    merged.back().end = std::max(merged.back().end, range.end);
  }
  const auto text = [](std::uint64_t begin, std::uint64_t end) {
    return std::to_string(begin) + " to " + std::to_string(end - 1);
  };
  if (merged.size() > kRangesMax) {
    return std::to_string(merged.size()) + " ranges within bytes " +
           text(merged.front().begin, merged.back().end);
  }
  std::string all;
  for (const ByteRange range : merged)
    all += (all.empty() ? "bytes " : " and ") + text(range.begin, range.end);
  return all;
}

// Unlike Sandbox::name_on_disk(), this does not need the folder to exist.
std::string without_data_folder(const std::string& path) {
  const std::string prefix = std::string(kDataFolder) + '/';
  return path.starts_with(prefix) ? path.substr(prefix.size()) : path;
}

}  // namespace

// Files have the names that they have after the power cut. One that has none is left out.
void Journal::emit_losses(const std::map<ino_t, FileLoss>& files) const {
  std::map<std::string, const FileLoss*> named;
  if (!files.empty()) {
    sandbox_.visit_stored([&](const std::string& path, const struct stat& real) {
      const auto found = files.find(sandbox_.file_id(real));
      if (found != files.end()) named[without_data_folder(path)] = &found->second;
    });
  }
  for (const auto& [name, loss] : named) {
    std::string change = loss->writes.empty() ? "" : byte_ranges_text(loss->writes);
    if (loss->truncation) {
      change += (change.empty() ? "the new size " : " and the new size ") +
                std::to_string(*loss->truncation);
    }
    node_.emit(UnsyncedLoss{change + " of " + name, loss->first_change.time_since_epoch(), name});
  }
  for (const FolderChange& change : folder_changes_) {
    if (change.path.empty()) continue;
    const std::string name = without_data_folder(change.path);
    const std::string text =
        !change.renamed_from.empty()
            ? "the rename of " + without_data_folder(change.renamed_from) + " to " + name
            : (change.entry != 0 ? "the creation of " : "the removal of ") + name;
    const std::string folder =
        change.path.substr(0, std::max<std::size_t>(change.path.rfind('/'), 1));
    node_.emit(UnsyncedLoss{text, change.time.time_since_epoch(), "the folder " + folder});
  }
}

}  // namespace ordeal::sim::process
